using Microsoft.CodeAnalysis;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class HardCodedEndpointRuleTests
{
    private static RuleTest Rule { get; } = new() { Analyzer = new HardCodedEndpointAnalyzer() };

    /// <summary>Creates a program with a class that runs the statement.</summary>
    private static string CreateProgram(string statement, string members = "") =>
        $$"""
            using System.Net;
            using System.Net.Sockets;
            class Program
            {
                static void Main() { }
                {{members}}
                public async Task Run(HttpClient http, IConfiguration configuration, string tenant)
                {
                    await Task.Yield();
                    {{statement}}
                }
            }
            """;

    private static Task VerifyReportedAsync(string statement, string members = "") =>
        Rule.VerifyAsync(CreateProgram(statement, members));

    private static Task VerifyNotReportedAsync(string statement, string members = "")
    {
        Assert.DoesNotContain("[|", statement + members, StringComparison.Ordinal);
        return Rule.VerifyAsync(CreateProgram(statement, members));
    }

    [Theory]
    [InlineData("await http.GetAsync([|\"https://api.warehouse-partner.de/stock\"|]);")]
    [InlineData("await http.PostAsJsonAsync([|\"https://orders.shop.com/v1\"|], 1);")]
    [InlineData("http.BaseAddress = new Uri([|\"https://orders.shop.com\"|]);")]
    [InlineData("using var c = new HttpClient { BaseAddress = new Uri([|\"https://orders.shop.com\"|]) };")]
    [InlineData("await http.SendAsync(new HttpRequestMessage(HttpMethod.Get, [|\"https://orders.shop.com/v1\"|]));")]
    [InlineData("var m = new HttpRequestMessage { RequestUri = new Uri([|\"https://orders.shop.com/v1\"|]) };")]
    [InlineData("await http.GetAsync([|$\"https://orders.shop.com/{tenant}\"|]);")]
    [InlineData("await http.GetAsync([|\"https://orders.shop.com/\" + tenant|]);")]
    [InlineData(
        "await new System.Net.WebSockets.ClientWebSocket().ConnectAsync(new Uri([|\"wss://feed.warehouse-partner.de\"|]), default);"
    )]
    [InlineData("using var mail = new System.Net.Mail.SmtpClient([|\"smtp.shop.com\"|], 587);")]
    [InlineData("using var mail = new System.Net.Mail.SmtpClient { Host = [|\"smtp.shop.com\"|] };")]
    [InlineData("using var tcp = new TcpClient([|\"legacy.shop.com\"|], 9000);")]
    [InlineData("await new TcpClient().ConnectAsync([|\"legacy.shop.com\"|], 9000);")]
    [InlineData("new Socket(SocketType.Stream, ProtocolType.Tcp).Connect([|\"legacy.shop.com\"|], 9000);")]
    [InlineData("var orders = Refit.RestService.ForGenerated<IDisposable>([|\"https://orders.shop.com\"|]);")]
    public Task Constants_that_reach_a_connecting_call_are_reported(string statement) => VerifyReportedAsync(statement);

    /// <summary>The address is a default that the creator of the client can override.</summary>
    [Theory]
    [InlineData("if (http.BaseAddress == null) http.BaseAddress = new Uri(\"https://orders.shop.com\");")]
    [InlineData("if (http.BaseAddress is null) { http.BaseAddress = new Uri(\"https://orders.shop.com\"); }")]
    [InlineData("if (http.BaseAddress is not null) { return; } http.BaseAddress = new Uri(\"https://orders.shop.com\");")]
    [InlineData("http.BaseAddress ??= new Uri(\"https://orders.shop.com\");")]
    [InlineData(
        "var o = new Microsoft.EntityFrameworkCore.DbContextOptionsBuilder(); if (!o.IsConfigured) { Microsoft.EntityFrameworkCore.SqlServerDbContextOptionsExtensions.UseSqlServer(o, \"Server=sql.shop.com\"); }"
    )]
    [InlineData(
        "var o = new Microsoft.EntityFrameworkCore.DbContextOptionsBuilder(); if (o.IsConfigured) return; Microsoft.EntityFrameworkCore.SqlServerDbContextOptionsExtensions.UseSqlServer(o, \"Server=sql.shop.com\");"
    )]
    public Task An_address_that_is_set_only_if_missing_is_a_default(string statement) => VerifyNotReportedAsync(statement);

    [Theory]
    [InlineData("if (http.BaseAddress != null) http.BaseAddress = new Uri([|\"https://orders.shop.com\"|]);")]
    [InlineData("if (HttpClient.DefaultProxy == null) http.BaseAddress = new Uri([|\"https://orders.shop.com\"|]);")]
    [InlineData("if (http.BaseAddress == null) { return; } http.BaseAddress = new Uri([|\"https://orders.shop.com\"|]);")]
    public Task An_address_under_another_condition_is_not_a_default(string statement) => VerifyReportedAsync(statement);

    [Theory]
    [InlineData("new Microsoft.Data.SqlClient.SqlConnection([|\"Server=sql.shop.com;Database=orders\"|])")]
    [InlineData("new Npgsql.NpgsqlConnection([|\"Host=pg.shop.com;Database=orders\"|])")]
    [InlineData("Npgsql.NpgsqlDataSource.Create([|\"Host=pg.shop.com;Database=orders\"|])")]
    [InlineData("new MySqlConnector.MySqlConnection([|\"Server=my.shop.com;Database=orders\"|])")]
    [InlineData("new Microsoft.Data.SqlClient.SqlConnectionStringBuilder { DataSource = [|\"sql.shop.com,1433\"|] }")]
    [InlineData("new Npgsql.NpgsqlConnectionStringBuilder { Host = [|\"pg.shop.com\"|] }")]
    [InlineData("StackExchange.Redis.ConnectionMultiplexer.Connect([|\"redis.shop.com:6379,abortConnect=false\"|])")]
    [InlineData("new RabbitMQ.Client.ConnectionFactory { HostName = [|\"mq.shop.com\"|] }")]
    [InlineData(
        "new Microsoft.EntityFrameworkCore.DbContextOptionsBuilder().UseSqlServer([|\"Server=sql.shop.com;Database=orders\"|])"
    )]
    [InlineData(
        "new Microsoft.EntityFrameworkCore.DbContextOptionsBuilder().UseNpgsql([|\"Host=pg.shop.com;Database=orders\"|])"
    )]
    public Task Constants_that_reach_a_store_or_broker_are_reported(string expression) =>
        Rule.VerifyAsync("using Microsoft.EntityFrameworkCore;\n" + CreateProgram($"var connection = {expression};"));

    [Fact]
    public Task A_registration_in_a_top_level_program_is_reported() =>
        Rule.VerifyAsync(
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient("orders", c => c.BaseAddress = new Uri([|"https://orders.shop.com"|]));
            """
        );

    [Fact]
    public Task A_constant_with_two_sinks_is_reported_once() =>
        Rule.VerifyAsync(
            """
            class Program { static void Main() { } }
            static class Hosts { public const string Orders = [|"https://orders.shop.com"|]; }
            class A(HttpClient http) { public Task Get() => http.GetAsync(Hosts.Orders); }
            class B(HttpClient http) { public Task Get() => http.GetAsync(Hosts.Orders); }
            """
        );

    [Fact]
    public Task A_public_static_readonly_address_in_another_file_is_reported() =>
        Rule.VerifyAsync(
            """
            await Orders.Get(new HttpClient());
            """,
            """
            public static class Hosts { public static readonly Uri Orders = new([|"https://orders.shop.com"|]); }
            public static class Orders { public static Task Get(HttpClient http) => http.GetAsync(Hosts.Orders); }
            """
        );

    [Fact]
    public Task A_static_readonly_address_is_reported() =>
        VerifyReportedAsync(
            "await http.GetAsync(Orders);",
            "private static readonly Uri Orders = new([|\"https://orders.shop.com\"|]);"
        );

    [Fact]
    public async Task The_diagnostic_is_at_the_constant_and_points_to_the_sink()
    {
        var found = Assert.Single(
            await Rule.RunAsync(
                CreateProgram("await http.GetAsync(Orders);", "const string Orders = \"https://orders.shop.com/v1\";")
            )
        );
        Assert.Equal(DiagnosticSeverity.Warning, found.Severity);
        Assert.Equal("\"https://orders.shop.com/v1\"", GetSourceText(found.Location));
        Assert.Equal("http.GetAsync(Orders)", GetSourceText(Assert.Single(found.AdditionalLocations)));
        Assert.Equal(
            ("http", "orders.shop.com", null),
            (found.Properties["dependencyKind"], found.Properties["host"], found.Properties["category"])
        );
        Assert.StartsWith("Program uses the hard-coded host 'orders.shop.com'", found.GetMessage(null), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_host_of_a_connection_string_is_shown()
    {
        var found = Assert.Single(
            await Rule.RunAsync(
                CreateProgram("var c = new Npgsql.NpgsqlConnection(\"Host=pg.shop.com;Username=app;Password=hunter2\");")
            )
        );
        Assert.DoesNotContain(
            "hunter2",
            found.GetMessage(null) + string.Join(" ", found.Properties.Values),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("https://api.stripe.com/v1/charges", DiagnosticSeverity.Info)]
    [InlineData("https://api.warehouse-partner.de/stock", DiagnosticSeverity.Warning)]
    [InlineData("https://shop-stock.azurewebsites.net/stock", DiagnosticSeverity.Warning)]
    [InlineData("https://orders.shop.com", DiagnosticSeverity.Warning)]
    [InlineData("https://shop.blob.core.windows.net", DiagnosticSeverity.Warning)]
    public async Task Severity_depends_on_whether_configuration_would_help(string address, DiagnosticSeverity severity) =>
        Assert.Equal(
            severity,
            Assert.Single(await Rule.RunAsync(CreateProgram($"await http.GetAsync(\"{address}\");"))).Severity
        );

    [Fact]
    public Task An_EF_Core_design_time_factory_does_not_run_in_production() =>
        Rule.VerifyAsync(
            """
            using Microsoft.EntityFrameworkCore;
            using Microsoft.EntityFrameworkCore.Design;
            Console.WriteLine();
            class Orders(DbContextOptions<Orders> options) : DbContext(options);
            class OrdersForTools : IDesignTimeDbContextFactory<Orders>
            {
                public Orders CreateDbContext(string[] args) => new(new DbContextOptionsBuilder<Orders>().UseSqlServer("Server=sql.shop.com;Database=Orders").Options);
            }
            """
        );

    [Theory]
    [InlineData("http://localhost:5000")]
    [InlineData("http://127.0.0.1")]
    [InlineData("http://0.0.0.0:80")]
    [InlineData("https://api.example.com")]
    [InlineData("https://yourstore.com")]
    [InlineData("http://orders")]
    [InlineData("https+http://orders")]
    [InlineData("http://orders.default.svc")]
    [InlineData("http://orders.service.consul")]
    [InlineData("http://10.0.0.7")]
    [InlineData("http://8.8.8.8")]
    [InlineData("https://o1.ingest.sentry.io/api")]
    [InlineData("http://www.w3.org/2001/XMLSchema")]
    [InlineData("v1/orders")]
    [InlineData("orders.json")]
    public Task Hosts_that_are_not_hard_coded_remote_hosts_are_not_reported(string address) =>
        VerifyNotReportedAsync($"await http.GetAsync(\"{address}\");");

    [Theory]
    [InlineData("var ns = System.Xml.Linq.XNamespace.Get(\"https://orders.shop.com/schema\");")]
    [InlineData("var link = new Uri(\"https://docs.shop.com/help\"); Console.WriteLine(link);")]
    [InlineData(
        "if (tenant == \"https://orders.shop.com\") { throw new InvalidOperationException(\"see https://orders.shop.com\"); }"
    )]
    [InlineData("switch (tenant) { case \"https://orders.shop.com\": break; }")]
    [InlineData("var problem = Results.Problem(type: \"https://errors.shop.com/stock\");")]
    [InlineData("http.DefaultRequestHeaders.Add(\"Origin\", \"https://www.shop.com\");")]
    [InlineData(
        "var cors = new Microsoft.AspNetCore.Cors.Infrastructure.CorsPolicyBuilder().WithOrigins(\"https://www.shop.com\");"
    )]
    [InlineData("Console.WriteLine(\"<a href='https://www.shop.com'>\");")]
    [InlineData("var content = new StringContent(\"https://orders.shop.com\"); await http.PostAsync(\"orders\", content);")]
    [InlineData("var address = IPAddress.Parse(\"8.8.8.8\");")]
    public Task Strings_that_reach_no_sink_are_not_reported(string statement) => VerifyNotReportedAsync(statement);

    [Theory]
    [InlineData("await http.GetAsync(configuration[\"Orders:Url\"]);")]
    [InlineData("await http.GetAsync(configuration[\"Orders:Url\"] ?? \"https://orders.shop.com\");")]
    [InlineData("await http.GetAsync(Environment.GetEnvironmentVariable(\"ORDERS_URL\") ?? \"https://orders.shop.com\");")]
    [InlineData("await http.GetAsync($\"https://{tenant}.shop.com/orders\");")]
    [InlineData("await http.GetAsync(\"https://orders.shop\" + tenant);")]
    [InlineData("await http.GetAsync(tenant);")]
    public Task Addresses_that_are_not_hard_coded_are_not_reported(string statement) => VerifyNotReportedAsync(statement);

    [Theory]
    [InlineData("AllowedOrigins", "https://www.harborbank.net", true)]
    [InlineData("AllowedOrigins", "https://www.partner.de; https://www.harborbank.net", true)]
    [InlineData("AllowedOrigins", "https://www.myharborbank.net", false)]
    [InlineData("HelpPage", "https://www.harborbank.net", false)]
    public Task A_TCP_server_in_the_domain_of_a_configured_origin_is_reported(string key, string value, bool isReported) =>
        new RuleTest
        {
            Analyzer = Rule.Analyzer,
            AdditionalFiles = [("appsettings.json", $$"""{ "{{key}}": "{{value}}" }""")],
        }.VerifyAsync(isReported, CreateProgram("""using var client = new TcpClient([|"chat.harborbank.net"|], 6667);"""));

    [Fact]
    public Task Each_override_of_an_abstract_address_is_reported() =>
        VerifyReportedAsync(
            "",
            """
            public abstract class Feed
            {
                protected abstract string Url { get; }
                public Task<string> ReadAsync(HttpClient http) => http.GetStringAsync(Url);
            }
            public class Orders : Feed
            {
                protected override string Url => [|"https://orders.shop.com"|];
            }
            public class Prices : Feed
            {
                protected override string Url { get; } = [|"https://prices.shop.com"|];
                public string HelpUrl => "https://docs.shop.com";
            }
            """
        );

    [Fact]
    public Task Defaults_of_an_options_class_are_not_reported() =>
        VerifyNotReportedAsync(
            "await http.GetAsync(new OrdersOptions().Url);",
            "public class OrdersOptions { public string Url { get; set; } = \"https://orders.shop.com\"; }"
        );

    [Fact]
    public Task The_default_value_of_a_parameter_is_not_reported() =>
        VerifyNotReportedAsync(
            "await Get(http);",
            "static Task Get(HttpClient http, string url = \"https://orders.shop.com\") => http.GetAsync(url);"
        );

    [Fact]
    public Task An_iterated_list_of_alternative_addresses_is_not_reported() =>
        VerifyNotReportedAsync(
            """
            foreach (var url in new[] { "https://ip.shop.com", "https://ip.warehouse-partner.de" })
            {
                try { await http.GetStringAsync(url); return; } catch (HttpRequestException) { continue; }
            }
            """
        );

    [Fact]
    public Task Several_hosts_in_one_connection_string_are_not_reported() =>
        VerifyNotReportedAsync("var c = new Npgsql.NpgsqlConnection(\"Host=pg1.shop.com,pg2.shop.com;Database=orders\");");

    [Fact]
    public Task Development_only_code_is_not_reported() =>
        Rule.VerifyAsync(
            """
            var builder = WebApplication.CreateBuilder(args);
            if (builder.Environment.IsDevelopment())
            {
                builder.Services.AddHttpClient("orders", c => c.BaseAddress = new Uri("https://orders.shop.com"));
            }
            """
        );

    [Fact]
    public Task Hosts_allowed_by_the_options_are_not_reported() =>
        new RuleTest { Analyzer = new HardCodedEndpointAnalyzer(), Options = ["spof.allowed_hosts = shop.com"] }.VerifyAsync(
            CreateProgram("await http.GetAsync(\"https://orders.shop.com\");")
        );

    [Fact]
    public Task A_packable_library_is_not_analyzed() =>
        new RuleTest
        {
            Analyzer = new HardCodedEndpointAnalyzer(),
            OutputKind = OutputKind.DynamicallyLinkedLibrary,
            Options = ["build_property.GeneratePackageOnBuild = true"],
        }.VerifyAsync(CreateProgram("await http.GetAsync(\"https://orders.shop.com\");"));

    [Fact]
    public Task Test_projects_are_not_analyzed() =>
        new RuleTest
        {
            Analyzer = new HardCodedEndpointAnalyzer(),
            Options = ["build_property.IsTestProject = true"],
        }.VerifyAsync(CreateProgram("await http.GetAsync(\"https://orders.shop.com\");"));

    [Fact]
    public Task Generated_files_are_not_analyzed() =>
        Rule.VerifyAsync(
            "// <auto-generated/>\n"
                + CreateProgram("await http.GetAsync(\"https://orders.shop.com\");")
                    .Replace("Task Run", "System.Threading.Tasks.Task Run")
        );

    [Fact]
    public Task Types_with_the_same_name_outside_the_library_are_not_reported() =>
        new RuleTest { Analyzer = new HardCodedEndpointAnalyzer(), References = ReferenceBag.FrameworkOnly }.VerifyAsync(
            """
            class Program { static void Main() { var c = new SqlConnection("Server=sql.shop.com"); } }
            class SqlConnection(string connectionString) { public string Text => connectionString; }
            """
        );

    [Fact]
    public Task The_latest_syntax_is_supported() =>
        Rule.VerifyAsync(
            """
            await Orders.Get(new HttpClient());
            static class Orders
            {
                private const string Host = "orders.shop.com";
                public static Task<string> Get(HttpClient http) => http.GetStringAsync([|$"https://{Host}/v1/{Random.Shared.Next()}"|]);
            }
            """
        );

    private static string GetSourceText(Location location) => location.SourceTree!.GetText().ToString(location.SourceSpan);
}
