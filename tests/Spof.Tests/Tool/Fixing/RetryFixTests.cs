namespace Spof.Tool.Tests.Fixing;

/// <summary>Tests the fixes for databases and HTTP clients in projects that are not restored.</summary>
public sealed class RetryFixTests
{
    private const string ProgramPath = "Web/Program.cs";
    private const string Npgsql = "Npgsql.EntityFrameworkCore.PostgreSQL";
    private const string SqlServer = "Microsoft.EntityFrameworkCore.SqlServer";
    private const string Context =
        "public class Db(DbContextOptions<Db> o) : DbContext(o) { public DbSet<Row> Rows => Set<Row>(); } public record Row(int Id);";
    private const string Registration =
        """builder.Services.AddDbContext<Db>(o => o.UseSqlServer(builder.Configuration["Db"]));""";
    private const string Client =
        """builder.Services.AddHttpClient("a", c => c.BaseAddress = new Uri("https://api.stripe.com"));""";
    private const string Call = """(IHttpClientFactory f) => f.CreateClient("a").GetStringAsync("/")""";

    [Theory]
    [InlineData("db.Rows.Take(20).ToListAsync()", "EnableRetryOnFailure")]
    [InlineData("{ db.Rows.Add(new(1)); db.SaveChanges(); }", "AddInterceptors")]
    [InlineData("db.SaveChangesAsync()", "AddInterceptors")]
    [InlineData("db.Rows.AsAsyncEnumerable()", "AddInterceptors")]
    [InlineData("{ foreach (var row in db.Rows) { } }", "AddInterceptors")]
    [InlineData("db.Rows.ExecuteDelete()", "AddInterceptors")]
    [InlineData("db.Database.BeginTransaction()", "AddInterceptors")]
    [InlineData("{ db.Rows.Count(); Unrestored.Run(db); }", "AddInterceptors")]
    [InlineData("{ try { db.Rows.Count(); } catch (InvalidOperationException) { throw; } }", "AddInterceptors")]
    public async Task The_retries_of_EF_Core_are_used_only_if_all_code_allows_them(string body, string expected)
    {
        using var folder = Create(Registration, "(Db db) => " + body, Context);

        await folder.WriteAsync("SPOF2003");

        Assert.Contains(expected, folder.Read(ProgramPath));
    }

    [Theory]
    [InlineData(
        "Pomelo.EntityFrameworkCore.MySql",
        "UseMySql(text, ServerVersion.AutoDetect(text))",
        "MySqlFailover.Read(text, ServerVersion.AutoDetect)"
    )]
    [InlineData("MySql.EntityFrameworkCore", "UseMySQL(text)", "MySqlFailoverInterceptor")]
    [InlineData(SqlServer, "UseSqlServer(text, sql => sql.UseUnrestored())", "SqlFailoverInterceptor")]
    public async Task Other_providers_wait_for_their_server(string package, string call, string expected)
    {
        using var folder = Create(
            $"var text = builder.Configuration[\"Db\"];\nbuilder.Services.AddDbContext<Db>(o => o.{call});",
            "(Db db) => db.SaveChanges()",
            Context,
            package
        );

        await folder.WriteAsync("SPOF2003");

        Assert.Contains(expected, folder.Read(ProgramPath));
    }

    [Theory]
    [InlineData("return await c.QueryAsync(1);", "await SqlFailoverConnection.Wrap(c).QueryAsync(1);")]
    [InlineData(
        "await c.OpenAsync(); return await c.QueryAsync(1);",
        "await SqlFailover.OpenAsync(c); return await c.QueryAsync(1);"
    )]
    [InlineData("await Get(); Task Get(System.Data.IDbTransaction t = null) => c.QueryAsync(1, t);", "Wrap(c).QueryAsync(1, t)")]
    public async Task The_connection_of_a_Dapper_command_is_wrapped_unless_it_is_open(string code, string expected)
    {
        using var folder = Create(
                "",
                $"async () => {{ using var c = new Microsoft.Data.SqlClient.SqlConnection(args[0]); {code} }}"
            )
            .Add("Web/Usings.cs", "global using Dapper;");

        await folder.WriteAsync("SPOF2003");

        Assert.Contains(expected, folder.Read(ProgramPath));
    }

