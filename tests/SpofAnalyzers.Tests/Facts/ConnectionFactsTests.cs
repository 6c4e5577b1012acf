using Microsoft.CodeAnalysis.CSharp;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Facts;

public sealed class ConnectionFactsTests
{
    private const string Head = """
        using Microsoft.EntityFrameworkCore;
        using Microsoft.Extensions.Caching.Distributed;
        using StackExchange.Redis;
        using RabbitMQ.Client;

        """;

    private const string Builder = Head + "var builder = WebApplication.CreateBuilder(args);\n";

    private const string Types = """

        class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
        """;

    private static ConnectionFact ExtractSingleFact(string source) => Assert.Single(new FactProbe(source).Connections);

    private static string Format(ConnectionFact f) => $"{f.Server} {f.Name} {f.Address.Key ?? f.Address.Text ?? "?"}";

    [Theory]
    [InlineData(
        "builder.Services.AddDbContext<OrdersDb>(o => o.UseNpgsql(builder.Configuration.GetConnectionString(\"Orders\")));",
        "PostgreSql OrdersDb ConnectionStrings:Orders"
    )]
    [InlineData(
        "builder.Services.AddDbContextPool<OrdersDb>((sp, o) => o.UseSqlServer(sp.GetRequiredService<IConfiguration>()[\"Db\"]));",
        "SqlServer OrdersDb Db"
    )]
    [InlineData("builder.Services.AddSqlServer<OrdersDb>(builder.Configuration[\"Db\"]);", "SqlServer OrdersDb Db")]
    [InlineData("builder.Services.AddNpgsql<OrdersDb>(\"Host=pg\");", "PostgreSql OrdersDb Host=pg")]
    [InlineData(
        "builder.Services.AddNpgsqlDataSource(builder.Configuration.GetConnectionString(\"Orders\")!);",
        "PostgreSql Orders ConnectionStrings:Orders"
    )]
    [InlineData("var s = Npgsql.NpgsqlDataSource.Create(\"Host=pg\");", "PostgreSql PostgreSql Host=pg")]
    [InlineData("var s = new Npgsql.NpgsqlDataSourceBuilder(\"Host=pg\").Build();", "PostgreSql PostgreSql Host=pg")]
    [InlineData(
        "using var c = new Microsoft.Data.SqlClient.SqlConnection(builder.Configuration[\"Sql:Main\"]);",
        "SqlServer Sql Sql:Main"
    )]
    [InlineData(
        "var c = new Microsoft.Data.SqlClient.SqlConnection(); c.ConnectionString = \"Server=a\";",
        "SqlServer SqlServer Server=a"
    )]
    [InlineData(
        "var b = new Microsoft.Data.SqlClient.SqlConnectionStringBuilder { DataSource = \"db01.corp\" }; using var c = new Microsoft.Data.SqlClient.SqlConnection(b.ConnectionString);",
        "SqlServer SqlServer db01.corp"
    )]
    [InlineData(
        "var b = new Npgsql.NpgsqlConnectionStringBuilder(); b.Host = \"pg\"; var s = Npgsql.NpgsqlDataSource.Create(b);",
        "PostgreSql PostgreSql pg"
    )]
    [InlineData("using var c = new MySqlConnector.MySqlConnection(\"Server=m\");", "MySql MySql Server=m")]
    [InlineData(
        "var m = ConnectionMultiplexer.Connect(builder.Configuration[\"Redis:Endpoint\"]!);",
        "Redis Redis Redis:Endpoint"
    )]
    [InlineData("var m = await ConnectionMultiplexer.ConnectAsync(\"cache:6379\");", "Redis Redis cache:6379")]
    [InlineData(
        "builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString(\"Cache\"));",
        "Redis Cache ConnectionStrings:Cache"
    )]
    [InlineData(
        "builder.Services.AddStackExchangeRedisCache(o => { o.ConfigurationOptions = ConfigurationOptions.Parse(\"cache:6379\"); });",
        "Redis Redis cache:6379"
    )]
    [InlineData(
        "var o = new ConfigurationOptions { EndPoints = { \"a:6379\", { \"b\", 6380 } } }; var m = ConnectionMultiplexer.Connect(o);",
        "Redis Redis a:6379,b:6380"
    )]
    [InlineData(
        "var f = new ConnectionFactory { HostName = builder.Configuration[\"Rabbit:Host\"]! };",
        "RabbitMq Rabbit Rabbit:Host"
    )]
    [InlineData("var f = new ConnectionFactory(); f.Uri = new Uri(\"amqp://rabbit\");", "RabbitMq RabbitMq amqp://rabbit")]
    [InlineData(
        "var f = new ConnectionFactory { Endpoint = new AmqpTcpEndpoint(\"rabbit\", 5672) };",
        "RabbitMq RabbitMq rabbit"
    )]
    [InlineData(
        "var f = new ConnectionFactory(); var c = await f.CreateConnectionAsync(new[] { \"r1\", \"r2\" });",
        "RabbitMq RabbitMq r1,r2"
    )]
    [InlineData(
        "var f = new ConnectionFactory(); var c = await f.CreateConnectionAsync(AmqpTcpEndpoint.ParseMultiple(builder.Configuration[\"Rabbit:Hosts\"]!));",
        "RabbitMq Rabbit Rabbit:Hosts"
    )]
    public void Connections_record_technology_name_and_address(string body, string expected) =>
        Assert.Equal(expected, Format(ExtractSingleFact(Builder + body + Types)));

