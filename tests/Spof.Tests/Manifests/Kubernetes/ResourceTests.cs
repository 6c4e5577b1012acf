using Spof.Model;

namespace Spof.Manifests.Tests.Kubernetes;

/// <summary>Tests container requests and limits, and the utilization target of an autoscaler.</summary>
public sealed class ResourceTests
{
    private static InstanceResources? ReadResources(string resources) =>
        KubernetesText
            .ReadWorkload(KubernetesText.CreateDeployment(container: "        resources: " + resources))
            .Containers[0]
            .Resources;

    private static ScalingDeclaration? ReadScaling(string spec, string kind = "HorizontalPodAutoscaler") =>
        KubernetesText
            .ReadWorkload(
                KubernetesText.CreateDeployment(),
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
        var read = ReadResources("{ requests: { cpu: 250m, memory: 128Mi }, limits: { cpu: '1.5', memory: 1G } }")!;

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
    public void A_limit_without_a_request_is_also_the_request() =>
        Assert.Equal(
            (2m, 2m),
            (ReadResources("{ limits: { cpu: 2 } }")!.CpuRequest, ReadResources("{ limits: { cpu: 2 } }")!.CpuLimit)
        );

    [Theory]
    [InlineData("{ }")]
    [InlineData("{ requests: { cpu: much } }")]
    [InlineData("{ requests: { cpu: -1 } }")]
    [InlineData("{ requests: { cpu: 0 } }")]
    [InlineData("{ requests: { nvidia.com/gpu: 1 } }")]
    public void An_invalid_CPU_or_memory_quantity_counts_as_undeclared(string resources) => Assert.Null(ReadResources(resources));

    [Theory]
    [InlineData("  targetCPUUtilizationPercentage: 50", 0.5)]
    [InlineData(
        "  metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 60 } } }]",
        0.6
    )]
    [InlineData("  metrics: [{ type: Resource, resource: { name: cpu, targetAverageUtilization: 70 } }]", 0.7)]
    [InlineData("  maxReplicas: 5", 0.8)]
    public void The_target_utilization_of_an_autoscaler_is_read(string spec, double expected) =>
        Assert.Equal(expected, (double?)ReadScaling(spec)!.TargetUtilization);

    [Fact]
    public void The_CPU_metric_is_selected_among_several_metrics()
    {
        var scaling = ReadScaling(
            """
              metrics:
              - { type: Pods, pods: { metric: { name: requests }, target: { type: AverageValue, averageValue: 100 } } }
              - { type: ContainerResource, containerResource: { name: cpu, container: main, target: { type: AverageValue, averageValue: 300m } } }
            """
        )!;

        Assert.Equal(
            (null, 0.3m, "main", null),
            (scaling.TargetUtilization, scaling.TargetCores, scaling.Container, scaling.UnknownReason)
        );
    }

    [Theory]
    [InlineData(
        "  metrics: [{ type: Resource, resource: { name: memory, target: { type: Utilization, averageUtilization: 60 } } }]"
    )]
    [InlineData("  metrics: [{ type: External, external: { metric: { name: queue }, target: { type: Value, value: 30 } } }]")]
    public void Other_metrics_do_not_determine_the_load_of_an_instance(string spec) =>
        Assert.Contains("does not scale on CPU", ReadScaling(spec)!.UnknownReason, StringComparison.Ordinal);

    [Fact]
    public void A_KEDA_trigger_on_CPU_is_read_and_one_on_a_queue_is_not()
    {
        Assert.Equal(
            0.6m,
            ReadScaling(
                "  triggers: [{ type: cpu, metricType: Utilization, metadata: { value: '60' } }]",
                "ScaledObject"
            )!.TargetUtilization
        );
        Assert.Contains(
            "does not scale on CPU",
            ReadScaling("  triggers: [{ type: rabbitmq, metadata: { value: '60' } }]", "ScaledObject")!.UnknownReason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void It_is_unknown_which_of_two_definitions_is_deployed()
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
            KubernetesText.ReadWorkload(KubernetesText.CreateDeployment(), Scaler(50), Scaler(90)).Scaling!.UnknownReason,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "defined 2 times",
            KubernetesText
                .ReadWorkload(KubernetesText.CreateDeployment(), KubernetesText.CreateDeployment(), Scaler(50))
                .Scaling!.UnknownReason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_workload_without_an_autoscaler_has_no_target_utilization() =>
        Assert.Null(KubernetesText.ReadWorkload(KubernetesText.CreateDeployment()).Scaling);
}
