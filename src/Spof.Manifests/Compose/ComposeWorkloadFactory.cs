using Spof.Manifests.Containers;

namespace Spof.Manifests.Compose;

/// <summary>Converts a Compose service to a workload declaration that contains no unredacted values.</summary>
internal static class ComposeWorkloadFactory
{
    public static WorkloadDeclaration CreateWorkload(
        ComposeService service,
        bool isJob,
        IReadOnlyList<SourcePosition> definitions,
        ComposeContext context
    )
    {
        var isSwarm = IsSwarmService(service.Node);
        var unknowns = service.Unknowns.ToList();
        if (isSwarm)
        {
            unknowns.Add(new UnknownFact("host", "the service runs in a swarm whose nodes are not in the file", service.At));
        }

        if (service.Node["network_mode"] is { Text: "host" } mode)
        {
            unknowns.Add(
                new UnknownFact(
                    "published ports",
                    "with network_mode host every port of the process is a port of the host",
                    mode.At
                )
            );
        }

        var role = isJob ? WorkloadRole.Job : WorkloadRole.Service;
        var updateOfAllTasks = isSwarm ? FindSwarmUpdateOfAllTasks(service) : null;
        var updateStyle = isSwarm && updateOfAllTasks is null ? UpdateStyle.Rolling : UpdateStyle.AllAtOnce;

        // Swarm reschedules a task on another node, but a host volume stays on the failed node.
        var relocation =
            isSwarm && !service.Mounts.Any(m => m.Volume.Kind == VolumeKind.Host)
                ? RelocationPolicy.Elsewhere
                : RelocationPolicy.None;
        return new WorkloadDeclaration
        {
            Id = service.Id,
            Name = service.Name,
            Scope = context.ProjectName,
            SourceKind = "service",
            Role = role,
            Instances = service.Instances,
            InstancesAt = service.InstancesAt,
            Containers = [CreateContainer(service, context)],
            Placement = isSwarm
                ? new PlacementDeclaration()
                : new PlacementDeclaration
                {
                    Host = context.ProjectName,
                    Restrictions =
                    [
                        new PlacementRestriction(
                            FailureDomainKind.Host,
                            ComposeContext.CreateEvidence(service.At, $"{service.Name}:")
                        ),
                    ],
                },
            Update = updateStyle,
            UpdateAt = updateOfAllTasks,
            Repair = GetRestartBehavior(service.Node, isSwarm),
            Relocation = relocation,
            Volumes =
            [
                .. service.Mounts.Select(m =>
                    m.Volume with
                    {
                        IsPerInstance = m.Volume.Kind == VolumeKind.Host && isSwarm && !IsPinnedToOneNode(service.Node),
                    }
                ),
            ],
            Configuration = [.. service.Environment.Files],
            DependsOn = [.. service.DependsOn],
            At = ComposeContext.CreateEvidence(service.At, $"{service.Name}:"),
            Variants =
            [
                .. definitions.Where(d => d != service.At).Select(d => ComposeContext.CreateEvidence(d, $"{service.Name}:")),
            ],
            Unknowns = [.. unknowns],
        };
    }

    /// <summary>Determines whether a service uses settings that only Docker Swarm supports.</summary>
    public static bool IsSwarmService(YamlNode service) =>
        service.Find("deploy", "placement") is { IsNull: false }
        || service.Find("deploy", "mode")?.Text is "global" or "global-job";

    private static bool IsPinnedToOneNode(YamlNode service) =>
        (service.Find("deploy", "placement", "constraints")?.Items ?? []).Any(rule =>
            rule.Text?.Split("==", StringSplitOptions.TrimEntries) is ["node.hostname" or "node.id", _]
        );

    private static ContainerDeclaration CreateContainer(ComposeService service, ComposeContext context)
    {
        var ports = ComposePortReader.ReadContainerPorts(service.Node, context);
        ports.UnionWith(service.Build.StageAndAncestors.SelectMany(s => s.ExposedPorts));
        return new ContainerDeclaration
        {
            Name = service.Name,
            Image = service.Image?.Text,
            ImageAt = service.ImageAt,
            Build = service.Build.Declaration,
            Ports = [.. ports],
            Environment = [.. service.Environment.ToSettings(), .. ReadCommandLineSettings(service)],
            Arguments = CommandLineRedactor.RedactArguments(service.CommandLine),
            // No probes are declared: without Swarm, a health check only delays dependent services and never causes a restart.
            HealthCheck = ComposeHealthCheckReader.Read(service.Node, context),
            Resources = ComposeResourceReader.ReadResources(service.Node, context),
        };
    }

    private static IEnumerable<Setting> ReadCommandLineSettings(ComposeService service)
    {
        foreach (var (key, value, _) in CommandLineSettings.ParseSettings(service.CommandLine))
        {
            var evidence = ComposeContext.CreateEvidence(service.CommandLineAt, $"argument {key}");
            yield return value.Contains("${", StringComparison.Ordinal)
                ? SettingFactory.CreateUnknown(key, "a variable on the command line is not set", [evidence])
                : SettingFactory.Create(key, value, [evidence]);
        }
    }

    private static SelfHealingPolicy GetRestartBehavior(YamlNode service, bool isSwarm)
    {
        var condition = service.Find("deploy", "restart_policy", "condition")?.Text;
        if (service["restart"]?.Text is { } restart && !isSwarm)
        {
            var restarts = restart is "always" or "unless-stopped" || restart.StartsWith("on-failure", StringComparison.Ordinal);
            return restarts ? SelfHealingPolicy.OnExit : SelfHealingPolicy.None;
        }

        if (isSwarm)
        {
            return condition == "none" ? SelfHealingPolicy.None : SelfHealingPolicy.OnExitOrUnhealthy;
        }

        if (condition is null)
        {
            var hasRestartPolicy = service.Find("deploy", "restart_policy") is { IsNull: false };
            return hasRestartPolicy ? SelfHealingPolicy.OnExit : SelfHealingPolicy.None;
        }

        return condition is "any" or "on-failure" ? SelfHealingPolicy.OnExit : SelfHealingPolicy.None;
    }

    /// <summary>Returns the setting that makes Swarm stop all tasks before it starts new ones; null if there is none.</summary>
    private static Evidence? FindSwarmUpdateOfAllTasks(ComposeService service)
    {
        var update = service.Node.Find("deploy", "update_config");
        if (update?["parallelism"] is not { IntegerValue: { } tasks } parallelism || update["order"]?.Text == "start-first")
        {
            return null;
        }

        // A parallelism of 0 means all tasks.
        var coversAllTasks = tasks == 0 || (tasks > 1 && tasks >= service.Instances.Max);
        return coversAllTasks ? ComposeContext.CreateEvidence(parallelism.At, $"parallelism: {tasks}") : null;
    }
}
