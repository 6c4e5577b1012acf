using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Analysis.Tests.Oracle;

public sealed class AlgebraTests
{
    private static readonly int Systems = RandomCases.GetCount(100);

    [Fact]
    public void Renaming_and_reordering_do_not_change_the_result()
    {
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            // The new names sort in reverse order.
            string Renamed(string id) => id.StartsWith('c') ? "x" + (9 - (id[1] - '0')) : id;
            var renamed = target with
            {
                Components = [.. target.Components.Reverse().Select(c => c with { Id = Renamed(c.Id) })],
                Dependencies =
                [
                    .. target
                        .Dependencies.Reverse()
                        .Select(d => d with { From = Renamed(d.From), Targets = [.. d.Targets.Select(Renamed)] }),
                ],
                Domains = [.. target.Domains.Reverse()],
                EntryPoints = [.. target.EntryPoints.Select(e => e with { ComponentId = Renamed(e.ComponentId) })],
            };
            Assert.Equal(
                FormatCutSets(target, cut => cut.Events.Select(e => e with { NodeId = Renamed(e.NodeId) })),
                FormatCutSets(renamed, cut => cut.Events)
            );
        }
    }

    [Fact]
    public void One_more_instance_never_adds_a_certain_single_point_of_failure()
    {
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var more = target with
            {
                Components =
                [
                    .. target.Components.Select(c =>
                        c.Replication == ReplicationStyle.None
                        && c.Instances.IsExact
                        && c.Instances.Min >= (c.Required.Max ?? int.MaxValue)
                            ? c with
                            {
                                Instances = Count.FromExact(c.Instances.Min!.Value + 1),
                            }
                            : c
                    ),
                ],
            };
            AssertNoNewCutSets(target, more, seed);
        }
    }

    [Fact]
    public void A_dependency_that_becomes_soft_never_adds_a_cut_set()
    {
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var softer = target with
            {
                Dependencies =
                [
                    .. target.Dependencies.Select((d, i) => i == 0 ? d with { Strength = DependencyStrength.Soft } : d),
                ],
            };
            AssertNoNewCutSets(target, softer, seed);
        }
    }

    [Fact]
    public void One_more_alternative_never_adds_a_cut_set()
    {
        for (var seed = 0; seed < Systems; seed++)
        {
            var target = RandomSystems.Create(seed);
            var more = target with
            {
                Dependencies =
                [
                    .. target.Dependencies.Select((d, i) => i == 0 ? d with { Targets = d.Targets.Add("host:spare") } : d),
                ],
            };
            AssertNoNewCutSets(target, more, seed);
        }
    }

    [Fact]
    public void The_same_system_gives_the_same_assessment()
    {
        for (var seed = 0; seed < 50; seed++)
        {
            Json.DeepEquality.AssertSame(
                OracleTests.Analyze(RandomSystems.Create(seed)),
                OracleTests.Analyze(RandomSystems.Create(seed))
            );
        }
    }

    // Every cut set of the safer system must contain a cut set of the weaker one.
    private static void AssertNoNewCutSets(DeploymentTarget weaker, DeploymentTarget safer, int seed)
    {
        var before = OracleTests.Analyze(weaker);
        var after = OracleTests.Analyze(safer);
        for (var i = 0; i < after.EntryPoints.Length; i++)
        {
            // The startup mode lists only the cut sets that reads and writes lack, so the three modes are compared together.
            if (after.EntryPoints[i].Mode == OperationMode.Start)
            {
                continue;
            }

            foreach (
                var cut in after
                    .EntryPoints[i]
                    .CutSets.Where(c => c.Verdict == OutageCertainty.Certain && c.Events[0].Class <= FailureClass.ThirdParty)
            )
            {
                Assert.True(
                    before
                        .EntryPoints[i]
                        .CutSets.Any(b => b.Verdict == OutageCertainty.Certain && IsSuperset(cut.Events, b.Events)),
                    $"seed {seed}: {BruteForceCutSetSolver.FormatEvents(cut.Events)} is new"
                );
            }
        }
    }

    private static bool IsSuperset(ImmutableArray<FailureEvent> larger, ImmutableArray<FailureEvent> smaller) =>
        smaller.All(s => larger.Any(l => l.Class == s.Class && l.NodeId == s.NodeId && l.Role == s.Role && l.Count >= s.Count));

    private static string[] FormatCutSets(DeploymentTarget target, Func<CutSet, IEnumerable<FailureEvent>> events) =>
        [
            .. OracleTests
                .Analyze(target)
                .EntryPoints.SelectMany(a =>
                    a.CutSets.Select(c =>
                        $"{a.EntryPointId} {a.Mode} {BruteForceCutSetSolver.FormatEvents(events(c))} {c.Verdict}"
                    )
                )
                .Order(StringComparer.Ordinal),
        ];
}
