using Spof.Analysis.Calls;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

/// <summary>Computes reference results by enumerating every call path and multiplying its attempts.</summary>
internal sealed class CallOracle
{
    private readonly ComponentCall[] _hops;
    private readonly Dictionary<int, int> _distance;
    private readonly Dictionary<int, HashSet<int>> _reached = [];

    public CallOracle(ComponentCallGraph graph, int entry)
    {
        _hops = [.. Enumerable.Range(0, graph.Index.Components.Length).SelectMany(graph.GetOutgoingCalls)];
        _distance = new() { [entry] = 0 };
        for (var step = 0; step < graph.Index.Components.Length; step++)
        {
            foreach (
                var hop in _hops
                    .Where(h => _distance.GetValueOrDefault(h.From, -1) == step && !_distance.ContainsKey(h.To))
                    .ToArray()
            )
            {
                _distance.TryAdd(hop.To, step + 1);
            }
        }

        Paths = [.. EnumeratePaths(entry, [])];
    }

    /// <summary>All paths from the entry point, including the empty path.</summary>
    public IReadOnlyList<ComponentCall[]> Paths { get; }

    /// <summary>
    /// Counts the calls that a failing component receives over a path. A hop is retried only if every later hop propagates the
    /// failure.
    /// </summary>
    public static double CountCalls(ComponentCall[] path) =>
        path.Select((hop, i) => path.Skip(i + 1).All(later => later.IsFailurePropagated) ? (double)hop.Attempts : 1)
            .Aggregate(1d, (product, attempts) => product * attempts);

    /// <summary>
    /// Returns the largest product of attempts over a path suffix that starts with a retried call and propagates failures up to
    /// it.
    /// </summary>
    public static double ComputeRetryFactor(ComponentCall[] path, int leastRepeated, bool isSustained)
    {
        var best = 1d;
        for (var start = 0; start < path.Length; start++)
        {
            var part = path[start..];
            if (
                part[0].HasRetries
                && part.Skip(1).All(h => h.IsFailurePropagated)
                && part.Count(h => h.HasRetries) >= leastRepeated
                && !(isSustained && part.Any(h => h.CanHaveCircuitBreaker))
            )
            {
                best = Math.Max(best, part.Aggregate(1d, (product, hop) => product * hop.Attempts));
            }
        }

        return best;
    }

    private IEnumerable<ComponentCall[]> EnumeratePaths(int component, ComponentCall[] path)
    {
        yield return path;
        foreach (var hop in _hops.Where(h => h.From == component && (!IsInCycle(h) || _distance[h.To] > _distance[h.From])))
        {
            foreach (var longer in EnumeratePaths(hop.To, [.. path, hop]))
            {
                yield return longer;
            }
        }
    }

    private bool IsInCycle(ComponentCall hop) => GetReachable(hop.To).Contains(hop.From);

    private HashSet<int> GetReachable(int component)
    {
        if (!_reached.TryGetValue(component, out var reached))
        {
            reached = _reached[component] = [component];
            while (_hops.Where(h => reached.Contains(h.From)).Count(h => reached.Add(h.To)) > 0) { }
        }

        return reached;
    }
}

public sealed class CallOracleTests
{
    private const int Systems = 3000;

    [Fact]
    public void Call_counts_and_worst_paths_match_path_enumeration_on_random_systems()
    {
        var (circles, multiplied, ended) = (0, 0, 0);
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = CreateRandomTarget(new Random(seed));
            var graph = new ComponentCallGraph(new TargetIndex(target));
            var paths = new RequestPaths(graph, graph.Index.IndexOf("c0"));
            var (counts, worst, sustained) = (
                new RetryCallCounts(paths),
                new WorstRetryPaths(paths),
                new WorstRetryPaths(paths, isSustained: true)
            );
            var oracle = new CallOracle(graph, paths.EntryComponent);
            var ways = oracle.Paths.ToLookup(p => p.Length == 0 ? paths.EntryComponent : p[^1].To);
            Assert.Equal(ways.Select(w => w.Key).Order(), paths.Components.Order());
            foreach (var way in ways)
            {
                var where = $"seed {seed}, component {way.Key}";
                Assert.True(way.Sum(CallOracle.CountCalls) == counts[way.Key], where);
                Assert.True(way.Max(p => CallOracle.ComputeRetryFactor(p, 1, false)) == worst.GetMaxFactor(way.Key), where);
                Assert.True(
                    way.Max(p => CallOracle.ComputeRetryFactor(p, 2, false)) == worst.GetMultiLayerFactor(way.Key),
                    where
                );
                Assert.True(
                    way.Max(p => CallOracle.ComputeRetryFactor(p, 2, true)) == sustained.GetMultiLayerFactor(way.Key),
                    where
                );

                // The reported path must produce the reported factor.
                var shown = worst.GetMaxFactorPath(way.Key);
                Assert.True(shown.Aggregate(1d, (product, hop) => product * hop.Attempts) == worst.GetMaxFactor(way.Key), where);
                Assert.True(
                    shown
                        .Select(h => h.Hop.From)
                        .Append(way.Key)
                        .SequenceEqual(shown.Select(h => h.Hop.To).Prepend(paths.EntryComponent)),
                    where
                );
                multiplied += worst.GetMultiLayerFactor(way.Key) > 1 ? 1 : 0;
                ended += sustained.GetMultiLayerFactor(way.Key) < worst.GetMultiLayerFactor(way.Key) ? 1 : 0;
            }

            circles += graph.StronglyConnectedGroups.Where(g => g >= 0).GroupBy(g => g).Any(g => g.Count() > 1) ? 1 : 0;
        }

        // Verify that the random systems cover the interesting cases.
        Assert.True(
            circles > 300 && multiplied > 1000 && ended > 300,
            $"{circles} with circles, {multiplied} multiplied, {ended} ended by breakers"
        );
    }

    private static DeploymentTarget CreateRandomTarget(Random random)
    {
        var count = random.Next(2, 7);
        var system = CallSystems.CreateServices([.. Enumerable.Range(0, count).Select(i => "c" + i)]);
        for (var i = 1; i < count + random.Next(2 * count); i++)
        {
            // A request reaches every component. Additional calls have random targets and can form cycles.
            var (from, to) = i < count ? (random.Next(i), i) : (random.Next(count), random.Next(count));
            system.AddDependencyRecord(
                new Dependency
                {
                    From = "c" + from,
                    Targets =
                    [
                        .. new[] { "c" + to, "c" + random.Next(count) }
                            .Take(random.Next(6) == 0 ? 2 : 1)
                            .Distinct()
                            .Where(t => t != "c" + from),
                    ],
                    Strength = random.Next(4) == 0 ? DependencyStrength.Soft : DependencyStrength.Hard,
                    Client =
                        random.Next(5) == 0
                            ? null
                            : new Resilience
                            {
                                HasRetry = random.Next(3) != 0,
                                Retries = random.Next(4) is > 0 and var retries ? retries : null,
                                HasCircuitBreaker = random.Next(3) switch
                                {
                                    0 => true,
                                    1 => null,
                                    _ => false,
                                },
                            },
                }
            );
        }

        return system.AddEntryPoint("c0").Build().Targets[0];
    }
}
