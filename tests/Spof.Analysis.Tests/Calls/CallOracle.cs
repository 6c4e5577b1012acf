using Spof.Analysis.Calls;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

/// <summary>Answers by the definition: every path is listed, and of each the attempts are multiplied one by one.</summary>
internal sealed class CallOracle
{
    private readonly ComponentCall[] _hops;
    private readonly Dictionary<int, int> _distance;
    private readonly Dictionary<int, HashSet<int>> _reached = [];

    public CallOracle(CallGraph graph, int entry)
    {
        _hops = [.. Enumerable.Range(0, graph.Index.Components.Length).SelectMany(graph.From)];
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

        Paths = [.. PathsFrom(entry, [])];
    }

    /// <summary>All paths from the entry point, the empty one too.</summary>
    public IReadOnlyList<ComponentCall[]> Paths { get; }

    /// <summary>Calls of a component that fails: a call is repeated when what it calls fails, that is when each later hop fails its caller.</summary>
    public static double Calls(ComponentCall[] path) =>
        path.Select((hop, i) => path.Skip(i + 1).All(later => later.Fails) ? (double)hop.Attempts : 1)
            .Aggregate(1d, (product, attempts) => product * attempts);

    /// <summary>Largest product over a part of the path that ends in the component, starts with a repeated call and is wholly repeated.</summary>
    public static double Factor(ComponentCall[] path, int leastRepeated, bool isSustained)
    {
        var best = 1d;
        for (var start = 0; start < path.Length; start++)
        {
            var part = path[start..];
            if (
                part[0].Repeats
                && part.Skip(1).All(h => h.Fails)
                && part.Count(h => h.Repeats) >= leastRepeated
                && !(isSustained && part.Any(h => h.MayEnd))
            )
            {
                best = Math.Max(best, part.Aggregate(1d, (product, hop) => product * hop.Attempts));
            }
        }

        return best;
    }

    private IEnumerable<ComponentCall[]> PathsFrom(int component, ComponentCall[] path)
    {
        yield return path;
        foreach (var hop in _hops.Where(h => h.From == component && (!IsInCircle(h) || _distance[h.To] > _distance[h.From])))
        {
            foreach (var longer in PathsFrom(hop.To, [.. path, hop]))
            {
                yield return longer;
            }
        }
    }

    private bool IsInCircle(ComponentCall hop) => Reached(hop.To).Contains(hop.From);

    private HashSet<int> Reached(int component)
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
    public void Counts_and_worst_paths_equal_those_of_listing_all_paths_on_random_systems()
    {
        var (circles, multiplied, ended) = (0, 0, 0);
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = Create(new Random(seed));
            var graph = new CallGraph(new TargetIndex(target));
            var paths = new RequestPaths(graph, graph.Index.IndexOf("c0"));
            var (counts, worst, sustained) = (
                new CallCounts(paths),
                new WorstPaths(paths),
                new WorstPaths(paths, isSustained: true)
            );
            var oracle = new CallOracle(graph, paths.Entry);
            var ways = oracle.Paths.ToLookup(p => p.Length == 0 ? paths.Entry : p[^1].To);
            Assert.Equal(ways.Select(w => w.Key).Order(), paths.Components.Order());
            foreach (var way in ways)
            {
                var where = $"seed {seed}, component {way.Key}";
                Assert.True(way.Sum(CallOracle.Calls) == counts[way.Key], where);
                Assert.True(way.Max(p => CallOracle.Factor(p, 1, false)) == worst.Factor(way.Key), where);
                Assert.True(way.Max(p => CallOracle.Factor(p, 2, false)) == worst.Multiplied(way.Key), where);
                Assert.True(way.Max(p => CallOracle.Factor(p, 2, true)) == sustained.Multiplied(way.Key), where);

                // The path that is shown gives what is said of it.
                var shown = worst.PathTo(way.Key);
                Assert.True(shown.Aggregate(1d, (product, hop) => product * hop.Attempts) == worst.Factor(way.Key), where);
                Assert.True(
                    shown.Select(h => h.Hop.From).Append(way.Key).SequenceEqual(shown.Select(h => h.Hop.To).Prepend(paths.Entry)),
                    where
                );
                multiplied += worst.Multiplied(way.Key) > 1 ? 1 : 0;
                ended += sustained.Multiplied(way.Key) < worst.Multiplied(way.Key) ? 1 : 0;
            }

            circles += graph.Groups.Where(g => g >= 0).GroupBy(g => g).Any(g => g.Count() > 1) ? 1 : 0;
        }

        // The systems must really exercise the question.
        Assert.True(
            circles > 300 && multiplied > 1000 && ended > 300,
            $"{circles} with circles, {multiplied} multiplied, {ended} ended by breakers"
        );
    }

    private static DeploymentTarget Create(Random random)
    {
        var count = random.Next(2, 7);
        var system = CallSystems.Services([.. Enumerable.Range(0, count).Select(i => "c" + i)]);
        for (var i = 1; i < count + random.Next(2 * count); i++)
        {
            // A request reaches every component; further calls go anywhere, back too.
            var (from, to) = i < count ? (random.Next(i), i) : (random.Next(count), random.Next(count));
            system.Depends(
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
                    Strength = random.Next(4) == 0 ? Strength.Soft : Strength.Hard,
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

        return system.Entry("c0").Build().Targets[0];
    }
}
