using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests less common ways to write the constructs that the other tests in this folder cover.</summary>
public sealed class AlternativeSyntaxTests
{
    private static async Task<string> GetRequiredComponentsAsync(SmallSystem system) =>
        string.Join(", ", (await system.GetSinglePointsAsync()).Select(f => f.NodeName));

    [Theory]
    [InlineData("""new UriBuilder("http", builder.Configuration["Shelf"], 80)""")]
    [InlineData("""new UriBuilder { Host = builder.Configuration["Shelf"] }""")]
    public async Task The_host_passed_to_an_address_builder_is_resolved(string made) =>
        Assert.Equal(
            "shelf",
            await GetRequiredComponentsAsync(
                new SmallSystem()
                    .Deploy("desk", 2, FormatVariable("Shelf", "shelf"))
                    .Deploy("shelf", 1)
                    .AddProgram(
                        "desk",
                        $"""builder.Services.AddHttpClient("books", c => c.BaseAddress = {made}.Uri);""",
                        """app.MapGet("/", (IHttpClientFactory clients) => clients.CreateClient("books").GetStringAsync("/"));"""
                    )
            )
        );

    [Fact]
    public async Task The_Yarp_configuration_section_can_have_any_name() =>
        Assert.Equal(
            "shelf",
            await GetRequiredComponentsAsync(
                new SmallSystem()
                    .Deploy("desk", 2, FormatVariable("Door__Clusters__all__Destinations__one__Address", "http://shelf"))
                    .Deploy("shelf", 1)
                    .AddProgram("desk", "builder.Services.AddReverseProxy();", "app.MapReverseProxy();", "", "Yarp.ReverseProxy")
                    .AddFile(
                        "desk/appsettings.json",
                        """
                        { "Door": { "Routes": { "all": { "ClusterId": "all" } }, "Clusters": { "all": { "Destinations": { "one": { "Address": "http://localhost" } } } } } }
                        """
                    )
            )
        );

    [Theory]
    [InlineData("", "LOANS on post")]
    [InlineData("NumReplicas = 3", "")]
    public async Task A_stream_has_one_replica_by_default(string setting, string needed) =>
        Assert.Equal(
            needed,
            await GetRequiredComponentsAsync(
                new SmallSystem()
                    .Deploy("desk", 2)
                    .Deploy("post", 3, "args: [--routes, 'nats://post:6222']", image: "nats:2")
                    .AddUsings("desk", "NATS.Net", "NATS.Client.JetStream.Models")
                    .AddProgram(
                        "desk",
                        $$"""var streams = new NatsClient("nats://post").CreateJetStreamContext(); await streams.CreateStreamAsync(new StreamConfig("LOANS", ["loans"]) { {{setting}} });""",
                        """app.MapPost("/", async () => await streams.PublishAsync("loans", 1));""",
                        "",
                        "NATS.Net"
                    )
            )
        );

    [Theory]
    [InlineData("true", OutageCertainty.Possible)]
    [InlineData("false", OutageCertainty.Certain)]
    public async Task A_cache_is_a_fallback_for_its_source_only_with_fail_safe(string isOn, OutageCertainty verdict)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("shelf", 1)
            .AddProgram(
                "desk",
                "",
                $"""app.MapGet("/", (IFusionCache cache, Shelf shelf) => cache.GetOrSetAsync("all", _ => shelf.ListAsync(), o => o.SetFailSafe({isOn})));""",
                """class Shelf { public Task<string> ListAsync() => new HttpClient().GetStringAsync("http://shelf/"); }"""
            );

        Assert.Equal(verdict, (await system.GetFindingAsync("SPOF7001"))?.Verdict);
    }

    [Theory]
    [InlineData("north", "north")]
    [InlineData("south", "")]
    public async Task A_group_of_Redis_connections_needs_any_member(string second, string needed) =>
        Assert.Equal(
            needed,
            await GetRequiredComponentsAsync(
                new SmallSystem()
                    .Deploy("desk", 2)
                    .Deploy("north", 1, image: "redis")
                    .Deploy("south", 1, image: "redis")
                    .AddUsings("desk", "StackExchange.Redis", "StackExchange.Redis.Availability")
                    .AddProgram(
                        "desk",
                        $"""var redis = await ConnectionMultiplexer.ConnectGroupAsync(new ConnectionGroupMember("north:6379"), new ConnectionGroupMember("{second}:6379"));""",
                        """app.MapGet("/", () => redis.GetDatabase().StringGetAsync("loans"));""",
                        "",
                        "StackExchange.Redis@3.4.35"
                    )
            )
        );

    [Fact]
    public async Task A_code_that_one_request_creates_and_another_submits_is_state()
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .AddProgram(
                "desk",
                "builder.Services.AddSingleton<Tickets>();",
                "",
                """
                public class Tickets
                {
                    private readonly System.Collections.Concurrent.ConcurrentDictionary<string, Guid> _open = new();
                    public string Give(Guid reader) { var code = Path.GetRandomFileName(); _open[code] = reader; return code; }
                    public Guid? Take(string code) => _open.TryRemove(code, out var reader) ? reader : null;
                }
                """
            );

        Assert.Contains((await system.ScanAsync()).Findings, f => f.Message.Contains("_open", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", OutageCertainty.Certain)]
    [InlineData("listen other\n bind :80\n server b shelf:80 check", OutageCertainty.Possible)]
    public async Task The_caller_of_a_proxy_requires_its_backends(string more, OutageCertainty verdict)
    {
        var assessment = await new SmallSystem()
            .AddFile("door.cfg", "listen sql\n bind :5432\n server a loans:5432 check\n" + more)
            .AddFile(
                "compose.yaml",
                """
                services:
                  desk: { image: acme/desk, ports: ['80:80'], environment: { ConnectionStrings__Loans: 'Host=door;Database=loans' } }
                  door: { image: haproxy, volumes: ['./door.cfg:/usr/local/etc/haproxy/haproxy.cfg'] }
                  loans: { image: postgres }
                  shelf: { image: acme/shelf }
                """
            )
            .ScanAsync();

        Assert.Equal(verdict, Assert.Single(assessment.Findings, f => f.NodeName == "loans").Verdict);
    }

    [Fact]
    public async Task A_public_host_of_the_system_resolves_through_its_Ingress()
    {
        var found = await new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("shelf", 1)
            .AddObject(
                "networking.k8s.io/v1",
                "Ingress",
                "books",
                "spec: { rules: [{ host: books.acme.io, http: { paths: [{ backend: { service: { name: shelf } } }] } }] }"
            )
            .AddProgram("desk", "", """app.MapGet("/", () => new HttpClient().GetStringAsync("https://books.acme.io/all"));""")
            .GetSinglePointsAsync();

        Assert.Equal(("shelf", 2), (Assert.Single(found).NodeName, found[0].Stops.Length));
    }

    [Fact]
    public async Task A_Service_that_selects_one_pod_fails_with_that_pod() =>
        Assert.Equal(
            "loans-0",
            await GetRequiredComponentsAsync(
                new SmallSystem()
                    .Deploy("desk", 2, FormatVariable("DB_HOST", "first"))
                    .AddObject("v1", "Service", "first", "spec: { selector: { statefulset.kubernetes.io/pod-name: loans-0 } }")
                    .AddObject(
                        "apps/v1",
                        "StatefulSet",
                        "loans",
                        "spec: { replicas: 3, template: { spec: { containers: [{ name: main, image: postgres }] } } }"
                    )
            )
        );
}
