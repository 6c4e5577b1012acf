using Microsoft.CodeAnalysis;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class DatabaseCodeFixTests
{
    private const string Context = "public class Db(DbContextOptions<Db> options) : DbContext(options);";
    private const string Text = "builder.Configuration[\"Db\"]";
    private const string Registration = $"services.AddDbContext<Db>(o => o.UseNpgsql({Text}));";

    private readonly FixSolution _solution = new(new DatabaseWithoutRetryCodeFix());

    [Theory]
    [InlineData(Registration)]
    [InlineData($"services.AddDbContextPool<Db>(o => o.UseNpgsql({Text}, n => n.CommandTimeout(9)).EnableDetailedErrors());")]
    [InlineData(
        $"services.AddDbContextFactory<Db>(o => {{ if (args.Length > 0) o.UseSqlServer({Text}); else o.UseNpgsql({Text}); }});"
    )]
    [InlineData($"services.AddScoped(_ => new Db(new DbContextOptionsBuilder<Db>().UseSqlServer({Text}).Options));")]
    [InlineData($"services.AddNpgsql<Db>({Text});")]
    [InlineData($"services.AddSqlServer<Db>({Text}, null, o => o.EnableDetailedErrors());")]
    public async Task A_context_gets_an_interceptor(string registration) =>
        Assert.Contains("RetryInterceptor())", await _solution.AddHost(registration, Context).FixAllAsync());

    [Fact]
    public async Task A_connection_that_is_taken_from_the_context_waits_too() =>
        Assert.Contains(
            "db.Database.OpenConnection();",
            await _solution
                .AddHost(
                    Registration
                        + """builder.Build().MapGet("/", (Db db) => { var c = db.Database.GetDbConnection(); c.Open(); });""",
                    Context
                )
                .FixAllAsync()
        );

    [Theory]
    [InlineData("try { s.Audit(); } catch (Npgsql.NpgsqlException) { }")]
    [InlineData("Try(() => s.Audit()); void Try(Action action) { try { action(); } catch { } }")]
    public async Task A_connection_whose_callers_have_a_fallback_does_not_wait(string audit)
    {
        const string Open = "{ using var c = new Npgsql.NpgsqlConnection(text); c.Open(); }";
        _solution.AddHost(
            $$"""builder.Build().MapGet("/", (Store s) => { s.Buy(); {{audit}} return "ok"; });""",
            $"class Store(string text) {{ public void Buy() {Open} public void Audit() {Open} }}"
        );

        Assert.Contains("Audit() " + Open, await _solution.FixAllAsync());
    }

    [Fact]
    public async Task A_connection_waits_if_a_helper_catches_only_another_delegate()
    {
        _solution.AddHost(
            """builder.Build().MapGet("/", (Store s) => Store.Run(() => { }, () => s.Buy()));""",
            """
            class Store(string text)
            {
                public void Buy() { using var c = new Npgsql.NpgsqlConnection(text); c.Open(); }
                public static void Run(Action optional, Action required) { try { optional(); } catch { } required(); }
            }
            """
        );

        Assert.DoesNotContain("c.Open()", await _solution.FixAllAsync());
    }

    [Fact]
    public Task A_bulk_update_after_a_rejected_transaction_makes_the_edit_unsafe() =>
        new FixSolution(new TransactionOutsideRetryCodeFix())
            .AddHost(
                Registration.Replace(Text, Text + ", n => n.EnableRetryOnFailure()"),
                Context
                    + "class Orders { void Save(Db db) { db.Database.BeginTransaction().Commit(); db.Set<Orders>().ExecuteDelete(); } }"
            )
            .AssertUnsafeAsync("safe to repeat");

    [Fact]
    public async Task A_loop_at_startup_does_not_protect_the_connections_of_requests()
    {
        _solution.AddHost(
            """
            Database.Wait(null);
            builder.Build().MapGet("/", () => new Npgsql.NpgsqlDataAdapter("q", new Npgsql.NpgsqlConnection(args[0])).Fill(new System.Data.DataSet()));
            """,
            "class Database { public static void Wait(System.Data.IDbConnection c) { while (true) try { c.Open(); return; } catch { Thread.Sleep(1); } } }"
        );

        Assert.NotEmpty(await _solution.GetDiagnosticsAsync());
    }

    [Fact]
    public async Task The_sample_has_the_helper_that_the_fix_writes()
    {
        await _solution.AddHost(Registration, Context).FixAllAsync();

        await _solution.AssertSampleHasHelperAsync("NpgsqlRetryInterceptor.cs");
    }

    [Theory]
    [InlineData("db.SaveChanges();", true)]
    [InlineData("db.Database.BeginTransaction();", false)]
    public async Task The_option_of_the_provider_comes_first_unless_a_transaction_forbids_it(string code, bool isOffered)
    {
        string[] wait = ["Wait for the database during a failover"];

        var titles = await _solution.AddHost($"{Registration} void Save(Db db) {{ {code} }}", Context).GetTitlesAsync();

        Assert.Equal(isOffered ? ["Retry commands with EnableRetryOnFailure (unsafe)", .. wait] : wait, titles);
    }

    [Fact]
    public async Task The_option_of_SQL_Server_lists_the_errors_of_a_lost_and_of_a_refused_connection()
    {
        _solution.AddHost(Registration.Replace("Npgsql", "SqlServer"), Context);

        Assert.Contains("errorNumbersToAdd: new[] { 0, 10061 }", await _solution.ApplyUnsafeAsync("no deadline"));
        Assert.Empty(await _solution.GetDiagnosticsAsync());
    }

    [Theory]
    [InlineData("", "Current is null || attempt.Outcome.Exception is SqlException { Number: 0 or 10061 })")]
    [InlineData("errorNumbersToAdd: [0]", "Current is null || attempt.Outcome.Exception is SqlException { Number: 10061 })")]
    [InlineData("errorNumbersToAdd: [0, 10061]", "&& ExecutionStrategy.Current is null")]
    [InlineData("errorNumbersToAdd: args.Select(int.Parse).ToList()", "&& ExecutionStrategy.Current is null")]
    public async Task The_interceptor_leaves_to_a_strategy_the_errors_that_it_retries(string errors, string expected)
    {
        var solution = new FixSolution(new TransactionOutsideRetryCodeFix(), WorkspaceKind.MSBuild).AddHost(
            $"services.AddDbContext<Db>(o => o.UseSqlServer({Text}, p => p.EnableRetryOnFailure({errors})));",
            Context + "class Orders { void Save(Db db) { using var t = db.Database.BeginTransaction(); db.SaveChanges(); } }"
        );

        Assert.Contains(expected, await solution.FixAllAsync());
    }

    [Fact]
    public async Task A_connection_of_SqlClient_can_get_its_retry_logic()
    {
        _solution.AddLibrary(
            "public class Store { public void Run(string text) { using var c = new Microsoft.Data.SqlClient.SqlConnection(text); c.Open(); } }"
        );

        Assert.Contains("RetryLogicProvider = ", await _solution.ApplyUnsafeAsync("AggregateException"));
        Assert.Empty(await _solution.GetDiagnosticsAsync());
    }

    [Fact]
    public Task Without_pooling_the_wait_for_PostgreSQL_is_unsafe() =>
        _solution
            .AddHost(
                Registration + "void Save(Db db) => db.SaveChanges();",
                Context,
                """{ "Db": "Host=db.internal;Pooling=false" }"""
            )
            .AssertUnsafeAsync("connect twice");

    [Theory]
    [InlineData(WorkspaceKind.MSBuild, 2)]
    [InlineData(WorkspaceKind.Host, 3)]
    public async Task The_helper_compiles_beside_a_type_of_the_same_name(string workspace, int fileCount)
    {
        var solution = new FixSolution(new DatabaseWithoutRetryCodeFix(), workspace).AddHost(
            Registration,
            Context + "class NpgsqlRetryInterceptor;"
        );

        Assert.Contains("new NpgsqlRetryInterceptor2()", await solution.FixAllAsync());
        Assert.Equal(fileCount, solution.Solution.Projects.Single().DocumentIds.Count);
    }

    [Fact]
    public async Task A_transaction_that_the_connection_begins_is_rejected_too()
    {
        var solution = new FixSolution(new TransactionOutsideRetryCodeFix()).AddHost(
            Registration.Replace(Text, Text + ", n => n.EnableRetryOnFailure()"),
            Context
                + "class Orders { void Save(Db db) { db.Database.UseTransaction(db.Database.GetDbConnection().BeginTransaction()); db.Database.UseTransaction(null); } }"
        );

        Assert.Single(await solution.GetDiagnosticsAsync());
        Assert.Contains("new TransactionAwareStrategy(", await solution.FixAllAsync());
    }

    [Fact]
    public Task An_appended_strategy_leaves_the_isolation_level_unambiguous() =>
        new FixSolution(new TransactionOutsideRetryCodeFix(), WorkspaceKind.MSBuild)
            .AddLibrary(
                $$"""
                using System.Data;
                {{Context}}
                public static class Orders
                {
                    public static void Add(IServiceCollection s, string text) => s.AddDbContext<Db>(o => o.UseNpgsql(text, n => n.EnableRetryOnFailure()));
                    public static void Save(Db db) => db.Database.BeginTransaction(IsolationLevel.Serializable);
                }
                """
            )
            .FixAllAsync();

    [Fact]
    public Task Another_interceptor_of_the_opening_makes_the_edit_unsafe() =>
        _solution
            .AddLibrary(
                """
                using Microsoft.EntityFrameworkCore.Diagnostics;
                public class Tenants : DbConnectionInterceptor
                {
                    public override InterceptionResult ConnectionOpening(System.Data.Common.DbConnection c, ConnectionEventData e, InterceptionResult r) => r;
                }
                """
            )
            .AddHost(Registration.Replace("o.Use", "o.AddInterceptors(new Tenants()).Use"), Context)
            .AssertUnsafeAsync("'Tenants'");

    [Theory]
    [InlineData(
        "async Task Run() { using var c = new NpgsqlConnection(text); await c.OpenAsync(); }",
        "await NpgsqlRetries.OpenAsync(c);"
    )]
    [InlineData(
        "void Run(bool open) { using var c = new NpgsqlConnection(text); if (open) c.Open(); }",
        "if (open) NpgsqlRetries.Open(c);"
    )]
    [InlineData(
        "System.Data.IDbConnection Create() => new NpgsqlConnection(text); public void Run() { using var c = Create(); c.Open(); }",
        "NpgsqlRetries.Open(c);"
    )]
    [InlineData(
        "NpgsqlDataSource s = NpgsqlDataSource.Create(text); public async Task<object> Run(CancellationToken t) => await s.OpenConnectionAsync(t);",
        "await NpgsqlRetries.OpenAsync(s.CreateConnection(), t)"
    )]
    public async Task A_connection_is_opened_once_with_retries(string members, string expected)
    {
        _solution.AddLibrary($"using Npgsql;\npublic class Store(string text) {{ public {members} }} ");

        Assert.Contains(expected, await _solution.FixAllAsync());
    }

    [Theory]
    [InlineData("c.Open()")]
    [InlineData("c?.Open()")]
    [InlineData("_ = c.State; new Npgsql.NpgsqlDataAdapter(text, text).Fill(new System.Data.DataSet())")]
    [InlineData("new Npgsql.NpgsqlDataAdapter(text, c).Fill(new System.Data.DataSet())")]
    public async Task A_connection_that_does_not_wait_is_reported_beside_the_helper(string use)
    {
        const string Store =
            "public class Store { public void Run(string text) { using var c = new Npgsql.NpgsqlConnection(text); c.Open(); } }";
        await _solution.AddLibrary(Store).FixAllAsync();
        var project = _solution
            .Solution.Projects.Single()
            .AddDocument("Other.cs", Store.Replace("Store", "Other").Replace("c.Open()", use))
            .Project;

        Assert.NotEmpty(await _solution.GetAllDiagnosticsAsync(project, TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("UseNpgsql", "", "db.Database.BeginTransaction()")]
    [InlineData("UseNpgsql", "3, TimeSpan.Zero, null", "new System.Transactions.TransactionScope()")]
    [InlineData("UseSqlServer", "errorNumbersToAdd: new[] { 0 }", "db.Database.BeginTransaction()")]
    public async Task A_rejected_transaction_stays_and_the_strategy_keeps_its_limits(
        string provider,
        string limits,
        string transaction
    )
    {
        var code = $"class Orders {{ void Save(Db db) {{ using var t = {transaction}; db.SaveChanges(); }} }}";
        var solution = new FixSolution(new TransactionOutsideRetryCodeFix()).AddHost(
            $"services.AddDbContext<Db>(o => o.{provider}({Text}, p => p.EnableRetryOnFailure({limits})));",
            Context + code
        );

        var text = await solution.FixAllAsync();

        Assert.Contains(code, text);
        Assert.Contains($"RetryingExecutionStrategy(dependencies, {limits})".Replace(", )", ")"), text);
    }
}
