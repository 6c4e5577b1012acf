using Spof.Proving.Requests;

namespace Spof.Tool.Tests.Proving;

/// <summary>Tests which GET routes <c>spof prove</c> leaves to the user, because they may change data.</summary>
public sealed class WritingRouteTests
{
    [Theory]
    [InlineData("UseNpgsql(\"Host=localhost\")")]
    [InlineData("UseSqlite(\"Data Source=shop.db\")")]
    public async Task A_route_that_changes_a_database_is_not_called(string provider)
    {
        using var folder = new ProofFolder(
            $$"""
            builder.Services.AddDbContext<Db>(options => options.{{provider}});
            var app = builder.Build();
            app.MapGet("/read/{id}", (int id, Db db) => db.Set<Order>().Find(id));
            app.MapGet("/deferred", (Db db) => Results.Ok(db.Set<Order>().Where(o => o.Id > 0)));
            app.MapGet("/save/{id}", (int id, Db db) => { db.Remove(new Order(id)); return db.SaveChanges(); });
            app.MapGet("/bulk/{id}", (int id, Db db) => db.Set<Order>().Where(o => o.Id == id).ExecuteDeleteAsync());
            app.MapGet("/query/{id}", (int id, Db db) => db.Database.SqlQuery<int>($"DELETE FROM o WHERE id = {id} RETURNING id").ToList());
            app.MapGet("/select", (Db db) => db.Database.SqlQuery<int>($"SELECT id FROM o FOR UPDATE").ToList());
            app.Run();
            record Order(int Id);
            class Db(DbContextOptions<Db> options) : DbContext(options);
            """,
            "Npgsql.EntityFrameworkCore.PostgreSQL/10.0.3",
            "Microsoft.EntityFrameworkCore.Sqlite/10.0.3"
        ).Add("Shop/Usings.cs", "global using Microsoft.EntityFrameworkCore;");

        Assert.Equal(["bulk", "query", "save"], await ListSkippedRoutesAsync(folder));
    }

    [Fact]
    public async Task A_command_is_judged_by_its_method_and_its_SQL()
    {
        using var folder = new ProofFolder(
            """
            var source = Npgsql.NpgsqlDataSource.Create("Host=localhost");
            var app = builder.Build();
            app.MapGet("/scalar", () => source.CreateCommand("SELECT 1").ExecuteScalar());
            app.MapGet("/execute", () => source.CreateCommand("CALL purge()").ExecuteNonQuery());
            app.MapGet("/returning", () => source.CreateCommand("WITH d AS (UPDATE o SET a = 1 RETURNING a) TABLE d").ExecuteScalar());
            app.MapGet("/local", () =>
            {
                using var connection = new Microsoft.Data.Sqlite.SqliteConnection("Data Source=shop.db");
                var command = connection.CreateCommand();
                command.CommandText = "delete from o";
                return command.ExecuteScalar();
            });
            app.MapGet("/import", () => source.OpenConnection().BeginBinaryImport("COPY o FROM STDIN").Complete());
            app.MapGet("/built", () =>
                source.CreateCommand(new System.Text.StringBuilder("UPDATE o ").Append("SET a = 1").ToString()).ExecuteScalar());
            app.MapGet("/log", (ILogger<Program> log) => log.LogInformation("Could not delete from the list"));
            app.Run();
            """,
            "Npgsql/10.0.3",
            "Microsoft.Data.Sqlite/10.0.3"
        );

        Assert.Equal(["built", "execute", "import", "local", "returning"], await ListSkippedRoutesAsync(folder));
    }

    [Fact]
    public async Task A_route_that_changes_a_file_is_not_called()
    {
        using var folder = new ProofFolder(
            """
            var app = builder.Build();
            app.MapGet("/read/{name}", (string name) => File.ReadAllText(name));
            app.MapGet("/open/{name}", (string name) => Results.Stream(new FileStream(name, FileMode.Open)));
            app.MapGet("/delete/{name}", (string name) => Files.Delete(name));
            app.MapGet("/info/{name}", (string name) => new FileInfo(name).Delete());
            app.MapGet("/folder/{name}", (string name) => Directory.Delete(name, true));
            app.MapGet("/xml/{name}", (string name) => new System.Xml.Linq.XElement("a").Save(name));
            app.Map("/any/{name}", (string name) => File.Exists(name));
            app.MapGet("/truncate/{name}", (string name) => new FileStream(name, FileMode.Create).Dispose());
            app.Run();
            static class Files { public static void Delete(string name) => File.Delete(name); }
            """
        );

        Assert.Equal(["delete", "folder", "info", "truncate", "xml"], await ListSkippedRoutesAsync(folder));
    }

