using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Expressions;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>Runs the catalog checks on Kubernetes and Compose workloads, if the user has enabled them.</summary>
internal static class WorkloadChecks
{
    public static WorkloadDeclaration OfKubernetes(
        WorkloadDeclaration workload,
        YamlNode source,
        YamlNode pod,
        ObjectSet objects,
        ManifestReading reading
    )
    {
        if (!reading.ChecksWorkloads)
        {
            return workload;
        }

        var service = objects.Find("Service", workload.Scope, source.Find("spec", "serviceName")?.Text ?? "");
        return Check(
            "Kubernetes",
            workload,
            source,
            reading,
            ("pod", YamlConversion.Plain.ToValue(pod)),
            ("is_replicated", workload.Instances.Min > 1),
            ("has_budget", workload.DisruptionBudget is not null),
            ("is_scaled", workload.Instances.Max > workload.Instances.Min),
            ("has_headless_service", service?.Spec?["clusterIP"]?.Text == "None")
        );
    }

    public static WorkloadDeclaration OfCompose(WorkloadDeclaration workload, YamlNode service, ManifestReading reading) =>
        reading.ChecksWorkloads && workload.Role == WorkloadRole.Service
            ? Check("Compose", workload, service, reading, ("restarts", workload.Repair != SelfRepair.None))
            : workload;

    private static WorkloadDeclaration Check(
        string format,
        WorkloadDeclaration workload,
        YamlNode source,
        ManifestReading reading,
        params (string, Value)[] facts
    )
    {
        var evaluation = new Evaluation(reading, new(), format, workload.At.At);
        var resource = new CloudResource(
            workload.Id,
            workload.Id,
            format,
            workload.Name,
            workload.At.At,
            Operands.Merge([YamlConversion.Plain.ToValue(source), Value.MapOf(facts)])
        );
        evaluation.Try(null, () =>
        {
            var catalogResource = new ResourceIndex([resource], evaluation).All[0];
            var checks = new CloudRedundancy(catalogResource, evaluation.Symbols).Checks;
            workload = workload with { Checks = [.. checks.Select(check => check with { RuleId = ConceptCheck.WorkloadRule })] };
        });
        reading.AddGaps(evaluation.Gaps);
        return workload;
    }
}
