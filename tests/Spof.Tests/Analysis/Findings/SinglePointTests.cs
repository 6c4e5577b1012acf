using Spof.Analysis.Findings;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

public sealed class SinglePointTests
{
    [Fact]
    public void A_finding_reports_an_unknown_impact_if_an_unresolved_call_may_reach_the_failed_component()
    {
        var assessment = SystemAnalyzer.Analyze(
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("api")
                .AddComponent("help")
                .AddComponent("news")
                .AddDependency("web", "api")
                .AddEntryPoint("web")
                .AddEntryPoint("help")
                .AddEntryPoint("news")
                .AddUnresolvedCall("help", "http://{tenant}")
                .Build(),
            AnalysisOptions.Default,
            CancellationToken.None
        );

        var finding = Assert.Single(assessment.Findings, f => f.NodeId == "api");
        Assert.Equal(["entry:help"], finding.MayBeDown);
        Assert.Equal(["entry:news"], finding.Survives);
        Assert.Equal(1, finding.SurvivesCount);
        Assert.Equal(["web", "api"], finding.Services.Select(s => s.Name));
        Assert.Equal(["entry:help"], assessment.Targets[0].UnresolvedCalls.Select(o => o.EntryPointId));

        var estimates = assessment
            .Targets[0]
            .Availability!.EntryPoints.Where(e => e.Mode == OperationMode.Read)
            .ToDictionary(e => e.EntryPointId);
        Assert.NotNull(estimates["entry:news"].Percent);
        Assert.Null(estimates["entry:help"].Percent);
        Assert.InRange(estimates["entry:help"].HighestPercent!.Value, 90, 99.99999);
        Assert.Equal("the address of 'http://{tenant}' is unresolved", estimates["entry:help"].InexactReason);
    }

    [Fact]
    public void One_finding_per_node_merges_entry_points_and_modes()
    {
        var finding = CreateShop().Analyze().Findings.Single(f => f.NodeId == "orders-db");
        Assert.Equal("SPOF7001", finding.RuleId);
        Assert.Equal(FindingLevel.Error, finding.Level);
        Assert.Equal(
            "'orders-db' runs 1 instance. If it fails, checkout and orders are down. Add a standby with automatic failover.",
            finding.Message
        );
        Assert.Equal(["entry:checkout", "entry:orders"], finding.Stops);
        Assert.Equal(["entry:catalogue"], finding.Survives);
        Assert.Equal([OperationMode.Read, OperationMode.Write], finding.Modes);
        Assert.Equal(
            (FailureClass.Instance, OutageCertainty.Certain, PremiseBasis.Read),
            (finding.Class!.Value, finding.Verdict, finding.Basis)
        );
        Assert.Equal("k8s", finding.TargetId);
    }

    [Fact]
    public void The_first_unaffected_entry_points_are_named_and_all_are_counted()
    {
        const int Others = 50;
        var system = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("db")
            .AddDependency("web", "db")
            .AddEntryPoint("web");
        for (var i = 0; i < Others; i++)
        {
            system.AddComponent($"other-{i}", 3).AddEntryPoint($"other-{i}");
        }

        var finding = Assert.Single(system.Analyze().Findings);
        Assert.Equal((Others, 20, "entry:other-0"), (finding.SurvivesCount, finding.Survives.Length, finding.Survives[0]));
    }

    [Fact]
    public void The_fix_for_an_external_database_is_a_standby_and_not_a_second_payment_provider()
    {
        static string FixOf(ComponentKind? store) =>
            new SystemBuilder()
                .AddComponent("web", 3)
                .AddComponent(CreateComponent("host:db.acme.io") with { Kind = ComponentKind.ThirdParty, BackingStore = store })
                .AddDependency("web", "host:db.acme.io")
                .AddEntryPoint("web")
                .Analyze()
                .Findings.Single()
                .Fix;
        Assert.Contains("multi-AZ", FixOf(ComponentKind.Database));
        Assert.DoesNotContain("fallback", FixOf(ComponentKind.Database));
        Assert.Contains("fallback", FixOf(null));
    }

    [Fact]
    public void The_evidence_chain_runs_from_code_through_configuration_to_the_manifest()
    {
        var finding = CreateShop().Analyze().Findings.Single(f => f.NodeId == "orders-db");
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
                .AddComponent("web", 3)
                .AddComponent("db", 3, 2, style: ReplicationStyle.Quorum)
                .AddDependency("web", "db")
                .AddEntryPoint("web")
                .Analyze()
                .Findings
        );

