using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Interpreter;

namespace SpofAnalyzers.Tests.Http;

/// <summary>
/// Verifies that calls through a vendor's library are attributed to the vendor even though the code contains no address.
/// </summary>
public sealed class VendorClientTests
{
    private const string Stripe = "using Stripe;\n";

    [Theory]
    [InlineData(
        "using Stripe;",
        "new PaymentIntentService().CreateAsync(new PaymentIntentCreateOptions())",
        "Stripe https://api.stripe.com CreateAsync True"
    )]
    [InlineData("using Stripe;", "Task.FromResult(new ChargeService().Get(\"ch_1\"))", "Stripe https://api.stripe.com Get False")]
    [InlineData(
        "using Stripe;",
        "new StripeClient(\"sk\").V1.Charges.GetAsync(\"ch_1\")",
        "Stripe https://api.stripe.com GetAsync False"
    )]
    [InlineData(
        "",
        "new Stripe.Checkout.SessionService().CreateAsync(new Stripe.Checkout.SessionCreateOptions())",
        "Stripe https://api.stripe.com CreateAsync True"
    )]
    [InlineData(
        "using SendGrid;",
        "new SendGridClient(\"key\").SendEmailAsync(new SendGrid.Helpers.Mail.SendGridMessage())",
        "SendGrid https://api.sendgrid.com SendEmailAsync True"
    )]
    [InlineData(
        "using OpenAI.Chat;",
        "new ChatClient(\"gpt\", \"key\").CompleteChatAsync(\"hello\")",
        "OpenAI https://api.openai.com CompleteChatAsync False"
    )]
    public void A_library_call_is_attributed_to_the_vendor(string import, string call, string expected)
    {
        var client = ClientCode.ExtractSingleClient($"{import}\nclass Shop {{ public Task Run() => {call}; }}");
        var site = Assert.Single(client.Calls);
        Assert.Equal(expected, $"{client.Name} {client.Address.Text} {site.Method} {site.IsUnsafeHttpMethod}");
        Assert.Equal((ClientKind.Library, false), (client.Kind, client.IsMatchedByName));
    }

    [Theory]
    [InlineData("EventUtility.ConstructEvent(\"{}\", \"signature\", \"secret\")")]
    [InlineData("StripeConfiguration.ApiKey = \"sk\"")]
    [InlineData("new StripeClient(\"sk\")")]
    [InlineData("new SendGrid.Helpers.Mail.SendGridMessage().SetFrom(\"a@b.example\")")]
    [InlineData("new OpenAI.OpenAIClient(\"key\").GetChatClient(\"gpt\")")]
    public void An_in_process_operation_is_not_a_remote_call(string statement) =>
        Assert.Empty(ClientCode.ExtractClients(Stripe + "class Shop { public void Run() { " + statement + "; } }"));

    [Fact]
    public void All_calls_of_one_vendor_are_one_client() =>
        Assert.Equal(
            ["CreateAsync", "GetAsync"],
            ClientCode
                .ExtractSingleClient(
                    Stripe + "class Charges { public Task Run() => new ChargeService().CreateAsync(new ChargeCreateOptions()); }",
                    Stripe + "class Refunds { public Task Run() => new RefundService().GetAsync(\"re_1\"); }"
                )
                .Calls.Select(c => c.Method)
        );

    [Theory]
    [InlineData("new StripeClient(apiKey: \"sk\", apiBase: \"https://payments.acme.example\")", "https://payments.acme.example")]
    [InlineData(
        "new StripeClient(new StripeClientOptions { ApiKey = \"sk\", ApiBase = \"http://stripe-mock:12111\" })",
        "http://stripe-mock:12111"
    )]
    public void An_address_configured_for_the_library_is_used(string client, string address) =>
        Assert.Equal(
            address,
            ClientCode
                .ExtractSingleClient(
                    Stripe + "class Shop { public Task Run() => new ChargeService(" + client + ").GetAsync(\"ch_1\"); }"
                )
                .Address.Text
        );

    [Fact]
    public void Two_configured_addresses_make_the_address_unknown() =>
        Assert.Equal(
            "clients of Stripe are configured with different addresses",
            ClientCode
                .ExtractSingleClient(
                    Stripe
                        + """
                        class Shop
                        {
                            public Task Run() => new ChargeService(new StripeClient("sk", apiBase: "https://a.example")).GetAsync("ch_1");
                            public Task Other() => new ChargeService(new StripeClient("sk", apiBase: "https://b.example")).GetAsync("ch_1");
                        }
                        """
                )
                .Address.UnknownReason
        );

    [Fact]
    public void A_second_vendor_in_the_handler_is_a_fallback_for_the_first()
    {
        var clients = ClientCode.ExtractClients(
            """
            using SendGrid;
            using SendGrid.Helpers.Mail;
            class Mail(HttpClient http)
            {
                public async Task Send(SendGridMessage message)
                {
                    try { await new SendGridClient("key").SendEmailAsync(message); }
                    catch (HttpRequestException) { await http.PostAsync("https://api.mailjet.com/v3.1/send", null); }
                }
            }
            """
        );
        Assert.Equal(CallOutcome.Substitutes, Assert.Single(Assert.Single(clients, c => c.Name == "SendGrid").Calls).Outcome);
    }

    [Fact]
    public void No_rule_reports_a_vendor_library_client() =>
        Assert.Empty(
            HttpFacts
                .GetAllClients(
                    ClientCode
                        .CreateContext(
                            FactOptions.Default,
                            Stripe + "class Shop { public Task Run() => new ChargeService().GetAsync(\"ch_1\"); }"
                        )
                        .Context,
                    TestContext.Current.CancellationToken
                )
                .All
        );
}