    [Theory]
    [InlineData("o.UseNpgsql(\"Host=pg\")", null, null)]
    [InlineData("o.UseNpgsql(\"Host=pg\", p => p.EnableRetryOnFailure())", 6, null)]
    [InlineData(
        "o.UseNpgsql(\"Host=pg\", p => p.EnableRetryOnFailure(maxRetryCount: 2, maxRetryDelay: TimeSpan.FromSeconds(1), errorCodesToAdd: null))",
        2,
        null
    )]
    [InlineData("o.UseSqlServer(\"Server=db\", p => { p.EnableRetryOnFailure(3); p.CommandTimeout(5); })", 0, 5d)] // On Linux it repeats no lost connection.
    [InlineData("o.UseSqlServer(\"Server=db\", p => p.EnableRetryOnFailure(3, TimeSpan.FromSeconds(1), new[] { 0 }))", 3, null)]
    public void Retries_and_command_timeout_are_read_from_the_options(string use, int? retries, double? seconds)
    {
        var limits = ExtractSingleFact(Builder + $"builder.Services.AddDbContext<OrdersDb>(o => {use});" + Types).Limits;
        Assert.Equal((retries, seconds), (limits.Retries, limits.CommandTimeoutSeconds));
    }

    [Fact]
    public void A_repository_that_is_created_once_takes_its_argument() =>
        Assert.Equal(
            "SqlServer Repository ConnectionStrings:Orders",
            Format(
                ExtractSingleFact(
                    Builder
                        + """
                        builder.Services.AddScoped(_ => new Repository(builder.Configuration.GetConnectionString("Orders")!));
                        class Repository(string connection)
                        {
                            public void M() { using Microsoft.Data.SqlClient.SqlConnection c = new(connection); }
                        }
                        """
                )
            )
        );

    [Fact]
    public void A_repository_that_is_created_twice_connects_to_both_addresses() =>
        Assert.Equal(
            ["SqlServer Repository Server=a", "SqlServer Repository Server=b"],
            new FactProbe(
                Builder
                    + """
                    var a = new Repository("Server=a"); Repository b = new("Server=b");
                    class Repository(string connection) { public void M() { using var c = new Microsoft.Data.SqlClient.SqlConnection(connection); } }
                    """
            ).Connections.Select(Format)
        );

