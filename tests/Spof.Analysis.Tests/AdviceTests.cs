using Spof.Analysis.Advising;
using Spof.Model;
using static Spof.Analysis.Tests.Availability.PublishedAnswerTests;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

public sealed class AdviceTests
{
    private static SystemBuilder Shop(int tier = 0) =>
        new SystemBuilder()
            .Component("web", 3)
            .Component(Stated(Made("api"), 99.5))
            .Component(Stated(Made("db") with { Kind = ComponentKind.Database }, 99.5))
            .ThirdParty("pay.example.com")
            .Needs("web", "api")
            .Needs("api", "db")
            .Needs("api", "host:pay.example.com")
            .Entry("web", tier);

    private static Advice[] Of(SystemBuilder system) => [.. system.Analyse().Targets[0].Advice];

    private static Advice Named(SystemBuilder system, string id) => Of(system).Single(a => a.Id == id);

    [Fact]
    public void Each_single_point_of_failure_gets_the_fixes_of_its_kind() =>
        Assert.Equal(
            ["fallback:pay.example.com", "replica:api", "second-provider:pay.example.com", "standby:db"],
            Of(Shop(tier: 1)).Select(a => a.Id).Order()
        );

    [Fact]
    public void A_fix_that_raises_a_new_warning_is_not_advised()
    {
        // Two providers are a double failure, and SPOF7002 is a warning only for tier 0.
        Assert.Contains(Of(Shop(tier: 1)), a => a.Kind == FixKind.SecondProvider);
        Assert.DoesNotContain(Of(Shop(tier: 0)), a => a.Kind == FixKind.SecondProvider);
    }

    [Fact]
    public void A_standby_removes_the_store_and_leaves_the_pair_of_both_copies()
    {
        var effect = Named(Shop(), "standby:db").Effect;
        Assert.Equal(["db"], effect.Removes);
        Assert.Equal(["db", "db"], Assert.Single(effect.LeavesPairs));
    }

    [Fact]
    public void A_fallback_leaves_nothing_and_a_second_provider_a_pair()
    {
        Assert.Empty(Named(Shop(), "fallback:pay.example.com").Effect.LeavesPairs);
        Assert.Equal(
            ["pay.example.com", "a second provider for pay.example.com"],
            Assert.Single(Named(Shop(tier: 1), "second-provider:pay.example.com").Effect.LeavesPairs)
        );
    }

