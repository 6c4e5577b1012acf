namespace Spof.Manifests.Kubernetes;

/// <summary>The ConfigMaps and Secrets that a pod takes over, as variables or as files.</summary>
internal static class ConfigurationObjects
{
    /// <param name="ns">Namespace of the pod.</param>
    /// <param name="podSpec">Specification of the pod.</param>
    public static IEnumerable<SharedPart> ObjectsUsedByPod(string ns, YamlNode podSpec) =>
        References(podSpec)
            .Where(r => r.Name?.Text is { Length: > 0 })
            .Select(r => new SharedPart(
                r.IsSecret ? SharedPartKind.Secret : SharedPartKind.Configuration,
                $"k8s:{ns}/{KindOf(r.IsSecret)}/{r.Name!.Text}",
                $"{KindOf(r.IsSecret)} {r.Name.Text}",
                new Evidence(EvidenceLayer.Manifest, r.Name.At, $"{KindOf(r.IsSecret)} {r.Name.Text}")
            ))
            .DistinctBy(p => p.Id);

    private static string KindOf(bool isSecret) => isSecret ? "Secret" : "ConfigMap";

    private static IEnumerable<(bool IsSecret, YamlNode? Name)> References(YamlNode podSpec)
    {
        foreach (var container in podSpec["containers"]?.Items ?? [])
        {
            foreach (var source in container["envFrom"]?.Items ?? [])
            {
                yield return (false, source.Find("configMapRef", "name"));
                yield return (true, source.Find("secretRef", "name"));
            }

            foreach (var variable in container["env"]?.Items ?? [])
            {
                yield return (false, variable.Find("valueFrom", "configMapKeyRef", "name"));
                yield return (true, variable.Find("valueFrom", "secretKeyRef", "name"));
            }
        }

        foreach (var volume in podSpec["volumes"]?.Items ?? [])
        {
            yield return (false, volume.Find("configMap", "name"));
            yield return (true, volume.Find("secret", "secretName"));
            foreach (var source in volume.Find("projected", "sources")?.Items ?? [])
            {
                yield return (false, source.Find("configMap", "name"));
                yield return (true, source.Find("secret", "name"));
            }
        }
    }
}
