using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class ConflictingFailoverSettingsRuleTests
{
    /// <summary>Stubs for MySql.Data and its EF Core provider, whose license excludes them from the test references.</summary>
    private static readonly (string, string)[] MySqlData =
    [
        (
            "MySql.Data",
            "namespace MySql.Data.MySqlClient { public sealed class MySqlConnection { public MySqlConnection(string connectionString) { } } }"
        ),
    ];

    private static RuleTest CreateRuleTest(params (string Path, string Text)[] files) =>
        new()
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2002",
            AdditionalFiles = files,
        };

    private static string CreateConnectionProgram(string creation) =>
        $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddScoped(_ => {{creation}});
            builder.Build().Run();
            """;

    private static string CreateSqlClientSource(string text) => $"new Microsoft.Data.SqlClient.SqlConnection(\"{text}\")";

    private static string CreateLegacySqlClientSource(string text) => $"new System.Data.SqlClient.SqlConnection(\"{text}\")";

    private static string CreatePostgresSource(string text) => $"new Npgsql.NpgsqlConnection(\"{text}\")";

    [Theory]
    [InlineData("Server=sql01;Failover Partner=sql02")]
    [InlineData("Server=sql01;Failover Partner=sql02;Database=")]
    [InlineData("Server=sql01;FailoverPartner=sql02;Initial Catalog=Orders;MultiSubnetFailover=True")]
    [InlineData("Server=sql01;Failover Partner=sql02;Database=Orders;Multi Subnet Failover=yes")]
    [InlineData("Server=sql01;Failover Partner=sql02;Database=Orders;ApplicationIntent=ReadOnly")]
    [InlineData("Data Source=np:sql01;Database=Orders;MultiSubnetFailover=true")]
    public Task Settings_that_SqlClient_rejects_are_reported(string text) =>
        CreateRuleTest().VerifyAsync(CreateConnectionProgram($"[|{CreateSqlClientSource(text)}|]"));

    [Theory]
    [InlineData("Server=sql01;Failover Partner=sql02;Database=Orders")]
    [InlineData("Server=sql01;Failover Partner=sql02;Initial Catalog=Orders;MultiSubnetFailover=False")]
    [InlineData("Server=sql01;Failover Partner=;MultiSubnetFailover=True")]
    [InlineData("Server=ag.corp;Database=Orders;MultiSubnetFailover=True;ApplicationIntent=ReadOnly")]
    [InlineData("Server=ag.corp\\\\prod;Database=Orders;MultiSubnetFailover=True")]
    [InlineData("Server=tcp:ag.corp,1433;Database=Orders;Multi Subnet Failover=True")]
    [InlineData("Server=sql01;Database=Orders;Connect Retry Count=3")]
    public Task Other_SqlClient_settings_are_not_reported(string text) =>
        CreateRuleTest().VerifyAsync(CreateConnectionProgram(CreateSqlClientSource(text)));

    [Theory]
    [InlineData("Server=ag.corp;Database=Orders;Multi Subnet Failover=True", true)]
    [InlineData("Server=ag.corp;Database=Orders;Application Intent=ReadOnly", true)]
    [InlineData("Server=sql01;Database=Orders;FailoverPartner=sql02", true)]
    [InlineData("Server=sql01;Database=Orders;Connect Retry Count=3", true)]
    [InlineData("Server=sql01;Failover Partner=sql02", true)]
    [InlineData("Server=ag.corp;Database=Orders;MultiSubnetFailover=True;ConnectRetryCount=3", false)]
    [InlineData("Server=sql01;Database=Orders;Failover Partner=sql02", false)]
    [InlineData("Server=sql01;Database=Orders;Connect Timeout=30;Initial Catalog=Orders", false)]
    public Task The_legacy_SqlClient_accepts_only_one_spelling_of_each_keyword(string text, bool fires) =>
        CreateRuleTest()
            .VerifyAsync(
                CreateConnectionProgram(fires ? $"[|{CreateLegacySqlClientSource(text)}|]" : CreateLegacySqlClientSource(text))
            );

    [Theory]
    [InlineData("Host=pg01;Database=orders;Target Session Attributes=primary", true)]
    [InlineData("Server=pg01;Database=orders;TargetSessionAttributes=read-write", true)]
    [InlineData("Host=pg01;Target Session Attributes=Prefer-Standby", true)]
    [InlineData("Host=pg01;Database=orders;Target Session Attributes=any", false)]
    [InlineData("Host=pg01,pg02;Database=orders;Target Session Attributes=primary", false)]
    [InlineData("Database=orders;Target Session Attributes=primary", false)]
    [InlineData("Host=pg01;Database=orders", false)]
    public Task A_server_role_is_not_supported_with_a_single_host(string text, bool fires) =>
        CreateRuleTest()
            .VerifyAsync(CreateConnectionProgram(fires ? $"[|{CreatePostgresSource(text)}|]" : CreatePostgresSource(text)));

    [Theory]
    [InlineData("Server=tcp:orders-listener,1433;Database=orders", true)]
    [InlineData("Server=orders-listener;Database=orders;MultiSubnetFailover=True", false)]
    [InlineData("Server=orders-listener;Database=orders;MultiSubnetFailover=False", false)]
    [InlineData("Server=sql01;Database=listeners", false)]
    public async Task A_listener_needs_MultiSubnetFailover_if_that_is_off_by_default(string text, bool fires)
    {
        const string Switch =
            """AppContext.SetSwitch("Switch.Microsoft.Data.SqlClient.EnableMultiSubnetFailoverByDefault", false);""";
        var creation = CreateSqlClientSource(text);

        await CreateRuleTest().VerifyAsync(CreateConnectionProgram(creation));
        await CreateRuleTest().VerifyAsync(Switch + CreateConnectionProgram(fires ? $"[|{creation}|]" : creation));
    }

    [Fact]
    public async Task A_host_list_without_a_role_is_a_suggestion()
    {
        var found = Assert.Single(
            await CreateRuleTest()
                .RunAsync(CreateConnectionProgram(CreatePostgresSource("Host=pg01,pg02;Database=orders;Password=hunter2")))
        );
        Assert.Equal(Microsoft.CodeAnalysis.DiagnosticSeverity.Info, found.Severity);
        Assert.DoesNotContain("hunter2", found.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("new Npgsql.NpgsqlConnection(\"Host=localhost:5432,localhost:5433;Database=orders\")")]
    [InlineData("new Npgsql.NpgsqlDataSourceBuilder(\"Host=pg01,pg02;Database=orders\").BuildMultiHost()")]
    [InlineData("new Npgsql.NpgsqlConnection(\"Host=pg01,pg02;Database=orders;Target Session Attributes=any\")")]
    public Task A_host_list_with_a_specified_role_or_local_hosts_is_not_reported(string creation) =>
        CreateRuleTest()
            .VerifyAsync(
                CreateConnectionProgram(
                    creation.Replace(
                        "new Npgsql.NpgsqlDataSourceBuilder(\"Host=pg01,pg02;Database=orders\").BuildMultiHost()",
                        "MultiHost()",
                        StringComparison.Ordinal
                    )
                )
                    + """

                    static Npgsql.NpgsqlMultiHostDataSource MultiHost()
                    {
                        var builder = new Npgsql.NpgsqlDataSourceBuilder("Host=pg01,pg02;Database=orders");
                        return builder.BuildMultiHost();
                    }
                    """
            );

    /// <summary>
    /// Before Npgsql 10, a multi-host data source throws if its connection string specifies a role, so the fix must not add one
    /// there.
    /// </summary>
    [Theory]
    [InlineData("9.0.2", "Host=pg01,pg02;Target Session Attributes=primary", "Warning")]
    [InlineData("9.0.2", "Host=pg01,pg02", "Info")]
    [InlineData("10.0.3", "Host=pg01,pg02;Target Session Attributes=primary", "")]
    [InlineData("10.0.3", "Host=pg01,pg02", "Info")]
    public async Task The_Npgsql_version_determines_where_the_role_of_a_data_source_is_set(
        string version,
        string text,
        string expected
    )
    {
        var npgsql = DeclaredLibrary.CreateReference(
            "Npgsql",
            $$"""
            [assembly: System.Reflection.AssemblyVersion("{{version}}")]
            namespace Npgsql { public class NpgsqlDataSourceBuilder { public NpgsqlDataSourceBuilder(string connectionString) { } } }
            """
        );
        var rule = new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2002",
            References = [.. ReferenceBag.All.Where(r => !r.Display!.EndsWith("Npgsql.dll", StringComparison.Ordinal)), npgsql],
        };
        var found = await rule.RunAsync(CreateConnectionProgram($"new Npgsql.NpgsqlDataSourceBuilder(\"{text}\")"));
        Assert.Equal(expected, string.Join(" ", found.Select(d => d.Severity)));
    }

    [Fact]
    public Task Read_connections_may_use_a_standby() =>
        CreateRuleTest(("appsettings.json", """{ "ConnectionStrings": { "OrdersReplica": "Host=pg01,pg02;Database=orders" } }"""))
            .VerifyAsync(
                CreateConnectionProgram(
                    "new Npgsql.NpgsqlConnection(builder.Configuration.GetConnectionString(\"OrdersReplica\"))"
                )
            );

    [Theory]
    [InlineData("""new MySql.Data.MySqlClient.MySqlConnection("Server=a,b;Load Balance=FailOver")""", true)]
    [InlineData("""new MySql.Data.MySqlClient.MySqlConnection("Server=a,b;LoadBalance=RoundRobin")""", true)]
    [InlineData("""new MySql.Data.MySqlClient.MySqlConnection("Server=a,b;Database=orders")""", false)]
    [InlineData("""new MySqlConnector.MySqlConnection("Server=a,b;Load Balance=FailOver")""", false)]
    public Task MySql_Data_does_not_support_the_load_balance_setting(string creation, bool fires) =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2002",
            Libraries = MySqlData,
        }.VerifyAsync(CreateConnectionProgram(fires ? $"[|{creation}|]" : creation));

    [Theory]
    [InlineData("ApplicationRegion = \"West Europe\", LimitToEndpoint = true", true)]
    [InlineData("ApplicationPreferredRegions = new[] { \"West Europe\" }, LimitToEndpoint = true", true)]
    [InlineData("ApplicationRegion = \"West Europe\", ApplicationPreferredRegions = new[] { \"North Europe\" }", true)]
    [InlineData("ApplicationRegion = \"West Europe\", LimitToEndpoint = false", false)]
    [InlineData("ApplicationRegion = null, ApplicationPreferredRegions = new[] { \"North Europe\" }", false)]
    [InlineData("LimitToEndpoint = true", false)]
    public Task Regions_and_a_single_endpoint_are_mutually_exclusive(string settings, bool fires)
    {
        var creation = $"new Microsoft.Azure.Cosmos.CosmosClientOptions {{ {settings} }}";
        return new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF2002" }.VerifyAsync(
            CreateConnectionProgram(fires ? $"[|{creation}|]" : creation)
        );
    }

    [Fact]
    public async Task A_configured_connection_string_is_analyzed_where_it_applies()
    {
        var found = Assert.Single(
            await CreateRuleTest(
                    (
                        "appsettings.Production.json",
                        """{ "ConnectionStrings": { "Orders": "Server=sql01;Failover Partner=sql02" } }"""
                    )
                )
                .RunAsync(
                    CreateConnectionProgram(
                        "new Microsoft.Data.SqlClient.SqlConnection(builder.Configuration.GetConnectionString(\"Orders\"))"
                    )
                )
        );
        Assert.Contains(
            "(Production)",
            found.GetMessage(System.Globalization.CultureInfo.InvariantCulture),
            StringComparison.Ordinal
        );
        Assert.EndsWith("appsettings.Production.json", found.AdditionalLocations[0].GetLineSpan().Path, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("new Microsoft.Data.SqlClient.SqlConnection(\"Server=sql01;Failover Partner=sql02;Database=\" + args[0])")]
    [InlineData(
        "new Microsoft.Data.SqlClient.SqlConnection(new Microsoft.Data.SqlClient.SqlConnectionStringBuilder(\"Server=sql01;Failover Partner=sql02\") { InitialCatalog = \"Orders\" }.ConnectionString)"
    )]
    [InlineData(
        "builder.Environment.IsDevelopment() ? new Microsoft.Data.SqlClient.SqlConnection(\"Server=sql01;Failover Partner=sql02\") : null!"
    )]
    [InlineData("new Microsoft.Data.SqlClient.SqlConnection(builder.Configuration.GetConnectionString(\"Orders\"))")]
    public Task Incomplete_and_non_production_connection_strings_are_not_analyzed(string creation) =>
        CreateRuleTest().VerifyAsync(CreateConnectionProgram(creation));

    [Fact]
    public Task EF_registrations_are_analyzed() =>
        CreateRuleTest()
            .VerifyAsync(
                """
                using Microsoft.EntityFrameworkCore;
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddDbContext<OrdersDb>(o => o.[|UseNpgsql|]("Host=pg01;Target Session Attributes=primary"));
                builder.Services.AddDbContext<StockDb>(o => o.[|UseSqlServer|]("Server=sql01;Failover Partner=sql02"));
                builder.Services.[|AddNpgsqlDataSource|]("Host=pg01;Target Session Attributes=primary");
                builder.Services.AddNpgsqlDataSource("Host=pg01;Target Session Attributes=primary", b => b.ConnectionStringBuilder.Host = args[0]);
                builder.Build().Run();
                class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
                class StockDb(DbContextOptions<StockDb> options) : DbContext(options);
                """
            );
}
