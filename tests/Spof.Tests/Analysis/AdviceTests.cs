using Spof.Analysis.Recommendations;
using Spof.Model;
using static Spof.Analysis.Tests.Availability.PublishedAnswerTests;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

public sealed class AdviceTests
{
    private static SystemBuilder CreateShop(int tier = 0) =>
        new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent(WithAvailability(CreateComponent("api"), 99.5))
            .AddComponent(WithAvailability(CreateComponent("db") with { Kind = ComponentKind.Database }, 99.5))
            .AddThirdParty("pay.example.com")
            .AddDependency("web", "api")
            .AddDependency("api", "db")
            .AddDependency("api", "host:pay.example.com")
            .AddEntryPoint("web", tier);

    private static Advice[] GetAdvice(SystemBuilder system) => [.. system.Analyze().Targets[0].Advice];

    private static Advice FindAdvice(SystemBuilder system, string id) => GetAdvice(system).Single(a => a.Id == id);

    [Fact]
    public void Each_single_point_of_failure_gets_the_fixes_of_its_kind() =>
        Assert.Equal(
            ["fallback:pay.example.com", "replica:api", "second-provider:pay.example.com", "standby:db"],
            GetAdvice(CreateShop(tier: 1)).Select(a => a.Id).Order()
        );

    [Fact]
    public void A_standby_turns_a_single_store_into_a_double_failure()
    {
        var effect = FindAdvice(CreateShop(), "standby:db").Effect;
        Assert.Equal(["db"], effect.Removes);
        Assert.Equal(["db", "db"], Assert.Single(effect.RemainingDoubleFailures));
    }

    [Fact]
    public void A_fallback_leaves_no_cut_set_and_a_second_provider_leaves_a_double_failure()
    {
        Assert.Empty(FindAdvice(CreateShop(), "fallback:pay.example.com").Effect.RemainingDoubleFailures);
        Assert.Equal(
            ["pay.example.com", "a second provider for pay.example.com"],
            Assert.Single(FindAdvice(CreateShop(tier: 1), "second-provider:pay.example.com").Effect.RemainingDoubleFailures)
        );
    }