    [Theory]
    [InlineData(0, PremiseBasis.Read, FindingLevel.Error)]
    [InlineData(1, PremiseBasis.Read, FindingLevel.Error)]
    [InlineData(1, PremiseBasis.Guessed, FindingLevel.Warning)]
    [InlineData(2, PremiseBasis.Read, FindingLevel.Warning)]
    [InlineData(3, PremiseBasis.Read, FindingLevel.Note)]
    public void The_severity_depends_on_the_tier_and_the_least_certain_hop(int tier, PremiseBasis basis, FindingLevel level)
    {
        var findings = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("db")
            .AddDependency("web", "db", basis: basis)
            .AddEntryPoint("web", tier)
            .Analyze()
            .Findings;
        Assert.Equal(level, Assert.Single(findings).Level);
    }

    [Theory]
    [InlineData(ReplicationStyle.Unknown, FindingLevel.Note, "Configure replication, or set nodes[].failover")]
    [InlineData(ReplicationStyle.Sharded, FindingLevel.Error, "Give each shard a replica")]
    public void The_fix_is_to_confirm_replication_for_copies_and_to_add_replicas_for_shards(
        ReplicationStyle style,
        FindingLevel level,
        string fix
    )
    {
        var system = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("db", 3, style == ReplicationStyle.Sharded ? 3 : 1, style: style)
            .AddDependency("web", "db")
            .AddEntryPoint("web");
        var finding = system.Analyze().Findings.First(f => f.RuleId == "SPOF7001");
        Assert.Equal(level, finding.Level);
        Assert.StartsWith(fix, finding.Fix, StringComparison.Ordinal);
    }

    [Fact]
    public void An_uncertain_hop_anywhere_on_the_path_weakens_the_finding()
    {
        var finding = Assert.Single(
            new SystemBuilder()
                .AddComponent("web", 3)
                .AddComponent("api", 3)
                .AddComponent("db")
                .AddDependency("web", "api", basis: PremiseBasis.Guessed)
                .AddDependency("api", "db")
                .AddEntryPoint("web")
                .Analyze()
                .Findings
        );
        Assert.Equal((PremiseBasis.Guessed, FindingLevel.Warning), (finding.Basis, finding.Level));
    }

    [Fact]
    public void The_most_certain_entry_point_determines_the_finding()
    {
        var finding = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("admin", 3)
            .AddComponent("db")
            .AddDependency("web", "db", basis: PremiseBasis.Guessed)
            .AddDependency("admin", "db")
            .AddEntryPoint("web", 0)
            .AddEntryPoint("admin")
            .Analyze()
            .Findings.Single();
        Assert.Equal((FindingLevel.Error, "src/admin.cs"), (finding.Level, finding.Chain[0].At.Path));
    }

    [Fact]
    public void A_finding_that_depends_on_an_unknown_is_a_note_that_names_it()
    {
        var finding = Assert.Single(
            new SystemBuilder()
                .AddComponent(
                    CreateComponent("web") with
                    {
                        Instances = Count.CreateUnknown("variable 'replicas' has no default"),
                    }
                )
                .AddEntryPoint("web", 0)
                .Analyze()
                .Findings
        );
        Assert.Equal((FindingLevel.Note, OutageCertainty.Possible), (finding.Level, finding.Verdict));
        Assert.Equal(
            "The replica count of 'web' is unknown. If it fails, the service may be down. "
                + "Set nodes[].replicas in spof.yml, and run at least two.",
            finding.Message
        );
        Assert.Equal("variable 'replicas' has no default", Assert.Single(finding.Unknowns).Reason);
    }

    [Fact]
    public void A_certain_outage_is_reported_without_the_possible_ones()
    {
        var finding = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("admin", 3)
            .AddComponent("db")
            .AddDependency("web", "db")
            .AddDependency("admin", "db", DependencyStrength.Unknown)
            .AddEntryPoint("web")
            .AddEntryPoint("admin")
            .AddEntryPoint("other")
            .Analyze()
            .Findings.Single();
        Assert.Equal(OutageCertainty.Certain, finding.Verdict);
        Assert.Equal(["entry:web"], finding.Stops);
        Assert.Equal(["entry:other"], finding.Survives);
        Assert.Empty(finding.Unknowns);
    }

