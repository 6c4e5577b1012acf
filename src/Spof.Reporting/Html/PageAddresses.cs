using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Puts the servers of the table of dependencies on the map that are no components, because their address is unresolved.</summary>
internal sealed class PageAddresses
{
    private readonly Lazy<DependencyResolver> _resolver;
    private readonly List<(DependencyRow Row, UnlinkedEndpoint[] Addresses)> _servers;
    private readonly ILookup<string, string> _idsByAddress;

    public PageAddresses(DeploymentTarget target, DependencyTable table)
    {
        var addresses = target.Unlinked.Where(address => !address.IsProject).ToLookup(address => address.GetServerName());
        _resolver = new(() => new(target));
        _servers =
        [
            .. from row in table.All.Take(PageSection.MaxRows)
            where row.Source.TargetId == target.Id && row.Source.NodeId is null && addresses.Contains(row.Source.Name)
            select (row, addresses[row.Source.Name].ToArray()),
        ];
        _idsByAddress = _servers
            .SelectMany(server => server.Addresses, (server, address) => (Name: address.Describe(), server.Row.Source))
            .ToLookup(pair => pair.Name, pair => GetNodeId(pair.Source));
    }

    /// <summary>Returns the ID under which the map shows the subject of a failure mode.</summary>
    public static string GetNodeId(FailureModeRow row) => row.NodeId ?? $"address:{row.Name}";

    public IEnumerable<PageComponent> DescribeServers() =>
        _servers.Select(server => new PageComponent(
            GetNodeId(server.Row.Source),
            server.Row.Name,
            DisplayText.Describe(server.Row.Source.Kind ?? ComponentKind.Workload),
            What: "address unresolved",
            Unknowns: PageSection.Limit(server.Addresses.Select(DescribeAddress).Distinct())
        )
        {
            IsUnresolved = true,
        });

    /// <summary>Returns the edges to these servers, which follow the components of the map.</summary>
    public IEnumerable<ComponentMapEdge> ListEdges(ComponentMap map) =>
        from server in _servers.Index()
        from use in server.Item.Addresses.SelectMany(address => address.GetUses())
        let caller = map.FindIndex(use.ComponentId)
        where caller is not null
        group ComponentMap.GetEdgeStrength(use.Phase, use.Strength) by (From: caller.Value, server.Index) into strengths
        select new ComponentMapEdge(strengths.Key.From, map.Components.Length + strengths.Key.Index, strengths.Max());

    /// <summary>Returns the state of a route without each of these servers, by their IDs; null if it uses none.</summary>
    public Dictionary<string, RouteState>? FindStates(Service service, ServiceRoute route)
    {
        var states = (
            from dependency in _servers.Count == 0 ? [] : _resolver.Value.Resolve(service, route)
            where dependency.ComponentId is null
            from id in _idsByAddress[dependency.Name]
            group GetState(dependency.Kind) by id
        ).ToDictionary(same => same.Key, same => same.Max());
        return states.Count == 0 ? null : states;
    }

    private static string DescribeAddress(UnlinkedEndpoint address) =>
        DisplayText.Describe(new UnknownFact(address.Describe(), address.Reason, address.Evidence.LastOrDefault()?.At));

    private static RouteState GetState(DependencyKind kind) =>
        kind switch
        {
            DependencyKind.Required => RouteState.Down,
            DependencyKind.Possible => RouteState.MayBeDown,
            DependencyKind.Startup => RouteState.CannotRestart,
            _ => RouteState.Degraded,
        };
}
