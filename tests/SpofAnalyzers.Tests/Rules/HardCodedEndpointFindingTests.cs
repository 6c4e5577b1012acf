using SpofAnalyzers.Code;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Rules;

public sealed class HardCodedEndpointFindingTests
{
    private static readonly HardCodedEndpointRule Rule = new();

    [Theory]
    [InlineData(1, """new HttpClient().GetAsync("https://orders.corp");""")]
    [InlineData(1, """new NpgsqlConnection("Host=pg01");""")]
    [InlineData(0, """new HttpClient().GetAsync("http://pg01");""")]
    [InlineData(0, """new TcpClient("pg01", 5432);""")]
    public void A_private_name_is_a_fixed_host_and_a_short_name_only_in_a_connection_string(int count, string statement) =>
        Assert.Equal(count, Analyze(statement).Length);

    [Theory]
    [InlineData(0, """AmqpTcpEndpoint[] nodes = { new("mq1.shop.com"), new("mq2.shop.com") };""")]
    [InlineData(0, """AmqpTcpEndpoint[] nodes = [new AmqpTcpEndpoint("mq1.shop.com"), new AmqpTcpEndpoint("mq2.shop.com")];""")]
    [InlineData(1, """AmqpTcpEndpoint[] nodes = { new("mq1.shop.com") };""")]
    [InlineData(1, """AmqpTcpEndpoint[] nodes = [new AmqpTcpEndpoint("mq1.shop.com")];""")]
    [InlineData(0, """new SqlConnection("Server=sql.shop.com;MultiSubnetFailover=True");""")]
    [InlineData(1, """new SqlConnection("Server=sql.shop.com;Encrypt=True");""")]
    [InlineData(1, """HttpRequestMessage[] requests = { new(HttpMethod.Get, "https://orders.shop.com"), new() };""")]
    public void A_host_is_reported_unless_its_client_can_fail_over(int count, string statement) =>
        Assert.Equal(count, Analyze(statement).Length);

    [Theory]
    [InlineData(1, "harbor.fly.dev")]
    [InlineData(0, "chat.harborbank.net")]
    public void A_public_TCP_server_is_reported_only_if_it_has_the_same_owner(int count, string host) =>
        Assert.Equal(count, Analyze($"""new TcpClient("{host}", 6667);""").Length);

    [Theory]
    [InlineData(1, """Send(new Errand("https://api.harborbank.net/", "v1"));""")]
    [InlineData(1, """var errand = new Errand("", "v1") { Root = "https://api.harborbank.net/" }; Send(errand);""")]
    [InlineData(0, """Send(new Errand(args[0] ?? "https://api.harborbank.net/", "v1"));""")]
    [InlineData(0, """Send(new Errand(args[0], "https://api.harborbank.net/"));""")]
    [InlineData(0, """new List<Errand>().Add(new Errand("https://api.harborbank.net/", "v1"));""")]
    public void A_host_is_reported_if_it_starts_the_address_of_a_request_object_that_is_sent(int count, string use)
    {
        const string Sender = """
            Send(new Errand(args[1], "v2"));
            void Send(Errand errand) => new HttpClient().GetAsync($"{errand.Root}?next={errand.Path}");
            record Errand(string Root, string Path);
            """;

        Assert.Equal(count, Analyze(use + Sender).Length);
    }

    [Fact]
    public void A_constant_URL_is_reported_at_the_constant_that_has_its_host()
    {
        var finding = Assert.Single(
            Analyze("""const string Root = "https://api.harborbank.net/"; new HttpClient().GetAsync($"{Root}rates");""")
        );

        Assert.Equal(
            "\"https://api.harborbank.net/\"",
            $"{finding.Location.SourceTree!.GetRoot(TestContext.Current.CancellationToken).FindNode(finding.Location.SourceSpan)}"
        );
    }

    [Theory]
    [InlineData("api.stripe.com", "it is the global endpoint of a known vendor")]
    [InlineData("api.harborbank.net", null)]
    public void The_endpoint_of_a_known_vendor_has_a_caveat(string host, string? caveat) =>
        Assert.Equal(caveat, Assert.Single(Analyze($"""new HttpClient().GetAsync("https://{host}");""")).Caveat);

    [Fact]
    public void A_finding_belongs_to_the_files_of_its_address_and_its_call()
    {
        var (context, files) = ClientCode.CreateContext(
            FactOptions.Default,
            """static class Hosts { public const string Orders = "https://orders.shop.com"; }""",
            "await new HttpClient().GetAsync(Hosts.Orders);",
            """static class Links { public const string Help = "https://docs.shop.com"; }"""
        );

        var reported = files.Where(file => Rule.AnalyzeFile(file, context, TestContext.Current.CancellationToken).Any());

        Assert.Equal(["File0.cs", "File1.cs"], reported.Select(file => file.FilePath));
    }

    [Theory]
    [InlineData("record Order(int Id);")]
    [InlineData("""/** <see href="https://docs.shop.com"/> */ record Order(int Id);""")]
    [InlineData("record Order(int Id) { public static implicit operator Order(int id) => new(id); }")]
    [InlineData("record Order(int Id) { public Order this[int id] => new(id); }")]
    public void A_file_without_an_address_does_not_bind_other_files(string code)
    {
        var (context, files) = ClientCode.CreateContext(
            FactOptions.Default,
            code,
            """await new HttpClient().GetAsync("https://orders.shop.com");"""
        );

        Assert.Empty(Rule.AnalyzeFile(files[0], context, TestContext.Current.CancellationToken));
        Assert.Equal(0, context.SemanticModelCount);
    }

    private static RuleFinding[] Analyze(string statement) =>
        Rule.Analyze(
            $"""
            using System.Net.Sockets;
            using Microsoft.Data.SqlClient;
            using Npgsql;
            using RabbitMQ.Client;

            {statement}
            """
        );
}
