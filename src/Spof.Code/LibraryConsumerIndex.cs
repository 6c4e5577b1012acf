using Spof.Code.Sources;

namespace Spof.Code;

/// <summary>
/// Finds the projects that can call a library: those that reference it, and all projects in the same process. Tests and AppHosts
/// are excluded, because they do not run the library in production.
/// </summary>
internal sealed class LibraryConsumerIndex
{
    private readonly IReadOnlyDictionary<string, ProjectAnalysisState> _projects;
    private readonly Dictionary<string, HashSet<string>> _projectsInSameProcess = new(ScanRoot.PathComparer);

    public LibraryConsumerIndex(ProjectDependencyOrder order, IReadOnlyDictionary<string, ProjectAnalysisState> projects)
    {
        _projects = projects;
        foreach (var project in order.SortedProjects.Where(p => p.Kind is not (ProjectKind.Test or ProjectKind.AppHost)))
        {
            var references = order.GetTransitiveReferences(project);
            foreach (var library in references)
            {
                if (!_projectsInSameProcess.TryGetValue(library.Path, out var projectPaths))
                {
                    projectPaths = new(ScanRoot.PathComparer);
                    _projectsInSameProcess.Add(library.Path, projectPaths);
                }

                projectPaths.Add(project.Path);
                projectPaths.UnionWith(references.Select(p => p.Path));
            }
        }
    }

    /// <summary>Returns the projects that can call a library. The result is empty for an executable.</summary>
    public IEnumerable<ProjectAnalysisState> GetConsumers(ProjectAnalysisState library)
    {
        var isLibrary = library.File.OutputKind == OutputKind.DynamicallyLinkedLibrary;
        if (!isLibrary || !_projectsInSameProcess.TryGetValue(library.File.Path, out var projectPaths))
        {
            return [];
        }

        return projectPaths
            .Where(p => !ScanRoot.PathComparer.Equals(p, library.File.Path))
            .Order(StringComparer.Ordinal)
            .Select(p => _projects[p])
            .Where(r => r.ShouldExtractFacts);
    }
}
