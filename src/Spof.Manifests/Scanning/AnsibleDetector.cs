namespace Spof.Manifests.Scanning;

/// <summary>Detects Ansible plays and tasks that run services or containers.</summary>
internal static class AnsibleDetector
{
    private static readonly string[] ServiceModuleNames =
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

    public static bool StartsServices(ManifestFile file)
    {
        var isRoleFile =
            file.Folder.EndsWith("/tasks", StringComparison.Ordinal)
            || file.Folder.EndsWith("/handlers", StringComparison.Ordinal);
        return (isRoleFile || file.Text.Contains("hosts:", StringComparison.Ordinal))
            && Array.Exists(ServiceModuleNames, r => file.Text.Contains(r + ":", StringComparison.Ordinal))
            && file.Yaml.Documents.FirstOrDefault() is YamlSequence plays
            && (
                isRoleFile
                    ? plays.Items.Any(IsServiceTask)
                    : plays.Items.Any(p => p["hosts"] is not null && GetTasks(p).Any(IsServiceTask))
            );
    }

    private static IEnumerable<YamlNode> GetTasks(YamlNode play) =>
        ((string[])["pre_tasks", "tasks", "post_tasks", "handlers"])
            .SelectMany(s => play[s]?.Items ?? [])
            .SelectMany(t => t["block"]?.Items ?? [t]);

    /// <summary>
    /// Returns whether a task starts a service. Module names can be qualified: "community.docker.docker_container".
    /// </summary>
    private static bool IsServiceTask(YamlNode task) =>
        task.Entries.Any(e =>
            ServiceModuleNames.Contains(e.Key[(e.Key.LastIndexOf('.') + 1)..], StringComparer.Ordinal)
            && e.Value["state"]?.Text is not ("absent" or "stopped")
        );
}
