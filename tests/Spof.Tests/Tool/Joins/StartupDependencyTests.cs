using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests the calls and registrations in startup code, from the source to the dependencies of a deployment.</summary>
public sealed class StartupDependencyTests
{
    private const string Page = """app.MapGet("/", () => "open");""";

    [Theory]
    [InlineData("on", true)]
    [InlineData("off", false)]
    public async Task A_startup_call_that_a_setting_turns_off_is_no_single_point_of_failure(string mode, bool isReported)
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                """if (builder.Configuration["Import"] == "on") await new HttpClient().GetStringAsync("https://api.stripe.com");""",
                """app.MapGet("/", () => "open");"""
            )
            .Deploy("desk", 2, SmallSystem.FormatVariable("Import", mode));

        var findings = await system.GetSinglePointsAsync();

        Assert.Equal(isReported, findings.Any(finding => finding.NodeName == "api.stripe.com"));
    }

    [Theory]
    [InlineData(Page, UsagePhases.Startup)]
    [InlineData("""app.MapGet("/", () => client.GetStringAsync("/today"));""", UsagePhases.Startup | UsagePhases.Request)]
    public async Task A_call_of_startup_code_is_required_to_start(string routes, UsagePhases expected)
    {
        var scan = await new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("fees", 1)
            .AddProgram(
                "desk",
                """var client = new HttpClient { BaseAddress = new Uri("http://fees") }; await client.GetStringAsync("/all");""",
                routes
            )
            .ScanAsync();

        Assert.Equal([expected], GetDependencies(scan, "fees").Select(dependency => dependency.Phase));
    }

    [Theory]
    [InlineData("true", 1)]
    [InlineData("false", 0)]
    public async Task A_store_is_a_dependency_only_where_a_setting_registers_it(string value, int expected)
    {
        var scan = await new SmallSystem()
            .Deploy("desk", 2, SmallSystem.FormatVariable("UseCache", value))
            .Deploy("cache", 1, image: "redis:8")
            .AddProgram(
                "desk",
                """
                if (builder.Configuration.GetValue<bool>("UseCache"))
                    builder.Services.AddStackExchangeRedisCache(o => o.Configuration = "cache");
                """,
                Page,
                "",
                "Microsoft.Extensions.Caching.StackExchangeRedis"
            )
            .ScanAsync();

        Assert.Equal(expected, GetDependencies(scan, "cache").Count());
    }

    private static IEnumerable<Dependency> GetDependencies(Assessment scan, string name) =>
        scan
            .System.Targets.SelectMany(target => target.Dependencies)
            .Where(dependency =>
                !dependency.CodeDependencyIds.IsEmpty && dependency.Targets[0].EndsWith(name, StringComparison.Ordinal)
            );

    [Theory]
    [InlineData("""await search.CreateIndexAsync("a");""", true)]
    [InlineData("", false)]
    public async Task A_service_that_loses_one_route_is_also_named_if_it_cannot_restart(string startup, bool isBlocked)
    {
        var scan = await new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("finder", 1)
            .AddUsings("desk", "Meilisearch")
            .AddProgram(
                "desk",
                $"""var search = new MeilisearchClient("http://finder"); {startup}""",
                """app.MapGet("/prices", () => 1); app.MapGet("/find", () => search.Index("a").SearchAsync<int>("b"));""",
                "",
                "MeiliSearch"
            )
            .ScanAsync();

        var finding = scan.Findings.Single(f => f is { RuleId: "SPOF7001", NodeName: "finder" });
        Assert.Equal(isBlocked, finding.Message.Contains("desk cannot restart", StringComparison.Ordinal));
    }
}
