using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Tests that a web program is analyzed even if the files do not show how it runs or how users reach it.</summary>
public sealed class UnexposedProgramTests
{
    private static readonly CodeProject Orders = TestModels.CreateProject("Orders") with
    {
        Entries = [new(EntryKind.Route, "GET /orders", [], null, [])],
    };

    [Theory]
    [InlineData("docs", new[] { "docs", "orders" })]
    [InlineData("orders", new[] { "orders" })]
    public void Roots_are_entry_points_unless_a_web_program_is_exposed(string exposed, string[] expected)
    {
        WorkloadDeclaration[] workloads = [TestModels.CreateWorkload("orders"), TestModels.CreateWorkload("docs")];
        var id = workloads.Single(w => w.Name == exposed).Id;
        var exposure = new ExposureDeclaration(id, ExposureKind.LoadBalancer, id, null, TestModels.CreateEvidence());

        var target = TestModels.Link(TestModels.CreateCluster(workloads) with { Exposures = [exposure] }, Orders);

        Assert.Equal(expected, target.EntryPoints.Select(e => e.Name).Order());
    }

    [Theory]
    [InlineData("billing", new[] { TargetKind.Kubernetes, TargetKind.Code })]
    [InlineData("orders", new[] { TargetKind.Kubernetes })]
    public void The_code_is_a_target_of_its_own_if_the_deployment_runs_no_program(string workload, TargetKind[] expected)
    {
        var system = Linker.Link(
            new CodeModel { Projects = [Orders] },
            new ManifestModel { Targets = [TestModels.CreateCluster([TestModels.CreateWorkload(workload)])] },
            new LinkOptions { SystemName = "shop" }
        );

        Assert.Equal(expected, system.AnalyzedTargets.Select(t => t.Kind));
    }

    [Fact]
    public void A_front_end_with_a_similar_name_does_not_run_the_program_of_its_API()
    {
        var api = TestModels.CreateContainer("api", "acme/shop-api", ("ASPNETCORE_ENVIRONMENT", "Production"));
        WorkloadDeclaration[] workloads =
        [
            TestModels.CreateWorkload("shop-api", containers: api),
            TestModels.CreateWorkload("shop-web"),
        ];

        var target = TestModels.Link(TestModels.CreateCluster(workloads), TestModels.CreateProject("Acme.Shop.Service"));

        Assert.Equal("shop-api", Assert.Single(target.Components, c => !c.Projects.IsEmpty).Name);
    }
}
