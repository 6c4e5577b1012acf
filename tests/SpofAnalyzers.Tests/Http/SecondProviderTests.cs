using SpofAnalyzers.Clients;
using SpofAnalyzers.Interpreter;

namespace SpofAnalyzers.Tests.Http;

public sealed class SecondProviderTests
{
    private const string Providers = """
        public interface IPay { Task Charge(); }
        public class Stripe(HttpClient http) : IPay { public async Task Charge() => (await http.PostAsync("https://api.stripe.com/v1/charges", null)).EnsureSuccessStatusCode(); }
        public class Adyen(HttpClient http) : IPay { public async Task Charge() => (await http.PostAsync("https://api.adyen.com/v1/payments", null)).EnsureSuccessStatusCode(); }
        public class Mollie(HttpClient http) { public async Task Charge() => await http.PostAsync("https://api.mollie.com/v2/payments", null); }
        """;

    private const string Registrations = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddHttpClient<Stripe>();
        builder.Services.AddHttpClient<Adyen>();
        builder.Services.AddHttpClient<Mollie>();
        """;

    private static Dictionary<string, ClientCallSite> GetCallSites(string checkout) =>
        ClientCode
            .ExtractClients(Registrations, Providers, checkout)
            .Where(c => c.Calls.Count > 0)
            .ToDictionary(c => c.Name, c => Assert.Single(c.Calls));

    [Fact]
    public void A_typed_client_called_in_the_handler_of_another_is_its_alternative()
    {
        var calls = GetCallSites(
            """
            class Checkout(Stripe stripe, Adyen adyen)
            {
                public async Task Pay() { try { await stripe.Charge(); } catch (HttpRequestException) { await adyen.Charge(); } }
            }
            """
        );
        Assert.Equal((CallOutcome.Substitutes, false), (calls["Stripe"].Outcome, calls["Stripe"].IsFallback));
        Assert.Equal((CallOutcome.Propagates, true), (calls["Adyen"].Outcome, calls["Adyen"].IsFallback));
        Assert.Equal([calls["Stripe"].Location], calls["Adyen"].PrimaryCallLocations);
        Assert.Empty(calls["Stripe"].PrimaryCallLocations);
    }

    [Fact]
    public void Resilience_in_the_registration_does_not_hide_the_fallback_relationship()
    {
        var clients = ClientCode.ExtractClients(
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient<Stripe>().AddStandardResilienceHandler();
            builder.Services.AddHttpClient<Adyen>().AddStandardResilienceHandler();
            """,
            Providers,
            """
            class Checkout(Stripe stripe, Adyen adyen)
            {
                public async Task Pay() { try { await stripe.Charge(); } catch (HttpRequestException) { await adyen.Charge(); } }
            }
            """
        );
        Assert.Equal(
            [(CallOutcome.Substitutes, false), (CallOutcome.Propagates, true)],
            clients.Where(c => c.IsRegistered).Select(c => (c.Calls[0].Outcome, c.Calls[0].IsFallback))
        );
    }

    [Fact]
    public void A_direct_dependency_elsewhere_takes_precedence_over_use_as_a_fallback()
    {
        var calls = GetCallSites(
            """
            class Checkout(Stripe stripe, Adyen adyen)
            {
                public async Task Pay() { try { await stripe.Charge(); } catch (HttpRequestException) { await adyen.Charge(); } }
                public async Task PayByInvoice() => await adyen.Charge();
            }
            """
        );
        Assert.False(calls["Adyen"].IsFallback);
        Assert.Equal(CallOutcome.Propagates, calls["Adyen"].Outcome);
    }

    [Fact]
    public void A_third_provider_is_the_fallback_for_the_second_and_the_second_for_the_first()
    {
        var calls = GetCallSites(
            """
            class Checkout(Stripe stripe, Adyen adyen, Mollie mollie)
            {
                public async Task Pay()
                {
                    try { await stripe.Charge(); }
                    catch (HttpRequestException)
                    {
                        try { await adyen.Charge(); } catch (HttpRequestException) { await mollie.Charge(); }
                    }
                }
            }
            """
        );
        Assert.Equal([calls["Adyen"].Location], calls["Mollie"].PrimaryCallLocations);
        Assert.Equal([calls["Stripe"].Location], calls["Adyen"].PrimaryCallLocations);
        Assert.Equal(
            [CallOutcome.Substitutes, CallOutcome.Substitutes, CallOutcome.Propagates],
            new[] { "Stripe", "Adyen", "Mollie" }.Select(n => calls[n].Outcome)
        );
    }

    [Fact]
    public void A_fallback_chain_across_two_methods_ends_at_the_last_call_of_the_inner_method()
    {
        var calls = GetCallSites(
            """
            class Checkout(Stripe stripe, Adyen adyen, Mollie mollie)
            {
                public async Task Pay() { try { await Usual(); } catch (HttpRequestException) { await mollie.Charge(); } }
                private async Task Usual() { try { await stripe.Charge(); } catch (HttpRequestException) { await adyen.Charge(); } }
            }
            """
        );
        Assert.Equal([calls["Adyen"].Location], calls["Mollie"].PrimaryCallLocations);
        Assert.Equal([calls["Stripe"].Location], calls["Adyen"].PrimaryCallLocations);
    }

    [Theory]
    [InlineData(
        "try { await adyen.Answer(); } catch (HttpRequestException e) { throw new InvalidOperationException(\"no provider\", e); }"
    )]
    [InlineData("var second = await adyen.Answer(); if (!second) { throw new InvalidOperationException(\"no provider\"); }")]
    public void Throwing_when_the_fallback_also_fails_does_not_make_the_first_provider_a_hard_dependency(string handler)
    {
        var calls = ClientCode
            .ExtractClients(
                Registrations,
                Providers.Replace(
                    "public class Adyen(HttpClient http) : IPay {",
                    "public class Adyen(HttpClient http) : IPay { public async Task<bool> Answer() { await Charge(); return true; } ",
                    StringComparison.Ordinal
                ),
                $$"""
                class Checkout(Stripe stripe, Adyen adyen)
                {
                    public async Task Pay() { try { await stripe.Charge(); } catch (HttpRequestException) { {{handler}} } }
                }
                """
            )
            .ToDictionary(c => c.Name, c => c.Calls.FirstOrDefault());
        Assert.Equal(CallOutcome.Substitutes, calls["Stripe"]!.Outcome);
        Assert.True(calls["Adyen"]!.IsFallback);
    }

    [Fact]
    public void A_call_that_reports_the_failure_before_a_rethrow_is_not_a_fallback()
    {
        var calls = GetCallSites(
            """
            class Checkout(Stripe stripe, Adyen adyen)
            {
                public async Task Pay() { try { await stripe.Charge(); } catch (HttpRequestException) { await adyen.Charge(); throw; } }
            }
            """
        );
        Assert.Equal((CallOutcome.Propagates, false), (calls["Stripe"].Outcome, calls["Stripe"].IsFallback));
        Assert.True(calls["Adyen"].IsFallback);
    }

    [Fact]
    public void Two_implementations_of_an_interface_are_fallbacks_for_each_other_in_either_order()
    {
        var calls = GetCallSites(
            """
            class Checkout([FromKeyedServices("a")] IPay first, [FromKeyedServices("b")] IPay second)
            {
                public async Task Pay() { try { await first.Charge(); } catch (HttpRequestException) { await second.Charge(); } }
            }
            """
        );
        Assert.Equal([calls["Adyen"].Location], calls["Stripe"].PrimaryCallLocations);
        Assert.Equal([calls["Stripe"].Location], calls["Adyen"].PrimaryCallLocations);
    }

    [Fact]
    public void Calling_the_same_provider_again_is_not_a_fallback()
    {
        var calls = GetCallSites(
            """
            class Checkout(IPay pay, Stripe stripe)
            {
                public async Task Pay() { try { await stripe.Charge(); } catch (HttpRequestException) { await stripe.Charge(); } }
            }
            """
        );
        Assert.Equal([calls["Stripe"].Location], calls["Stripe"].PrimaryCallLocations);
    }

    [Fact]
    public void A_fallback_can_follow_a_failure_that_is_not_a_client_call()
    {
        var call = GetCallSites(
            """
            class Checkout(Stripe stripe)
            {
                public async Task Pay() { try { await File.ReadAllTextAsync("paid"); } catch (Exception) { await stripe.Charge(); } }
            }
            """
        )["Stripe"];
        Assert.True(call.IsFallback);
        Assert.Empty(call.PrimaryCallLocations);
    }

    [Fact]
    public void A_fallback_between_two_static_clients_in_one_method_is_recognized()
    {
        var clients = ClientCode.ExtractClients(
            """
            class Checkout
            {
                private static readonly HttpClient A = new() { BaseAddress = new Uri("https://api.stripe.com") };
                private static readonly HttpClient B = new() { BaseAddress = new Uri("https://api.adyen.com") };
                public async Task Pay()
                {
                    HttpResponseMessage answer;
                    try { answer = await A.PostAsync("v1", null); answer.EnsureSuccessStatusCode(); }
                    catch (HttpRequestException) { answer = await B.PostAsync("v1", null); }
                    answer.EnsureSuccessStatusCode();
                }
            }
            """
        );
        Assert.Equal([clients[0].Calls[0].Location], clients[1].Calls[0].PrimaryCallLocations);
    }
}
