namespace Spof.Manifests.Kubernetes;

/// <summary>Finds the PodDisruptionBudget that covers the pods of a workload.</summary>
internal sealed class DisruptionBudgets(ObjectSet objects)
{
    // Indexed by the first label of the selector. Selectors that have only matchExpressions use an empty label.
    private readonly ILookup<(string, string, string), KubernetesObject> _byLabel = objects
        .OfKind("PodDisruptionBudget")
        .ToLookup(b => FirstLabel(b.Namespace, b.Spec?.Find("selector", "matchLabels")?.Entries ?? []));

    /// <summary>Returns the PodDisruptionBudget that selects pods with the given labels, or null if there is none.</summary>
    public DisruptionBudget? BudgetForPods(string ns, YamlNode? labels)
    {
        var candidates = (labels?.Entries ?? [])
            .SelectMany(l => _byLabel[(ns, l.Key, l.Value.Text ?? "")])
            .Concat(_byLabel[(ns, "", "")]);
        foreach (var budget in candidates)
        {
            if (!LabelSelector.Matches(budget.Spec?["selector"], labels))
            {
                continue;
            }

            foreach (var field in (string[])["minAvailable", "maxUnavailable"])
            {
                if (budget.Spec?[field] is { Text: { } value } stated)
                {
                    return new DisruptionBudget(
                        field == "minAvailable",
                        value,
                        new Evidence(EvidenceLayer.Manifest, stated.At, $"{field}: {value}")
                    );
                }
            }
        }

        return null;
    }

    /// <summary>Sets the total pod count on each PodDisruptionBudget that selects several workloads.</summary>
    public static IReadOnlyList<WorkloadReading> WithSharedBudgets(List<WorkloadReading> workloads)
    {
        var covered = workloads
            .Select(w => w.Declaration)
            .Where(w => w.DisruptionBudget is not null)
            .ToLookup(w => w.DisruptionBudget!, w => w.Instances);
        return workloads.ConvertAll(w =>
            w.Declaration.DisruptionBudget is { } budget && covered[budget].ToArray() is [_, _, ..] all
                ? w with
                {
                    Declaration = w.Declaration with { DisruptionBudget = budget with { Covered = Sum(all) } },
                }
                : w
        );

        static Count Sum(Count[] all) =>
            all.All(c => c.IsExact)
                ? Count.Exactly((int)Math.Min(all.Sum(c => (long)c.Max!.Value), int.MaxValue))
                : Count.Unknown("the number of pods varies");
    }

    private static (string, string, string) FirstLabel(string ns, IReadOnlyList<YamlEntry> wanted) =>
        wanted.Count == 0 ? (ns, "", "") : (ns, wanted[0].Key, wanted[0].Value.Text ?? "");
}
