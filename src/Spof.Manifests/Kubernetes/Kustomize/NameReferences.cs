using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Updates references to objects that Kustomize renamed. Host names inside values are not updated.</summary>
internal static class NameReferences
{
    /// <summary>
    /// The fields that hold an object name, indexed by the key of their parent map. A null kind means that the map specifies it.
    /// </summary>
    private static readonly ILookup<string, (string ParentKey, string Key, string? Kind)> BuiltInReferencesByParentKey = new (
        string ParentKey,
        string Key,
        string? Kind
    )[]
    {
        ("configMap", "name", "ConfigMap"),
        ("configMapRef", "name", "ConfigMap"),
        ("configMapKeyRef", "name", "ConfigMap"),
        ("secret", "name", "Secret"),
        ("secret", "secretName", "Secret"),
        ("secretRef", "name", "Secret"),
        ("secretKeyRef", "name", "Secret"),
        ("imagePullSecrets", "name", "Secret"),
        ("tls", "secretName", "Secret"),
        ("service", "name", "Service"),
        ("backend", "serviceName", "Service"),
        ("spec", "serviceName", "Service"),
        ("persistentVolumeClaim", "claimName", "PersistentVolumeClaim"),
        ("spec", "volumeName", "PersistentVolume"),
        ("spec", "storageClassName", "StorageClass"),
        ("spec", "serviceAccountName", "ServiceAccount"),
        ("spec", "priorityClassName", "PriorityClass"),
        ("scaleTargetRef", "name", null),
    }.ToLookup(r => r.ParentKey);

    /// <summary>Replaces the old name of each renamed object with its new name in the fields that reference it.</summary>
    /// <param name="resources">The objects to update.</param>
    /// <param name="configured">
    /// The <c>nameReference</c> entries. Without one, references in custom resources are not updated.
    /// </param>
    public static void Update(List<KustomizeResource> resources, IEnumerable<Value> configured)
    {
        var renamed = resources
            .SelectMany(r => r.ListIds().Where(id => id.Name != r.Node.Name), (r, id) => (Old: (r.Kind, id.Name), r.Node))
            .ToLookup(r => r.Old, r => r.Node);
        var present = resources.Select(r => (r.Kind, r.Node.Name, r.Node.Namespace)).ToHashSet();
        foreach (var resource in renamed.Count == 0 ? [] : resources)
        {
            if (!resource.Node.Group.Contains('.') || resource.Kind == "Ingress")
            {
                resource.VisitMaps(resource.Node, (parentKey, map) =>
                {
                    foreach (var (_, key, kind) in BuiltInReferencesByParentKey[parentKey])
                    {
                        UpdateReference(WritableField.FromMapEntry(map, key), kind ?? map.ObjectKind);
                    }
                });
            }

            var configuredReferences = configured.SelectMany(
                entry => entry["fieldSpecs"].Items.Where(resource.IsSelectedBy),
                (entry, spec) => (entry.ObjectKind, spec)
            );
            foreach (var (kind, spec) in configuredReferences)
            {
                FieldPaths.FindByFieldSpec(resource.Node, spec["path"].Text ?? "").ForEach(field => UpdateReference(field, kind));
            }

            void UpdateReference(WritableField field, string kind)
            {
                var ns = KubernetesKindCatalog.IsClusterScoped(kind) ? "default" : resource.Node.Namespace;
                if (
                    field.Value.Text is { } name
                    && !present.Contains((kind, name, ns))
                    && renamed[(kind, name)].FirstOrDefault(o => o.Namespace == ns) is { } target
                )
                {
                    field.SetText(target.Name);
                }
            }
        }
    }

    /// <summary>Returns a gap for each environment variable or setting that still uses a Service's old name.</summary>
    public static IEnumerable<Gap> FindStaleHostNames(List<KustomizeResource> resources)
    {
        var services = resources.FindAll(r => r.Kind == "Service");
        var newNamesByOldName = services
            .SelectMany(s => s.PreviousIds, (s, id) => (Old: id.Name, New: s.Node.Name))
            .ExceptBy(services.Select(s => s.Node.Name), s => s.Old)
            .ToDictionary();
        return from resource in newNamesByOldName.Count == 0 ? [] : resources
            from setting in GetSettings(resource)
            from endpoint in SettingFactory.Create(setting.Key, setting.Value.Text ?? "", []).Endpoints
            where newNamesByOldName.ContainsKey(endpoint.Host) && setting.Value.At is not null
            select new Gap(
                setting.Value.At!,
                $"Kustomize renames the Service '{endpoint.Host}' to '{newNamesByOldName[endpoint.Host]}', but not the host in this value.",
                GapKind.Error
            );
    }

    private static IEnumerable<(string Key, Value Value)> GetSettings(KustomizeResource resource) =>
        resource.Kind == "ConfigMap"
            ? resource.Node["data"].Entries.Select(e => (e.Key, e.Value))
            : FieldPaths
                .FindByFieldSpec(resource.Node, "spec/template/spec/containers/env")
                .SelectMany(f => f.Value.Items)
                .Select(e => (Key: e["name"].Text ?? "", Value: e["value"]));
}
