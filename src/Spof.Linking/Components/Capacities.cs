namespace Spof.Linking;

/// <summary>Calculates the load and capacity of an instance from its resource requests and its autoscaler target.</summary>
internal static class Capacities
{
    /// <summary>
    /// Sums the requests and limits of an instance's containers. A sum is null if any container omits the value.
    /// </summary>
    public static InstanceResources? ResourcesOf(WorkloadDeclaration workload) => Sum(Running(workload));

    /// <summary>
    /// Calculates the CPU load and capacity of an instance. The peak load is the autoscaler's target, either a fraction of the
    /// request or an absolute amount. The request is the guaranteed capacity, and the limit, if any, is the maximum.
    /// </summary>
    /// <returns>Either the capacity or the reason that it is unknown. Both are null if there is no autoscaler.</returns>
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
        var withoutCpuRequest = measured.FirstOrDefault(c => c.Resources?.CpuRequest is null);
        var reason = scaling.UnknownReason;
        if (measured.Length == 0)
        {
            reason ??= $"the autoscaler measures container '{scaling.Container}', which does not exist";
        }
        else if (withoutCpuRequest is not null)
        {
            reason ??=
                $"container '{withoutCpuRequest.Name}' has no CPU request, so the autoscaler cannot calculate its utilization";
        }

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
