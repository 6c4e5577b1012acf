using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>Knows a Compose file by what it says, whatever its name: <c>stack.yml</c>, <c>podman-compose.yml</c>, <c>run/apps.yml</c>.</summary>
internal static class ComposeContent
{
    private static readonly string[] Sections =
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

    /// <summary>What a file that is laid over another one sets, where it gives neither an image nor a build.</summary>
    private static readonly string[] Additions =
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

    /// <summary>What the services of other formats have, and those of Compose have not: those of azure.yaml.</summary>
    private static readonly string[] ForeignKeys = ["project", "host", "language"];

    /// <summary>True for a key that Compose allows at the top of a file; it refuses all others.</summary>
    public static bool IsSection(string key) =>
        Sections.Contains(key, StringComparer.Ordinal) || key.StartsWith("x-", StringComparison.Ordinal);

    /// <summary>True when <c>services</c> is a map in which something has an image or is built, or which only adds to such a map.</summary>
    public static bool IsCompose(ManifestFile file) =>
        TextLines.HasKey(file.Text, "services")
        && file.Yaml.Documents.FirstOrDefault() is YamlMapping root
        && root.Entries.All(e => IsSection(e.Key))
        && root["services"] is YamlMapping { Entries.Count: > 0 } services
        && !services.Entries.Any(s => Array.Exists(ForeignKeys, k => s.Value[k] is not null))
        && (
            services.Entries.Any(s => (s.Value["image"] ?? s.Value["build"]) is not null)
            || services.Entries.All(s => IsAddition(s.Value))
        );

    private static bool IsAddition(YamlNode service) =>
        service.Entries.Count > 0 && service.Entries.All(e => Additions.Contains(e.Key, StringComparer.Ordinal));
}
