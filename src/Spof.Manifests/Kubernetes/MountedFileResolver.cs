using Spof.Manifests.Containers;

namespace Spof.Manifests.Kubernetes;

/// <summary>Represents a ConfigMap or Secret entry that is mounted as a file.</summary>
/// <param name="Path">The path in the container.</param>
/// <param name="Value">The entry that provides the content.</param>
internal sealed record MountedFile(string Path, ConfigurationValue Value)
{
    public string Name => RepositoryPath.GetFileName(Path);
}

/// <summary>Finds the configuration files that a container mounts.</summary>
internal sealed class MountedFileResolver(ConfigurationValueLookup configuration)
{
    /// <summary>Returns the files that a container mounts from ConfigMaps and Secrets.</summary>
    /// <param name="ns">The namespace of the pod.</param>
    /// <param name="podSpec">The pod spec.</param>
    /// <param name="container">A container of the pod.</param>
    public IReadOnlyList<MountedFile> GetMountedFiles(string ns, YamlNode podSpec, YamlNode container)
    {
        var files = new List<MountedFile>();
        foreach (var mount in container["volumeMounts"]?.Items ?? [])
        {
            var volume = FindVolume(podSpec, mount);
            if (volume is null || mount["mountPath"]?.Text is not { } mountPath)
            {
                continue;
            }

            var subPath = mount["subPath"]?.Text;
            foreach (var (path, value) in GetVolumeFiles(ns, volume))
            {
                if (subPath is null)
                {
                    files.Add(new MountedFile($"{mountPath.TrimEnd('/')}/{path}", value));
                }
                else if (subPath == path)
                {
                    files.Add(new MountedFile(mountPath, value));
                }
            }
        }

        return files;
    }

    /// <summary>Returns the required mounts whose ConfigMap, Secret or key is not in the scanned files.</summary>
    public IEnumerable<MissingFile> FindMissingFiles(string ns, YamlNode podSpec, YamlNode container)
    {
        foreach (var mount in container["volumeMounts"]?.Items ?? [])
        {
            var volume = FindVolume(podSpec, mount);
            if (volume is null || mount["mountPath"]?.Text is not { } path)
            {
                continue;
            }

            foreach (var (kind, name, reference) in GetVolumeSources(volume))
            {
                if (reference["optional"]?.BooleanValue == true || IsCreatedByPlatform(name))
                {
                    continue;
                }

                if (configuration.GetValues(kind, ns, name) is not { } values)
                {
                    yield return new MissingFile(path, $"{kind} '{name}' is missing", mount.At, kind == "Secret");
                }
                else if (FindSubPathKey(volume, mount, reference) is { } key && values.All(value => value.Key != key))
                {
                    yield return new MissingFile(path, $"{kind} '{name}' has no key '{key}'", mount.At, kind == "Secret");
                }
            }
        }
    }

    private static YamlNode? FindVolume(YamlNode podSpec, YamlNode mount) =>
        podSpec["volumes"]?.Items.FirstOrDefault(volume => volume["name"]?.Text is { } name && name == mount["name"]?.Text);

    /// <summary>Returns the <c>subPath</c> of a mount if it directly names a key of the volume source; otherwise, null.</summary>
    private static string? FindSubPathKey(YamlNode volume, YamlNode mount, YamlNode reference)
    {
        if (volume["projected"] is not null || reference["items"] is not null)
        {
            return null;
        }

        return mount["subPath"]?.Text is { } subPath && !subPath.Contains('/') ? subPath : null;
    }

    private static bool IsCreatedByPlatform(string name) => name is "kube-root-ca.crt" or "openshift-service-ca.crt";

    private IEnumerable<(string Path, ConfigurationValue Value)> GetVolumeFiles(string ns, YamlNode volume)
    {
        foreach (var (kind, name, reference) in GetVolumeSources(volume))
        {
            var items = reference["items"]?.Items;
            foreach (var value in configuration.GetValues(kind, ns, name) ?? [])
            {
                var item = items?.FirstOrDefault(i => i["key"]?.Text == value.Key);
                if (items is null || item is not null)
                {
                    yield return (item?["path"]?.Text ?? value.Key, value);
                }
            }
        }
    }

    private static IEnumerable<(string Kind, string Name, YamlNode Reference)> GetVolumeSources(YamlNode volume)
    {
        IEnumerable<YamlNode> sources = volume.Find("projected", "sources")?.Items ?? [volume];
        foreach (var source in sources)
        {
            // A projected source references its Secret with "name" instead of "secretName".
            var secretName = source == volume ? "secretName" : "name";
            (string Field, string Kind, string NameKey)[] sourceKinds =
            [
                ("configMap", "ConfigMap", "name"),
                ("secret", "Secret", secretName),
            ];
            foreach (var (field, kind, nameKey) in sourceKinds)
            {
                if (source[field] is { } reference && reference[nameKey]?.Text is { } name)
                {
                    yield return (kind, name, reference);
                }
            }
        }
    }
}
