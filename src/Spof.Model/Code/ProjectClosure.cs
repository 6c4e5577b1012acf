namespace Spof.Model;

/// <summary>Finds transitive project references. A program has the dependencies of all libraries that it references.</summary>
public sealed class ProjectClosure(ImmutableArray<CodeProject> projects)
{
    private readonly Dictionary<string, CodeProject> _byPath = Index(projects);

    /// <summary>Returns the project, followed by all projects that it references transitively, in breadth-first order.</summary>
    public IEnumerable<CodeProject> WithReferences(CodeProject project)
    {
        var seen = new HashSet<string>(StringComparer.OrdinalIgnoreCase) { project.Path };
        var open = new Queue<CodeProject>([project]);
        while (open.TryDequeue(out var next))
        {
            yield return next;
            foreach (var reference in next.References)
            {
                if (_byPath.TryGetValue(reference, out var referenced) && seen.Add(reference))
                {
                    open.Enqueue(referenced);
                }
            }
        }
    }

    private static Dictionary<string, CodeProject> Index(ImmutableArray<CodeProject> projects)
    {
        var index = new Dictionary<string, CodeProject>(StringComparer.OrdinalIgnoreCase);
        foreach (var project in projects)
        {
            index.TryAdd(project.Path, project);
        }

        return index;
    }
}
