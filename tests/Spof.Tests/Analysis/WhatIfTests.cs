using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

public sealed class WhatIfTests
{
    [Fact]
    public void Dependents_of_the_failed_component_are_down_and_the_rest_stay_up()
    {
        var result = SimulateFailure(CreateShop(), "db");
        Assert.Equal(["entry:web"], result.DownEntryPointIds);
        Assert.Equal(["entry:admin"], result.SurvivingEntryPointIds);
        Assert.Equal(EntryPointState.Down, GetState(result, "web", OperationMode.Read));
        Assert.Equal(EntryPointState.Up, GetState(result, "admin", OperationMode.Write));
    }

    [Fact]
    public void Steps_give_the_order_and_the_cause_of_each_failure() =>
        Assert.Equal(
            [(0, "db", null), (1, "api", "db"), (2, "web", "api")],
            SimulateFailure(CreateShop(), "db").Steps.Select(s => (s.Round, s.ComponentId, s.CauseComponentId))
        );

    [Fact]
    public void A_failed_soft_dependency_degrades_its_caller()
    {
        var result = SimulateFailure(
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("cache")
                .AddDependency("web", "cache", DependencyStrength.Soft)
                .AddEntryPoint("web"),
            "cache"
        );
        Assert.Equal(EntryPointState.Degraded, GetState(result, "web", OperationMode.Read));
        Assert.Equal(["entry:web"], result.SurvivingEntryPointIds);
        Assert.Equal(
            (1, "web", EntryPointState.Degraded),
            (result.Steps[1].Round, result.Steps[1].ComponentId, result.Steps[1].State)
        );
    }

