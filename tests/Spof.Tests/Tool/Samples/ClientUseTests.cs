using Spof.Model;

namespace Spof.Tool.Tests.Samples;

/// <summary>Verifies how the use of a client in code affects the finding about the third party that it calls.</summary>
public sealed class ClientUseTests
{
    private static async Task<(Assessment Assessment, FindingLevel? Level, Finding? Finding)> ScanAsync(
        string program,
        string more = ""
    )
    {
        using var shop = new Shop().WithFile("src/Checkout/Program.cs", program).WithFile("src/Checkout/More.cs", more);
        var assessment = await shop.ScanAsync();
        var finding = assessment.Findings.SingleOrDefault(f => f is { RuleId: "SPOF7001", NodeId: "host:api.stripe.com" });
        return (assessment, finding?.Level, finding);
    }

    private const string Registered = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddHttpClient("stripe", c => c.BaseAddress = new Uri("https://api.stripe.com"));
        var app = builder.Build();
        ENDPOINT
        app.Run();
        """;

    [Fact]
    public async Task An_unused_registration_is_not_an_error()
    {
        var used = await ScanAsync(
            Registered.Replace(
                "ENDPOINT",
                "app.MapGet(\"/\", (IHttpClientFactory f) => f.CreateClient(\"stripe\").GetStringAsync(\"v1\"));",
                StringComparison.Ordinal
            )
        );
        Assert.Equal(FindingLevel.Error, used.Level);

        var unused = await ScanAsync(Registered.Replace("ENDPOINT", "", StringComparison.Ordinal));
        Assert.NotEqual(FindingLevel.Error, unused.Level);
        var sets = unused
            .Assessment.Targets.SelectMany(t => t.EntryPoints)
            .SelectMany(e => e.CutSets)
            .Where(s => s.Events.Any(e => e.NodeId == "host:api.stripe.com"))
            .ToArray();
        Assert.All(sets, s => Assert.Equal(OutageCertainty.Possible, s.Verdict));
        Assert.Contains(sets, s => s.Unknowns.Any(u => u.Reason == CodeDependency.UnreachedReason));
    }

    [Fact]
    public async Task A_dependency_of_only_a_hosted_service_does_not_fail_requests()
    {
        var (assessment, level, _) = await ScanAsync(
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHostedService<Rates>();
            var app = builder.Build();
            app.MapGet("/", () => "ok");
            app.Run();
            """,
            """
            public class Rates : BackgroundService
            {
                private static readonly HttpClient Http = new();
                protected override async Task ExecuteAsync(CancellationToken token) => await Http.GetStringAsync("https://api.stripe.com/v1/rates", token);
            }
            """
        );
        Assert.NotEqual(FindingLevel.Error, level);
        Assert.Equal(
            UsagePhases.Background,
            Assert.Single(assessment.System.Targets[0].Dependencies, d => d.Targets.Contains("host:api.stripe.com")).Phase
        );
    }

    [Fact]
    public async Task The_evidence_chain_of_a_shared_client_starts_where_the_host_is_specified()
    {
        var (_, _, finding) = await ScanAsync(
            """
            var app = WebApplication.Create(args);
            app.MapGet("/", () => Rates.Get());
            app.Run();
            """,
            """
            public static class Rates
            {
                private static readonly HttpClient Http = new();
                public static Task<string> Get() => Http.GetStringAsync("https://api.stripe.com/v1/rates");
            }
            """
        );
        Assert.Equal("src/Checkout/More.cs:4", finding!.Chain.First(e => e.Layer == EvidenceLayer.Code).At.ToString());
    }

    [Fact]
    public async Task A_finding_accepted_in_code_is_hidden_and_reported_as_accepted()
    {
        var (assessment, _, _) = await ScanAsync(
            """
            var app = WebApplication.Create(args);
            app.MapGet("/", () => Rates.Get());
            app.Run();
            """,
            """
            [System.Diagnostics.CodeAnalysis.SuppressMessage("Reliability", "SPOF3001", Justification = "accepted")]
            public static class Rates
            {
                private static readonly HttpClient Http = new();
                public static Task<string> Get() => Http.GetStringAsync("https://api.stripe.com/v1/rates");
            }
            """
        );
        Assert.DoesNotContain(assessment.Findings, f => f.RuleId == "SPOF3001");
        Assert.Contains(assessment.System.Assumptions, a => a.Statement.Contains("SPOF3001 (1)", StringComparison.Ordinal));
    }
}
