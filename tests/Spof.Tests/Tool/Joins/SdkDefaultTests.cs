using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Verifies that the defaults of a cloud or vendor SDK apply unless the program might override them.</summary>
public sealed class SdkDefaultTests
{
    [Theory]
    [InlineData("AWSSDK.S3", """new AmazonS3Client().GetObjectAsync("a", "b")""", 2, true)]
    [InlineData(
        "AWSSDK.S3",
        """new AmazonS3Client(new AmazonS3Config { Timeout = TimeSpan.FromSeconds(3) }).GetObjectAsync("a", "b")""",
        null,
        false
    )]
    [InlineData("Stripe.net", """new ChargeService().GetAsync("a")""", 2, false)]
    [InlineData(
        "Stripe.net",
        """{ StripeConfiguration.MaxNetworkRetries = 5; return new ChargeService().GetAsync("a"); }""",
        null,
        false
    )]
    public async Task Retries_and_timeouts_use_the_SDK_defaults(string package, string handler, int? retries, bool isUnlimited)
    {
        var scan = await new SmallSystem()
            .AddProgram("desk", "", $"app.MapGet(\"/\", () => {handler});", "", package)
            .AddUsings("desk", package == "Stripe.net" ? "Stripe" : "Amazon.S3")
            .Deploy("desk", 2)
            .ScanAsync();

        var client = scan.System.Targets[0].Dependencies.Single(d => d.Client is not null).Client!;
        Assert.Equal((retries, isUnlimited), (client.Retries, client.IsUnlimited));
    }

    [Theory]
    [InlineData("SearchAsync<string>()", "return answer.IsValidResponse ? 1 : 0;", false)]
    [InlineData("SearchAsync<string>()", "return answer.IsValidResponse ? 1 : throw new IOException();", true)]
    [InlineData("SearchAsync<string>()", "return answer.Total;", true)]
    [InlineData("ExecuteAsync(new RestRequest())", "return answer.IsSuccessful ? 1 : 0;", false)]
    [InlineData("GetAsync(new RestRequest())", "return answer.IsSuccessful ? 1 : 0;", true)]
    public async Task A_failure_returned_in_the_response_is_handled_without_a_catch(string call, string then, bool stops)
    {
        var (client, package) = call.StartsWith("Search", StringComparison.Ordinal)
            ? ("ElasticsearchClient", "Elastic.Clients.Elasticsearch")
            : ("RestClient", "RestSharp");
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("finder", 1)
            .AddUsings("desk", package)
            .AddProgram(
                "desk",
                $"""builder.Services.AddSingleton(new {client}(new Uri("http://finder")));""",
                $$"""app.MapGet("/", async ({{client}} c) => { var answer = await c.{{call}}; {{then}} });""",
                "",
                package
            );

        Assert.Equal(stops, (await system.GetSinglePointsAsync()).Length > 0);
    }

    [Theory]
    [InlineData("", OutageCertainty.Certain)]
    [InlineData("client.AddStandardResilienceHandler(o => o.Retry.UseBudgetedRetries());", OutageCertainty.Possible)]
    [InlineData("client.AddStandardResilienceHandler();", OutageCertainty.Possible)]
    public async Task Only_a_retry_switches_to_another_service_discovery_endpoint(string handler, OutageCertainty? verdict)
    {
        var scan = await new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("north", 1)
            .Deploy("south", 1)
            .AddUsings("desk", "Microsoft.Extensions.Http.Resilience")
            .AddFile("desk/appsettings.json", """{ "Services": { "stock": { "http": ["http://north", "http://south"] } } }""")
            .AddProgram(
                "desk",
                $"""var client = builder.Services.AddHttpClient("stock", c => c.BaseAddress = new("http://stock")); {handler} client.AddServiceDiscovery();""",
                """app.MapGet("/", (IHttpClientFactory f) => f.CreateClient("stock").GetStringAsync("/"));""",
                "",
                "Microsoft.Extensions.Http.Resilience@11.0.1",
                "Microsoft.Extensions.ServiceDiscovery"
            )
            .ScanAsync();

        Assert.Equal(verdict, scan.Findings.SingleOrDefault(f => f is { RuleId: "SPOF7001", NodeName: "south" })?.Verdict);
    }
}