    [Fact]
    public async Task Filling_a_cache_from_another_server_is_not_a_write()
    {
        using var folder = new ProofFolder(
            """
            var redis = StackExchange.Redis.ConnectionMultiplexer.Connect("localhost:6379").GetDatabase();
            var source = Npgsql.NpgsqlDataSource.Create("Host=localhost");
            var app = builder.Build();
            app.MapGet("/read", () => (string)redis.StringGet("a"));
            app.MapGet("/fill", () => redis.StringSet("a", $"{source.CreateCommand("SELECT 1").ExecuteScalar()}"));
            app.MapGet("/members", () => redis.SetMembers("a").Length);
            app.MapGet("/script", () => redis.ScriptEvaluate("return 1").ToString());
            app.MapGet("/push", () => redis.ListRightPush("a", $"{source.CreateCommand("SELECT 1").ExecuteScalar()}"));
            app.MapGet("/reset", () => redis.StringSet("a", ""));
            app.MapGet("/remove", () => redis.HashDelete("a", $"{source.CreateCommand("SELECT 1").ExecuteScalar()}"));
            app.Run();
            """,
            "StackExchange.Redis/3.4.35",
            "Npgsql/10.0.3"
        );

        Assert.Equal(["push", "remove", "reset", "script"], await ListSkippedRoutesAsync(folder));
    }

    [Fact]
    public async Task A_write_to_the_session_excludes_no_route()
    {
        using var folder = new ProofFolder(
            """
            builder.Services.AddStackExchangeRedisCache(options => options.Configuration = "localhost:6379").AddSession();
            var app = builder.Build();
            app.UseSession();
            app.MapGet("/session", (HttpContext http) => { http.Session.SetString("a", "b"); http.Session.Remove("c"); });
            app.MapGet("/cache", (Microsoft.Extensions.Caching.Distributed.IDistributedCache cache) => cache.Remove("a"));
            app.Run();
            """,
            "Microsoft.Extensions.Caching.StackExchangeRedis/10.0.14"
        );

        Assert.Equal(["cache"], await ListSkippedRoutesAsync(folder));
    }

    [Fact]
    public async Task A_request_counts_if_it_may_write_to_something_other_than_a_stub()
    {
        using var folder = new ProofFolder(
            """
            var stock = new HttpClient { BaseAddress = new Uri("http://localhost:7001") };
            var rates = new HttpClient { BaseAddress = new Uri("https://api.exchangerate.host") };
            var app = builder.Build();
            app.MapGet("/read", () => stock.GetStringAsync("/items"));
            app.MapGet("/post", () => stock.PostAsync("/items", null));
            app.MapGet("/send", (string url) => stock.SendAsync(new HttpRequestMessage(HttpMethod.Delete, url)));
            app.MapGet("/unknown", (string verb) => stock.SendAsync(new HttpRequestMessage(HttpMethod.Parse(verb), "/items")));
            app.MapGet("/stub", () => rates.PostAsync("/convert", null));
            app.MapGet("/other", () => stock.GetStringAsync("/purge"));
            app.Run();
            """
        );
        folder.Add("Stock/Stock.csproj", File.ReadAllText(folder["Shop/Shop.csproj"]));
        folder.Add(
            "Stock/Properties/launchSettings.json",
            """{ "profiles": { "a": { "commandName": "Project", "applicationUrl": "http://localhost:7001" } } }"""
        );
        folder.Add(
            "Stock/Program.cs",
            """
            var app = WebApplication.Create(args);
            app.MapGet("/items", () => 1);
            app.MapGet("/purge", () => File.Delete("items"));
            app.Run();
            """
        );

        Assert.Equal(["other", "post", "purge", "send", "unknown"], await ListSkippedRoutesAsync(folder));
    }

    [Fact]
    public async Task A_command_whose_effect_is_unknown_may_write()
    {
        using var folder = new ProofFolder(
            """
            var source = Npgsql.NpgsqlDataSource.Create("Host=localhost");
            var prepared = source.CreateCommand("SELECT purge()");
            var app = builder.Build();
            app.MapGet("/helper", () => Create("SELECT count(*) FROM o").ExecuteScalar());
            app.MapGet("/value", (int id) => Create($"SELECT a FROM o WHERE id = {id} AND b LIKE '%{id}%'").ExecuteReader());
            app.MapGet("/function", () => Create("SELECT purge()").ExecuteScalar());
            app.MapGet("/file", () => source.CreateCommand(File.ReadAllText("purge.sql")).ExecuteScalar());
            app.MapGet("/setting", (IConfiguration settings) => Create(settings["Sql"]).ExecuteReader());
            app.MapGet("/appended", (string rest) => Create("SELECT a FROM o " + rest).ExecuteReader());
            app.MapGet("/prepared", () => prepared.ExecuteScalar());
            app.MapGet("/procedure", () => new Npgsql.NpgsqlCommand("purge", source.OpenConnection()).ExecuteReader());
            app.MapGet("/mapped", () => source.OpenConnection().Query<int>("SELECT a FROM o"));
            app.MapGet("/mapper", () => source.OpenConnection().Query<int>("SELECT * FROM purge()"));
            app.MapGet("/process", () => System.Diagnostics.Process.Start("psql", "-f purge.sql").Id);
            app.Run();
            Npgsql.NpgsqlCommand Create(string text) { var command = source.CreateCommand(); command.CommandText = text; return command; }
            """,
            "Npgsql/10.0.3",
            "Dapper/2.1.66"
        );

        Assert.Equal(
            ["appended", "file", "function", "mapper", "prepared", "procedure", "process", "setting"],
            await ListSkippedRoutesAsync(folder)
        );
    }

