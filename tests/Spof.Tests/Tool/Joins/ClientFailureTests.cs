using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Verifies how the calls of client libraries end during an outage.</summary>
public sealed class ClientFailureTests
{
    private const string Network = "catch (HttpRequestException) { return 0; }";
    private const string Service = "catch (CosmosException) { return 0; }";
    private const string NotFound =
        "catch (CosmosException e) when (e.StatusCode == System.Net.HttpStatusCode.NotFound) { return 0; }";

    [Theory]
    [InlineData(Network, DependencyStrength.Unknown)]
    [InlineData(Service, DependencyStrength.Unknown)]
    [InlineData(Network + Service, DependencyStrength.Soft)]
    [InlineData(NotFound, DependencyStrength.Hard)]
    [InlineData(NotFound + Network, DependencyStrength.Unknown)]
    [InlineData(Network + "catch (CosmosException) { throw; }", DependencyStrength.Unknown)]
    [InlineData("catch (Exception e) when (e is CosmosException or HttpRequestException) { return 0; }", DependencyStrength.Soft)]
    [InlineData("catch (Exception e) when (e is CosmosException or FormatException) { return 0; }", DependencyStrength.Unknown)]
    public async Task A_fallback_for_Cosmos_DB_must_catch_both_of_its_exceptions(string handlers, DependencyStrength expected)
    {
        var body = $$"""
            try { await client.GetContainer("a", "b").ReadItemAsync<string>("c", PartitionKey.None); return 1; }
            {{handlers}}
            """;

        var strength = await GetStrengthAsync("Microsoft.Azure.Cosmos", """new CosmosClient("https://store", "key")""", body);

        Assert.Equal(expected, strength);
    }

    [Theory]
    [InlineData("""client.Produce("loans", new());""", DependencyStrength.Soft)]
    [InlineData("""client.Produce("loans", new()); client.Flush();""", DependencyStrength.Hard)]
    [InlineData("""await client.ProduceAsync("loans", new());""", DependencyStrength.Hard)]
    public async Task A_Kafka_producer_requires_its_broker_only_if_it_waits(string body, DependencyStrength expected)
    {
        const string Producer =
            """new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = "store:80" }).Build()""";

        Assert.Equal(expected, await GetStrengthAsync("Confluent.Kafka", Producer, body));
    }

    private static async Task<DependencyStrength> GetStrengthAsync(string package, string client, string body)
    {
        var scan = await new SmallSystem()
            .AddUsings("desk", package)
            .AddProgram("desk", $"var client = {client};", $$"""app.MapPost("/", async () => { {{body}} });""", "", package)
            .ScanAsync();
        return scan.System.Projects.Single().Entries.Single(entry => entry.Name == "POST /").Needs.Single().Level;
    }
}
