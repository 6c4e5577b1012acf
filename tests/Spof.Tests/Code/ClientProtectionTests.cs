using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>
/// Tests that a client's resilience depends on the package version of its project and on the program that runs it.
/// </summary>
public sealed class ClientProtectionTests
{
    private static string CreateProject(string sdk, string items) =>
        $"""<Project Sdk="{sdk}"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup><ItemGroup>{items}</ItemGroup></Project>""";

    private static async Task<CodeModel> Read(string package, string version, string program)
    {
        using var repository = new Repository()
            .AddFile(
                "Port.csproj",
                CreateProject("Microsoft.NET.Sdk.Web", $"""<PackageReference Include="{package}" Version="{version}" />""")
            )
            .AddFile("appsettings.json", """{ "Pilots": { "Retry": { "RetryBudget": { "RetryRatio": 0 } } } }""")
            .AddFile("Program.cs", program);
        return await repository.ReadAsync();
    }

    [Theory]
    [InlineData("9.0.2", "HttpRequestException", true)]
    [InlineData("16.4.0", "HttpRequestException", false)]
    [InlineData("16.4.0", "ApiException", false)]
    [InlineData("16.4.0", "ApiRequestException", true)]
    public async Task A_fallback_must_catch_the_exception_that_the_referenced_Refit_version_throws(
        string version,
        string caught,
        bool goesOn
    )
    {
        var project = (
            await Read(
                "Refit.HttpClientFactory",
                version,
                $$"""
                using Refit;
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddRefitClient<IPilots>().ConfigureHttpClient(c => c.BaseAddress = new("http://pilots"));
                var app = builder.Build();
                app.MapGet("/", async (IPilots pilots) => { try { return await pilots.Next(); } catch ({{caught}}) { return "nobody"; } });
                public interface IPilots { [Get("/next")] Task<string> Next(); }
                """
            )
        ).Projects[0];
        Assert.Equal(
            goesOn ? DependencyStrength.Soft : DependencyStrength.Hard,
            Assert.Single(project.Entries.SelectMany(e => e.Needs)).Level
        );
    }

    [Theory]
    [InlineData("11.0.1", "AddStandardResilienceHandler()", "True ", false)]
    [InlineData("11.0.1", "AddStandardResilienceHandler().UseBudgetedRetries()", "True 0.1", false)]
    [InlineData("11.0.1", "AddStandardResilienceHandler(o => o.Retry.RetryBudget = new() { RetryRatio = 0 })", "False 0", true)]
    [InlineData("11.0.1", "AddStandardResilienceHandler(builder.Configuration.GetSection(\"Pilots\"))", "False 0", true)]
    [InlineData("9.10.0", "AddStandardResilienceHandler(builder.Configuration.GetSection(\"Pilots\"))", "True ", false)]
    [InlineData("11.0.1", "AddResilienceHandler(\"own\", p => p.AddRetryWithBudget(sparing))", "True 0.1", false)]
    [InlineData("11.0.1", "AddResilienceHandler(\"own\", p => p.AddRetry(sparing))", "True 0.1", true)]
    public async Task A_retry_budget_applies_only_in_versions_that_support_it(
        string version,
        string handler,
        string retry,
        bool isReported
    )
    {
        var model = await Read(
            "Microsoft.Extensions.Http.Resilience",
            version,
            $"""
            using Microsoft.Extensions.Http.Resilience; using Polly;
            var builder = WebApplication.CreateBuilder(args);
            var sparing = new HttpRetryStrategyOptions();
            sparing.UseBudgetedRetries();
            builder.Services.AddHttpClient("pilots", c => c.BaseAddress = new("http://pilots")).{handler};
            """
        );
        var client = Assert.Single(model.Projects[0].Dependencies).Resilience;
        Assert.Equal(retry, FormattableString.Invariant($"{client.HasRetry} {client.RetryRatio}"));
        Assert.Equal(isReported, model.Findings.Any(f => f.RuleId == "SPOF3003"));
    }

    [Theory]
    [InlineData("(Charts charts) => charts.Load()", true)]
    [InlineData("() => 1", false)]
    public async Task A_client_in_a_library_is_reported_for_the_programs_that_reach_it(string route, bool isReported)
    {
        using var repository = new Repository()
            .AddFile(
                "Port/Port.csproj",
                CreateProject("Microsoft.NET.Sdk.Web", """<ProjectReference Include="../Common/Common.csproj" />""")
            )
            .AddFile(
                "Port/Program.cs",
                $"""var builder = WebApplication.CreateBuilder(args); builder.Services.AddCommon(); var app = builder.Build(); app.MapGet("/", {route});"""
            )
            .AddFile(
                "Common/Common.csproj",
                CreateProject("Microsoft.NET.Sdk", """<FrameworkReference Include="Microsoft.AspNetCore.App" />""")
            )
            .AddFile(
                "Common/Setup.cs",
                """
                using Microsoft.Extensions.DependencyInjection;
                public static class Setup { public static void AddCommon(this IServiceCollection services) => services.AddHttpClient<Charts>(); }
                public class Charts(HttpClient http) { public Task Load() => http.GetAsync("https://api.mapbox.com/a"); }
                """
            );
        Assert.Equal(isReported, (await repository.ReadAsync()).Findings.Any(f => f.RuleId == "SPOF3001"));
    }
}
