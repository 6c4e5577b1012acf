using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Http;

/// <summary>Tests the facts that are extracted from the sources of the two sample shops.</summary>
public sealed class SampleShopTests
{
    [Fact]
    public void The_fragile_order_service_calls_its_payment_provider_without_resilience()
    {
        var clients = ClientCode.ExtractClients(ReadSources("FragileShop", "Orders"));
        var stripe = clients.Single(c => c.Name == "StripePayments");
        Assert.Equal(
            ("https://api.stripe.com", 8d, false),
            (stripe.Address.Text, stripe.TimeoutSeconds, stripe.Resilience.IsPresentOrUnknown)
        );
        Assert.Equal(
            [(true, CallOutcome.Propagates), (false, CallOutcome.Propagates)],
            stripe.Calls.Select(c => (c.IsUnsafeHttpMethod, c.Outcome))
        );
        var inventory = clients.Single(c => c.Name == "InventoryClient");
        Assert.Equal(
            (AddressSource.ConfigurationKey, "Services:Inventory", 3),
            (inventory.Address.Source, inventory.Address.Key, inventory.Calls.Count)
        );
    }

    [Fact]
    public async Task Only_the_fragile_order_service_is_reported()
    {
        var fragile = await new RuleTest { Analyzer = new UnprotectedClientAnalyzer() }.RunAsync(
            ReadSources("FragileShop", "Orders")
        );
        Assert.Contains(
            "'StripePayments' calls 'api.stripe.com'",
            Assert.Single(fragile, diagnostic => diagnostic.Properties.ContainsKey("isThirdParty")).GetMessage(null),
            StringComparison.Ordinal
        );
        Assert.Empty(
            await new RuleTest { Analyzer = new UnprotectedClientAnalyzer() }.RunAsync(ReadSources("ResilientShop", "Orders"))
        );
        Assert.Empty(
            await new RuleTest { Analyzer = new HardCodedEndpointAnalyzer() }.RunAsync(ReadSources("ResilientShop", "Orders"))
        );
    }

    [Fact]
    public void The_home_page_renders_without_unavailable_services()
    {
        var clients = ClientCode.ExtractClients(ReadSources("FragileShop", "Storefront"));
        Assert.Equal(
            [("CatalogueClient", "Services:Catalogue"), ("OrdersClient", "Orders:BaseUrl")],
            clients.Select(c => (c.Name, c.Address.Key ?? ""))
        );
        Assert.All(clients.SelectMany(c => c.Calls), c => Assert.Equal(CallOutcome.Substitutes, c.Outcome));
    }

    [Fact]
    public void The_resilient_order_service_specifies_its_attempt_count()
    {
        var stripe = ClientCode.ExtractClients(ReadSources("ResilientShop", "Orders")).Single(c => c.Name == "StripePayments");
        Assert.Equal(
            (true, 3, 6d, "Payments:BaseUrl"),
            (stripe.Resilience.HasRetry, stripe.Resilience.Retries, stripe.Resilience.TimeoutSeconds, stripe.Address.Key)
        );
        Assert.Equal(CallOutcome.Substitutes, Assert.Single(stripe.Calls).Outcome);
    }

    private static string[] ReadSources(string shop, string project) =>
        [
            .. Directory
                .GetFiles(Checkout.GetPath("samples", shop, "src", project), "*.cs")
                .Order(StringComparer.Ordinal)
                .Select(File.ReadAllText),
        ];
}
