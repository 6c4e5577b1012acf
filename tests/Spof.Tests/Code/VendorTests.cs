using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests that a call through a vendor's library is a dependency, even if the library is not available.</summary>
public sealed class VendorTests
{
    private static async Task<CodeModel> Read(string program)
    {
        using var repository = new Repository()
            .AddFile(
                "Shop.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            )
            .AddFile("Program.cs", program);
        return await repository.ReadAsync();
    }

    [Theory]
    [InlineData("using Stripe;", "await new PaymentIntentService().CreateAsync(null);", "Stripe api.stripe.com Both")]
    [InlineData(
        "using Stripe.Checkout;",
        "var sessions = new SessionService(); sessions.Create(null);",
        "Stripe api.stripe.com Both"
    )]
    [InlineData(
        "using SendGrid;",
        "ISendGridClient mail = null!; await mail.SendEmailAsync(null);",
        "SendGrid api.sendgrid.com Both"
    )]
    [InlineData("using Twilio.Rest.Api.V2010.Account;", "MessageResource.Create(body: \"Hello\");", "Twilio api.twilio.com Both")]
    [InlineData(
        "using OpenAI.Chat;",
        "ChatClient chat = new(\"gpt\", \"key\"); await chat.CompleteChatAsync(\"Hello\");",
        "OpenAI api.openai.com Read"
    )]
    [InlineData(
        "using Anthropic;",
        "var client = new AnthropicClient(); await client.Messages.Create(null);",
        "Anthropic api.anthropic.com Both"
    )]
    [InlineData(
        "using Octokit;",
        "GitHubClient github = new(null); await github.Repository.Get(\"a\", \"b\");",
        "GitHub api.github.com Read"
    )]
    [InlineData(
        "using Telegram.Bot;",
        "var bot = new TelegramBotClient(\"token\"); await bot.SendMessage(1, \"Hello\");",
        "Telegram api.telegram.org Both"
    )]
    public async Task A_vendor_call_is_matched_by_name(string import, string statements, string expected)
    {
        var dependency = Assert.Single((await Read($"{import}\n{statements}")).ResolveDependencies());
        Assert.Equal(expected, $"{dependency.Name} {Assert.Single(dependency.Address.Endpoints).Host} {dependency.Access}");
        Assert.Equal((PremiseBasis.Guessed, DependencyStrength.Hard), (dependency.Evidence[0].Basis, dependency.Strength));
    }

    [Theory]
    [InlineData("using Stripe;", "EventUtility.ConstructEvent(\"{}\", \"signature\", \"secret\");")]
    [InlineData(
        "using Stripe;",
        "new OrderService().CreateAsync(null);\nclass OrderService { public Task CreateAsync(object? o) => Task.CompletedTask; }"
    )]
    [InlineData("using Stripe;", "var options = new ChargeCreateOptions(); options.Get(\"x\");")]
    [InlineData("using Stripe;", "var client = new StripeClient(\"sk\");")]
    [InlineData("using Shop;", "new PaymentIntentService().CreateAsync(null);")]
    public async Task Other_calls_are_not_matched_as_vendor_calls(string import, string statements) =>
        Assert.Empty((await Read($"{import}\n{statements}")).Projects[0].Dependencies);

    [Fact]
    public async Task An_address_that_only_the_missing_library_would_show_is_unknown()
    {
        var dependency = Assert.Single((
                await Read(
                    """
                    using Azure.AI.OpenAI;
                    using OpenAI.Chat;
                    ChatClient chat = new AzureOpenAIClient(new Uri("https://acme.openai.azure.com"), null).GetChatClient("gpt");
                    await chat.CompleteChatAsync("Hello");
                    """
                )
            ).Projects[0].Dependencies);
        Assert.Empty(dependency.Address.Endpoints);
    }

    [Fact]
    public async Task A_vendor_with_a_fallback_to_a_second_vendor_is_not_required_alone()
    {
        var dependencies = (
            await Read(
                """
                using SendGrid;
                var http = new HttpClient();
                var app = WebApplication.Create(args);
                app.MapPost("/mail", async (ISendGridClient mail) =>
                {
                    try { await mail.SendEmailAsync(null); }
                    catch (HttpRequestException) { await http.PostAsync("https://api.mailjet.com/v3.1/send", null); }
                });
                app.Run();
                """
            )
        ).ResolveDependencies();
        var first = Assert.Single(dependencies, d => d.Name == "SendGrid");
        var second = Assert.Single(dependencies, d => d.Name != "SendGrid");
        Assert.Equal((DependencyStrength.Soft, DependencyStrength.Hard), (first.Strength, second.Strength));
        Assert.Equal([first.Id], second.AlternativeTo);
    }
}
