using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>Translates the result of a simulated failure into the state of each route of each service.</summary>
/// <param name="index">The deployment to analyze.</param>
/// <param name="failedNodes">The components and domains that fail first.</param>
/// <param name="scenarios">One scenario for each mode, after the failure.</param>
/// <param name="unresolvedCalls">The components with an unresolved call that may lead to something that is down.</param>
/// <param name="failedWithUnknownCallers">The name of a failed component whose callers are unknown; null when there is none.</param>
internal sealed class ServiceOutcomeBuilder(
    TargetIndex index,
    FailedNodeSet failedNodes,
    Dictionary<OperationMode, ModeSimulation> scenarios,
    Dictionary<int, UnlinkedEndpoint> unresolvedCalls,
    string? failedWithUnknownCallers
)
{
    /// <summary>Returns the state of each service.</summary>
    public ImmutableArray<ServiceOutcome> Create()
    {
        var unreachedByService = FindUnreachedClients(failedNodes.Ids);
        return
        [
            .. index.Services.Services.Select(service => new ServiceOutcome(
                service,
                [.. service.Routes.Select(route => MarkAsUnknown(GetOutcome(service, route), unreachedByService[service.Id]))]
            )),
        ];
    }

    private static RouteOutcome MarkAsUnknown(RouteOutcome outcome, IEnumerable<string> reasons) =>
        outcome.State == RouteState.Up && reasons.FirstOrDefault() is { } reason
            ? new(outcome.Route, RouteState.Unknown) { Condition = reason }
            : outcome;

    /// <summary>Returns, by service ID, the reasons why a failed server may affect a service although none of its routes or jobs calls it.</summary>
    private ILookup<string, string> FindUnreachedClients(ImmutableArray<string> failedIds)
    {
        var unreached =
            from dependency in index.Target.Dependencies
            from server in dependency.Targets.Intersect(failedIds)
            group dependency by (Service: index.Services.GetOwnerId(dependency.From), Server: server) into clients
            let reason = DescribeClients(clients, index.Services.GetName(clients.Key.Server))
            where reason is not null
            select (clients.Key.Service, Reason: reason);
        return unreached.ToLookup(pair => pair.Service, pair => pair.Reason);
    }

    private string? DescribeClients(IEnumerable<Dependency> clients, string server)
    {
        if (clients.All(client => client is { Callers: ClientCallers.Unresolved, Strength: DependencyStrength.Soft }))
        {
            return $"it has a client of {server}, whose callers were not found";
        }

        return clients.All(IsOfHostedService) ? $"a hosted service requires {server}, and its failure may stop the host" : null;

        bool IsOfHostedService(Dependency client) =>
            client is { Phase: UsagePhases.Background, Strength: DependencyStrength.Hard, CodeDependencyIds.IsEmpty: false }
            && index.Services.GetOwnerId(client.From) == client.From;
    }

    private RouteOutcome GetOutcome(Service service, ServiceRoute route) =>
        route.ComponentIds.Select(id => GetOutcome(service, route, index.IndexOf(id))).MaxBy(outcome => outcome.State)!;

    private RouteOutcome GetOutcome(Service service, ServiceRoute route, int component)
    {
        var read = scenarios[OperationMode.Read].GetComponentState(component).State;
        var write = scenarios[OperationMode.Write].GetComponentState(component).State;
        var start = scenarios[OperationMode.Start].GetComponentState(component).State;
        var worstMode = write > read ? OperationMode.Write : OperationMode.Read;
        var servingState = write > read ? write : read;
        if (servingState >= EntryPointState.PossiblyDown)
        {
            var state = servingState == EntryPointState.Down ? RouteState.Down : RouteState.MayBeDown;
            return Explain(state, worstMode) with { OnlyAffectedMode = read == write ? null : worstMode };
        }

        if (start == EntryPointState.Down)
        {
            return Explain(RouteState.CannotRestart, OperationMode.Start);
        }

        if (unresolvedCalls.TryGetValue(component, out var endpoint))
        {
            return new(route, RouteState.Unknown) { Condition = $"{endpoint.Describe()} is unresolved" };
        }

        if (failedWithUnknownCallers is not null)
        {
            return new(route, RouteState.Unknown) { Condition = $"the callers of {failedWithUnknownCallers} are unknown" };
        }

        if (start == EntryPointState.PossiblyDown)
        {
            return Explain(RouteState.MayNotRestart, OperationMode.Start);
        }

        return new(route, servingState == EntryPointState.Degraded ? RouteState.Degraded : RouteState.Up);

        RouteOutcome Explain(RouteState state, OperationMode mode)
        {
            var (path, uncertain) = scenarios[mode].TraceFailurePath(component);
            var isCertain = state is RouteState.Down or RouteState.CannotRestart;
            return new(route, state)
            {
                ThroughServiceName = FindIntermediateService(service, route, path),
                Condition = isCertain ? null : DescribeCondition(path, uncertain),
            };
        }
    }

    /// <summary>Returns the service that the route calls on its path to the failed component.</summary>
    private string? FindIntermediateService(Service service, ServiceRoute route, List<int> path)
    {
        var services = index.Services;
        var failed = services.GetOwnerId(index.Components[path[0]].Id);
        return path.AsEnumerable()
            .Reverse()
            .Select(component => services.FindByComponentId(index.Components[component].Id))
            .FirstOrDefault(other =>
                other is not null && other.Id != service.Id && other.Id != failed && other.Name != route.Backend
            )
            ?.Name;
    }

    private string DescribeCondition(List<int> path, Dependency? uncertain)
    {
        var services = index.Services;
        var condition = failedNodes.PossiblyFailed.ContainsKey(path[0]) ? "runs there" : "does not fail over";
        return uncertain is null
            ? $"if {services.GetName(index.Components[path[0]].Id)} {condition}"
            : $"if {services.GetName(uncertain.From)} requires {services.GetName(uncertain.Targets[0])}";
    }
}
