namespace Spof.Model;

/// <summary>Finds transitive project references. A program has the dependencies of all libraries that it references.</summary>
public sealed class ProjectReferenceGraph(ImmutableArray<CodeProject> projects)
{
    private readonly Dictionary<string, CodeProject> _projectsByPath = IndexByPath(projects);

    /// <summary>Returns the project, followed by all projects that it references transitively, in breadth-first order.</summary>
    public IEnumerable<CodeProject> GetProjectAndReferences(CodeProject project)
    {
        var seen = new HashSet<string>(StringComparer.OrdinalIgnoreCase) { project.Path };
        var pending = new Queue<CodeProject>([project]);
        while (pending.TryDequeue(out var next))
        {
            yield return next;
            foreach (var reference in next.References)
            {
                if (_projectsByPath.TryGetValue(reference, out var referenced) && seen.Add(reference))
                {
                    pending.Enqueue(referenced);
                }
            }
        }
    }

    private static Dictionary<string, CodeProject> IndexByPath(ImmutableArray<CodeProject> projects)
    {
        var index = new Dictionary<string, CodeProject>(StringComparer.OrdinalIgnoreCase);
        foreach (var project in projects)
        {
            index.TryAdd(project.Path, project);
        }

        return index;
    }
}
