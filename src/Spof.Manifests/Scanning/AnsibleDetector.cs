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
        if (!isRoleFile && !file.Text.Contains("hosts:", StringComparison.Ordinal))
        {
            return false;
        }

        var mentionsServiceModule = Array.Exists(ServiceModuleNames, name =>
            file.Text.Contains(name + ":", StringComparison.Ordinal)
        );
        if (!mentionsServiceModule || file.Yaml.Documents.FirstOrDefault() is not YamlSequence root)
        {
            return false;
        }

        if (isRoleFile)
        {
            return root.Items.Any(IsServiceTask);
        }

        return root.Items.Any(play => play["hosts"] is not null && GetTasks(play).Any(IsServiceTask));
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
