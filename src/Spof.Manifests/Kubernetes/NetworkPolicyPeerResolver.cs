namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Finds the workloads that the selectors of a NetworkPolicy single out. A selector that matches every workload in a namespace,
/// because it is empty or uses a label that all of them share, is not specific: it does not show which workloads call each other.
/// </summary>
internal sealed class NetworkPolicyPeerResolver(KubernetesObjectSet objects, PodIndex pods)
{
    private readonly NamespaceIndex _namespaces = new(objects, pods.Namespaces);
    private readonly OperatorPodResolver _operatorPods = new(objects);

    /// <summary>Finds the workloads that a pod selector identifies in one namespace.</summary>
    /// <returns>The workload IDs, which are empty if nothing matches, or null if the selector is not specific.</returns>
    public ImmutableArray<string>? ResolvePodSelector(string ns, YamlNode? selector)
    {
        if (!LabelSelector.RequiresLabel(selector))
        {
            return null;
        }

        var selected = pods.FindBySelector(ns, selector!);
        if (selected.Length > 1 && selected.Length == pods.GetWorkloadsInNamespace(ns).Count())
        {
            return null;
        }

        if (!selected.IsEmpty)
        {
            return [.. selected.Select(w => w.Declaration.Id)];
        }

        return _operatorPods.FindOwningResource(ns, selector!["matchLabels"]?.Entries ?? []) is { } owner
            ? [owner.ResourceId]
            : [];
    }

    /// <summary>Finds the workloads that a rule's peer identifies, relative to the policy's namespace.</summary>
    /// <returns>The workload IDs, which are empty if nothing matches, or null if the peer is not specific.</returns>
    public ImmutableArray<string>? ResolvePeer(YamlNode peer, string ns)
    {
        if (peer["namespaceSelector"] is not YamlMapping namespaceSelector)
        {
            return ResolvePodSelector(ns, peer["podSelector"]);
        }

        if (!LabelSelector.IsEmpty(peer["podSelector"]))
        {
            return
            [
                .. _namespaces.FindMatching(namespaceSelector).SelectMany(n => ResolvePodSelector(n, peer["podSelector"]) ?? []),
            ];
        }

        // A namespace selector alone identifies a workload only if the selected namespaces contain exactly one.
        var workloadsInNamespaces = LabelSelector.RequiresLabel(namespaceSelector)
            ? _namespaces.FindMatching(namespaceSelector).SelectMany(n => pods.GetWorkloadsInNamespace(n)).Take(2).ToArray()
            : [];
        return workloadsInNamespaces is [var only] ? [only.Declaration.Id] : null;
    }
}
