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
        Assert.Contains("FailoverInterceptor())", await _solution.AddHost(registration, Context).FixAllAsync());

    [Fact]
    public async Task A_connection_that_is_taken_from_the_context_waits_too() =>
        Assert.Contains(
            "NpgsqlFailover.Open(c);",
            await _solution
                .AddHost(
                    Registration
                        + """builder.Build().MapGet("/", (Db db) => { var c = db.Database.GetDbConnection(); c.Open(); });""",
                    Context
                )
                .FixAllAsync()
        );

    [Theory]
    [InlineData("await db.SaveChangesAsync().WaitAsync(TimeSpan.FromSeconds(2));", "stops waiting")]
    [InlineData("var save = db.SaveChangesAsync(); await Task.WhenAny(save, Task.Delay(9));", "stops waiting")]
    [InlineData(
        "var t = new CancellationTokenSource(9); try { db.SaveChanges(); } catch (Npgsql.NpgsqlException) { await Task.Delay(1, t.Token); }",
        "deadline"
    )]
    public Task A_deadline_of_the_caller_makes_the_edit_unsafe(string code, string reason) =>
        _solution
            .AddHost(Registration, $"{Context} class Orders {{ async Task Save(Db db) {{ {code} }} }}")
            .AssertUnsafeAsync(reason);

    [Theory]
    [InlineData("await Task.Delay(1).WaitAsync(TimeSpan.FromSeconds(2));")]
    [InlineData("Task Stop(Task work, CancellationToken token) => work.WaitAsync(token);")]
    [InlineData("Task Save(Db db) => db.SaveChangesAsync(new CancellationTokenSource(9).Token);")]
    public Task A_limit_that_abandons_no_write_does_not(string code) =>
        _solution.AddHost(Registration + code, Context).FixAllAsync();

    [Theory]
    [InlineData("", true)]
    [InlineData("await db.SaveChangesAsync();", false)]
    public Task A_context_whose_calls_all_have_a_fallback_makes_the_edit_unsafe(string required, bool isUnsafe)
    {
        _solution.AddHost(
            Registration
                + $$"""builder.Build().MapGet("/", async (Db db) => { try { await db.SaveChangesAsync(); } catch { } {{required}} return "ok"; });""",
            Context
        );
        return isUnsafe ? _solution.AssertUnsafeAsync("fallbacks") : _solution.FixAllAsync();
    }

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
    public Task A_call_that_cannot_wait_makes_the_edit_of_the_others_unsafe() =>
        _solution
            .AddLibrary(
                """
                public class Store(string text, Npgsql.NpgsqlDataSource source)
                {
                    public void Run() { new Npgsql.NpgsqlConnection(text).Open(); source.CreateCommand().ExecuteNonQuery(); }
                }
                """
            )
            .AssertUnsafeAsync("would not wait");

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
    public Task A_call_that_cannot_wait_makes_the_edit_of_a_context_unsafe() =>
        _solution
            .AddHost(
                Registration
                    + """builder.Build().MapGet("/", (Npgsql.NpgsqlDataSource s) => s.CreateCommand().ExecuteNonQuery());""",
                Context
            )
            .AssertUnsafeAsync("would not wait");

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

    [Theory]
    [InlineData("NpgsqlFailover.cs")]
    [InlineData("NpgsqlFailoverInterceptor.cs")]
    public async Task The_sample_has_the_helpers_that_the_fix_writes(string file)
    {
        await _solution.AddHost(Registration, Context).FixAllAsync();

        await _solution.AssertSampleHasHelperAsync(file);
    }

    [Fact]
    public async Task Hosts_share_the_helpers_in_the_library_of_their_context()
    {
        await _solution
            .AddLibrary("namespace Shop.Data;" + Context)
            .AddHost(Registration.Replace("<Db>", "<Shop.Data.Db>"))
            .AddHost(Registration.Replace("<Db>", "<Shop.Data.Db>"))
            .FixAllAsync();
        await _solution.AddHost(Registration.Replace("<Db>", "<Shop.Data.Db>")).FixAllAsync();

        Assert.Equal([4, 2, 2, 2], _solution.Solution.Projects.Select(project => project.DocumentIds.Count));
    }

    [Theory]
    [InlineData(WorkspaceKind.MSBuild, 2)]
    [InlineData(WorkspaceKind.Host, 4)]
    public async Task The_helpers_compile_beside_types_of_the_same_names(string workspace, int fileCount)
    {
        var solution = new FixSolution(new DatabaseWithoutRetryCodeFix(), workspace).AddHost(
            Registration,
            Context + "class Transaction; class Task; class NpgsqlFailover;"
        );

        await solution.FixAllAsync();

        Assert.Equal(fileCount, solution.Solution.Projects.Single().DocumentIds.Count);
    }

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
        "await NpgsqlFailover.OpenAsync(c);"
    )]
    [InlineData(
        "void Run(bool open) { using var c = new NpgsqlConnection(text); if (open) c.Open(); }",
        "if (open) NpgsqlFailover.Open(c);"
    )]
    [InlineData(
        "System.Data.IDbConnection Create() => new NpgsqlConnection(text); public void Run() { using var c = Create(); c.Open(); }",
        "NpgsqlFailover.Open(c);"
    )]
    [InlineData(
        "NpgsqlDataSource s = NpgsqlDataSource.Create(text); public async Task<object> Run(CancellationToken t) => await s.OpenConnectionAsync(t);",
        "await NpgsqlFailover.OpenAsync(s.CreateConnection(), t)"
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
