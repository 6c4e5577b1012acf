using Spof.Analysis.Findings;
using Spof.Model;
using Spof.Tool.Scanning;
using Spof.Tool.Tests.Fixing;

namespace Spof.Tool.Tests.Proving;

/// <summary>Tests that the scan of one instance has the records that predict how a second one fails.</summary>
public sealed class InstancePredictionTests
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
          <ItemGroup>
            <PackageReference Include="Npgsql.EntityFrameworkCore.PostgreSQL" Version="10.0.0" />
            <PackageReference Include="Microsoft.AspNetCore.DataProtection.StackExchangeRedis" Version="10.0.0" />
            <Using Include="Microsoft.EntityFrameworkCore" /><Using Include="Microsoft.AspNetCore.DataProtection" />
          </ItemGroup>
        </Project>
        """;

    private const string Program = """
        var setup = WebApplication.CreateBuilder(args);
        setup.Services.AddDbContext<Posts>(options => options.UseNpgsql(setup.Configuration["Posts"]));
        await setup.Build().UpgradeAsync();

        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddAuthentication().AddCookie();
        if (builder.Configuration["Redis"] is { Length: > 0 } redis)
            builder.Services.AddDataProtection().PersistKeysToStackExchangeRedis(StackExchange.Redis.ConnectionMultiplexer.Connect(redis));
        else
            builder.Services.AddDataProtection().PersistKeysToFileSystem(new(Path.Combine(builder.Environment.ContentRootPath, "keys")));
        var app = builder.Build();
        app.MapGet("/drafts", () => 1).RequireAuthorization();
        app.Run();

        public class Posts(DbContextOptions<Posts> options) : DbContext(options);

        public static class Setup
        {
            public static async Task UpgradeAsync(this WebApplication app)
            {
                var database = app.Services.CreateScope().ServiceProvider.GetRequiredService<Posts>().Database;
                if (database.GetPendingMigrations().Any()) await database.MigrateAsync();
            }
        }
        """;

    [Theory]
    [InlineData("src/Directory.Build.props", true)]
    [InlineData("tools/Directory.Build.props", false)]
    public async Task A_passed_run_expires_with_a_build_file_above_its_project(string path, bool expires)
    {
        using var folder = new FixFolder().AddStatelessProgram("src/");
        var request = new ScanRequest
        {
            Folder = folder.Root,
            Root = folder.Root,
            Settings = SpofSettings.Default,
        };
        var system = await ScanPipeline.LinkAllProgramsAsync(
            request,
            new(),
            progress: null,
            TestContext.Current.CancellationToken
        );
        var before = Hash();

        folder.Add(path, "<Project />");

        Assert.Equal(expires, Hash() != before);

        string Hash() =>
            Spof.Proving.Observations.InstanceRunFile.ComputeFingerprint(system, system.Projects[0].Id, new(folder.Root));
    }

    [Theory]
    [InlineData("SPOF4013")]
    [InlineData("SPOF4004")]
    public async Task A_migration_in_a_host_of_its_own_and_keys_in_a_folder_are_predicted(string ruleId)
    {
        using var folder = new FixFolder(
            ("Web/Web.csproj", Project),
            ("Web/Program.cs", Program),
            ("web.yaml", FixFolder.Deployment),
            ("service.yaml", FixFolder.Service)
        );
        var request = new ScanRequest
        {
            Folder = folder.Root,
            Root = folder.Root,
            Settings = SpofSettings.Default,
        };

        var system = await ScanPipeline.LinkAllProgramsAsync(
            request,
            new(),
            progress: null,
            TestContext.Current.CancellationToken
        );

        var web = system.AnalyzedTargets.SelectMany(target => target.Components).Single(component => component.Name == "web");
        Assert.Contains(
            ruleId,
            new ScaleOutObstacles(system).Find(web, ObstacleWeight.Tolerated).Select(obstacle => obstacle.RuleId)
        );
    }
}
