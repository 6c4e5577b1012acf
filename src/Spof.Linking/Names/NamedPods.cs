namespace Spof.Linking;

/// <summary>
/// Creates components for StatefulSet pods (<c>orders-db-0.orders-db</c>) and cloud cluster instances that callers address
/// directly. Such a caller cannot fail over to the other instances.
/// </summary>
internal sealed class NamedPods(TargetGraph graph)
{
    private readonly Dictionary<string, string> _workloads = new(StringComparer.Ordinal);
    private readonly ILookup<string, NameDeclaration> _selecting = graph
        .Declaration.Names.Where(n => n.Pod is not null)
        .ToLookup(n => n.Name, StringComparer.Ordinal);

    /// <summary>
    /// Returns the id of the pod if the host names one of several instances; otherwise, the id of the workload.
    /// </summary>
    /// <param name="workload">The id of the component that the host resolves to.</param>
    /// <param name="host">The host name.</param>
    /// <param name="caller">The caller. A workload that names its own pods, to form a cluster, gets no pod component.</param>
    public string Named(string workload, string host, Caller caller)
    {
        if (
            caller.From == workload
            || graph.Find(workload) is not { CanFail: true, Instances: not { IsExact: true, Max: <= 1 } } component
            || PodAt(host, component) is not { } name
        )
        {
            return workload;
        }

        var id = $"{workload}#{name.ToLowerInvariant()}";
        if (_workloads.TryAdd(id, workload))
        {
            if (component.Replication == ReplicationStyle.Independent)
            {
                // Callers that name single pods may partition or copy the data themselves.
                graph.Replace(
                    component with
                    {
                        Replication = ReplicationStyle.Unknown,
                        Failover = Failover.Unknown,
                        Required = Count.Exactly(1),
                    }
                );
            }

            graph.AddComponent(ComponentFactory.PodOf(component, id, name));
            graph.AddDependency(
                new Dependency
                {
                    From = id,
                    Targets = [workload],
                    Strength = Strength.Hard,
                    Evidence = component.Evidence[..1],
                }
            );
        }

        return id;
    }

    /// <summary>Returns the id of the workload that a pod component belongs to, or null for any other id.</summary>
    public string? WorkloadOf(string id) => _workloads.GetValueOrDefault(id);

    private string? PodAt(string host, Component component) =>
        _selecting[host.Split('.')[0]].FirstOrDefault(n => n.WorkloadIds.Any(id => graph.Find(id)?.Id == component.Id))?.Pod
        ?? (
            graph.Declaration.Kind == TargetKind.Kubernetes
            && host.Split('.') is [var name, _, ..]
            && name.StartsWith(component.Name + "-", StringComparison.OrdinalIgnoreCase)
            && int.TryParse(name.AsSpan(component.Name.Length + 1), out _)
                ? name
                : null
        );
}
