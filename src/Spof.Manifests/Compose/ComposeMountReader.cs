using Spof.Manifests.Containers;

namespace Spof.Manifests.Compose;

/// <summary>Reads the volumes, tmpfs mounts, configs and secrets of a service. The last mount of a path wins.</summary>
internal sealed class ComposeMountReader(ComposeContext context)
{
    private static readonly string[] ConfigurationExtensions =
    [
        ".conf",
        ".cfg",
        ".cnf",
        ".ini",
        ".json",
        ".yaml",
        ".yml",
        ".toml",
        ".properties",
        ".xml",
        ".template",
        ".tmpl",
        ".env",
        ".pem",
        ".crt",
        ".key",
    ];

    private readonly List<ComposeMount> _mounts = [];

    public static List<ComposeMount> Read(YamlNode service, ComposeContext context)
    {
        var reader = new ComposeMountReader(context);
        foreach (var node in service["volumes"]?.Items ?? [])
        {
            if (node is YamlMapping)
            {
                reader.AddLongSyntaxVolume(node);
            }
            else
            {
                reader.AddShortSyntaxVolume(node);
            }
        }

        foreach (var node in ComposeContext.GetItemsOrSelf(service["tmpfs"]))
        {
            reader.AddMount(node, context.Expand(node).Text.Split(':')[0], source: null, VolumeKind.Ephemeral);
        }

        foreach (var node in service["configs"]?.Items ?? [])
        {
            reader.AddConfigOrSecret(node, "configs", name => "/" + name);
        }

        foreach (var node in service["secrets"]?.Items ?? [])
        {
            reader.AddConfigOrSecret(node, "secrets", name => "/run/secrets/" + name);
        }

        return [.. Enumerable.Reverse(reader._mounts).DistinctBy(m => m.Target, StringComparer.Ordinal).Reverse()];
    }

    private void AddShortSyntaxVolume(YamlNode node)
    {
        var text = context.Expand(node).Text;
        var parts = SplitVolumeSpec(text);
        if (parts is [var anonymous])
        {
            AddMount(node, anonymous, source: null, VolumeKind.Ephemeral);
            return;
        }

        if (parts.Count < 2)
        {
            return;
        }

        var isReadOnly = parts.Count > 2 && parts[2].Split(',').Contains("ro");
        if (IsHostPath(parts[0]))
        {
            AddBindMount(node, parts[0], parts[1], isReadOnly);
        }
        else
        {
            AddNamedVolume(node, parts[0], parts[1]);
        }
    }

    private void AddLongSyntaxVolume(YamlNode node)
    {
        var source = context.Expand(node["source"]).Text;
        var target = context.Expand(node["target"]).Text;
        switch (node["type"]?.Text ?? "volume")
        {
            case "tmpfs":
                AddMount(node, target, source: null, VolumeKind.Ephemeral);
                break;
            case "bind":
                AddBindMount(node, source, target, node["read_only"]?.BooleanValue == true);
                break;
            case "cluster":
                AddMount(node, target, source: null, VolumeKind.Claim, name: source);
                break;
            case "volume" when source.Length > 0:
                AddNamedVolume(node, source, target);
                break;
            default:
                AddMount(node, target, source: null, VolumeKind.Ephemeral);
                break;
        }
    }

    private void AddNamedVolume(YamlNode node, string name, string target)
    {
        var definition = context.Root.Find("volumes", name);
        var driver = context.Expand(definition?["driver"]).Text;
        var type = context.Expand(definition?.Find("driver_opts", "type")).Text;
        var isRemote =
            (driver.Length > 0 && driver != "local")
            || type.StartsWith("nfs", StringComparison.Ordinal)
            || type is "cifs" or "glusterfs";
        AddMount(node, target, source: null, isRemote ? VolumeKind.Claim : VolumeKind.Host, name);
    }

