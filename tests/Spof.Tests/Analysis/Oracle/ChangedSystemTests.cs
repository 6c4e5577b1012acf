using Spof.Analysis.Availability;
using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Analysis.Recommendations;
using Spof.Model;

namespace Spof.Analysis.Tests.Oracle;

/// <summary>
/// Tests that incremental solving after a change gives the same result as solving the changed system from scratch.
/// </summary>
public sealed class ChangedSystemTests
{
    private const int Systems = 1500;

    [Fact]
    public void Cut_sets_after_random_changes_equal_those_of_the_changed_system()
    {
        var (parts, smaller, different) = (0, 0, 0);
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var changed = ApplyRandomChange(target, RandomSystems.Create(seed + Systems), new Random(seed));
            var before = new TargetIndex(target);
            if (AffectedSubgraph.FromChange(new DependencyAdjacency(before), changed) is not { } part)
            {
                continue;
            }

            parts++;
            smaller += part.Index.Components.Length < target.Components.Length ? 1 : 0;
            foreach (var mode in Modes.All)
            {
                foreach (var (kept, anew) in Solve(before, mode).Zip(Solve(new TargetIndex(changed), mode)))
                {
                    var answers = kept.FamiliesByEntryPoint.Select(f => FormatFamily(f, kept.GetEvent)).ToArray();
                    var changedAnswers = kept.SolveSubgraph(part, CancellationToken.None);
                    for (var e = 0; e < changedAnswers.Length; e++)
                    {
                        var names = FormatFamily(changedAnswers[e], x => kept.GetEvent(x, part));
                        different += names == answers[part.OriginalEntryPointIndexes[e]] ? 0 : 1;
                        answers[part.OriginalEntryPointIndexes[e]] = names;
                    }

                    var expected = anew.FamiliesByEntryPoint.Select(f => FormatFamily(f, anew.GetEvent));
                    Assert.True(
                        expected.SequenceEqual(answers),
                        $"seed {seed} {mode}: [{string.Join("; ", expected)}] against [{string.Join("; ", answers)}]"
                    );
                }
            }
        }

        Assert.True(
            parts > Systems / 2 && smaller > Systems / 4 && different > Systems,
            $"{parts} parts, {smaller} smaller than the system, {different} answers differ"
        );
    }

    private static IncrementalCutSetSolver[] Solve(TargetIndex index, OperationMode mode)
    {
        var graph = FunctionGraphBuilder.Build(index, mode, AnalysisCase.BestCase);
        var order = new EvaluationOrder(graph, Enumerable.Range(0, graph.FunctionCount));
        return
        [
            .. FailureEventTable
                .CreateAll(index)
                .Select(events => new IncrementalCutSetSolver(graph, order, events, CancellationToken.None)),
        ];
    }

    /// <summary>Replaces one to three components or dependencies with those of another system.</summary>
    private static DeploymentTarget ApplyRandomChange(DeploymentTarget target, DeploymentTarget other, Random random)
    {
        var ids = target.Components.Select(c => c.Id).Append("host:elsewhere").ToHashSet();
        Dependency[] fitting = [.. other.Dependencies.Where(d => ids.Contains(d.From) && d.Targets.All(ids.Contains))];
        for (var i = random.Next(1, 4); i > 0; i--)
        {
            var c = random.Next(target.Components.Length);
            var d = random.Next(target.Dependencies.Length);
            target = random.Next(4) switch
            {
                0 => target with
                {
                    Components = target.Components.SetItem(
                        c,
                        other.Components[c % other.Components.Length] with
                        {
                            Id = target.Components[c].Id,
                        }
                    ),
                },
                1 when target.Dependencies.Length > 1 => target with { Dependencies = target.Dependencies.RemoveAt(d) },
                2 when fitting.Length > 0 => target with
                {
                    Dependencies = target.Dependencies.Add(fitting[random.Next(fitting.Length)]),
                },
                _ when fitting.Length > 0 => target with
                {
                    Dependencies = target.Dependencies.SetItem(d, fitting[random.Next(fitting.Length)]),
                },
                _ => target,
            };
        }

        return target;
    }

    [Fact]
    public void Availability_after_a_change_of_components_equals_that_of_the_changed_system()
    {
        var (wins, losses) = (0, 0);
        for (var seed = 0; seed < 300; seed++)
        {
            var random = new Random(seed);
            var target = RandomSystems.Create(seed);
            target = target with
            {
                Components = [.. target.Components.Select(c => c with { Placements = [], Instances = Count.FromExact(1) })],
            };
            var changed = target;
            for (var i = random.Next(1, 3); i > 0; i--)
            {
                var id = target.Components[random.Next(target.Components.Length)].Id;
                changed = random.Next(3) switch
                {
                    0 => TargetTransforms.ScaleToAtLeast(2, changed, id),
                    1 => TargetTransforms.AddStandby(changed, id),
                    _ => TargetTransforms.ConvertToQuorumCluster(changed, id),
                };
            }

            var kept = new AvailabilityEstimateCache(
                new TargetIndex(target),
                AvailabilityDefaults.Default,
                CancellationToken.None
            );
            var anew = new AvailabilityEstimateCache(
                new TargetIndex(changed),
                AvailabilityDefaults.Default,
                CancellationToken.None
            );
            var after = kept.EstimateAfterChange(changed);
            Assert.Equal(anew.BaselinePercentages.Count, after.Count);
            foreach (var (key, percent) in anew.BaselinePercentages)
            {
                Assert.Equal(percent, after[key], 1e-8);
                wins += percent > kept.BaselinePercentages[key] ? 1 : 0;
                losses += percent < kept.BaselinePercentages[key] ? 1 : 0;
            }
        }

        Assert.True(wins > 100, $"{wins} wins, {losses} losses");
    }

    private static string FormatFamily(CutSetFamily family, Func<int, FailureEvent> eventOf)
    {
        string Name(int e) => $"{eventOf(e).Class}:{eventOf(e).NodeId}:{eventOf(e).Role}";
        var pairs = family.Pairs.Select(p =>
            string.Join(
                " + ",
                new[] { Name(CutSetFamily.GetFirstEvent(p)), Name(CutSetFamily.GetSecondEvent(p)) }.Order(StringComparer.Ordinal)
            )
        );
        return string.Join(", ", family.Singles.Select(Name).Concat(pairs).Order(StringComparer.Ordinal));
    }
}
