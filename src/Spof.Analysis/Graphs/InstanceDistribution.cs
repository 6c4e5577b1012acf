namespace Spof.Analysis.Graphs;

/// <summary>Records how many instances of one component each named domain holds, for each kind of domain.</summary>
internal sealed class InstanceDistribution
{
    /// <summary>An instance count that represents all instances, however many there are.</summary>
    public const int AllInstances = int.MaxValue / 4;

    private static readonly InstanceLayout[] NoLayouts = [];
    private readonly InstanceLayout[][] _layoutsByKind;

    public InstanceDistribution(Component component, DomainIndex domains)
    {
        var placements = component.CanFail && !Redundancy.IsThirdParty(component) ? component.Placements : [];
        _layoutsByKind =
        [
            CreateLayouts(FailureDomainKind.Host),
            CreateLayouts(FailureDomainKind.Zone),
            CreateLayouts(FailureDomainKind.Region),
            CreateLayouts(FailureDomainKind.Provider),
        ];
        DeclaredLayouts =
        [
            .. placements
                .Where(p => !p.Shares.IsEmpty && p.Kind <= FailureDomainKind.Region)
                .Select(p => CreateLayout(p, p.Kind, domains))
                .Where(l => l.Domains.Length > 0),
        ];

        InstanceLayout[] CreateLayouts(FailureDomainKind kind)
        {
            if (placements.IsEmpty)
            {
                return NoLayouts;
            }

            var layouts = placements.Where(p => !p.Shares.IsEmpty).Select(p => CreateLayout(p, kind, domains));
            return [.. layouts.Where(l => l.Domains.Length > 0)];
        }
    }

    /// <summary>Represents one placement, aggregated to one kind of domain.</summary>
    /// <param name="Domains">The indexes of the domains, in ascending order.</param>
    /// <param name="Instances">The number of instances in each of <paramref name="Domains"/>.</param>
    /// <param name="IsComplete">True if the domains together hold all instances, even if their number is unknown.</param>
    internal readonly record struct InstanceLayout(int[] Domains, int[] Instances, bool IsComplete)
    {
        /// <summary>Returns the number of instances in the domains at two positions, which can be equal.</summary>
        public int CountInstancesAt(int i, int j)
        {
            var (domains, instances) = i == j ? (1, Instances[i]) : (2, Instances[i] + Instances[j]);
            return IsComplete && Domains.Length == domains ? AllInstances : instances;
        }

        /// <summary>Returns the number of instances in two failed domains. Pass -1 for no second domain.</summary>
        public int CountFailedInstances(int domain, int otherDomain)
        {
            var (i, j) = (Array.IndexOf(Domains, domain), Array.IndexOf(Domains, otherDomain));
            if (i < 0 && j < 0)
            {
                return 0;
            }

            return i >= 0 && j >= 0 ? CountInstancesAt(i, j) : CountInstancesAt(Math.Max(i, j), Math.Max(i, j));
        }

        public int CountFailedInstances(bool[] isDomainFailed)
        {
            var (failedInstances, failedDomainCount) = (0, 0);
            for (var i = 0; i < Domains.Length; i++)
            {
                if (isDomainFailed[Domains[i]])
                {
                    (failedInstances, failedDomainCount) = (failedInstances + Instances[i], failedDomainCount + 1);
                }
            }

            return IsComplete && failedDomainCount == Domains.Length ? AllInstances : failedInstances;
        }
    }

    /// <summary>
    /// One layout for each placement, at its declared kind. Providers are omitted, because they have no probability.
    /// </summary>
    public InstanceLayout[] DeclaredLayouts { get; }

    /// <summary>The layouts for all kinds of domain.</summary>
    public IEnumerable<InstanceLayout> AllLayouts => _layoutsByKind.SelectMany(layouts => layouts);

    /// <summary>Returns one layout for each placement with named domains. All of them describe the same instances.</summary>
    public ReadOnlySpan<InstanceLayout> GetLayouts(FailureDomainKind kind) => _layoutsByKind[(int)kind];

    /// <summary>
    /// Returns the number of instances that fail with two domains, using the layout in which it is largest. Pass -1 for no second
    /// domain.
    /// </summary>
    public int CountFailedInstances(FailureDomainKind kind, int domain, int otherDomain)
    {
        var maxFailed = 0;
        foreach (var layout in GetLayouts(kind))
        {
            maxFailed = Math.Max(maxFailed, layout.CountFailedInstances(domain, otherDomain));
        }

        return maxFailed;
    }

    /// <summary>Returns the most instances that any layout loses when all flagged domains fail.</summary>
    public int CountFailedInstances(bool[] isDomainFailed) =>
        AllLayouts.Select(layout => layout.CountFailedInstances(isDomainFailed)).DefaultIfEmpty().Max();

    private static InstanceLayout CreateLayout(Placement placement, FailureDomainKind kind, DomainIndex domains)
    {
        var instances = new SortedDictionary<int, int>();
        var isComplete = true;
        foreach (var share in placement.Shares)
        {
            var domain = domains.FindAncestorOrSelf(domains.IndexOf(share.DomainId), kind);
            if (domain < 0)
            {
                isComplete = false;
            }
            else if (share.Instances > 0)
            {
                instances[domain] = instances.GetValueOrDefault(domain) + share.Instances;
            }
        }

        return new InstanceLayout([.. instances.Keys], [.. instances.Values], isComplete);
    }
}
