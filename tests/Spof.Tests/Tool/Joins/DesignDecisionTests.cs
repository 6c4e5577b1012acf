namespace Spof.Tool.Tests.Joins;

/// <summary>States how the analysis treats situations in which another answer would also be plausible.</summary>
public sealed class DesignDecisionTests
{
    [Fact]
    public async Task Undeclared_platform_components_are_assumptions_and_not_findings()
    {
        var assessment = await new SmallSystem().Deploy("desk", 1).ScanAsync();

        Assert.Contains(assessment.System.Assumptions, assumption =>
            assumption.Statement.StartsWith("Cluster DNS", StringComparison.Ordinal)
        );
        Assert.All(assessment.Findings, finding => Assert.Equal("desk", finding.NodeName));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task An_automatic_restart_is_not_redundancy(int replicas, bool isReported)
    {
        var system = new SmallSystem().Deploy("desk", replicas, pod: "restartPolicy: Always");

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF7001") is not null);
    }

    [Theory]
    [InlineData("overlays/production", true)]
    [InlineData("tests/production", false)]
    [InlineData("examples/production", false)]
    public async Task An_overlay_among_tests_or_examples_does_not_change_the_product(string folder, bool isApplied)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .AddFile("k8s/kustomization.yaml", "resources: [desk.yaml]")
            .AddFile($"{folder}/kustomization.yaml", "resources: [../../k8s]\nreplicas: [{ name: desk, count: 1 }]");

        Assert.Equal(isApplied, await system.GetFindingAsync("SPOF7001") is not null);
    }
}