    [Fact]
    public void A_settings_reader_that_is_passed_several_sections_reads_each() =>
        Assert.Equal(
            ["RabbitMq In In:Host", "RabbitMq Out Out:Host"],
            new FactProbe(
                Builder
                    + """
                    Open("In"); Open("Out");
                    RabbitMQ.Client.ConnectionFactory Open(string section) => Make(builder.Configuration.GetSection(section));
                    static RabbitMQ.Client.ConnectionFactory Make(IConfigurationSection section) => new() { HostName = section["Host"]! };
                    """
            ).Connections.Select(Format)
        );

    [Theory]
    [InlineData("new List<string> { builder.Configuration[\"Bus:Host\"]! }", "RabbitMq Bus Bus:Host")]
    [InlineData("[\"a\", \"b\"]", "RabbitMq RabbitMq a,b")]
    [InlineData("new Bus(\"a\").Hosts", "RabbitMq RabbitMq a")]
    public void A_list_of_broker_hosts_is_resolved(string hosts, string expected) =>
        Assert.Equal(
            expected,
            Format(
                ExtractSingleFact(
                    Builder
                        + $$"""
                        var connection = await new RabbitMQ.Client.ConnectionFactory().CreateConnectionAsync({{hosts}});
                        class Bus
                        {
                            public Bus(string host) : this([host]) { }
                            public Bus(IEnumerable<string> hosts) => Hosts = [.. hosts];
                            public List<string> Hosts { get; }
                        }
                        """
                )
            )
        );

    [Theory]
    [InlineData("builder.Services.AddDbContext<OrdersDb>(o => o.UseNpgsql());")]
    [InlineData(
        "var m = Mine.Connect(\"x\"); static class Mine { public static object Connect(string configuration) => configuration; }"
    )]
    [InlineData("var f = new Other.ConnectionFactory(); namespace Other { class ConnectionFactory { } }")]
    [InlineData("builder.Services.AddStackExchangeRedisCache(o => o.InstanceName = \"x\");")]
    [InlineData(
        "var text = System.IO.File.ReadAllText(\"data.json\"); System.IO.File.Delete(@\"\\\\.\\pipe\\a\"); System.IO.File.ReadAllText(builder.Configuration[\"File\"]!);"
    )]
    [InlineData("var listener = new System.Net.Sockets.UdpClient(53); var accepted = new System.Net.Sockets.TcpClient();")]
    public void Similar_APIs_and_lazy_clients_are_not_connections(string body)
    {
        var source = body.Contains("class", StringComparison.Ordinal) ? Builder + body : Builder + body + Types;
        Assert.Empty(new FactProbe(source).Connections);
    }

    [Fact]
    public void A_data_source_that_a_context_uses_is_one_connection() =>
        Assert.Equal(
            "PostgreSql PostgreSql Host=pg",
            Format(
                ExtractSingleFact(
                    Builder
                        + "var s = Npgsql.NpgsqlDataSource.Create(\"Host=pg\"); builder.Services.AddDbContext<OrdersDb>(o => o.UseNpgsql(s));"
                        + Types
                )
            )
        );

    [Fact]
    public void A_multiplexer_factory_of_the_cache_is_one_connection() =>
        Assert.Equal(
            "Redis Redis cache",
            Format(
                ExtractSingleFact(
                    Builder
                        + "builder.Services.AddStackExchangeRedisCache(o => o.ConnectionMultiplexerFactory = async () => await ConnectionMultiplexer.ConnectAsync(\"cache\"));"
                )
            )
        );

    [Fact]
    public void Aspire_integrations_read_the_connection_string_of_their_name()
    {
        var fact = Assert.Single(
            new FactProbe(
                Builder + "builder.AddNpgsqlDbContext<OrdersDb>(\"ordersdb\");" + Types,
                libraries: DeclaredLibrary.CreateReference(
                    "Aspire.Npgsql",
                    """
                    namespace Microsoft.Extensions.Hosting;
                    public static class AspireEFPostgreSqlExtensions
                    {
                        public static void AddNpgsqlDbContext<T>(this IHostApplicationBuilder builder, string connectionName) { }
                    }
                    """
                )
            ).Connections
        );
        Assert.Equal("PostgreSql OrdersDb ConnectionStrings:ordersdb", Format(fact));
        Assert.Equal(["aspire", "retryOnFailure"], fact.Options);
    }

