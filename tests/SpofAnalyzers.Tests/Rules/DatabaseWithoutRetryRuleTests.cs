using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class DatabaseWithoutRetryRuleTests
{
    /// <summary>Pomelo requires an older EF Core version than the other packages.</summary>
    private static readonly (string, string)[] Pomelo =
    [
        (
            "Pomelo.EntityFrameworkCore.MySql",
            """
            using System;
            namespace Microsoft.EntityFrameworkCore
            {
                public abstract class ServerVersion { public static ServerVersion Parse(string text) => null!; }
                public class MySqlDbContextOptionsBuilder { public MySqlDbContextOptionsBuilder EnableRetryOnFailure() => this; }
                public static class MySqlDbContextOptionsBuilderExtensions
                {
                    public static DbContextOptionsBuilder UseMySql(this DbContextOptionsBuilder optionsBuilder, string connectionString, ServerVersion serverVersion,
                        Action<MySqlDbContextOptionsBuilder>? mySqlOptionsAction = null) => optionsBuilder;
                }
            }
            """
        ),
    ];

    private static readonly (string, string)[] Aspire =
    [
        (
            "Aspire.Microsoft.EntityFrameworkCore.SqlServer",
            """
            namespace Microsoft.Extensions.Hosting
            {
                public static class AspireSqlServerEFCoreSqlClientExtensions
                {
                    public static void EnrichSqlServerDbContext<T>(this IHostApplicationBuilder builder) { }
                    public static void AddSqlServerDbContext<T>(this IHostApplicationBuilder builder, string connectionName) { }
                }
            }
            """
        ),
    ];

    private static readonly (string, string)[] Shared =
    [
        (
            "Contoso.Data",
            """
            using Microsoft.EntityFrameworkCore.Infrastructure;
            namespace Contoso.Data
            {
                public interface IDefaults { void Apply(SqlServerDbContextOptionsBuilder sql); }
                public static class Defaults { public static IDefaults Given { get; } = null!; }
            }
            """
        ),
    ];

    private static RuleTest CreateRuleTest((string, string)[]? libraries = null) =>
        new()
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2003",
            Libraries = libraries ?? [],
        };

    private static string CreateProgram(string call, string more = "") =>
        $$"""
            using Microsoft.EntityFrameworkCore;
            using Microsoft.EntityFrameworkCore.Infrastructure;
            var builder = WebApplication.CreateBuilder(args);
            var text = builder.Configuration.GetConnectionString("Orders");
            builder.Services.{{call}};
            builder.Build().Run();
            class OrdersDb : DbContext { public OrdersDb(DbContextOptions<OrdersDb> options) : base(options) { } }
            {{more}}
            """;

    private static string CreateContextSource(string call, string more = "") =>
        CreateProgram($"AddDbContext<OrdersDb>(o => o.{call})", more);

    [Theory]
    [InlineData("[|UseSqlServer|](text)")]
    [InlineData("[|UseSqlServer|](\"Server=sql01;Database=Orders\")")]
    [InlineData("[|UseSqlServer|](text, sql => { })")]
    [InlineData("[|UseSqlServer|](text, sql => sql.MigrationsAssembly(\"Shop.Migrations\"))")]
    [InlineData("[|UseSqlServer|](text, sql => { sql.CommandTimeout(30); sql.MaxBatchSize(10); })")]
    [InlineData("[|UseSqlServer|](text, sqlServerOptionsAction: null)")]
    [InlineData("[|UseNpgsql|](text)")]
    [InlineData("[|UseNpgsql|](\"Host=a,b;Target Session Attributes=primary\")")]
    [InlineData("[|UseNpgsql|](text, npgsql => npgsql.UseQuerySplittingBehavior(QuerySplittingBehavior.SplitQuery))")]
    [InlineData("[|UseNpgsql|](Npgsql.NpgsqlDataSource.Create(\"Host=pg01\"))")]
    [InlineData("[|UseSqlServer|](text, Options.Plain)")]
    [InlineData("[|UseSqlServer|](text, sql => Options.Plain(sql))")]
    public Task A_context_without_retries_is_reported(string call) =>
        CreateRuleTest()
            .VerifyAsync(
                CreateContextSource(
                    call,
                    """
                    static class Options { public static void Plain(SqlServerDbContextOptionsBuilder sql) => sql.CommandTimeout(30); }
                    """
                )
            );

    [Theory]
    [InlineData("UseSqlServer(text, sql => sql.EnableRetryOnFailure(errorNumbersToAdd: new[] { 0, 10061 }))")]
    [InlineData(
        "UseSqlServer(text, sql => { sql.CommandTimeout(30); sql.EnableRetryOnFailure(5, TimeSpan.FromSeconds(3), [4060, 0, 10061]); })"
    )]
    [InlineData("UseSqlServer(text, sql => sql.EnableRetryOnFailure(Options.Numbers))")]
    [InlineData("UseSqlServer(text, sql => sql.ExecutionStrategy(d => new SqlServerRetryingExecutionStrategy(d)))")]
    [InlineData("UseSqlServer(text, Options.Retrying)")]
    [InlineData("UseSqlServer(text, sql => sql.WithDefaults())")]
    [InlineData("UseSqlServer(text, Options.Given)")]
    [InlineData("UseAzureSql(text)")]
    [InlineData("UseNpgsql(text, npgsql => npgsql.EnableRetryOnFailure(3))")]
    [InlineData("UseSqlServer(new Microsoft.Data.SqlClient.SqlConnection(text), Options.Retrying)")]
    [InlineData("UseSqlServer()")]
    public Task Contexts_that_retry_or_are_configured_elsewhere_are_not_reported(string call) =>
        CreateRuleTest()
            .VerifyAsync(
                CreateContextSource(
                    call,
                    """
                    static class Options
                    {
                        public static Action<SqlServerDbContextOptionsBuilder>? Given { get; set; }
                        public static int[] Numbers { get; set; } = [];
                        public static void Retrying(SqlServerDbContextOptionsBuilder sql) => sql.EnableRetryOnFailure(Numbers);
                        public static SqlServerDbContextOptionsBuilder WithDefaults(this SqlServerDbContextOptionsBuilder sql) => sql.EnableRetryOnFailure(errorNumbersToAdd: new[] { 0, 10061 });
                    }
                    """
                )
            );

    [Fact]
    public Task On_Windows_the_strategy_already_retries_lost_connections() =>
        CreateRuleTest()
            .VerifyAsync(
                CreateContextSource(
                    "UseSqlServer(text, sql => sql.EnableRetryOnFailure(errorNumbersToAdd: new[] { 10061 }))",
                    "static class Host { static void UseWindowsService() { } public static void Run() => UseWindowsService(); }"
                )
            );

    [Theory]
    [InlineData("AddSqlServer<OrdersDb>(text)", "AddSqlServer<OrdersDb>")]
    [InlineData("AddNpgsql<OrdersDb>(text)", "AddNpgsql<OrdersDb>")]
    [InlineData("AddSqlServer<OrdersDb>(text, sql => sql.EnableRetryOnFailure(errorNumbersToAdd: new[] { 0, 10061 }))", null)]
    public Task Shorthand_service_registrations_are_analyzed(string call, string? reported) =>
        CreateRuleTest()
            .VerifyAsync(
                CreateProgram(reported is null ? call : call.Replace(reported, $"[|{reported}|]", StringComparison.Ordinal))
            );

    [Theory]
    [InlineData("[|UseMySql|](text!, ServerVersion.Parse(\"8.0\"))")]
    [InlineData("UseMySql(text!, ServerVersion.Parse(\"8.0\"), mySql => mySql.EnableRetryOnFailure())")]
    public Task Pomelo_registrations_are_analyzed(string call) => CreateRuleTest(Pomelo).VerifyAsync(CreateContextSource(call));

    [Theory]
    [InlineData("UseSqlServer(text, sql => Contoso.Data.Defaults.Given.Apply(sql))")]
    [InlineData("UseSqlServer(text, Contoso.Data.Defaults.Given.Apply)")]
    public Task Options_that_pass_through_unavailable_code_are_not_analyzed(string call) =>
        CreateRuleTest(Shared).VerifyAsync(CreateContextSource(call));

    [Fact]
    public Task A_context_that_Aspire_enriches_retries() =>
        CreateRuleTest(Aspire)
            .VerifyAsync(
                """
                using Microsoft.EntityFrameworkCore;
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddDbContext<OrdersDb>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Orders")));
                builder.EnrichSqlServerDbContext<OrdersDb>();
                builder.AddSqlServerDbContext<StockDb>("stock");
                builder.Build().Run();
                class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
                class StockDb(DbContextOptions<StockDb> options) : DbContext(options);
                """
            );

    [Theory]
    [InlineData(
        "class Factory : Microsoft.EntityFrameworkCore.Design.IDesignTimeDbContextFactory<OrdersDb> { public OrdersDb CreateDbContext(string[] a) => new(new DbContextOptionsBuilder<OrdersDb>().UseSqlServer(\"Server=sql01\").Options); }"
    )]
    [InlineData(
        "class Own : DbContext { protected override void OnConfiguring(DbContextOptionsBuilder o) { \n#if DEBUG\n o.UseSqlServer(\"Server=sql01\");\n#endif\n } }"
    )]
    [InlineData(
        "class Own : DbContext { protected override void OnConfiguring(DbContextOptionsBuilder o) => o.UseSqlServer(Text(), s => s.EnableRetryOnFailure(errorNumbersToAdd: new[] { 0, 10061 })); static string Text() => \"\"; }"
    )]
    public Task Tool_and_development_code_is_not_analyzed(string more) =>
        CreateRuleTest().VerifyAsync(CreateContextSource("UseAzureSql(text)", more));

    [Fact]
    public Task A_context_that_configures_itself_is_reported() =>
        CreateRuleTest()
            .VerifyAsync(
                CreateContextSource(
                    "UseAzureSql(text)",
                    "class Own : DbContext { protected override void OnConfiguring(DbContextOptionsBuilder o) => o.[|UseSqlServer|](\"Server=sql01\"); }"
                )
            );

    [Fact]
    public Task An_engine_that_retries_by_default_is_not_reported() =>
        CreateRuleTest()
            .VerifyAsync(CreateContextSource("ConfigureSqlEngine(e => e.EnableRetryOnFailureByDefault()).UseSqlServer(text)"));

    [Theory]
    [InlineData("host.StopApplication();", "UseSqlServer")]
    [InlineData(
        "} void Execute(DbContext db, IHostApplicationLifetime host) { Run(db, host); host.StopApplication();",
        "UseSqlServer"
    )]
    [InlineData("} void OnDisconnect(IHostApplicationLifetime host) { host.StopApplication();", "[|UseSqlServer|]")]
    [InlineData("", "[|UseSqlServer|]")]
    public Task A_program_that_migrates_is_exempt_only_if_it_then_stops(string stop, string provider) =>
        CreateRuleTest()
            .VerifyAsync(
                CreateContextSource(provider + "(text)")
                    + $"class Job {{ void Run(DbContext db, Microsoft.Extensions.Hosting.IHostApplicationLifetime host) {{ db.Database.Migrate(); {stop} }} }}"
            );

    [Theory]
    [InlineData(false, "OrdersDb")]
    [InlineData(true, "DbContext")]
    public Task A_retry_that_another_statement_sets_counts_for_the_same_context(bool isReported, string context) =>
        CreateRuleTest()
            .VerifyAsync(
                isReported,
                CreateContextSource(
                    "[|UseNpgsql|](text)",
                    $$"""
                    static class Setup
                    {
                        public static void AddRetries(IServiceCollection services) =>
                            services.ConfigureDbContext<{{context}}>(o => o.UseNpgsql(npgsql => npgsql.EnableRetryOnFailure()));
                    }
                    """
                )
            );
}