    [Theory]
    [InlineData(ComponentKind.Database, false, "Add a persistent volume, then ")]
    [InlineData(ComponentKind.Broker, false, "Add a persistent volume, then ")]
    [InlineData(ComponentKind.Database, true, "Add a standby")]
    [InlineData(ComponentKind.Database, null, "Add a standby")]
    [InlineData(ComponentKind.Cache, false, "Add a replica with automatic failover and persistence")]
    public void A_store_whose_data_ends_with_its_instance_needs_a_volume_first(ComponentKind kind, bool? hasVolume, string text)
    {
        var db = Made("db") with { Kind = kind, HasLastingVolume = hasVolume };
        var system = new SystemBuilder().Component("web", 2).Component(db).Needs("web", "db").Entry("web");
        Assert.StartsWith(
            text,
            Of(system).First(a => a.Kind is FixKind.Standby or FixKind.Quorum).Text,
            StringComparison.Ordinal
        );
        system.Role = TargetRole.Development;
        Assert.Equal(
            text.StartsWith("Add a persistent volume", StringComparison.Ordinal),
            system.Analyse().Findings[0].Fix.StartsWith("Add a persistent volume", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void What_a_change_wins_is_the_downtime_that_the_lost_part_caused()
    {
        // One of three parts in series with 99.5 % each becomes nearly perfect: about 0.5 % of a year is won.
        var gain = Named(Shop(), "replica:api").Effect.Gains.Single(g => g.Mode == Mode.Read);
        Assert.InRange(
            gain.MinutesPerYear,
            0.0045 * EntryPointAvailability.MinutesInYear,
            0.005 * EntryPointAvailability.MinutesInYear
        );
    }

    [Fact]
    public void Nothing_is_advised_where_no_single_loss_stops_an_entry_point() =>
        Assert.Empty(Of(new SystemBuilder().Component("web", 2).Entry("web")));

    [Fact]
    public void A_target_that_is_not_judged_gets_no_advice()
    {
        var system = Shop();
        system.Role = TargetRole.Development;
        Assert.Empty(Of(system));
    }

    [Fact]
    public void What_keeps_more_critical_entry_points_running_comes_before_what_wins_more_time()
    {
        // A provider is down for hours a year and a gateway for minutes, but everything stops with the gateway.
        var system = new SystemBuilder()
            .Component("gateway", kind: ComponentKind.Gateway)
            .ThirdParty("pay.example.com")
            .Component(Route("shop"))
            .Component(Route("search"))
            .Component(Route("jobs"))
            .Needs("shop", "gateway")
            .Needs("shop", "host:pay.example.com")
            .Needs("search", "gateway")
            .Needs("jobs", "gateway")
            .Entry("search", 1)
            .Entry("shop", 0)
            .Entry("jobs", 3);
        var advice = Of(system);
        Assert.Equal(["replica:gateway", "fallback:pay.example.com"], advice.Select(a => a.Id));
        Assert.Equal(["entry:shop", "entry:search", "entry:jobs"], advice[0].Keeps);
        Assert.Equal(["entry:shop"], advice[1].Keeps);
        Assert.True(advice[0].Effect.WorthForCost < advice[1].Effect.WorthForCost);
    }

    [Theory]
    [InlineData(2, "replica:gateway")]
    [InlineData(3, "fallback:pay.example.com")]
    public void Fixes_of_warnings_follow_their_rank_and_fixes_of_notes_their_benefit_for_the_cost(int tier, string first)
    {
        var system = new SystemBuilder()
            .Component("gateway", kind: ComponentKind.Gateway)
            .ThirdParty("pay.example.com")
            .Component(Route("shop"))
            .Needs("shop", "gateway")
            .Needs("shop", "host:pay.example.com")
            .Entry("shop", tier);
        Assert.Equal(first, Of(system)[0].Id);
    }

    [Fact]
    public void The_first_change_of_a_scan_is_the_first_one_of_all_changes()
    {
        var assessment = Shop().Analyse();
        var (advice, _) = SystemAnalyzer.Advise(
            assessment,
            "k8s",
            PriceList.Default,
            null,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(("k8s", advice[0].Id), (assessment.FirstAdvice!.Value.TargetId, assessment.FirstAdvice.Value.Advice.Id));
        Assert.Null(new SystemBuilder().Component("web", 2).Entry("web").Analyse().FirstAdvice);
    }

    [Fact]
    public void A_finding_says_what_to_do_in_the_words_of_its_advice()
    {
        var assessment = Shop().Analyse();
        var advice = assessment.Targets[0].Advice.ToDictionary(a => a.Id);
        Assert.All(assessment.Findings.Where(f => f.Advice is not null), f =>
            Assert.Equal($"{advice[f.Advice!].Text} {advice[f.Advice!].Caution}", f.Fix)
        );
        Assert.Equal(3, assessment.Findings.Count(f => f.Advice is not null));
    }

    [Theory]
    [InlineData(ComponentKind.Workload, false)]
    [InlineData(ComponentKind.Database, true)]
    public void A_service_whose_address_alone_is_known_is_not_doubled(ComponentKind kind, bool isAdvised)
    {
        var address = new Evidence(
            EvidenceLayer.Config,
            new SourcePosition("deploy/web.yaml", 9),
            "env OTHER_ADDR",
            Certainty.Inferred
        );
        var system = new SystemBuilder()
            .Component("web", 2)
            .Component("other", kind: kind)
            .Depends(
                new Dependency
                {
                    From = "web",
                    Targets = ["other"],
                    Strength = Strength.Hard,
                    Evidence = [address],
                }
            )
            .Entry("web");
        var answer = system.Analyse().Targets[0];
        Assert.Equal(isAdvised, !answer.Advice.IsEmpty);
        Assert.Equal(isAdvised, answer.LeftOut.IsEmpty);
        Assert.Equal(
            isAdvised,
            !system
                .Analyse()
                .Findings.Single()
                .Fix.StartsWith(Analysis.Findings.Fixes.UnconfirmedDependency.Change, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void What_only_such_a_service_needs_is_not_doubled_either()
    {
        var address = new Evidence(
            EvidenceLayer.Config,
            new SourcePosition("deploy/web.yaml", 9),
            "env OTHER_ADDR",
            Certainty.Inferred
        );
        var system = new SystemBuilder()
            .Component("web", 2)
            .Component("other", 2)
            .Component("db", kind: ComponentKind.Database)
            .Component("api", 2)
            .Depends(
                new Dependency
                {
                    From = "web",
                    Targets = ["other"],
                    Strength = Strength.Hard,
                    Evidence = [address],
                }
            )
            .Needs("other", "db")
            .Entry("web");
        Assert.Empty(Of(system));
        Assert.Equal(["standby:db"], Of(system.Needs("web", "api").Needs("api", "db")).Select(a => a.Id));
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(ComponentKind.Broker, false)]
    [InlineData(ComponentKind.Database, true)]
    [InlineData(ComponentKind.Workload, true)]
    public void Callers_go_on_without_a_cache_only_where_they_have_another_place_to_read_from(ComponentKind? other, bool mayGoOn)
    {
        var system = new SystemBuilder()
            .Component("web", 2)
            .Component("redis", kind: ComponentKind.Cache)
            .Needs("web", "redis")
            .Entry("web");
        if (other is { } kind)
        {
            system.Component("other", 3, kind: kind, style: ReplicationStyle.Quorum).Needs("web", "other");
        }

        Assert.Equal(mayGoOn, Of(system).Any(a => a.Id == "fallback:redis"));
        Assert.Contains(Of(system), a => a.Id == "standby:redis");
    }

    [Fact]
    public void Code_that_keeps_state_is_named_before_a_second_instance_is_advised()
    {
        var system = new SystemBuilder().Component(Made("api") with { Projects = ["code:Api"] }).Entry("api");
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
        var advice = Named(system, "replica:api");
        Assert.StartsWith("Move Carts._all to a shared store, then run two", advice.Text, StringComparison.Ordinal);
        Assert.Equal(PriceList.Default.Instance + PriceList.Default.Change, advice.Effect.Cost);
    }

    [Fact]
    public void Everything_in_one_zone_is_spread_with_what_that_needs()
    {
        var system = new SystemBuilder()
            .Domain(DomainKind.Zone, "a")
            .Component("web", 2, placements: In(DomainKind.Zone, ("a", 2)))
            .Component("db", kind: ComponentKind.Database, placements: In(DomainKind.Zone, ("a", 1)))
            .Needs("web", "db")
            .Entry("web");
        var effect = Named(system, "spread:a").Effect;
        Assert.Equal(["db", "domain:zone/a"], effect.Removes);
        Assert.Equal(PriceList.Default.Store + PriceList.Default.Change, effect.Cost);
    }

    [Fact]
    public void A_finding_names_the_best_change_that_removes_it()
    {
        var findings = Shop().Analyse().Findings.ToDictionary(f => f.NodeId, f => f.Advice);
        Assert.Equal(
            ("replica:api", "standby:db", "fallback:pay.example.com"),
            (findings["api"], findings["db"], findings["host:pay.example.com"])
        );
    }

    [Fact]
    public void What_a_scan_has_tried_out_is_not_tried_again()
    {
        var assessment = Shop().Analyse();
        var answer = assessment.Targets[0];
        var marked = answer with { Advice = [.. answer.Advice.Select(a => a with { Effect = a.Effect with { Worth = 4711 } })] };
        var (advice, _) = SystemAnalyzer.Advise(
            assessment with
            {
                Targets = [marked],
            },
            "k8s",
            new PriceList { Store = 7 },
            null,
            TestContext.Current.CancellationToken
        );
        Assert.All(advice, a => Assert.Equal(4711, a.Effect.Worth));
        Assert.Equal(7, advice.Single(a => a.Id == "standby:db").Effect.Cost);
    }

    [Fact]
    public void Of_a_large_target_a_scan_says_that_changes_are_left_out_and_advise_tries_them()
    {
        var assessment = SystemAnalyzer.Analyse(
            Shop().Build(),
            new AnalysisOptions { MostComponentsForAdvice = 3 },
            TestContext.Current.CancellationToken
        );
        var answer = assessment.Targets[0];
        Assert.Empty(answer.Advice);
        Assert.Equal(
            new LeftOut(
                AnswerPart.Advice,
                "Advice is skipped, because the target has more than 3 components (4). Run 'spof advise'."
            ),
            Assert.Single(answer.LeftOut)
        );
        Assert.NotNull(answer.Availability);
        Assert.NotEmpty(
            SystemAnalyzer.Advise(assessment, "k8s", PriceList.Default, null, TestContext.Current.CancellationToken).Advice
        );
        Assert.Empty(Shop().Analyse().Targets[0].LeftOut);
    }

    [Fact]
    public void Single_points_of_failure_without_a_try_are_counted()
    {
        var system = new SystemBuilder().Component("web", 3).Entry("web");
        for (var i = 0; i < 30; i++)
        {
            system.Component($"s{i}").Needs("web", $"s{i}");
        }

        Assert.EndsWith("and omits 5 more.", Assert.Single(system.Analyse().Targets[0].LeftOut).Text);
    }

    [Theory]
    [InlineData(0.5, "")]
    [InlineData(1, "replica:api")]
    [InlineData(2, "replica:api fallback:pay.example.com")]
    [InlineData(5, "replica:api standby:db fallback:pay.example.com")]
    public void A_plan_takes_what_is_worth_most_for_its_price_and_keeps_to_the_budget(double budget, string chosen)
    {
        var (_, plan) = SystemAnalyzer.Advise(
            Shop().Analyse(),
            "k8s",
            PriceList.Default,
            budget,
            TestContext.Current.CancellationToken
        );
        Assert.Equal(chosen, string.Join(' ', plan!.Chosen));
        Assert.True(plan.Effect.Cost <= budget);
    }

    [Fact]
    public void A_price_of_a_node_counts_more_than_that_of_its_kind()
    {
        var prices = new PriceList
        {
            Unit = "EUR",
            Store = 100,
            Nodes = new Dictionary<string, double> { ["db"] = 310 },
        };
        var (advice, _) = SystemAnalyzer.Advise(Shop().Analyse(), "k8s", prices, null, TestContext.Current.CancellationToken);
        Assert.Equal(310, advice.Single(a => a.Id == "standby:db").Effect.Cost);
    }

    [Theory]
    [InlineData("standby:db", "db")]
    [InlineData("replica:api", "api")]
    [InlineData("second-provider:pay.example.com", "host:pay.example.com")]
    public void With_the_fix_made_the_loss_of_what_is_there_today_stops_nothing(string fix, string lost)
    {
        var system = Shop().Build();
        Assert.Equal(["entry:web"], WhatIf.Lose(system, "k8s", [lost]).Stops);
        Assert.Empty(WhatIf.Lose(system, "k8s", [lost], [fix]).Stops);
    }

    [Fact]
    public void A_fix_does_not_help_against_another_loss() =>
        Assert.Equal(["entry:web"], WhatIf.Lose(Shop().Build(), "k8s", ["api"], ["standby:db"]).Stops);

    [Fact]
    public void An_unknown_fix_is_no_fix() =>
        Assert.Throws<ArgumentException>(() => WhatIf.Lose(Shop().Build(), "k8s", ["db"], ["replica:nothing"]));
}
