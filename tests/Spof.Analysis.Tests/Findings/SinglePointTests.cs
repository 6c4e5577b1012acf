using Spof.Analysis.Findings;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

public sealed class SinglePointTests
{
    [Fact]
    public void Where_a_call_may_lead_to_the_lost_thing_a_finding_says_that_it_is_not_known()
    {
        var assessment = SystemAnalyzer.Analyse(
            new SystemBuilder()
                .Component("web")
                .Component("api")
                .Component("help")
                .Component("news")
                .Needs("web", "api")
                .Entry("web")
                .Entry("help")
                .Entry("news")
                .CallsSomewhere("help", "http://{tenant}")
                .Build(),
            AnalysisOptions.Default,
            CancellationToken.None
        );

        var finding = Assert.Single(assessment.Findings, f => f.NodeId == "api");
        Assert.Equal(["entry:help"], finding.NotKnown);
        Assert.Equal(["entry:news"], finding.Survives);
        Assert.Equal(1, finding.SurvivesCount);
        Assert.Equal(["web", "api"], finding.Services.Select(s => s.Name));
        Assert.Equal(["entry:help"], assessment.Targets[0].OpenCalls.Select(o => o.EntryPointId));

        var estimates = assessment
            .Targets[0]
            .Availability!.EntryPoints.Where(e => e.Mode == Mode.Read)
            .ToDictionary(e => e.EntryPointId);
        Assert.NotNull(estimates["entry:news"].Percent);
        Assert.Null(estimates["entry:help"].Percent);
        Assert.InRange(estimates["entry:help"].HighestPercent!.Value, 90, 99.99999);
        Assert.Equal("the address of 'http://{tenant}' is unresolved", estimates["entry:help"].WhyNotExact);
    }

    [Fact]
    public void One_finding_a_node_merges_entry_points_and_modes()
    {
        var finding = Shop().Analyse().Findings.Single(f => f.NodeId == "orders-db");
        Assert.Equal("SPOF7001", finding.RuleId);
        Assert.Equal(FindingLevel.Error, finding.Level);
        Assert.Equal(
            "'orders-db' runs 1 instance. If it fails, checkout and orders are down. Add a standby with automatic failover.",
            finding.Message
        );
        Assert.Equal(["entry:checkout", "entry:orders"], finding.Stops);
        Assert.Equal(["entry:catalogue"], finding.Survives);
        Assert.Equal([Mode.Read, Mode.Write], finding.Modes);
        Assert.Equal(
            (FailureClass.Instance, Verdict.Certain, Confidence.VeryHigh),
            (finding.Class!.Value, finding.Verdict, finding.Confidence)
        );
        Assert.Equal("k8s", finding.TargetId);
    }

    [Fact]
    public void Of_many_entry_points_that_go_on_the_first_are_named_and_all_are_counted()
    {
        const int Others = 50;
        var system = new SystemBuilder().Component("web", 3).Component("db").Needs("web", "db").Entry("web");
        for (var i = 0; i < Others; i++)
        {
            system.Component($"other-{i}", 3).Entry($"other-{i}");
        }

        var finding = Assert.Single(system.Analyse().Findings);
        Assert.Equal((Others, 20, "entry:other-0"), (finding.SurvivesCount, finding.Survives.Length, finding.Survives[0]));
    }

    [Fact]
    public void A_database_of_others_is_told_of_a_standby_and_not_of_a_second_payment_provider()
    {
        static string FixOf(ComponentKind? store) =>
            new SystemBuilder()
                .Component("web", 3)
                .Component(Made("host:db.acme.io") with { Kind = ComponentKind.ThirdParty, StoreBehind = store })
                .Needs("web", "host:db.acme.io")
                .Entry("web")
                .Analyse()
                .Findings.Single()
                .Fix;
        Assert.Contains("multi-AZ", FixOf(ComponentKind.Database));
        Assert.DoesNotContain("payments", FixOf(ComponentKind.Database));
        Assert.Contains("payments", FixOf(null));
    }

    [Fact]
    public void The_chain_runs_from_code_over_configuration_to_the_manifest()
    {
        var finding = Shop().Analyse().Findings.Single(f => f.NodeId == "orders-db");
        Assert.Equal(
            ["src/orders.cs:21", "src/orders.json:7", "deploy/orders-db.yaml:12"],
            finding.Chain.Select(e => e.At.ToString())
        );
        Assert.Equal(["orders-db", "orders"], finding.Witness);
    }

