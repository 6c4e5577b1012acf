namespace Spof.Manifests.Kubernetes;

/// <summary>Reads what a pod's volumes depend on: the pod, one host, the storage class, or configuration objects.</summary>
internal sealed class VolumeReader(KubernetesObjectSet objects)
{
    private static readonly HashSet<string> HostBoundProvisioners = new(StringComparer.Ordinal)
    {
        "kubernetes.io/no-provisioner",
        "rancher.io/local-path",
        "microk8s.io/hostpath",
        "docker.io/hostpath",
        "k8s.io/minikube-hostpath",
        "openebs.io/local",
    };

    /// <summary>Reads the volumes of a pod, including those that a StatefulSet creates from claim templates.</summary>
    /// <param name="ns">The namespace of the pod.</param>
    /// <param name="podSpec">The <c>spec</c> of the pod.</param>
    /// <param name="claimTemplates"><c>volumeClaimTemplates</c> of a StatefulSet, or null.</param>
    public IReadOnlyList<VolumeDeclaration> Read(string ns, YamlNode podSpec, YamlNode? claimTemplates)
    {
        var volumes = new List<VolumeDeclaration>();
        var mounts = (podSpec["containers"]?.Items ?? [])
            .SelectMany(c => c["volumeMounts"]?.Items ?? [])
            .ToLookup(m => m["name"]?.Text);
        var claimTemplateNames = new HashSet<string>(StringComparer.Ordinal);

        // A claim template overrides a volume of the same name.
        foreach (var template in claimTemplates?.Items ?? [])
        {
            if (template.Find("metadata", "name") is not { Text: { } name } nameNode)
            {
                continue;
            }

            claimTemplateNames.Add(name);
            var kind = GetClaimKind(template["spec"], claim: null);
            var evidence = CreateEvidence(nameNode.At, $"volumeClaimTemplate {name}");
            volumes.Add(new VolumeDeclaration(name, kind, evidence) { MountPath = GetMountPath(name), IsPerInstance = true });
        }

        foreach (var volume in podSpec["volumes"]?.Items ?? [])
        {
            if (
                volume["name"]?.Text is { } name
                && !claimTemplateNames.Contains(name)
                && ReadVolume(ns, name, volume) is { } declared
            )
            {
                volumes.Add(declared with { MountPath = GetMountPath(name) });
            }
        }

        return volumes;

        // Returns "" if the containers mount other volumes but not this one. Returns null if the path is unknown, because the
        // volume is mounted several times or no mounts are declared at all.
        string? GetMountPath(string name) =>
            mounts[name].ToArray() switch
            {
                [var only] => only["mountPath"]?.Text,
                [] when mounts.Count > 0 => "",
                _ => null,
            };
    }

    /// <summary>
    /// Returns a shared ReadWriteOnce claim, which forces all instances onto the one host that attaches it, or null if there
    /// is none.
    /// </summary>
    public Evidence? FindSingleHostClaim(string ns, YamlNode podSpec)
    {
        foreach (var volume in podSpec["volumes"]?.Items ?? [])
        {
            if (volume.Find("persistentVolumeClaim", "claimName")?.Text is not { } name)
            {
                continue;
            }

            var claim = objects.Find("PersistentVolumeClaim", ns, name);
            if (claim?.Spec?["accessModes"] is not { Items: { Count: > 0 } modes } accessModesNode)
            {
                continue;
            }

            if (modes.All(mode => mode.Text is "ReadWriteOnce" or "ReadWriteOncePod"))
            {
                return CreateEvidence(accessModesNode.At, $"PersistentVolumeClaim {name}, accessModes: {modes[0].Text}");
            }
        }

        return null;
    }

