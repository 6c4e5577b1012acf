namespace Spof.Manifests.Clustering;

/// <summary>Resolves host names that refer to exactly one workload.</summary>
internal sealed class WorkloadHostResolver
{
    /// <summary>The scope of the names that resolve from every scope.</summary>
    private const string GlobalScope = "";
    private readonly Dictionary<(string Scope, string Name), string> _workloadIdsByHost = [];

    public WorkloadHostResolver(IEnumerable<HostNameDeclaration> names)
    {
        foreach (var name in names.Where(n => n.WorkloadIds.Length == 1))
        {
            _workloadIdsByHost.TryAdd((name.Scope, name.Name.ToLowerInvariant()), name.WorkloadIds[0]);
            foreach (var other in name.OtherNames)
            {
                _workloadIdsByHost.TryAdd((GlobalScope, other.ToLowerInvariant()), name.WorkloadIds[0]);
            }
        }
    }

    /// <summary>Returns the ID of the workload, or null if the host name is undeclared or refers to several workloads.</summary>
    /// <param name="scope">The scope in which a short name is looked up.</param>
    /// <param name="host">The host name.</param>
    public string? FindWorkloadId(string scope, string host)
    {
        var name = host.ToLowerInvariant();
        if (
            _workloadIdsByHost.TryGetValue((scope, name), out var id)
            || _workloadIdsByHost.TryGetValue((GlobalScope, name), out id)
        )
        {
            return id;
        }

        return IsStatefulSetPodName(name) && name.IndexOf('.', StringComparison.Ordinal) is > 0 and var dot
            ? FindWorkloadId(scope, name[(dot + 1)..])
            : null;
    }

    /// <summary>Determines whether a host name is the stable name of a StatefulSet pod, such as <c>redis-0.redis</c>.</summary>
    private static bool IsStatefulSetPodName(string name)
    {
        var pod = name.Split('.')[0];
        return pod.LastIndexOf('-') is > 0 and var dash && int.TryParse(pod.AsSpan(dash + 1), out _);
    }
}
