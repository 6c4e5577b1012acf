using Spof.Analysis.Tests.Oracle;
using Spof.Model;

namespace Spof.Analysis.Tests.HigherOrders;

public sealed class HigherOrderTests
{
    private const int MaxOrder = 4;
    private const int Systems = 400;

    [Fact]
    public void Sets_of_up_to_four_losses_equal_those_of_the_definition()
    {
        var found = new int[MaxOrder + 1];
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var definition = new DownByDefinition(target);
            var answers = Analyse(target, MaxOrder);
            foreach (var answer in answers.HigherOrders)
            {
                var entryPoint = target.EntryPoints.Single(e => e.Id == answer.EntryPointId);
                var expected = Minimal(definition, entryPoint, answer.Mode);
                var where = $"seed {seed}, {answer.EntryPointId}, {answer.Mode}: ";
                Assert.Null(answer.WhyNotComputed);
                Assert.Equal(
                    where + string.Join(' ', Enumerable.Range(1, MaxOrder).Select(o => expected.Count(s => Order(s) == o))),
                    where + string.Join(' ', answer.Counts.Select(c => c.Sets))
                );
                Assert.Equal(
                    where
                        + string.Join(
                            "; ",
                            expected.Where(s => Order(s) > 2).Select(BruteForce.Name).Order(StringComparer.Ordinal)
                        ),
                    where + string.Join("; ", answer.CutSets.Select(c => BruteForce.Name(c.Events)).Order(StringComparer.Ordinal))
                );
                expected.ForEach(s => found[Order(s)]++);

                // The families of order 2 count the same.
                var families = answers
                    .EntryPoints.Single(a => a.EntryPointId == answer.EntryPointId && a.Mode == answer.Mode)
                    .CutSets;
                Assert.Equal(
                    families.Count(c =>
                        c is { Order: 2, Verdict: Verdict.Certain } && c.Events[0].Class <= FailureClass.ThirdParty
                    ),
                    (int)answer.Counts[1].Sets
                );
            }
        }

        Assert.True(found[3] > Systems / 4 && found[4] > Systems / 8, string.Join(' ', found));
    }

    [Fact]
    public void Every_witness_leads_from_a_lost_component_to_the_entry_point()
    {
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            foreach (var answer in Analyse(target, MaxOrder).HigherOrders)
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
        var system = new SystemBuilder().Component("api").Entry("api");
        string[] providers = [.. Enumerable.Range(0, 4).Select(i => $"provider-{i}")];
        foreach (var provider in providers)
        {
            system.Component(provider);
            for (var i = 0; i < 5; i++)
            {
                system.ThirdParty($"{i}.{provider}").Needs(provider, $"host:{i}.{provider}");
            }
        }

        system.NeedsOf(1, "api", providers);
        var answer = system.Analyse(maxOrder: 4).Targets[0].HigherOrders[0];

        // One of six things stops a provider: itself, or one of the five that it needs.
        Assert.Equal(
            [new CutSetCount(1, 1), new CutSetCount(2, 0), new CutSetCount(3, 0), new CutSetCount(4, 6 * 6 * 6 * 6)],
            answer.Counts.AsEnumerable()
        );
        Assert.Equal(100, answer.CutSets.Length);
    }

    [Fact]
    public void Nothing_is_asked_beyond_pairs_by_default() =>
        Assert.Empty(OracleTests.Analyse(RandomSystems.Create(1)).HigherOrders);

    private static TargetAssessment Analyse(DeploymentTarget target, int maxOrder) =>
        SystemAnalyzer
            .Analyse(
                new SystemModel
                {
                    Name = "s",
                    Environment = "Production",
                    Targets = [target],
                },
                new AnalysisOptions
                {
                    MaxOrder = maxOrder,
                    Availability = false,
                    Advice = false,
                },
                CancellationToken.None
            )
            .Targets[0];

    private static int Order(FailureEvent[] set) => set.Sum(e => e.Count);

    /// <summary>Tries all sets, the small ones first, and keeps what holds no smaller one.</summary>
    private static List<FailureEvent[]> Minimal(DownByDefinition definition, EntryPoint entryPoint, Mode mode)
    {
        var minimal = new List<FailureEvent[]>();
        var sets = new List<FailureEvent[]> { new FailureEvent[0] };
        var events = Events(definition).ToArray();
        for (var order = 1; order <= MaxOrder; order++)
        {
            var next = new Dictionary<string, FailureEvent[]>();
            foreach (var set in sets)
            {
                foreach (var (lost, most) in events)
                {
                    var before = set.FirstOrDefault(e => Same(e, lost));
                    FailureEvent[] larger = [.. set.Where(e => e != before), lost with { Count = (before?.Count ?? 0) + 1 }];
                    if (before?.Count < most || (before is null && most > 0))
                    {
                        next.TryAdd(BruteForce.Name(larger), larger);
                    }
                }
            }

            sets = [.. next.Values.Where(s => !minimal.Any(m => m.All(e => s.Any(l => Same(l, e) && l.Count >= e.Count))))];
            minimal.AddRange(sets.Where(s => definition.IsDown(entryPoint, mode, s, favourable: true)).ToArray());
            sets.RemoveAll(minimal.Contains);
        }

        return minimal;
    }

    private static bool Same(FailureEvent a, FailureEvent b) => a.NodeId == b.NodeId && a.Role == b.Role;

    private static IEnumerable<(FailureEvent Lost, long Most)> Events(DownByDefinition definition)
    {
        foreach (var component in definition.Target.Components.Where(c => c.CanFail))
        {
            if (component.Kind == ComponentKind.ThirdParty)
            {
                yield return (new FailureEvent(FailureClass.ThirdParty, component.Id), 1);
                continue;
            }

            var hasPrimary = DownByDefinition.HasPrimary(component);
            yield return (
                new FailureEvent(FailureClass.Instance, component.Id),
                DownByDefinition.Numbers(component, true).N - (hasPrimary ? 1 : 0)
            );
            if (hasPrimary)
            {
                yield return (new FailureEvent(FailureClass.Instance, component.Id, 1, "primary"), 1);
            }
        }
    }
}
