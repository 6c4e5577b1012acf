namespace Spof.Code.Projects;

/// <summary>
/// Reclassifies a test project as a library if a web or worker project references it, because it then runs in production.
/// </summary>
internal static class TestProjectReclassifier
{
    public static IReadOnlyDictionary<string, ProjectFile> ReclassifyReferencedTestProjects(
        IReadOnlyDictionary<string, ProjectFile> projects
    )
    {
        var referencedByServers = new HashSet<string>(ScanRoot.PathComparer);
        var pending = new Stack<ProjectFile>(projects.Values.Where(p => p.Kind is ProjectKind.Web or ProjectKind.Worker));
        while (pending.TryPop(out var project))
        {
            foreach (var path in project.ProjectReferences.Where(referencedByServers.Add))
            {
                if (projects.TryGetValue(path, out var referenced))
                {
                    pending.Push(referenced);
                }
            }
        }

        if (!projects.Values.Any(p => p.Kind == ProjectKind.Test && referencedByServers.Contains(p.Path)))
        {
            return projects;
        }

        return projects.ToDictionary(
            p => p.Key,
            p => IsReferencedTestProject(p.Key, p.Value) ? p.Value with { Kind = ProjectKind.Library } : p.Value,
            ScanRoot.PathComparer
        );

        bool IsReferencedTestProject(string path, ProjectFile file) =>
            file.Kind == ProjectKind.Test && referencedByServers.Contains(path);
    }
}
