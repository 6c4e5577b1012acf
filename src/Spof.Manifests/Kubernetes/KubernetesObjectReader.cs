using Spof.Manifests.Kubernetes.Deployments;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads Kubernetes objects from YAML documents, expanding lists and grouping duplicate definitions.</summary>
internal sealed class KubernetesObjectReader(OperatorCatalog operators)
{
    private readonly Dictionary<(string Kind, string Namespace, string Name), KubernetesObject> _objects = [];
    private readonly Dictionary<(string Namespace, string Name), KubernetesObject> _controllers = [];
    private readonly List<KubernetesObject> _objectsInOrder = [];
    private readonly SortedDictionary<
        string,
        (SourcePosition At, int Count, string? Deploys, HashSet<string> Files)
    > _unsupportedKinds = new(StringComparer.Ordinal);
    private readonly List<Gap> _gaps = [];

    /// <summary>Returns the supported objects, and gaps for unsupported or invalid ones.</summary>
    /// <param name="documents">The documents, each an object or a list of objects.</param>
    /// <param name="scanContext">The current manifest scan.</param>
    public static (KubernetesObjectSet Objects, IReadOnlyList<Gap> Gaps) Read(
        IEnumerable<YamlNode> documents,
        Scanning.ManifestScanContext scanContext
    )
    {
        var reader = new KubernetesObjectReader(scanContext.Models.Operators);
        foreach (var document in documents)
        {
            reader.AddObject(document, listVersion: null, listKind: null);
        }

        foreach (var (kind, occurrences) in reader._unsupportedKinds)
        {
            var countSuffix = occurrences.Count > 1 ? $" ({occurrences.Count} objects)" : "";
            reader._gaps.Add(
                new Gap(occurrences.At, $"not read by this version: {kind}" + countSuffix)
                {
                    Deploys = occurrences.Deploys,
                    Files = occurrences.Deploys is null ? 1 : occurrences.Files.Count,
                }
            );
        }

        return (new KubernetesObjectSet(OwnedObjects.Fold(reader._objectsInOrder), scanContext), reader._gaps);
    }

    private void AddObject(YamlNode node, string? listVersion, string? listKind)
    {
        var apiVersion = node["apiVersion"]?.Text ?? listVersion;
        var kind = node["kind"]?.Text ?? listKind;

        if (!KubernetesKindCatalog.IsValidObjectHeader(apiVersion, kind))
        {
            if (node.Find("metadata", "name") is not null)
            {
                _gaps.Add(MalformedManifestDetector.CreateMissingHeaderGap(node));
            }

            return;
        }

        // Helm test hooks are not installed with the chart.
        if (node.Find("metadata", "annotations", "helm.sh/hook")?.Text?.StartsWith("test", StringComparison.Ordinal) == true)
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

        var at = node.Entries.FirstOrDefault(e => e.Key == "kind").KeyPosition ?? node.At;
        var group = KubernetesKindCatalog.GetApiGroup(apiVersion!);
        if (KubernetesKindCatalog.IsSupportedKind(group, kind!, operators))
        {
            AddSupportedObject(node, group, kind!, at);
        }
        else if (UnsupportedDeploymentKinds.GetDeploymentFormat(group, kind!, node) is { } deploymentFormat)
        {
            RecordUnsupportedKind($"{apiVersion} {kind}", at, deploymentFormat);
        }
        else if (!KubernetesKindCatalog.IsIgnoredKind(group, kind!) && DeploymentFinder.GetToolName(apiVersion, kind) is null)
        {
            RecordUnsupportedKind($"{apiVersion} {kind}", at, null);
        }
    }

    private void AddSupportedObject(YamlNode node, string group, string kind, SourcePosition at)
    {
        var name = node.Find("metadata", "name")?.Text ?? node.Find("metadata", "generateName")?.Text?.TrimEnd('-');
        if (string.IsNullOrEmpty(name))
        {
            _gaps.Add(new Gap(at, $"A {kind} without a name is not read.", GapKind.Error));
            return;
        }

        var ns = KubernetesKindCatalog.IsClusterScoped(kind) ? "" : node.Find("metadata", "namespace")?.Text ?? "default";
        var found = new KubernetesObject(group, kind, ns, name, node, at);
        if (_objects.TryGetValue((kind, ns, name), out var first) && first.Group == group)
        {
            first.AddVariant(found);
        }
        else if (FindEquivalentController(found) is { } other)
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
            _objectsInOrder.Add(found);
            if (IsControllerKind(kind))
            {
                _controllers.TryAdd((ns, name), found);
            }
        }
    }

    // Two controllers with the same name and pod labels are not deployed together. One is an older form of the other, such as a
    // ReplicationController and the Deployment that replaced it.
    private KubernetesObject? FindEquivalentController(KubernetesObject found)
    {
        if (!IsControllerKind(found.Kind) || !_controllers.TryGetValue((found.Namespace, found.Name), out var other))
        {
            return null;
        }

        if (GetPodLabels(found) is not { Count: > 0 } labels || GetPodLabels(other) is not { Count: > 0 } otherLabels)
        {
            return null;
        }

        return labels.IsSubsetOf(otherLabels) || labels.IsSupersetOf(otherLabels) ? other : null;
    }

    public static bool IsControllerKind(string kind) =>
        kind
            is "Deployment"
                or "StatefulSet"
                or "DaemonSet"
                or "ReplicaSet"
                or "ReplicationController"
                or "Rollout"
                or "DeploymentConfig";

    private static HashSet<(string, string?)> GetPodLabels(KubernetesObject controller) =>
        [.. (controller.Spec?.Find("template", "metadata", "labels")?.Entries ?? []).Select(e => (e.Key, e.Value.Text))];

    private void RecordUnsupportedKind(string kind, SourcePosition at, string? deploymentFormat)
    {
        var occurrences = _unsupportedKinds.GetValueOrDefault(kind, (at, 0, deploymentFormat, []));
        occurrences.Files.Add(at.Path);
        _unsupportedKinds[kind] = occurrences with
        {
            Count = occurrences.Count + 1,
            Deploys = occurrences.Deploys ?? deploymentFormat,
        };
    }
}
