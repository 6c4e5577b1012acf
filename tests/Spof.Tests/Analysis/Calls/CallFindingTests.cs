using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

public sealed class CallFindingTests
{
    private static SystemBuilder CreateStackedRetries(bool? hasBreaker = false) =>
        CallSystems
            .CreateServices("shop", "orders", "database")
            .AddCall("shop", "orders", retries: 3)
            .AddCall("orders", "database", retries: 2, hasBreaker: hasBreaker)
            .AddEntryPoint("shop");

    [Fact]
    public void Retries_in_two_layers_are_one_warning_with_the_factor_and_both_locations()
    {
        var finding = Assert.Single(CreateStackedRetries().GetFindings("SPOF7020"));
        Assert.Equal((FindingLevel.Warning, "orders", PremiseBasis.Read), (finding.Level, finding.NodeId, finding.Basis));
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
    public void A_known_or_possible_circuit_breaker_lowers_stacked_retries_to_a_note(bool? hasBreaker, string end)
    {
        var finding = Assert.Single(CreateStackedRetries(hasBreaker).GetFindings("SPOF7020"));
        Assert.Equal(FindingLevel.Note, finding.Level);
        Assert.EndsWith(end, finding.Fix, StringComparison.Ordinal);
    }

    [Fact]
    public void Retries_in_a_single_layer_are_never_reported()
    {
        Assert.Empty(
            CallSystems
                .CreateServices("shop", "orders", "database")
                .AddCall("shop", "orders", retries: 20)
                .AddCall("orders", "database")
                .AddEntryPoint("shop")
                .GetFindings("SPOF7020")
        );
        Assert.Empty(
            CallSystems
                .CreateServices("shop", "orders", "database")
                .AddCall("shop", "orders")
                .AddCall("orders", "database", retries: 20)
                .AddEntryPoint("shop")
                .GetFindings("SPOF7020")
        );
    }

    [Fact]
    public void Two_attempts_in_each_of_three_layers_are_not_reported()
    {
        Assert.Empty(
            CallSystems
                .CreateServices("a", "b", "c", "d")
                .AddCall("a", "b", retries: 1)
                .AddCall("b", "c", retries: 1)
                .AddCall("c", "d", retries: 1)
                .AddEntryPoint("a")
                .GetFindings("SPOF7020")
        );
    }

    [Fact]
    public void One_finding_covers_all_callees_of_a_service_and_all_entry_points()
    {
        var finding = Assert.Single(
            CallSystems
                .CreateServices("shop", "admin", "orders", "stock", "database")
                .AddCall("shop", "orders", retries: 3)
                .AddCall("admin", "orders", retries: 2)
                .AddCall("orders", "database", retries: 3)
                .AddCall("orders", "stock", retries: 2)
                .AddEntryPoint("shop")
                .AddEntryPoint("admin")
                .GetFindings("SPOF7020")
        );
        Assert.Contains("one request to 'shop' can cause 16 calls", finding.Message, StringComparison.Ordinal);
        Assert.Contains("The same applies to 1 more dependency of 'orders'.", finding.Fix, StringComparison.Ordinal);
        Assert.Equal(["admin", "shop"], finding.Services.Select(s => s.Name));
    }

    [Fact]
    public void A_longer_retry_chain_is_reported_once_at_its_end()
    {
        var finding = Assert.Single(
            CallSystems
                .CreateServices("a", "b", "c", "d")
                .AddCall("a", "b", retries: 3)
                .AddCall("b", "c", retries: 3)
                .AddCall("c", "d", retries: 3)
                .AddEntryPoint("a")
                .GetFindings("SPOF7020")
        );
        Assert.Equal(("c", "64"), (finding.NodeId, finding.Properties["factor"]));
    }

    [Fact]
    public void A_caller_that_times_out_before_its_callee_is_a_warning()
    {
        var finding = Assert.Single(
            CallSystems
                .CreateServices("shop", "orders", "database")
                .AddCall("shop", "orders", seconds: 5)
                .AddCall("orders", "database", retries: 2, seconds: 4)
                .AddEntryPoint("shop")
                .GetFindings("SPOF7021")
        );
        Assert.Equal((FindingLevel.Warning, "orders"), (finding.Level, finding.NodeId));
        Assert.Equal(
            "'shop' times out on 'orders' after 5 s, but 'orders' can wait 12 s (3 attempts of 4 s) for 'database'. "
                + "That work is wasted. Shorten the inner timeout.",
            finding.Message
        );
    }

    [Fact]
    public void Timeouts_that_decrease_downstream_are_not_reported()
    {
        Assert.Empty(
            CallSystems
                .CreateServices("shop", "orders", "database")
                .AddCall("shop", "orders", retries: 1, seconds: 12, total: 20)
                .AddCall("orders", "database", retries: 2, seconds: 4)
                .AddEntryPoint("shop")
                .GetFindings("SPOF7021")
        );
    }

    [Fact]
    public void An_unknown_timeout_is_not_reported()
    {
        Assert.Empty(
            CallSystems
                .CreateServices("shop", "orders", "database")
                .AddCall("shop", "orders", seconds: 5)
                .AddCall("orders", "database", retries: null, seconds: null)
                .AddEntryPoint("shop")
                .GetFindings("SPOF7021")
        );
        Assert.Empty(
            CallSystems
                .CreateServices("shop", "orders", "database")
                .AddCall("shop", "orders")
                .AddCall("orders", "database", seconds: 60)
                .AddEntryPoint("shop")
                .GetFindings("SPOF7021")
        );
    }

    [Fact]
    public void A_timeout_mismatch_is_a_note_with_one_default_and_is_not_reported_with_two()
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
                .CreateServices("shop", "orders", "database")
                .AddCall("shop", "orders", stated)
                .AddCall("orders", "database", standard)
                .AddEntryPoint("shop")
                .GetFindings("SPOF7021")
        );
        Assert.Equal(FindingLevel.Note, finding.Level);
        Assert.Contains("Npgsql Command Timeout has its default value.", finding.Fix, StringComparison.Ordinal);

