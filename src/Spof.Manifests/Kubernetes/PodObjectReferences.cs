namespace Spof.Manifests.Kubernetes;

/// <summary>Finds the objects that a pod references in its environment variables and volumes.</summary>
internal static class PodObjectReferences
{
    private const string SecretKind = "Secret";
    private const string ConfigMapKind = "ConfigMap";
    private const string PersistentVolumeClaimKind = "PersistentVolumeClaim";

    /// <summary>Returns the ConfigMaps and Secrets that the running containers use.</summary>
    /// <param name="ns">The namespace of the pod.</param>
    /// <param name="podSpec">The pod spec.</param>
    public static IEnumerable<SharedWorkloadResource> GetUsedConfiguration(string ns, YamlNode podSpec) =>
        GetReferences(podSpec["containers"]?.Items ?? [], podSpec["volumes"]?.Items ?? [])
            .Where(r => r.Kind != PersistentVolumeClaimKind)
            .Select(r => new SharedWorkloadResource(
                r.Kind == SecretKind ? SharedResourceKind.Secret : SharedResourceKind.Configuration,
                NodeId.FormatKubernetesObject(ns, r.Kind, r.Name),
                $"{r.Kind} {r.Name}",
                new Evidence(EvidenceLayer.Manifest, r.At, $"{r.Kind} {r.Name}")
            ))
            .DistinctBy(p => p.Id);

    /// <summary>Returns the references that are not optional, once for each object and for each missing key.</summary>
    /// <param name="ns">The namespace of the pod.</param>
    /// <param name="podSpec">The pod spec.</param>
    /// <param name="objects">The objects of the deployment target.</param>
    /// <param name="values">The contents of the target's ConfigMaps and Secrets.</param>
    /// <param name="claimTemplates">
    /// The <c>volumeClaimTemplates</c> of a StatefulSet, which replace volumes; otherwise null.
    /// </param>
    public static IEnumerable<RequiredObject> GetRequiredObjects(
        string ns,
        YamlNode podSpec,
        KubernetesObjectSet objects,
        ConfigurationValueLookup values,
        YamlNode? claimTemplates
    )
    {
        var containers = (podSpec["initContainers"]?.Items ?? []).Concat(podSpec["containers"]?.Items ?? []);
        var replaced = (claimTemplates?.Items ?? []).Select(t => t.Find("metadata", "name")?.Text).ToHashSet();
        var volumes = (podSpec["volumes"]?.Items ?? []).Where(v => !replaced.Contains(v["name"]?.Text));
        return GetReferences(containers, volumes)
            .Where(r => r.Source["optional"]?.BooleanValue != true)
            .Select(r => new RequiredObject($"{r.Kind} {r.Name}", IsDeclared(r), FindMissingKey(r), r.At))
            .DistinctBy(o => (o.Name, o.MissingKey));

        bool IsDeclared(PodObjectReference reference) =>
            objects.Find(reference.Kind, ns, reference.Name) is not null
            || (reference.Kind == SecretKind && objects.IsGeneratedSecret(ns, reference.Name));

        string? FindMissingKey(PodObjectReference reference)
        {
            if (reference.Source["key"]?.Text is not { } key)
            {
                return null;
            }

            // An object without any keys is assumed to be a placeholder that is populated later.
            if (values.GetValues(reference.Kind, ns, reference.Name) is not [_, ..] declared)
            {
                return null;
            }

            return declared.Any(value => value.Key == key) ? null : key;
        }
    }

    private static IEnumerable<PodObjectReference> GetReferences(
        IEnumerable<YamlNode> containers,
        IEnumerable<YamlNode> volumes
    ) =>
        containers
            .SelectMany(GetContainerReferences)
            .Concat(volumes.SelectMany(GetVolumeReferences))
            .OfType<PodObjectReference>();

    private static IEnumerable<PodObjectReference?> GetContainerReferences(YamlNode container)
    {
        foreach (var source in container["envFrom"]?.Items ?? [])
        {
            yield return ReadReference(ConfigMapKind, source["configMapRef"]);
            yield return ReadReference(SecretKind, source["secretRef"]);
        }

        foreach (var variable in container["env"]?.Items ?? [])
        {
            yield return ReadReference(ConfigMapKind, variable.Find("valueFrom", "configMapKeyRef"));
            yield return ReadReference(SecretKind, variable.Find("valueFrom", "secretKeyRef"));
        }
    }

    private static IEnumerable<PodObjectReference?> GetVolumeReferences(YamlNode volume)
    {
        yield return ReadReference(ConfigMapKind, volume["configMap"]);
        yield return ReadReference(SecretKind, volume["secret"], "secretName");
        yield return ReadReference(PersistentVolumeClaimKind, volume["persistentVolumeClaim"], "claimName");
        foreach (var source in volume.Find("projected", "sources")?.Items ?? [])
        {
            yield return ReadReference(ConfigMapKind, source["configMap"]);
            yield return ReadReference(SecretKind, source["secret"]);
        }
    }

    private static PodObjectReference? ReadReference(string kind, YamlNode? source, string nameField = "name") =>
        source?[nameField] is { Text: [_, ..] name } node ? new PodObjectReference(kind, name, node.At, source) : null;

    private sealed record PodObjectReference(string Kind, string Name, SourcePosition At, YamlNode Source);
}
