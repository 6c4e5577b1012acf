using Microsoft.CodeAnalysis;
using Spof.Code;
using Spof.Code.Projects;
using Spof.Files;
using Spof.Shared;
using SpofAnalyzers.CodeFixes;

namespace Spof.Fixing.Code;

/// <summary>Builds the package graphs of the scanned projects from their evaluated files, and from a restore if there was one.</summary>
/// <param name="projects">All projects, tests included.</param>
/// <param name="root">The repository and the scanned folder.</param>
/// <param name="readText">Returns the text of a file by its path relative to the scanned folder, or null.</param>
internal sealed class ScannedPackageGraphs(
    IEnumerable<ProjectAnalysisState> projects,
    ScanRoot root,
    Func<string, string?> readText
) : IPackageGraphs
{
    private readonly Dictionary<string, ProjectAnalysisState> _projectsByPath = projects
        .Where(project => !project.File.IsDecompiled)
        .ToDictionary(project => project.File.Path, ScanRoot.PathComparer);
    private readonly Dictionary<ProjectAnalysisState, PackageGraph> _graphs = [];
    private readonly Dictionary<ProjectAnalysisState, HashSet<ProjectAnalysisState>> _libraries = [];

    public IEnumerable<PackageGraph> All => _projectsByPath.Values.Select(Get);

    public IReadOnlyList<PackageGraph> GetAffected(Project project)
    {
        var own = _projectsByPath[Path.GetFullPath(project.FilePath!, root.Folder)];
        return
        [
            Get(own),
            .. _projectsByPath.Values.Where(other => other != own && GetLibraries(other).Contains(own)).Select(Get),
        ];
    }

    /// <summary>Returns the graph of a project.</summary>
    public PackageGraph Get(ProjectAnalysisState project) =>
        _graphs.GetValueOrDefault(project) ?? (_graphs[project] = Read(project));

    /// <summary>Returns the IDs of the packages that a fix must add although the scan has compiled the project with them.</summary>
    /// <remarks>An earlier restore may have left one. A bundled library brings along what only its latest version depends on.</remarks>
    public IEnumerable<string> FindBorrowed(ProjectAnalysisState project) =>
        from package in Package.All
        let isBundled = package.Carriers.Length > 0 && !project.References.PackagesStubbed.IsEmpty
        where
            project.References.UnrequestedPackageIds.Contains(package.Id)
            || (isBundled && !package.Carriers.Any(carrier => Has(project, carrier.Id, carrier.Version)))
        select package.Id;

    private bool Has(ProjectAnalysisState project, string id, string version) =>
        Get(project).Find(id).Any(use => !use.Range.IsBelow(version));

    private PackageGraph Read(ProjectAnalysisState project)
    {
        var file = project.File;
        var document = FileBasedApp.IsSourcePath(file.Path)
            ? FileBasedApp.CreateProject(root, file.Path, [])
            : SafeXml.Load(file.Path);
        var evaluation = ProjectEvaluation.Evaluate(root, file.Path, document, solution: null, file.ChosenFramework);
        var isCentral = evaluation.Properties.IsTrue("ManagePackageVersionsCentrally");
        var lockFile = PackageGraph
            .GetLockFilePaths(file.Path, evaluation.Properties["NuGetLockFilePath"].Text)
            .FirstOrDefault(path => ReadFile(path) is not null);
        var restore = ReadFile(Path.Join(file.IntermediateFolder, "project.assets.json")) ?? ReadFile(lockFile);
        var graph = new PackageGraph(file.AssemblyName)
        {
            Direct = [.. file.Packages.Select(package => new PackageUse(package.Id, new(package.Version ?? "")))],
            Indirect =
            [
                .. from library in GetLibraries(project)
                from package in library.File.Packages
                where !package.IsPrivate
                select new PackageUse(package.Id, new(package.Version ?? ""), library.File.AssemblyName),
            ],
            Central = isCentral ? ReadCentralVersions(evaluation) : null,
            PinsIndirect = isCentral && evaluation.Properties.IsTrue("CentralPackageTransitivePinningEnabled"),
            LockFile = Path.GetFileName(lockFile),
        }.WithRestore(JsonReader.Parse(restore ?? "{}").Root);
        return graph with { Unread = FindUnread(project, graph) };
    }

    /// <summary>Returns a package that was updated after the restore, or that neither a restore nor the library models describe.</summary>
    private static string? FindUnread(ProjectAnalysisState project, PackageGraph graph)
    {
        var updated =
            from reference in graph.Direct
            from restored in graph.Resolved
            where restored.Is(reference.Id) && !reference.Range.Text.Contains('*', StringComparison.Ordinal)
            group restored.Range.IsBelow(reference.Range.LowestText) by reference.Id into isOutdated
            where isOutdated.All(outdated => outdated)
            select isOutdated.Key;
        var missing = project.References.PackagesMissing.Where(id =>
            !project.Models.IsLocalPackage(id) && !graph.Resolved.Any(use => use.Is(id))
        );
        return updated.Concat(missing).FirstOrDefault();
    }

    private List<PackageUse> ReadCentralVersions(ProjectEvaluation evaluation)
    {
        var reader = new ProjectItemReader(root, evaluation, gaps: []);
        var versions = new Dictionary<string, PackageUse>(StringComparer.OrdinalIgnoreCase);
        foreach (var item in evaluation.Items.Where(item => item.Element.Name.LocalName == "PackageVersion"))
        {
            evaluation.SetCurrentFile(item.File);
            if (evaluation.EvaluateAllConditions(item.Conditions) != false)
            {
                foreach (var id in reader.ReadListAttribute(item, "Include").Concat(reader.ReadListAttribute(item, "Update")))
                {
                    versions[id] = new(id, new(reader.GetMetadataValue(item, "Version") ?? ""));
                }
            }
        }

        return [.. versions.Values];
    }

    /// <summary>Returns the projects that a project references, directly or not.</summary>
    private HashSet<ProjectAnalysisState> GetLibraries(ProjectAnalysisState project)
    {
        if (!_libraries.TryGetValue(project, out var libraries))
        {
            libraries = _libraries[project] = [];
            foreach (
                var library in project
                    .File.ProjectReferences.Select(_projectsByPath.GetValueOrDefault)
                    .OfType<ProjectAnalysisState>()
            )
            {
                libraries.UnionWith([library, .. GetLibraries(library)]);
            }
        }

        return libraries;
    }

    private string? ReadFile(string? fullPath) => fullPath is null ? null : readText(root.GetRelativePath(fullPath));
}