    [Fact]
    public void MassTransit_hosts_are_connections() =>
        Assert.Equal(
            "RabbitMq Rabbit Rabbit:Host",
            Format(
                ExtractSingleFact(
                    "using MassTransit;\n"
                        + Builder
                        + """
                        builder.Services.AddMassTransit(x => x.UsingRabbitMq((_, bus) => bus.Host(builder.Configuration["Rabbit:Host"]!, "/")));
                        """
                )
            )
        );

    [Fact]
    public void A_user_defined_method_with_the_same_name_is_not_a_library_member() =>
        Assert.Empty(
            new FactProbe(
                """
                WebApplication.CreateBuilder(args).Services.AddNpgsqlDataSource("Host=pg");
                static class Setup { public static void AddNpgsqlDataSource(this IServiceCollection services, string connectionString) { } }
                """
            ).Connections
        );

    [Theory]
    [InlineData(
        "builder.Services.AddDbContext<OrdersDb>(o => o.UseSqlServer(\"Server=a\", s => s.EnableRetryOnFailure(3)));",
        "retryOnFailure"
    )]
    [InlineData("builder.Services.AddDbContext<OrdersDb>(o => o.UseAzureSql(\"Server=a\"));", "retryOnFailure managed")]
    [InlineData("builder.Services.AddMultiHostNpgsqlDataSource(\"Host=a,b\");", "multiHost")]
    [InlineData(
        "var m = ConnectionMultiplexer.Connect(new ConfigurationOptions { EndPoints = { \"a\" }, AbortOnConnectFail = false });",
        "abortConnect=false"
    )]
    [InlineData("var m = ConnectionMultiplexer.Connect(\"a\", o => o.AbortOnConnectFail = false);", "abortConnect=false")]
    [InlineData(
        "var f = new ConnectionFactory { HostName = \"a\", AutomaticRecoveryEnabled = false };",
        "automaticRecovery=false"
    )]
    [InlineData(
        "var b = new Microsoft.Data.SqlClient.SqlConnectionStringBuilder { DataSource = \"a\", MultiSubnetFailover = true }; var c = new Microsoft.Data.SqlClient.SqlConnection(b.ConnectionString);",
        "multiSubnetFailover"
    )]
    [InlineData("var s = new Npgsql.NpgsqlDataSourceBuilder(\"Host=a,b\"); var d = s.BuildMultiHost();", "multiHost")]
    public void Failover_settings_in_code_are_options(string body, string expected) =>
        Assert.Equal(expected, string.Join(" ", ExtractSingleFact(Builder + body + Types).Options));

    [Fact]
    public void Settings_in_a_method_group_are_read_as_options() =>
        Assert.Equal(
            ["retryOnFailure"],
            ExtractSingleFact(
                Builder
                    + """
                    builder.Services.AddDbContext<OrdersDb>(o => o.UseSqlServer(builder.Configuration["Db"], Configure));
                    static void Configure(Microsoft.EntityFrameworkCore.Infrastructure.SqlServerDbContextOptionsBuilder options) => options.EnableRetryOnFailure(15);
                    """
                    + Types
            ).Options
        );

