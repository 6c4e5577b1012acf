using Spof.Model;

namespace Spof.Analysis.Tests.Capacities;

public sealed class CapacityOracleTests
{
    private static readonly int Systems = RandomCases.GetCount(1000);

    [Fact]
    public void The_impact_of_a_failure_matches_a_simulation_of_every_instance()
    {
        var (overloads, chains) = (0, 0);
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystemsUnderLoad.Create(seed);
            var capacity = Analyze(target).Capacity;
            foreach (var component in target.Components)
            {
                var lost = new Dictionary<string, int> { [component.Id] = 1 };
                var withLoad = new LoadSimulation(target, new Random(seed)).Run(lost);
                var without = new LoadSimulation(target, new Random(seed)).Run(lost, withLoad: false);
                var cascade = capacity?.Cascades.SingleOrDefault(c => c.Loss.NodeId == component.Id);

                AssertSame(withLoad.Except(without), cascade?.StopsByLoad ?? [], $"seed {seed}, one instance of {component.Id}");
                overloads += cascade is null ? 0 : 1;
                chains += cascade?.Steps.Any(s => s.Round > 1) == true ? 1 : 0;
            }
        }

        Assert.True(overloads > Systems / 2 && chains > Systems / 40, $"{overloads} overloads, {chains} chains");
    }

    [Fact]
    public void The_impact_of_simultaneous_failures_matches_the_simulation()
    {
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystemsUnderLoad.Create(seed);
            var random = new Random(seed);
            string[] gone = [.. target.Components.Where(_ => random.Next(4) == 0).Select(c => c.Id).DefaultIfEmpty("c0")];

            var expected = new LoadSimulation(target, random).Run(gone.ToDictionary(id => id, _ => int.MaxValue));
            AssertSame(
                expected,
                FailureSimulator
                    .SimulateFailure(
                        new SystemModel
                        {
                            Name = "s",
                            Environment = "p",
                            Targets = [target],
                        },
                        "k8s",
                        gone
                    )
                    .DownEntryPointIds,
                $"seed {seed}"
            );
        }
    }

    [Fact]
    public void More_capacity_never_adds_an_outage()
    {
        for (var seed = 0; seed < Systems / 4; seed++)
        {
            var target = RandomSystemsUnderLoad.Create(seed);
            var roomier = WithCapacities(target, (c, i) =>
                i % 2 == 0 ? c : c with { Assured = c.Assured * 1.5m, Most = c.Most * 1.5m }
            );
            AssertNoNewOutages(target, roomier, seed);
        }
    }

    [Fact]
    public void Less_load_never_adds_an_outage()
    {
        for (var seed = 0; seed < Systems / 4; seed++)
        {
            var target = RandomSystemsUnderLoad.Create(seed);
            var stops = new[] { 1m, 0.9m, 0.5m, 0m }.Select(factor => GetOutages(target, factor)).ToArray();
            for (var i = 1; i < stops.Length; i++)
            {
                Assert.True(stops[i].IsSubsetOf(stops[i - 1]), $"seed {seed}");
            }

            Assert.Empty(stops[^1]);
        }
    }

    private static void AssertNoNewOutages(DeploymentTarget before, DeploymentTarget after, int seed) =>
        Assert.True(GetOutages(after, 1).IsSubsetOf(GetOutages(before, 1)), $"seed {seed}");

    private static HashSet<(string, string)> GetOutages(DeploymentTarget target, decimal factor) =>
        [.. (Analyze(target, factor).Capacity?.Cascades ?? []).SelectMany(c => c.StopsByLoad.Select(s => (c.Loss.NodeId, s)))];

    private static DeploymentTarget WithCapacities(DeploymentTarget target, Func<Capacity, int, Capacity> change) =>
        target with
        {
            Components =
            [
                .. target.Components.Select((c, i) => c.Capacity is { } capacity ? c with { Capacity = change(capacity, i) } : c),
            ],
        };

    private static TargetAssessment Analyze(DeploymentTarget target, decimal loadFactor = 1) =>
        SystemAnalyzer
            .Analyze(
                new SystemModel
                {
                    Name = "s",
                    Environment = "p",
                    Targets = [target],
                },
                new AnalysisOptions
                {
                    LoadFactor = loadFactor,
                    ShouldEstimateAvailability = false,
                    ShouldRecommendFixes = false,
                },
                CancellationToken.None
            )
            .Targets[0];

    private static void AssertSame(IEnumerable<string> expected, IEnumerable<string> actual, string where) =>
        Assert.Equal(
            $"{where}: {string.Join(' ', expected.Order(StringComparer.Ordinal))}",
            $"{where}: {string.Join(' ', actual.Order(StringComparer.Ordinal))}"
        );
}
