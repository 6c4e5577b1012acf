namespace Spof.Analysis.Graphs;

/// <summary>Describes how many instances of a component can fail before it is down, in the best or the worst case.</summary>
/// <param name="Instances">The number of running instances; <see cref="Many"/> if it has no known bound.</param>
/// <param name="Threshold">The number of failures that take it down (n − k + 1); <see cref="Never"/> if no number does.</param>
/// <param name="HasPrimary">
/// True if the primary is modeled separately from its standbys, because failover is not known to be automatic. The value is the
/// same in the best and the worst case, so that both use the same events.
/// </param>
/// <param name="PrimaryDecides">True if the failure of the primary alone stops writes.</param>
internal readonly record struct Redundancy(int Instances, int Threshold, bool HasPrimary, bool PrimaryDecides)
{
    /// <summary>True if the declared load requires more instances than the component otherwise does.</summary>
    public bool LoadDecides { get; private init; }

    /// <summary>True if writes rely on an automatic failover, which can itself fail, when the primary fails.</summary>
    public bool TakesOver { get; private init; }

    public const int Many = 1_000_000;

    public const int Never = int.MaxValue;

    /// <param name="component">The component.</param>
    /// <param name="reading">Whether to assume the best or the worst case for unknown values.</param>
    /// <param name="mode">The mode to analyze. Writes can require more instances than reads.</param>
    public static Redundancy OfComponent(Component component, Reading reading, Mode mode = Mode.Read)
    {
        if (!component.CanFail)
        {
            return new(0, Never, false, false);
        }

        if (IsThirdParty(component))
        {
            return new(1, 1, false, false);
        }

        var favourable = reading == Reading.Favourable;
        var (instances, required) = favourable
            ? Fewest(component, RequiredFor(component, mode))
            : Most(component, RequiredFor(component, mode));
        if (SharesNoState(component, favourable))
        {
            required = instances;
        }

        var forLoad = Math.Min(NeededForLoad(component), instances);
        var loadDecides = required > 0 && forLoad > required;
        required = Math.Clamp(loadDecides ? forLoad : required, 0, instances);

        var failover = component.Failover.Kind;
        var hasPrimary =
            component.Replication == ReplicationStyle.PrimaryReplica
            && failover is FailoverKind.None or FailoverKind.Manual or FailoverKind.Unknown
            && (component.Instances.Min ?? component.Instances.Max ?? Many) > 1;
        return new(
            instances,
            required == 0 ? Never : instances - required + 1,
            hasPrimary,
            hasPrimary && (failover != FailoverKind.Unknown || !favourable)
        )
        {
            LoadDecides = loadDecides,
            TakesOver =
                mode == Mode.Write
                && component.Replication == ReplicationStyle.PrimaryReplica
                && failover == FailoverKind.Automatic
                && instances > 1,
        };
    }

    /// <summary>
    /// Returns true if the instances share the load. With a primary and standbys, one instance carries all of it.
    /// </summary>
    public static bool SharesLoad(Component component) => component.Replication != ReplicationStyle.PrimaryReplica;

    /// <summary>
    /// Returns true for a third party, which fails as a whole because its instances are not visible. Other external hosts, such
    /// as managed databases, have known or unknown redundancy like any other component.
    /// </summary>
    public static bool IsThirdParty(Component component) => component.Kind == ComponentKind.ThirdParty;

    /// <summary>
    /// Returns ⌈peak load ÷ (capacity per instance · maximum utilization)⌉, or 0 if it is unknown. It requires an exact instance
    /// count, because an autoscaler runs more than its minimum at peak load.
    /// </summary>
    private static int NeededForLoad(Component component) =>
        component is { Capacity: { Source: LoadSource.Declared } capacity, Instances.IsExact: true } && SharesLoad(component)
            ? capacity.NeededFor(capacity.Load)
            : 0;

    private static Count RequiredFor(Component component, Mode mode) =>
        mode == Mode.Write && component.RequiredToWrite is { } toWrite ? toWrite : component.Required;

    // Both cases use the lower bound of the instance count, because an autoscaler may be at its minimum.
    private static (int Instances, int Required) Fewest(Component component, Count required) =>
        (component.Instances.Min ?? component.Instances.Max ?? Many, required.Min ?? 1);

    private static (int Instances, int Required) Most(Component component, Count needed)
    {
        var required = needed.Max ?? (component.Instances.Min is { } n ? n : needed.Min ?? 1);
        return (component.Instances.Min ?? Math.Max(required, 1), required);
    }

    private static bool SharesNoState(Component component, bool favourable) =>
        component.Replication is ReplicationStyle.Sharded or ReplicationStyle.Independent
        || (component.Replication == ReplicationStyle.Unknown && !favourable);
}
