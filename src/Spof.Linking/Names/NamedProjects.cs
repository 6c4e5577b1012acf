using Spof.Text;

namespace Spof.Linking;

/// <summary>
/// Projects that a host is called after where nothing declares the name: <c>http://catalog</c> is the project Catalog. That is inferred, and
/// a project that nothing deploys becomes a component of which nobody knows how many instances run.
/// </summary>
internal sealed class NamedProjects(TargetGraph graph, ProjectMatcher matcher)
{
    private readonly List<(CodeProject Project, string Scope)> _added = [];
    private ILookup<string, string>? _runBy;

    /// <summary>Projects that are components only because something calls them by their names, each with the scope of its first caller.</summary>
    public IReadOnlyList<(CodeProject Project, string Scope)> Added => _added;

    /// <param name="host">A name that only the platform could answer to.</param>
    /// <param name="caller">Who calls it.</param>
    /// <param name="at">The location that names it: of equal names the nearest is meant.</param>
    /// <returns>Id of the component; null where the name is that of no project, or several workloads run it.</returns>
    public string? Find(string host, Caller caller, SourcePosition at)
    {
        // What speaks to a store means no project, and the backend of a route is a declared one or missing.
        if (
            (caller.Technology is { } technology && ComponentKinds.OfClient(technology) is not null)
            || graph.Find(caller.From)?.Kind == ComponentKind.Route
            || HostClassifier.Classify(host, HostContext.Empty).Class
                is not (HostClass.SingleLabel or HostClass.KubernetesService)
            || matcher.Named(host.Split('.')[0], at.Path) is not { } project
        )
        {
            return null;
        }

        _runBy ??= graph
            .Components.SelectMany(c => c.Projects, (c, p) => (Project: p, c.Id))
            .ToLookup(c => c.Project, c => c.Id, StringComparer.Ordinal);
        var runs = _runBy[project.Id].Take(2).ToArray();
        if (runs.Length > 1)
        {
            return null;
        }

        if (runs.Length == 0 && graph.Find(project.Id) is null)
        {
            graph.AddComponent(ComponentFactory.OfProject(project));
            _added.Add((project, caller.Scope));
        }

        var id = runs is [var only] ? only : project.Id;
        if (runs.Length == 1 && graph.Declaration.Kind == TargetKind.Kubernetes && graph.Find("host:" + host) is null)
        {
            // The pods run, but only a Service gives them a DNS name.
            var service = $"k8s:{caller.Scope}/Service/{host.Split('.')[0]}";
            graph.AddUnknown(new Unknown(service, $"no Service in the scanned files has the name '{host}'", at));
        }

        graph.AddAlias("host:" + host, id);
        return id;
    }
}
