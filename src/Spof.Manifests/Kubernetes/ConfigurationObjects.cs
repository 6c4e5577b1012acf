namespace Spof.Manifests.Kubernetes;

/// <summary>Finds the objects that a pod references in its environment variables and volumes.</summary>
internal static class ConfigurationObjects
{
    private const string Secret = "Secret";
    private const string ConfigMap = "ConfigMap";
    private const string Claim = "PersistentVolumeClaim";

    /// <summary>Returns the ConfigMaps and Secrets that the running containers use.</summary>
    /// <param name="ns">The namespace of the pod.</param>
    /// <param name="podSpec">The pod spec.</param>
    public static IEnumerable<SharedPart> ObjectsUsedByPod(string ns, YamlNode podSpec) =>
        GetReferences(podSpec["containers"]?.Items ?? [], podSpec["volumes"]?.Items ?? [])
            .Where(r => r.Kind != Claim)
            .Select(r => new SharedPart(
                r.Kind == Secret ? SharedPartKind.Secret : SharedPartKind.Configuration,
                $"k8s:{ns}/{r.Kind}/{r.Name}",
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
        ObjectSet objects,
        ConfigurationValues values,
        YamlNode? claimTemplates
    )
    {
        var containers = (podSpec["initContainers"]?.Items ?? []).Concat(podSpec["containers"]?.Items ?? []);
        var replaced = (claimTemplates?.Items ?? []).Select(t => t.Find("metadata", "name")?.Text).ToHashSet();
        var volumes = (podSpec["volumes"]?.Items ?? []).Where(v => !replaced.Contains(v["name"]?.Text));
        return GetReferences(containers, volumes)
            .Where(r => r.Source["optional"]?.Boolean != true)
            .Select(r => new RequiredObject($"{r.Kind} {r.Name}", IsDeclared(r), FindMissingKey(r), r.At))
            .DistinctBy(o => (o.Name, o.MissingKey));

        bool IsDeclared(Reference reference) =>
            objects.Find(reference.Kind, ns, reference.Name) is not null
            || (reference.Kind == Secret && objects.CreatesSecret(ns, reference.Name));

        // An object without any keys is assumed to be a placeholder that is populated later.
        string? FindMissingKey(Reference reference) =>
            reference.Source["key"]?.Text is { } key
            && values.ValuesOfObject(reference.Kind, ns, reference.Name) is [_, ..] declared
            && declared.All(value => value.Key != key)
                ? key
                : null;
    }

    private static IEnumerable<Reference> GetReferences(IEnumerable<YamlNode> containers, IEnumerable<YamlNode> volumes) =>
        containers.SelectMany(GetContainerReferences).Concat(volumes.SelectMany(GetVolumeReferences)).OfType<Reference>();

    private static IEnumerable<Reference?> GetContainerReferences(YamlNode container)
    {
        foreach (var source in container["envFrom"]?.Items ?? [])
        {
            yield return ReadReference(ConfigMap, source["configMapRef"]);
            yield return ReadReference(Secret, source["secretRef"]);
        }

        foreach (var variable in container["env"]?.Items ?? [])
        {
            yield return ReadReference(ConfigMap, variable.Find("valueFrom", "configMapKeyRef"));
            yield return ReadReference(Secret, variable.Find("valueFrom", "secretKeyRef"));
        }
    }

    private static IEnumerable<Reference?> GetVolumeReferences(YamlNode volume)
    {
        yield return ReadReference(ConfigMap, volume["configMap"]);
        yield return ReadReference(Secret, volume["secret"], "secretName");
        yield return ReadReference(Claim, volume["persistentVolumeClaim"], "claimName");
        foreach (var source in volume.Find("projected", "sources")?.Items ?? [])
        {
            yield return ReadReference(ConfigMap, source["configMap"]);
            yield return ReadReference(Secret, source["secret"]);
        }
    }

    private static Reference? ReadReference(string kind, YamlNode? source, string nameField = "name") =>
        source?[nameField] is { Text: [_, ..] name } node ? new Reference(kind, name, node.At, source) : null;

    private sealed record Reference(string Kind, string Name, SourcePosition At, YamlNode Source);
}
