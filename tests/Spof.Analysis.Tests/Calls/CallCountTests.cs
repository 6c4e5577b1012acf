using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

public sealed class CallCountTests
{
    /// <summary>Site Reliability Engineering, chapter 22: three layers with four attempts each turn one request into 64.</summary>
    [Fact]
    public void Three_layers_of_four_attempts_make_64_calls()
    {
        var most = CallSystems
            .Services("frontend", "backend", "storage", "database")
            .Calls("frontend", "backend", retries: 3)
            .Calls("backend", "storage", retries: 3)
            .Calls("storage", "database", retries: 3)
            .Entry("frontend")
            .Request()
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
        var system = CallSystems.Services("a", "b", "c", "d", "e", "database");
        foreach (var (from, to) in new[] { ("a", "b"), ("b", "c"), ("c", "d"), ("d", "e"), ("e", "database") })
        {
            system.Calls(from, to, retries: 2);
        }

        Assert.Equal(243, system.Entry("a").Request().Most!.Calls);
    }

    [Fact]
    public void Two_ways_to_one_component_add_up_and_the_worse_one_is_shown()
    {
        var most = CallSystems
            .Services("shop", "orders", "catalogue", "database")
            .Calls("shop", "orders", retries: 1)
            .Calls("shop", "catalogue")
            .Calls("orders", "database", retries: 2)
            .Calls("catalogue", "database", retries: 1)
            .Entry("shop")
            .Request()
            .Most;
        Assert.Equal((8d, 6d), (most!.Calls, most.Factor));
        Assert.Equal(["shop", "orders"], most.Path.Select(h => h.FromId));
    }

    [Fact]
    public void Nobody_above_a_caller_that_goes_on_without_the_answer_tries_again()
    {
        var most = CallSystems
            .Services("shop", "orders", "cache")
            .Calls("shop", "orders", retries: 3)
            .Calls("orders", "cache", retries: 2, strength: Strength.Soft)
            .Entry("shop")
            .Request()
            .Most;
        Assert.Equal(("orders", 4d), (most!.ComponentId, most.Calls));
    }

    [Fact]
    public void What_is_not_known_counts_as_one_attempt_and_an_uncounted_retry_as_two()
    {
        Assert.Null(
            CallSystems
                .Services("shop", "orders", "prices")
                .Calls("shop", "orders", retries: null)
                .Calls("shop", "prices", retries: 0, seconds: 1)
                .Entry("shop")
                .Request()
                .Most
        );
        Assert.Equal(
            2,
            CallSystems
                .Services("shop", "orders")
                .Calls("shop", "orders", new Resilience { HasRetry = true })
                .Entry("shop")
                .Request()
                .Most!.Calls
        );
    }

    [Fact]
    public void A_circle_of_calls_is_followed_away_from_the_entry_point_only()
    {
        var most = CallSystems
            .Services("shop", "orders", "billing")
            .Calls("shop", "orders", retries: 1)
            .Calls("orders", "billing", retries: 2)
            .Calls("billing", "orders", retries: 4)
            .Entry("shop")
            .Request()
            .Most;
        Assert.Equal(("billing", 6d), (most!.ComponentId, most.Calls));
    }

    [Fact]
    public void Hops_tell_how_much_is_known_and_what_breakers_end()
    {
        var request = CallSystems
            .Services("shop", "orders", "catalogue", "database")
            .Calls("shop", "orders", retries: 1, seconds: 2, hasBreaker: true)
            .Calls("shop", "catalogue", retries: null)
            .Calls("orders", "database", retries: 2)
            .Entry("shop")
            .Request();
        Assert.Equal((3, 1, 2, 1), (request.Hops, request.HopsTimed, request.HopsRepeated, request.HopsBroken));
    }
}
