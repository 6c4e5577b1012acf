using Spof.Manifests.Kubernetes.Deployments;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads Kubernetes objects from YAML documents, expanding lists and grouping duplicate definitions.</summary>
internal sealed class ObjectReader(OperatorCatalog operators)
{
    private readonly Dictionary<(string Kind, string Namespace, string Name), KubernetesObject> _objects = [];
    private readonly Dictionary<(string Namespace, string Name), KubernetesObject> _controllers = [];
    private readonly List<KubernetesObject> _inOrder = [];
    private readonly SortedDictionary<string, (SourcePosition At, int Count, string? Deploys, HashSet<string> Files)> _unread =
        new(StringComparer.Ordinal);
    private readonly List<Gap> _gaps = [];

    /// <summary>Returns the supported objects, and gaps for unsupported or invalid ones.</summary>
    /// <param name="documents">The documents, each an object or a list of objects.</param>
    /// <param name="reading">The current manifest scan.</param>
    public static (ObjectSet Objects, IReadOnlyList<Gap> Gaps) Read(
        IEnumerable<YamlNode> documents,
        Scanning.ManifestReading reading
    )
    {
        var reader = new ObjectReader(reading.Models.Operators);
        foreach (var document in documents)
        {
            reader.AddObject(document, null, null);
        }

        foreach (var (kind, met) in reader._unread)
        {
            var countSuffix = met.Count > 1 ? $" ({met.Count} objects)" : "";
            reader._gaps.Add(
                new Gap(met.At, $"not read by this version: {kind}" + countSuffix)
                {
                    Deploys = met.Deploys,
                    Files = met.Deploys is null ? 1 : met.Files.Count,
                }
            );
        }

        return (new ObjectSet(reader._inOrder, reading), reader._gaps);
    }

    private void AddObject(YamlNode node, string? listVersion, string? listKind)
    {
        var apiVersion = node["apiVersion"]?.Text ?? listVersion;
        var kind = node["kind"]?.Text ?? listKind;

        // Helm test hooks are not installed with the chart.
        if (
            !KindCatalog.IsHeader(apiVersion, kind)
            || node.Find("metadata", "annotations", "helm.sh/hook")?.Text?.StartsWith("test", StringComparison.Ordinal) == true
        )
        {
            return;
        }

        if (node["items"] is YamlSequence items && kind!.EndsWith("List", StringComparison.Ordinal))
        {
            foreach (var item in items.Items)
            {
                AddObject(item, apiVersion, kind.Length > "List".Length ? kind[..^"List".Length] : null);
            }

            return;
        }

        var at = node.Entries.FirstOrDefault(e => e.Key == "kind").KeyAt ?? node.At;
        var group = KindCatalog.GroupOf(apiVersion!);
        if (KindCatalog.IsRead(group, kind!, operators))
        {
            Keep(node, group, kind!, at);
        }
        else if (DeployingKinds.FormatOfObject(group, kind!, node) is { } deploys)
        {
            NoteUnread($"{apiVersion} {kind}", at, deploys);
        }
        else if (!KindCatalog.HasNoBearing(group, kind!) && DeploymentSearch.ToolOf(apiVersion, kind) is null)
        {
            NoteUnread($"{apiVersion} {kind}", at, null);
        }
    }

    private void Keep(YamlNode node, string group, string kind, SourcePosition at)
    {
        var name = node.Find("metadata", "name")?.Text ?? node.Find("metadata", "generateName")?.Text?.TrimEnd('-');
        if (string.IsNullOrEmpty(name))
        {
            _gaps.Add(new Gap(at, $"A {kind} without a name is not read.", GapKind.Error));
            return;
        }

        var ns = KindCatalog.IsClusterWide(kind) ? "" : node.Find("metadata", "namespace")?.Text ?? "default";
        var found = new KubernetesObject(group, kind, ns, name, node, at);
        if (_objects.TryGetValue((kind, ns, name), out var first) && first.Group == group)
        {
            first.AddVariant(found);
        }
        else if (SameControllerOf(found) is { } other)
        {
            other.AddVariant(found);
        }
        else if (first is not null && operators.Find(group, kind) is null)
        {
            // This is the same object in another API group, such as extensions/v1beta1 and apps/v1.
            first.AddVariant(found);
        }
        else
        {
            _objects[(kind, ns, name)] = found;
            _inOrder.Add(found);
            if (IsController(kind))
            {
                _controllers.TryAdd((ns, name), found);
            }
        }
    }

    // Two controllers with the same name and pod labels are not deployed together. One is an older form of the other, such as a
    // ReplicationController and the Deployment that replaced it.
    private KubernetesObject? SameControllerOf(KubernetesObject found)
    {
        if (!IsController(found.Kind) || !_controllers.TryGetValue((found.Namespace, found.Name), out var other))
        {
            return null;
        }

        if (PodLabels(found) is not { Count: > 0 } labels || PodLabels(other) is not { Count: > 0 } otherLabels)
        {
            return null;
        }

        return labels.IsSubsetOf(otherLabels) || labels.IsSupersetOf(otherLabels) ? other : null;
    }

    public static bool IsController(string kind) =>
        kind
            is "Deployment"
                or "StatefulSet"
                or "DaemonSet"
                or "ReplicaSet"
                or "ReplicationController"
                or "Rollout"
                or "DeploymentConfig";

    private static HashSet<(string, string?)> PodLabels(KubernetesObject controller) =>
        [.. (controller.Spec?.Find("template", "metadata", "labels")?.Entries ?? []).Select(e => (e.Key, e.Value.Text))];

    private void NoteUnread(string kind, SourcePosition at, string? deploys)
    {
        var met = _unread.GetValueOrDefault(kind, (at, 0, deploys, []));
        met.Files.Add(at.Path);
        _unread[kind] = met with { Count = met.Count + 1, Deploys = met.Deploys ?? deploys };
    }
}
