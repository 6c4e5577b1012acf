using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests the endpoints that a gateway handles itself, and the dependencies that only they have.</summary>
public sealed class GatewayEndpointTests
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
          <ItemGroup>
            <PackageReference Include="Yarp.ReverseProxy" Version="2.3.0" /><PackageReference Include="Npgsql.DependencyInjection" Version="9.0.0" />
            <Using Include="Npgsql" />
          </ItemGroup>
        </Project>
        """;

    private const string Quote =
        "app.MapGet(\"/quote\", (NpgsqlDataSource db) => db.CreateCommand(\"select 1\").ExecuteScalarAsync());";

    private const string Controller =
        "public class QuoteController(NpgsqlDataSource db) : Microsoft.AspNetCore.Mvc.ControllerBase { [Microsoft.AspNetCore.Mvc.HttpGet(\"quote\")] public object? Get() => db.CreateCommand(\"select 1\").ExecuteScalar(); }";

    private static async Task<CodeProject> Read(string endpoints, string more = "", string forwarding = "app.MapReverseProxy();")
    {
        using var repository = new Repository()
            .AddFile("Gw.csproj", Project)
            .AddFile("More.cs", more)
            .AddFile(
                "Program.cs",
                $"""
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddNpgsqlDataSource("Host=pg").AddControllers();
                var app = builder.Build();
                {endpoints}
                {forwarding}
                app.Run();
                """
            );
        return (await repository.ReadAsync()).Projects[0];
    }

    [Theory]
    [InlineData(Quote, "")]
    [InlineData(
        "app.MapGroup(\"/v1\").MapPost(\"/quote\", async (HttpContext context, NpgsqlDataSource db) => { await db.CreateCommand(\"select 1\").ExecuteScalarAsync(); });",
        ""
    )]
    [InlineData("app.MapControllers();", Controller)]
    public async Task A_dependency_that_only_local_endpoints_use_belongs_to_them(string endpoints, string more)
    {
        var project = await Read(endpoints, more);

        Assert.NotNull(project.OwnEndpoint);
        Assert.True(Assert.Single(project.Dependencies).IsOfOwnEndpoints);
    }

    [Theory]
    [InlineData(
        "app.Use(async (HttpContext c, RequestDelegate next) => { c.RequestServices.GetRequiredService<NpgsqlDataSource>().CreateCommand(\"\").ExecuteScalar(); await next(c); });",
        ""
    )]
    [InlineData(
        "app.MapReverseProxy(p => p.Use((c, next) => { c.RequestServices.GetRequiredService<NpgsqlDataSource>().CreateCommand(\"\").ExecuteScalar(); return next(c); }));",
        ""
    )]
    public async Task A_dependency_that_other_code_also_uses_may_be_required_for_forwarding(string middleware, string more) =>
        Assert.False(Assert.Single((await Read(Quote + middleware, more)).Dependencies).IsOfOwnEndpoints);

    [Theory]
    [InlineData("", "app.MapReverseProxy();")]
    [InlineData("app.MapGet(\"/healthz\", () => \"ok\");", "app.MapReverseProxy();")]
    [InlineData("if (app.Environment.IsDevelopment()) { app.MapGet(\"/debug\", () => \"ok\"); }", "app.MapReverseProxy();")]
    [InlineData(Quote, "")]
    public async Task Probes_development_endpoints_and_non_gateways_yield_no_local_gateway_endpoint(
        string endpoints,
        string forwarding
    ) => Assert.Null((await Read(endpoints, "", forwarding)).OwnEndpoint);
}