    [Fact]
    public async Task The_connection_of_another_library_keeps_its_type()
    {
        using var folder = Create("", "() => { using var c = new Microsoft.Data.SqlClient.SqlConnection(args[0]); c.Insert(1); }")
            .Add("Web/Usings.cs", "global using Dapper;");

        await folder.WriteAsync("SPOF2003");

        Assert.Empty(folder.ChangedPaths);
    }

    [Theory]
    [InlineData("null", true)]
    [InlineData("s => s.DisableRetry = true", false)]
    public async Task A_registration_retries_although_its_options_use_a_missing_package(string settings, bool isReported)
    {
        using var folder = Create(
            $"builder.AddNpgsqlDbContext<Db>(\"db\", {settings}, o => o.UseNpgsql(n => n.UseVector()));",
            "(Db db) => db.Database.CreateExecutionStrategy().Execute(() => { db.Add(new Row(0)); db.SaveChanges(); })",
            Context,
            "Aspire.Npgsql.EntityFrameworkCore.PostgreSQL"
        );

        Assert.Equal(isReported, (await folder.RunAsync("scan", "--format", "json")).Contains("new rows twice"));
    }

    [Fact]
    public async Task A_context_and_a_connection_to_the_same_database_are_both_fixed()
    {
        using var folder = Create(
            Registration,
            """(Db db) => { db.SaveChanges(); using var c = new Microsoft.Data.SqlClient.SqlConnection(builder.Configuration["Db"]); c.Open(); }""",
            Context
        );

        await folder.WriteAsync("SPOF2003");

        Assert.Contains("AddInterceptors", folder.Read(ProgramPath));
        Assert.Contains("SqlFailover.Open(c)", folder.Read(ProgramPath));
    }

    [Fact]
    public async Task A_transaction_in_a_library_is_fixed_in_its_host()
    {
        using var folder = Create(
                Registration.Replace("]))", "], sql => sql.EnableRetryOnFailure()))"),
                "(Db db) => Orders.Save(db)"
            )
            .Add("Web/Web.csproj", CreateProject("<ProjectReference Include='../Data/Data.csproj' />"))
            .Add(
                "Data/Data.csproj",
                CreateProject($"<PackageReference Include='{SqlServer}' Version='10.0.0' />").Replace("Sdk.Web", "Sdk")
            )
            .Add(
                "Data/Db.cs",
                Context + "public static class Orders { public static void Save(Db db) => db.Database.BeginTransaction(); }"
            );

        await folder.WriteAsync("SPOF2004");

        Assert.Equal([ProgramPath], folder.ChangedPaths);
        Assert.Contains("public sealed class", folder.Read("Data/TransactionAwareStrategy.cs"));
    }

    [Fact]
    public async Task Retries_are_reported_if_a_framework_begins_the_transactions()
    {
        var retrying = Registration.Replace("]))", "], sql => sql.EnableRetryOnFailure()))");
        using var plain = Create(retrying, "(Db db) => db.SaveChanges()", Context);
        using var framework = Create(
            retrying + "builder.Services.AddAbpDbContext<Db>();",
            "(Db db) => db.SaveChanges()",
            Context
        );

        Assert.DoesNotContain("SPOF2004", await plain.RunAsync("scan", "--format", "json"));
        Assert.Contains("SPOF2004", await framework.RunAsync("scan", "--format", "json"));
    }

