using Spof.Analysis.Availability;
using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Availability;

/// <summary>
/// Tests that redundant gates with a negligible probability are omitted, so that large data centers are solved exactly.
/// </summary>
public sealed class NegligibleGateTests
{
    [Fact]
    public void Racks_behind_many_shared_switches_are_solved_exactly()
    {
        const int Pods = 3;
        const int Switches = 24;
        var system = new SystemBuilder().AddComponent(CreateComponent("web") with { CanFail = false }).AddEntryPoint("web");
        for (var core = 0; core < Switches * Switches; core++)
        {
            system.AddComponent($"core-{core}");
        }

        for (var pod = 0; pod < Pods; pod++)
        {
            system.AddComponent(PublishedAnswerTests.WithAvailability(CreateComponent($"rack-{pod}"), 99));
            for (var i = 0; i < Switches; i++)
            {
                system
                    .AddComponent($"switch-{pod}-{i}")
                    .AddAlternatives(
                        1,
                        $"switch-{pod}-{i}",
                        [.. Enumerable.Range(i * Switches, Switches).Select(core => $"core-{core}")]
                    );
            }

            system.AddAlternatives(1, $"rack-{pod}", [.. Enumerable.Range(0, Switches).Select(i => $"switch-{pod}-{i}")]);
        }

        system.AddAlternatives(1, "web", "rack-0", "rack-1", "rack-2");
        var answer = AvailabilityAnalysis
            .Estimate(new TargetIndex(system.Build().Targets[0]), AvailabilityDefaults.Default)
            .EntryPoints[0];
        Assert.Null(answer.InexactReason);
        Assert.Equal(99.9999, answer.Percent!.Value, 1e-9);
    }

    [Fact]
    public void Only_gates_with_a_negligible_probability_are_omitted()
    {
        const int Events = 8;
        double[] choices = [1e-2, 1e-7, 1e-12];
        var (kept, left) = (0, 0);
        for (var seed = 0; seed < 600; seed++)
        {
            var random = new Random(seed);
            var gates = new GateTable();
            var nodes = Enumerable
                .Range(0, Events)
                .Select(e =>
                    gates.GetOrAddEvent(
                        new SystemEvent(SystemEventKind.Instances, new FailureEvent(FailureClass.Instance, $"c{e}"), e)
                    )
                )
                .ToList();
            double[] most = [.. nodes.Select(_ => choices[random.Next(choices.Length)])];
            for (var gate = 0; gate < Events; gate++)
            {
                int[] children = [.. Enumerable.Range(0, random.Next(2, 5)).Select(_ => nodes[random.Next(nodes.Count)])];
                nodes.Add(gates.GetOrAddThresholdGate(random.Next(1, children.Length + 1), children));
            }

            var unseen = NegligibleGateFinder.FindNegligibleNodes(gates, nodes, e => most[e.NodeIndex]);
            foreach (var node in gates.GetDescendantsAndSelf(nodes))
            {
                var exact = ComputeProbability(gates, node, most);
                Assert.False(unseen.Contains(node) && exact > 1e-18 * (1 + 1e-9), $"seed {seed}: a gate with {exact}");
                kept += unseen.Contains(node) ? 0 : 1;
                left += unseen.Contains(node) ? 1 : 0;
            }
        }

        Assert.True(kept > 1000 && left > 100, $"{kept} kept, {left} left out");
    }

    private static double ComputeProbability(GateTable gates, int node, double[] events)
    {
        var sum = 0.0;
        for (var state = 0; state < 1 << events.Length; state++)
        {
            if (IsTriggered(gates, node, state))
            {
                sum += events.Select((q, e) => (state >> e & 1) != 0 ? q : 1 - q).Aggregate(1.0, (all, q) => all * q);
            }
        }

        return sum;
    }

    private static bool IsTriggered(GateTable gates, int node, int state) =>
        gates[node] switch
        {
            { Event: { } e } => (state >> e.NodeIndex & 1) != 0,
            var (threshold, children, _) => children.Count(c => IsTriggered(gates, c, state)) >= threshold,
        };
}
