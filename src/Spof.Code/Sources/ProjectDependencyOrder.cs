using Spof.Code.Projects;

namespace Spof.Code.Sources;

/// <summary>Sorts projects topologically by their references, and reports and ignores circular references.</summary>
internal sealed class ProjectDependencyOrder
{
    private readonly IReadOnlyDictionary<string, ProjectFile> _projects;
    private readonly ScanRoot _root;
    private readonly List<ProjectFile> _sorted = [];
    private readonly Dictionary<string, List<ProjectFile>> _transitiveReferencesByPath = new(ScanRoot.PathComparer);

    /// <summary>False while the references of a project are being visited, true afterward. Reaching false means a cycle.</summary>
    private readonly Dictionary<string, bool> _isFinishedByPath = new(ScanRoot.PathComparer);
    private readonly List<Gap> _gaps = [];

    private ProjectDependencyOrder(ScanRoot root, IReadOnlyDictionary<string, ProjectFile> projects)
    {
        _root = root;
        _projects = projects;
    }

    /// <summary>All projects, each after the projects that it references.</summary>
    public IReadOnlyList<ProjectFile> SortedProjects => _sorted;

    public IReadOnlyList<Gap> Gaps => _gaps;

    /// <summary>Returns the projects that a project references directly or indirectly, in dependency order.</summary>
    public IReadOnlyList<ProjectFile> GetTransitiveReferences(ProjectFile project) => _transitiveReferencesByPath[project.Path];

    public static ProjectDependencyOrder SortByReferences(ScanRoot root, IReadOnlyDictionary<string, ProjectFile> projects)
    {
        var order = new ProjectDependencyOrder(root, projects);
        foreach (var project in projects.Values.OrderBy(p => p.Path, StringComparer.Ordinal))
        {
            order.Visit(project);
        }

        return order;
    }

    private void Visit(ProjectFile start)
    {
        // Use an explicit stack, because a long chain of references could overflow the call stack.
        var pending = new Stack<(ProjectFile Project, int Next)>();
        if (_isFinishedByPath.TryAdd(start.Path, false))
        {
            pending.Push((start, 0));
        }

        while (pending.TryPop(out var top))
        {
            var (project, nextReferenceIndex) = top;
            if (nextReferenceIndex == project.ProjectReferences.Length)
            {
                CompleteProject(project);
                continue;
            }

            pending.Push((project, nextReferenceIndex + 1));
            if (!_projects.TryGetValue(project.ProjectReferences[nextReferenceIndex], out var reference))
            {
                continue;
            }

            if (_isFinishedByPath.TryAdd(reference.Path, false))
            {
                pending.Push((reference, 0));
            }
            else if (!_isFinishedByPath[reference.Path])
            {
                _gaps.Add(
                    new Gap(
                        _root.CreatePosition(project.Path),
                        $"The reference to '{_root.GetRelativePath(reference.Path)}' is circular and is ignored.",
                        GapKind.Error
                    )
                );
            }
        }
    }

    /// <summary>Returns true if an AppHost references the other project only to launch it, not to compile against it.</summary>
    private static bool IsLaunchedByAppHost(ProjectFile project, ProjectFile other) =>
        project.Kind == ProjectKind.AppHost && other.Kind != ProjectKind.Library;

    private void CompleteProject(ProjectFile project)
    {
        var closure = new List<ProjectFile>();
        var seen = new HashSet<string>(ScanRoot.PathComparer);
        foreach (var path in project.ProjectReferences)
        {
            if (_transitiveReferencesByPath.TryGetValue(path, out var indirect) && !IsLaunchedByAppHost(project, _projects[path]))
            {
                foreach (var reference in indirect.Append(_projects[path]))
                {
                    if (seen.Add(reference.Path))
                    {
                        closure.Add(reference);
                    }
                }
            }
        }

        _transitiveReferencesByPath[project.Path] = closure;
        _isFinishedByPath[project.Path] = true;
        _sorted.Add(project);
    }
}
