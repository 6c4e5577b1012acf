namespace Spof.Linking;

/// <summary>
/// Applies autoscalers to workloads of other repositories if they lower the minimum instance count. A higher count is ignored,
/// because the workload's volumes may prevent it. Replicated stores are not changed.
/// </summary>
internal sealed class CrossRepositoryAutoscalers(ProviderIndex providers, IEnumerable<RepositoryFragment> fragments)
{
    private readonly ILookup<string, SharedName> _autoscalersByComponentId = (
        from fragment in fragments
        from requiredName in fragment.Body.Needs
        where requiredName.Kind == SharedNameKind.Scale
        from provider in providers.FindExactMatches(fragment.Head.Repository, requiredName)
        select (requiredName.NodeId, provider.Name)
    ).ToLookup(s => s.NodeId, s => s.Name, StringComparer.Ordinal);

    /// <summary>The source positions of the autoscalers that have been applied.</summary>
    public HashSet<SourcePosition> AppliedPositions { get; } = [];

    public Component Apply(Component component)
    {
        var autoscaler = _autoscalersByComponentId[component.Id].MinBy(s => s.Instances!.Min ?? 0);
        if (
            autoscaler is not { Instances: { } instances }
            || component.Replication != ReplicationStyle.None
            || instances.Min > component.Instances.Min
        )
        {
            return component;
        }

        AppliedPositions.Add(autoscaler.At.At);
        ImmutableArray<Placement> placements = instances.Min is { } minInstances
            ? [.. component.Placements.Select(p => ScaleDownPlacement(p, component.Instances.Min, minInstances))]
            : [];
        return component with
        {
            Instances = instances,
            Placements = placements,
            Evidence = [autoscaler.At, .. component.Evidence],
            Unknowns = instances is { IsExact: false, Reason: { } reason }
                ? component.Unknowns.Add(new("instances", reason, autoscaler.At.At))
                : component.Unknowns,
        };
    }

    /// <summary>
    /// Returns a placement for fewer instances. Instances that shared one failure domain still do, and no domain gains instances.
    /// </summary>
    private static Placement ScaleDownPlacement(Placement placement, int? oldCount, int newCount)
    {
        if (newCount == oldCount)
        {
            return placement;
        }

        if (placement.Shares is [var only])
        {
            return placement with { Shares = [only with { Instances = newCount }] };
        }

        if (placement is { Shares: [], Together.Min: var least } && least == oldCount)
        {
            return placement with { Together = Count.FromExact(newCount) };
        }

        var maxTogether = Math.Min(newCount, placement.Shares.Max(s => (int?)s.Instances) ?? placement.Together.Max ?? newCount);
        var together =
            maxTogether > 1
                ? Count.FromRange(
                    1,
                    maxTogether,
                    placement.Together.Reason ?? "the placement of the remaining instances is unknown"
                )
                : Count.FromExact(1);
        return placement with { Shares = [], Together = together };
    }
}
