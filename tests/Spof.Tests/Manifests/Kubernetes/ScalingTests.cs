using Spof.Model;

namespace Spof.Manifests.Tests.Kubernetes;

public sealed class ScalingTests
{
    private static string CreateAutoscaler(
        string spec,
        string version = "autoscaling/v2",
        string kind = "HorizontalPodAutoscaler"
    ) =>
        $"""
            apiVersion: {version}
            kind: {kind}
            metadata: {"{"} name: orders, namespace: shop {"}"}
            spec:
              scaleTargetRef: {"{"} kind: Deployment, name: orders {"}"}
            {spec}
            """;

    [Theory]
    [InlineData("autoscaling/v1")]
    [InlineData("autoscaling/v2")]
    public void The_range_of_an_autoscaler_overrides_the_replica_count(string version)
    {
        var workload = KubernetesText.ReadWorkload(
            KubernetesText.CreateDeployment(),
            CreateAutoscaler("  minReplicas: 3\n  maxReplicas: 10", version)
        );

        Assert.Equal((3, 10), (workload.Instances.Min, workload.Instances.Max));
        Assert.Equal(("1.yaml", 6), (workload.InstancesAt.At.Path, workload.InstancesAt.At.Line));
        Assert.NotNull(workload.Instances.Reason);
    }

    [Fact]
    public void An_object_defined_with_both_one_and_several_instances_has_no_lower_bound()
    {
        var workload = KubernetesText.ReadWorkload(
            KubernetesText.CreateDeployment(spec: "  replicas: 1"),
            KubernetesText.CreateDeployment(spec: "  replicas: 3"),
            KubernetesText.CreateDeployment(spec: "  replicas: 3")
        );

        Assert.Equal(
            new Count(null, 3, "defined 3 times: 0.yaml:7 sets 1, 1.yaml:7 sets 3, 2.yaml:7 sets 3"),
            workload.Instances
        );
    }

    [Fact]
    public void MinReplicas_defaults_to_one() =>
        Assert.Equal(
            1,
            KubernetesText
                .ReadWorkload(KubernetesText.CreateDeployment(spec: "  replicas: 4"), CreateAutoscaler("  maxReplicas: 10"))
                .Instances.Min
        );

    [Fact]
    public void Equal_bounds_give_an_exact_count() =>
        Assert.Equal(
            Count.FromExact(3),
            KubernetesText
                .ReadWorkload(KubernetesText.CreateDeployment(), CreateAutoscaler("  minReplicas: 3\n  maxReplicas: 3"))
                .Instances
        );

    [Fact]
    public void A_KEDA_object_that_scales_to_zero_is_analyzed_with_one_instance()
    {
        var workload = KubernetesText.ReadWorkload(
            KubernetesText.CreateDeployment(),
            CreateAutoscaler("  minReplicaCount: 0\n  maxReplicaCount: 8", "keda.sh/v1alpha1", "ScaledObject")
        );

        Assert.Equal((1, 8), (workload.Instances.Min, workload.Instances.Max));
    }

    [Fact]
    public void An_autoscaler_for_another_object_has_no_effect_and_is_reported()
    {
        var model = KubernetesText.ReadAll(KubernetesText.CreateDeployment(name: "order"), CreateAutoscaler("  maxReplicas: 10"));

        Assert.Equal(Count.FromExact(2), model.Targets[0].Workloads[0].Instances);
        Assert.Contains("'orders', which no manifest declares", Assert.Single(model.Gaps).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("  minAvailable: 1", "minAvailable: 1")]
    [InlineData("  maxUnavailable: 25%", "maxUnavailable: 25%")]
    public void A_disruption_budget_that_selects_the_pods_is_recorded(string spec, string expected) =>
        Assert.Equal(
            expected,
            KubernetesText
                .ReadWorkload(KubernetesText.CreateDeployment(), CreateDisruptionBudget("orders", spec))
                .DisruptionBudget?.At.Text
        );

    [Fact]
    public void A_disruption_budget_for_other_pods_is_ignored() =>
        Assert.Null(
            KubernetesText
                .ReadWorkload(KubernetesText.CreateDeployment(), CreateDisruptionBudget("order", "  minAvailable: 1"))
                .DisruptionBudget
        );

    [Theory]
    [InlineData("{ matchExpressions: [ { key: app, operator: Exists } ] }", true)]
    [InlineData("{ }", true)]
    [InlineData("{ matchLabels: { app: orders, tier: web } }", false)]
    public void A_disruption_budget_can_select_by_expressions_or_select_all_pods(string selector, bool isFound) =>
        Assert.Equal(
            isFound,
            KubernetesText
                .ReadWorkload(
                    KubernetesText.CreateDeployment(),
                    CreateDisruptionBudget("orders", "  minAvailable: 1")
                        .Replace("{ matchLabels: { app: orders } }", selector, StringComparison.Ordinal)
                )
                .DisruptionBudget
                is not null
        );

    private static string CreateDisruptionBudget(string app, string spec) =>
        $"""
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {"{"} name: b, namespace: shop {"}"}
            spec:
              selector: {"{"} matchLabels: {"{"} app: {app} {"}"} {"}"}
            {spec}
            """;
}
