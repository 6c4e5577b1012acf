using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>What startup code calls or registers, from the source to the dependencies of a deployment.</summary>
public sealed class StartupDependencyTests
{
    private const string Page = """app.MapGet("/", () => "open");""";

    [Theory]
    [InlineData(Page, Phase.Startup)]
    [InlineData("""app.MapGet("/", () => client.GetStringAsync("/today"));""", Phase.Startup | Phase.Request)]
    public async Task A_call_of_startup_code_is_required_to_start(string routes, Phase expected)
    {
        var scan = await new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("fees", 1)
            .Program(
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
            .Deploy("desk", 2, SmallSystem.Variable("UseCache", value))
            .Deploy("cache", 1, image: "redis:8")
            .Program(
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
            .Where(dependency => !dependency.Code.IsEmpty && dependency.Targets[0].EndsWith(name, StringComparison.Ordinal));
}
