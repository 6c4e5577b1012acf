using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Changes;

/// <summary>The gate guards each deployment that may be production, in a checkout with any name.</summary>
public sealed class GuardedDeploymentTests : IDisposable
{
    private const string Compose = """
        services:
          desk: { build: desk, restart: always, ports: ["80:8080"] }
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(Compose, true)]
    [InlineData("""services: { desk: { build: desk, ports: ["80:8080"] } }""", false)]
    [InlineData(
        """services: { desk: { build: desk, restart: always, environment: [ASPNETCORE_ENVIRONMENT=Development] } }""",
        false
    )]
    public async Task A_Compose_project_for_servers_may_be_production_beside_a_cluster(string compose, bool isAsked)
    {
        CreateProgram().Deploy("desk", 2).AddFile("compose.yaml", compose).WriteTo(_folder, "shop");

        var (_, text, _) = await ShopFixture.RunAsync("doctor", _folder["shop"]);

        Assert.Equal(isAsked, text.Contains("Which deployment is production?", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_run_mode_of_an_AppHost_is_not_guarded()
    {
        const string Host = """
            var builder = DistributedApplication.CreateBuilder(args);
            builder.AddProject<Projects.desk>("desk").WithExternalHttpEndpoints().WithReplicas(3);
            builder.Build().Run();
            """;
        const string Project = """
            <Project Sdk="Aspire.AppHost.Sdk/13.0.0"><ItemGroup><ProjectReference Include="../desk/desk.csproj" /></ItemGroup></Project>
            """;
        CreateProgram().AddFile("host/host.csproj", Project).AddFile("host/AppHost.cs", Host).WriteTo(_folder, "shop");
        await ExternalPrograms.CommitAsync(_folder["shop"]);

        Assert.Equal((0, 1), (await CompareAsync("1 : 3"), await CompareAsync("3 : 1")));

        async Task<int> CompareAsync(string counts)
        {
            _folder.WithFile("shop/host/AppHost.cs", Host.Replace("(3)", $"(builder.ExecutionContext.IsRunMode ? {counts})"));
            return (await ShopFixture.RunAsync("scan", _folder["shop"], "--since", "HEAD")).Code;
        }
    }

    [Theory]
    [InlineData("HEAD", "", 1)]
    [InlineData("HEAD", "targets: [k8s]", 0)]
    [InlineData("baseline.json", "", 1)]
    [InlineData("baseline.json", "targets: [k8s]", 0)]
    public async Task A_comparison_guards_all_candidates_until_the_user_selects_one(string since, string settings, int expected)
    {
        var root = _folder["shop"];
        CreateProgram().Deploy("desk", 2).AddFile("compose.yaml", Compose).WriteTo(_folder, "shop");
        await ShopFixture.RunAsync("baseline", "create", root);
        _folder.WithFile("shop/spof.yml", settings);
        await ExternalPrograms.CommitAsync(root);
        var baseline = since == "HEAD" ? since : Path.Join(root, ".spof", since);
        var (unchanged, _, _) = await ShopFixture.RunAsync("scan", root, "--since", baseline);
        _folder.WithFile("shop/compose.yaml", Compose.Replace("restart: always", "restart: 'no'"));

        var (code, _, _) = await ShopFixture.RunAsync("scan", root, "--since", baseline);

        Assert.Equal((0, expected), (unchanged, code));
    }

    [Fact]
    public async Task A_target_and_an_acceptance_keep_matching_in_a_checkout_with_another_name()
    {
        CreateProgram().AddFile("compose.yaml", Compose).WriteTo(_folder, "first");
        var (_, _, error) = await ShopFixture.RunAsync([
            "risk",
            "accept",
            "first",
            _folder["first"],
            "--owner",
            "team",
            "--reason",
            "One server is enough",
            "--until",
            "30d",
        ]);
        CreateProgram()
            .Deploy("desk", 1)
            .AddFile("compose.yaml", Compose)
            .AddFile("spof.yml", "targets: ['compose:first']")
            .WriteTo(_folder, "third");
        Directory.Move(_folder["first"], _folder["second"]);

        var (_, accepted, _) = await ShopFixture.RunAsync("scan", _folder["second"], "--format", "json");
        var (_, selected, _) = await ShopFixture.RunAsync("scan", _folder["third"], "--format", "json");

        Assert.True(accepted.Contains("\"state\": \"accepted\"", StringComparison.Ordinal), error);
        Assert.DoesNotContain("matches no deployment", selected, StringComparison.Ordinal);
        Assert.Contains("compose:first", selected, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kubectl apply -f ops/service.yaml", false)]
    [InlineData("kubectl apply -f ops/service.yaml -f k8s", true)]
    [InlineData("dotnet test", true)]
    public async Task Nothing_takes_the_place_of_an_unread_file_that_a_pipeline_deploys(string command, bool isProduction)
    {
        const string Knative = """
            apiVersion: serving.knative.dev/v1
            kind: Service
            metadata: { name: desk }
            spec: { template: { spec: { containers: [{ image: acme/desk }] } } }
            """;
        var assessment = await CreateProgram()
            .Deploy("desk", 1)
            .AddFile("ops/service.yaml", Knative)
            .AddFile(".github/workflows/release.yml", $"on: push\njobs: {{ release: {{ steps: [{{ run: {command} }}] }} }}")
            .ScanAsync();

        Assert.Equal(isProduction, assessment.System.HasProductionDeployment);
    }

    private static SmallSystem CreateProgram() =>
        new SmallSystem()
            .AddProgram("desk", "", SmallSystemParts.Plain)
            .AddFile("desk/Dockerfile", "FROM mcr.microsoft.com/dotnet/aspnet:10.0\nENTRYPOINT [\"dotnet\", \"desk.dll\"]\n");
}
