namespace Spof.Analysis.Graphs;

/// <summary>Records how many instances of one component each named domain holds, for each kind of domain.</summary>
internal sealed class PlacementShares
{
    /// <summary>An instance count that represents all instances, however many there are.</summary>
    public const int All = int.MaxValue / 4;

    private static readonly Layout[] None = [];
    private readonly Layout[][] _byKind;

    public PlacementShares(Component component, DomainIndex domains)
    {
        var placements = component.CanFail && !Redundancy.IsThirdParty(component) ? component.Placements : [];
        _byKind = [At(DomainKind.Host), At(DomainKind.Zone), At(DomainKind.Region), At(DomainKind.Provider)];
        AsDeclared =
        [
            .. placements
                .Where(p => !p.Shares.IsEmpty && p.Kind <= DomainKind.Region)
                .Select(p => LayoutOf(p, p.Kind, domains))
                .Where(l => l.Domains.Length > 0),
        ];

        Layout[] At(DomainKind kind)
        {
            if (placements.IsEmpty)
            {
                return None;
            }

            var layouts = placements.Where(p => !p.Shares.IsEmpty).Select(p => LayoutOf(p, kind, domains));
            return [.. layouts.Where(l => l.Domains.Length > 0)];
        }
    }

    /// <summary>Represents one placement, aggregated to one kind of domain.</summary>
    /// <param name="Domains">The indexes of the domains, in ascending order.</param>
    /// <param name="Instances">The number of instances in each of <paramref name="Domains"/>.</param>
    /// <param name="IsComplete">True if the domains together hold all instances, even if their number is unknown.</param>
    internal readonly record struct Layout(int[] Domains, int[] Instances, bool IsComplete)
    {
        /// <summary>Returns the number of instances in the domains at two positions, which can be equal.</summary>
        public int Lost(int i, int j)
        {
            var (domains, instances) = i == j ? (1, Instances[i]) : (2, Instances[i] + Instances[j]);
            return IsComplete && Domains.Length == domains ? All : instances;
        }

        public int LostWith(int domain, int otherDomain)
        {
            var (i, j) = (Array.IndexOf(Domains, domain), Array.IndexOf(Domains, otherDomain));
            if (i < 0 && j < 0)
            {
                return 0;
            }

            return i >= 0 && j >= 0 ? Lost(i, j) : Lost(Math.Max(i, j), Math.Max(i, j));
        }

        public int LostWith(bool[] isLost)
        {
            var (lost, domains) = (0, 0);
            for (var i = 0; i < Domains.Length; i++)
            {
                if (isLost[Domains[i]])
                {
                    (lost, domains) = (lost + Instances[i], domains + 1);
                }
            }

            return IsComplete && domains == Domains.Length ? All : lost;
        }
    }

    /// <summary>
    /// One layout for each placement, at its declared kind. Providers are omitted, because they have no probability.
    /// </summary>
    public Layout[] AsDeclared { get; }

    /// <summary>The layouts for all kinds of domain.</summary>
    public IEnumerable<Layout> AllLayouts => _byKind.SelectMany(layouts => layouts);

    /// <summary>Returns one layout for each placement with named domains. All of them describe the same instances.</summary>
    public ReadOnlySpan<Layout> Layouts(DomainKind kind) => _byKind[(int)kind];

    /// <summary>Returns the most instances that any layout loses with two domains. Pass -1 for no second domain.</summary>
    public int LostWith(DomainKind kind, int domain, int otherDomain)
    {
        var most = 0;
        foreach (var layout in Layouts(kind))
        {
            most = Math.Max(most, layout.LostWith(domain, otherDomain));
        }

        return most;
    }

    /// <summary>Returns the most instances that any layout loses when all flagged domains fail.</summary>
    public int LostWith(bool[] isLost) => AllLayouts.Select(layout => layout.LostWith(isLost)).DefaultIfEmpty().Max();

    private static Layout LayoutOf(Placement placement, DomainKind kind, DomainIndex domains)
    {
        var instances = new SortedDictionary<int, int>();
        var isComplete = true;
        foreach (var share in placement.Shares)
        {
            var domain = domains.Enclosing(domains.IndexOf(share.DomainId), kind);
            if (domain < 0)
            {
                isComplete = false;
            }
            else if (share.Instances > 0)
            {
                instances[domain] = instances.GetValueOrDefault(domain) + share.Instances;
            }
        }

        return new Layout([.. instances.Keys], [.. instances.Values], isComplete);
    }
}