    [Fact]
    public void A_caller_of_a_degraded_component_is_degraded_too()
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddComponent("api")
            .AddComponent("cache")
            .AddDependency("web", "api")
            .AddDependency("api", "cache", DependencyStrength.Soft)
            .AddEntryPoint("web");
        Assert.Equal(EntryPointState.Degraded, GetState(SimulateFailure(system, "cache"), "web", OperationMode.Read));
    }

    [Fact]
    public void A_failed_dependency_of_unknown_strength_is_a_possible_outage()
    {
        var result = SimulateFailure(
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("cache")
                .AddDependency("web", "cache", DependencyStrength.Unknown)
                .AddEntryPoint("web"),
            "cache"
        );
        Assert.Equal(EntryPointState.PossiblyDown, GetState(result, "web", OperationMode.Read));
        Assert.Empty(result.DownEntryPointIds);
        Assert.Empty(result.SurvivingEntryPointIds);
    }

    [Fact]
    public void An_entry_point_is_unknown_if_an_unresolved_call_may_reach_the_failed_component()
    {
        var result = SimulateFailure(CreateShop().AddUnresolvedCall("admin", "http://{tenant}"), "db");

        Assert.Equal(["entry:web"], result.DownEntryPointIds);
        Assert.Empty(result.SurvivingEntryPointIds);
        Assert.Equal(EntryPointState.Unknown, GetState(result, "admin", OperationMode.Read));
        var open = Assert.Single(result.UnknownEntryPoints);
        Assert.Equal(("entry:admin", 1), (open.EntryPointId, open.Count));
        Assert.Equal(
            [
                new UnresolvedCall(
                    "admin",
                    "http://{tenant}",
                    "the code does not show the address",
                    new SourcePosition("src/admin.cs", 8)
                ),
            ],
            open.Calls
        );
    }

    [Theory]
    [InlineData(ComponentKind.Workload, ComponentKind.Workload, false)]
    [InlineData(ComponentKind.Workload, ComponentKind.Database, true)]
    [InlineData(ComponentKind.Workload, ComponentKind.ThirdParty, true)]
    [InlineData(ComponentKind.Database, ComponentKind.Database, false)]
    [InlineData(ComponentKind.Database, ComponentKind.LoadBalancer, false)]
    [InlineData(ComponentKind.Database, ComponentKind.Cache, true)]
    [InlineData(null, ComponentKind.Cache, false)]
    [InlineData(null, ComponentKind.Scheduler, true)]
    public void An_unresolved_call_can_reach_only_components_of_a_compatible_kind(
        ComponentKind? meant,
        ComponentKind lost,
        bool goesOn
    )
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddComponent("lost", kind: lost)
            .AddEntryPoint("web")
            .AddUnresolvedCall("web", "somewhere", meant);
        Assert.Equal(goesOn ? ["entry:web"] : [], SimulateFailure(system, "lost").SurvivingEntryPointIds);
    }

    [Theory]
    [InlineData(DependencyStrength.Hard, false, false)]
    [InlineData(DependencyStrength.Unknown, false, false)]
    [InlineData(DependencyStrength.Soft, false, true)]
    [InlineData(DependencyStrength.Hard, true, true)]
    public void Only_unresolved_calls_that_a_request_may_require_count(DependencyStrength strength, bool isSoft, bool goesOn)
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddComponent("api")
            .AddComponent("lost")
            .AddDependency("web", "api", strength)
            .AddEntryPoint("web")
            .AddUnresolvedCall("api", "somewhere", isSoft: isSoft);
        Assert.Equal(goesOn ? ["entry:web"] : [], SimulateFailure(system, "lost").SurvivingEntryPointIds);
    }

    [Fact]
    public void A_remaining_alternative_keeps_the_caller_up()
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddComponent("a")
            .AddComponent("b")
            .AddAlternatives(1, "web", "a", "b")
            .AddEntryPoint("web");
        Assert.Equal(EntryPointState.Up, GetState(SimulateFailure(system, "a"), "web", OperationMode.Read));
        Assert.Equal(EntryPointState.Down, GetState(SimulateFailure(system, "a", "b"), "web", OperationMode.Read));
    }

    [Fact]
    public void A_component_failure_includes_all_its_instances() =>
        Assert.Equal(
            EntryPointState.Down,
            GetState(
                SimulateFailure(new SystemBuilder().AddComponent("web", 5).AddEntryPoint("web"), "web"),
                "web",
                OperationMode.Read
            )
        );

    [Theory]
    [InlineData(1, EntryPointState.Up)]
    [InlineData(3, EntryPointState.Up)]
    [InlineData(4, EntryPointState.Down)]
    [InlineData(9, EntryPointState.Down)]
    public void A_failure_can_affect_only_some_instances_of_a_component(int lost, EntryPointState expected)
    {
        var result = SimulateFailure(new SystemBuilder().AddComponent("web", 5, 2).AddEntryPoint("web"), lost);
        Assert.Equal(expected, GetState(result, "web", OperationMode.Read));
        Assert.Equal(lost < 5 ? [("web", lost)] : [], result.PartialFailures.Select(p => (p.ComponentId, p.FailedInstanceCount)));
    }

    [Fact]
    public void The_other_instances_carry_the_load_of_the_failed_one()
    {
        var carried = SimulateFailure(new SystemBuilder().AddComponentWithLoad("web", 3, 120, 100).AddEntryPoint("web"), 1);
        Assert.Equal(
            (EntryPointState.Up, 0.6m),
            (GetState(carried, "web", OperationMode.Read), carried.PartialFailures.Single().Load!.Utilisation)
        );
        var overloaded = SimulateFailure(new SystemBuilder().AddComponentWithLoad("web", 3, 240, 100).AddEntryPoint("web"), 1);
        Assert.Equal(
            (EntryPointState.Down, 1.2m),
            (GetState(overloaded, "web", OperationMode.Read), overloaded.PartialFailures.Single().Load!.Utilisation)
        );
        Assert.NotNull(
            SimulateFailure(new SystemBuilder().AddComponent("web", 3).AddEntryPoint("web"), 1)
                .PartialFailures.Single()
                .UnknownReason
        );
    }

    [Fact]
    public void One_instance_of_a_store_may_be_the_primary()
    {
        var store = new SystemBuilder()
            .AddComponent(
                "web",
                2,
                kind: ComponentKind.Database,
                style: ReplicationStyle.PrimaryReplica,
                failover: FailoverKind.Manual
            )
            .AddEntryPoint("web");
        Assert.Equal(
            (EntryPointState.Up, EntryPointState.PossiblyDown),
            (
                GetState(SimulateFailure(store, 1), "web", OperationMode.Read),
                GetState(SimulateFailure(store, 1), "web", OperationMode.Write)
            )
        );
    }

    [Theory]
    [InlineData("domain:zone/a", 1, EntryPointState.Up)]
    [InlineData("domain:zone/a", 2, EntryPointState.PossiblyDown)]
    [InlineData("domain:zone/a domain:zone/b", 1, EntryPointState.PossiblyDown)]
    [InlineData("domain:region/north", 1, EntryPointState.PossiblyDown)]
    public void Instances_whose_zone_is_unknown_may_fail_with_any(string domains, int together, EntryPointState expected)
    {
        var system = new SystemBuilder()
            .AddDomain(FailureDomainKind.Region, "north")
            .AddDomain(FailureDomainKind.Zone, "a")
            .AddDomain(FailureDomainKind.Zone, "b")
            .AddComponent("web", 2, placements: CreateUnnamedPlacement(FailureDomainKind.Zone, 1, together))
            .AddEntryPoint("web");

        Assert.Equal(expected, GetState(SimulateFailure(system, domains.Split(' ')), "web", OperationMode.Read));
    }

    [Theory]
    [InlineData("domain:region/north", EntryPointState.Down)]
    [InlineData("domain:region/south", EntryPointState.Up)]
    [InlineData("domain:zone/a", EntryPointState.Up)]
    public void A_job_fails_with_its_region_but_not_with_one_zone(string domain, EntryPointState expected)
    {
        var system = new SystemBuilder()
            .AddDomain(FailureDomainKind.Region, "north")
            .AddDomain(FailureDomainKind.Region, "south")
            .AddDomain(FailureDomainKind.Zone, "a", "domain:region/north")
            .AddComponent("nightly", 1, placements: CreatePlacement(FailureDomainKind.Region, ("north", 1)))
            .AddEntryPoint("nightly", kind: EntryPointKind.ScheduledJob);

        Assert.Equal(expected, GetState(SimulateFailure(system, domain), "nightly", OperationMode.Read));
    }

    [Fact]
    public void A_zone_failure_takes_down_the_instances_on_its_hosts()
    {
        var system = new SystemBuilder()
            .AddDomain(FailureDomainKind.Zone, "a")
            .AddDomain(FailureDomainKind.Host, "h1", "domain:zone/a")
            .AddDomain(FailureDomainKind.Zone, "b")
            .AddDomain(FailureDomainKind.Host, "h2", "domain:zone/b")
            .AddComponent("one", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2)))
            .AddComponent("two", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1), ("h2", 1)))
            .AddEntryPoint("one")
            .AddEntryPoint("two");
        var result = SimulateFailure(system, "domain:zone/a");
        Assert.Equal(["entry:one"], result.DownEntryPointIds);
        Assert.Equal(["entry:two"], result.SurvivingEntryPointIds);
        Assert.Equal(["entry:one", "entry:two"], SimulateFailure(system, "domain:zone/a", "domain:host/h2").DownEntryPointIds);
    }

    [Fact]
    public void Reads_and_writes_are_reported_separately()
    {
        var result = SimulateFailure(
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("queue")
                .AddDependency("web", "queue", access: AccessModes.Write)
                .AddEntryPoint("web"),
            "queue"
        );
        Assert.Equal([EntryPointState.Up, EntryPointState.Down, EntryPointState.Down], result.Outcomes.Select(o => o.State));
        Assert.Equal(["entry:web"], result.DownEntryPointIds);
    }

    [Fact]
    public void A_failed_startup_dependency_does_not_affect_running_instances()
    {
        var result = SimulateFailure(
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("vault")
                .AddDependency("web", "vault", phase: UsagePhases.Startup)
                .AddEntryPoint("web"),
            "vault"
        );
        Assert.Empty(result.DownEntryPointIds);
        Assert.Equal(EntryPointState.Down, GetState(result, "web", OperationMode.Start));
    }

    [Fact]
    public void An_alias_can_be_used_instead_of_an_id() =>
        Assert.Equal(
            ["db"],
            SimulateFailure(
                new SystemBuilder().AddComponent(CreateComponent("db") with { Aliases = ["svc"] }).AddEntryPoint("db"),
                "svc"
            ).FailedNodeIds
        );

    [Fact]
    public void An_unknown_component_is_rejected_by_name()
    {
        Assert.Contains("'nothing'", Assert.Throws<ArgumentException>(() => SimulateFailure(CreateShop(), "nothing")).Message);
        Assert.Contains(
            "'elsewhere'",
            Assert
                .Throws<ArgumentException>(() => FailureSimulator.SimulateFailure(CreateShop().Build(), "elsewhere", ["db"]))
                .Message
        );
    }

    [Fact]
    public void A_component_is_looked_up_by_id_then_by_name_then_by_id_suffix()
    {
        var target = new SystemBuilder()
            .AddDomain(FailureDomainKind.Zone, "a")
            .AddComponent(CreateComponent("k8s:shop/Deployment/web") with { Name = "web", Aliases = ["k8s:shop/Service/front"] })
            .AddComponent(CreateComponent("k8s:pay/Deployment/api") with { Name = "api" })
            .AddComponent(CreateComponent("k8s:shop/Deployment/api") with { Name = "api" })
            .Build()
            .Targets[0];
        Assert.Equal(["k8s:shop/Deployment/web"], FailureSimulator.FindNodeIds(target, "k8s:shop/Service/front"));
        Assert.Equal(["k8s:shop/Deployment/web"], FailureSimulator.FindNodeIds(target, "front"));
        Assert.Equal(["k8s:pay/Deployment/api", "k8s:shop/Deployment/api"], FailureSimulator.FindNodeIds(target, "api"));
        Assert.Equal(["k8s:shop/Deployment/api"], FailureSimulator.FindNodeIds(target, "k8s:shop/Deployment/api"));
        Assert.Equal(["domain:zone/a"], FailureSimulator.FindNodeIds(target, "a"));
        Assert.Empty(FailureSimulator.FindNodeIds(target, "nothing"));
    }

    private static SystemBuilder CreateShop() =>
        new SystemBuilder()
            .AddComponent("web", 2)
            .AddComponent("api", 2)
            .AddComponent("db")
            .AddComponent("admin")
            .AddDependency("web", "api")
            .AddDependency("api", "db")
            .AddEntryPoint("web")
            .AddEntryPoint("admin");

    private static FailureSimulationResult SimulateFailure(SystemBuilder system, params string[] ids) =>
        FailureSimulator.SimulateFailure(system.Build(), "k8s", ids);

    private static FailureSimulationResult SimulateFailure(SystemBuilder system, int instances) =>
        FailureSimulator.SimulateFailure(system.Build(), "k8s", [new FailedNode("web", instances)]);

    private static EntryPointState GetState(FailureSimulationResult result, string entry, OperationMode mode) =>
        result.Outcomes.Single(o => o.EntryPointId == "entry:" + entry && o.Mode == mode).State;
}
