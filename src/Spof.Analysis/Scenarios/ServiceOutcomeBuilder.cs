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
        var unreachedByService = UnreachedClient
            .FindAll(index)
            .Where(client => failedNodes.Ids.Contains(client.ServerId))
            .ToLookup(client => client.ServiceId, client => client.Reason);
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
                Condition = isCertain ? null : DescribeCondition(scenarios[mode], path[0], uncertain),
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

    /// <summary>Names the first thing that is unknown: whether the origin of the failure is down, and then who requires it.</summary>
    private string DescribeCondition(ModeSimulation scenario, int origin, Dependency? uncertain)
    {
        var services = index.Services;
        var name = services.GetName(index.Components[origin].Id);
        if (failedNodes.PossiblyFailed.ContainsKey(origin) && scenario.GetComponentState(origin).State != EntryPointState.Down)
        {
            return $"if {name} runs there";
        }

        return uncertain is null
            ? $"if {name} does not fail over"
            : $"if {services.GetName(uncertain.From)} requires {services.GetName(uncertain.Targets[0])}";
    }
}
