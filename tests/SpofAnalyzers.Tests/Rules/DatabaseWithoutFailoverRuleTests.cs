using Microsoft.CodeAnalysis;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class DatabaseWithoutFailoverRuleTests
{
    private static RuleTest CreateRuleTest(params (string Path, string Text)[] files) =>
        new() { Analyzer = new DatabaseWithoutFailoverAnalyzer(), AdditionalFiles = files };

    /// <summary>
    /// Creates a top-level web program that registers a context with the given call. The call can contain <c>[|…|]</c> markup.
    /// </summary>
    private static string CreateProgram(string call) =>
        $$"""
            using Microsoft.EntityFrameworkCore;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddDbContext<OrdersDb>(o => o.{{call}});
            builder.Build().Run();
            class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
            """;

    private static string CreateSqlServerSource(string connectionString, bool fires) =>
        CreateProgram(fires ? $"[|UseSqlServer|](\"{connectionString}\")" : $"UseSqlServer(\"{connectionString}\")");

    private static string CreatePostgresSource(string connectionString, bool fires) =>
        CreateProgram(fires ? $"[|UseNpgsql|](\"{connectionString}\")" : $"UseNpgsql(\"{connectionString}\")");

    [Theory]
    [InlineData("Server=sql01.corp.contoso.com,1433;Database=Orders;Encrypt=true")]
    [InlineData("Server=10.1.2.3;Database=Orders")]
    [InlineData("Data Source=tcp:db.contoso.com;Initial Catalog=Orders")]
    [InlineData("Server=sql01.corp\\\\PROD;Database=Orders")]
    [InlineData("Server=sql01.corp;Database=Orders;MultiSubnetFailover=false")]
    [InlineData("Server=52.10.20.30;Database=Orders")]
    public Task A_single_SQL_Server_is_reported(string connectionString) =>
        CreateRuleTest().VerifyAsync(CreateSqlServerSource(connectionString, fires: true));

    [Theory]
    [InlineData("Server=localhost;Database=Orders")]
    [InlineData("Server=(localdb)\\\\MSSQLLocalDB;Database=Orders")]
    [InlineData("Server=.;Database=Orders")]
    [InlineData("Server=sqlserver;Database=Orders")]
    [InlineData("Server=sql.default.svc.cluster.local;Database=Orders")]
    [InlineData("Server=sql.corp;Database=Orders")]
    [InlineData("Server=srv1.database.windows.net;Database=Orders")]
    [InlineData("Server=mydb.c1x.us-east-1.rds.amazonaws.com;Database=Orders")]
    [InlineData("Server=sql01.corp;Failover Partner=sql02.corp;Database=Orders")]
    [InlineData("Server=sql01.corp;Failover Partner=sql02.corp")]
    [InlineData("Server=ag.contoso.com;Database=Orders;MultiSubnetFailover=True")]
    [InlineData("Server=<your-server>;Database=Orders")]
    [InlineData("Server=db.example.com;Database=Orders")]
    public Task Other_SQL_Server_connections_are_not_reported(string connectionString) =>
        CreateRuleTest().VerifyAsync(CreateSqlServerSource(connectionString, fires: false));

    [Theory]
    [InlineData("Host=pg01.corp;Database=Orders", true)]
    [InlineData("Host=pg.contoso.com;Port=5432;Database=Orders;Target Session Attributes=any", true)]
    [InlineData("Host=pg01.corp,pg02.corp;Database=Orders", false)]
    [InlineData("Host=pg01.corp;Database=Orders;Target Session Attributes=primary", false)]
    [InlineData("Host=postgres;Database=Orders", false)]
    [InlineData("Host=x.postgres.database.azure.com;Database=Orders", false)]
    public Task A_comma_separates_hosts_for_PostgreSql(string connectionString, bool fires) =>
        CreateRuleTest().VerifyAsync(CreatePostgresSource(connectionString, fires));

    [Fact]
    public Task Drivers_used_without_EF_are_analyzed() =>
        CreateRuleTest()
            .VerifyAsync(
                """
                class Repository
                {
                    void A() { using var c = [|new Microsoft.Data.SqlClient.SqlConnection("Server=sql01.corp;Database=x")|]; }
                    void B() { using var c = [|new MySqlConnector.MySqlConnection("Server=m1.corp;Database=x")|]; }
                    void C() { using var c = new MySqlConnector.MySqlConnection("Server=m1.corp,m2.corp;Database=x"); }
                    void D() { using var c = [|new Npgsql.NpgsqlConnection("Host=10.0.0.5;Database=x")|]; }
                    static void Main() { }
                }
                """
            );

    [Fact]
    public async Task The_key_is_looked_up_in_the_environments_that_are_not_ignored()
    {
        var rule = CreateRuleTest(
            ("appsettings.json", """{ "ConnectionStrings": { "Orders": "Host=localhost;Database=o" } }"""),
            ("appsettings.Development.json", """{ "ConnectionStrings": { "Orders": "Host=dev01.corp;Database=o" } }"""),
            (
                "appsettings.Production.json",
                "{\n  \"ConnectionStrings\": {\n    \"Orders\": \"Host=pg01.corp;Database=o;Username=svc;Password=hunter2\"\n  }\n}"
            )
        );
        var source = CreateProgram("[|UseNpgsql|](builder.Configuration.GetConnectionString(\"Orders\"))");
        await rule.VerifyAsync(source);
        var diagnostic = Assert.Single(await rule.RunAsync(source));
        Assert.Equal(DiagnosticSeverity.Warning, diagnostic.Severity);
        Assert.Contains("'pg01.corp' (Production)", diagnostic.GetMessage(), StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", diagnostic.GetMessage(), StringComparison.Ordinal);
        var json = diagnostic.AdditionalLocations[^1].GetLineSpan();
        Assert.Equal(("appsettings.Production.json", 2), (json.Path, json.StartLinePosition.Line));
        Assert.Equal("ConnectionStrings:Orders", diagnostic.Properties["configKey"]);
        Assert.Equal("pg01.corp", diagnostic.Properties["host"]);
    }

    [Theory]
    [InlineData("appsettings.Development.json", "Host=pg01.corp")]
    [InlineData("appsettings.json", "Host=localhost")]
    [InlineData("appsettings.json", "")]
    [InlineData("appsettings.Production.json", "Host=pg01.corp,pg02.corp")]
    [InlineData("appsettings.Production.json", "Host=postgres")]
    public Task Configuration_that_does_not_show_a_single_host_is_not_reported(string file, string value) =>
        CreateRuleTest((file, $$"""{ "ConnectionStrings": { "Orders": "{{value}}" } }"""))
            .VerifyAsync(CreateProgram("UseNpgsql(builder.Configuration.GetConnectionString(\"Orders\"))"));

    [Fact]
    public Task A_key_without_a_value_is_unknown() =>
        CreateRuleTest().VerifyAsync(CreateProgram("UseNpgsql(builder.Configuration.GetConnectionString(\"Orders\"))"));

    [Fact]
    public Task A_bound_options_class_is_resolved_to_the_settings_file() =>
        CreateRuleTest(("appsettings.json", """{ "Db": { "Main": "Server=sql01.corp;Database=o" } }"""))
            .VerifyAsync(
                """
                using Microsoft.EntityFrameworkCore;
                using Microsoft.Extensions.Options;
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.Configure<DbOptions>(builder.Configuration.GetSection("Db"));
                builder.Services.AddDbContext<OrdersDb>((sp, o) => o.[|UseSqlServer|](sp.GetRequiredService<IOptions<DbOptions>>().Value.Main));
                class DbOptions { public string Main { get; set; } = ""; }
                class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
                """
            );

    [Fact]
    public Task An_extension_method_is_followed_to_its_only_call() =>
        CreateRuleTest(("appsettings.Staging.json", """{ "ConnectionStrings": { "Orders": "Server=10.0.0.4" } }"""))
            .VerifyAsync(
                """
                using Microsoft.EntityFrameworkCore;
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddData(builder.Configuration.GetConnectionString("Orders")!);
                class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
                static class Extensions
                {
                    public static void AddData(this IServiceCollection services, string connection) =>
                        services.AddDbContext<OrdersDb>(o => o.[|UseSqlServer|](connection));
                }
                """
            );

    [Fact]
    public async Task A_read_only_replica_has_info_severity()
    {
        var found = Assert.Single(
            await CreateRuleTest()
                .RunAsync(CreateSqlServerSource("Server=sql01.corp;Database=o;ApplicationIntent=ReadOnly", fires: false))
        );
        Assert.Equal(DiagnosticSeverity.Info, found.Severity);
    }

    [Theory]
    [InlineData("UseSqlServer($\"Server=sql01.corp;Database={args[0]}\")")]
    [InlineData("UseSqlServer(args[0])")]
    [InlineData("UseAzureSql(\"Server=sql01.corp\")")]
    [InlineData("UseSqlServer()")]
    public Task Unknown_and_managed_connections_are_not_reported(string call) =>
        CreateRuleTest().VerifyAsync(CreateProgram(call));

    [Fact]
    public Task Development_branches_are_not_reported() =>
        CreateRuleTest()
            .VerifyAsync(
                """
                using Microsoft.EntityFrameworkCore;
                var builder = WebApplication.CreateBuilder(args);
                if (builder.Environment.IsDevelopment()) builder.Services.AddDbContext<OrdersDb>(o => o.UseSqlServer("Server=sql01.corp"));
                else builder.Services.AddDbContext<OrdersDb>(o => o.[|UseSqlServer|]("Server=sql02.corp"));
                class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
                """
            );

    [Theory]
    [InlineData("spof.managed_suffixes = ha.contoso.com")]
    [InlineData("spof.allowed_hosts = sql.ha.contoso.com")]
    [InlineData("spof.connection_names_ignored = Orders, Other")]
    [InlineData("spof.application_kind = tool")]
    public Task Options_can_suppress_the_diagnostic(string option)
    {
        var rule = new RuleTest
        {
            Analyzer = new DatabaseWithoutFailoverAnalyzer(),
            Options = [option],
            AdditionalFiles = [("appsettings.json", """{ "ConnectionStrings": { "Orders": "Server=sql.ha.contoso.com" } }""")],
        };
        return rule.VerifyAsync(CreateProgram("UseSqlServer(builder.Configuration.GetConnectionString(\"Orders\"))"));
    }

    [Fact]
    public Task The_ignored_environments_are_configurable() =>
        new RuleTest
        {
            Analyzer = new DatabaseWithoutFailoverAnalyzer(),
            Options = ["spof.ignored_environments = Staging"],
            AdditionalFiles = [("appsettings.Staging.json", """{ "ConnectionStrings": { "Orders": "Server=10.0.0.4" } }""")],
        }.VerifyAsync(CreateProgram("UseSqlServer(builder.Configuration.GetConnectionString(\"Orders\"))"));

    [Fact]
    public Task Test_projects_are_not_analyzed() =>
        new RuleTest { Analyzer = new DatabaseWithoutFailoverAnalyzer(), AssemblyName = "Shop.Tests" }.VerifyAsync(
            CreateSqlServerSource("Server=sql01.corp", fires: false)
        );

    [Fact]
    public Task A_packable_library_is_not_analyzed() =>
        new RuleTest
        {
            Analyzer = new DatabaseWithoutFailoverAnalyzer(),
            OutputKind = OutputKind.DynamicallyLinkedLibrary,
            Options = ["build_property.GeneratePackageOnBuild = true"],
        }.VerifyAsync("class A { void M() { using var c = new Npgsql.NpgsqlConnection(\"Host=10.0.0.5\"); } }");

    [Fact]
    public Task A_project_without_a_driver_is_not_analyzed() =>
        new RuleTest { Analyzer = new DatabaseWithoutFailoverAnalyzer(), References = ReferenceBag.FrameworkOnly }.VerifyAsync(
            """
            class NpgsqlConnection { public NpgsqlConnection(string connectionString) { } }
            class A { static void Main() => new NpgsqlConnection("Host=10.0.0.5").ToString(); }
            """
        );
}