    [Theory]
    [InlineData("SPOF3001", Client, Call)]
    [InlineData("SPOF2003", Registration, "(Db db) => db.Rows.ExecuteDelete()")]
    [InlineData(
        "SPOF2003",
        "",
        """async () => { using var c = new Microsoft.Data.SqlClient.SqlConnection(builder.Configuration["Db"]); await c.OpenAsync(); }"""
    )]
    [InlineData(
        "SPOF2003",
        "",
        """async () => { using var c = new Microsoft.Data.SqlClient.SqlConnection(builder.Configuration["Db"]); await c.ExecuteAsync("q"); }"""
    )]
    [InlineData(
        "SPOF2003",
        "",
        """async () => { using var c = new Npgsql.NpgsqlConnection(builder.Configuration["Db"]); await c.OpenAsync(); }""",
        Npgsql
    )]
    [InlineData(
        "SPOF2003",
        "",
        """async () => { using var c = new Npgsql.NpgsqlConnection(builder.Configuration["Db"]); return await c.QueryAsync("q"); }""",
        Npgsql
    )]
    [InlineData(
        "SPOF2003",
        """builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Db"]));""",
        "(Db db) => db.Rows.ExecuteDelete()",
        Npgsql
    )]
    public async Task A_route_still_requires_its_server_after_the_fix(
        string rule,
        string setup,
        string handler,
        string package = SqlServer
    )
    {
        using var folder = Create(setup, handler, Context, package).Add("Web/Usings.cs", "global using Dapper;");
        var before = await folder.RunAsync("routes", "-v", "detailed");

        await folder.WriteAsync(rule);

        Assert.Equal([ProgramPath], folder.ChangedPaths);
        Assert.Equal(before, await folder.RunAsync("routes", "-v", "detailed"));
    }

    [Fact]
    public async Task An_unsafe_edit_needs_consent()
    {
        using var folder = Create(
            Client.Replace("));", ")).ConfigureHttpClient(c => c.Timeout = TimeSpan.Parse(args[0]));"),
            Call
        );

        await folder.AssertBlockedAsync("not a constant", "SPOF3001");
        await folder.WriteAsync("SPOF3001", "--unsafe");

        Assert.Equal([ProgramPath], folder.ChangedPaths);
    }

    [Theory]
    [InlineData("SPOF3001", "net7.0", false)]
    [InlineData("SPOF3001", "net8.0", true)]
    [InlineData("SPOF2003", "netcoreapp3.1", false)]
    [InlineData("SPOF2003", "net6.0", true)]
    public async Task A_helper_is_written_only_if_the_target_framework_can_compile_it(string rule, string framework, bool isFixed)
    {
        using var folder = Create(
            Client + Registration,
            """(Db db, IHttpClientFactory f) => f.CreateClient("a").GetStringAsync("/" + db.SaveChanges())""",
            Context
        );
        folder.Add("Web/Web.csproj", folder.Read("Web/Web.csproj").Replace("net10.0", framework));

        Assert.NotEmpty(await folder.WriteAsync(rule));
        Assert.Equal(isFixed, folder.ChangedPaths.Length > 0);
    }

    [Fact]
    public async Task A_file_outside_the_project_is_not_overwritten()
    {
        using var folder = Create(Client, Call)
            .Add("Web/HttpRetryHandler.cs", "// Mine")
            .Add("Web/Web.csproj", CreateProject("<Compile Remove='HttpRetryHandler.cs' />"));

        await folder.AssertBlockedAsync("exists", "SPOF3001");
    }

    [Theory]
    [InlineData("SPOF3001", Client, Call)]
    [InlineData(
        "SPOF2003",
        """builder.Services.AddDbContext<Db>(o => o.UseNpgsql(args[0]));""",
        "(Db db) => db.Rows.ExecuteDelete()"
    )]
    [InlineData("SPOF2003", "", """() => new Npgsql.NpgsqlConnection(args[0]).Execute("q")""")]
    public async Task A_patch_creates_the_helper(string rule, string setup, string handler)
    {
        using var folder = Create(setup, handler, Context, Npgsql).Add("Web/Usings.cs", "global using Dapper;");

        folder.Add("fix.patch", await folder.RunAsync("fix", rule, "--format", "diff"));
        await folder.RunProgramAsync("git", "apply", "fix.patch");

        Assert.Empty(await folder.WriteAsync(rule));
    }

    private static FixFolder Create(string setup, string handler, string types = "", string package = SqlServer) =>
        new(
            ("Web/Web.csproj", CreateProject($"<PackageReference Include='{package}' Version='9.0.0' />")),
            (
                ProgramPath,
                $"var builder = WebApplication.CreateBuilder(args);\n{setup}\nvar app = builder.Build();\napp.MapPost(\"/\", {handler});\napp.Run();\n{types}"
            ),
            ("web.yaml", FixFolder.Deployment),
            ("service.yaml", FixFolder.Service)
        );

    private static string CreateProject(string item) =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><Using Include="Microsoft.EntityFrameworkCore" />{item}</ItemGroup>
            </Project>
            """;
}
