namespace Spof.Linking;

/// <summary>
/// Applies autoscalers to the workloads of other repositories, where they let fewer instances run. Whether more could run is not told here: their volumes may forbid
/// it. The members of a replicated store are not counted anew either.
/// </summary>
internal sealed class ScaleJoins(ProviderIndex providers, IEnumerable<Fragment> fragments)
{
    private readonly ILookup<string, SharedName> _scales = (
        from fragment in fragments
        from need in fragment.Body.Needs
        where need.Kind == NameKind.Scale
        from provider in providers.Exactly(fragment.Head.Repository, need)
        select (need.NodeId, provider.Name)
    ).ToLookup(s => s.NodeId, s => s.Name, StringComparer.Ordinal);

    /// <summary>Places of the autoscalers that have been applied.</summary>
    public HashSet<SourcePosition> Applied { get; } = [];

    public Component Apply(Component component)
    {
        if (
            _scales[component.Id].MinBy(s => s.Instances!.Min ?? 0) is not { Instances: { } instances } scale
            || component.Replication != ReplicationStyle.None
            || instances.Min > component.Instances.Min
        )
        {
            return component;
        }

        Applied.Add(scale.At.At);
        return component with
        {
            Instances = instances,
            Placements = instances.Min is { } n
                ? [.. component.Placements.Select(p => OfFewer(p, component.Instances.Min, n))]
                : [],
            Evidence = [scale.At, .. component.Evidence],
            Unknowns = instances is { IsExact: false, Reason: { } reason }
                ? component.Unknowns.Add(new("instances", reason, scale.At.At))
                : component.Unknowns,
        };
    }

    /// <summary>What held all instances together still does, and no domain holds more than before.</summary>
    private static Placement OfFewer(Placement placement, int? before, int n) =>
        placement switch
        {
            _ when n == before => placement,
            { Shares: [var only] } => placement with { Shares = [only with { Instances = n }] },
            { Shares: [], Together.Min: var least } when least == before => placement with { Together = Count.Exactly(n) },
            _ => placement with
            {
                Shares = [],
                Together = Math.Min(n, placement.Shares.Max(s => (int?)s.Instances) ?? placement.Together.Max ?? n)
                    is > 1
                        and var most
                    ? Count.Between(1, most, placement.Together.Reason ?? "the placement of the remaining instances is unknown")
                    : Count.Exactly(1),
            },
        };
}
