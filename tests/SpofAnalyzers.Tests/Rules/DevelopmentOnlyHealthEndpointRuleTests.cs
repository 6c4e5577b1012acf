using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class DevelopmentOnlyHealthEndpointRuleTests
{
    private const string Usings = "using Microsoft.AspNetCore.Diagnostics.HealthChecks;\n";

    /// <summary>The service defaults project of a solution, referenced without its source.</summary>
    private static readonly (string, string) Defaults = (
        "Shop.ServiceDefaults",
        """
        namespace Microsoft.Extensions.Hosting;
        public static class Extensions
        {
            public static Microsoft.AspNetCore.Builder.WebApplication MapDefaultEndpoints(this Microsoft.AspNetCore.Builder.WebApplication app) => app;
        }
        """
    );

    private static RuleTest Rule => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF5002" };

    private static string CreateProgram(string statements) =>
        $$"""
            {{Usings}}var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHealthChecks();
            var app = builder.Build();
            app.MapGet("/orders", () => "none");
            {{statements}}
            app.Run();
            """;

    [Theory]
    [InlineData("if (app.Environment.IsDevelopment()) { app.[|MapHealthChecks|](\"/health\"); }")]
    [InlineData("if (app.Environment.IsDevelopment()) app.[|MapHealthChecks|](\"/health\");")]
    [InlineData(
        "if (app.Environment.IsDevelopment()) { app.[|MapHealthChecks|](\"/health\"); app.MapHealthChecks(\"/alive\", new HealthCheckOptions { Predicate = r => r.Tags.Contains(\"live\") }); }"
    )]
    [InlineData(
        "if (app.Environment.IsDevelopment()) { app.UseDeveloperExceptionPage(); app.[|UseHealthChecks|](\"/health\"); }"
    )]
    [InlineData("if (!app.Environment.IsDevelopment()) { app.UseHsts(); } else { app.[|MapHealthChecks|](\"/health\"); }")]
    [InlineData("if (app.Environment.IsEnvironment(\"Local\")) { app.[|MapHealthChecks|](\"/health\"); }")]
    [InlineData("if (app.Environment.EnvironmentName == \"Development\") { app.[|MapHealthChecks|](\"/health\"); }")]
    [InlineData("if (app.Environment.IsDevelopment() && args.Length == 0) { app.[|MapHealthChecks|](\"/health\"); }")]
    [InlineData("var isDev = app.Environment.IsDevelopment(); if (isDev) { app.[|MapHealthChecks|](\"/health\"); }")]
    [InlineData("if (app.Environment.IsDevelopment()) { app.[|MapHealthChecks|](\"/health\").RequireHost(\"*:8081\"); }")]
    [InlineData(
        "if (app.Environment.IsDevelopment()) { app.[|MapHealthChecks|](\"/health\"); app.MapGet(\"/ping\", () => \"pong\"); }"
    )]
    [InlineData(
        "if (app.Environment.IsDevelopment()) { Probes(app); } void Probes(WebApplication web) { web.[|MapHealthChecks|](\"/health\"); }"
    )]
    [InlineData(
        "if (app.Environment.IsDevelopment()) { app.[|MapHealthChecks|](\"/health\"); } app.MapGet(\"/orders/{id}/status\", (int id) => id);"
    )]
    public Task Development_only_health_endpoints_are_reported(string statements) => Rule.VerifyAsync(CreateProgram(statements));

    /// <summary>
    /// The class name does not count as another endpoint, and two mappings behind one check produce one finding.
    /// </summary>
    [Fact]
    public Task An_early_return_outside_of_development_is_a_development_check() =>
        Rule.VerifyAsync(
            CreateProgram("app.MapHealthCheckEndpoints();")
                + """

                static class HealthCheckEndpoints
                {
                    public static void MapHealthCheckEndpoints(this WebApplication app)
                    {
                        if (!app.Environment.IsDevelopment())
                            return;
                        app.[|MapHealthChecks|]("/health");
                        app.MapHealthChecks("/alive", new HealthCheckOptions { Predicate = r => r.Tags.Contains("live") });
                    }
                }
                """
        );

    [Theory]
    [InlineData("app.MapHealthChecks(\"/health\");")]
    [InlineData("if (app.Environment.IsDevelopment()) { app.MapHealthChecks(\"/health\"); } app.MapHealthChecks(\"/healthz\");")]
    [InlineData("if (!app.Environment.IsDevelopment()) { app.MapHealthChecks(\"/health\"); }")]
    [InlineData("if (!app.Environment.IsProduction()) { app.MapHealthChecks(\"/health\"); }")]
    [InlineData(
        "if (app.Environment.IsDevelopment() || app.Configuration.GetValue<bool>(\"Health\")) { app.MapHealthChecks(\"/health\"); }"
    )]
    [InlineData("if (app.Environment.IsEnvironment(\"Staging\")) { app.MapHealthChecks(\"/health\"); }")]
    [InlineData(
        "if (app.Environment.IsDevelopment()) { app.MapHealthChecks(\"/health\"); } app.MapGet(\"/healthz\", () => \"ok\");"
    )]
    [InlineData("if (app.Environment.IsDevelopment()) { app.MapHealthChecks(\"/health\"); } app.Map(\"/ready\", inner => { });")]
    [InlineData(
        "const string Probe = \"/api/live\"; if (app.Environment.IsDevelopment()) { app.MapHealthChecks(\"/health\"); } app.MapGet(Probe, () => \"ok\");"
    )]
    [InlineData("if (app.Environment.IsDevelopment()) { app.UseDeveloperExceptionPage(); }")]
    [InlineData("Probes(app, args.Length); void Probes(WebApplication web, int n) { web.MapHealthChecks(\"/health\"); }")]
    public Task Endpoints_available_in_production_are_not_reported(string statements) =>
        Rule.VerifyAsync(CreateProgram(statements));

    [Theory]
    [InlineData(
        "using Microsoft.AspNetCore.Mvc; [Route(\"health\")] public class Ops : ControllerBase { [HttpGet] public string Get() => \"ok\"; }"
    )]
    [InlineData(
        "using Microsoft.AspNetCore.Mvc; public class Ops : ControllerBase { [HttpGet(\"/healthz\")] public string Get() => \"ok\"; }"
    )]
    [InlineData("public class HealthController : Microsoft.AspNetCore.Mvc.ControllerBase { }")]
    public Task A_controller_that_serves_probes_counts_as_a_health_endpoint(string controller) =>
        Rule.VerifyAsync(CreateProgram("if (app.Environment.IsDevelopment()) { app.MapHealthChecks(\"/health\"); }"), controller);

    [Fact]
    public Task A_defaults_library_is_reported() =>
        Rule.VerifyAsync(
            """
            public static class Extensions
            {
                public static WebApplication MapDefaultEndpoints(this WebApplication app)
                {
                    if (app.Environment.IsDevelopment())
                    {
                        app.[|MapHealthChecks|]("/health");
                        app.MapHealthChecks("/alive");
                    }

                    return app;
                }
            }
            """
        );

    [Fact]
    public async Task A_service_that_relies_on_the_template_gets_a_hint()
    {
        var test = new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF5002",
            Libraries = [Defaults],
        };
        var found = Assert.Single(await test.RunAsync(CreateProgram("app.MapDefaultEndpoints();")));
        Assert.Equal(DiagnosticSeverity.Info, found.Severity);
        Assert.StartsWith(
            "'MapDefaultEndpoints'",
            found.GetMessage(System.Globalization.CultureInfo.InvariantCulture),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("app.MapDefaultEndpoints(); app.MapHealthChecks(\"/healthz\");")]
    [InlineData("app.MapDefaultEndpoints(); app.MapGet(\"/health\", () => 1);")]
    public Task A_service_with_its_own_health_endpoint_gets_no_hint(string statements) =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF5002",
            Libraries = [Defaults],
        }.VerifyAsync(CreateProgram(statements));

    [Fact]
    public async Task The_template_is_analyzed_from_its_source_if_available()
    {
        var changed = (
            Defaults.Item1,
            Defaults.Item2.Replace(
                "=> app;",
                "{ Microsoft.AspNetCore.Builder.HealthCheckEndpointRouteBuilderExtensions.MapHealthChecks(app, \"/health\"); return app; }",
                StringComparison.Ordinal
            )
        );
        Assert.Empty(
            await new RuleTest
            {
                Analyzer = new DefaultRulesAnalyzer(),
                Rule = "SPOF5002",
                Libraries = [changed],
            }.RunAsync(CreateProgram("app.MapDefaultEndpoints();"))
        );
    }

    [Fact]
    public Task A_method_listed_in_the_options_counts_as_mapping_in_production() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF5002",
            Libraries = [Defaults],
            Options = ["spof.health_methods = MapDefaultEndpoints"],
        }.VerifyAsync(CreateProgram("app.MapDefaultEndpoints();"));
}
