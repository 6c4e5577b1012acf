namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the programs that run the code of a project, because a fix in a library may have to edit their files.</summary>
internal static class HostProjects
{
    /// <summary>Returns the executables that reference a library, except tests. If there are none, returns the project itself.</summary>
    private static async Task<List<Project>> FindAsync(Project project, CancellationToken cancellationToken)
    {
        var solution = project.Solution;
        var hosts = new List<Project>();
        var dependents = IsLibrary(project)
            ? solution.GetProjectDependencyGraph().GetProjectsThatTransitivelyDependOnThisProject(project.Id)
            : Enumerable.Empty<ProjectId>();
        foreach (var dependent in dependents.Select(id => solution.GetProject(id)!).OrderBy(p => p.Name, StringComparer.Ordinal))
        {
            if (
                !IsLibrary(dependent)
                && !hosts.Exists(host => host.FilePath is not null && host.FilePath == dependent.FilePath)
                && await dependent.GetCompilationAsync(cancellationToken).ConfigureAwait(false) is { } compilation
                && !ProjectKindDetector.IsTestProject(
                    compilation,
                    FactContexts.CreateReader(compilation, dependent.AnalyzerOptions)
                )
            )
            {
                hosts.Add(dependent);
            }
        }

        return hosts.Count == 0 ? [project] : hosts;
    }

    /// <summary>Returns a project, followed by its hosts and their references. Each project file appears once.</summary>
    public static async Task<IEnumerable<Project>> FindApplicationAsync(Project project, CancellationToken cancellationToken)
    {
        var graph = project.Solution.GetProjectDependencyGraph();
        var hosts = await FindAsync(project, cancellationToken).ConfigureAwait(false);
        var references = hosts
            .Prepend(project)
            .SelectMany(host => graph.GetProjectsThatThisProjectTransitivelyDependsOn(host.Id))
            .Select(id => project.Solution.GetProject(id)!);
        return references
            .OrderBy(reference => reference.Name, StringComparer.Ordinal)
            .Prepend(project)
            .Concat(hosts)
            .GroupBy(other => other.FilePath ?? other.Name, (_, targets) => targets.First());
    }

    private static bool IsLibrary(Project project) =>
        project.CompilationOptions?.OutputKind == OutputKind.DynamicallyLinkedLibrary;
}
