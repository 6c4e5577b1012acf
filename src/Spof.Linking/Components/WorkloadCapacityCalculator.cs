namespace Spof.Linking;

/// <summary>Calculates the load and capacity of an instance from its resource requests and its autoscaler target.</summary>
internal static class WorkloadCapacityCalculator
{
    /// <summary>
    /// Sums the requests and limits of an instance's containers. A sum is null if any container omits the value.
    /// </summary>
    public static InstanceResources? GetInstanceResources(WorkloadDeclaration workload) =>
        SumResources(GetNonInitContainers(workload));

    /// <summary>
    /// Calculates the CPU load and capacity of an instance. The peak load is the autoscaler's target, either a fraction of the
    /// request or an absolute amount. The request is the guaranteed capacity, and the limit, if any, is the maximum.
    /// </summary>
    /// <returns>Either the capacity or the reason that it is unknown. Both are null if there is no autoscaler.</returns>
    public static (Capacity? Capacity, UnknownFact? Unknown) CalculateCapacity(WorkloadDeclaration workload)
    {
        if (workload.Scaling is not { } scaling)
        {
            return default;
        }

        ContainerDeclaration[] measured =
        [
            .. GetNonInitContainers(workload).Where(c => scaling.Container is null || c.Name == scaling.Container),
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
            return (null, new UnknownFact(UnknownFact.LoadSubject, reason, scaling.At.At));
        }

        var resources = SumResources(measured)!;
        var request = resources.CpuRequest!.Value;
        var capacity = new Capacity
        {
            Source = LoadSource.Autoscaler,
            Unit = "cores",
            Load = scaling.TargetCores ?? scaling.TargetUtilization!.Value * request,
            Assured = request,
            Most = resources.CpuLimit,
            Evidence = [.. resources.Evidence.Where(e => e.Text.Contains("cpu", StringComparison.Ordinal)), scaling.At],
        };
        return (capacity, Unknown: null);
    }

    private static ContainerDeclaration[] GetNonInitContainers(WorkloadDeclaration workload) =>
        [.. workload.Containers.Where(c => !c.IsInitContainer)];

    private static InstanceResources? SumResources(ContainerDeclaration[] containers)
    {
        var declared = containers.Select(c => c.Resources ?? new InstanceResources()).ToArray();
        return !declared.Any(r => r.Evidence.Length > 0)
            ? null
            : new InstanceResources
            {
                CpuRequest = SumIfAllKnown(r => r.CpuRequest),
                CpuLimit = SumIfAllKnown(r => r.CpuLimit),
                MemoryRequest = SumIfAllKnown(r => r.MemoryRequest),
                MemoryLimit = SumIfAllKnown(r => r.MemoryLimit),
                Evidence = [.. declared.SelectMany(r => r.Evidence)],
            };

        decimal? SumIfAllKnown(Func<InstanceResources, decimal?> value) =>
            declared.All(r => value(r) is not null) ? declared.Sum(value) : null;
    }
}
