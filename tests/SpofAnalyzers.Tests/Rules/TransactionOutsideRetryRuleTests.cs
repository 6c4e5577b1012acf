using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class TransactionOutsideRetryRuleTests
{
    private const string Retrying = "services.AddDbContext<OrdersDb>(o => o.UseSqlServer(text, s => s.EnableRetryOnFailure()));";

    private static RuleTest CreateRuleTest() => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF2004" };

    private static string CreateProgram(string statements, string body, string more = "") =>
        $$"""
            using Microsoft.EntityFrameworkCore;
            var builder = WebApplication.CreateBuilder(args);
            var services = builder.Services;
            var text = builder.Configuration.GetConnectionString("Orders");
            {{statements}}
            builder.Build().Run();
            class OrdersDb(DbContextOptions<OrdersDb> options) : DbContext(options);
            class Billing(OrdersDb db)
            {
                readonly OrdersDb _db = db;
                public async Task Pay() { {{body}} await _db.SaveChangesAsync(false); }
            }
            {{more}}
            """;

    [Theory]
    [InlineData("using var t = _db.Database.[|BeginTransaction|]();")]
    [InlineData("await using var t = await _db.Database.[|BeginTransactionAsync|]();")]
    [InlineData("using var t = _db.Database.[|BeginTransaction|](System.Data.IsolationLevel.Serializable);")]
    [InlineData(
        "await using var t = await _db.Database.[|BeginTransactionAsync|](System.Data.IsolationLevel.Serializable, CancellationToken.None);"
    )]
    [InlineData("try { using var t = _db.Database.[|BeginTransaction|](); } catch (DbUpdateException) { throw; }")]
    [InlineData("foreach (var i in new[] { 1 }) { using var t = _db.Database.[|BeginTransaction|](); }")]
    [InlineData("void Begin() { using var t = _db.Database.[|BeginTransaction|](); } Begin();")]
    [InlineData("DbContext any = _db; using var t = any.Database.[|BeginTransaction|]();")]
    [InlineData("using var t = [|new System.Transactions.TransactionScope()|];")]
    public Task A_transaction_of_a_retrying_context_is_reported(string body) =>
        CreateRuleTest().VerifyAsync(CreateProgram(Retrying, body));

    [Theory]
    [InlineData("services.AddDbContext<OrdersDb>(o => { o.UseNpgsql(text, n => { n.EnableRetryOnFailure(3); }); });")]
    [InlineData("services.AddDbContextPool<OrdersDb>(o => o.UseAzureSql(text));")]
    [InlineData("services.AddSqlServer<OrdersDb>(text, s => s.EnableRetryOnFailure());")]
    [InlineData(
        "services.AddDbContextFactory<OrdersDb>(o => o.UseSqlServer(text, s => s.CommandTimeout(30).EnableRetryOnFailure()));"
    )]
    public Task Every_way_to_enable_retries_is_recognized(string statements) =>
        CreateRuleTest().VerifyAsync(CreateProgram(statements, "using var t = _db.Database.[|BeginTransaction|]();"));

    [Theory]
    [InlineData(
        "await _db.Database.CreateExecutionStrategy().ExecuteAsync(async () => { using var t = _db.Database.BeginTransaction(); await t.CommitAsync(); });",
        ""
    )]
    [InlineData(
        "var strategy = _db.Database.CreateExecutionStrategy(); strategy.Execute(() => { using var t = _db.Database.BeginTransaction(); });",
        ""
    )]
    [InlineData(
        "using var t = _db.Database.BeginTransaction();",
        "class Unit(OrdersDb db) { public Task Run(Billing b) => db.Database.CreateExecutionStrategy().ExecuteAsync(b.Pay); }"
    )]
    [InlineData(
        "using var t = _db.Database.BeginTransaction();",
        "class Unit(OrdersDb db, Billing b) { public Task Run() => db.Database.CreateExecutionStrategy().ExecuteAsync(async () => { await Step(); }); Task Step() => b.Pay(); }"
    )]
    [InlineData(
        "using var t = _db.Database.BeginTransaction();",
        "class Unit(OrdersDb db) { public Task Run(Func<Task> next) => db.Database.CreateExecutionStrategy().ExecuteAsync(next); }"
    )]
    [InlineData(
        "using var t = _db.Database.BeginTransaction();",
        "class Unit(OrdersDb db) { public Task Run(Func<Task> next) => db.Database.CreateExecutionStrategy().ExecuteAsync(async () => { await next(); }); }"
    )]
    [InlineData(
        "await using var c = new Microsoft.Data.SqlClient.SqlConnection(\"Server=sql01\"); using var t = c.BeginTransaction();",
        ""
    )]
    [InlineData(
        "await Task.Yield();",
        "class Bus { public void BeginTransaction() { } public void Send() => BeginTransaction(); }"
    )]
    [InlineData(
        "await Task.Yield();",
        "class StockDb(DbContextOptions<StockDb> o) : DbContext(o) { public void Take() { using var t = Database.BeginTransaction(); } }"
    )]
    [InlineData(
        "await Task.Yield();",
        "class Dev(IHostEnvironment env, OrdersDb db) { public void Seed() { if (env.IsDevelopment()) { using var t = db.Database.BeginTransaction(); } } }"
    )]
    public Task Other_transactions_are_not_reported(string body, string more) =>
        CreateRuleTest().VerifyAsync(CreateProgram(Retrying, body, more));

    [Theory]
    [InlineData(
        "class Unit(OrdersDb db) { public Task Ship() => db.Database.CreateExecutionStrategy().ExecuteAsync(async () => { using var t = db.Database.BeginTransaction(); await t.CommitAsync(); }); }"
    )]
    [InlineData(
        "class Unit(OrdersDb db) { public int Ship() => db.Database.CreateExecutionStrategy().Execute(() => db.SaveChanges()); }"
    )]
    public Task An_unrelated_execution_strategy_does_not_suppress_the_diagnostic(string more) =>
        CreateRuleTest().VerifyAsync(CreateProgram(Retrying, "using var t = _db.Database.[|BeginTransaction|]();", more));

    private const string Wrapper = """
        class Resilient(OrdersDb db)
        {
            public Task Run(Func<Task> work) => db.Database.CreateExecutionStrategy().ExecuteAsync(async () => { using var t = db.Database.BeginTransaction(); await work(); await t.CommitAsync(); });
            public Task Twice(Func<Task> work) => Run(work);
        }
        """;

    /// <summary>
    /// The delegate that is passed to a wrapper is visible at the call site, so the wrapper does not hide other transactions.
    /// </summary>
    [Theory]
    [InlineData(
        "using var t = _db.Database.[|BeginTransaction|]();",
        "class Ship(Resilient r) { public Task Go() => r.Run(() => Task.CompletedTask); public Task Far() => r.Twice(() => Task.CompletedTask); }"
    )]
    [InlineData(
        "using var t = _db.Database.BeginTransaction();",
        "class Ship(Resilient r, Billing b) { public Task Go() => r.Run(() => b.Pay()); public Task Far() => r.Twice(() => Task.CompletedTask); }"
    )]
    [InlineData(
        "using var t = _db.Database.BeginTransaction();",
        "class Ship(Resilient r, Billing b) { public Task Go() => r.Run(() => Task.CompletedTask); public Task Far() => r.Twice(b.Pay); }"
    )]
    [InlineData(
        "using var t = _db.Database.BeginTransaction();",
        "class Ship(Resilient r) { public Func<Task> Work = null!; public Task Go() => r.Run(Work); }"
    )]
    public Task A_wrapper_around_the_strategy_is_followed_to_its_callers(string body, string ship) =>
        CreateRuleTest().VerifyAsync(CreateProgram(Retrying, body, Wrapper + ship));

    [Theory]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.UseSqlServer(text));")]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.UseSqlServer(text, s => s.CommandTimeout(30)));")]
    [InlineData("services.AddDbContext<OrdersDb>(o => o.UseSqlite(text));")]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { services.AddDbContext<OrdersDb>(o => o.UseSqlServer(text, s => s.EnableRetryOnFailure())); }"
    )]
    public Task A_transaction_without_retries_is_not_reported(string statements) =>
        CreateRuleTest().VerifyAsync(CreateProgram(statements, "using var t = _db.Database.BeginTransaction();"));

    [Theory]
    [InlineData(Retrying, "", DiagnosticSeverity.Warning)]
    [InlineData("if (args.Length > 0) { " + Retrying + " }", "", DiagnosticSeverity.Info)]
    [InlineData(Retrying, "class StockDb(DbContextOptions<StockDb> o) : DbContext(o);", DiagnosticSeverity.Info)]
    public async Task The_diagnostic_is_a_warning_if_the_only_context_always_retries(
        string statements,
        string more,
        DiagnosticSeverity severity
    )
    {
        var found = Assert.Single(
            await CreateRuleTest().RunAsync(CreateProgram(statements, "using var t = _db.Database.BeginTransaction();", more))
        );
        Assert.Equal(severity, found.Severity);
        Assert.Single(found.AdditionalLocations);
    }

    [Fact]
    public Task A_context_that_configures_itself_is_analyzed() =>
        CreateRuleTest()
            .VerifyAsync(
                CreateProgram(
                    "",
                    "await Task.Yield();",
                    """
                    class StockDb : DbContext
                    {
                        protected override void OnConfiguring(DbContextOptionsBuilder o) => o.UseSqlServer("Server=sql01", s => s.EnableRetryOnFailure());
                        public void Take() { using var t = Database.[|BeginTransaction|](); SaveChanges(); }
                    }
                    """
                )
            );
}