    [Fact]
    public void Only_entry_points_that_are_down_are_reported_as_down()
    {
        var finding = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("queue")
            .AddDependency("web", "queue", access: AccessModes.Write)
            .AddEntryPoint("web")
            .AddEntryPoint("other")
            .Analyze()
            .Findings.Single();
        Assert.StartsWith("'queue' runs 1 instance. If it fails, web cannot write. ", finding.Message);
    }

    [Fact]
    public void A_failure_that_only_prevents_startup_is_a_warning_with_its_own_fix()
    {
        var finding = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("cache", kind: ComponentKind.Cache)
            .AddDependency("web", "cache", phase: UsagePhases.Startup)
            .AddEntryPoint("web", 0)
            .Analyze()
            .Findings.Single();
        Assert.Equal(("SPOF7001", FindingLevel.Warning), (finding.RuleId, finding.Level));
        Assert.Equal([OperationMode.Start], finding.Modes);
        Assert.StartsWith("'cache' runs 1 instance. If it fails, web cannot restart. ", finding.Message);
        Assert.StartsWith("Let services start without it", finding.Fix);
    }

    [Theory]
    [InlineData(ComponentKind.Workload, 1, 10, "Raise the minimum to two instances")]
    [InlineData(ComponentKind.Workload, 1, 1, "Run two instances on different hosts")]
    [InlineData(ComponentKind.Database, 1, 3, "Add a standby")]
    public void The_fix_for_an_autoscaler_that_can_leave_one_instance_is_a_higher_minimum(
        ComponentKind kind,
        int min,
        int max,
        string expected
    )
    {
        var web = SystemBuilder.CreateComponent("web") with
        {
            Kind = kind,
            Instances = min == max ? Count.FromExact(min) : Count.FromRange(min, max, "scaled"),
        };
        Assert.StartsWith(
            expected,
            new SystemBuilder().AddComponent(web).AddEntryPoint("web").Analyze().Findings.First(f => f.RuleId == "SPOF7001").Fix
        );
    }

    [Fact]
    public void A_third_party_is_described_as_a_third_party()
    {
        var finding = new SystemBuilder()
            .AddComponent("web", 3)
            .AddThirdParty("api.example.com")
            .AddDependency("web", "host:api.example.com")
            .AddEntryPoint("web")
            .Analyze()
            .Findings.Single();
        Assert.Equal(FailureClass.ThirdParty, finding.Class);
        Assert.StartsWith("The third party 'api.example.com' has no fallback. If it fails, web is down. ", finding.Message);
        Assert.StartsWith("Add a fallback", finding.Fix);
    }

    /// <summary>A second instance is not recommended for a host that the Compose project or cluster only calls.</summary>
    [Theory]
    [InlineData("host:seatmap.corp.local", TargetKind.Compose, "Add a fallback")]
    [InlineData("host:seatmap.corp.local", TargetKind.Kubernetes, "Add a fallback")]
    [InlineData("compose:shop/seatmap", TargetKind.Compose, "Run two instances.")]
    [InlineData("k8s:shop/Deployment/seatmap", TargetKind.Kubernetes, "Run two instances on different hosts.")]
    public void The_fix_of_a_service_depends_on_who_runs_it(string id, TargetKind target, string fix)
    {
        var findings = new SystemBuilder { Kind = target }
            .AddComponent("web", 2)
            .AddComponent(id)
            .AddDependency("web", id)
            .AddEntryPoint("web")
            .Analyze()
            .Findings;
        Assert.StartsWith(fix, findings.Single(f => f.RuleId == "SPOF7001").Fix, StringComparison.Ordinal);
    }

    [Fact]
    public void Manual_failover_is_reported_instead_of_the_single_point_of_failure()
    {
        var component = CreateComponent("db") with
        {
            Kind = ComponentKind.Database,
            Instances = Count.FromExact(2),
            Replication = ReplicationStyle.PrimaryReplica,
            Failover = new Failover(FailoverKind.Manual, 900),
        };
        var findings = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent(component)
            .AddDependency("web", "db")
            .AddEntryPoint("web")
            .Analyze()
            .Findings;
        var finding = findings.Single();
        Assert.Equal(("SPOF7006", FindingLevel.Error), (finding.RuleId, finding.Level));
        Assert.Equal(
            "'db' has a standby, but needs a manual failover (about 15 min). If the primary fails, web cannot write. Enable automatic failover.",
            finding.Message
        );
    }

