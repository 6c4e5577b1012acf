using Spof.Analysis.Availability;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;
using Spof.Analysis.Tests.Oracle;
using Spof.Model;

namespace Spof.Analysis.Tests.SystemTrees;

/// <summary>Tests that the fault tree with all event classes gives exactly the probability of the reference model.</summary>
public sealed class ProbabilityTests
{
    private const int Systems = 1500;

    [Fact]
    public void The_outage_probability_matches_an_enumeration_of_all_states()
    {
        var (asked, withDomains, withPrimary, withRungs) = (0, 0, 0, 0);
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = CreateEnumerableTarget(RandomSystems.Create(seed), seed);
            if (target is null)
            {
                continue;
            }

            var definition = new ReferenceFailureModel(target);
            var oracle = new ReferenceProbabilityCalculator(definition, id => GetSixteenths(id, seed));
            var index = new TargetIndex(target);
            foreach (
                var (mode, reading) in new[]
                {
                    (OperationMode.Read, AnalysisCase.BestCase),
                    (OperationMode.Write, AnalysisCase.BestCase),
                    (OperationMode.Write, AnalysisCase.WorstCase),
                }
            )
            {
                var system = SystemTree.FromGraph(
                    FunctionGraphBuilder.Build(index, mode, reading),
                    EventScope.Everything & ~EventScope.AvailabilityOnly
                );
                for (var e = 0; e < target.EntryPoints.Length; e++)
                {
                    var below = system.GetEntryPointTree(e);
                    var expected = oracle.ComputeProbability(target.EntryPoints[e], mode, reading == AnalysisCase.BestCase);
                    var tree = below.WithProbabilities([.. below.Events.Select(x => GetProbability(x, seed))]);
                    var actual = FaultTreeSolution
                        .Solve(tree, new FaultTreeOptions { ShouldFindCutSets = false })
                        .Probability!.Value;
                    Assert.True(
                        Math.Abs(expected - actual) < 1e-12,
                        $"seed {seed}, {mode}, {reading}, entry point {e}: {expected} expected, {actual} found"
                    );
                    asked++;
                    withDomains += below.Events.Any(x => x.Kind == SystemEventKind.Domain) ? 1 : 0;
                    withPrimary += below.Events.Any(x => x.InstanceStep.IsAfterPrimaryFailure) ? 1 : 0;
                    withRungs += below.Events.Any(x => x.InstanceStep.PreviousFailedCount > 0) ? 1 : 0;
                }
            }
        }

        Assert.True(
            asked > 300 && withDomains > 100 && withPrimary > 10 && withRungs > 50,
            $"{asked} asked, {withDomains}, {withPrimary}, {withRungs}"
        );
    }

    private static double GetProbability(SystemEvent e, int seed)
    {
        var q = GetSixteenths(e.Failure.NodeId, seed) / 16.0;
        return e.Kind == SystemEventKind.Instances
            ? InstanceThresholdProbability.ComputeIncrementalProbability(e.InstanceStep, q)
            : q;
    }

    private static int GetSixteenths(string id, int seed) => 1 + ((id[^1] + (3 * id.Length) + seed) % 9);

    /// <summary>
    /// Returns a system that has few enough states to enumerate, known instance counts that match its domains, and no unnamed
    /// domain, whose instance count would be uncertain. Returns null if the random system does not qualify.
    /// </summary>
    private static DeploymentTarget? CreateEnumerableTarget(DeploymentTarget target, int seed)
    {
        var random = new Random(seed);
        var components = target
            .Components.Take(4)
            .Select(c =>
            {
                var placement = c.Placements.FirstOrDefault(p => !p.Shares.IsEmpty);
                var n = placement?.Shares.Sum(s => s.Instances) ?? random.Next(1, 4);
                return c with
                {
                    Instances = Count.FromExact(c.Kind == ComponentKind.ThirdParty ? 1 : n),
                    Required = Count.FromExact(random.Next(1, n + 1)),
                    Placements = placement is null ? [] : [placement],
                };
            })
            .ToArray();
        HashSet<string> ids = [.. components.Select(c => c.Id)];
        var domains = target
            .Domains.Where(d => components.Any(c => c.Placements.Any(p => p.Shares.Any(s => Around(s.DomainId).Contains(d.Id)))))
            .ToArray();
        return
            domains.Length is 0 or > 4
            || components.Sum(c => c.Instances.Min) > 9
            || !target.EntryPoints.All(e => ids.Contains(e.ComponentId))
            ? null
            : target with
            {
                Components = [.. components],
                Domains = [.. domains],
                Dependencies = [.. target.Dependencies.Where(d => ids.Contains(d.From))],
            };

        IEnumerable<string> Around(string? id)
        {
            for (; id is not null; id = target.Domains.First(d => d.Id == id).ParentId)
            {
                yield return id;
            }
        }
    }
}
