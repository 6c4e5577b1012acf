using Spof.Analysis.Changes;
using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests a probe, the health checks that its endpoint runs, and their dependencies.</summary>
public sealed class ProbeTests
{
    private const string Live = "livenessProbe: { httpGet: { path: /well, port: 80 } }";
    private const string Ready = "readinessProbe: { httpGet: { path: /well, port: 80 } }";
    private const string Tagged = """AddCheck<CoverCheck>("covers", tags: ["remote"])""";
    private const string Needed = "(Covers covers) => covers.GetAsync()";
    private const string Optional =
        """async (Covers covers) => { try { return await covers.GetAsync(); } catch (Exception) { return "plain"; } }""";

    private static SmallSystem CreateDesk(string probe, string check, string options, string route, string path = "\"/well\"") =>
        new SmallSystem()
            .AddUsings("desk", "Microsoft.Extensions.Diagnostics.HealthChecks")
            .Deploy("desk", 2, FormatVariable("Covers", "http://covers") + ", " + probe)
            .Deploy("covers", 1)
            .AddProgram(
                "desk",
                $"""
                builder.Services.AddHttpClient<Covers>(c => c.BaseAddress = new Uri(builder.Configuration["Covers"]!));
                builder.Services.AddHealthChecks().{check};
                """,
                $"""
                app.MapHealthChecks({path}{options});
                app.MapGroup("/inner").MapHealthChecks("/all");
                app.MapGet("/hours", () => "9 to 5");
                app.MapGet("/cover", {route});
                """,
                """
                class Covers(HttpClient http) { public Task<string> GetAsync() => http.GetStringAsync("one"); }
                class PaymentCheck : IHealthCheck
                {
                    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken stop)
                    {
                        await new HttpClient().GetStringAsync("https://api.stripe.com/v1");
                        return HealthCheckResult.Healthy();
                    }
                }
                class CoverCheck(Covers covers) : IHealthCheck
                {
                    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken stop)
                    {
                        try { await covers.GetAsync(); return HealthCheckResult.Healthy(); }
                        catch (Exception) { return HealthCheckResult.Unhealthy(); }
                    }
                }
                """
            );

    [Fact]
    public async Task A_probe_that_checks_one_more_dependency_is_worse()
    {
        const string Second = """.AddCheck<PaymentCheck>("payments")""";
        var before = await CreateDesk(Live, Tagged, "", Needed).ScanAsync(SpofSettings.Default);
        var after = await CreateDesk(Live, Tagged + Second, "", Needed).ScanAsync(SpofSettings.Default);

        Assert.Contains(BaselineComparison.Compare(after, BaselineBuilder.Build(before)).Changes!.Findings, c =>
            c is { RuleId: "SPOF7009", Kind: FindingChangeKind.Worse }
        );
        Assert.DoesNotContain(BaselineComparison.Compare(before, BaselineBuilder.Build(after)).Changes!.Findings, c =>
            c.RuleId == "SPOF7009"
        );
    }

    [Theory]
    [InlineData(Live, Tagged, "", Needed, FindingLevel.Warning)]
    [InlineData(
        "livenessProbe: { exec: { command: [sh, -c, 'curl -sf http://localhost/well'] } }",
        Tagged,
        "",
        Needed,
        FindingLevel.Warning
    )]
    [InlineData(Live, Tagged, """, new() { Predicate = c => c.Tags.Contains("remote") }""", Needed, FindingLevel.Warning)]
    [InlineData(Live, Tagged, """, new() { Predicate = c => !c.Tags.Contains("remote") }""", Needed, null)]
    [InlineData(Live, Tagged, ", new() { Predicate = _ => false }", Needed, null)]
    [InlineData(Live, Tagged, ", new() { Predicate = c => c.Timeout.Ticks > 0 }", Needed, null)]
    [InlineData("startupProbe: { httpGet: { path: /well, port: 80 } }", Tagged, "", Needed, null)]
    [InlineData("livenessProbe: { httpGet: { path: /hours, port: 80 } }", Tagged, "", Needed, null)]
    [InlineData("livenessProbe: { httpGet: { path: /cover, port: 80 } }", Tagged, "", Needed, FindingLevel.Warning)]
    [InlineData("livenessProbe: { httpGet: { path: /inner/all, port: 80 } }", Tagged, "", Needed, FindingLevel.Warning)]
    [InlineData("livenessProbe: { httpGet: { path: /base/well, port: 80 } }", Tagged, "", Needed, FindingLevel.Warning)]
    [InlineData(Ready, Tagged, "", Optional, FindingLevel.Warning)]
    [InlineData(Ready, Tagged, "", Needed, FindingLevel.Note)]
    [InlineData(Ready, Tagged, "", Needed + """); app.MapGet("/fees", () => 1""", FindingLevel.Warning)]
    [InlineData(Ready, """AddUrlGroup(new Uri(builder.Configuration["Covers"]!))""", "", Optional, FindingLevel.Warning)]
    [InlineData(
        Ready,
        """AddUrlGroup(new Uri(builder.Configuration["Covers"]!), failureStatus: HealthStatus.Degraded)""",
        "",
        Optional,
        null
    )]
    [InlineData(Ready, """AddUrlGroup(new Uri("http://elsewhere"))""", "", Optional, null)]
    public async Task A_probe_is_reported_if_it_fails_with_a_dependency(
        string probe,
        string check,
        string options,
        string route,
        FindingLevel? level
    ) => Assert.Equal(level, (await CreateDesk(probe, check, options, route).GetFindingAsync("SPOF7009"))?.Level);

    [Theory]
    [InlineData("8.0", "", FindingLevel.Warning)]
    [InlineData("8.0", "ENV ASPNETCORE_URLS=http://+:80", null)]
    [InlineData("7.0", "", null)]
    public async Task A_probe_must_call_the_port_of_the_image(string version, string instruction, FindingLevel? level)
    {
        var dockerfile = $"FROM mcr.microsoft.com/dotnet/aspnet:{version}\n{instruction}\nENTRYPOINT [\"dotnet\", \"desk.dll\"]";
        var system = CreateDesk(Live, Tagged, "", Needed).AddFile("desk/Dockerfile", dockerfile);

        Assert.Equal(level, (await system.GetFindingAsync("SPOF7016"))?.Level);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData(Ready, 2)]
    public async Task A_probe_dependency_also_takes_down_routes_that_do_not_use_it(string probe, int stopped) =>
        Assert.Equal(stopped, Assert.Single(await CreateDesk(probe, Tagged, "", Needed).GetSinglePointsAsync()).Stops.Length);

    [Theory]
    [InlineData("\"/well\"", "")]
    [InlineData("\"/other\"", "no endpoint /well was found in its code")]
    [InlineData(
        """app.Configuration["Page"]!""",
        "a probe calls /well, and the code does not show the path of its health check endpoint"
    )]
    public async Task A_probe_whose_endpoint_is_not_found_has_unknown_dependencies(string path, string reason)
    {
        var target = (await CreateDesk(Live, Tagged, "", Needed, path).ScanAsync()).System.Targets[0];
        Assert.Equal(
            reason,
            string.Concat(target.Unknowns.Concat(target.Dependencies.SelectMany(d => d.Unknowns)).Select(u => u.Reason))
        );
    }
}
