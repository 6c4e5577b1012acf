using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>Translates the result of a simulated failure into the state of each route of each service.</summary>
/// <param name="index">The target.</param>
/// <param name="scenarios">One scenario for each mode, after the failure.</param>
/// <param name="unknown">The components with an unresolved call that may lead to something that is down.</param>
/// <param name="unreached">The name of a failed component whose callers are unknown; null when there is none.</param>
internal sealed class ServiceOutcomes(
    TargetIndex index,
    Dictionary<Mode, Scenario> scenarios,
    Dictionary<int, UnlinkedEndpoint> unknown,
    string? unreached
)
{
    public ImmutableArray<ServiceOutcome> Create() =>
        [
            .. index.Services.Services.Select(service => new ServiceOutcome(
                service,
                [.. service.Routes.Select(route => GetOutcome(service, route))]
            )),
        ];

    private RouteOutcome GetOutcome(Service service, ServiceRoute route) =>
        route.ComponentIds.Select(id => GetOutcome(service, route, index.IndexOf(id))).MaxBy(outcome => outcome.State)!;

    private RouteOutcome GetOutcome(Service service, ServiceRoute route, int component)
    {
        var read = scenarios[Mode.Read].FallOf(component).State;
        var write = scenarios[Mode.Write].FallOf(component).State;
        var start = scenarios[Mode.Start].FallOf(component).State;
        var worstMode = write > read ? Mode.Write : Mode.Read;
        var now = write > read ? write : read;
        if (now >= EntryPointState.PossiblyStopped)
        {
            var state = now == EntryPointState.Stopped ? RouteState.Down : RouteState.MayBeDown;
            return Explain(state, worstMode) with { OnlyMode = read == write ? null : worstMode };
        }

        if (start == EntryPointState.Stopped)
        {
            return Explain(RouteState.CannotRestart, Mode.Start);
        }

        if (unknown.TryGetValue(component, out var endpoint))
        {
            return new(route, RouteState.Unknown) { Condition = $"{endpoint.Describe()} is unresolved" };
        }

        if (unreached is not null)
        {
            return new(route, RouteState.Unknown) { Condition = $"the callers of {unreached} are unknown" };
        }

        if (start == EntryPointState.PossiblyStopped)
        {
            return Explain(RouteState.MayNotRestart, Mode.Start);
        }

        return new(route, now == EntryPointState.Degraded ? RouteState.Degraded : RouteState.Up);

        RouteOutcome Explain(RouteState state, Mode mode)
        {
            var (path, uncertain) = scenarios[mode].Trace(component);
            var isCertain = state is RouteState.Down or RouteState.CannotRestart;
            return new(route, state)
            {
                Through = FindIntermediate(service, route, path),
                Condition = isCertain ? null : DescribeCondition(path, uncertain),
            };
        }
    }

    /// <summary>Returns the service that the route calls on its path to the failed component.</summary>
    private string? FindIntermediate(Service service, ServiceRoute route, List<int> path)
    {
        var services = index.Services;
        var failed = services.GetOwnerId(index.Components[path[0]].Id);
        return path.AsEnumerable()
            .Reverse()
            .Select(component => services.Find(index.Components[component].Id))
            .FirstOrDefault(other =>
                other is not null && other.Id != service.Id && other.Id != failed && other.Name != route.Backend
            )
            ?.Name;
    }

    private string DescribeCondition(List<int> path, Dependency? uncertain)
    {
        var services = index.Services;
        return uncertain is null
            ? $"if {services.GetName(index.Components[path[0]].Id)} does not fail over"
            : $"if {services.GetName(uncertain.From)} requires {services.GetName(uncertain.Targets[0])}";
    }
}
