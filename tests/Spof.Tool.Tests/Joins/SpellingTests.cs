using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

/// <summary>Less usual ways to write what the other tests of this folder join.</summary>
public sealed class SpellingTests
{
    private static async Task<string> NeededAsync(SmallSystem system) =>
        string.Join(", ", (await system.SinglePointsAsync()).Select(f => f.NodeName));

    [Theory]
    [InlineData("""new UriBuilder("http", builder.Configuration["Shelf"], 80)""")]
    [InlineData("""new UriBuilder { Host = builder.Configuration["Shelf"] }""")]
    public async Task A_builder_of_an_address_is_told_its_host(string made) =>
        Assert.Equal(
            "shelf",
            await NeededAsync(
                new SmallSystem()
                    .Deploy("desk", 2, Variable("Shelf", "shelf"))
                    .Deploy("shelf", 1)
                    .Program(
                        "desk",
                        $"""builder.Services.AddHttpClient("books", c => c.BaseAddress = {made}.Uri);""",
                        """app.MapGet("/", (IHttpClientFactory clients) => clients.CreateClient("books").GetStringAsync("/"));"""
                    )
            )
        );

    [Fact]
    public async Task The_section_of_Yarp_has_any_name() =>
        Assert.Equal(
            "shelf",
            await NeededAsync(
                new SmallSystem()
                    .Deploy("desk", 2, Variable("Door__Clusters__all__Destinations__one__Address", "http://shelf"))
                    .Deploy("shelf", 1)
                    .Program("desk", "builder.Services.AddReverseProxy();", "app.MapReverseProxy();", "", "Yarp.ReverseProxy")
                    .File(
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
    public async Task A_stream_has_one_copy_unless_it_asks_for_more(string setting, string needed) =>
        Assert.Equal(
            needed,
            await NeededAsync(
                new SmallSystem()
                    .Deploy("desk", 2)
                    .Deploy("post", 3, "args: [--routes, 'nats://post:6222']", image: "nats:2")
                    .Imports("desk", "NATS.Net", "NATS.Client.JetStream.Models")
                    .Program(
                        "desk",
                        $$"""var streams = new NatsClient("nats://post").CreateJetStreamContext(); await streams.CreateStreamAsync(new StreamConfig("LOANS", ["loans"]) { {{setting}} });""",
                        """app.MapPost("/", async () => await streams.PublishAsync("loans", 1));""",
                        "",
                        "NATS.Net"
                    )
            )
        );

    [Theory]
    [InlineData("true", Verdict.Possible)]
    [InlineData("false", Verdict.Certain)]
    public async Task A_cache_stands_in_for_its_source_only_with_fail_safe(string isOn, Verdict verdict)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("shelf", 1)
            .Program(
                "desk",
                "",
                $"""app.MapGet("/", (IFusionCache cache, Shelf shelf) => cache.GetOrSetAsync("all", _ => shelf.ListAsync(), o => o.SetFailSafe({isOn})));""",
                """class Shelf { public Task<string> ListAsync() => new HttpClient().GetStringAsync("http://shelf/"); }"""
            );

        Assert.Equal(verdict, (await system.FindingAsync("SPOF7001"))?.Verdict);
    }

    [Theory]
    [InlineData("north", "north")]
    [InlineData("south", "")]
    public async Task A_group_of_Redis_connections_needs_any_member(string second, string needed) =>
        Assert.Equal(
            needed,
            await NeededAsync(
                new SmallSystem()
                    .Deploy("desk", 2)
                    .Deploy("north", 1, image: "redis")
                    .Deploy("south", 1, image: "redis")
                    .Imports("desk", "StackExchange.Redis", "StackExchange.Redis.Availability")
                    .Program(
                        "desk",
                        $"""var redis = await ConnectionMultiplexer.ConnectGroupAsync(new ConnectionGroupMember("north:6379"), new ConnectionGroupMember("{second}:6379"));""",
                        """app.MapGet("/", () => redis.GetDatabase().StringGetAsync("loans"));""",
                        "",
                        "StackExchange.Redis@3.4.35"
                    )
            )
        );

    [Fact]
    public async Task A_code_that_one_request_makes_and_another_brings_is_state()
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Program(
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
    [InlineData("", Verdict.Certain)]
    [InlineData("listen other\n bind :80\n server b shelf:80 check", Verdict.Possible)]
    public async Task Who_calls_a_proxy_needs_what_is_behind_it(string more, Verdict verdict)
    {
        var assessment = await new SmallSystem()
            .File("door.cfg", "listen sql\n bind :5432\n server a loans:5432 check\n" + more)
            .File(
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
    public async Task A_public_host_of_the_system_leads_through_its_ingress()
    {
        var found = await new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("shelf", 1)
            .Object(
                "networking.k8s.io/v1",
                "Ingress",
                "books",
                "spec: { rules: [{ host: books.acme.io, http: { paths: [{ backend: { service: { name: shelf } } }] } }] }"
            )
            .Program("desk", "", """app.MapGet("/", () => new HttpClient().GetStringAsync("https://books.acme.io/all"));""")
            .SinglePointsAsync();

        Assert.Equal(("shelf", 2), (Assert.Single(found).NodeName, found[0].Stops.Length));
    }

    [Fact]
    public async Task A_Service_that_selects_one_pod_goes_with_it() =>
        Assert.Equal(
            "loans-0",
            await NeededAsync(
                new SmallSystem()
                    .Deploy("desk", 2, Variable("DB_HOST", "first"))
                    .Object("v1", "Service", "first", "spec: { selector: { statefulset.kubernetes.io/pod-name: loans-0 } }")
                    .Object(
                        "apps/v1",
                        "StatefulSet",
                        "loans",
                        "spec: { replicas: 3, template: { spec: { containers: [{ name: main, image: postgres }] } } }"
                    )
            )
        );
}
