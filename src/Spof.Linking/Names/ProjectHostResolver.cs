using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Infers that an undeclared host refers to the project of the same name: <c>http://catalog</c> is the project Catalog. A project
/// that nothing deploys becomes a component with an unknown instance count.
/// </summary>
internal sealed class ProjectHostResolver(TargetGraph graph, ProjectMatcher matcher)
{
    private readonly List<(CodeProject Project, string Scope)> _added = [];
    private ILookup<string, string>? _componentsByProject;

    /// <summary>
    /// The projects that became components only because they are called by name, with the first caller's scope.
    /// </summary>
    public IReadOnlyList<(CodeProject Project, string Scope)> AddedProjects => _added;

    /// <summary>Finds the component that runs the project that a host is named after.</summary>
    /// <param name="host">A name that only the platform's DNS could resolve.</param>
    /// <param name="caller">The component that calls the host.</param>
    /// <param name="addressLocation">The location of the address. If several projects match, the nearest one is used.</param>
    /// <returns>The id of the component, or null if no project matches or several workloads run it.</returns>
    public string? FindOrAddComponentId(string host, AddressCaller caller, SourcePosition addressLocation)
    {
        // A data store client never calls a project, and the backend of a route must be declared.
        var isStoreClient =
            caller.Technology is { } technology && ComponentClassifier.ClassifyByClientLibrary(technology) is not null;
        if (isStoreClient || graph.FindComponent(caller.ComponentId)?.Kind == ComponentKind.Route)
        {
            return null;
        }

        var hostClass = HostClassifier.Classify(host, HostClassifierOptions.Empty).Class;
        if (hostClass is not (HostClass.SingleLabel or HostClass.KubernetesService))
        {
            return null;
        }

        if (matcher.FindByName(host.Split('.')[0], addressLocation.Path) is not { } project)
        {
            return null;
        }

        _componentsByProject ??= graph
            .Components.SelectMany(c => c.Projects, (c, p) => (Project: p, c.Id))
            .ToLookup(c => c.Project, c => c.Id, StringComparer.Ordinal);
        var hostingIds = _componentsByProject[project.Id].Take(2).ToArray();
        if (hostingIds.Length > 1)
        {
            return null;
        }

        if (hostingIds.Length == 0 && graph.FindComponent(project.Id) is null)
        {
            graph.AddComponent(ComponentFactory.CreateForUndeployedProject(project));
            _added.Add((project, caller.Scope));
        }

        var id = hostingIds is [var only] ? only : project.Id;
        if (
            hostingIds.Length == 1
            && graph.Declaration.Kind.RunsInCluster
            && graph.FindComponent(NodeId.FormatHost(host)) is null
        )
        {
            // The pods run, but only a Service gives them a DNS name.
            var service = NodeId.FormatKubernetesObject(caller.Scope, "Service", host.Split('.')[0]);
            graph.AddUnknown(new UnknownFact(service, $"no Service in the scanned files has the name '{host}'", addressLocation));
        }

        graph.AddAlias(NodeId.FormatHost(host), id);
        return id;
    }
}
