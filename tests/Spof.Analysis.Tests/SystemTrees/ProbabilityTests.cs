using Spof.Analysis.Availability;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;
using Spof.Analysis.Tests.Oracle;
using Spof.Model;

namespace Spof.Analysis.Tests.SystemTrees;

/// <summary>With all classes of events together, the fault tree must give the exact probability of the definition.</summary>
public sealed class ProbabilityTests
{
    private const int Systems = 1500;

    [Fact]
    public void The_probability_of_being_down_is_that_of_all_states_tried_out()
    {
        var (asked, withDomains, withPrimary, withRungs) = (0, 0, 0, 0);
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = Small(RandomSystems.Create(seed), seed);
            if (target is null)
            {
                continue;
            }

            var definition = new DownByDefinition(target);
            var oracle = new ProbabilityByDefinition(definition, id => Sixteenths(id, seed));
            var index = new TargetIndex(target);
            foreach (
                var (mode, reading) in new[]
                {
                    (Mode.Read, Reading.Favourable),
                    (Mode.Write, Reading.Favourable),
                    (Mode.Write, Reading.Unfavourable),
                }
            )
            {
                var system = SystemTree.FromGraph(
                    FunctionGraphBuilder.Build(index, mode, reading),
                    EventScope.Everything & ~EventScope.OnDemand
                );
                for (var e = 0; e < target.EntryPoints.Length; e++)
                {
                    var below = system.Below(e);
                    var expected = oracle.Of(target.EntryPoints[e], mode, reading == Reading.Favourable);
                    var tree = below.WithProbabilities([.. below.Events.Select(x => Probability(x, seed))]);
                    var actual = FaultTreeSolution.Solve(tree, new FaultTreeOptions { CutSets = false }).Probability!.Value;
                    Assert.True(
                        Math.Abs(expected - actual) < 1e-12,
                        $"seed {seed}, {mode}, {reading}, entry point {e}: {expected} expected, {actual} found"
                    );
                    asked++;
                    withDomains += below.Events.Any(x => x.Kind == SystemEventKind.Domain) ? 1 : 0;
                    withPrimary += below.Events.Any(x => x.Rung.WithPrimary) ? 1 : 0;
                    withRungs += below.Events.Any(x => x.Rung.LostBefore > 0) ? 1 : 0;
                }
            }
        }

        Assert.True(
            asked > 300 && withDomains > 100 && withPrimary > 10 && withRungs > 50,
            $"{asked} asked, {withDomains}, {withPrimary}, {withRungs}"
        );
    }

    private static double Probability(SystemEvent e, int seed)
    {
        var q = Sixteenths(e.Failure.NodeId, seed) / 16.0;
        return e.Kind == SystemEventKind.Instances ? RungProbability.ProbabilityOfRung(e.Rung, q) : q;
    }

    private static int Sixteenths(string id, int seed) => 1 + ((id[^1] + (3 * id.Length) + seed) % 9);

    /// <summary>
    /// Few enough states to try out, each number of instances known, and as many instances as the domains say; null where the random system
    /// is none like that. An unnamed domain stands for no certain number of instances, so there is none.
    /// </summary>
    private static DeploymentTarget? Small(DeploymentTarget target, int seed)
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
                    Instances = Count.Exactly(c.Kind == ComponentKind.ThirdParty ? 1 : n),
                    Required = Count.Exactly(random.Next(1, n + 1)),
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
