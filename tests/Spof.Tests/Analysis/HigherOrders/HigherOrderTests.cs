using Spof.Analysis.Tests.Oracle;
using Spof.Model;

namespace Spof.Analysis.Tests.HigherOrders;

public sealed class HigherOrderTests
{
    private const int MaxOrder = 4;
    private const int Systems = 400;

    [Fact]
    public void Cut_sets_up_to_order_four_match_the_reference_model()
    {
        var found = new int[MaxOrder + 1];
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var definition = new ReferenceFailureModel(target);
            var answers = Analyze(target, MaxOrder);
            foreach (var answer in answers.HigherOrders)
            {
                var entryPoint = target.EntryPoints.Single(e => e.Id == answer.EntryPointId);
                var expected = FindMinimalCutSets(definition, entryPoint, answer.Mode);
                var where = $"seed {seed}, {answer.EntryPointId}, {answer.Mode}: ";
                Assert.Null(answer.NotComputedReason);
                Assert.Equal(
                    where + string.Join(' ', Enumerable.Range(1, MaxOrder).Select(o => expected.Count(s => GetOrder(s) == o))),
                    where + string.Join(' ', answer.Counts.Select(c => c.Sets))
                );
                Assert.Equal(
                    where
                        + string.Join(
                            "; ",
                            expected
                                .Where(s => GetOrder(s) > 2)
                                .Select(BruteForceCutSetSolver.FormatEvents)
                                .Order(StringComparer.Ordinal)
                        ),
                    where
                        + string.Join(
                            "; ",
                            answer
                                .CutSets.Select(c => BruteForceCutSetSolver.FormatEvents(c.Events))
                                .Order(StringComparer.Ordinal)
                        )
                );
                expected.ForEach(s => found[GetOrder(s)]++);

                // The order-2 families must give the same counts.
                var families = answers
                    .EntryPoints.Single(a => a.EntryPointId == answer.EntryPointId && a.Mode == answer.Mode)
                    .CutSets;
                Assert.Equal(
                    families.Count(c =>
                        c is { Order: 2, Verdict: OutageCertainty.Certain } && c.Events[0].Class <= FailureClass.ThirdParty
                    ),
                    (int)answer.Counts[1].Sets
                );
            }
        }

