using Spof.Model;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Clouds;

public sealed class AspireIntegrationTests
{
    private const string Desk = """b.AddProject<Projects.desk>("desk").WithExternalHttpEndpoints()""";

    private static SmallSystem CreateSystem(string host, string setup = "") =>
        new SmallSystem()
            .AddFile("Host/Host.csproj", """<Project Sdk="Aspire.AppHost.Sdk/17.0.2" />""")
            .AddFile("Host/AppHost.cs", "var b = DistributedApplication.CreateBuilder(args);\n" + host)
            .AddProgram("desk", setup, """app.MapGet("/", () => "open");""");

    [Theory]
    [InlineData("", false)]
    [InlineData(".AsExpress()", true)]
    public async Task Container_Apps_Express_does_not_share_the_keys(string express, bool isReported)
    {
        var system = CreateSystem(
            $"""b.AddAzureContainerAppEnvironment("apps"){express}; {Desk}.WithReplicas(2);""",
            "builder.Services.AddAuthentication().AddCookie();"
        );

        Assert.Equal(isReported, (await system.GetFindingAsync("SPOF4004"))?.Level >= FindingLevel.Warning);
    }

    [Theory]
    [InlineData("", "", false)]
    [InlineData(".AsExpress()", "", true)]
    [InlineData(".AsExpress()", ".WithReplicas(1)", false)]
    public async Task Container_Apps_Express_scales_to_zero_by_default(string express, string replicas, bool scalesToZero)
    {
        var system = CreateSystem(
                $"""b.AddAzureContainerAppEnvironment("apps"){express}; {Desk}{replicas};""",
                "builder.Services.AddHostedService<Sweeper>();"
            )
            .AddFile(
                "desk/Sweeper.cs",
                "class Sweeper : BackgroundService { protected override async Task ExecuteAsync(CancellationToken t) { while (true) await Task.Delay(9000, t); } }"
            );

        var scan = await system.ScanAsync();

        Assert.Equal(scalesToZero, scan.Findings.Any(f => f.Message.Contains("scales to zero", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_Functions_app_is_a_container_with_host_storage()
    {
        var scan = await CreateSystem(
                $"""b.AddAzureContainerAppEnvironment("apps"); {Desk}; b.AddAzureFunctionsApp("resize", "../resize", Language.TypeScript);"""
            )
            .ScanAsync();

        var target = scan.System.Targets[0];
        Assert.DoesNotContain(scan.System.Gaps, gap => gap.Kind != GapKind.Note);
        Assert.Contains(target.Dependencies, d => d.From == "aspire:resize" && d.Targets.Contains("aspire:funcstorage"));
    }

    [Theory]
    [InlineData("Development", 1)]
    [InlineData("Production", null)]
    public async Task A_MongoDB_replica_set_has_its_members_and_runs_only_locally(string environment, int? instances)
    {
        var system = CreateSystem(
            $"""
            var set = b.AddMongoDBReplicaSet("set");
            foreach (var name in new[] {"{ \"m1\", \"m2\", \"m3\" }"}) set.WithMember(b.AddMongoDB(name));
            {Desk}.WithReference(set);
            """
        );

        var scan = await system.ScanAsync(new() { Environment = environment });

        var target = scan.System.Targets[0];
        Assert.DoesNotContain(scan.System.Gaps, gap => gap.Kind != GapKind.Note);
        Assert.Equal(instances, target.Components.Single(component => component.Name == "m1").Instances.Min);
        Assert.Contains(target.Dependencies, dependency => dependency is { Targets.Length: 3, Needed: 2 });
    }
}
