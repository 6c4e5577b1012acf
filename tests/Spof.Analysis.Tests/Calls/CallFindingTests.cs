using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

public sealed class CallFindingTests
{
    private static SystemBuilder Stacked(bool? hasBreaker = false) =>
        CallSystems
            .Services("shop", "orders", "database")
            .Calls("shop", "orders", retries: 3)
            .Calls("orders", "database", retries: 2, hasBreaker: hasBreaker)
            .Entry("shop");

    [Fact]
    public void Retries_in_two_layers_are_one_warning_with_the_factor_and_the_place_of_each()
    {
        var finding = Assert.Single(Stacked().Found("SPOF7020"));
        Assert.Equal((FindingLevel.Warning, "orders", Confidence.VeryHigh), (finding.Level, finding.NodeId, finding.Confidence));
        Assert.Equal(
            "Retries multiply (4 by 'shop' × 3 by 'orders'). If 'database' fails, one request to 'shop' can cause 12 calls to it. "
                + "Retry in one layer only.",
            finding.Message
        );
        Assert.Equal(["src/shop/Program.cs", "src/orders/Program.cs"], finding.Chain.Select(e => e.At.Path));
    }

    [Theory]
    [InlineData(true, "A circuit breaker on this path stops the retries after some failures.")]
    [InlineData(null, "It is unknown whether a circuit breaker stops the retries.")]
    public void A_breaker_or_one_that_may_be_there_makes_it_a_note(bool? hasBreaker, string end)
    {
        var finding = Assert.Single(Stacked(hasBreaker).Found("SPOF7020"));
        Assert.Equal(FindingLevel.Note, finding.Level);
        Assert.EndsWith(end, finding.Fix, StringComparison.Ordinal);
    }

    [Fact]
    public void Retries_in_one_layer_are_none_whatever_their_number_and_wherever_they_stand()
    {
        Assert.Empty(
            CallSystems
                .Services("shop", "orders", "database")
                .Calls("shop", "orders", retries: 20)
                .Calls("orders", "database")
                .Entry("shop")
                .Found("SPOF7020")
        );
        Assert.Empty(
            CallSystems
                .Services("shop", "orders", "database")
                .Calls("shop", "orders")
                .Calls("orders", "database", retries: 20)
                .Entry("shop")
                .Found("SPOF7020")
        );
    }

    [Fact]
    public void Two_attempts_in_each_of_three_layers_are_too_few_to_matter()
    {
        Assert.Empty(
            CallSystems
                .Services("a", "b", "c", "d")
                .Calls("a", "b", retries: 1)
                .Calls("b", "c", retries: 1)
                .Calls("c", "d", retries: 1)
                .Entry("a")
                .Found("SPOF7020")
        );
    }

    [Fact]
    public void One_finding_tells_of_all_that_a_service_calls_and_of_all_entry_points()
    {
        var finding = Assert.Single(
            CallSystems
                .Services("shop", "admin", "orders", "stock", "database")
                .Calls("shop", "orders", retries: 3)
                .Calls("admin", "orders", retries: 2)
                .Calls("orders", "database", retries: 3)
                .Calls("orders", "stock", retries: 2)
                .Entry("shop")
                .Entry("admin")
                .Found("SPOF7020")
        );
        Assert.Contains("one request to 'shop' can cause 16 calls", finding.Message, StringComparison.Ordinal);
        Assert.Contains("The same applies to 1 more dependency of 'orders'.", finding.Fix, StringComparison.Ordinal);
        Assert.Equal(["admin", "shop"], finding.Services.Select(s => s.Name));
    }

    [Fact]
    public void A_longer_chain_is_told_once_at_its_end()
    {
        var finding = Assert.Single(
            CallSystems
                .Services("a", "b", "c", "d")
                .Calls("a", "b", retries: 3)
                .Calls("b", "c", retries: 3)
                .Calls("c", "d", retries: 3)
                .Entry("a")
                .Found("SPOF7020")
        );
        Assert.Equal(("c", "64"), (finding.NodeId, finding.Properties["factor"]));
    }

    [Fact]
    public void A_caller_that_gives_up_before_what_it_calls_is_a_warning()
    {
        var finding = Assert.Single(
            CallSystems
                .Services("shop", "orders", "database")
                .Calls("shop", "orders", seconds: 5)
                .Calls("orders", "database", retries: 2, seconds: 4)
                .Entry("shop")
                .Found("SPOF7021")
        );
        Assert.Equal((FindingLevel.Warning, "orders"), (finding.Level, finding.NodeId));
        Assert.Equal(
            "'shop' times out on 'orders' after 5 s, but 'orders' can wait 12 s (3 attempts of 4 s) for 'database'. "
                + "That work is wasted. Shorten the inner timeout.",
            finding.Message
        );
    }

