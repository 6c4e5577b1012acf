using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

public sealed class CallCountTests
{
    /// <summary>Site Reliability Engineering, chapter 22: three layers with four attempts each turn one request into 64.</summary>
    [Fact]
    public void Three_layers_of_four_attempts_make_64_calls()
    {
        var most = CallSystems
            .CreateServices("frontend", "backend", "storage", "database")
            .AddCall("frontend", "backend", retries: 3)
            .AddCall("backend", "storage", retries: 3)
            .AddCall("storage", "database", retries: 3)
            .AddEntryPoint("frontend")
            .AnalyzeRequest()
            .Most;
        Assert.Equal(("database", 64d, 64d), (most!.ComponentId, most.Calls, most.Factor));
        Assert.Equal(
            [new CallHop("frontend", "backend", 4), new CallHop("backend", "storage", 4), new CallHop("storage", "database", 4)],
            most.Path
        );
    }

    /// <summary>Amazon Builders' Library, "Timeouts, retries, and backoff with jitter": five layers with three tries each load the database 243-fold.</summary>
    [Fact]
    public void Five_layers_of_three_attempts_make_243_calls()
    {
        var system = CallSystems.CreateServices("a", "b", "c", "d", "e", "database");
        foreach (var (from, to) in new[] { ("a", "b"), ("b", "c"), ("c", "d"), ("d", "e"), ("e", "database") })
        {
            system.AddCall(from, to, retries: 2);
        }

        Assert.Equal(243, system.AddEntryPoint("a").AnalyzeRequest().Most!.Calls);
    }

    [Fact]
    public void Calls_over_two_paths_add_up_and_the_worse_path_is_shown()
    {
        var most = CallSystems
            .CreateServices("shop", "orders", "catalogue", "database")
            .AddCall("shop", "orders", retries: 1)
            .AddCall("shop", "catalogue")
            .AddCall("orders", "database", retries: 2)
            .AddCall("catalogue", "database", retries: 1)
            .AddEntryPoint("shop")
            .AnalyzeRequest()
            .Most;
        Assert.Equal((8d, 6d), (most!.Calls, most.Factor));
        Assert.Equal(["shop", "orders"], most.Path.Select(h => h.FromId));
    }

    [Fact]
    public void A_soft_dependency_triggers_no_upstream_retries()
    {
        var most = CallSystems
            .CreateServices("shop", "orders", "cache")
            .AddCall("shop", "orders", retries: 3)
            .AddCall("orders", "cache", retries: 2, strength: DependencyStrength.Soft)
            .AddEntryPoint("shop")
            .AnalyzeRequest()
            .Most;
        Assert.Equal(("orders", 4d), (most!.ComponentId, most.Calls));
    }

    [Fact]
    public void Unknown_retries_count_as_one_attempt_and_a_retry_without_a_count_as_two()
    {
        Assert.Null(
            CallSystems
                .CreateServices("shop", "orders", "prices")
                .AddCall("shop", "orders", retries: null)
                .AddCall("shop", "prices", retries: 0, seconds: 1)
                .AddEntryPoint("shop")
                .AnalyzeRequest()
                .Most
        );
        Assert.Equal(
            2,
            CallSystems
                .CreateServices("shop", "orders")
                .AddCall("shop", "orders", new Resilience { HasRetry = true })
                .AddEntryPoint("shop")
                .AnalyzeRequest()
                .Most!.Calls
        );
    }

    [Fact]
    public void A_call_cycle_is_followed_only_away_from_the_entry_point()
    {
        var most = CallSystems
            .CreateServices("shop", "orders", "billing")
            .AddCall("shop", "orders", retries: 1)
            .AddCall("orders", "billing", retries: 2)
            .AddCall("billing", "orders", retries: 4)
            .AddEntryPoint("shop")
            .AnalyzeRequest()
            .Most;
        Assert.Equal(("billing", 6d), (most!.ComponentId, most.Calls));
    }

    [Fact]
    public void Hops_with_timeouts_retries_and_circuit_breakers_are_counted()
    {
        var request = CallSystems
            .CreateServices("shop", "orders", "catalogue", "database")
            .AddCall("shop", "orders", retries: 1, seconds: 2, hasBreaker: true)
            .AddCall("shop", "catalogue", retries: null)
            .AddCall("orders", "database", retries: 2)
            .AddEntryPoint("shop")
            .AnalyzeRequest();
        Assert.Equal(
            (3, 1, 2, 1),
            (request.Hops, request.HopsWithTimeout, request.HopsWithRetry, request.HopsWithCircuitBreaker)
        );
    }
}
