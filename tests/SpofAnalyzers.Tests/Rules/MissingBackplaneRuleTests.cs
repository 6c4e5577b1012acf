using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class MissingBackplaneRuleTests
{
    private const string Hub =
        "using Microsoft.AspNetCore.SignalR; class Prices : Hub { public Task Tell(string text) => Clients.All.SendAsync(\"told\", text); }";

    private static string CreateProgram(string services, string app = "") =>
        $$"""
            var builder = WebApplication.CreateBuilder(args);
            {{services}}
            var app = builder.Build();
            {{app}}
            app.Run();
            """;

    private static RuleTest Test => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF4005" };

    [Theory]
    [InlineData("builder.Services.[|AddSignalR|]();")]
    [InlineData("builder.Services.[|AddSignalR|](o => o.EnableDetailedErrors = true);")]
    [InlineData("builder.Services.[|AddSignalR|]().AddJsonProtocol();")]
    [InlineData("var hubs = builder.Services.[|AddSignalR|](); hubs.AddJsonProtocol();")]
    [InlineData("builder.Services.[|AddSignalR|]().AddHubOptions<Prices>(o => { });")]
    [InlineData("builder.Services.[|AddServerSideBlazor|]();")]
    [InlineData("builder.Services.AddRazorComponents().[|AddInteractiveServerComponents|]();")]
    [InlineData("builder.Services.[|AddServerSideBlazor|]().AddCircuitOptions(o => { });")]
    [InlineData("builder.Services.AddStackExchangeRedisCache(o => { }); builder.Services.[|AddSignalR|]();")]
    public Task Hubs_and_circuits_without_a_backplane_are_reported(string services) =>
        Test.VerifyAsync(CreateProgram(services), Hub);

    [Fact]
    public Task A_Startup_class_is_analyzed() =>
        Test.VerifyAsync(
            """
            public class Startup
            {
                public void ConfigureServices(IServiceCollection services) => services.[|AddSignalR|]();

                public static void Main(string[] args) => Host.CreateDefaultBuilder(args).ConfigureWebHostDefaults(web => web.UseStartup<Startup>()).Build().Run();
            }
            """,
            Hub
        );

    [Fact]
    public Task Sending_through_a_hub_context_outside_a_hub_is_recognized() =>
        Test.VerifyAsync(
            CreateProgram(
                    "builder.Services.[|AddSignalR|]();",
                    "app.MapPost(\"/tell\", (IHubContext<Echo> hub) => hub.Clients.All.SendAsync(\"told\"));"
                )
                .Insert(0, "using Microsoft.AspNetCore.SignalR;\n"),
            "class Echo : Microsoft.AspNetCore.SignalR.Hub { }"
        );

    [Theory]
    [InlineData("builder.Services.AddSignalR().AddStackExchangeRedis(\"cache\");")]
    [InlineData("builder.Services.AddSignalR().AddJsonProtocol().AddStackExchangeRedis(o => { });")]
    [InlineData(
        "var hubs = builder.Services.AddSignalR(); if (!builder.Environment.IsDevelopment()) { hubs.AddStackExchangeRedis(\"cache\"); }"
    )]
    [InlineData("builder.Services.AddSignalR().AddPostgresBackplane();")]
    [InlineData(
        "builder.Services.AddSignalR(); builder.Services.AddSingleton(typeof(Microsoft.AspNetCore.SignalR.HubLifetimeManager<>), typeof(Bus<>));"
    )]
    [InlineData("if (builder.Environment.IsDevelopment()) { builder.Services.AddSignalR(); }")]
    [InlineData("builder.Services.AddRazorComponents();")]
    [InlineData("builder.Services.AddSignalRCore();")]
    [InlineData(
        "builder.Services.AddRazorComponents().AddInteractiveServerComponents(); builder.Services.AddSignalR().AddAzureSignalR();"
    )]
    public Task Other_SignalR_configurations_are_not_reported(string services) =>
        Test.VerifyAsync(
            CreateProgram(services),
            Hub,
            """
            static class Backplanes
            {
                public static Microsoft.AspNetCore.SignalR.ISignalRServerBuilder AddPostgresBackplane(this Microsoft.AspNetCore.SignalR.ISignalRServerBuilder builder) => builder;
                public static Microsoft.AspNetCore.SignalR.ISignalRServerBuilder AddAzureSignalR(this Microsoft.AspNetCore.SignalR.ISignalRServerBuilder builder) => builder;
            }

            class Bus<T> { }
            """.Replace("AddPostgresBackplane", services.Contains("Postgres") ? "AddPostgresBackplane" : "AddOther")
        );

    [Fact]
    public Task Hubs_that_respond_only_to_the_caller_need_no_backplane() =>
        Test.VerifyAsync(
            CreateProgram("builder.Services.AddSignalR();"),
            "using Microsoft.AspNetCore.SignalR; class Quotes : Hub { public Task Ask(string name) => Clients.Caller.SendAsync(\"quote\", name.Length); }"
        );

    [Fact]
    public async Task Circuits_and_hubs_have_different_messages()
    {
        var found = await Test.RunAsync(
            CreateProgram("builder.Services.AddSignalR(); builder.Services.AddServerSideBlazor();"),
            Hub
        );
        Assert.Equal([DiagnosticSeverity.Info, DiagnosticSeverity.Info], found.Select(d => d.Severity));
        Assert.Contains("has no backplane", found[0].GetMessage());
        Assert.Contains("sticky sessions", found[1].GetMessage());
    }
}
