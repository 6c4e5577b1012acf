using System.Text.Json.Nodes;

namespace Spof.Tool.Tests.Fixing;

/// <summary>Tests that a package which a fix adds fits the package graphs of all projects that it reaches.</summary>
public sealed class PackageFitTests
{
    private const string ProjectPath = "Web/Web.csproj";
    private const string AssetsPath = "Web/obj/project.assets.json";
    private const string Resilience = "Microsoft.Extensions.Http.Resilience";
    private const string Provider = "Npgsql.EntityFrameworkCore.PostgreSQL";
    private const string Aspire = "Aspire." + Provider;
    private const string Central = "<ManagePackageVersionsCentrally>true</ManagePackageVersionsCentrally>";
    private const string Pinning = "<CentralPackageTransitivePinningEnabled>true</CentralPackageTransitivePinningEnabled>";
    private const string Clients = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddHttpClient("a", c => c.BaseAddress = new Uri("https://api.stripe.com"));
        builder.Services.AddHttpClient("b", c => c.BaseAddress = new Uri("https://api.github.com"));
        var app = builder.Build();
        app.MapGet("/a", (IHttpClientFactory f) => f.CreateClient("a").GetStringAsync("/"));
        app.MapGet("/b", (IHttpClientFactory f) => f.CreateClient("b").GetStringAsync("/"));
        app.Run();
        """;
    private const string Database = """
        using Microsoft.EntityFrameworkCore;
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Db"]));
        builder.Services.AddAuthentication().AddCookie();
        var app = builder.Build();
        app.MapPost("/", (Db db) => db.SaveChanges());
        app.Run();
        public class Db(DbContextOptions<Db> options) : DbContext(options) { }
        """;

    [Theory]
    [InlineData("Microsoft.ApplicationInsights.AspNetCore/2.22.0", "to 2.23.0")]
    [InlineData("Microsoft.ApplicationInsights.WorkerService/2.21.0", "to 2.23.0")]
    [InlineData("Microsoft.ApplicationInsights.AspNetCore/2.23.0-beta1", "to 2.23.0")]
    [InlineData("Microsoft.ApplicationInsights.AspNetCore/2.23.0", null)]
    [InlineData("Microsoft.ApplicationInsights/2.22.0", null)]
    [InlineData("Autofac.Extensions.DependencyInjection/8.0.0", "crash")]
    [InlineData("Autofac.Extensions.DependencyInjection/9.0.0", null)]
    [InlineData(Resilience + "/8.10.0", "to 9.2.0")]
    public async Task A_package_that_comes_indirectly_can_block_the_edit(string indirect, string? reason)
    {
        using var folder = Create(Clients, Reference("Platform", "1.0.0"))
            .Add(AssetsPath, CreateAssets("Platform/1.0.0", indirect));

        await AssertOutcomeAsync(folder, "SPOF3001", reason);
    }

    [Theory]
    [InlineData("Microsoft.Extensions.Resilience", "8.10.0", "to 9.2.0")]
    [InlineData("Polly.Extensions", "8.3.0", "to 8.4.2")]
    [InlineData("Polly.Extensions", "8.*", null)]
    [InlineData("Microsoft.Extensions.Http", "$(Libraries)", "to 8.0.1")]
    [InlineData("Microsoft.Extensions.Http", "[8.0.0, 9.0.0)", "to 8.0.1")]
    [InlineData("Microsoft.Extensions.Http", "$(Undefined)", "may need a later version")]
    [InlineData("Microsoft.Extensions.Options", "8.0.2", null)]
    public async Task No_reference_is_downgraded(string id, string version, string? reason)
    {
        using var folder = Create(Clients, Reference(id, version))
            .Add("Directory.Build.props", CreateProps("<Libraries>8.0.0</Libraries>"));

        await AssertOutcomeAsync(folder, "SPOF3001", reason);
    }

    [Theory]
    [InlineData("<ProjectReference Include='../Web/Web.csproj' />", "in Tests to 8.0.1")]
    [InlineData("", null)]
    public async Task A_test_project_that_references_the_edited_one_counts(string reference, string? reason)
    {
        var items = reference + Reference("xunit", "2.9.0") + Reference("Microsoft.Extensions.Http", "8.0.0");
        using var folder = Create(Clients).Add("Tests/Tests.csproj", CreateProject(items).Replace("Sdk.Web", "Sdk"));

        await AssertOutcomeAsync(folder, "SPOF3001", reason);
    }

    [Theory]
    [InlineData("[8.0.0, 8.4.0)", "Update Platform first")]
    [InlineData("[8.3.0]", "Update Platform first")]
    [InlineData("[8.0.0, 9.0.0)", null)]
    public async Task The_range_of_another_package_must_allow_each_new_version(string range, string? reason)
    {
        var assets = CreateAssets("Platform/1.0.0", "Polly.RateLimiting/8.3.0", range);
        using var folder = Create(Clients, Reference("Platform", "1.0.0")).Add(AssetsPath, assets);

        await AssertOutcomeAsync(folder, "SPOF3001", reason);
    }

    [Theory]
    [InlineData("Platform", null, "dependencies of Platform are not known")]
    [InlineData("Platform", "1.0.0", "dependencies of Platform are not known")]
    [InlineData("Platform", "2.0.0", null)]
    [InlineData("AutoMapper", null, null)]
    public async Task A_package_that_is_not_restored_makes_the_edit_unsafe(string id, string? restored, string? reason)
    {
        using var folder = Create(Clients, Reference(id, "2.0.0"))
            .Add(AssetsPath, restored is null ? "{}" : CreateAssets($"{id}/{restored}", "Other/1.0.0"));

        await AssertOutcomeAsync(folder, "SPOF3001", reason);
    }

    [Theory]
    [InlineData("Web/packages.lock.json", "", "packages.lock.json")]
    [InlineData("Web/packages.Web.lock.json", "", "packages.Web.lock.json")]
    [InlineData("locks/web.json", "<NuGetLockFilePath>../locks/web.json</NuGetLockFilePath>", "web.json")]
    [InlineData("Other/packages.lock.json", "", null)]
    public async Task A_lock_file_makes_the_edit_unsafe(string path, string property, string? reason)
    {
        using var folder = Create(Clients).Add(path, "{}").Add("Directory.Build.props", CreateProps(property));

        await AssertOutcomeAsync(folder, "SPOF3001", reason);
    }

    [Theory]
    [InlineData(Central + Pinning, "Polly.Extensions", "8.3.0", "to 8.4.2")]
    [InlineData(Central, "Polly.Extensions", "8.3.0", null)]
    [InlineData(Central, Resilience, "8.10.0", "to 9.2.0")]
    [InlineData("", Resilience, "8.10.0", null)]
    public async Task A_central_version_counts_where_NuGet_applies_it(
        string properties,
        string id,
        string version,
        string? reason
    )
    {
        using var folder = Create(Clients)
            .Add("Directory.Build.props", CreateProps(properties))
            .Add(
                "Directory.Packages.props",
                $"<Project><ItemGroup><PackageVersion Include='{id}' Version='{version}' /></ItemGroup></Project>"
            );

        await AssertOutcomeAsync(folder, "SPOF3001", reason);
    }

    [Theory]
    [InlineData(AssetsPath)]
    [InlineData("Web/packages.lock.json")]
    public async Task The_package_for_keys_has_the_major_version_of_an_indirect_EF_Core(string path)
    {
        const string Locked =
            """{ "dependencies": { "net11.0": { "Microsoft.EntityFrameworkCore": { "resolved": "10.0.14" } } } }""";
        var restore = path == AssetsPath ? CreateAssets($"{Aspire}/13.6.5", "Microsoft.EntityFrameworkCore/10.0.14") : Locked;
        using var folder = Create(Database, Reference(Aspire, "13.6.5"), "net11.0").Add(path, restore);

        var fix = Assert.Single(await folder.WriteAsync("SPOF4004", "--notes", "--unsafe"))!;

        Assert.Contains("DataProtection.EntityFrameworkCore\" Version=\"10.0.14\"", folder.Read(ProjectPath));
        Assert.Contains("while the database is down", $"{fix["cautions"]}");
    }

    [Fact]
    public async Task The_package_for_keys_is_not_guessed_if_the_version_of_EF_Core_is_unknown()
    {
        using var folder = Create(Database, Reference(Aspire, "13.6.5"), "net11.0");

        await folder.AssertBlockedAsync("dotnet restore", "SPOF4004", "--notes", "--unsafe");
    }

    [Theory]
    [InlineData("Polly", "7.2.4", true)]
    [InlineData("Microsoft.Extensions.Http.Polly", "8.0.0", true)]
    [InlineData("Polly", "8.6.0", false)]
    public async Task Polly_8_is_added_beside_an_earlier_version_that_is_not_restored(string id, string version, bool isAdded)
    {
        using var folder = Create(Database, Reference(Provider, "8.0.0") + Reference(id, version));

        await folder.WriteAsync("SPOF2003");

        Assert.Contains("AddInterceptors", folder.Read("Web/Program.cs"));
        Assert.Equal(isAdded, folder.Read(ProjectPath).Contains("Polly.Core", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_new_reference_keeps_the_version_that_another_package_needs()
    {
        using var folder = Create(Database, Reference(Provider, "8.0.0") + Reference("Platform", "1.0.0"))
            .Add(AssetsPath, CreateAssets("Platform/1.0.0", "Polly.Core/8.6.5"));

        await folder.WriteAsync("SPOF2003");

        Assert.Contains("Polly.Core\" Version=\"8.6.5\"", folder.Read(ProjectPath));
    }

    /// <summary>Checks that nothing is written for a reason, or, without one, that the package is added.</summary>
    private static async Task AssertOutcomeAsync(FixFolder folder, string rule, string? reason)
    {
        if (reason is not null)
        {
            await folder.AssertBlockedAsync(reason, rule);
            return;
        }

        await folder.WriteAsync(rule);
        Assert.Contains(Resilience, folder.Read(ProjectPath));
    }

    private static FixFolder Create(string program, string items = "", string framework = "net8.0") =>
        new((ProjectPath, CreateProject(items, framework)), ("Web/Program.cs", program));

    private static string Reference(string id, string version) => $"<PackageReference Include='{id}' Version='{version}' />";

    private static string CreateProps(string properties) => $"<Project><PropertyGroup>{properties}</PropertyGroup></Project>";

    private static string CreateProject(string items, string framework = "net8.0") =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>{framework}</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup>{items}</ItemGroup>
            </Project>
            """;

    /// <summary>Returns an assets file with a package and its dependency, each as <c>id/version</c>, but without their files.</summary>
    private static string CreateAssets(string package, string dependency, string? range = null)
    {
        var parts = dependency.Split('/');
        var target = new JsonObject
        {
            [package] = new JsonObject { ["dependencies"] = new JsonObject { [parts[0]] = range ?? parts[1] } },
            [dependency] = new JsonObject(),
        };
        return $"{new JsonObject { ["targets"] = new JsonObject { ["net8.0"] = target } }}";
    }
}
