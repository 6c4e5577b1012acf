using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>An OpenShift template is analyzed with the parameters that its pipeline passes.</summary>
public sealed class OpenShiftTemplateTests
{
    private const string Template = """
        apiVersion: template.openshift.io/v1
        kind: Template
        metadata: { name: desk }
        parameters:
          - { name: STAGE, required: true }
          - { name: PODS, value: "3" }
        objects:
          - apiVersion: apps/v1
            kind: Deployment
            metadata: { name: "desk-${STAGE}" }
            spec:
              replicas: ${{PODS}}
              template:
                spec: { containers: [{ name: desk, image: acme/desk }] }
        """;

    [Theory]
    [InlineData("oc process -f ops/desk.yaml | oc apply -f -", "desk-stage", 3)]
    [InlineData("oc process -f ops/desk.yaml -p STAGE=eu | oc apply -f -", "desk-eu", 3)]
    [InlineData("oc process -f ops/desk.yaml STAGE=eu PODS=1 | oc apply -f -", "desk-eu", 1)]
    [InlineData("oc process -f ops/desk.yaml --param-file ops/eu.param -p STAGE=us | oc apply -f -", "desk-us", 2)]
    [InlineData("oc new-app --file=ops/desk.yaml --param=PODS=$COUNT", "desk-stage", null)]
    public async Task A_template_has_the_parameters_of_the_step_that_applies_it(string command, string name, int? instances)
    {
        var assessment = await Create(command).AddFile("ops/eu.param", "STAGE=eu\nPODS=2\n").ScanAsync();

        var workload = Assert.Single(GetWorkloads(assessment));
        Assert.Equal((name, instances), (workload.Name, workload.Instances.Min));
    }

    [Fact]
    public async Task A_template_that_nothing_applies_is_a_gap()
    {
        var assessment = await Create("oc process -f ops/desk.yaml").ScanAsync();

        Assert.Empty(GetWorkloads(assessment));
        Assert.Contains(assessment.System.Gaps, gap => gap.Deploys == "OpenShift template");
    }

    [Theory]
    [InlineData("desk-dev", 0)]
    [InlineData("desk", 1)]
    public async Task A_pod_from_a_development_namespace_is_not_production(string podNamespace, int workloadCount)
    {
        var pod = $$"""
            apiVersion: v1
            kind: Pod
            metadata: { name: viewer, namespace: {{podNamespace}} }
            spec: { containers: [{ name: viewer, image: acme/viewer, ports: [{ containerPort: 80 }] }] }
            """;

        var assessment = await Create("dotnet test").AddFile("ops/pod.yaml", pod).ScanAsync();

        Assert.Equal(workloadCount, GetWorkloads(assessment).Count());
    }

    private static SmallSystem Create(string command) =>
        new SmallSystem()
            .AddFile("ops/desk.yaml", Template)
            .AddFile(".github/workflows/release.yml", $"on: push\njobs:\n  release:\n    steps:\n      - run: {command}\n");

    private static IEnumerable<Component> GetWorkloads(Assessment assessment) =>
        assessment.System.AnalyzedTargets.SelectMany(target => target.Components).Where(c => c.Kind == ComponentKind.Workload);
}
