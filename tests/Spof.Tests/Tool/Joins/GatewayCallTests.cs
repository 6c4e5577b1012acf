using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>A program that calls other programs through a YARP gateway.</summary>
public sealed class GatewayCallTests
{
    private const string Settings = """
        { "ReverseProxy": {
            "Routes": {
              "maps": { "ClusterId": "maps", "Match": { "Path": "/maps/{**rest}" }, "Transforms": [{ "PathRemovePrefix": "/maps" }] },
              "fees": { "ClusterId": "tolls", "Match": { "Path": "/maps/fees/{**rest}" } },
              "tolls": { "ClusterId": "tolls", "Match": { "Path": "/tolls/{**rest}" } } },
            "Clusters": {
              "maps": { "Destinations": { "one": { "Address": "http://maps" } } },
              "tolls": { "Destinations": { "one": { "Address": "http://tolls" } } } } } }
        """;

    [Theory]
    [InlineData("", "\"/maps/world\"", "gate maps", "")]
    [InlineData("", "\"/maps/weather\"", "gate maps sky", "")]
    [InlineData("", "\"/maps/fees/today\"", "gate tolls", "")]
    [InlineData("/tolls/", "\"today\"", "gate tolls", "")]
    [InlineData("", "$\"/maps/{name}\"", "gate", "maps sky tolls")]
    [InlineData("", "\"/mapsx\"", "gate", "maps sky tolls")]
    [InlineData("", "name", "gate", "maps sky tolls")]
    public async Task The_path_of_a_call_selects_the_backend(string basePath, string uri, string required, string possible)
    {
        var scan = await CreateSystem(basePath, $"""app.MapGet("/", (Gate gate, string name) => gate.GetAsync(name));""", uri)
            .ScanAsync();

        Assert.Equal((required, possible), (GetNames(scan, OutageCertainty.Certain), GetNames(scan, OutageCertainty.Possible)));
        Assert.DoesNotContain(scan.System.Targets.SelectMany(t => t.Unreached), id =>
            id.EndsWith("tolls", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Routes_that_share_a_client_require_only_their_own_backend()
    {
        const string routes = """
            app.MapGet("/a", (Gate gate) => gate.GetAsync(""));
            app.MapGet("/b", (Gate gate) => gate.GetTollsAsync());
            """;
        var scan = await CreateSystem("", routes, "\"/maps/world\"").ScanAsync();

        Assert.Equal(
            ("gate maps tolls", ""),
            (GetNames(scan, OutageCertainty.Certain), GetNames(scan, OutageCertainty.Possible))
        );
        Assert.All(scan.Findings.Where(f => f is { RuleId: "SPOF7001", NodeName: "maps" or "tolls" }), f =>
            Assert.Contains("1 route of desk", f.Message, StringComparison.Ordinal)
        );
    }

    private static string GetNames(Assessment scan, OutageCertainty verdict) =>
        string.Join(
            ' ',
            scan.Findings.Where(f => f.RuleId == "SPOF7001" && f.Verdict == verdict).Select(f => f.NodeName).Order()
        );

    private static SmallSystem CreateSystem(string basePath, string routes, string uri) =>
        new SmallSystem()
            .AddProgram(
                "desk",
                $"""builder.Services.AddHttpClient<Gate>(c => c.BaseAddress = new Uri("http://gate{basePath}"));""",
                routes,
                $$"""
                public class Gate(HttpClient http)
                {
                    public Task<string> GetAsync(string name) => http.GetStringAsync({{uri}});
                    public Task<string> GetTollsAsync() => http.GetStringAsync("/tolls/all");
                }
                """
            )
            .AddProgram(
                "gate",
                """builder.Services.AddReverseProxy().LoadFromConfig(builder.Configuration.GetSection("ReverseProxy"));""",
                "app.MapReverseProxy();",
                "",
                "Yarp.ReverseProxy"
            )
            .AddFile("gate/appsettings.json", Settings)
            .AddProgram(
                "maps",
                """builder.Services.AddHttpClient<Sky>(c => c.BaseAddress = new Uri("http://sky"));""",
                """app.MapGet("/world", () => 1); app.MapGet("/weather", (Sky sky) => sky.GetAsync());""",
                """public class Sky(HttpClient http) { public Task<string> GetAsync() => http.GetStringAsync("/now"); }"""
            )
            .Deploy("desk", 2)
            .Deploy("gate", 1)
            .Deploy("maps", 1)
            .Deploy("tolls", 1)
            .Deploy("sky", 1);
}
