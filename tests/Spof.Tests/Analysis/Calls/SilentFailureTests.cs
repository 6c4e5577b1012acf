using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

public sealed class SilentFailureTests
{
    [Theory]
    [InlineData(0, 5, RouteState.Down, 5)]
    [InlineData(2, 5, RouteState.Down, 15)]
    [InlineData(0, 59, RouteState.Down, 59)]
    [InlineData(3, 30, RouteState.Hangs, 120)]
    public void A_route_waits_for_all_attempts(int retries, double timeout, RouteState state, double seconds)
    {
        var route = Simulate(CreateShop().AddCall("shop", "database", retries, timeout));

        Assert.Equal((state, seconds), (route.State, route.Wait?.Seconds));
    }

    [Fact]
    public void A_call_without_a_timeout_hangs()
    {
        var route = Simulate(CreateShop().AddCall("shop", "database", new Resilience { IsUnlimited = true }));

        Assert.Equal((RouteState.Hangs, double.PositiveInfinity), (route.State, route.Wait?.Seconds));
    }

    [Fact]
    public void An_unknown_timeout_gives_an_unknown_wait()
    {
        var route = Simulate(CreateShop().AddCall("shop", "database"));

        Assert.Equal(RouteState.Down, route.State);
        Assert.Null(route.Wait!.Seconds);
    }

    [Theory]
    [InlineData(10, 100, 10)]
    [InlineData(100, 3, 3)]
    public void The_shortest_timeout_on_the_path_ends_the_wait(double outer, double inner, double seconds)
    {
        var system = CreateShop().AddCall("shop", "orders", seconds: outer).AddCall("orders", "database", seconds: inner);

        Assert.Equal(seconds, Simulate(system).Wait?.Seconds);
    }

    [Fact]
    public void A_caller_that_times_out_before_the_fallback_of_its_callee_fails()
    {
        var system = CreateShop()
            .AddCall("shop", "orders", seconds: 5)
            .AddCall("orders", "database", seconds: 30, strength: DependencyStrength.Soft);

        Assert.Equal(RouteState.Degraded, Simulate(system, FailureMode.Refused).State);
        Assert.Equal(RouteState.Down, Simulate(system).State);
    }

    [Theory]
    [InlineData(2, RouteState.Degraded, 0)]
    [InlineData(100, RouteState.Hangs, 1)]
    public void A_fallback_counts_only_if_it_starts_in_time(double timeout, RouteState state, int findingCount)
    {
        var system = CreateShop().AddCall("shop", "database", seconds: timeout, strength: DependencyStrength.Soft);

        Assert.Equal(state, Simulate(system).State);
        Assert.Equal(findingCount, system.GetFindings("SPOF7023").Length);
    }

    [Fact]
    public void A_cycle_of_calls_with_retries_ends()
    {
        var system = CreateShop()
            .AddCall("shop", "orders", retries: 2, seconds: 1e9)
            .AddCall("orders", "shop", retries: 2, seconds: 1e9)
            .AddCall("orders", "database", seconds: 1);

        Assert.Equal(RouteState.Hangs, Simulate(system).State);
    }

    private static SystemBuilder CreateShop() => CallSystems.CreateServices("shop", "orders", "database").AddEntryPoint("shop");

    private static RouteOutcome Simulate(SystemBuilder system, FailureMode mode = FailureMode.Silent) =>
        FailureSimulator
            .SimulateFailure(system.Build(), "k8s", [new FailedNode("database")], mode, [])
            .Services.Single(outcome => outcome.Service.Id == "shop")
            .Routes.Single();
}
