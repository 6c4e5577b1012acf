namespace Spof.Analysis.Graphs;

/// <summary>Describes how many instances of a component can fail before it is down, in the best or the worst case.</summary>
/// <param name="Instances">The number of running instances; <see cref="UnboundedInstances"/> if it has no known bound.</param>
/// <param name="Threshold">
/// The number of failed instances that takes it down, which is n − k + 1 if k of n are required.
/// <see cref="UnreachableThreshold"/> if no number does.
/// </param>
/// <param name="HasPrimary">
/// True if the primary is modeled separately from its standbys, because failover is not known to be automatic. The value is the
/// same in the best and the worst case, so that both use the same events.
/// </param>
/// <param name="IsPrimaryRequired">True if the failure of the primary alone stops writes.</param>
internal readonly record struct Redundancy(int Instances, int Threshold, bool HasPrimary, bool IsPrimaryRequired)
{
    /// <summary>True if the declared load requires more instances than the component otherwise does.</summary>
    public bool IsLimitedByLoad { get; private init; }

    /// <summary>True if writes rely on an automatic failover, which can itself fail, when the primary fails.</summary>
    public bool HasAutomaticFailover { get; private init; }

    public const int UnboundedInstances = 1_000_000;

    public const int UnreachableThreshold = int.MaxValue;

    /// <summary>Derives the redundancy from the instance count, replication style, failover and load of a component.</summary>
    /// <param name="component">The component.</param>
    /// <param name="analysisCase">Whether to assume the best or the worst case for unknown values.</param>
    /// <param name="mode">The mode to analyze. Writes can require more instances than reads.</param>
    public static Redundancy FromComponent(
        Component component,
        AnalysisCase analysisCase,
        OperationMode mode = OperationMode.Read
    )
    {
        if (!component.CanFail)
        {
            return new(Instances: 0, UnreachableThreshold, HasPrimary: false, IsPrimaryRequired: false);
        }

        if (IsThirdParty(component))
        {
            return new(Instances: 1, Threshold: 1, HasPrimary: false, IsPrimaryRequired: false);
        }

        var isBestCase = analysisCase == AnalysisCase.BestCase;
        var (instances, required) = isBestCase
            ? GetBestCaseCounts(component, GetRequiredInstances(component, mode))
            : GetWorstCaseCounts(component, GetRequiredInstances(component, mode));
        if (HasUnreplicatedState(component, isBestCase))
        {
            required = instances;
        }

        var requiredForLoad = Math.Min(GetInstancesRequiredForLoad(component), instances);
        var isLimitedByLoad = required > 0 && requiredForLoad > required;
        required = Math.Clamp(isLimitedByLoad ? requiredForLoad : required, 0, instances);

        var failover = component.Failover.Kind;
        var hasPrimary =
            component.Replication == ReplicationStyle.PrimaryReplica
            && failover is FailoverKind.None or FailoverKind.Manual or FailoverKind.Unknown
            && (component.Instances.Min ?? component.Instances.Max ?? UnboundedInstances) > 1;
        var threshold = required == 0 ? UnreachableThreshold : instances - required + 1;
        var isPrimaryRequired = hasPrimary && (failover != FailoverKind.Unknown || !isBestCase);
        return new(instances, threshold, hasPrimary, isPrimaryRequired)
        {
            IsLimitedByLoad = isLimitedByLoad,
            HasAutomaticFailover =
                mode == OperationMode.Write
                && component.Replication == ReplicationStyle.PrimaryReplica
                && failover == FailoverKind.Automatic
                && instances > 1,
        };
    }

    /// <summary>
    /// Returns true if the instances share the load. With a primary and standbys, one instance carries all of it.
    /// </summary>
    public static bool IsLoadShared(Component component) => component.Replication != ReplicationStyle.PrimaryReplica;

    /// <summary>
    /// Returns true for a third party, which fails as a whole because its instances are not visible. Other external hosts, such
    /// as managed databases, have known or unknown redundancy like any other component.
    /// </summary>
    public static bool IsThirdParty(Component component) => component.Kind == ComponentKind.ThirdParty;

    /// <summary>
    /// Returns ⌈peak load ÷ (capacity per instance · maximum utilization)⌉, or 0 if it is unknown. It requires an exact instance
    /// count, because an autoscaler runs more than its minimum at peak load.
    /// </summary>
    private static int GetInstancesRequiredForLoad(Component component) =>
        component is { Capacity: { Source: LoadSource.Declared } capacity, Instances.IsExact: true } && IsLoadShared(component)
            ? capacity.GetRequiredInstances(capacity.Load)
            : 0;

    private static Count GetRequiredInstances(Component component, OperationMode mode) =>
        mode == OperationMode.Write && component.RequiredToWrite is { } toWrite ? toWrite : component.Required;

    // Both cases use the lower bound of the instance count, because an autoscaler may be at its minimum.
    private static (int Instances, int Required) GetBestCaseCounts(Component component, Count required) =>
        (component.Instances.Min ?? component.Instances.Max ?? UnboundedInstances, required.Min ?? 1);

    private static (int Instances, int Required) GetWorstCaseCounts(Component component, Count needed)
    {
        var required = needed.Max ?? (component.Instances.Min is { } n ? n : needed.Min ?? 1);
        return (component.Instances.Min ?? Math.Max(required, 1), required);
    }

    private static bool HasUnreplicatedState(Component component, bool isBestCase) =>
        component.Replication is ReplicationStyle.Sharded or ReplicationStyle.Independent
        || (component.Replication == ReplicationStyle.Unknown && !isBestCase);
}
