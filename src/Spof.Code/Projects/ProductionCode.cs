namespace Spof.Code.Projects;

/// <summary>
/// Reclassifies a test project as a library if a web or worker project references it, because it then runs in production.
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

        if (!projects.Values.Any(p => p.Kind == ProjectKind.Test && running.Contains(p.Path)))
        {
            return projects;
        }

        return projects.ToDictionary(
            p => p.Key,
            p =>
                p.Value.Kind == ProjectKind.Test && running.Contains(p.Key)
                    ? p.Value with
                    {
                        Kind = ProjectKind.Library,
                    }
                    : p.Value,
            ScanRoot.PathComparer
        );
    }
}
