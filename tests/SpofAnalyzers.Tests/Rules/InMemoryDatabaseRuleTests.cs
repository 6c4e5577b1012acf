using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class InMemoryDatabaseRuleTests
{
    private static RuleTest CreateRuleTest(string assembly = "Shop") =>
        new()
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2006",
            AssemblyName = assembly,
        };

    private static string CreateProgram(string statements, string more = "") =>
        $$"""
            using Microsoft.EntityFrameworkCore;
            var builder = WebApplication.CreateBuilder(args);
            var services = builder.Services;
            {{statements}}
            builder.Build().Run();
            class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
            {{more}}
            """;

    [Theory]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.[|UseInMemoryDatabase|](\"orders\"));")]
    [InlineData(
        "services.AddDbContextPool<OrdersDb>(o => { o.EnableDetailedErrors(); o.[|UseInMemoryDatabase|](\"orders\"); });"
    )]
    [InlineData("services.AddDbContextFactory<OrdersDb>((p, o) => o.[|UseInMemoryDatabase|](Guid.NewGuid().ToString()));")]
    [InlineData(
        "if (args.Length > 3) throw new ArgumentException(\"usage\"); services.AddDbContext<OrdersDb>(o => o.[|UseInMemoryDatabase|](\"orders\"));"
    )]
    [InlineData(
        "if (args.Length > 3) { services.AddCors(); } services.AddDbContext<OrdersDb>(o => o.[|UseInMemoryDatabase|](\"orders\"));"
    )]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.[|UseSqlite|](\"Data Source=:memory:\"));")]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.[|UseSqlite|](\"Data Source=orders;Mode=Memory;Cache=Shared\"));")]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.[|UseSqlite|](\"DataSource=file::memory:?cache=shared&mode=memory\"));")]
    [InlineData(
        "var connection = new Microsoft.Data.Sqlite.SqliteConnection(\"Filename=:memory:\"); connection.Open(); services.AddDbContext<OrdersDb>(o => o.[|UseSqlite|](connection));"
    )]
    public Task A_database_that_is_always_in_memory_is_reported(string statements) =>
        CreateRuleTest().VerifyAsync(CreateProgram(statements));

    [Theory]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { services.AddDbContext<OrdersDb>(o => o.UseInMemoryDatabase(\"orders\")); }"
    )]
    [InlineData(
        "if (builder.Configuration.GetValue<bool>(\"UseInMemory\")) { services.AddDbContext<OrdersDb>(o => o.UseInMemoryDatabase(\"orders\")); }"
    )]
    [InlineData(
        "services.AddDbContext<OrdersDb>(o => { if (args.Length == 0) { o.UseInMemoryDatabase(\"orders\"); } else { o.UseSqlServer(args[0]); } });"
    )]
    [InlineData(
        "services.AddDbContext<OrdersDb>(o => _ = args.Length == 0 ? o.UseInMemoryDatabase(\"orders\") : o.UseSqlServer(args[0]));"
    )]
    [InlineData(
        "services.AddDbContext<OrdersDb>(o => { switch (args[0]) { case \"memory\": o.UseInMemoryDatabase(\"orders\"); break; default: o.UseSqlServer(args[0]); break; } });"
    )]
    [InlineData(
        "services.AddDbContext<OrdersDb>(o => _ = args[0] switch { \"memory\" => o.UseInMemoryDatabase(\"orders\"), _ => o.UseSqlServer(args[0]) });"
    )]
    [InlineData(
        "services.AddDbContext<OrdersDb>(o => { if (args.Length > 0) { o.UseSqlServer(args[0]); return; } o.UseInMemoryDatabase(\"orders\"); });"
    )]
    [InlineData("\n#if DEBUG\nservices.AddDbContext<OrdersDb>(o => o.UseInMemoryDatabase(\"orders\"));\n#endif\n")]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.UseSqlite(\"Data Source=orders.db\"));")]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.UseSqlite(args[0]));")]
    [InlineData(
        "services.AddDbContext<OrdersDb>(o => o.UseSqlite(\"Data Source=:memory:\")); services.AddSingleton(_ => new Microsoft.Data.SqlClient.SqlConnection(args[0]));"
    )]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.UseSqlServer(\"Server=sql01\"));")]
    public Task A_database_selected_by_a_flag_or_environment_is_not_reported(string statements) =>
        CreateRuleTest().VerifyAsync(CreateProgram(statements));

    [Theory]
    [InlineData("services.AddDbContext<OwnDb>();", "[|UseInMemoryDatabase|]")]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.UseSqlServer(args[0]));", "UseInMemoryDatabase")]
    public Task A_context_that_configures_itself_is_reported_if_the_program_uses_it(string statements, string call) =>
        CreateRuleTest()
            .VerifyAsync(
                CreateProgram(
                    statements,
                    $$"""
                    class OwnDb : DbContext
                    {
                        protected override void OnConfiguring(DbContextOptionsBuilder options) => options.{{call}}("own");
                    }
                    """
                )
            );

    [Theory]
    [InlineData("services.AddStore();", true)]
    [InlineData("if (args.Length == 0) { services.AddStore(); }", false)]
    [InlineData("services.AddStore(); services.AddStore();", false)]
    [InlineData("services.AddCors();", false)]
    public Task The_only_caller_is_also_analyzed(string statements, bool fires) =>
        CreateRuleTest()
            .VerifyAsync(
                CreateProgram(
                    statements,
                    $$"""
                    static class Registrations
                    {
                        public static void AddStore(this IServiceCollection services) =>
                            services.AddDbContext<OrdersDb>(o => o.{{(
                        fires ? "[|UseInMemoryDatabase|]" : "UseInMemoryDatabase"
                    )}}("orders"));
                    }
                    """
                )
            );

    [Theory]
    [InlineData(
        "public class Startup { public void ConfigureServices(IServiceCollection services) => services.AddDbContext<OrdersDb>(o => o.[|UseInMemoryDatabase|](\"orders\")); }"
    )]
    [InlineData(
        "public class Startup { public void ConfigureDevelopmentServices(IServiceCollection services) => services.AddDbContext<OrdersDb>(o => o.UseInMemoryDatabase(\"orders\")); }"
    )]
    [InlineData(
        "class Own : DbContext { protected override void OnConfiguring(DbContextOptionsBuilder o) => o.[|UseInMemoryDatabase|](\"orders\"); } class Desk(Own own) { public object Of => own; }"
    )]
    [InlineData(
        "class Own : DbContext { protected override void OnConfiguring(DbContextOptionsBuilder o) { if (!o.IsConfigured) { o.UseInMemoryDatabase(\"orders\"); } } }"
    )]
    public Task Code_that_the_host_calls_is_treated_as_unconditional(string more) =>
        CreateRuleTest().VerifyAsync(CreateProgram("", more));

    [Theory]
    [InlineData("Shop.Tests")]
    public Task Tests_are_not_analyzed(string assembly) =>
        CreateRuleTest(assembly)
            .VerifyAsync(CreateProgram("services.AddDbContext<OrdersDb>(o => o.UseInMemoryDatabase(\"orders\"));"));
}