    /// <summary>
    /// Determines how a pod is rescheduled when its node fails. Bare pods, DaemonSet pods and pods with a host-local claim are
    /// not rescheduled. A StatefulSet pod is not replaced while its node may still be running it.
    /// </summary>
    public RelocationPolicy GetRelocation(KubernetesObject source, YamlNode podSpec)
    {
        var templates = source.Spec?["volumeClaimTemplates"]?.Items.Select(t => (Spec: t["spec"], Claim: (KubernetesObject?)null))
            ?? [];
        var claims = (podSpec["volumes"]?.Items ?? [])
            .Select(v => v.Find("persistentVolumeClaim", "claimName")?.Text)
            .OfType<string>()
            .Select(name => objects.Find("PersistentVolumeClaim", source.Namespace, name))
            .Select(claim => (claim?.Spec, Claim: claim));
        (YamlNode? Spec, KubernetesObject? Claim)[] allClaims = [.. templates, .. claims];
        if (source.Kind is "Pod" or "DaemonSet" || allClaims.Any(c => GetClaimKind(c.Spec, c.Claim) == VolumeKind.Host))
        {
            return RelocationPolicy.None;
        }

        if (source.Kind == "StatefulSet")
        {
            return RelocationPolicy.AfterHostRemoval;
        }

        return allClaims.Any(c => !AllowsMultipleHosts(c.Spec)) ? RelocationPolicy.WithVolume : RelocationPolicy.Elsewhere;
    }

    private static bool AllowsMultipleHosts(YamlNode? claimName) =>
        claimName?["accessModes"]?.Items.Any(m => m.Text is "ReadWriteMany" or "ReadOnlyMany") == true;

    private VolumeDeclaration? ReadVolume(string ns, string name, YamlNode volume)
    {
        var source = volume.Entries.FirstOrDefault(e => e.Key != "name");
        switch (source.Key)
        {
            case null:
                return new VolumeDeclaration(name, VolumeKind.Ephemeral, CreateEvidence(volume.At, $"volume {name}"));
            case "emptyDir" or "ephemeral":
                return CreateDeclaration(VolumeKind.Ephemeral);
            case "hostPath" or "local":
                return CreateDeclaration(VolumeKind.Host) with { IsPerInstance = true };
            case "configMap" or "secret" or "projected" or "downwardAPI" or "image":
                return CreateDeclaration(VolumeKind.Configuration);
            case "persistentVolumeClaim":
                var claim = source.Value["claimName"]?.Text ?? name;
                var declaredClaim = objects.Find("PersistentVolumeClaim", ns, claim);
                var evidence = CreateEvidence(source.KeyPosition, $"persistentVolumeClaim {claim}");
                return new VolumeDeclaration(
                    claim,
                    declaredClaim is null ? VolumeKind.Claim : GetClaimKind(declaredClaim.Spec, declaredClaim),
                    evidence
                );
            default:
                return CreateDeclaration(VolumeKind.Claim);
        }

        VolumeDeclaration CreateDeclaration(VolumeKind kind) =>
            new(name, kind, CreateEvidence(source.KeyPosition, $"{source.Key} volume {name}"));
    }

    // A claim binds to the volume it names or to a volume of its class. It is host-local only if all candidates are.
    private VolumeKind GetClaimKind(YamlNode? spec, KubernetesObject? claim)
    {
        var storageClass = spec?["storageClassName"]?.Text;
        if (
            spec?["volumeName"]?.Text is { Length: > 0 } volumeName
            && objects.Find("PersistentVolume", "", volumeName) is { } bound
        )
        {
            return IsHostLocal(bound) ? VolumeKind.Host : VolumeKind.Claim;
        }

        if (
            storageClass is not null
            && objects.Find("StorageClass", "", storageClass)?.Node["provisioner"]?.Text is { } provisioner
            && HostBoundProvisioners.Contains(provisioner)
        )
        {
            return VolumeKind.Host;
        }

        var candidates = objects.GetByKind("PersistentVolume").Where(v => CanBindToClaim(v, storageClass, claim)).ToList();
        return candidates.Count > 0 && candidates.TrueForAll(IsHostLocal) ? VolumeKind.Host : VolumeKind.Claim;
    }

    private static bool CanBindToClaim(KubernetesObject volume, string? storageClass, KubernetesObject? claim)
    {
        if (volume.Spec?["claimRef"] is { } reference)
        {
            var referencedNamespace = reference["namespace"]?.Text ?? "default";
            return claim is not null && reference["name"]?.Text == claim.Name && referencedNamespace == claim.Namespace;
        }

        var volumeStorageClass = volume.Spec?["storageClassName"]?.Text ?? "";
        return volumeStorageClass == storageClass;
    }

    private static bool IsHostLocal(KubernetesObject volume) =>
        volume.Spec?["hostPath"] is not null || volume.Spec?["local"] is not null;

    private static Evidence CreateEvidence(SourcePosition at, string text) => new(EvidenceLayer.Manifest, at, text);
}
