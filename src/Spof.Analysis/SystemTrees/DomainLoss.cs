using Spof.Analysis.Graphs;

namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Builds the fault tree nodes for instances that fail with their domains. If a component has several layouts (such as by host
/// and by zone), the one with the most failed instances applies.
/// </summary>
internal sealed class DomainLoss(TargetIndex index, GateTable gates, EventScope scope)
{
    private static readonly DomainKind[] Kinds = [DomainKind.Host, DomainKind.Zone, DomainKind.Region];
    private readonly int[] _isGone = new int[index.Domains.Count];

    /// <summary>Returns the node for "at least this many instances of the component fail with their domains".</summary>
    public int Takes(int component, int instances) =>
        instances <= 0
            ? GateTable.Always
            : gates.Or(index.Shares[component].AsDeclared.Select(layout => Takes(layout, instances)));

    /// <summary>
    /// Returns the instance counts below <paramref name="limit"/> that domain failures can take down, ascending from 0. The
    /// failure of all domains of a layout is omitted, because it takes down all instances regardless of their number.
    /// </summary>
    public IEnumerable<int> Losses(int component, int limit)
    {
        var sums = new SortedSet<int> { 0 };
        foreach (var layout in index.Shares[component].AsDeclared)
        {
            var ofLayout = new SortedSet<int> { 0 };
            var all = 0;
            for (var i = 0; i < layout.Domains.Length; i++)
            {
                var instances = layout.Instances[i];
                all += instances;
                if (IsGone(layout.Domains[i]) != GateTable.Never)
                {
                    ofLayout.UnionWith([.. ofLayout.Select(s => s + instances).Where(s => s < limit)]);
                }
            }

            sums.UnionWith(ofLayout.Where(s => s < all));
        }

        return sums;
    }

    private int Takes(PlacementShares.Layout layout, int instances)
    {
        int[] gone = [.. layout.Domains.Select(IsGone)];
        var everything = layout.IsComplete ? gates.And(gone) : GateTable.Never;
        if (layout.Instances.Distinct().Count() == 1)
        {
            var each = layout.Instances[0];
            return gates.Or(everything, gates.AtLeast((instances + each - 1) / each, gone));
        }

        var known = new Dictionary<(int, int), int>();
        return gates.Or(everything, From(0, instances, layout.Instances.Sum()));

        // Returns the node for "the domains from this position on take down at least the wanted number of instances".
        int From(int domain, int wanted, int held)
        {
            if (wanted <= 0)
            {
                return GateTable.Always;
            }

            if (held < wanted)
            {
                return GateTable.Never;
            }

            if (!known.TryGetValue((domain, wanted), out var node))
            {
                var share = layout.Instances[domain];
                node = gates.Or(
                    gates.And(gone[domain], From(domain + 1, wanted - share, held - share)),
                    From(domain + 1, wanted, held - share)
                );
                known.Add((domain, wanted), node);
            }

            return node;
        }
    }

    /// <summary>Returns the node for the failure of the domain or of any domain that contains it.</summary>
    private int IsGone(int domain)
    {
        if (_isGone[domain] == 0)
        {
            // The cache stores the node plus one, so that 0 means "not computed".
            _isGone[domain] =
                1
                + gates.Or(
                    Kinds
                        .Where(k => scope.Holds(k))
                        .Select(k => index.Domains.Enclosing(domain, k))
                        .Where(d => d >= 0)
                        .Select(Lost)
                );
        }

        return _isGone[domain] - 1;
    }

    private int Lost(int domain) =>
        gates.Event(
            new SystemEvent(
                SystemEventKind.Domain,
                new FailureEvent(ClassOf(index.Domains.KindOf(domain)), index.Domains.IdOf(domain)),
                domain
            )
        );

    public static FailureClass ClassOf(DomainKind kind) =>
        kind switch
        {
            DomainKind.Host => FailureClass.Host,
            DomainKind.Zone => FailureClass.Zone,
            _ => FailureClass.Region,
        };
}