    [Fact]
    public void Waiting_that_gets_shorter_from_the_outside_to_the_inside_is_right()
    {
        Assert.Empty(
            CallSystems
                .Services("shop", "orders", "database")
                .Calls("shop", "orders", retries: 1, seconds: 12, total: 20)
                .Calls("orders", "database", retries: 2, seconds: 4)
                .Entry("shop")
                .Found("SPOF7021")
        );
    }

    [Fact]
    public void A_time_that_is_not_known_is_no_finding()
    {
        Assert.Empty(
            CallSystems
                .Services("shop", "orders", "database")
                .Calls("shop", "orders", seconds: 5)
                .Calls("orders", "database", retries: null, seconds: null)
                .Entry("shop")
                .Found("SPOF7021")
        );
        Assert.Empty(
            CallSystems
                .Services("shop", "orders", "database")
                .Calls("shop", "orders")
                .Calls("orders", "database", seconds: 60)
                .Entry("shop")
                .Found("SPOF7021")
        );
    }

    [Fact]
    public void A_default_that_takes_part_makes_it_a_note_and_two_of_them_make_it_none()
    {
        var (stated, standard) = (
            new Resilience { TimeoutSeconds = 5, TotalSeconds = 5 },
            new Resilience
            {
                TimeoutSeconds = 30,
                TotalSeconds = 30,
                DefaultLimit = "Npgsql Command Timeout",
            }
        );
        var finding = Assert.Single(
            CallSystems
                .Services("shop", "orders", "database")
                .Calls("shop", "orders", stated)
                .Calls("orders", "database", standard)
                .Entry("shop")
                .Found("SPOF7021")
        );
        Assert.Equal(FindingLevel.Note, finding.Level);
        Assert.Contains("Npgsql Command Timeout has its default value.", finding.Fix, StringComparison.Ordinal);

        var both = CallSystems
            .Services("shop", "orders", "database")
            .Calls("shop", "orders", stated with { DefaultLimit = "x" })
            .Calls("orders", "database", standard)
            .Entry("shop");
        Assert.Empty(both.Found("SPOF7021"));
        Assert.Equal([new LateAnswer("orders", "shop", 5, "database", 30)], both.Request().Late);
    }

    [Fact]
    public void A_caller_with_a_patient_client_beside_a_hasty_one_may_use_the_patient_one()
    {
        Assert.Empty(
            CallSystems
                .Services("shop", "orders", "database")
                .Calls("shop", "orders", seconds: 2)
                .Calls("shop", "orders", seconds: 30)
                .Calls("orders", "database", seconds: 10)
                .Entry("shop")
                .Found("SPOF7021")
        );
    }

    [Fact]
    public void A_call_without_a_limit_behind_an_entry_point_without_one_is_a_warning()
    {
        var endless = new Resilience { IsUnlimited = true };
        var finding = Assert.Single(
            CallSystems
                .Services("shop", "orders", "ledger")
                .Calls("shop", "orders", endless)
                .Calls("orders", "ledger", seconds: 5)
                .Entry("shop")
                .Found("SPOF7022")
        );
        Assert.Equal((FindingLevel.Warning, "shop"), (finding.Level, finding.NodeId));

        // A limit before it bounds it, and so does one that may be there.
        Assert.Empty(
            CallSystems
                .Services("edge", "shop", "orders")
                .Calls("edge", "shop", seconds: 60)
                .Calls("shop", "orders", endless)
                .Entry("edge")
                .Found("SPOF7022")
        );
        Assert.Empty(
            CallSystems
                .Services("edge", "shop", "orders")
                .Calls("edge", "shop")
                .Calls("shop", "orders", endless)
                .Entry("edge")
                .Found("SPOF7022")
        );
    }

    [Fact]
    public void What_only_starts_a_service_is_no_call_of_a_request()
    {
        var startup = new Dependency
        {
            From = "shop",
            Targets = ["vault"],
            Strength = Strength.Hard,
            Phase = Phase.Startup,
            Client = new Resilience { IsUnlimited = true },
        };
        Assert.Empty(CallSystems.Services("shop", "vault").Depends(startup).Entry("shop").Found("SPOF7022"));
    }

    [Fact]
    public void Retries_under_a_budget_multiply_nothing() =>
        Assert.Empty(
            CallSystems
                .Services("shop", "orders", "database")
                .Calls(
                    "shop",
                    "orders",
                    new Resilience
                    {
                        HasRetry = true,
                        Retries = 3,
                        RetryRatio = 0.1,
                    }
                )
                .Calls("orders", "database", retries: 3)
                .Entry("shop")
                .Found("SPOF7020")
        );
}
