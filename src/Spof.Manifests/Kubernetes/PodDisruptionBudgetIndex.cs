namespace Spof.Manifests.Kubernetes;

/// <summary>Finds the PodDisruptionBudget that covers the pods of a workload.</summary>
internal sealed class PodDisruptionBudgetIndex(KubernetesObjectSet objects)
{
    // Indexed by the first label of the selector. Selectors that have only matchExpressions use an empty label.
    private readonly ILookup<(string, string, string), KubernetesObject> _byLabel = objects
        .GetByKind("PodDisruptionBudget")
        .ToLookup(b => GetIndexKey(b.Namespace, b.Spec?.Find("selector", "matchLabels")?.Entries ?? []));

    /// <summary>Returns the PodDisruptionBudget that selects pods with the given labels, or null if there is none.</summary>
    public DisruptionBudget? FindBudget(string ns, YamlNode? labels)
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
                if (budget.Spec?[field] is { Text: { } value } fieldNode)
                {
                    return new DisruptionBudget(
                        field == "minAvailable",
                        value,
                        new Evidence(EvidenceLayer.Manifest, fieldNode.At, $"{field}: {value}")
                    );
                }
            }
        }

        return null;
    }

    /// <summary>Sets the total pod count on each PodDisruptionBudget that selects several workloads.</summary>
    public static IReadOnlyList<ParsedWorkload> ApplySharedBudgets(List<ParsedWorkload> workloads)
    {
        var covered = workloads
            .Select(w => w.Declaration)
            .Where(w => w.DisruptionBudget is not null)
            .ToLookup(w => w.DisruptionBudget!, w => w.Instances);
        return workloads.ConvertAll(workload =>
        {
            if (workload.Declaration.DisruptionBudget is not { } budget)
            {
                return workload;
            }

            var instanceCounts = covered[budget].ToArray();
            if (instanceCounts.Length < 2)
            {
                return workload;
            }

            var sharedBudget = budget with { SelectedInstances = Sum(instanceCounts) };
            var declaration = workload.Declaration with { DisruptionBudget = sharedBudget };
            return workload with { Declaration = declaration };
        });

        static Count Sum(Count[] all) =>
            all.All(c => c.IsExact)
                ? Count.FromExact((int)Math.Min(all.Sum(c => (long)c.Max!.Value), int.MaxValue))
                : Count.CreateUnknown("the number of pods varies");
    }

    private static (string, string, string) GetIndexKey(string ns, IReadOnlyList<YamlEntry> matchLabels) =>
        matchLabels.Count == 0 ? (ns, "", "") : (ns, matchLabels[0].Key, matchLabels[0].Value.Text ?? "");
}