    [Theory]
    [InlineData("select coalesce(sum(a), 0) from o where b in (1, 2); select 1;", true)]
    [InlineData("-- delete\nWITH a AS (SELECT 'drop(' FROM updates) SELECT * FROM a FOR UPDATE", true)]
    [InlineData("select a into b from o", false)]
    [InlineData("select 1; vacuum", false)]
    [InlineData("select 1 exec purge", false)]
    [InlineData("select shop.count(1)", false)]
    [InlineData("select \"Purge\" (1)", false)]
    [InlineData("select [dbo].[purge](1)", false)]
    [InlineData("select nextval('ids')", false)]
    [InlineData("select next value for ids", false)]
    public void Only_a_query_without_unknown_functions_is_known_to_read(string sql, bool expected) =>
        Assert.Equal(expected, Spof.Code.EntryPoints.SqlText.OnlyReads(new SpofAnalyzers.Interpreter.Constant(sql)));

    [Theory]
    [InlineData("", "filter service")]
    [InlineData("app.Use((context, next) => { Run(\"SELECT 1\"); return next(context); });", "filter service")]
    [InlineData("app.Use((context, next) => { Run(\"DELETE FROM o\"); return next(context); });", "filter plain service")]
    public async Task A_write_in_middleware_a_filter_or_a_constructor_counts(string middleware, string expected)
    {
        using var folder = new ProofFolder(
            $$"""
            var source = Npgsql.NpgsqlDataSource.Create("Host=localhost");
            builder.Services.AddScoped<Scratch>();
            var app = builder.Build();
            {{middleware}}
            app.MapGet("/plain", () => 1);
            app.MapGet("/service", (Scratch scratch) => 1);
            app.MapGet("/filter", () => 1).AddEndpointFilter((context, next) => { Run("DELETE FROM o"); return next(context); });
            app.Run();
            void Run(string sql) => source.CreateCommand(sql).ExecuteScalar();
            class Scratch { public Scratch() => File.Delete("scratch"); }
            """,
            "Npgsql/10.0.3"
        );

        Assert.Equal(expected.Split(' '), await ListSkippedRoutesAsync(folder));
    }

    [Fact]
    public async Task A_route_with_an_unresolved_call_is_not_called()
    {
        using var folder = new ProofFolder(
            """
            var app = builder.Build();
            app.MapGet("/path/{id}", (int id, Acme.Store.Client store) => store.ArchiveAsync(id));
            app.MapGet("/handled", async (Acme.Store.Client store) => { try { await store.ArchiveAsync(); } catch { } });
            app.MapGet("/resolved/{id}", (int id) => id);
            app.Run();
            """,
            "Acme.Store/1.0.0"
        );

        Assert.Equal(["handled", "path"], await ListSkippedRoutesAsync(folder));
    }

    [Fact]
    public async Task The_plan_names_the_write_and_the_setting_that_allows_it()
    {
        using var folder = new ProofFolder(
            """
            var app = builder.Build();
            app.MapGet("/purge", () => File.Delete("items"));
            app.Run();
            """
        );
        await folder.RunAsync("prove", "init");

        var before = await folder.RunAsync("prove");
        File.AppendAllText(folder[".spof/prove.yml"], "allowWrites: true");
        var after = await folder.RunAsync("prove");

        Assert.Matches(@"skip +GET /purge of \w+, which may write \(Shop/Program.cs:3\); .*allowWrites", before.Error);
        Assert.Contains("0 requests", before.Error, StringComparison.Ordinal);
        Assert.Contains("1 request, repeatedly; 1 may change data", after.Error, StringComparison.Ordinal);
    }

    /// <summary>Returns the first segment of each route that gets no default request.</summary>
    private static async Task<string[]> ListSkippedRoutesAsync(ProofFolder folder)
    {
        var plan = await folder.CreatePlanAsync();
        var called = RequestPlanner.CreateRequests(plan, []).Select(request => request.Entry!);
        var routes = plan
            .Programs.SelectMany(program => program.Project.Entries)
            .Where(entry => entry.Kind == Spof.Model.EntryKind.Route);
        return [.. routes.Except(called).Select(route => route.Name.Split('/')[1]).Order(StringComparer.Ordinal)];
    }
}
