namespace Spof.Manifests.Scanning;

/// <summary>Detects Ansible plays and tasks that run services or containers.</summary>
internal static class AnsiblePlays
{
    private static readonly string[] Runners =
    [
        "docker_container",
        "docker_compose",
        "docker_compose_v2",
        "docker_stack",
        "docker_swarm_service",
        "podman_container",
        "podman_play",
        "k8s",
        "helm",
        "systemd",
        "systemd_service",
        "service",
    ];

    public static bool Runs(ManifestFile file)
    {
        var isOfRole =
            file.Folder.EndsWith("/tasks", StringComparison.Ordinal)
            || file.Folder.EndsWith("/handlers", StringComparison.Ordinal);
        return (isOfRole || file.Text.Contains("hosts:", StringComparison.Ordinal))
            && Array.Exists(Runners, r => file.Text.Contains(r + ":", StringComparison.Ordinal))
            && file.Yaml.Documents.FirstOrDefault() is YamlSequence plays
            && (isOfRole ? plays.Items.Any(IsRunner) : plays.Items.Any(p => p["hosts"] is not null && Tasks(p).Any(IsRunner)));
    }

    private static IEnumerable<YamlNode> Tasks(YamlNode play) =>
        ((string[])["pre_tasks", "tasks", "post_tasks", "handlers"])
            .SelectMany(s => play[s]?.Items ?? [])
            .SelectMany(t => t["block"]?.Items ?? [t]);

    /// <summary>
    /// Returns whether a task starts a service. Module names can be qualified: "community.docker.docker_container".
    /// </summary>
    private static bool IsRunner(YamlNode task) =>
        task.Entries.Any(e =>
            Runners.Contains(e.Key[(e.Key.LastIndexOf('.') + 1)..], StringComparer.Ordinal)
            && e.Value["state"]?.Text is not ("absent" or "stopped")
        );
}
