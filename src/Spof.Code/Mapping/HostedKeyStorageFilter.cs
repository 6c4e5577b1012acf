using Spof.Code.Sources;
using Spof.Libraries;
using SpofAnalyzers.Code;

namespace Spof.Code.Mapping;

/// <summary>
/// Removes the finding about Data Protection keys from a referenced project if every program that references it stores the keys.
/// A finding in the project's own <c>Main</c> file is kept, because only the project itself runs that code.
/// </summary>
internal static class HostedKeyStorageFilter
{
    public static void RemoveFindingsOfHostedProjects(
        ProjectDependencyOrder order,
        IReadOnlyDictionary<string, ProjectAnalysisState> projects,
        CancellationToken cancellationToken
    )
    {
        foreach (var project in projects.Values.Where(p => p.Findings.Any(IsAboutDefaultKeys)))
        {
            var hosts = order
                .SortedProjects.Where(p => p.Kind == ProjectKind.Web)
                .Select(p => order.GetTransitiveReferences(p).Append(p).Select(file => projects[file.Path]).ToList())
                .Where(process => process[^1] != project && process.Contains(project))
                .ToList();
            if (hosts.Count == 0 || !hosts.TrueForAll(process => process.Exists(StoresKeys)))
            {
                continue;
            }

            var mainFile = project
                .Compilation?.GetEntryPoint(cancellationToken)
                ?.Locations.FirstOrDefault()
                ?.SourceTree?.FilePath;
            project.RemoveFindings(finding => IsAboutDefaultKeys(finding) && finding.Evidence[0].At.Path != mainFile);
        }

        bool StoresKeys(ProjectAnalysisState project)
        {
            var models = project.Catalogs.CreateModels();
            return project.Sources.HandwrittenTrees.Any(tree =>
                models.FindStoreReplacements(VolatileStoreKind.Keys, SyntaxNameIndex.Get(tree, cancellationToken)).Any()
            );
        }
    }

    private static bool IsAboutDefaultKeys(CodeFinding finding) =>
        !finding.Evidence.IsEmpty && finding.Properties.UsesDefaultKeys;
}
