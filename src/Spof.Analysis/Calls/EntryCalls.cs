namespace Spof.Analysis.Calls;

/// <summary>
/// The retry and timeout problems on the request paths of one entry point. The paths themselves are not retained.
/// </summary>
internal sealed class EntryCalls
{
    private readonly CallGraph _graph;

    public EntryCalls(CallGraph graph, EntryPoint entryPoint, int entry)
    {
        _graph = graph;
        EntryPoint = entryPoint;
        var paths = new RequestPaths(graph, entry);
        var worst = new WorstPaths(paths);
        Multiplied = [.. MultipliedPath.FromWorstPaths(paths, worst)];
        Conflicts = [.. TimeoutOrder.ConflictsIn(paths)];
        Endless = [.. EndlessWaits.CallsWithoutLimit(paths)];
        Assessment = Assess(paths, worst);
    }

    public EntryPoint EntryPoint { get; }

    public ImmutableArray<MultipliedPath> Multiplied { get; }

    public ImmutableArray<TimeoutOrder.Conflict> Conflicts { get; }

    public ImmutableArray<ComponentCall> Endless { get; }

    public RequestAssessment Assessment { get; }

    private RequestAssessment Assess(RequestPaths paths, WorstPaths worst)
    {
        // The edge from a route to its proxy is not a network call.
        var hops = paths
            .Hops.Where(h => h.Client is not null || _graph.Index.Components[h.From].Kind != ComponentKind.Route)
            .ToArray();
        var repeated = hops.Where(h => h.Repeats).ToArray();
        return new RequestAssessment
        {
            EntryPointId = EntryPoint.Id,
            Most = repeated.Length == 0 ? null : Most(paths, worst),
            Late =
            [
                .. Conflicts
                    .Select(c => new LateAnswer(
                        Id(c.Outer.To),
                        Id(c.Outer.From),
                        c.Seconds,
                        Id(c.Inner[0].To),
                        c.Inner[0].Client!.TotalSeconds
                    ))
                    .OrderBy(c => c.ComponentId, StringComparer.Ordinal),
            ],
            Unlimited = [.. Endless.Select(h => new CallHop(Id(h.From), Id(h.To), h.Attempts))],
            Hops = hops.Length,
            HopsTimed = hops.Count(h => h.Longest is not null || h.Client?.TimeoutSeconds is not null),
            HopsRepeated = repeated.Length,
            HopsBroken = repeated.Count(h => h.Client?.HasCircuitBreaker == true),
        };
    }

    private CallMultiplication Most(RequestPaths paths, WorstPaths worst)
    {
        var counts = new CallCounts(paths);
        var most = paths
            .Components.Where(c => worst.Factor(c) > 1)
            .OrderByDescending(c => counts[c])
            .ThenByDescending(worst.Factor)
            .ThenBy(c => c)
            .First();
        return new CallMultiplication(
            Id(most),
            counts[most],
            worst.Factor(most),
            [.. worst.PathTo(most).Select(h => new CallHop(Id(h.Hop.From), Id(h.Hop.To), h.Attempts))]
        );
    }

    private string Id(int component) => _graph.Index.Components[component].Id;
}