        Assert.True(found[3] > Systems / 4 && found[4] > Systems / 8, string.Join(' ', found));
    }

    [Fact]
    public void Every_witness_leads_from_a_failed_component_to_the_entry_point()
    {
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            foreach (var answer in Analyze(target, MaxOrder).HigherOrders)
            {
                foreach (var cut in answer.CutSets)
                {
                    Assert.Contains(cut.Witness[0], cut.Events.Select(e => e.NodeId));
                    Assert.Equal(target.EntryPoints.Single(e => e.Id == answer.EntryPointId).ComponentId, cut.Witness[^1]);
                    for (var i = 0; i + 1 < cut.Witness.Length; i++)
                    {
                        Assert.Contains(target.Dependencies, d =>
                            d.From == cut.Witness[i + 1] && d.Targets.Contains(cut.Witness[i])
                        );
                    }
                }
            }
        }
    }

    [Fact]
    public void All_sets_are_counted_and_the_first_hundred_are_listed()
    {
        var system = new SystemBuilder().AddComponent("api").AddEntryPoint("api");
        string[] providers = [.. Enumerable.Range(0, 4).Select(i => $"provider-{i}")];
        foreach (var provider in providers)
        {
            system.AddComponent(provider);
            for (var i = 0; i < 5; i++)
            {
                system.AddThirdParty($"{i}.{provider}").AddDependency(provider, $"host:{i}.{provider}");
            }
        }

        system.AddAlternatives(1, "api", providers);
        var answer = system.Analyze(maxOrder: 4).Targets[0].HigherOrders[0];

        // A provider has six causes of failure: itself and its five dependencies.
        Assert.Equal(
            [new CutSetCount(1, 1), new CutSetCount(2, 0), new CutSetCount(3, 0), new CutSetCount(4, 6 * 6 * 6 * 6)],
            answer.Counts.AsEnumerable()
        );
        Assert.Equal(100, answer.CutSets.Length);
    }

    [Theory]
    [InlineData(5, "^$")]
    [InlineData(180, "a cycle of 180 components with 180 alternatives$")]
    public void A_cycle_that_is_too_large_is_named_as_the_reason_for_missing_counts(int size, string reason)
    {
        var system = new SystemBuilder();
        for (var i = 0; i < size; i++)
        {
            system
                .AddComponent($"c{i}", instances: 3)
                .AddDependency($"c{i}", $"c{(i + 1) % size}")
                .AddAlternatives(1, $"c{i}", $"c{(i + 2) % size}", $"c{(i + 3) % size}");
        }

        var answers = system.AddEntryPoint("c0").Analyze(maxOrder: 3).Targets[0].HigherOrders;

        Assert.Matches(reason, answers.Single(answer => answer.Mode == OperationMode.Read).NotComputedReason ?? "");
    }

    [Fact]
    public void Cut_sets_above_order_two_are_not_computed_by_default() =>
        Assert.Empty(OracleTests.Analyze(RandomSystems.Create(1)).HigherOrders);

    private static TargetAssessment Analyze(DeploymentTarget target, int maxOrder) =>
        SystemAnalyzer
            .Analyze(
                new SystemModel
                {
                    Name = "s",
                    Environment = "Production",
                    Targets = [target],
                },
                new AnalysisOptions
                {
                    MaxOrder = maxOrder,
                    ShouldEstimateAvailability = false,
                    ShouldRecommendFixes = false,
                },
                CancellationToken.None
            )
            .Targets[0];

    private static int GetOrder(FailureEvent[] set) => set.Sum(e => e.Count);

    /// <summary>Tries all sets in order of size, and keeps the cut sets that contain no smaller one.</summary>
    private static List<FailureEvent[]> FindMinimalCutSets(
        ReferenceFailureModel definition,
        EntryPoint entryPoint,
        OperationMode mode
    )
    {
        var minimal = new List<FailureEvent[]>();
        var sets = new List<FailureEvent[]> { new FailureEvent[0] };
        var events = ListEvents(definition).ToArray();
        for (var order = 1; order <= MaxOrder; order++)
        {
            var next = new Dictionary<string, FailureEvent[]>();
            foreach (var set in sets)
            {
                foreach (var (lost, most) in events)
                {
                    var before = set.FirstOrDefault(e => IsSameEvent(e, lost));
                    FailureEvent[] larger = [.. set.Where(e => e != before), lost with { Count = (before?.Count ?? 0) + 1 }];
                    if (before?.Count < most || (before is null && most > 0))
                    {
                        next.TryAdd(BruteForceCutSetSolver.FormatEvents(larger), larger);
                    }
                }
            }

            sets =
            [
                .. next.Values.Where(s => !minimal.Any(m => m.All(e => s.Any(l => IsSameEvent(l, e) && l.Count >= e.Count)))),
            ];
            minimal.AddRange(sets.Where(s => definition.IsDown(entryPoint, mode, s, favourable: true)).ToArray());
            sets.RemoveAll(minimal.Contains);
        }

        return minimal;
    }

    private static bool IsSameEvent(FailureEvent a, FailureEvent b) => a.NodeId == b.NodeId && a.Role == b.Role;

    private static IEnumerable<(FailureEvent Lost, long Most)> ListEvents(ReferenceFailureModel definition)
    {
        foreach (var component in definition.Target.Components.Where(c => c.CanFail))
        {
            if (component.Kind == ComponentKind.ThirdParty)
            {
                yield return (new FailureEvent(FailureClass.ThirdParty, component.Id), 1);
                continue;
            }

            var hasPrimary = ReferenceFailureModel.HasPrimary(component);
            yield return (
                new FailureEvent(FailureClass.Instance, component.Id),
                ReferenceFailureModel.GetInstanceCounts(component, true).N - (hasPrimary ? 1 : 0)
            );
            if (hasPrimary)
            {
                yield return (new FailureEvent(FailureClass.Instance, component.Id, 1, "primary"), 1);
            }
        }
    }
}
