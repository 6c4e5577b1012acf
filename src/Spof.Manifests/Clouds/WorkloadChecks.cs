using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Expressions;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>The checks of the catalogue for workloads of Kubernetes and Compose, where the user asks for them.</summary>
internal static class WorkloadChecks
{
    public static WorkloadDeclaration OfKubernetes(
        WorkloadDeclaration workload,
        YamlNode source,
        YamlNode pod,
        ObjectSet objects,
        ManifestReading reading
    ) =>
        !reading.ChecksWorkloads
            ? workload
            : Check(
                "Kubernetes",
                workload,
                source,
                reading,
                ("pod", YamlConversion.Plain.ToValue(pod)),
                ("is_replicated", workload.Instances.Min > 1),
                ("has_budget", workload.DisruptionBudget is not null),
                ("is_scaled", workload.Instances.Max > workload.Instances.Min),
                (
                    "has_headless_service",
                    objects
                        .Find("Service", workload.Scope, source.Find("spec", "serviceName")?.Text ?? "")
                        ?.Spec?["clusterIP"]?.Text == "None"
                )
            );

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
            workload = workload with
            {
                Checks =
                [
                    .. new CloudRedundancy(new ResourceIndex([resource], evaluation).All[0], evaluation.Symbols).Checks.Select(
                        check => check with { RuleId = ConceptCheck.WorkloadRule }
                    ),
                ],
            }
        );
        reading.AddGaps(evaluation.Gaps);
        return workload;
    }
}
