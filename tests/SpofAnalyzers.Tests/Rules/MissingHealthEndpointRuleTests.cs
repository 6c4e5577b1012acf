using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class MissingHealthEndpointRuleTests
{
    private static readonly (string, string) Platform = (
        "Shop.Platform",
        """
        public static class PlatformSetup
        {
            public static void UsePlatform(this Microsoft.AspNetCore.Builder.WebApplication app) { }
            public static void MapPlatform(Microsoft.AspNetCore.Routing.IEndpointRouteBuilder endpoints) { }
        }
        """
    );

    private static string CreateProgram(string statements, string end = "app.[|Run|]();") =>
        $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddControllers();
            var app = builder.Build();
            {{statements}}
            {{end}}
            """;

    private static Task VerifyAsync(params string[] sources) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF5001" }.VerifyAsync(sources);

    [Theory]
    [InlineData("app.MapGet(\"/orders\", () => \"none\");")]
    [InlineData("app.MapPost(\"/orders\", (string order) => order);")]
    [InlineData("app.MapControllers();")]
    [InlineData("app.MapRazorPages();")]
    [InlineData("app.MapDefaultControllerRoute();")]
    [InlineData("app.MapMethods(\"/orders\", new[] { \"GET\" }, () => \"none\");")]
    [InlineData("var orders = app.MapGroup(\"/orders\"); orders.MapGet(\"\", () => \"none\");")]
    [InlineData("app.MapGet(\"/orders/{id}/status\", (int id) => id);")]
    [InlineData("app.UseAuthentication(); app.UseCors(); app.MapControllers();")]
    public Task A_web_service_without_a_health_endpoint_is_reported(string statements) => VerifyAsync(CreateProgram(statements));

    [Fact]
    public Task Every_way_to_run_the_application_is_recognized() =>
        VerifyAsync(CreateProgram("app.MapControllers();", "await app.[|RunAsync|]();"));

    [Fact]
    public Task Endpoints_in_another_file_are_recognized() =>
        VerifyAsync(
            CreateProgram("app.MapOrders();"),
            "static class Orders { public static void MapOrders(this IEndpointRouteBuilder app) { app.MapGet(\"/orders\", () => 1); } }"
        );

    [Fact]
    public Task A_Startup_class_is_reported_where_it_maps_endpoints() =>
        VerifyAsync(
            """
            Host.CreateDefaultBuilder(args).ConfigureWebHostDefaults(web => web.UseStartup<Startup>()).Build().Run();
            class Startup
            {
                public void Configure(IApplicationBuilder app)
                {
                    app.UseRouting();
                    app.[|UseEndpoints|](endpoints => endpoints.MapControllers());
                }
            }
            """
        );

    [Theory]
    [InlineData("app.MapControllers(); app.MapHealthChecks(\"/health\");")]
    [InlineData("app.MapControllers(); app.UseHealthChecks(\"/hc\");")]
    [InlineData("app.MapControllers(); app.MapGet(\"/healthz\", () => \"ok\");")]
    [InlineData("app.MapControllers(); app.MapGet(\"/api/ping\", () => \"pong\");")]
    [InlineData("app.MapControllers(); app.Map(\"/alive\", inner => { });")]
    [InlineData("app.MapControllers(); app.MapWhen(c => c.Request.Path == \"/ready\", inner => { });")]
    [InlineData("app.UseStaticFiles();")]
    [InlineData("app.MapFallbackToFile(\"index.html\");")]
    [InlineData("")]
    [InlineData("if (app.Environment.IsDevelopment()) { app.MapGet(\"/debug\", () => 1); }")]
    public Task A_service_with_a_health_endpoint_or_without_endpoints_is_not_reported(string statements) =>
        VerifyAsync(CreateProgram(statements, "app.Run();"));

    [Fact]
    public Task A_middleware_may_serve_health_probes() =>
        VerifyAsync(
            CreateProgram("app.MapControllers(); app.UseMiddleware<HealthMiddleware>();", "app.Run();"),
            "class HealthMiddleware(RequestDelegate next) { public Task InvokeAsync(HttpContext context) => next(context); }"
        );

    [Theory]
    [InlineData("app.MapControllers(); app.UsePlatform();")]
    [InlineData("app.MapControllers(); PlatformSetup.MapPlatform(app);")]
    public Task Unavailable_code_may_map_a_health_endpoint(string statements) =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF5001",
            Libraries = [Platform],
        }.VerifyAsync(CreateProgram(statements, "app.Run();"));

    [Fact]
    public Task A_gRPC_health_service_is_a_health_endpoint() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF5001",
            Libraries =
            [
                (
                    "Grpc.AspNetCore.HealthChecks",
                    """
                    public static class GrpcHealthChecksEndpointRouteBuilderExtensions
                    {
                        public static void MapGrpcHealthChecksService(this Microsoft.AspNetCore.Routing.IEndpointRouteBuilder builder) { }
                    }
                    """
                ),
            ],
        }.VerifyAsync(CreateProgram("app.MapControllers(); app.MapGrpcHealthChecksService();", "app.Run();"));

    [Fact]
    public Task Functions_on_a_managed_platform_are_not_reported() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF5001",
            Libraries = [("Amazon.Lambda.AspNetCoreServer.Hosting", "public class Marker { }")],
        }.VerifyAsync(CreateProgram("app.MapControllers();", "app.Run();"));

    [Fact]
    public Task A_worker_without_endpoints_is_not_reported() => VerifyAsync("Host.CreateApplicationBuilder(args).Build().Run();");
}