    [Theory]
    [InlineData(ComponentKind.Database, false, "Add a persistent volume, then ")]
    [InlineData(ComponentKind.Broker, false, "Add a persistent volume, then ")]
    [InlineData(ComponentKind.Database, true, "Add a standby")]
    [InlineData(ComponentKind.Database, null, "Add a standby")]
    [InlineData(ComponentKind.Cache, false, "Add a replica with automatic failover and persistence")]
    public void A_store_with_ephemeral_data_needs_a_volume_first(ComponentKind kind, bool? hasVolume, string text)
    {
        var db = CreateComponent("db") with { Kind = kind, HasPersistentVolume = hasVolume };
        var system = new SystemBuilder().AddComponent("web", 2).AddComponent(db).AddDependency("web", "db").AddEntryPoint("web");
        Assert.StartsWith(
            text,
            GetAdvice(system).First(a => a.Kind is FixKind.Standby or FixKind.Quorum).Text,
            StringComparison.Ordinal
        );
        system.Role = TargetRole.Development;
        Assert.Equal(
            text.StartsWith("Add a persistent volume", StringComparison.Ordinal),
            system.Analyze().Findings[0].Fix.StartsWith("Add a persistent volume", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void The_benefit_of_a_change_is_the_downtime_that_the_component_caused()
    {
        // One of three components in series, each at 99.5%, becomes nearly perfect, which saves about 0.5% of a year.
        var gain = FindAdvice(CreateShop(), "replica:api").Effect.Gains.Single(g => g.Mode == OperationMode.Read);
        Assert.InRange(
            gain.MinutesPerYear,
            0.0045 * EntryPointAvailability.MinutesInYear,
            0.005 * EntryPointAvailability.MinutesInYear
        );
    }

    [Fact]
    public void There_is_no_advice_without_a_single_point_of_failure() =>
        Assert.Empty(GetAdvice(new SystemBuilder().AddComponent("web", 2).AddEntryPoint("web")));

    [Fact]
    public void A_target_that_is_not_analyzed_gets_no_advice()
    {
        var system = CreateShop();
        system.Role = TargetRole.Development;
        Assert.Empty(GetAdvice(system));
    }

    [Fact]
    public void Advice_is_ranked_by_critical_entry_points_before_saved_downtime()
    {
        // A provider is down for hours a year and a gateway for minutes, but every entry point requires the gateway.
        var system = new SystemBuilder()
            .AddComponent("gateway", kind: ComponentKind.Gateway)
            .AddThirdParty("pay.example.com")
            .AddComponent(CreateRoute("shop"))
            .AddComponent(CreateRoute("search"))
            .AddComponent(CreateRoute("jobs"))
            .AddDependency("shop", "gateway")
            .AddDependency("shop", "host:pay.example.com")
            .AddDependency("search", "gateway")
            .AddDependency("jobs", "gateway")
            .AddEntryPoint("search", 1)
            .AddEntryPoint("shop", 0)
            .AddEntryPoint("jobs", 3);
        var advice = GetAdvice(system);
        Assert.Equal(
            ["replica:gateway", "fallback:pay.example.com", "second-provider:pay.example.com"],
            advice.Select(a => a.Id)
        );
        Assert.Equal(["entry:shop", "entry:search", "entry:jobs"], advice[0].Keeps);
        Assert.Equal(["entry:shop"], advice[1].Keeps);
        Assert.True(advice[0].Effect.BenefitPerCost < advice[1].Effect.BenefitPerCost);
    }

    [Theory]
    [InlineData(2, "replica:gateway")]
    [InlineData(3, "fallback:pay.example.com")]
    public void Fixes_of_warnings_are_ordered_by_rank_and_fixes_of_notes_by_benefit_per_cost(int tier, string first)
    {
        var system = new SystemBuilder()
            .AddComponent("gateway", kind: ComponentKind.Gateway)
            .AddThirdParty("pay.example.com")
            .AddComponent(CreateRoute("shop"))
            .AddDependency("shop", "gateway")
            .AddDependency("shop", "host:pay.example.com")
            .AddEntryPoint("shop", tier);
        Assert.Equal(first, GetAdvice(system)[0].Id);
    }

    [Fact]
    public void A_scan_recommends_the_same_first_change_as_the_full_advice()
    {
        var assessment = CreateShop().Analyze();
        var (advice, _) = SystemAnalyzer.RecommendFixes(
            assessment,
            "k8s",
            PriceList.Default,
            null,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(advice[0].Id, assessment.Targets[0].Advice[0].Id);
    }

    [Fact]
    public void A_finding_uses_the_text_of_its_advice()
    {
        var assessment = CreateShop().Analyze();
        var advice = assessment.Targets[0].Advice.ToDictionary(a => a.Id);
        Assert.All(assessment.Findings.Where(f => f.Advice is not null), f =>
            Assert.Equal($"{advice[f.Advice!].Text} {advice[f.Advice!].Caution}", f.Fix)
        );
        Assert.Equal(3, assessment.Findings.Count(f => f.Advice is not null));
    }

    [Theory]
    [InlineData(ComponentKind.Workload, false)]
    [InlineData(ComponentKind.Database, true)]
    public void No_replica_is_recommended_for_a_service_known_only_by_its_address(ComponentKind kind, bool isAdvised)
    {
        var address = new Evidence(
            EvidenceLayer.Config,
            new SourcePosition("deploy/web.yaml", 9),
            "env OTHER_ADDR",
            PremiseBasis.Guessed
        );
        var system = new SystemBuilder()
            .AddComponent("web", 2)
            .AddComponent("other", kind: kind)
            .AddDependencyRecord(
                new Dependency
                {
                    From = "web",
                    Targets = ["other"],
                    Strength = DependencyStrength.Hard,
                    Evidence = [address],
                }
            )
            .AddEntryPoint("web");
        var answer = system.Analyze().Targets[0];
        Assert.Equal(isAdvised, !answer.Advice.IsEmpty);
        Assert.Equal(isAdvised, answer.SkippedAnalyses.IsEmpty);
        Assert.Equal(
            isAdvised,
            !system
                .Analyze()
                .Findings.Single()
                .Fix.StartsWith(Analysis.Findings.Fixes.ConfirmDependency.Change, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void No_replica_is_recommended_for_dependencies_of_a_service_known_only_by_its_address()
    {
        var address = new Evidence(
            EvidenceLayer.Config,
            new SourcePosition("deploy/web.yaml", 9),
            "env OTHER_ADDR",
            PremiseBasis.Guessed
        );
        var system = new SystemBuilder()
            .AddComponent("web", 2)
            .AddComponent("other", 2)
            .AddComponent("db", kind: ComponentKind.Database)
            .AddComponent("api", 2)
            .AddDependencyRecord(
                new Dependency
                {
                    From = "web",
                    Targets = ["other"],
                    Strength = DependencyStrength.Hard,
                    Evidence = [address],
                }
            )
            .AddDependency("other", "db")
            .AddEntryPoint("web");
        Assert.Empty(GetAdvice(system));
        Assert.Equal(["standby:db"], GetAdvice(system.AddDependency("web", "api").AddDependency("api", "db")).Select(a => a.Id));
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(ComponentKind.Broker, false)]
    [InlineData(ComponentKind.Database, true)]
    [InlineData(ComponentKind.Workload, true)]
    public void A_cache_fallback_is_recommended_only_if_callers_have_another_data_source(ComponentKind? other, bool mayGoOn)
    {
        var system = new SystemBuilder()
            .AddComponent("web", 2)
            .AddComponent("redis", kind: ComponentKind.Cache)
            .AddDependency("web", "redis")
            .AddEntryPoint("web");
        if (other is { } kind)
        {
            system.AddComponent("other", 3, kind: kind, style: ReplicationStyle.Quorum).AddDependency("web", "other");
        }

        Assert.Equal(mayGoOn, GetAdvice(system).Any(a => a.Id == "fallback:redis"));
        Assert.Contains(GetAdvice(system), a => a.Id == "standby:redis");
    }

    [Fact]
    public void In_process_state_is_reported_before_a_second_instance_is_recommended()
    {
        var system = new SystemBuilder()
            .AddComponent(CreateComponent("api") with { Projects = ["code:Api"] })
            .AddEntryPoint("api");
        system.Projects.Add(
            new CodeProject
            {
                Id = "code:Api",
                AssemblyName = "Api",
                RootNamespace = "Api",
                Path = "Api.csproj",
                State =
                [
                    new StateHolder(
                        "code:Api/Carts",
                        "Carts._all",
                        "carts",
                        true,
                        [new Evidence(EvidenceLayer.Code, new SourcePosition("Carts.cs", 1), "_all")]
                    ),
                ],
            }
        );
        var advice = FindAdvice(system, "replica:api");
        Assert.StartsWith("Move Carts._all to a shared store, then run two", advice.Text, StringComparison.Ordinal);
        Assert.Equal(PriceList.Default.InstancePrice + PriceList.Default.ChangePrice, advice.Effect.Cost);
    }

    [Fact]
    public void Advice_to_spread_a_single_zone_system_includes_its_prerequisites()
    {
        var system = new SystemBuilder()
            .AddDomain(FailureDomainKind.Zone, "a")
            .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Zone, ("a", 2)))
            .AddComponent("db", kind: ComponentKind.Database, placements: CreatePlacement(FailureDomainKind.Zone, ("a", 1)))
            .AddDependency("web", "db")
            .AddEntryPoint("web");
        var effect = FindAdvice(system, "spread:a").Effect;
        Assert.Equal(["db", "domain:zone/a"], effect.Removes);
        Assert.Equal(PriceList.Default.StoreReplicaPrice + PriceList.Default.ChangePrice, effect.Cost);
    }

    [Fact]
    public void A_finding_names_the_best_change_that_removes_it()
    {
        var findings = CreateShop().Analyze().Findings.ToDictionary(f => f.NodeId, f => f.Advice);
        Assert.Equal(
            ("replica:api", "standby:db", "fallback:pay.example.com"),
            (findings["api"], findings["db"], findings["host:pay.example.com"])
        );
    }

    [Fact]
    public void Changes_that_a_scan_has_simulated_are_not_simulated_again()
    {
        var assessment = CreateShop().Analyze();
        var answer = assessment.Targets[0];
        var marked = answer with { Advice = [.. answer.Advice.Select(a => a with { Effect = a.Effect with { Worth = 4711 } })] };
        var (advice, _) = SystemAnalyzer.RecommendFixes(
            assessment with
            {
                Targets = [marked],
            },
            "k8s",
            new PriceList { StoreReplicaPrice = 7 },
            null,
            TestContext.Current.CancellationToken
        );
        Assert.All(advice, a => Assert.Equal(4711, a.Effect.Worth));
        Assert.Equal(7, advice.Single(a => a.Id == "standby:db").Effect.Cost);
    }

    [Fact]
    public void A_scan_skips_advice_for_a_large_target_and_the_advise_command_computes_it()
    {
        var assessment = SystemAnalyzer.Analyze(
            CreateShop().Build(),
            new AnalysisOptions { MaxComponentsForAdvice = 3 },
            TestContext.Current.CancellationToken
        );
        var answer = assessment.Targets[0];
        Assert.Empty(answer.Advice);
        Assert.Equal(
            new SkippedAnalysis(
                AnalysisSection.Advice,
                "Advice is skipped, because the target has more than 3 components (4). Run 'spof advise'."
            ),
            Assert.Single(answer.SkippedAnalyses)
        );
        Assert.NotNull(answer.Availability);
        Assert.NotEmpty(
            SystemAnalyzer
                .RecommendFixes(assessment, "k8s", PriceList.Default, null, TestContext.Current.CancellationToken)
                .Advice
        );
        Assert.Empty(CreateShop().Analyze().Targets[0].SkippedAnalyses);
    }

    [Fact]
    public void Single_points_of_failure_without_a_simulated_fix_are_counted()
    {
        var system = new SystemBuilder().AddComponent("web", 3).AddEntryPoint("web");
        for (var i = 0; i < 30; i++)
        {
            system.AddComponent($"s{i}").AddDependency("web", $"s{i}");
        }

        Assert.EndsWith("and omits 5 more.", Assert.Single(system.Analyze().Targets[0].SkippedAnalyses).Text);
    }

    [Theory]
    [InlineData(0.5, "")]
    [InlineData(1, "replica:api")]
    [InlineData(2, "replica:api fallback:pay.example.com")]
    [InlineData(5, "replica:api standby:db fallback:pay.example.com")]
    public void A_plan_selects_the_best_benefit_per_price_within_the_budget(double budget, string chosen)
    {
        var (_, plan) = SystemAnalyzer.RecommendFixes(
            CreateShop().Analyze(),
            "k8s",
            PriceList.Default,
            budget,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(chosen, string.Join(' ', plan!.Chosen));
        Assert.True(plan.Effect.Cost <= budget);
    }

    [Fact]
    public void The_price_of_a_node_overrides_the_price_of_its_kind()
    {
        var prices = new PriceList
        {
            Unit = "EUR",
            StoreReplicaPrice = 100,
            InstancePricesByComponent = new Dictionary<string, double> { ["db"] = 310 },
        };
        var (advice, _) = SystemAnalyzer.RecommendFixes(
            CreateShop().Analyze(),
            "k8s",
            prices,
            null,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(310, advice.Single(a => a.Id == "standby:db").Effect.Cost);
    }

    [Theory]
    [InlineData("standby:db", "db")]
    [InlineData("replica:api", "api")]
    [InlineData("second-provider:pay.example.com", "host:pay.example.com")]
    public void After_a_fix_the_failure_of_the_existing_instances_causes_no_outage(string fix, string lost)
    {
        var system = CreateShop().Build();
        Assert.Equal(["entry:web"], FailureSimulator.SimulateFailure(system, "k8s", [lost]).DownEntryPointIds);
        Assert.Empty(FailureSimulator.SimulateFailure(system, "k8s", [lost], [fix]).DownEntryPointIds);
    }

    [Fact]
    public void A_fix_does_not_help_against_another_failure() =>
        Assert.Equal(
            ["entry:web"],
            FailureSimulator.SimulateFailure(CreateShop().Build(), "k8s", ["api"], ["standby:db"]).DownEntryPointIds
        );

    [Fact]
    public void An_unknown_fix_is_not_accepted() =>
        Assert.Throws<ArgumentException>(() =>
            FailureSimulator.SimulateFailure(CreateShop().Build(), "k8s", ["db"], ["replica:nothing"])
        );
}
