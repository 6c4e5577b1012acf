namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the programs that run the code of a project, because a fix in a library may have to edit their files.</summary>
internal static class HostProjects
{
    /// <summary>Returns the executables that reference a library, except tests. If there are none, returns the project itself.</summary>
    public static async Task<List<Project>> FindAsync(Project project, CancellationToken cancellationToken)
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

    /// <summary>Returns a project, followed by its host and the host's other references if it has only one host.</summary>
    public static async Task<IEnumerable<Project>> FindApplicationAsync(Project project, CancellationToken cancellationToken)
    {
        if (await FindAsync(project, cancellationToken).ConfigureAwait(false) is not [var host])
        {
            return [project];
        }

        var references = host.Solution.GetProjectDependencyGraph().GetProjectsThatThisProjectTransitivelyDependsOn(host.Id);
        return new[] { project, host }.Union(host.Solution.Projects.Where(p => references.Contains(p.Id)));
    }

    private static bool IsLibrary(Project project) =>
        project.CompilationOptions?.OutputKind == OutputKind.DynamicallyLinkedLibrary;
}
