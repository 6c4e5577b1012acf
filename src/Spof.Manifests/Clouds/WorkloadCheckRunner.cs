using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Expressions;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>Runs the catalog checks on Kubernetes and Compose workloads, if the user has enabled them.</summary>
internal static class WorkloadCheckRunner
{
    public static WorkloadDeclaration AddKubernetesChecks(
        WorkloadDeclaration workload,
        YamlNode source,
        YamlNode pod,
        KubernetesObjectSet objects,
        ManifestScanContext scanContext
    )
    {
        if (!scanContext.AreWorkloadChecksEnabled)
        {
            return workload;
        }

        var service = objects.Find("Service", workload.Scope, source.Find("spec", "serviceName")?.Text ?? "");
        return AddChecks(
            "Kubernetes",
            workload,
            source,
            scanContext,
            ("pod", YamlValueConverter.Default.ToValue(pod)),
            ("is_replicated", workload.Instances.Min > 1),
            ("has_budget", workload.DisruptionBudget is not null),
            ("is_scaled", workload.Instances.Max > workload.Instances.Min),
            ("has_headless_service", service?.Spec?["clusterIP"]?.Text == "None")
        );
    }

    public static WorkloadDeclaration AddComposeChecks(
        WorkloadDeclaration workload,
        YamlNode service,
        ManifestScanContext scanContext
    ) =>
        scanContext.AreWorkloadChecksEnabled && workload.Role == WorkloadRole.Service
            ? AddChecks("Compose", workload, service, scanContext, ("restarts", workload.Repair != SelfHealingPolicy.None))
            : workload;

    private static WorkloadDeclaration AddChecks(
        string format,
        WorkloadDeclaration workload,
        YamlNode source,
        ManifestScanContext scanContext,
        params (string, Value)[] facts
    )
    {
        var evaluation = new EvaluationContext(scanContext, new(), format, workload.At.At);
        var properties = ValueOperations.MergeObjects([YamlValueConverter.Default.ToValue(source), Value.CreateMap(facts)]);
        var resource = new CloudResource(
            Key: workload.Id,
            workload.Id,
            Type: format,
            Label: workload.Name,
            workload.At.At,
            properties
        );
        evaluation.RunIsolated(null, () =>
        {
            var catalogResource = new CloudResourceIndex([resource], evaluation).Resources[0];
            var checks = new CloudRedundancy(catalogResource, evaluation.Symbols).FailedChecks;
            workload = workload with
            {
                FailedChecks = [.. checks.Select(check => check with { RuleId = ConceptCheck.WorkloadRuleId })],
            };
        });
        scanContext.AddGaps(evaluation.Gaps);
        return workload;
    }
}
