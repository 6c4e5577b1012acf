using Spof.Model;

namespace Spof.Manifests.Tests.Kubernetes;

/// <summary>What containers request and are held to, and where an autoscaler keeps them.</summary>
public sealed class ResourceTests
{
    private static InstanceResources? Resources(string resources) =>
        KubernetesText
            .ReadWorkload(KubernetesText.Deployment(container: "        resources: " + resources))
            .Containers[0]
            .Resources;

    private static ScalingDeclaration? Scaling(string spec, string kind = "HorizontalPodAutoscaler") =>
        KubernetesText
            .ReadWorkload(
                KubernetesText.Deployment(),
                $"""
                apiVersion: {(kind == "ScaledObject" ? "keda.sh/v1alpha1" : "autoscaling/v2")}
                kind: {kind}
                metadata: {"{"} name: orders, namespace: shop {"}"}
                spec:
                  scaleTargetRef: {"{"} kind: Deployment, name: orders {"}"}
                {spec}
                """
            )
            .Scaling;

    [Fact]
    public void Requests_and_limits_are_read_with_their_lines()
    {
        var read = Resources("{ requests: { cpu: 250m, memory: 128Mi }, limits: { cpu: '1.5', memory: 1G } }")!;

        Assert.Equal(
            (0.25m, 1.5m, 134_217_728m, 1_000_000_000m),
            (read.CpuRequest, read.CpuLimit, read.MemoryRequest, read.MemoryLimit)
        );
        Assert.Equal(
            ["requests.cpu: 250m", "requests.memory: 128Mi", "limits.cpu: 1.5", "limits.memory: 1G"],
            read.Evidence.Select(e => e.Text)
        );
    }

    [Fact]
    public void A_limit_alone_is_the_request_too() =>
        Assert.Equal((2m, 2m), (Resources("{ limits: { cpu: 2 } }")!.CpuRequest, Resources("{ limits: { cpu: 2 } }")!.CpuLimit));

    [Theory]
    [InlineData("{ }")]
    [InlineData("{ requests: { cpu: much } }")]
    [InlineData("{ requests: { cpu: -1 } }")]
    [InlineData("{ requests: { cpu: 0 } }")]
    [InlineData("{ requests: { nvidia.com/gpu: 1 } }")]
    public void What_is_no_amount_of_CPU_or_memory_is_not_declared(string resources) => Assert.Null(Resources(resources));

    [Theory]
    [InlineData("  targetCPUUtilizationPercentage: 50", 0.5)]
    [InlineData(
        "  metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 60 } } }]",
        0.6
    )]
    [InlineData("  metrics: [{ type: Resource, resource: { name: cpu, targetAverageUtilization: 70 } }]", 0.7)]
    [InlineData("  maxReplicas: 5", 0.8)]
    public void The_share_of_the_request_that_an_autoscaler_keeps_is_read(string spec, double expected) =>
        Assert.Equal((decimal)expected, Scaling(spec)!.Utilisation);

    [Fact]
    public void Beside_other_metrics_the_one_about_CPU_is_taken()
    {
        var scaling = Scaling(
            """
              metrics:
              - { type: Pods, pods: { metric: { name: requests }, target: { type: AverageValue, averageValue: 100 } } }
              - { type: ContainerResource, containerResource: { name: cpu, container: main, target: { type: AverageValue, averageValue: 300m } } }
            """
        )!;

        Assert.Equal((null, 0.3m, "main", null), (scaling.Utilisation, scaling.Cores, scaling.Container, scaling.UnknownReason));
    }

    [Theory]
    [InlineData(
        "  metrics: [{ type: Resource, resource: { name: memory, target: { type: Utilization, averageUtilization: 60 } } }]"
    )]
    [InlineData("  metrics: [{ type: External, external: { metric: { name: queue }, target: { type: Value, value: 30 } } }]")]
    public void Another_metric_says_nothing_about_the_load_of_an_instance(string spec) =>
        Assert.Contains("does not scale on CPU", Scaling(spec)!.UnknownReason, StringComparison.Ordinal);

    [Fact]
    public void A_KEDA_trigger_on_CPU_is_read_and_one_on_a_queue_is_not()
    {
        Assert.Equal(
            0.6m,
            Scaling(
                "  triggers: [{ type: cpu, metricType: Utilization, metadata: { value: '60' } }]",
                "ScaledObject"
            )!.Utilisation
        );
        Assert.Contains(
            "does not scale on CPU",
            Scaling("  triggers: [{ type: rabbitmq, metadata: { value: '60' } }]", "ScaledObject")!.UnknownReason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Which_of_two_definitions_is_deployed_is_not_known()
    {
        string Scaler(int target) =>
            $"""
                apiVersion: autoscaling/v1
                kind: HorizontalPodAutoscaler
                metadata: {"{"} name: orders, namespace: shop {"}"}
                spec: {"{"} scaleTargetRef: {"{"} kind: Deployment, name: orders {"}"}, maxReplicas: 5, targetCPUUtilizationPercentage: {target} {"}"}
                """;

        Assert.Contains(
            "defined 2 times",
            KubernetesText.ReadWorkload(KubernetesText.Deployment(), Scaler(50), Scaler(90)).Scaling!.UnknownReason,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "defined 2 times",
            KubernetesText
                .ReadWorkload(KubernetesText.Deployment(), KubernetesText.Deployment(), Scaler(50))
                .Scaling!.UnknownReason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Without_an_autoscaler_there_is_no_target() =>
        Assert.Null(KubernetesText.ReadWorkload(KubernetesText.Deployment()).Scaling);
}