    [Fact]
    public void A_system_without_single_points_of_failure_has_no_findings() =>
        Assert.Empty(
            new SystemBuilder()
                .Component("web", 3)
                .Component("db", 3, 2, style: ReplicationStyle.Quorum)
                .Needs("web", "db")
                .Entry("web")
                .Analyse()
                .Findings
        );

    [Theory]
    [InlineData(0, Certainty.Declared, FindingLevel.Error)]
    [InlineData(1, Certainty.Resolved, FindingLevel.Error)]
    [InlineData(1, Certainty.Inferred, FindingLevel.Warning)]
    [InlineData(2, Certainty.Declared, FindingLevel.Warning)]
    [InlineData(3, Certainty.Declared, FindingLevel.Note)]
    public void The_level_follows_tier_and_the_weakest_hop(int tier, Certainty how, FindingLevel level)
    {
        var findings = new SystemBuilder()
            .Component("web", 3)
            .Component("db")
            .Needs("web", "db", how: how)
            .Entry("web", tier)
            .Analyse()
            .Findings;
        Assert.Equal(level, Assert.Single(findings).Level);
    }

    [Theory]
    [InlineData(ReplicationStyle.Unknown, FindingLevel.Note, "Configure replication, or set nodes[].failover")]
    [InlineData(ReplicationStyle.Sharded, FindingLevel.Error, "Give each shard a replica")]
    public void Copies_that_may_not_replicate_ask_for_proof_and_shards_for_replicas(
        ReplicationStyle style,
        FindingLevel level,
        string fix
    )
    {
        var system = new SystemBuilder()
            .Component("web", 3)
            .Component("db", 3, style == ReplicationStyle.Sharded ? 3 : 1, style: style)
            .Needs("web", "db")
            .Entry("web");
        var finding = system.Analyse().Findings.First(f => f.RuleId == "SPOF7001");
        Assert.Equal(level, finding.Level);
        Assert.StartsWith(fix, finding.Fix, StringComparison.Ordinal);
    }

    [Fact]
    public void A_weak_hop_anywhere_on_the_way_weakens_the_finding()
    {
        var finding = Assert.Single(
            new SystemBuilder()
                .Component("web", 3)
                .Component("api", 3)
                .Component("db")
                .Needs("web", "api", how: Certainty.Inferred)
                .Needs("api", "db")
                .Entry("web")
                .Analyse()
                .Findings
        );
        Assert.Equal((Confidence.Medium, FindingLevel.Warning), (finding.Confidence, finding.Level));
    }

    [Fact]
    public void The_surest_entry_point_speaks_for_the_finding()
    {
        var finding = new SystemBuilder()
            .Component("web", 3)
            .Component("admin", 3)
            .Component("db")
            .Needs("web", "db", how: Certainty.Inferred)
            .Needs("admin", "db")
            .Entry("web", 0)
            .Entry("admin")
            .Analyse()
            .Findings.Single();
        Assert.Equal((FindingLevel.Error, "src/admin.cs"), (finding.Level, finding.Chain[0].At.Path));
    }

    [Fact]
    public void What_hangs_on_something_unknown_is_a_note_that_says_what()
    {
        var finding = Assert.Single(
            new SystemBuilder()
                .Component(Made("web") with { Instances = Count.Unknown("variable 'replicas' has no default") })
                .Entry("web", 0)
                .Analyse()
                .Findings
        );
        Assert.Equal((FindingLevel.Note, Verdict.Possible), (finding.Level, finding.Verdict));
        Assert.Equal(
            "The replica count of 'web' is unknown. If it fails, the service may be down. "
                + "Set nodes[].replicas in spof.yml, and run at least two.",
            finding.Message
        );
        Assert.Equal("variable 'replicas' has no default", Assert.Single(finding.Unknowns).Reason);
    }

    [Fact]
    public void A_certain_stop_is_told_without_the_possible_ones()
    {
        var finding = new SystemBuilder()
            .Component("web", 3)
            .Component("admin", 3)
            .Component("db")
            .Needs("web", "db")
            .Needs("admin", "db", Strength.Unknown)
            .Entry("web")
            .Entry("admin")
            .Entry("other")
            .Analyse()
            .Findings.Single();
        Assert.Equal(Verdict.Certain, finding.Verdict);
        Assert.Equal(["entry:web"], finding.Stops);
        Assert.Equal(["entry:other"], finding.Survives);
        Assert.Empty(finding.Unknowns);
    }

