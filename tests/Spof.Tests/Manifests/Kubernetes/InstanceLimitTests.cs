using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Kubernetes;

/// <summary>Tests the settings that change the number of instances in an update, a sync or at scale zero.</summary>
public sealed class InstanceLimitTests
{
    private const string Autoscaler = """
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: orders, namespace: shop }
        spec: { scaleTargetRef: { kind: Deployment, name: orders }, minReplicas: 4, maxReplicas: 8 }
        """;

    private const string ArgoCd =
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: { name: shop }\nspec:\n  source: { path: app }\n";
    private const string SelfHeal = "  syncPolicy: { automated: { selfHeal: true } }\n";
    private const string Ignore = "  ignoreDifferences: [{ kind: Deployment, jsonPointers: [/spec/replicas] }]\n";
    private const string Flux =
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: { name: shop }\nspec: { path: ./app }";

    private static WorkloadDeclaration ReadWorkload(params (string Path, string Text)[] files)
    {
        using var tree = new TempTree(files);
        return tree.Read().Targets.SelectMany(target => target.Workloads).First();
    }

    [Theory]
    [InlineData(ArgoCd + SelfHeal, 2, "warning")]
    [InlineData(Flux, 2, "warning")]
    [InlineData(ArgoCd, 4, "note")]
    [InlineData(ArgoCd + SelfHeal + Ignore, 4, "note")]
    [InlineData(ArgoCd + SelfHeal + "  ignoreDifferences: [{ kind: StatefulSet, jsonPointers: [/spec/replicas] }]", 2, "warning")]
    [InlineData(ArgoCd + Ignore + "  syncPolicy: { syncOptions: [RespectIgnoreDifferences=true] }", 4, null)]
    public void A_controller_that_corrects_drift_lowers_the_autoscaled_count(string controller, int minimum, string? severity)
    {
        var workload = ReadWorkload(
            ("gitops/shop.yaml", controller),
            ("app/orders.yaml", KubernetesText.CreateDeployment()),
            ("app/hpa.yaml", Autoscaler)
        );

        Assert.Equal(minimum, workload.Instances.Min);
        var resets = workload.Defects.Where(d => d.Kind == DefectKind.CountReset);
        Assert.Equal(severity, resets.Select(d => d.Mitigation is null ? "warning" : "note").SingleOrDefault());
    }

    [Theory]
    [InlineData("  replicas: 1", 1)]
    [InlineData("  replicas: 8", 0)]
    [InlineData("", 0)]
    public void A_declared_count_below_the_maximum_overrides_the_autoscaler(string spec, int defects) =>
        Assert.Equal(
            defects,
            KubernetesText
                .ReadWorkload(KubernetesText.CreateDeployment(spec: spec), Autoscaler)
                .Defects.Count(d => d.Kind == DefectKind.CountReset)
        );

    [Theory]
    [InlineData(3, "{}", 1, 0)]
    [InlineData(4, "{}", 1, 1)]
    [InlineData(6, "{ maxSurge: 50%, maxUnavailable: 0 }", 3, 0)]
    [InlineData(3, "{ maxSurge: 0 }", 0, 1)]
    public void The_surge_is_rounded_up_and_the_unavailable_instances_down(
        int replicas,
        string limits,
        int surge,
        int unavailable
    )
    {
        var deployment = KubernetesText.CreateDeployment(
            spec: $"  replicas: {replicas}\n  strategy: {{ rollingUpdate: {limits} }}"
        );

        Assert.Equal(new RolloutLimits(surge, unavailable), KubernetesText.ReadWorkload(deployment).Rollout);
    }

    [Theory]
    [InlineData("triggers: [{ type: rabbitmq }]", true)]
    [InlineData("minReplicaCount: 1, triggers: [{ type: rabbitmq }]", false)]
    [InlineData("triggers: [{ type: rabbitmq }, { type: prometheus }]", false)]
    [InlineData("triggers: [{ type: cpu }]", false)]
    public void Only_messages_start_a_workload_that_KEDA_scales_on_a_queue(string spec, bool scalesToZero)
    {
        var scaler =
            $"apiVersion: keda.sh/v1alpha1\nkind: ScaledObject\nmetadata: {{ name: s, namespace: shop }}\nspec: {{ scaleTargetRef: {{ name: orders }}, {spec} }}";

        Assert.Equal(
            scalesToZero,
            KubernetesText.ReadWorkload(KubernetesText.CreateDeployment(), scaler).ScaleToZero is not null
        );
    }

    [Theory]
    [InlineData("", UpdateStyle.Unknown, 2)]
    [InlineData("DeploymentConfiguration: { MinimumHealthyPercent: 0, MaximumPercent: 100 }", UpdateStyle.AllAtOnce, 0)]
    [InlineData("DeploymentConfiguration: { MinimumHealthyPercent: 75, MaximumPercent: 125 }", UpdateStyle.Unknown, 0)]
    [InlineData(
        "DeploymentConfiguration: { MinimumHealthyPercent: 0 }, DeploymentController: { Type: CODE_DEPLOY }",
        UpdateStyle.Unknown,
        null
    )]
    public void The_percentages_of_an_ECS_service_limit_its_update(string properties, UpdateStyle style, int? surge)
    {
        var workload = ReadWorkload(
            (
                "stack.yaml",
                $"AWSTemplateFormatVersion: '2010-09-09'\nResources:\n  Orders:\n    Type: AWS::ECS::Service\n    Properties: {{ DesiredCount: 2, {properties} }}"
            )
        );

        Assert.Equal((style, surge), (workload.Update, workload.Rollout?.MaxSurge));
    }

    [Theory]
    [InlineData("", "", WakeUpTrigger.None)]
    [InlineData("", "rules: [{ name: 'web', http: {} }]", WakeUpTrigger.None)]
    [InlineData("ingress: { external: true }", "minReplicas: 0", WakeUpTrigger.Requests)]
    [InlineData("", "minReplicas: 1", null)]
    [InlineData("", "rules: [{ name: 'queue', custom: { type: 'azure-servicebus' } }]", null)]
    [InlineData("", "minReplicas: minimum", null)]
    [InlineData("", "rules: rules", null)]
    public void A_container_app_at_zero_needs_ingress_or_a_rule_to_start(
        string configuration,
        string scale,
        WakeUpTrigger? trigger
    )
    {
        var template = $$"""
            param minimum int
            param rules array
            resource app 'Microsoft.App/containerApps@2024-03-01' = {
              name: 'mail'
              properties: {
                configuration: { {{configuration}} }
                template: { containers: [{ name: 'mail', image: 'shop/mail' }], scale: { {{scale}} } }
              }
            }
            """;

        Assert.Equal(trigger, ReadWorkload(("main.bicep", template)).ScaleToZero?.Trigger);
    }
}
