namespace Spof.Analysis.Calls;

/// <summary>
/// The retry and timeout problems on the request paths of one entry point. The paths themselves are not retained.
/// </summary>
internal sealed class EntryPointCallAnalysis
{
    private readonly ComponentCallGraph _graph;

    public EntryPointCallAnalysis(ComponentCallGraph graph, EntryPoint entryPoint, int entryComponent)
    {
        _graph = graph;
        EntryPoint = entryPoint;
        var paths = new RequestPaths(graph, entryComponent);
        var worst = new WorstRetryPaths(paths);
        RetryAmplificationPaths = [.. RetryAmplificationPath.FindReportablePaths(paths, worst)];
        TimeoutConflicts = [.. TimeoutConflictFinder.FindConflicts(paths)];
        CallsWithoutTimeout = [.. UnboundedWaitFinder.FindCallsWithoutTimeout(paths, entryPoint.ComponentId)];
        LateFallbacks = [.. paths.Calls.Where(IsLateFallback)];
        Assessment = CreateAssessment(paths, worst);
    }

    public EntryPoint EntryPoint { get; }

    public ImmutableArray<RetryAmplificationPath> RetryAmplificationPaths { get; }

    public ImmutableArray<TimeoutConflictFinder.TimeoutConflict> TimeoutConflicts { get; }

    public ImmutableArray<ComponentCall> CallsWithoutTimeout { get; }

    /// <summary>Gets the calls whose fallback starts too late, or not at all, if the callee hangs.</summary>
    public ImmutableArray<ComponentCall> LateFallbacks { get; }

    public RequestAssessment Assessment { get; }

    private static bool IsLateFallback(ComponentCall call) =>
        call.Dependency is { Strength: DependencyStrength.Soft, Client: { } client }
        && call.Dependency.Phase.HasFlag(UsagePhases.Request)
        && (client.FailsOnTimeout || call.MaxWaitSeconds is >= Wait.HangSeconds and < double.PositiveInfinity);

    private RequestAssessment CreateAssessment(RequestPaths paths, WorstRetryPaths worst)
    {
        // The edge from a route to its proxy is not a network call.
        var hops = paths
            .Calls.Where(h => h.ClientResilience is not null || _graph.Index.Components[h.From].Kind != ComponentKind.Route)
            .ToArray();
        var retriedCalls = hops.Where(h => h.HasRetries).ToArray();
        var timeoutInversions = TimeoutConflicts.Select(ToTimeoutInversion).OrderBy(c => c.ComponentId, StringComparer.Ordinal);
        return new RequestAssessment
        {
            EntryPointId = EntryPoint.Id,
            Most = retriedCalls.Length == 0 ? null : FindLargestAmplification(paths, worst),
            Late = [.. timeoutInversions],
            Unlimited =
            [
                .. CallsWithoutTimeout.Select(h => new CallHop(GetComponentId(h.From), GetComponentId(h.To), h.Attempts)),
            ],
            Hops = hops.Length,
            HopsWithTimeout = hops.Count(h => h.MaxWaitSeconds is not null || h.ClientResilience?.TimeoutSeconds is not null),
            HopsWithRetry = retriedCalls.Length,
            HopsWithCircuitBreaker = retriedCalls.Count(h => h.ClientResilience?.HasCircuitBreaker == true),
        };
    }

    private TimeoutInversion ToTimeoutInversion(TimeoutConflictFinder.TimeoutConflict conflict) =>
        new(
            GetComponentId(conflict.OuterCall.To),
            GetComponentId(conflict.OuterCall.From),
            conflict.OuterTimeoutSeconds,
            GetComponentId(conflict.InnerCalls[0].To),
            conflict.InnerCalls[0].ClientResilience!.TotalSeconds
        );

    private RetryAmplification FindLargestAmplification(RequestPaths paths, WorstRetryPaths worst)
    {
        var counts = new RetryCallCounts(paths);
        var mostCalled = paths
            .Components.Where(c => worst.GetMaxFactor(c) > 1)
            .OrderByDescending(c => counts[c])
            .ThenByDescending(worst.GetMaxFactor)
            .ThenBy(c => c)
            .First();
        return new RetryAmplification(
            GetComponentId(mostCalled),
            counts[mostCalled],
            worst.GetMaxFactor(mostCalled),
            [
                .. worst
                    .GetMaxFactorPath(mostCalled)
                    .Select(h => new CallHop(GetComponentId(h.Hop.From), GetComponentId(h.Hop.To), h.Attempts)),
            ]
        );
    }

    private string GetComponentId(int component) => _graph.Index.Components[component].Id;
}
