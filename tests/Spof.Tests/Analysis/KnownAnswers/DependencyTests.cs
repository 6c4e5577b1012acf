using Spof.Model;

namespace Spof.Analysis.Tests.KnownAnswers;

public sealed class DependencyTests
{
    [Fact]
    public void A_hard_dependency_propagates_a_failure_through_any_number_of_hops() =>
        Assert.Equal(
            ["api", "db", "web"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("api")
                .AddComponent("db")
                .AddDependency("web", "api")
                .AddDependency("api", "db")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void A_component_without_dependents_causes_no_outage() =>
        Assert.Equal(["web"], new SystemBuilder().AddComponent("web").AddComponent("db").AddEntryPoint("web").GetCutSets());

    [Fact]
    public void A_soft_dependency_causes_no_outage() =>
        Assert.Equal(
            ["web"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("cache")
                .AddDependency("web", "cache", DependencyStrength.Soft)
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void A_dependency_of_unknown_strength_may_take_down_its_caller()
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddComponent("cache")
            .AddDependency("web", "cache", DependencyStrength.Unknown)
            .AddEntryPoint("web");
        Assert.Equal(["cache?", "web"], system.GetCutSets());
        var possible = system.Analyze().Targets[0].EntryPoints[0].CutSets.Single(c => c.Verdict == OutageCertainty.Possible);
        Assert.Equal("strength of the dependency of 'web' on 'cache'", Assert.Single(possible.Unknowns).What);
    }

    [Fact]
    public void A_certain_path_takes_precedence_over_a_possible_one() =>
        Assert.Equal(
            ["api", "db", "web"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("api")
                .AddComponent("db")
                .AddDependency("web", "db", DependencyStrength.Unknown)
                .AddDependency("web", "api")
                .AddDependency("api", "db")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void One_of_two_alternatives_is_enough() =>
        Assert.Equal(
            ["web", "a + b"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("a")
                .AddComponent("b")
                .AddAlternatives(1, "web", "a", "b")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void A_two_of_three_dependency_fails_if_any_two_alternatives_fail() =>
        Assert.Equal(
            ["web", "a + b", "a + c", "b + c"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("a")
                .AddComponent("b")
                .AddComponent("c")
                .AddAlternatives(2, "web", "a", "b", "c")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void A_shared_dependency_of_both_alternatives_is_a_single_point_of_failure() =>
        Assert.Equal(
            ["db", "web", "a + b"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("a")
                .AddComponent("b")
                .AddComponent("db")
                .AddAlternatives(1, "web", "a", "b")
                .AddDependency("a", "db")
                .AddDependency("b", "db")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void A_target_outside_the_system_is_an_alternative_that_never_fails() =>
        Assert.Equal(
            ["web"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("a")
                .AddAlternatives(1, "web", "a", "host:elsewhere")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void An_alternative_is_found_by_its_alias() =>
        Assert.Equal(
            ["db", "web"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent(SystemBuilder.CreateComponent("db") with { Aliases = ["k8s:shop/Service/db"] })
                .AddDependency("web", "k8s:shop/Service/db")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void A_cycle_stays_up_while_none_of_its_components_fails() =>
        Assert.Equal(
            ["a", "b"],
            new SystemBuilder()
                .AddComponent("a")
                .AddComponent("b")
                .AddDependency("a", "b")
                .AddDependency("b", "a")
                .AddEntryPoint("a")
                .GetCutSets()
        );

    [Fact]
    public void A_cycle_through_alternatives_fails_only_from_an_outside_cause()
    {
        // a requires b or c, and b requires a. If only c fails, a and b stay up, because both are still running.
        Assert.Equal(
            ["a", "b + c"],
            new SystemBuilder()
                .AddComponent("a")
                .AddComponent("b")
                .AddComponent("c")
                .AddAlternatives(1, "a", "b", "c")
                .AddDependency("b", "a")
                .AddEntryPoint("a")
                .GetCutSets()
        );
    }

    [Fact]
    public void A_dependency_of_a_component_on_itself_has_no_effect() =>
        Assert.Equal(["a"], new SystemBuilder().AddComponent("a").AddDependency("a", "a").AddEntryPoint("a").GetCutSets());

    [Fact]
    public void Each_entry_point_has_its_own_cut_sets()
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddComponent("admin")
            .AddComponent("db")
            .AddDependency("admin", "db")
            .AddEntryPoint("web")
            .AddEntryPoint("admin");
        Assert.Equal(["web"], system.GetCutSets(entry: "web"));
        Assert.Equal(["admin", "db"], system.GetCutSets(entry: "admin"));
    }

    [Fact]
    public void An_entry_point_whose_component_is_missing_has_no_cut_sets() =>
        Assert.Empty(new SystemBuilder().AddComponent("web").AddEntryPoint("gone").GetCutSets());

    [Fact]
    public void A_maximum_order_of_one_omits_double_failures()
    {
        var answer = new SystemBuilder()
            .AddComponent("web", 2)
            .AddComponent("db")
            .AddDependency("web", "db")
            .AddEntryPoint("web")
            .Analyze(maxOrder: 1);
        Assert.Equal([1], answer.Targets[0].EntryPoints[0].CutSets.Select(c => c.Order));
    }

    [Fact]
    public void The_witness_runs_from_the_failed_component_to_the_entry_point()
    {
        var cut = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("api", 3)
            .AddComponent("db")
            .AddDependency("web", "api")
            .AddDependency("api", "db")
            .AddEntryPoint("web")
            .Analyze()
            .Targets[0]
            .EntryPoints[0]
            .CutSets.Single();
        Assert.Equal(["db", "api", "web"], cut.Witness);
    }

    [Fact]
    public void Background_work_counts_for_a_consumer_and_not_for_requests()
    {
        Assert.Equal(["web"], Of(EntryPointKind.Ingress));
        Assert.Equal(["db", "web"], Of(EntryPointKind.Consumer));
        Assert.Equal(["db?", "web"], Of(EntryPointKind.Declared));

        static string[] Of(EntryPointKind kind) =>
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("db")
                .AddDependency("web", "db", phase: UsagePhases.Background)
                .AddEntryPoint("web", kind: kind)
                .GetCutSets();
    }

    [Fact]
    public void A_startup_dependency_counts_only_for_startup()
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddComponent("cache")
            .AddDependency("web", "cache", phase: UsagePhases.Startup)
            .AddEntryPoint("web");
        Assert.Equal(["web"], system.GetCutSets());
        Assert.Equal(["web"], system.GetCutSets(OperationMode.Write));
        Assert.Equal(["cache"], system.GetCutSets(OperationMode.Start));
    }

    [Fact]
    public void A_startup_dependency_of_a_required_component_prevents_the_entry_point_from_starting() =>
        Assert.Equal(
            ["vault"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("api")
                .AddComponent("vault")
                .AddDependency("web", "api")
                .AddDependency("api", "vault", phase: UsagePhases.Startup)
                .AddEntryPoint("web")
                .GetCutSets(OperationMode.Start)
        );

    [Theory]
    [InlineData(69, "cache", "db", "web")]
    [InlineData(68, "db", "web")]
    [InlineData(67, "web", "cache + db")]
    [InlineData(66, "web")]
    public void Shared_dependencies_of_more_than_64_alternatives_are_counted_exactly(int needed, params string[] expected)
    {
        string[] shards = [.. Enumerable.Range(0, 70).Select(i => $"shard{i:00}")];
        var system = shards
            .Aggregate(new SystemBuilder(), (builder, shard) => builder.AddComponent(shard, instances: 3))
            .AddComponent("web")
            .AddComponent("db")
            .AddComponent("cache")
            .AddAlternatives(needed, "web", shards)
            .AddDependency("shard00", "db")
            .AddDependency("shard64", "db")
            .AddDependency("shard65", "db")
            .AddDependency("shard65", "cache")
            .AddDependency("shard69", "cache")
            .AddEntryPoint("web");

        Assert.Equal(expected, system.GetCutSets());
    }

    [Fact]
    public void A_dependency_of_both_startup_and_requests_is_reported_once_for_requests() =>
        Assert.Empty(
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("db")
                .AddDependency("web", "db", phase: UsagePhases.Startup | UsagePhases.Request)
                .AddEntryPoint("web")
                .GetCutSets(OperationMode.Start)
        );
}
