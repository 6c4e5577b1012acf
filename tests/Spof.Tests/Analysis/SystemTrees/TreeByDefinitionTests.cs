using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;
using Spof.Analysis.Tests.Oracle;
using Spof.Model;

namespace Spof.Analysis.Tests.SystemTrees;

/// <summary>Tests that the fault tree of a system and the reference model agree on "down" for any number of failures.</summary>
public sealed class TreeByDefinitionTests
{
    private static readonly int Systems = RandomCases.GetCount(400);
    private const int LossesTried = 4;

    [Fact]
    public void Any_failures_of_one_class_take_down_the_same_entry_points_as_in_the_reference_model()
    {
        var (down, up) = (0, 0);
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var definition = new ReferenceFailureModel(target);
            var index = new TargetIndex(target);
            var random = new Random(seed);
            foreach (var mode in Enum.GetValues<OperationMode>())
            {
                foreach (var reading in Enum.GetValues<AnalysisCase>())
                {
                    var graph = FunctionGraphBuilder.Build(index, mode, reading);
                    foreach (var universe in Enum.GetValues<FailureScope>())
                    {
                        var tree = SystemTree.FromGraph(graph, GetEventScope(universe));
                        for (var i = 0; i < LossesTried; i++)
                        {
                            var lost =
                                universe == FailureScope.Instances
                                    ? PickFailedInstances(random, definition, reading == AnalysisCase.BestCase)
                                    : PickFailedDomains(random, definition, Enum.Parse<FailureClass>(universe.ToString()[..^1]));
                            for (var e = 0; lost.Length > 0 && e < target.EntryPoints.Length; e++)
                            {
                                var expected = definition.IsDown(
                                    target.EntryPoints[e],
                                    mode,
                                    lost,
                                    reading == AnalysisCase.BestCase
                                );
                                (down, up) = expected ? (down + 1, up) : (down, up + 1);
                                Assert.True(
                                    expected == IsDown(tree.GetEntryPointTree(e), lost),
                                    $"seed {seed}, {mode}, {reading}, {universe}, entry point {e}: {BruteForceCutSetSolver.FormatEvents(lost)} should {(expected ? "" : "not ")}stop it"
                                );
                            }
                        }
                    }
                }
            }
        }

        Assert.True(down > 10 * Systems && up > 10 * Systems, $"{down} down, {up} up");
    }

    private static FailureEvent[] PickFailedInstances(Random random, ReferenceFailureModel definition, bool favourable)
    {
        var lost = new List<FailureEvent>();
        foreach (var component in definition.Target.Components.Where(c => c.CanFail))
        {
            var failureClass = component.Kind == ComponentKind.ThirdParty ? FailureClass.ThirdParty : FailureClass.Instance;
            var n =
                failureClass == FailureClass.ThirdParty ? 1 : ReferenceFailureModel.GetInstanceCounts(component, favourable).N;
            if (failureClass == FailureClass.Instance && ReferenceFailureModel.HasPrimary(component))
            {
                n--;
                if (random.Next(3) == 0)
                {
                    lost.Add(new FailureEvent(failureClass, component.Id, 1, "primary"));
                }
            }

            var count = random.Next(2) * random.Next((int)Math.Min(n, 6) + 1);
            if (count > 0)
            {
                lost.Add(new FailureEvent(failureClass, component.Id, count));
            }
        }

        return [.. lost];
    }

    private static FailureEvent[] PickFailedDomains(Random random, ReferenceFailureModel definition, FailureClass kind)
    {
        var unnamed = definition
            .Target.Components.Where(c =>
                c.CanFail && c.Placements.Any(p => p.Kind.ToString() == kind.ToString() && p.Shares.IsEmpty)
            )
            .ToArray();
        return random.Next(4) == 0 && unnamed.Length > 0
            ? [new FailureEvent(kind, unnamed[random.Next(unnamed.Length)].Id)]
            :
            [
                .. definition
                    .Target.Domains.Where(d => d.Kind.ToString() == kind.ToString() && random.Next(2) == 0)
                    .Select(d => new FailureEvent(kind, d.Id)),
            ];
    }

    private static bool IsDown(EntryPointTree below, FailureEvent[] lost)
    {
        var isDown = new bool[below.Tree.Events.Length + below.Tree.Gates.Length];
        for (var e = 0; e < below.Events.Length; e++)
        {
            var failure = below.Events[e].Failure;
            isDown[e] = lost.Where(l => l.NodeId == failure.NodeId && l.Role == failure.Role).Sum(l => l.Count) >= failure.Count;
        }

        for (var g = 0; g < below.Tree.Gates.Length; g++)
        {
            var gate = below.Tree.Gates[g];
            isDown[below.Events.Length + g] = gate.Children.Count(c => isDown[c]) >= gate.Threshold;
        }

        return isDown[below.Tree.TopNode];
    }

    /// <summary>Returns the events that can fail in one cut set query.</summary>
    private static EventScope GetEventScope(FailureScope universe) =>
        universe switch
        {
            FailureScope.Instances => EventScope.Instances,
            FailureScope.Hosts => EventScope.Hosts,
            FailureScope.Zones => EventScope.Zones,
            _ => EventScope.Regions,
        };
}
