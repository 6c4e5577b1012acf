using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests that conditions on settings follow the configuration binder.</summary>
public sealed class BoundSettingTests
{
    private const string Settings = """{ "Number": 1, "Mode": "Full", "Off": false, "Store": { "use_it": true } }""";

    private const string Types = """
        enum Mode { Lite, Full }
        class Options
        {
            public bool IsOn { get; set; }
            public bool? MayBeOn { get; set; }
            [ConfigurationKeyName("use_it")] public bool IsUsed { get; set; }

            public static Options Load(IConfiguration configuration)
            {
                var options = new Options { IsOn = false };
                configuration.Bind("Store", options);
                return options;
            }
        }
        """;

    [Theory]
    [InlineData("""c.GetValue<Mode>("Missing") == Mode.Lite""", true)]
    [InlineData("""c.GetValue<Mode?>("Missing") == Mode.Lite""", false)]
    [InlineData("""c.GetValue<Mode>("Number") == Mode.Full""", true)]
    [InlineData("""c.GetValue<Mode>("Number") == Mode.Lite""", false)]
    [InlineData("""c.GetValue<int>("Missing") == 0""", true)]
    [InlineData("""c.GetValue<bool?>("Missing") != false""", true)]
    [InlineData("""c.GetValue<bool?>("Off") != false""", false)]
    [InlineData("""c.GetValue<bool>("Missing") != false""", false)]
    [InlineData("""c.GetSection("Store").Get<Options>().MayBeOn != false""", true)]
    [InlineData("""c.GetSection("Store").Get<Options>().IsUsed""", true)]
    [InlineData("""(c.GetSection("Missing").Get<Options>() ?? new() { IsOn = true }).IsOn""", true)]
    [InlineData("""(c.GetSection("Store").Get<Options>() ?? new() { IsOn = true }).IsOn""", false)]
    [InlineData("""(c["Off"] = "true") != null && c.GetValue<bool>("Off")""", true)]
    [InlineData("""Environment.GetEnvironmentVariable("DOTNET_RUNNING_IN_CONTAINER") == "true" """, true)]
    [InlineData("""Environment.GetEnvironmentVariable("Missing") == "true" """, false)]
    [InlineData("""Environment.GetEnvironmentVariable("Number") == null""", true)]
    [InlineData("""c["Number"] == null""", false)]
    [InlineData("""(c["Number"] == "1" ? c["Off"] = "true" : c["Off"] = "false") != null && c.GetValue<bool>("Off")""", true)]
    [InlineData("""c["Mode"] != "full" """, true)]
    [InlineData("""c["Mode"] != "Full" """, false)]
    [InlineData("""c["Mode"].ToLowerInvariant() != "full" """, false)]
    [InlineData("""!c["Mode"].Equals("full", StringComparison.OrdinalIgnoreCase)""", false)]
    [InlineData("""(c["Store:IsOn"] = "true") != null && c.GetSection("Store").Get<Options>().IsOn""", true)]
    [InlineData("""(c["Other:IsOn"] = "true") != null && c.GetSection("Store").Get<Options>().IsOn""", false)]
    [InlineData("""(c["Store:IsOn"] = "true") != null && Options.Load(c).IsOn""", true)]
    [InlineData("""(c["Other:IsOn"] = "true") != null && Options.Load(c).IsOn""", false)]
    public async Task A_route_exists_if_its_condition_can_hold(string condition, bool exists) =>
        Assert.Equal(exists, await FindRouteAsync(condition, container: "") is not null);

    [Fact]
    public async Task A_route_that_unread_settings_may_turn_on_may_require_its_server()
    {
        var route = await FindRouteAsync("""c.GetValue<bool>("Off")""", "envFrom: [{ configMapRef: { name: elsewhere } }]");

        Assert.Equal(DependencyStrength.Unknown, Assert.Single(route!.Needs).Level);
    }

    private static async Task<ProgramEntry?> FindRouteAsync(string condition, string container)
    {
        var assessment = await new SmallSystem()
            .AddProgram(
                "desk",
                "var c = builder.Configuration;",
                $"""if ({condition}) app.MapGet("/pay", () => new HttpClient().GetStringAsync("https://api.stripe.com"));""",
                Types
            )
            .AddFile("desk/appsettings.json", Settings)
            .Deploy("desk", 2, container)
            .ScanAsync();
        return assessment.System.Targets[0].Programs[0].Entries.FirstOrDefault(entry => entry.Kind == EntryKind.Route);
    }
}
