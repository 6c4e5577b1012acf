using Spof.Text;

namespace Spof.Linking;

/// <summary>
/// Infers that an undeclared host refers to the project of the same name: <c>http://catalog</c> is the project Catalog. A project
/// that nothing deploys becomes a component with an unknown instance count.
/// </summary>
internal sealed class NamedProjects(TargetGraph graph, ProjectMatcher matcher)
{
    private readonly List<(CodeProject Project, string Scope)> _added = [];
    private ILookup<string, string>? _runBy;

    /// <summary>
    /// The projects that became components only because they are called by name, with the first caller's scope.
    /// </summary>
    public IReadOnlyList<(CodeProject Project, string Scope)> Added => _added;

    /// <summary>Finds the component that runs the project that a host is named after.</summary>
    /// <param name="host">A name that only the platform's DNS could resolve.</param>
    /// <param name="caller">The component that calls the host.</param>
    /// <param name="at">The location of the address. If several projects match, the nearest one is used.</param>
    /// <returns>The id of the component, or null if no project matches or several workloads run it.</returns>
    public string? Find(string host, Caller caller, SourcePosition at)
    {
        // A data store client never calls a project, and the backend of a route must be declared.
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
