namespace Spof.Analysis.Graphs;

/// <summary>A deployment target with its components and domains numbered in the order of their ids.</summary>
internal sealed class TargetIndex
{
    private readonly Dictionary<string, int> _componentByName;
    private readonly List<int>?[] _inDomain;
    private readonly Lazy<bool> _writesAsItReads;
    private ServiceMap? _services;

    /// <param name="target">The target.</param>
    /// <param name="domains">Its domains, where they are numbered already.</param>
    public TargetIndex(DeploymentTarget target, DomainIndex? domains = null)
    {
        Target = target;
        _writesAsItReads = new Lazy<bool>(() =>
            AsksTheSame(Reading.Favourable)
            && AsksTheSame(Reading.Unfavourable)
            && AsksTheSame(Reading.Favourable, withSoft: true)
        );
        var jobs = Jobs(target);
        Components =
        [
            .. target
                .Components.OrderBy(c => c.Id, StringComparer.Ordinal)
                .Select(c => jobs.Contains(c.Id) ? c with { CanFail = false } : c),
        ];
        _componentByName = new Dictionary<string, int>(Components.Length, StringComparer.Ordinal);
        for (var i = 0; i < Components.Length; i++)
        {
            _componentByName.TryAdd(Components[i].Id, i);
        }

        for (var i = 0; i < Components.Length; i++)
        {
            foreach (var alias in Components[i].Aliases)
            {
                _componentByName.TryAdd(alias, i);
            }
        }

        Domains = domains ?? new DomainIndex(target);
        Shares = [.. Components.Select(c => new PlacementShares(c, Domains))];
        Background = BackgroundWork.RolesInBackground(target, this);
        Dependencies = new DependencyEnds(target, this);
        _inDomain = new List<int>?[Domains.Count];
        for (var c = 0; c < Components.Length; c++)
        {
            for (var kind = DomainKind.Host; kind <= DomainKind.Provider; kind++)
            {
                foreach (var layout in Shares[c].Layouts(kind))
                {
                    foreach (var domain in layout.Domains)
                    {
                        Place(c, domain);
                    }
                }
            }
        }
    }

    public DeploymentTarget Target { get; }

    public Component[] Components { get; }

    public ServiceMap Services => _services ??= new ServiceMap(Target);

    public DomainIndex Domains { get; }

    /// <summary>Where the instances of each component lie.</summary>
    public PlacementShares[] Shares { get; }

    /// <summary>For each component, whether its background work is what an entry point is there for.</summary>
    public BackgroundWork.Role[] Background { get; }

    public DependencyEnds Dependencies { get; }

    /// <summary>
    /// True when writing asks the same of each component as reading, however the unknown is read: no store tells its primary apart, and no address is
    /// for readers alone. Then the answers about one are those about the other.
    /// </summary>
    public bool WritesAsItReads => _writesAsItReads.Value;

    /// <summary>Components with instances in this domain, ascending.</summary>
    public IReadOnlyList<int> ComponentsIn(int domain) => _inDomain[domain] ?? (IReadOnlyList<int>)[];

    /// <summary>Number of the component with this id or alias, or -1.</summary>
    public int IndexOf(string id) => _componentByName.GetValueOrDefault(id, -1);

    /// <summary>
    /// Ids of components that are scheduled jobs and nothing else. The next run of a job is a new instance wherever there is room, so
    /// losing one is no loss of the job.
    /// </summary>
    private static HashSet<string> Jobs(DeploymentTarget target)
    {
        var entryPoints = target.EntryPoints;
        var jobs = entryPoints
            .Where(e => e.Kind == EntryPointKind.ScheduledJob)
            .Select(e => e.ComponentId)
            .ToHashSet(StringComparer.Ordinal);
        jobs.ExceptWith(entryPoints.Where(e => e.Kind != EntryPointKind.ScheduledJob).Select(e => e.ComponentId));
        return jobs;
    }

    private bool AsksTheSame(Reading reading, bool withSoft = false) =>
        FunctionGraphBuilder
            .Build(this, Mode.Write, reading, withSoft)
            .AsksTheSameAs(FunctionGraphBuilder.Build(this, Mode.Read, reading, withSoft));

    private void Place(int component, int domain)
    {
        var components = _inDomain[domain] ??= [];
        if (components.Count == 0 || components[^1] != component)
        {
            components.Add(component);
        }
    }
}
