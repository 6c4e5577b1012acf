using Spof.Analysis.Calls;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>Adds what depends on time to a simulated failure: waits for a server that hangs, and the recovery of clients.</summary>
/// <param name="index">The deployment.</param>
/// <param name="failed">The components and domains that fail.</param>
/// <param name="result">The result for components that refuse connections.</param>
internal sealed class TimeOutcomes(TargetIndex index, FailedNodeSet failed, FailureSimulationResult result)
{
    /// <summary>Gets the components that lose at least one instance.</summary>
    private HashSet<string> FailedIds =>
        field ??= [
            .. failed
                .Components.Keys.Concat(
                    Enumerable
                        .Range(0, failed.Domains.Length)
                        .Where(d => failed.Domains[d])
                        .SelectMany(index.GetComponentsInDomain)
                )
                .Select(component => index.Components[component].Id),
        ];

    private Dictionary<int, Wait> Waits =>
        field ??= SilentFailure.ComputeWaits(
            index,
            [.. result.Steps.Where(s => s is { Round: 0, State: EntryPointState.Down }).Select(s => index.IndexOf(s.ComponentId))]
        );

    private List<SlowRecovery> SlowRecoveries => field ??= index.SlowRecoveries.FindAll(r => IsFailed(r.Server));

    public FailureSimulationResult Apply(FailureMode mode)
    {
        var services = result.Services.Select(service =>
            service with
            {
                Routes = [.. service.Routes.Select(route => ApplyToRoute(route, mode))],
            }
        );
        var callers = new CallerBehavior(index);
        var recoveries = index.Components.Where(IsFailed).SelectMany(server => callers.GetRecoveries(server.Id));
        return result with { Mode = mode, Services = [.. services], Recoveries = [.. recoveries] };
    }

    private bool IsFailed(Component server) => FailedIds.Contains(server.Id) || FailedIds.Contains(server.HostedBy ?? "");

    private RouteOutcome ApplyToRoute(RouteOutcome outcome, FailureMode mode)
    {
        var components = outcome.Route.ComponentIds.Select(index.IndexOf).ToList();
        if (mode == FailureMode.Failover)
        {
            return ApplyRecovery(outcome, SlowRecoveries.Where(recovery => recovery.DownComponents.Overlaps(components)));
        }

        var waits = components.Select(Waits.GetValueOrDefault).OfType<Wait>().ToList();
        if (waits.MaxBy(wait => wait.Severity) is not { Call: { } call } longest)
        {
            return outcome;
        }

        var withWait = outcome with { Wait = new(longest.Seconds, longest.IsHang, call) };
        if (mode != FailureMode.Silent || outcome.State == RouteState.MayBeDown)
        {
            return withWait;
        }

        if (longest.IsHang)
        {
            return withWait with { State = RouteState.Hangs };
        }

        return waits.Exists(wait => wait.Fails) ? withWait with { State = RouteState.Down } : withWait;
    }

    private RouteOutcome ApplyRecovery(RouteOutcome outcome, IEnumerable<SlowRecovery> recoveries)
    {
        var slowest = recoveries.MaxBy(recovery => recovery.Delay.Seconds ?? double.PositiveInfinity);
        if (slowest is null || outcome.State == RouteState.Down)
        {
            return outcome;
        }

        var (caller, delay) = (index.Services.GetName(slowest.CallerId), slowest.Delay);
        return outcome with
        {
            State = delay.IsCertain ? RouteState.Down : RouteState.MayBeDown,
            Condition = delay.Seconds is null ? $"until {caller} is restarted" : delay.DescribeDuration(),
        };
    }
}
