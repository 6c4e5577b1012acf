using Spof.Manifests.Containers;

namespace Spof.Manifests.Compose;

/// <summary>Converts a Compose service to a workload declaration that contains no unredacted values.</summary>
internal static class ComposeWorkload
{
    public static WorkloadDeclaration WorkloadOfService(
        ComposeService service,
        bool isJob,
        IReadOnlyList<SourcePosition> definitions,
        ComposeContext context
    )
    {
        var isSwarm = IsForSwarm(service.Node);
        var unknowns = service.Unknowns.ToList();
        if (isSwarm)
        {
            unknowns.Add(new Unknown("host", "the service runs in a swarm whose nodes are not in the file", service.At));
        }

        if (service.Node["network_mode"] is { Text: "host" } mode)
        {
            unknowns.Add(
                new Unknown("published ports", "with network_mode host every port of the process is a port of the host", mode.At)
            );
        }

        var role = isJob ? WorkloadRole.Job : WorkloadRole.Service;
        var updateStyle = isSwarm ? SwarmUpdate(service.Node) : UpdateStyle.AllAtOnce;

        // Swarm reschedules a task on another node, but a host volume stays on the failed node.
        var relocation =
            isSwarm && !service.Mounts.Any(m => m.Volume.Kind == VolumeKind.Host) ? Relocation.Elsewhere : Relocation.None;
        return new WorkloadDeclaration
        {
            Id = service.Id,
            Name = service.Name,
            Scope = context.Project,
            SourceKind = "service",
            Role = role,
            Instances = service.Instances,
            InstancesAt = service.InstancesAt,
            Containers = [Container(service, context)],
            Placement = isSwarm
                ? new PlacementDeclaration()
                : new PlacementDeclaration
                {
                    Host = context.Project,
                    LimitedBy = [new LimitDeclaration(DomainKind.Host, ComposeContext.At(service.At, $"{service.Name}:"))],
                },
            Update = updateStyle,
            Repair = Repair(service.Node, isSwarm),
            Relocation = relocation,
            Volumes =
            [
                .. service.Mounts.Select(m =>
                    m.Volume with
                    {
                        IsPerInstance = m.Volume.Kind == VolumeKind.Host && isSwarm && !IsHeldToOneNode(service.Node),
                    }
                ),
            ],
            Configuration = [.. service.Environment.Files],
            DependsOn = [.. service.DependsOn],
            At = ComposeContext.At(service.At, $"{service.Name}:"),
            Variants = [.. definitions.Where(d => d != service.At).Select(d => ComposeContext.At(d, $"{service.Name}:"))],
            Unknowns = [.. unknowns],
        };
    }

    /// <summary>Determines whether a service uses settings that only Docker Swarm supports.</summary>
    public static bool IsForSwarm(YamlNode service) =>
        service.Find("deploy", "placement") is { IsNull: false }
        || service.Find("deploy", "mode")?.Text is "global" or "global-job";

    private static bool IsHeldToOneNode(YamlNode service) =>
        (service.Find("deploy", "placement", "constraints")?.Items ?? []).Any(rule =>
            rule.Text?.Split("==", StringSplitOptions.TrimEntries) is ["node.hostname" or "node.id", _]
        );

    private static ContainerDeclaration Container(ComposeService service, ComposeContext context)
    {
        var ports = ComposePorts.Container(service.Node, context);
        ports.UnionWith(service.Build.Lineage.SelectMany(s => s.Ports));
        return new ContainerDeclaration
        {
            Name = service.Name,
            Image = service.Image?.Text,
            ImageAt = service.ImageAt,
            Build = service.Build.Declaration,
            Ports = [.. ports],
            Environment = [.. service.Environment.ToSettings(), .. OnCommandLine(service)],
            Arguments = ShownArguments.ArgumentsToShow(service.Words),
            // No probes are declared: without Swarm, a health check only delays dependent services and never causes a restart.
            Resources = ComposeResources.ResourcesOfService(service.Node, context),
        };
    }

    private static IEnumerable<Setting> OnCommandLine(ComposeService service)
    {
        foreach (var (key, value, _) in CommandLineSettings.SettingsInArguments(service.Words))
        {
            var at = ComposeContext.At(service.WordsAt, $"argument {key}");
            yield return value.Contains("${", StringComparison.Ordinal)
                ? SettingFactory.Missing(key, "a variable on the command line is not set", [at])
                : SettingFactory.Create(key, value, [at]);
        }
    }

    private static SelfRepair Repair(YamlNode service, bool isSwarm)
    {
        var condition = service.Find("deploy", "restart_policy", "condition")?.Text;
        if (service["restart"]?.Text is { } restart && !isSwarm)
        {
            var restarts = restart is "always" or "unless-stopped" || restart.StartsWith("on-failure", StringComparison.Ordinal);
            return restarts ? SelfRepair.OnExit : SelfRepair.None;
        }

        if (isSwarm)
        {
            return condition == "none" ? SelfRepair.None : SelfRepair.OnExitOrUnhealthy;
        }

        return
            condition is "any" or "on-failure"
            || (condition is null && service.Find("deploy", "restart_policy") is { IsNull: false })
            ? SelfRepair.OnExit
            : SelfRepair.None;
    }

    // Swarm updates tasks one at a time, unless a parallelism of 0 requests all at once.
    private static UpdateStyle SwarmUpdate(YamlNode service) =>
        service.Find("deploy", "update_config", "parallelism")?.Integer == 0 ? UpdateStyle.AllAtOnce : UpdateStyle.Rolling;
}
