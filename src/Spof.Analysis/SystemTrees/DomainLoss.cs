using Spof.Analysis.Graphs;

namespace Spof.Analysis.SystemTrees;

/// <summary>
/// How many instances of a component are lost because domains are. Where it lies in several layouts (by host and by zone), the one
/// that shows the larger loss counts.
/// </summary>
internal sealed class DomainLoss(TargetIndex index, GateTable gates, EventScope scope)
{
    private static readonly DomainKind[] Kinds = [DomainKind.Host, DomainKind.Zone, DomainKind.Region];
    private readonly int[] _isGone = new int[index.Domains.Count];

    /// <summary>The node "domains take at least so many instances of this component".</summary>
    public int Takes(int component, int instances) =>
        instances <= 0
            ? GateTable.Always
            : gates.Or(index.Shares[component].AsDeclared.Select(layout => Takes(layout, instances)));

    /// <summary>
    /// The numbers of instances below <paramref name="limit"/> that domains may take, ascending, from 0. Sums of shares; all domains of
    /// a layout together take whatever runs, which is no number.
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

        // The domains from this one on take at least so many of those that they hold.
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

    /// <summary>The domain is lost, or one around it.</summary>
    private int IsGone(int domain)
    {
        if (_isGone[domain] == 0)
        {
            // Kept one higher, so that 0 means not asked yet.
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
