using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>
/// Tests rules that report missing setup. The tool reads programs whose packages were not restored, so an unresolved library
/// method might perform that setup.
/// </summary>
public sealed class MissingLibraryTests
{
    private static Task VerifyAsync(string rule, string services, string app = "") =>
        VerifyAsync(new DefaultRulesAnalyzer(), rule, services, app);

    private static Task VerifyAsync(DiagnosticAnalyzer analyzer, string rule, string services, string app) =>
        new RuleTest
        {
            Analyzer = analyzer,
            Rule = rule,
            LacksLibrary = true,
        }.VerifyAsync(
            $$"""
            using Microsoft.AspNetCore.SignalR;
            var builder = WebApplication.CreateBuilder(args);
            {{services}}
            var app = builder.Build();
            {{app}}
            class Chat : Hub { public Task Say(string words) => Clients.All.SendAsync("said", words); }
            """
        );

    [Theory]
    [InlineData("builder.AddShopPlatform();")]
    [InlineData("builder.Services.AddShopPlatform();")]
    [InlineData("builder.Host.UseShopPlatform();")]
    [InlineData("builder.AddShopPlatform(platform => platform.Name = \"orders\");")]
    public Task An_unresolved_setup_method_may_register_a_backplane(string setup) =>
        VerifyAsync("SPOF4005", setup + " builder.Services.AddSignalR();", "app.MapHub<Chat>(\"/chat\");");

    [Theory]
    [InlineData("builder.Services.AddSwaggerGen();")]
    [InlineData("builder.Services.AddMediatR(c => c.RegisterServicesFromAssembly(typeof(Chat).Assembly));")]
    [InlineData("if (builder.Environment.IsDevelopment()) { builder.AddShopPlatform(); }")]
    [InlineData("var settings = new Dictionary<string, string>(); settings.AddShopPlatform();")]
    [InlineData("builder.Services.AddControllers(1, 2, 3);")]
    public Task A_call_to_a_well_known_library_or_unrelated_to_the_host_does_not_suppress_the_diagnostic(string setup) =>
        Task.WhenAll(
            VerifyAsync(
                "SPOF4003",
                setup + " builder.Services.AddControllersWithViews(); builder.Services.[|AddSession|]();",
                "app.UseSession();"
            ),
            VerifyAsync("SPOF4004", setup + " builder.Services.[|AddControllersWithViews|]();"),
            VerifyAsync("SPOF4005", setup + " builder.Services.[|AddSignalR|]();", "app.MapHub<Chat>(\"/chat\");")
        );

    [Theory]
    [InlineData("app.MapShopEndpoints(); app.Run();")]
    [InlineData("app.UseShopPlatform(); app.Run();")]
    [InlineData("app.MapGroup(\"/shop\").MapShopEndpoints(); app.Run();")]
    [InlineData("((IEndpointRouteBuilder)app).MapShopEndpoints(); app.Run();")]
    public Task An_unresolved_method_that_receives_the_application_may_map_health_endpoints(string statements) =>
        VerifyAsync("SPOF5001", "builder.Services.AddControllers();", "app.MapControllers(); " + statements);

    [Theory]
    [InlineData("app.UseSwagger(); app.UseSwaggerUI(); app.[|Run|]();")]
    [InlineData("app.MapScalarApiReference(); app.[|Run|]();")]
    [InlineData("if (app.Environment.IsDevelopment()) { app.UseShopPlatform(); } app.[|Run|]();")]
    public Task A_well_known_library_is_not_assumed_to_map_health_endpoints(string statements) =>
        VerifyAsync("SPOF5001", "builder.Services.AddControllers();", "app.MapControllers(); " + statements);

    private const string Payments = """
        builder.Services.AddHttpClient("stripe", c => c.BaseAddress = new Uri("https://api.stripe.com"));
        """;

    private const string Charge = """
        app.MapPost("/pay", async (IHttpClientFactory f) => (await f.CreateClient("stripe").PostAsync("v1/charges", null)).EnsureSuccessStatusCode());
        """;

    [Theory]
    [InlineData("builder.AddServiceDefaults();")]
    [InlineData("builder.AddShopServiceDefaults();")]
    [InlineData("builder.Services.AddShopResilience();")]
    public Task Unresolved_defaults_may_make_every_client_resilient(string setup) =>
        VerifyAsync(new UnprotectedClientAnalyzer(), "SPOF3001", setup + Payments, Charge);

    [Theory]
    [InlineData("builder.Services.AddSwaggerGen();")]
    [InlineData("builder.Services.AddShopPrices();")]
    [InlineData("if (builder.Environment.IsDevelopment()) { builder.AddServiceDefaults(); }")]
    public Task A_setup_method_unrelated_to_resilience_makes_no_client_resilient(string setup) =>
        VerifyAsync(
            new UnprotectedClientAnalyzer(),
            "SPOF3001",
            setup + Payments.Replace("AddHttpClient", "[|AddHttpClient|]", StringComparison.Ordinal),
            Charge
        );
}