        var both = CallSystems
            .CreateServices("shop", "orders", "database")
            .AddCall("shop", "orders", stated with { DefaultLimit = "x" })
            .AddCall("orders", "database", standard)
            .AddEntryPoint("shop");
        Assert.Empty(both.GetFindings("SPOF7021"));
        Assert.Equal([new TimeoutInversion("orders", "shop", 5, "database", 30)], both.AnalyzeRequest().Late);
    }

    [Fact]
    public void A_caller_with_a_short_and_a_long_timeout_may_use_the_long_one()
    {
        Assert.Empty(
            CallSystems
                .CreateServices("shop", "orders", "database")
                .AddCall("shop", "orders", seconds: 2)
                .AddCall("shop", "orders", seconds: 30)
                .AddCall("orders", "database", seconds: 10)
                .AddEntryPoint("shop")
                .GetFindings("SPOF7021")
        );
    }

    [Fact]
    public void A_call_without_a_timeout_behind_an_entry_point_without_one_is_a_warning()
    {
        var endless = new Resilience { IsUnlimited = true };
        var finding = Assert.Single(
            CallSystems
                .CreateServices("shop", "orders", "ledger")
                .AddCall("shop", "orders", endless)
                .AddCall("orders", "ledger", seconds: 5)
                .AddEntryPoint("shop")
                .GetFindings("SPOF7022")
        );
        Assert.Equal((FindingLevel.Warning, "shop"), (finding.Level, finding.NodeId));

        // An upstream timeout bounds the call, even if that timeout is only possible.
        Assert.Empty(
            CallSystems
                .CreateServices("edge", "shop", "orders")
                .AddCall("edge", "shop", seconds: 60)
                .AddCall("shop", "orders", endless)
                .AddEntryPoint("edge")
                .GetFindings("SPOF7022")
        );
        Assert.Empty(
            CallSystems
                .CreateServices("edge", "shop", "orders")
                .AddCall("edge", "shop")
                .AddCall("shop", "orders", endless)
                .AddEntryPoint("edge")
                .GetFindings("SPOF7022")
        );
    }

    [Fact]
    public void A_startup_dependency_is_not_a_call_of_a_request()
    {
        var startup = new Dependency
        {
            From = "shop",
            Targets = ["vault"],
            Strength = DependencyStrength.Hard,
            Phase = UsagePhases.Startup,
            Client = new Resilience { IsUnlimited = true },
        };
        Assert.Empty(
            CallSystems.CreateServices("shop", "vault").AddDependencyRecord(startup).AddEntryPoint("shop").GetFindings("SPOF7022")
        );
    }

    [Fact]
    public void Retries_with_a_retry_budget_do_not_multiply() =>
        Assert.Empty(
            CallSystems
                .CreateServices("shop", "orders", "database")
                .AddCall(
                    "shop",
                    "orders",
                    new Resilience
                    {
                        HasRetry = true,
                        Retries = 3,
                        RetryRatio = 0.1,
                    }
                )
                .AddCall("orders", "database", retries: 3)
                .AddEntryPoint("shop")
                .GetFindings("SPOF7020")
        );
}
