using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Tests which Compose projects are analyzed as production.</summary>
public sealed class LocalComposeTests
{
    [Theory]
    [InlineData("localstack/localstack", "Production", false, false)]
    [InlineData("postgres:17", "Development", true, false)]
    [InlineData("postgres:17", "Development", false, true)]
    [InlineData("postgres:17", "Production", true, true)]
    public void A_project_with_an_emulator_or_in_Development_beside_a_release_is_not_analyzed(
        string storeImage,
        string environment,
        bool isReleased,
        bool isAnalyzed
    )
    {
        var container = TestModels.CreateContainer("orders", "acme/orders", ("ASPNETCORE_ENVIRONMENT", environment));

        Assert.Equal(isAnalyzed, IsAnalyzed(TestModels.CreateWorkload("orders", containers: container), storeImage, isReleased));
    }

    [Theory]
    [InlineData(SelfHealingPolicy.None, false)]
    [InlineData(SelfHealingPolicy.OnExit, true)]
    public void A_project_that_builds_a_released_program_is_analyzed_only_if_it_restarts_it(
        SelfHealingPolicy repair,
        bool isAnalyzed
    )
    {
        var build = new BuildDeclaration(".", "Dockerfile", "Orders", [], TestModels.CreateEvidence(), null);
        var container = TestModels.CreateContainer("orders", image: null) with { Build = build };
        var orders = TestModels.CreateWorkload("orders", containers: container) with { Repair = repair };

        Assert.Equal(isAnalyzed, IsAnalyzed(orders, "postgres:17", isReleased: true));
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public void A_project_that_a_pipeline_starts_is_analyzed_next_to_a_cluster(bool isStarted, int targetCount)
    {
        var cluster = TestModels.CreateCluster([
            TestModels.CreateWorkload("desk", containers: TestModels.CreateContainer("desk", "acme/desk")),
        ]);
        var till = TestModels.CreateWorkload("till", containers: TestModels.CreateContainer("till", "acme/till"));
        var compose = TestModels.CreateCluster([till]) with
        {
            Id = "compose:till",
            Kind = TargetKind.Compose,
            Sources = ["compose.yml"],
        };

        var job = new DeployJob(new("release.yml", 1), DeployJobRole.Production) { Files = ["compose.yml"] };

        var system = Linker.Link(
            new CodeModel(),
            new ManifestModel { Targets = [cluster, compose], Jobs = isStarted ? [job] : [] },
            new LinkOptions { SystemName = "shop" }
        );

        Assert.Equal(targetCount, system.AnalyzedTargets.Count());
    }

    private static bool IsAnalyzed(WorkloadDeclaration program, string storeImage, bool isReleased)
    {
        var store = TestModels.CreateWorkload("store", containers: TestModels.CreateContainer("store", storeImage));
        var compose = TestModels.CreateCluster([program, store]) with { Id = "compose:shop", Kind = TargetKind.Compose };
        var release = new DeployJob(new("release.yml", 1), DeployJobRole.Unnamed) { IsRelease = true };
        var system = Linker.Link(
            new CodeModel { Projects = [TestModels.CreateProject("Orders")] },
            new ManifestModel { Targets = [compose], Jobs = isReleased ? [release] : [] },
            new LinkOptions { SystemName = "shop" }
        );

        return Assert.Single(system.AnalyzedTargets).Kind == TargetKind.Compose;
    }
}
