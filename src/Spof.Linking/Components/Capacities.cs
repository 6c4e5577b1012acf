namespace Spof.Linking;

/// <summary>Works out what an instance carries and can take from what it requests and from what its autoscaler keeps it at.</summary>
internal static class Capacities
{
    /// <summary>What all containers of one instance request and are held to; a sum in which one is missing is not known.</summary>
    public static InstanceResources? ResourcesOf(WorkloadDeclaration workload) => Sum(Running(workload));

    /// <summary>
    /// An autoscaler adds instances until the average CPU is at its target: a share of the request, or an amount. So much each instance
    /// carries at peak. Its host keeps the request for it, so it takes that for sure; it is throttled at the limit, and without one
    /// takes what its host has to spare.
    /// </summary>
    /// <returns>Nothing without an autoscaler; else either the capacity, or why it is not known.</returns>
    public static (Capacity? Capacity, Unknown? Unknown) CapacityOfWorkload(WorkloadDeclaration workload)
    {
        if (workload.Scaling is not { } scaling)
        {
            return default;
        }

        ContainerDeclaration[] measured =
        [
            .. Running(workload).Where(c => scaling.Container is null || c.Name == scaling.Container),
        ];
        var without = measured.FirstOrDefault(c => c.Resources?.CpuRequest is null);
        var reason = scaling.UnknownReason
            ?? (
                measured.Length == 0 ? $"the autoscaler measures container '{scaling.Container}', which does not exist"
                : without is not null
                    ? $"container '{without.Name}' has no CPU request, so the autoscaler cannot calculate its utilization"
                : null
            );
        if (reason is not null)
        {
            return (null, new Unknown(Unknown.Load, reason, scaling.At.At));
        }

        var resources = Sum(measured)!;
        var request = resources.CpuRequest!.Value;
        return (
            new Capacity
            {
                Source = LoadSource.Autoscaler,
                Unit = "cores",
                Load = scaling.Cores ?? scaling.Utilisation!.Value * request,
                Assured = request,
                Most = resources.CpuLimit,
                Evidence = [.. resources.Evidence.Where(e => e.Text.Contains("cpu", StringComparison.Ordinal)), scaling.At],
            },
            null
        );
    }

    private static ContainerDeclaration[] Running(WorkloadDeclaration workload) => [.. workload.Containers.Where(c => !c.IsInit)];

    private static InstanceResources? Sum(ContainerDeclaration[] containers)
    {
        var declared = containers.Select(c => c.Resources ?? new InstanceResources()).ToArray();
        return !declared.Any(r => r.Evidence.Length > 0)
            ? null
            : new InstanceResources
            {
                CpuRequest = Of(r => r.CpuRequest),
                CpuLimit = Of(r => r.CpuLimit),
                MemoryRequest = Of(r => r.MemoryRequest),
                MemoryLimit = Of(r => r.MemoryLimit),
                Evidence = [.. declared.SelectMany(r => r.Evidence)],
            };

        decimal? Of(Func<InstanceResources, decimal?> value) =>
            declared.All(r => value(r) is not null) ? declared.Sum(value) : null;
    }
}