    [Fact]
    public void Only_what_stops_is_named_as_stopped()
    {
        var finding = new SystemBuilder()
            .Component("web", 3)
            .Component("queue")
            .Needs("web", "queue", access: Access.Write)
            .Entry("web")
            .Entry("other")
            .Analyse()
            .Findings.Single();
        Assert.StartsWith("'queue' runs 1 instance. If it fails, web cannot write. ", finding.Message);
    }

    [Fact]
    public void What_only_keeps_from_starting_is_a_warning_with_its_own_fix()
    {
        var finding = new SystemBuilder()
            .Component("web", 3)
            .Component("cache", kind: ComponentKind.Cache)
            .Needs("web", "cache", phase: Phase.Startup)
            .Entry("web", 0)
            .Analyse()
            .Findings.Single();
        Assert.Equal(("SPOF7001", FindingLevel.Warning), (finding.RuleId, finding.Level));
        Assert.Equal([Mode.Start], finding.Modes);
        Assert.StartsWith("'cache' runs 1 instance. If it fails, web cannot restart. ", finding.Message);
        Assert.StartsWith("Let services start without it", finding.Fix);
    }

    [Theory]
    [InlineData(ComponentKind.Workload, 1, 10, "Raise the minimum to two instances")]
    [InlineData(ComponentKind.Workload, 1, 1, "Run two instances on different hosts")]
    [InlineData(ComponentKind.Database, 1, 3, "Add a standby")]
    public void Where_an_autoscaler_may_leave_one_instance_the_fix_is_its_minimum(
        ComponentKind kind,
        int min,
        int max,
        string expected
    )
    {
        var web = SystemBuilder.Made("web") with
        {
            Kind = kind,
            Instances = min == max ? Count.Exactly(min) : Count.Between(min, max, "scaled"),
        };
        Assert.StartsWith(
            expected,
            new SystemBuilder().Component(web).Entry("web").Analyse().Findings.First(f => f.RuleId == "SPOF7001").Fix
        );
    }

    [Fact]
    public void A_third_party_is_called_one()
    {
        var finding = new SystemBuilder()
            .Component("web", 3)
            .ThirdParty("api.example.com")
            .Needs("web", "host:api.example.com")
            .Entry("web")
            .Analyse()
            .Findings.Single();
        Assert.Equal(FailureClass.ThirdParty, finding.Class);
        Assert.StartsWith("The third party 'api.example.com' has no fallback. If it fails, web is down. ", finding.Message);
        Assert.StartsWith("Add a fallback", finding.Fix);
    }

    /// <summary>A host that the Compose project or cluster only calls gets no second instance there.</summary>
    [Theory]
    [InlineData("host:seatmap.corp.local", TargetKind.Compose, "Add a fallback")]
    [InlineData("host:seatmap.corp.local", TargetKind.Kubernetes, "Add a fallback")]
    [InlineData("compose:shop/seatmap", TargetKind.Compose, "Run two instances.")]
    [InlineData("k8s:shop/Deployment/seatmap", TargetKind.Kubernetes, "Run two instances on different hosts.")]
    public void The_fix_of_a_service_depends_on_who_runs_it(string id, TargetKind target, string fix)
    {
        var findings = new SystemBuilder { Kind = target }
            .Component("web", 2)
            .Component(id)
            .Needs("web", id)
            .Entry("web")
            .Analyse()
            .Findings;
        Assert.StartsWith(fix, findings.Single(f => f.RuleId == "SPOF7001").Fix, StringComparison.Ordinal);
    }

    [Fact]
    public void Manual_failover_is_told_in_place_of_the_single_point_of_failure()
    {
        var component = Made("db") with
        {
            Kind = ComponentKind.Database,
            Instances = Count.Exactly(2),
            Replication = ReplicationStyle.PrimaryReplica,
            Failover = new Failover(FailoverKind.Manual, 900),
        };
        var findings = new SystemBuilder()
            .Component("web", 3)
            .Component(component)
            .Needs("web", "db")
            .Entry("web")
            .Analyse()
            .Findings;
        var finding = findings.Single(f => f.RuleId != "SPOF7002");
        Assert.Equal(("SPOF7006", FindingLevel.Error), (finding.RuleId, finding.Level));
        Assert.Equal(
            "'db' needs a manual failover (about 15 min). If the primary fails, web cannot write. Enable automatic failover.",
            finding.Message
        );
    }

