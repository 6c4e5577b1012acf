namespace Spof.Tool.Tests.Fixing;

/// <summary>Tests the fixes for databases and HTTP clients in projects that are not restored.</summary>
public sealed class RetryFixTests
{
    private const string ProgramPath = "Web/Program.cs";
    private const string ProjectPath = "Web/Web.csproj";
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
    [InlineData("db.Rows.Take(20).ToListAsync()")]
    [InlineData("{ db.Rows.Add(new(1)); db.SaveChanges(); }")]
    [InlineData("db.Database.BeginTransaction()")]
    public async Task A_context_gets_the_interceptor_because_the_retries_of_EF_Core_have_no_deadline(string body)
    {
        using var folder = Create(Registration, "(Db db) => " + body, Context);

        await folder.WriteAsync("SPOF2003");

        Assert.Contains("AddInterceptors", folder.Read(ProgramPath));
    }

    [Theory]
    [InlineData(
        "Pomelo.EntityFrameworkCore.MySql",
        "UseMySql(text, ServerVersion.AutoDetect(text))",
        "MySqlRetryInterceptor.Detect(() => ServerVersion.AutoDetect(text))"
    )]
    [InlineData("MySql.EntityFrameworkCore", "UseMySQL(text)", "MySqlRetryInterceptor")]
    [InlineData(SqlServer, "UseSqlServer(text, sql => sql.UseUnrestored())", "SqlRetryInterceptor")]
    public async Task Other_providers_wait_for_their_server(string package, string call, string expected)
    {
        using var folder = Create(
            $"var text = builder.Configuration[\"Db\"];\nbuilder.Services.AddDbContext<Db>(o => o.{call});",
            "(Db db) => db.SaveChanges()",
            Context,
            package
        );

        await folder.WriteAsync("SPOF2003", "--unsafe");

        Assert.Contains(expected, folder.Read(ProgramPath));
    }

    [Theory]
    [InlineData("return await c.QueryAsync(1);", "await SqlRetries.OpenAsync(c);\nreturn await c.QueryAsync(1);")]
    [InlineData(
        "await c.OpenAsync(); return await c.QueryAsync(1);",
        "await SqlRetries.OpenAsync(c); return await c.QueryAsync(1);"
    )]
    [InlineData("c.Execute(1); c.Execute(2);", "SqlRetries.Open(c);\nc.Execute(1); c.Execute(2);")]
    public async Task The_connection_of_Dapper_commands_is_opened_once_with_retries(string code, string expected)
    {
        using var folder = Create(
                "",
                $"async () => {{ using var c = new Microsoft.Data.SqlClient.SqlConnection(args[0]); {code} }}"
            )
            .Add("Web/Usings.cs", "global using Dapper;");

        await folder.WriteAsync("SPOF2003");

        Assert.Contains(expected, folder.Read(ProgramPath));
    }

    [Theory]
    [InlineData("c.Execute(1); Console.Write(c);")]
    [InlineData("c.Execute(1); using var scope = new System.Transactions.TransactionScope(); c.Execute(2);")]
    public async Task A_connection_that_must_be_closed_between_commands_is_not_opened(string code)
    {
        using var folder = Create("", $"() => {{ using var c = new Microsoft.Data.SqlClient.SqlConnection(args[0]); {code} }}")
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
        Assert.Contains("SqlRetries.Open(c)", folder.Read(ProgramPath));
    }

    [Fact]
    public async Task A_transaction_in_a_library_is_fixed_in_its_host()
    {
        using var folder = Create(
                Registration.Replace("]))", "], sql => sql.EnableRetryOnFailure()))"),
                "(Db db) => Orders.Save(db)"
            )
            .Add(ProjectPath, CreateProject("<ProjectReference Include='../Data/Data.csproj' />"))
            .Add(
                "Data/Data.csproj",
                CreateProject($"<PackageReference Include='{SqlServer}' Version='10.0.0' />").Replace("Sdk.Web", "Sdk")
            )
            .Add(
                "Data/Db.cs",
                Context + "public static class Orders { public static void Save(Db db) => db.Database.BeginTransaction(); }"
            );

        await folder.WriteAsync("SPOF2004");

        Assert.Equal([ProgramPath, ProjectPath], folder.ChangedPaths);
        Assert.Contains("internal sealed class", folder.Read("Web/TransactionAwareStrategy.cs"));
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

        Assert.Equal([ProgramPath, ProjectPath], folder.ChangedPaths);
        Assert.Equal(before, await folder.RunAsync("routes", "-v", "detailed"));
    }

    [Fact]
    public async Task An_unsafe_edit_needs_consent()
    {
        using var folder = Create(
            Client.Replace("));", ")).ConfigurePrimaryHttpMessageHandler(() => new Audit());"),
            Call,
            "class Audit : DelegatingHandler;"
        );

        await folder.AssertBlockedAsync("Another handler", "SPOF3001");
        await folder.WriteAsync("SPOF3001", "--unsafe");

        Assert.Equal([ProgramPath, ProjectPath], folder.ChangedPaths);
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
        folder.Add(ProjectPath, folder.Read(ProjectPath).Replace("net11.0", framework));

        Assert.NotEmpty(await folder.WriteAsync(rule));
        Assert.Equal(isFixed, folder.ChangedPaths.Length > 0);
    }

