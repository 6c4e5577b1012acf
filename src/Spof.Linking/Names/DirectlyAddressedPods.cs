namespace Spof.Linking;

/// <summary>
/// Creates components for StatefulSet pods (<c>orders-db-0.orders-db</c>) and cloud cluster instances that callers address
/// directly. Such a caller cannot fail over to the other instances.
/// </summary>
internal sealed class DirectlyAddressedPods(TargetGraph graph)
{
    private readonly Dictionary<string, string> _workloadByPodId = new(StringComparer.Ordinal);
    private readonly ILookup<string, HostNameDeclaration> _singlePodServicesByName = graph
        .Declaration.Names.Where(n => n.Pod is not null)
        .ToLookup(n => n.Name, StringComparer.Ordinal);

    /// <summary>
    /// Returns the id of the pod if the host names one of several instances; otherwise, the id of the workload.
    /// </summary>
    /// <param name="workload">The id of the component that the host resolves to.</param>
    /// <param name="host">The host name.</param>
    /// <param name="caller">The caller. A workload that names its own pods, to form a cluster, gets no pod component.</param>
    public string ResolvePodOrWorkloadId(string workload, string host, AddressCaller caller)
    {
        if (
            caller.ComponentId == workload
            || graph.FindComponent(workload) is not { CanFail: true, Instances: not { IsExact: true, Max: <= 1 } } component
            || FindPodName(host, component) is not { } name
        )
        {
            return workload;
        }

        var id = ChildId.Format(workload, name.ToLowerInvariant());
        if (_workloadByPodId.TryAdd(id, workload))
        {
            if (component.Replication == ReplicationStyle.Independent)
            {
                // Callers that name single pods may partition or copy the data themselves.
                graph.ReplaceComponent(
                    component with
                    {
                        Replication = ReplicationStyle.Unknown,
                        Failover = Failover.Unknown,
                        Required = Count.FromExact(1),
                    }
                );
            }

            graph.AddComponent(ComponentFactory.CreatePod(component, id, name));
            graph.AddDependency(
                new Dependency
                {
                    From = id,
                    Targets = [workload],
                    Strength = DependencyStrength.Hard,
                    Evidence = component.Evidence[..1],
                }
            );
        }

        return id;
    }

    /// <summary>Returns the id of the workload that a pod component belongs to, or null for any other id.</summary>
    public string? FindWorkloadId(string id) => _workloadByPodId.GetValueOrDefault(id);

    private string? FindPodName(string host, Component component)
    {
        var labels = host.Split('.');
        var name = labels[0];
        var service = _singlePodServicesByName[name]
            .FirstOrDefault(n => n.WorkloadIds.Any(id => graph.FindComponent(id)?.Id == component.Id));
        if (service?.Pod is { } pod)
        {
            return pod;
        }

        if (!graph.Declaration.Kind.RunsInCluster || labels.Length < 2)
        {
            return null;
        }

        var isNumberedPod =
            name.StartsWith(component.Name + "-", StringComparison.OrdinalIgnoreCase)
            && int.TryParse(name.AsSpan(component.Name.Length + 1), out _);
        return isNumberedPod ? name : null;
    }
}
