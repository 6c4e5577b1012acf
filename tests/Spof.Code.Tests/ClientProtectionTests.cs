using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>What protects a client depends on the version that its project asks for, and on the program that runs it.</summary>
public sealed class ClientProtectionTests
{
    private static string Project(string sdk, string items) =>
        $"""<Project Sdk="{sdk}"><PropertyGroup><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup><ItemGroup>{items}</ItemGroup></Project>""";

    private static async Task<CodeModel> Read(string package, string version, string program)
    {
        using var repository = new Repository()
            .With(
                "Port.csproj",
                Project("Microsoft.NET.Sdk.Web", $"""<PackageReference Include="{package}" Version="{version}" />""")
            )
            .With("appsettings.json", """{ "Pilots": { "Retry": { "RetryBudget": { "RetryRatio": 0 } } } }""")
            .With("Program.cs", program);
        return await repository.ReadAsync();
    }

    [Theory]
    [InlineData("9.0.2", "HttpRequestException", true)]
    [InlineData("16.4.0", "HttpRequestException", false)]
    [InlineData("16.4.0", "ApiException", false)]
    [InlineData("16.4.0", "ApiRequestException", true)]
    public async Task A_fallback_catches_what_this_version_of_refit_throws(string version, string caught, bool goesOn)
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
        Assert.Equal(goesOn ? Strength.Soft : Strength.Hard, Assert.Single(project.Dependencies).Strength);
        Assert.Equal(goesOn ? NeedLevel.Soft : NeedLevel.Hard, Assert.Single(project.Entries.SelectMany(e => e.Needs)).Level);
    }

    [Theory]
    [InlineData("11.0.1", "AddStandardResilienceHandler()", "True ", false)]
    [InlineData("11.0.1", "AddStandardResilienceHandler().UseBudgetedRetries()", "True 0.1", false)]
    [InlineData("11.0.1", "AddStandardResilienceHandler(o => o.Retry.RetryBudget = new() { RetryRatio = 0 })", "False 0", true)]
    [InlineData("11.0.1", "AddStandardResilienceHandler(builder.Configuration.GetSection(\"Pilots\"))", "False 0", true)]
    [InlineData("9.10.0", "AddStandardResilienceHandler(builder.Configuration.GetSection(\"Pilots\"))", "True ", false)]
    [InlineData("11.0.1", "AddResilienceHandler(\"own\", p => p.AddRetryWithBudget(sparing))", "True 0.1", false)]
    [InlineData("11.0.1", "AddResilienceHandler(\"own\", p => p.AddRetry(sparing))", "True 0.1", true)]
    public async Task A_budget_bounds_retries_where_the_version_has_budgets(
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
    public async Task A_client_of_a_library_is_a_finding_of_the_programs_whose_work_leads_to_it(string route, bool isReported)
    {
        using var repository = new Repository()
            .With(
                "Port/Port.csproj",
                Project("Microsoft.NET.Sdk.Web", """<ProjectReference Include="../Common/Common.csproj" />""")
            )
            .With(
                "Port/Program.cs",
                $"""var builder = WebApplication.CreateBuilder(args); builder.Services.AddCommon(); var app = builder.Build(); app.MapGet("/", {route});"""
            )
            .With(
                "Common/Common.csproj",
                Project("Microsoft.NET.Sdk", """<FrameworkReference Include="Microsoft.AspNetCore.App" />""")
            )
            .With(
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