    private void AddBindMount(YamlNode node, string source, string target, bool isReadOnly)
    {
        // Docker creates a missing folder, so a writable "./data" does not mean the source folder "Data".
        var mayBeCreated = !isReadOnly && !Path.HasExtension(source);
        var path =
            source.Contains('$') ? null
            : mayBeCreated ? RepositoryPath.Resolve(RepositoryPath.GetFolder(node.At.Path), source)
            : context.ResolvePath(node, source);
        var isConfiguration = isReadOnly || IsConfigurationSource(source, path);
        AddMount(node, target, path, isConfiguration ? VolumeKind.Configuration : VolumeKind.Host, source);
    }

    private bool IsConfigurationSource(string source, string? path)
    {
        if (
            source.EndsWith(".sock", StringComparison.Ordinal)
            || ConfigurationExtensions.Any(e => source.EndsWith(e, StringComparison.OrdinalIgnoreCase))
        )
        {
            return true;
        }

        // Files that are checked into the repository are configuration, not data that the service writes.
        var files = context.ScanContext.Files;
        return path is not null && (files.Contains(path) || ScannedFolder.EnumerateFiles(files, path).Any());
    }

    private void AddConfigOrSecret(YamlNode node, string section, Func<string, string> getDefaultTarget)
    {
        var name = node.Text ?? node["source"]?.Text;
        if (name is null)
        {
            return;
        }

        var target = context.Expand(node["target"]).Text;
        if (target.Length == 0)
        {
            target = getDefaultTarget(name);
        }
        else if (!target.StartsWith('/'))
        {
            target = getDefaultTarget(target);
        }

        var definition = context.Root.Find(section, name);
        var file = definition?["file"] is { } path ? context.ResolvePath(path, context.Expand(path).Text) : null;
        var volume = new VolumeDeclaration(
            name,
            VolumeKind.Configuration,
            ComposeContext.CreateEvidence(node.At, $"{section}: {name}")
        );
        if (section == "configs" && definition?["content"] is YamlScalar { Text: not null } content)
        {
            var at = new SourcePosition(content.At.Path, content.Line + (content.IsBlock ? 1 : 0));
            AddMount(new ComposeMount(target, Source: null, context.Expand(content).Text, at, volume));
        }
        else
        {
            AddMount(new ComposeMount(target, file, Content: null, ContentAt: null, volume));
        }
    }

    private void AddMount(YamlNode node, string target, string? source, VolumeKind kind, string? name = null)
    {
        var evidence = ComposeContext.CreateEvidence(node.At, $"volume {target}");
        var volume = new VolumeDeclaration(name ?? target, kind, evidence) { MountPath = target };
        AddMount(new ComposeMount(target, source, Content: null, ContentAt: null, volume));
    }

    private void AddMount(ComposeMount mount) => _mounts.Add(mount);

    private static bool IsHostPath(string source) =>
        source.StartsWith('.')
        || source.StartsWith('/')
        || source.StartsWith('~')
        || source.StartsWith('$')
        || source.Contains('\\')
        || source.Contains('/')
        || (source.Length == 2 && source[1] == ':');

    /// <summary>Splits a volume into source, target and mode, ignoring colons in drive letters and variable defaults.</summary>
    private static List<string> SplitVolumeSpec(string text)
    {
        var parts = new List<string>();
        var start = 0;
        var depth = 0;
        for (var i = 0; i < text.Length; i++)
        {
            depth += text[i] switch
            {
                '{' => 1,
                '}' => -1,
                _ => 0,
            };
            var isDrive = i - start == 1 && char.IsAsciiLetter(text[start]) && i + 1 < text.Length && text[i + 1] is '\\' or '/';
            if (text[i] != ':' || depth > 0 || (isDrive && (parts.Count == 0 || text[i + 1] == '\\')))
            {
                continue;
            }

            parts.Add(text[start..i]);
            start = i + 1;
        }

        parts.Add(text[start..]);
        return parts;
    }
}
