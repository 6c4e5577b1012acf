using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>Recognizes Compose files by content, for names such as <c>stack.yml</c> or <c>podman-compose.yml</c>.</summary>
internal static class ComposeContentDetector
{
    private static readonly string[] AllowedTopLevelKeys =
    [
        "version",
        "name",
        "include",
        "services",
        "networks",
        "volumes",
        "secrets",
        "configs",
        "models",
    ];

    /// <summary>The service keys that an override file typically sets when it specifies neither an image nor a build.</summary>
    private static readonly string[] OverrideServiceKeys =
    [
        "command",
        "container_name",
        "depends_on",
        "deploy",
        "entrypoint",
        "env_file",
        "environment",
        "expose",
        "extra_hosts",
        "healthcheck",
        "hostname",
        "labels",
        "links",
        "logging",
        "mem_limit",
        "network_mode",
        "networks",
        "ports",
        "profiles",
        "restart",
        "scale",
        "secrets",
        "volumes",
    ];

    /// <summary>The service keys of azure.yaml that Compose does not have.</summary>
    private static readonly string[] NonComposeServiceKeys = ["project", "host", "language"];

    /// <summary>Determines whether Compose allows a key at the top level of a file. Compose rejects all other keys.</summary>
    public static bool IsAllowedTopLevelKey(string key) =>
        AllowedTopLevelKeys.Contains(key, StringComparer.Ordinal) || key.StartsWith("x-", StringComparison.Ordinal);

    /// <summary>Determines whether a file has a service with an image or a build, or has only service overrides.</summary>
    public static bool IsCompose(ManifestFile file)
    {
        if (!TextLines.HasTopLevelKey(file.Text, "services") || file.Yaml.Documents.FirstOrDefault() is not YamlMapping root)
        {
            return false;
        }

        if (
            !root.Entries.All(e => IsAllowedTopLevelKey(e.Key))
            || root["services"] is not YamlMapping { Entries.Count: > 0 } services
        )
        {
            return false;
        }

        if (services.Entries.Any(s => Array.Exists(NonComposeServiceKeys, k => s.Value[k] is not null)))
        {
            return false;
        }

        var hasImageOrBuild = services.Entries.Any(s => (s.Value["image"] ?? s.Value["build"]) is not null);
        return hasImageOrBuild || services.Entries.All(s => IsServiceOverride(s.Value));
    }

    private static bool IsServiceOverride(YamlNode service) =>
        service.Entries.Count > 0 && service.Entries.All(e => OverrideServiceKeys.Contains(e.Key, StringComparer.Ordinal));
}