    [Fact]
    public void Code_patterns_from_the_reference_applications_are_recognized()
    {
        var facts = new FactProbe(
            Head
                + """
                class Startup(IConfiguration configuration)
                {
                    public IConfiguration Configuration { get; } = configuration;
                    public void ConfigureServices(IServiceCollection services)
                    {
                        services.Configure<BasketSettings>(Configuration);
                        services.AddSingleton(sp =>
                        {
                            var settings = sp.GetRequiredService<IOptions<BasketSettings>>().Value;
                            var options = ConfigurationOptions.Parse(settings.ConnectionString, true);
                            options.ResolveDns = true;
                            return ConnectionMultiplexer.Connect(options);
                        });
                        services.AddSingleton(sp =>
                        {
                            var factory = new ConnectionFactory() { HostName = Configuration["EventBusConnection"] };
                            if (!string.IsNullOrEmpty(Configuration["EventBusUserName"])) { factory.UserName = Configuration["EventBusUserName"]; }
                            return new Persistent(factory, 5);
                        });
                    }
                }
                class BasketSettings { public string ConnectionString { get; set; } = ""; }
                class Persistent(IConnectionFactory factory, int retries) { public object M() => (factory, retries); }
                """
        ).Connections;
        Assert.Equal(
            ["Redis ConnectionString ConnectionString", "RabbitMq EventBusConnection EventBusConnection"],
            facts.Select(Format)
        );
    }

    [Theory]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { builder.Services.AddDbContext<OrdersDb>(o => o.UseSqlServer(\"Server=a\")); }",
        true
    )]
    [InlineData(
        "builder.Services.AddDbContext<OrdersDb>(o => { if (!builder.Environment.IsDevelopment()) o.UseSqlServer(\"Server=a\"); });",
        false
    )]
    [InlineData(
        "builder.Services.AddDbContext<OrdersDb>(o => { if (builder.Environment.IsDevelopment()) o.UseSqlServer(\"Server=a\"); });",
        true
    )]
    public void Development_branches_are_recognized(string body, bool expected) =>
        Assert.Equal(expected, ExtractSingleFact(Builder + body + Types).IsDevelopmentOnly);

    [Fact]
    public void Design_time_factories_never_run_in_production() =>
        Assert.True(
            ExtractSingleFact(
                Head
                    + """
                    using Microsoft.EntityFrameworkCore.Design;
                    class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
                    class Factory : IDesignTimeDbContextFactory<OrdersDb>
                    {
                        public OrdersDb CreateDbContext(string[] args) => new(new DbContextOptionsBuilder<OrdersDb>().UseNpgsql("Host=db01.corp").Options);
                    }
                    """
            ).IsDevelopmentOnly
        );

    [Fact]
    public void Statistics_count_the_bound_candidates()
    {
        var probe = new FactProbe(Builder + "var m = ConnectionMultiplexer.Connect(\"a\");");
        var extracted = ConnectionExtractor.Extract(probe.Context, [probe.Tree], TestContext.Current.CancellationToken);
        Assert.Equal((1, 1), (extracted.CandidateCount, extracted.BoundCount));
    }

    [Fact]
    public void An_unresolved_type_name_is_a_fact_only_if_the_package_references_are_provided()
    {
        var probe = new FactProbe("class Empty;");
        var tree = CSharpSyntaxTree.ParseText(
            "using RabbitMQ.Client; class Made { object factory = new ConnectionFactory(1, 2, 3) { HostName = \"rabbit\" }; }",
            (CSharpParseOptions)probe.Tree.Options,
            cancellationToken: TestContext.Current.CancellationToken
        );
        var compiler = new FactContext(
            probe.Context.Compilation.AddSyntaxTrees(tree),
            ConfigurationView.Empty,
            FactOptions.Default
        );
        var tool = new FactContext(compiler.Compilation, ConfigurationView.Empty, FactOptions.Default)
        {
            ReferencedPackageIds = [],
        };

        var silent = ConnectionExtractor.Extract(compiler, [tree], TestContext.Current.CancellationToken);
        var told = ConnectionExtractor.Extract(tool, [tree], TestContext.Current.CancellationToken);

        Assert.Equal((0, 1, 0, 0), (silent.Facts.Count, silent.CandidateCount, silent.BoundCount, silent.MatchedByNameCount));
        Assert.Equal((1, 1, 0, 1), (told.Facts.Count, told.CandidateCount, told.BoundCount, told.MatchedByNameCount));
        Assert.True(told.Facts[0].IsMatchedByName);
    }
}
