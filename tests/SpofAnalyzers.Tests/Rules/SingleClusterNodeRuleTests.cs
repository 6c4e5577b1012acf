using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class SingleClusterNodeRuleTests
{
    private static readonly (string, string)[] Libraries =
    [
        (
            "Elastic.Transport",
            """
            namespace Elastic.Transport
            {
                public class Node { public Node(System.Uri uri) { } }
                public abstract class NodePool { }
                public class SingleNodePool : NodePool { public SingleNodePool(System.Uri uri, object? dateTimeProvider = null) { } }
                public class CloudNodePool : SingleNodePool { public CloudNodePool(string cloudId) : base(null!) { } }
                public class StaticNodePool : NodePool
                {
                    public StaticNodePool(System.Collections.Generic.IEnumerable<System.Uri> uris, bool randomize = true) { }
                    public StaticNodePool(System.Collections.Generic.IEnumerable<Node> nodes, bool randomize = true) { }
                }
                public class SniffingNodePool : NodePool { public SniffingNodePool(System.Collections.Generic.IEnumerable<System.Uri> uris, bool randomize = true) { } }
            }
            namespace Elastic.Clients.Elasticsearch
            {
                public class ElasticsearchClientSettings
                {
                    public ElasticsearchClientSettings(System.Uri? uri = null) { }
                    public ElasticsearchClientSettings(Elastic.Transport.NodePool nodePool) { }
                }
                public class ElasticsearchClient { public ElasticsearchClient() { } public ElasticsearchClient(System.Uri uri) { } public ElasticsearchClient(ElasticsearchClientSettings settings) { } }
            }
            """
        ),
        (
            "OpenSearch.Net",
            """
            namespace OpenSearch.Net
            {
                public interface IConnectionPool { }
                public class SingleNodeConnectionPool : IConnectionPool { public SingleNodeConnectionPool(System.Uri uri, object? dateTimeProvider = null) { } }
                public class StaticConnectionPool : IConnectionPool { public StaticConnectionPool(System.Collections.Generic.IEnumerable<System.Uri> uris, bool randomize = true) { } }
            }
            namespace OpenSearch.Client
            {
                public class ConnectionSettings { public ConnectionSettings(System.Uri? uri = null) { } public ConnectionSettings(OpenSearch.Net.IConnectionPool connectionPool) { } }
                public class OpenSearchClient { public OpenSearchClient(System.Uri uri) { } public OpenSearchClient(ConnectionSettings settings) { } }
            }
            """
        ),
        (
            "Neo4j.Driver",
            """
            namespace Neo4j.Driver
            {
                public interface IDriver { }
                public static class GraphDatabase { public static IDriver Driver(string uri, object? authToken = null) => null!; public static IDriver Driver(System.Uri uri) => null!; }
            }
            """
        ),
        (
            "Cassandra",
            """
            namespace Cassandra
            {
                public class Cluster { public static Builder Builder() => new(); }
                public class Builder
                {
                    public Builder AddContactPoint(string address) => this;
                    public Builder AddContactPoints(params string[] addresses) => this;
                    public Builder WithPort(int port) => this;
                    public Cluster Build() => null!;
                }
            }
            """
        ),
        (
            "Couchbase.NetClient",
            """
            namespace Couchbase
            {
                public interface ICluster { }
                public class ClusterOptions { public string? ConnectionString { get; set; } public ClusterOptions WithConnectionString(string connectionString) => this; }
                public static class Cluster { public static System.Threading.Tasks.Task<ICluster> ConnectAsync(string connectionString, ClusterOptions? options = null) => null!; }
            }
            """
        ),
    ];

    private static Task VerifyAsync(string statement, params (string, string)[] files) =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2009",
            Libraries = Libraries,
            AdditionalFiles = files,
        }.VerifyAsync(
            $$"""
            using Elastic.Clients.Elasticsearch;
            using Elastic.Transport;
            using Neo4j.Driver;
            class Program
            {
                static void Main() { }
                public async Task Run(IConfiguration configuration, IWebHostEnvironment env, Uri given, string[] many)
                {
                    {{statement}}
                    await Task.Yield();
                }
            }
            """
        );

    [Theory]
    [InlineData("var p = [|new SingleNodePool(new Uri(\"https://es01.corp:9200\"))|];")]
    [InlineData("NodePool p = [|new StaticNodePool(new[] { new Uri(\"https://es01.corp:9200\") })|];")]
    [InlineData("var s = [|new ElasticsearchClientSettings(new Uri(\"https://search.shop.com:9200\"))|];")]
    [InlineData("var s = new ElasticsearchClientSettings([|new SingleNodePool(new Uri(\"http://10.0.0.4:9200\"))|]);")]
    [InlineData("var node = new Uri(\"https://es01.corp:9200\"); var c = [|new ElasticsearchClient(node)|];")]
    [InlineData(
        "var s = new OpenSearch.Client.ConnectionSettings([|new OpenSearch.Net.SingleNodeConnectionPool(new Uri(\"https://os1.corp:9200\"))|]);"
    )]
    [InlineData("var c = [|new OpenSearch.Client.OpenSearchClient(new Uri(\"https://os1.corp:9200\"))|];")]
    [InlineData("var d = GraphDatabase.[|Driver|](\"bolt://graph01.corp:7687\");")]
    [InlineData("var d = GraphDatabase.[|Driver|](new Uri(\"bolt+s://graph.shop.com\"));")]
    [InlineData("var c = Cassandra.Cluster.Builder().[|AddContactPoint|](\"cass1.corp\").Build();")]
    [InlineData("var c = Cassandra.Cluster.Builder().[|AddContactPoints|](\"10.0.0.7\").WithPort(9042).Build();")]
    [InlineData("var c = await Couchbase.Cluster.[|ConnectAsync|](\"couchbase://cb1.corp\");")]
    [InlineData("var o = new Couchbase.ClusterOptions().[|WithConnectionString|](\"couchbase://10.0.0.9\");")]
    [InlineData("var o = new Couchbase.ClusterOptions { [|ConnectionString = \"couchbase://cb.shop.com:11210\"|] };")]
    public Task A_single_node_is_reported(string statement) => VerifyAsync(statement);

    [Fact]
    public Task A_single_configured_node_is_reported_at_the_client() =>
        VerifyAsync(
            "var c = [|new ElasticsearchClient(new Uri(configuration[\"Search:Url\"]!))|];",
            ("appsettings.json", """{ "Search": { "Url": "https://es01.corp:9200" } }""")
        );

    [Theory]
    [InlineData(
        "var p = new StaticNodePool(new[] { new Uri(\"https://es01.corp:9200\"), new Uri(\"https://es02.corp:9200\") });"
    )]
    [InlineData("var p = new SniffingNodePool(new[] { new Uri(\"https://es01.corp:9200\") });")]
    [InlineData("var p = new CloudNodePool(\"shop:ZXUtd2VzdC0xLmF3cw==\");")]
    [InlineData("var p = new SingleNodePool(new Uri(\"http://elasticsearch:9200\"));")]
    [InlineData("var p = new SingleNodePool(new Uri(\"http://search.data-prod:9200\"));")]
    [InlineData("var p = new SingleNodePool(new Uri(\"http://search.shop.svc.cluster.local:9200\"));")]
    [InlineData("var p = new SingleNodePool(new Uri(\"http://localhost:9200\"));")]
    [InlineData("var p = new SingleNodePool(given);")]
    [InlineData("var c = new ElasticsearchClient();")]
    [InlineData("var c = new ElasticsearchClient(new Uri(configuration[\"Search:Url\"]!));")]
    [InlineData("if (env.IsDevelopment()) { var p = new SingleNodePool(new Uri(\"https://es01.corp:9200\")); }")]
    [InlineData("var d = GraphDatabase.Driver(\"neo4j://graph01.corp:7687\");")]
    [InlineData("var d = GraphDatabase.Driver(\"bolt://localhost:7687\");")]
    [InlineData("var c = Cassandra.Cluster.Builder().AddContactPoints(\"cass1.corp\", \"cass2.corp\").Build();")]
    [InlineData("var c = Cassandra.Cluster.Builder().AddContactPoint(\"cass1.corp\").AddContactPoint(\"cass2.corp\").Build();")]
    [InlineData("var c = Cassandra.Cluster.Builder().AddContactPoints(many).Build();")]
    [InlineData("var c = await Couchbase.Cluster.ConnectAsync(\"couchbase://cb1.corp,cb2.corp\");")]
    [InlineData("var c = await Couchbase.Cluster.ConnectAsync(\"couchbases://cb.shop.com\");")]
    [InlineData("var c = new Microsoft.Data.SqlClient.SqlConnection { ConnectionString = \"Server=sql01.corp\" };")]
    public Task Other_clients_are_not_reported(string statement) => VerifyAsync(statement);

    [Fact]
    public Task An_option_excludes_a_name() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2009",
            Libraries = Libraries,
            Options = ["spof.managed_suffixes = search.shop.com"],
        }.VerifyAsync("""var s = new Elastic.Transport.SingleNodePool(new Uri("https://search.shop.com:9200"));""");
}
