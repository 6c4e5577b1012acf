using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Rules;

namespace SpofAnalyzers.Tests.Http;

public sealed class OnDemandAnalysisTests
{
    private const string StripeRegistration = "services.AddHttpClient<Stripe>();";

    private const string Clients = """
        class Stripe(HttpClient http) { public async Task Charge() => await http.PostAsync("https://api.stripe.com/", null); }
        class Adyen(HttpClient http) { public async Task Charge() => await http.PostAsync("https://api.adyen.com/", null); }
        """;

    private const string Caller = """
        class Checkout(Stripe stripe, Adyen adyen)
        {
            public async Task Pay() { try { await stripe.Charge(); } catch (HttpRequestException) { await adyen.Charge(); } }
        }
        """;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(StripeRegistration, 3)]
    [InlineData("services.AddHttpClient<Stripe>().AddStandardResilienceHandler();", 2)]
    public void Only_the_callers_of_a_client_without_retries_are_bound(string registration, int boundFiles)
    {
        var context = CreateContext(registration);
        var stripe = GetClient("Stripe", context);

        Assert.Empty(new UnprotectedClientRule().AnalyzeFile(stripe.Location.SourceTree!, context, Token));
        Assert.Equal(boundFiles, context.SemanticModelCount);
    }

    [Fact]
    public void A_fallback_finds_the_call_of_a_client_that_was_not_analyzed_yet()
    {
        var context = CreateContext(StripeRegistration);

        var fallback = Assert.Single(GetClient("Adyen", context).WithAnalyzedCalls(Token).Calls);

        Assert.Equal([GetClient("Stripe", context).Calls[0].Location], fallback.PrimaryCallLocations);
    }

    [Fact]
    public void A_canceled_analysis_leaves_the_outcome_unknown_and_can_be_repeated()
    {
        var stripe = GetClient("Stripe", CreateContext(StripeRegistration));

        Assert.ThrowsAny<OperationCanceledException>(() => stripe.WithAnalyzedCalls(new(canceled: true)));

        Assert.Equal(CallOutcome.Unknown, stripe.Calls[0].Outcome);
        Assert.Equal(CallOutcome.Substitutes, stripe.WithAnalyzedCalls(Token).Calls[0].Outcome);
    }

    [Theory]
    [InlineData(StripeRegistration, true)]
    [InlineData(StripeRegistration + "services.AddScoped<Stripe>();", false)]
    [InlineData("services.AddHttpClient();", false)]
    public void Only_a_request_of_a_typed_client_skips_the_search_for_clients(string registration, bool isSkipped)
    {
        var context = CreateContext(registration);
        var request = CallSearch.FindCallsByName("PostAsync", context, Token).First();

        Assert.Equal(isSkipped, new TypedClientCalls(context, Token).Includes(request));
    }

    private static ClientFact GetClient(string name, FactContext context) =>
        Assert.Single(HttpFacts.GetAllClients(context, Token).All, client => client.Name == name);

    private static FactContext CreateContext(string registration)
    {
        var program = $"""
            var services = WebApplication.CreateBuilder(args).Services;
            services.AddHttpClient<Adyen>().AddStandardResilienceHandler();
            {registration}
            """;
        var (context, _) = ClientCode.CreateContext(FactOptions.Default, program, Clients, Caller);
        return context;
    }
}
