using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

public sealed class DomainFindingTests
{
    [Fact]
    public void A_host_that_runs_all_instances_is_reported()
    {
        var finding = new SystemBuilder()
            .AddDomain(FailureDomainKind.Host, "h1")
            .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2)))
            .AddEntryPoint("web")
            .Analyze()
            .Findings.Single();
        Assert.Equal(
            ("SPOF7003", FindingLevel.Warning, FailureClass.Host),
            (finding.RuleId, finding.Level, finding.Class!.Value)
        );
        Assert.Equal("domain:host/h1", finding.NodeId);
        Assert.Equal(
            "'web' depends on host 'h1'. If that host fails, web is down. Spread the instances over hosts.",
            finding.Message
        );
    }

    [Fact]
    public void A_host_that_affects_only_a_single_instance_is_not_reported_again() =>
        Assert.Equal(
            ["SPOF7001"],
            new SystemBuilder()
                .AddDomain(FailureDomainKind.Host, "h1")
                .AddComponent("web", placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1)))
                .AddEntryPoint("web")
                .Analyze()
                .Findings.Select(f => f.RuleId)
        );

    [Fact]
    public void A_host_that_also_takes_down_a_redundant_component_is_reported_with_the_single_instance()
    {
        var findings = new SystemBuilder()
            .AddDomain(FailureDomainKind.Host, "h1")
            .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2)))
            .AddComponent("db", placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1)))
            .AddDependency("web", "db")
            .AddEntryPoint("web")
            .Analyze()
            .Findings;
        Assert.Equal(["SPOF7001", "SPOF7003"], findings.Select(f => f.RuleId));
    }

    [Fact]
    public void A_host_finding_lists_all_outages_including_those_of_its_single_points_of_failure()
    {
        var findings = new SystemBuilder()
            .AddDomain(FailureDomainKind.Host, "h1")
            .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2)))
            .AddComponent("db", placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1)))
            .AddComponent("orders", 2)
            .AddComponent("help", 2)
            .AddDependency("orders", "db")
            .AddEntryPoint("web")
            .AddEntryPoint("orders")
            .AddEntryPoint("help")
            .Analyze()
            .Findings;

        var host = findings.Single(f => f.RuleId == "SPOF7003" && f.NodeId == "domain:host/h1");
        Assert.Equal(["entry:orders", "entry:web"], host.Stops.Order(StringComparer.Ordinal));
        Assert.Equal(["entry:help"], host.Survives);
        Assert.StartsWith(
            "'web' and 'db' depend on host 'h1'. If that host fails, orders, web and db are down.",
            host.Message,
            StringComparison.Ordinal
        );
        Assert.Equal(["web"], host.Witness);
    }

    [Fact]
    public void The_evidence_of_a_domain_lists_the_affected_components_with_the_decisive_one_first()
    {
        static Placement At(string name, int instances, string domain = "a") =>
            CreatePlacement(FailureDomainKind.Zone, (domain, instances)) with
            {
                Evidence = [new Evidence(EvidenceLayer.Manifest, new SourcePosition(name + ".yaml", 1), name)],
            };
        var finding = new SystemBuilder()
            .AddDomain(FailureDomainKind.Zone, "a")
            .AddDomain(FailureDomainKind.Zone, "b")
            .AddComponent(
                "web",
                2,
                placements: CreatePlacement(FailureDomainKind.Zone, ("a", 1), ("b", 1)) with
                {
                    Evidence = At("web", 1).Evidence,
                }
            )
            .AddComponent("aside", placements: At("aside", 1))
            .AddComponent("cache", 2, placements: At("cache", 2))
            .AddComponent("store", 2, placements: At("store", 2))
            .AddDependency("web", "store")
            .AddDependency("store", "cache")
            .AddEntryPoint("web")
            .Analyze()
            .Findings.Single(f => f.NodeId == "domain:zone/a");

        Assert.Equal([finding.Witness[0], finding.Witness[0] == "store" ? "cache" : "store"], finding.Chain.Select(e => e.Text));
    }

    [Fact]
    public void An_unnamed_zone_is_not_reported_if_an_unnamed_host_certainly_causes_the_same_outage()
    {
        Placement[] open =
        [
            new() { Kind = FailureDomainKind.Host, Together = Count.FromExact(2) },
            new() { Kind = FailureDomainKind.Zone, Together = Count.FromRange(1, 2, "not constrained") },
        ];
        Assert.Equal(
            ["SPOF7003"],
            new SystemBuilder()
                .AddComponent("web", 2, placements: open)
                .AddEntryPoint("web")
                .Analyze()
                .Findings.Select(f => f.RuleId)
        );

        Placement[] named = [CreatePlacement(FailureDomainKind.Host, ("h1", 2)), open[1]];
        Assert.Equal(
            ["domain:host/h1"],
            new SystemBuilder()
                .AddDomain(FailureDomainKind.Host, "h1")
                .AddComponent("web", 2, placements: named)
                .AddEntryPoint("web")
                .Analyze()
                .Findings.Select(f => f.NodeId)
        );
    }

    [Fact]
    public void Two_alternatives_on_one_host_fail_together() =>
        Assert.Contains(
            new SystemBuilder()
                .AddDomain(FailureDomainKind.Host, "h1")
                .AddComponent("web", 3)
                .AddComponent("a", placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1)))
                .AddComponent("b", placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1)))
                .AddAlternatives(1, "web", "a", "b")
                .AddEntryPoint("web")
                .Analyze()
                .Findings,
            f => f.RuleId == "SPOF7003" && f.NodeId == "domain:host/h1"
        );

    [Fact]
    public void Host_zone_and_region_are_reported_separately_because_their_fixes_differ()
    {
        var findings = new SystemBuilder()
            .AddDomain(FailureDomainKind.Region, "eu")
            .AddDomain(FailureDomainKind.Zone, "a", "domain:region/eu")
            .AddDomain(FailureDomainKind.Host, "h1", "domain:zone/a")
            .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2)))
            .AddEntryPoint("web")
            .Analyze()
            .Findings;
        Assert.Equal(
            [("SPOF7003", FindingLevel.Warning), ("SPOF7004", FindingLevel.Warning), ("SPOF7005", FindingLevel.Note)],
            findings.Select(f => (f.RuleId, f.Level))
        );
    }

    /// <summary>No unknown value changes a cut set here, so the best and the worst case have one solution.</summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void A_service_survives_a_named_region_only_if_it_is_known_to_run_elsewhere_too(int instances, bool survives)
    {
        var finding = new SystemBuilder()
            .AddDomain(FailureDomainKind.Region, "eu")
            .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Region, ("eu", 2)))
            .AddComponent("admin", instances, placements: CreateUnnamedPlacement(FailureDomainKind.Region, 1, 1))
            .AddEntryPoint("web")
            .AddEntryPoint("admin")
            .Analyze()
            .Findings.Single(f => f.NodeId == "domain:region/eu");

        Assert.Equal(
            (survives, !survives),
            (finding.Survives.Contains("entry:admin"), finding.MayBeDown.Contains("entry:admin"))
        );
    }

    [Fact]
    public void Unconstrained_instances_give_one_note_per_component_for_all_domain_kinds()
    {
        var finding = new SystemBuilder()
            .AddComponent(
                "web",
                3,
                placements:
                [
                    CreateUnnamedPlacement(FailureDomainKind.Host, 1, null),
                    CreateUnnamedPlacement(FailureDomainKind.Zone, 1, null),
                ]
            )
            .AddEntryPoint("web", 0)
            .Analyze()
            .Findings.Single();
        Assert.Equal(("SPOF7003", FindingLevel.Note, OutageCertainty.Possible), (finding.RuleId, finding.Level, finding.Verdict));
        Assert.StartsWith(
            "No rule keeps the instances of 'web' from sharing a host or zone. If that host fails, the service may be down.",
            finding.Message
        );
    }

    [Fact]
    public void Instances_spread_over_hosts_but_not_over_zones_give_a_note_about_zones()
    {
        var finding = new SystemBuilder()
            .AddComponent(
                "web",
                2,
                placements:
                [
                    CreateUnnamedPlacement(FailureDomainKind.Host, 1, 1),
                    CreateUnnamedPlacement(FailureDomainKind.Zone, 1, null),
                ]
            )
            .AddEntryPoint("web")
            .Analyze()
            .Findings.Single();
        Assert.Equal(("SPOF7004", FindingLevel.Note), (finding.RuleId, finding.Level));
    }

    [Fact]
    public void An_unnamed_zone_that_must_hold_a_majority_is_a_warning()
    {
        var finding = new SystemBuilder()
            .AddComponent(
                "etcd",
                3,
                2,
                style: ReplicationStyle.Quorum,
                placements: CreateUnnamedPlacement(FailureDomainKind.Zone, 2, 3)
            )
            .AddEntryPoint("etcd")
            .Analyze()
            .Findings.Single();
        Assert.Equal(("SPOF7004", FindingLevel.Warning), (finding.RuleId, finding.Level));
        Assert.StartsWith("One zone holds 2 of 3 instances of 'etcd'. If that zone fails, the service is down.", finding.Message);
    }

    [Fact]
    public void The_zone_of_a_primary_that_is_a_single_point_of_failure_is_not_reported_again() =>
        Assert.DoesNotContain(
            new SystemBuilder()
                .AddComponent(
                    "db",
                    2,
                    style: ReplicationStyle.PrimaryReplica,
                    failover: FailoverKind.None,
                    placements: CreatePlacement(FailureDomainKind.Zone, ("a", 1), ("b", 1))
                )
                .AddEntryPoint("db")
                .Analyze()
                .Findings,
            f => f.RuleId == "SPOF7004"
        );

    [Fact]
    public void The_evidence_of_a_domain_lists_only_affected_components_that_the_entry_point_requires()
    {
        static Component OnH1(string name, int instances = 2) =>
            CreateComponent(name) with
            {
                Instances = Count.FromExact(instances),
                Placements =
                [
                    CreatePlacement(FailureDomainKind.Host, ("h1", instances)) with
                    {
                        Evidence =
                        [
                            new Evidence(EvidenceLayer.Manifest, new SourcePosition($"deploy/{name}.yaml", 3), "nodeName: h1"),
                        ],
                    },
                ],
            };

        var finding = new SystemBuilder()
            .AddDomain(FailureDomainKind.Host, "h1")
            .AddComponent(OnH1("web"))
            .AddComponent(OnH1("a", 1))
            .AddComponent(OnH1("b", 1))
            .AddComponent(OnH1("cache"))
            .AddComponent(OnH1("reports"))
            .AddAlternatives(1, "web", "a", "b")
            .AddDependency("web", "cache", DependencyStrength.Soft)
            .AddDependency("reports", "web")
            .AddEntryPoint("web")
            .Analyze()
            .Findings.Single(f => f.RuleId == "SPOF7003");
        Assert.Equal(["deploy/web.yaml", "deploy/a.yaml", "deploy/b.yaml"], finding.Chain.Select(e => e.At.Path));
    }

    [Fact]
    public void A_Compose_project_is_not_advised_to_spread_over_hosts()
    {
        static string FixIn(TargetKind kind, int instances = 2) =>
            new SystemBuilder { Kind = kind }
                .AddDomain(FailureDomainKind.Host, "h1")
                .AddComponent("web", instances, placements: CreatePlacement(FailureDomainKind.Host, ("h1", instances)))
                .AddEntryPoint("web")
                .Analyze()
                .Findings.Single(f => f.Level >= FindingLevel.Warning)
                .Fix;
        Assert.Contains("anti-affinity", FixIn(TargetKind.Kubernetes));
        Assert.DoesNotContain("anti-affinity", FixIn(TargetKind.Compose));
        Assert.Contains("several hosts", FixIn(TargetKind.Compose));
        Assert.Contains("on different hosts", FixIn(TargetKind.Kubernetes, 1));
        Assert.DoesNotContain("on different hosts", FixIn(TargetKind.Compose, 1));
        Assert.Contains("several hosts", FixIn(TargetKind.Compose, 1));
    }

    [Fact]
    public void A_domain_of_a_lower_tier_is_a_note() =>
        Assert.Equal(
            FindingLevel.Note,
            new SystemBuilder()
                .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Zone, ("a", 2)))
                .AddEntryPoint("web", 2)
                .Analyze()
                .Findings.Single()
                .Level
        );
}
