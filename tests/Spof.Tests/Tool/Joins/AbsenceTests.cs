using Spof.Analysis;
using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>A scan states that something is absent or unused only after a complete search.</summary>
public sealed class AbsenceTests
{
    [Theory]
    [InlineData(SmallSystemParts.Plain + "async Task SendAsync(Mail mail) => await mail.SendAsync();", RouteState.Unknown)]
    [InlineData("""app.MapGet("/", async (Mail mail) => { try { await mail.SendAsync(); } catch { } });""", RouteState.Degraded)]
    public async Task A_client_without_a_known_caller_is_no_proof_that_its_server_is_optional(string route, RouteState expected)
    {
        const string Setup = """builder.Services.AddHttpClient<Mail>(http => http.BaseAddress = new("http://mail"));""";
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("mail", 1)
            .AddProgram("desk", Setup, route, SmallSystemParts.MailClient);
        var scanned = (await system.ScanAsync()).System;
        var target = scanned.AnalyzedTargets.Single();

        var result = FailureSimulator.SimulateFailure(
            scanned,
            target.Id,
            [target.Components.Single(c => c.Name == "mail" && c.Kind == ComponentKind.Workload).Id]
        );

        Assert.Equal(expected, result.Services.Single(outcome => outcome.Service.Name == "desk").State);
    }

    [Theory]
    [InlineData("MeasureAsync(client.SendEmailAsync)", true)]
    [InlineData("client.Version", false)]
    public async Task A_method_of_a_vendor_that_is_passed_as_a_delegate_is_a_call(string body, bool isRequired)
    {
        const string Measure = """
            static async Task<Response> MeasureAsync(Func<SendGridMessage, CancellationToken, Task<Response>> send) =>
                await send(new SendGridMessage(), default);
            """;
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .AddUsings("desk", "SendGrid", "SendGrid.Helpers.Mail")
            .AddProgram(
                "desk",
                """var client = new SendGridClient(builder.Configuration["Key"]);""",
                $"""app.MapGet("/", () => {body});""" + Measure,
                "",
                "SendGrid"
            );

        var route = await SmallSystemParts.GetRootRouteAsync(system);

        Assert.Equal(isRequired, route.Needs.Any(need => need.Level == DependencyStrength.Hard));
    }

    [Theory]
    [InlineData("--profile live", true)]
    [InlineData("", false)]
    public async Task A_Compose_service_with_a_profile_runs_if_the_pipeline_selects_it(string option, bool isDeployed)
    {
        var workflow = $"""
            on: push
            jobs:
              deploy:
                steps:
                  - run: scp compose.yaml deploy@server:compose.yaml
                  - run: ssh deploy@server "docker compose {option} up -d"
            """;
        var system = new SmallSystem()
            .AddFile("compose.yaml", "services: { desk: { image: acme/desk, ports: ['80:80'], profiles: [live] } }")
            .AddFile(".github/workflows/deploy.yml", workflow);

        var scanned = (await system.ScanAsync()).System;

        Assert.Equal(isDeployed, scanned.AnalyzedTargets.SelectMany(target => target.Components).Any(c => c.Name == "desk"));
        Assert.Equal(!isDeployed, scanned.Gaps.Any(gap => gap.Reason.Contains("has a profile", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("""System.Reflection.Assembly.LoadFrom("plugins/rates.dll");""", true)]
    [InlineData("", false)]
    public async Task An_unreferenced_library_is_analyzed_if_the_server_loads_assemblies(string setup, bool isReported)
    {
        const string Plugin = """
            public class Rates : IRates
            {
                public Task<string> GetAsync() => new HttpClient().GetStringAsync("https://rates.northbank.internal/");
            }
            """;
        const string Project = """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><ProjectReference Include="../contracts/contracts.csproj" /></ItemGroup>
            </Project>
            """;
        var system = new SmallSystem()
            .AddProgram("desk", setup, SmallSystemParts.Plain)
            .AddLibrary("contracts", "public interface IRates { Task<string> GetAsync(); }", "desk")
            .AddFile("rates/rates.csproj", Project)
            .AddFile("rates/Rates.cs", Plugin);

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF1001") is { Level: FindingLevel.Warning });
    }

    [Theory]
    [InlineData("", FindingLevel.Note)]
    [InlineData("builder.Services.AddSingleton<Rates>();", FindingLevel.Warning)]
    public async Task A_class_that_nothing_creates_causes_no_warning(string setup, FindingLevel expected)
    {
        const string Rates = """
            public class Rates { public NpgsqlConnection Create() => new("Host=db1.internal.acme.net;Database=rates"); }
            """;
        var system = new SmallSystem()
            .AddUsings("desk", "Npgsql")
            .AddProgram("desk", setup, SmallSystemParts.Plain, Rates, "Npgsql");

        Assert.Equal(expected, (await system.ScanAsync()).Findings.Max(finding => finding.Level));
    }
}