    [Fact]
    public void A_primary_without_failover_stays_a_single_point_of_failure()
    {
        var finding = new SystemBuilder()
            .Component("web", 3)
            .Component("db", 2, style: ReplicationStyle.PrimaryReplica, failover: FailoverKind.None)
            .Needs("web", "db")
            .Entry("web")
            .Analyse()
            .Findings.Single(f => f.RuleId != "SPOF7002");
        Assert.Equal("SPOF7001", finding.RuleId);
        Assert.StartsWith("'db' has no automatic failover. If the primary fails, web cannot write.", finding.Message);
    }

    [Fact]
    public void Development_targets_are_answered_and_marked_and_rank_lower()
    {
        var judged = Shop();
        var development = Shop();
        development.Role = TargetRole.Development;
        var (a, b) = (judged.Analyse().Findings[0], development.Analyse().Findings[0]);
        Assert.Equal((TargetRole.Judged, TargetRole.Development), (a.TargetRole, b.TargetRole));
        Assert.Equal(a.Level, b.Level);
        Assert.True(b.Rank < a.Rank);
    }

    [Fact]
    public void The_fingerprint_ignores_lines_counts_and_messages()
    {
        var one = Shop().Analyse().Findings.Single(f => f.NodeId == "orders-db");
        var other = Shop()
            .Component("late")
            .Needs("late", "orders")
            .Entry("late")
            .Analyse()
            .Findings.Single(f => f.NodeId == "orders-db");
        Assert.NotEqual(one.Message, other.Message);
        Assert.Equal(one.Fingerprint, other.Fingerprint);
        Assert.Matches("^[0-9a-f]{16}$", one.Fingerprint);
    }

    [Fact]
    public void A_published_fingerprint_never_changes() =>
        Assert.Equal("b966767fdb30fbf5", Shop().Analyse().Findings.Single(f => f.NodeId == "orders-db").Fingerprint);

    [Fact]
    public void Findings_come_in_the_order_of_their_rank()
    {
        var findings = Shop().Component("late").Entry("late", 3).Analyse().Findings;
        Assert.Equal(findings.Select(f => f.Rank).OrderDescending(), findings.Select(f => f.Rank));
        Assert.Equal("orders-db", findings[0].NodeId);
        Assert.All(findings, f => Assert.InRange(f.Rank, 0, 100));
    }

    [Fact]
    public void An_error_ranks_above_every_warning()
    {
        var findings = new SystemBuilder()
            .Component("small", 3)
            .Component("one")
            .Needs("small", "one")
            .Entry("small", 1)
            .Component("a", 3)
            .Component("two")
            .Needs("a", "two", how: Certainty.Inferred)
            .Entry("a", 0, name: "a1")
            .Entry("a", 0, name: "a2")
            .Entry("a", 0, name: "a3")
            .Analyse()
            .Findings;
        Assert.Equal([FindingLevel.Error, FindingLevel.Warning], findings.Select(f => f.Level));
    }

    [Fact]
    public void A_message_names_three_services_and_counts_the_rest()
    {
        var system = new SystemBuilder().Component("db");
        for (var i = 0; i < 7; i++)
        {
            system.Component($"web{i}", 3).Needs($"web{i}", "db").Entry($"web{i}");
        }

        Assert.Equal(
            "'db' runs 1 instance. If it fails, web0, web1, web2 and 4 more are down. Run two instances on different hosts.",
            system.Analyse().Findings.Single().Message
        );
    }

    [Fact]
    public void Every_kind_of_deployed_component_has_a_fix_with_a_caveat()
    {
        var fixes = Enum.GetValues<ComponentKind>().Except([ComponentKind.Route]).Select(Fixes.GetSingleInstanceFix).ToArray();
        Assert.All(fixes, f => Assert.EndsWith(".", f.Change));
        Assert.All(fixes, f => Assert.EndsWith(".", f.Caution));
        Assert.Equal(
            [ComponentKind.Workload],
            Enum.GetValues<ComponentKind>().Where(kind => Fixes.GetSingleInstanceFix(kind) == Fixes.Replicas)
        );
    }

    private static SystemBuilder Shop() =>
        new SystemBuilder()
            .Component("checkout", 3)
            .Component("orders", 3)
            .Component("catalogue", 3)
            .Component("orders-db", kind: ComponentKind.Database)
            .Needs("checkout", "orders")
            .Needs("orders", "orders-db")
            .Entry("checkout", 0)
            .Entry("orders")
            .Entry("catalogue");
}
