namespace Spof.Code.Projects;

/// <summary>
/// A project with packages for tests that a server references is no test: it runs in production, whatever helpers for tests it also holds.
/// </summary>
internal static class ProductionCode
{
    public static IReadOnlyDictionary<string, ProjectFile> Mark(IReadOnlyDictionary<string, ProjectFile> projects)
    {
        var running = new HashSet<string>(ScanRoot.PathComparer);
        var open = new Stack<ProjectFile>(projects.Values.Where(p => p.Kind is ProjectKind.Web or ProjectKind.Worker));
        while (open.TryPop(out var project))
        {
            foreach (var path in project.ProjectReferences.Where(running.Add))
            {
                if (projects.TryGetValue(path, out var referenced))
                {
                    open.Push(referenced);
                }
            }
        }

        return projects.Values.Any(p => p.Kind == ProjectKind.Test && running.Contains(p.Path))
            ? projects.ToDictionary(
                p => p.Key,
                p =>
                    p.Value.Kind == ProjectKind.Test && running.Contains(p.Key)
                        ? p.Value with
                        {
                            Kind = ProjectKind.Library,
                        }
                        : p.Value,
                ScanRoot.PathComparer
            )
            : projects;
    }
}