    [Theory]
    [InlineData("net11.0", "", "11.0.0")]
    [InlineData("net10.0", "", "10.0.0")]
    [InlineData("net11.0", "10.0.2", "10.0.0")]
    [InlineData("net8.0", "", "9.2.0")]
    [InlineData("net11.0", "9.0.5", "9.2.0")]
    [InlineData("net8.0", "8.0.0", null)]
    public async Task The_package_fits_the_framework_and_downgrades_nothing(
        string framework,
        string httpVersion,
        string? expected
    )
    {
        var reference =
            httpVersion == "" ? "" : $"""<PackageReference Include="Microsoft.Extensions.Http" Version="{httpVersion}" />""";
        using var folder = Create(Client, Call).Add(ProjectPath, CreateProject(reference).Replace("net11.0", framework));

        var fix = Assert.Single(await folder.WriteAsync("SPOF3001"))!;

        Assert.Contains(
            expected is null ? "Update Microsoft.Extensions.Http to 8.0.1" : $"Http.Resilience\" Version=\"{expected}\"",
            $"{fix["reason"]}{folder.Read(ProjectPath)}"
        );
    }

    [Fact]
    public async Task The_version_of_the_package_goes_into_the_central_file()
    {
        const string Central =
            "<Project>\n  <PropertyGroup><ManagePackageVersionsCentrally>true</ManagePackageVersionsCentrally></PropertyGroup>\n  <ItemGroup>\n    <PackageVersion Include=\"Polly\" Version=\"8.9.1\" />\n  </ItemGroup>\n</Project>\n";
        using var folder = Create(Client, Call).Add(ProjectPath, CreateProject("")).Add("Directory.Packages.props", Central);

        await folder.WriteAsync("SPOF3001");

        Assert.Contains("""<PackageReference Include="Microsoft.Extensions.Http.Resilience" />""", folder.Read(ProjectPath));
        Assert.Contains(
            "Http.Resilience\" Version=\"11.0.0\" />\n    <PackageVersion Include=\"Polly\"",
            folder.Read("Directory.Packages.props")
        );
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("<PackageReference Include='Polly' Version='8.*' />", 0)]
    public async Task A_package_that_only_an_earlier_restore_has_left_is_added(string kept, int expected)
    {
        const string Provider = $"<PackageReference Include='{SqlServer}' Version='9.0.0' />";
        using var feed = new Spof.Code.Tests.Harness.Repository().AddRestoredPackages("Polly", "Polly.Core");
        var polly =
            $"<PackageReference Include='Polly' Version='{Path.GetFileName(Directory.GetDirectories($"{feed.Packages}/polly").Max())}' />";
        using var folder = Create(Registration, "(Db db) => db.SaveChangesAsync()", Context)
            .Add(ProjectPath, CreateProject(Provider + polly));
        Spof.Code.Tests.Harness.FakeRestore.Run(folder.Root, feed.Packages);

        await folder.Add(ProjectPath, CreateProject(Provider + kept)).WriteAsync("SPOF2003");

        Assert.Contains("AddInterceptors", folder.Read(ProgramPath));
        Assert.Equal(expected, folder.Read(ProjectPath).AsSpan().Count("Polly.Core"));
    }

    [Fact]
    public async Task A_project_file_keeps_its_byte_order_mark_and_line_endings()
    {
        using var folder = Create(Client, Call).Add(ProjectPath, "\uFEFF" + CreateProject("").ReplaceLineEndings("\r\n"));

        await folder.WriteAsync("SPOF3001");

        Assert.Matches("(?s)^\uFEFF<Project.*Http.Resilience", folder.Read(ProjectPath));
        Assert.DoesNotMatch("[^\r]\n", folder.Read(ProjectPath));
    }

    [Fact]
    public async Task A_file_outside_the_project_is_not_overwritten()
    {
        using var folder = Create(Client, Call)
            .Add("Web/HttpRetries.cs", "// Mine")
            .Add(ProjectPath, CreateProject("<Compile Remove='HttpRetries.cs' />"));

        await folder.AssertBlockedAsync("exists", "SPOF3001");
    }

    [Theory]
    [InlineData("SPOF3001", Client, Call)]
    [InlineData(
        "SPOF2003",
        """builder.Services.AddDbContext<Db>(o => o.UseNpgsql(args[0]));""",
        "(Db db) => db.Rows.ExecuteDelete()"
    )]
    [InlineData("SPOF2003", "", """() => { using var c = new Npgsql.NpgsqlConnection(args[0]); c.Execute("q"); }""")]
    public async Task A_patch_creates_the_helper(string rule, string setup, string handler)
    {
        using var folder = Create(setup, handler, Context, Npgsql).Add("Web/Usings.cs", "global using Dapper;");

        folder.Add("fix.patch", await folder.RunAsync("fix", rule, "--format", "diff"));
        await folder.RunProgramAsync("git", "apply", "fix.patch");

        Assert.Empty(await folder.WriteAsync(rule));
    }

    private static FixFolder Create(string setup, string handler, string types = "", string package = SqlServer) =>
        new(
            (ProjectPath, CreateProject($"<PackageReference Include='{package}' Version='9.0.0' />")),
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
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><Using Include="Microsoft.EntityFrameworkCore" />{item}</ItemGroup>
            </Project>
            """;
}
