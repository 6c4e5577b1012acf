using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

public sealed class PairFindingTests
{
    [Fact]
    public void Two_third_parties_are_a_double_failure()
    {
        var finding = new SystemBuilder()
            .AddComponent("web", 3)
            .AddThirdParty("a.example.com")
            .AddThirdParty("b.example.com")
            .AddAlternatives(1, "web", "host:a.example.com", "host:b.example.com")
            .AddEntryPoint("web", 0)
            .Analyze()
            .Findings.Single();
        Assert.Equal(
            ("SPOF7002", FindingLevel.Warning, FailureClass.ThirdParty),
            (finding.RuleId, finding.Level, finding.Class!.Value)
        );
        Assert.StartsWith("'a.example.com' and 'b.example.com' can fail together. If both fail, web is down. ", finding.Message);
        Assert.Equal(["host:a.example.com", "host:b.example.com"], finding.Nodes);
        Assert.Equal("host:a.example.com+host:b.example.com", finding.NodeId);
    }

    [Fact]
    public void A_double_failure_is_a_warning_only_for_tier_0() =>
        Assert.Equal(FindingLevel.Note, CreateAlternatives(1).Analyze().Findings.Single().Level);

    [Fact]
    public void Two_single_instances_without_placement_constraints_are_a_double_failure() =>
        Assert.Equal("SPOF7002", CreateAlternatives(0).Analyze().Findings.Single().RuleId);

    [Fact]
    public void Two_single_instances_on_different_hosts_are_not_a_double_failure() =>
        Assert.Empty(
            CreateAlternatives(
                    0,
                    CreatePlacement(FailureDomainKind.Host, ("h1", 1)),
                    CreatePlacement(FailureDomainKind.Host, ("h2", 1))
                )
                .Analyze()
                .Findings
        );

    [Fact]
    public void Two_instances_of_one_component_are_not_reported_but_stay_in_the_cut_sets()
    {
        var assessment = new SystemBuilder().AddComponent("web", 2).AddEntryPoint("web", 0).Analyze();
        Assert.Empty(assessment.Findings);
        Assert.Equal(2, assessment.Targets[0].EntryPoints[0].CutSets.Single().Order);
    }

    [Fact]
    public void Replicas_with_manual_failover_are_a_double_failure_for_reads()
    {
        var finding = new SystemBuilder()
            .AddComponent("db", 2, style: ReplicationStyle.PrimaryReplica, failover: FailoverKind.Manual)
            .AddEntryPoint("db", 0)
            .Analyze()
            .Findings.Single(f => f.RuleId == "SPOF7002");
        Assert.Equal([OperationMode.Read], finding.Modes);
        Assert.StartsWith(
            "'db' does not survive the failure of two instances. If both fail, the service is down. ",
            finding.Message
        );
        Assert.Equal("db", finding.NodeId);
    }

    [Fact]
    public void A_third_party_and_an_instance_are_not_a_plausible_double_failure() =>
        Assert.Empty(
            new SystemBuilder()
                .AddComponent("web", 3)
                .AddComponent("own")
                .AddThirdParty("a.example.com")
                .AddAlternatives(1, "web", "own", "host:a.example.com")
                .AddEntryPoint("web", 0)
                .Analyze()
                .Findings
        );

    [Fact]
    public void A_double_failure_that_is_only_possible_is_not_reported() =>
        Assert.Empty(
            new SystemBuilder()
                .AddComponent("web", 3)
                .AddComponent("a")
                .AddComponent("b")
                .AddDependencyRecord(
                    new Dependency
                    {
                        From = "web",
                        Targets = ["a", "b"],
                        Strength = DependencyStrength.Unknown,
                    }
                )
                .AddEntryPoint("web", 0)
                .Analyze()
                .Findings
        );

    private static SystemBuilder CreateAlternatives(int tier, Placement? first = null, Placement? second = null) =>
        new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("a", placements: first is null ? [] : [first])
            .AddComponent("b", placements: second is null ? [] : [second])
            .AddAlternatives(1, "web", "a", "b")
            .AddEntryPoint("web", tier);
}
