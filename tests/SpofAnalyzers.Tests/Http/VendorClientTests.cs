using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Flow;

namespace SpofAnalyzers.Tests.Http;

/// <summary>Calls through the library of a vendor lead to the vendor, though no code names its address.</summary>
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
    public void A_call_through_the_library_leads_to_the_vendor(string import, string call, string expected)
    {
        var client = ClientCode.One($"{import}\nclass Shop {{ public Task Run() => {call}; }}");
        var site = Assert.Single(client.Calls);
        Assert.Equal(expected, $"{client.Name} {client.Address.Text} {site.Method} {site.IsUnsafe}");
        Assert.Equal((ClientKind.Library, false), (client.Kind, client.IsMatchedByName));
    }

    [Theory]
    [InlineData("EventUtility.ConstructEvent(\"{}\", \"signature\", \"secret\")")]
    [InlineData("StripeConfiguration.ApiKey = \"sk\"")]
    [InlineData("new StripeClient(\"sk\")")]
    [InlineData("new SendGrid.Helpers.Mail.SendGridMessage().SetFrom(\"a@b.example\")")]
    [InlineData("new OpenAI.OpenAIClient(\"key\").GetChatClient(\"gpt\")")]
    public void What_stays_in_the_process_is_no_call(string statement) =>
        Assert.Empty(ClientCode.Of(Stripe + "class Shop { public void Run() { " + statement + "; } }"));

    [Fact]
    public void All_calls_of_one_vendor_are_one_client() =>
        Assert.Equal(
            ["CreateAsync", "GetAsync"],
            ClientCode
                .One(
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
    public void The_address_that_the_library_is_told_counts(string client, string address) =>
        Assert.Equal(
            address,
            ClientCode
                .One(Stripe + "class Shop { public Task Run() => new ChargeService(" + client + ").GetAsync(\"ch_1\"); }")
                .Address.Text
        );

    [Fact]
    public void Two_addresses_leave_it_open() =>
        Assert.Equal(
            "clients of Stripe are configured with different addresses",
            ClientCode
                .One(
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
    public void A_second_vendor_in_the_handler_stands_in_for_the_first()
    {
        var clients = ClientCode.Of(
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
    public void No_rule_judges_a_library() =>
        Assert.Empty(
            HttpFacts
                .OfCompilation(
                    ClientCode
                        .Context(
                            FactOptions.Default,
                            Stripe + "class Shop { public Task Run() => new ChargeService().GetAsync(\"ch_1\"); }"
                        )
                        .Context,
                    TestContext.Current.CancellationToken
                )
                .All
        );
}