    [Fact]
    public void A_primary_without_failover_stays_a_single_point_of_failure()
    {
        var finding = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("db", 2, style: ReplicationStyle.PrimaryReplica, failover: FailoverKind.None)
            .AddDependency("web", "db")
            .AddEntryPoint("web")
            .Analyze()
            .Findings.Single();
        Assert.Equal("SPOF7001", finding.RuleId);
        Assert.StartsWith("'db' has no automatic failover. If the primary fails, web cannot write.", finding.Message);
    }

    [Fact]
    public void Development_targets_are_analyzed_marked_and_ranked_lower()
    {
        var judged = CreateShop();
        var development = CreateShop();
        development.Role = TargetRole.Development;
        var (a, b) = (judged.Analyze().Findings[0], development.Analyze().Findings[0]);
        Assert.Equal((TargetRole.Analyzed, TargetRole.Development), (a.TargetRole, b.TargetRole));
        Assert.Equal(a.Level, b.Level);
        Assert.True(b.Rank < a.Rank);
    }

    [Fact]
    public void The_fingerprint_ignores_lines_counts_and_messages()
    {
        var one = CreateShop().Analyze().Findings.Single(f => f.NodeId == "orders-db");
        var other = CreateShop()
            .AddComponent("late")
            .AddDependency("late", "orders")
            .AddEntryPoint("late")
            .Analyze()
            .Findings.Single(f => f.NodeId == "orders-db");
        Assert.NotEqual(one.Message, other.Message);
        Assert.Equal(one.Fingerprint, other.Fingerprint);
        Assert.Matches("^[0-9a-f]{16}$", one.Fingerprint);
    }

    [Fact]
    public void A_published_fingerprint_never_changes() =>
        Assert.Equal("b966767fdb30fbf5", CreateShop().Analyze().Findings.Single(f => f.NodeId == "orders-db").Fingerprint);

    [Fact]
    public void Findings_come_in_the_order_of_their_rank()
    {
        var findings = CreateShop().AddComponent("late").AddEntryPoint("late", 3).Analyze().Findings;
        Assert.Equal(findings.Select(f => f.Rank).OrderDescending(), findings.Select(f => f.Rank));
        Assert.Equal("orders-db", findings[0].NodeId);
        Assert.All(findings, f => Assert.InRange(f.Rank, 0, 100));
    }

    [Fact]
    public void A_warning_about_tier_0_ranks_above_an_error_about_tier_1()
    {
        var findings = new SystemBuilder()
            .AddComponent("small", 3)
            .AddComponent("one")
            .AddDependency("small", "one")
            .AddEntryPoint("small", 1)
            .AddComponent("a", 3)
            .AddComponent("two")
            .AddDependency("a", "two", basis: PremiseBasis.Guessed)
            .AddEntryPoint("a", 0, name: "a1")
            .AddEntryPoint("a", 0, name: "a2")
            .AddEntryPoint("a", 0, name: "a3")
            .Analyze()
            .Findings;
        Assert.Equal([FindingLevel.Warning, FindingLevel.Error], findings.Select(f => f.Level));
    }

    [Fact]
    public void A_message_names_three_services_and_counts_the_rest()
    {
        var system = new SystemBuilder().AddComponent("db");
        for (var i = 0; i < 7; i++)
        {
            system.AddComponent($"web{i}", 3).AddDependency($"web{i}", "db").AddEntryPoint($"web{i}");
        }

        Assert.Equal(
            "'db' runs 1 instance. If it fails, web0, web1, web2 and 4 more are down. Run two instances on different hosts.",
            system.Analyze().Findings.Single().Message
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
            Enum.GetValues<ComponentKind>().Where(kind => Fixes.GetSingleInstanceFix(kind) == Fixes.RunTwoInstances)
        );
    }

    private static SystemBuilder CreateShop() =>
        new SystemBuilder()
            .AddComponent("checkout", 3)
            .AddComponent("orders", 3)
            .AddComponent("catalogue", 3)
            .AddComponent("orders-db", kind: ComponentKind.Database)
            .AddDependency("checkout", "orders")
            .AddDependency("orders", "orders-db")
            .AddEntryPoint("checkout", 0)
            .AddEntryPoint("orders")
            .AddEntryPoint("catalogue");
}
