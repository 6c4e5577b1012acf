using Spof.Analysis.Calls;

namespace Spof.Analysis.Graphs;

/// <summary>Assigns indexes to the components and domains of a deployment target, in the order of their ids.</summary>
internal sealed class TargetIndex
{
    private readonly Dictionary<string, int> _componentByName;
    private readonly List<int>?[] _componentsByDomain;
    private readonly Lazy<bool> _areReadAndWriteEquivalent;
    private ServiceMap? _services;

    /// <summary>Indexes a deployment. Components that only run scheduled jobs are marked as unable to fail.</summary>
    /// <param name="target">The deployment to analyze.</param>
    /// <param name="domains">An existing index of the target's domains; null to create one.</param>
    public TargetIndex(DeploymentTarget target, DomainIndex? domains = null)
    {
        Target = target;
        _areReadAndWriteEquivalent = new Lazy<bool>(() =>
            AreReadAndWriteGraphsEquivalent(AnalysisCase.BestCase)
            && AreReadAndWriteGraphsEquivalent(AnalysisCase.WorstCase)
            && AreReadAndWriteGraphsEquivalent(AnalysisCase.BestCase, includeSoft: true)
        );
        var jobs = FindJobOnlyComponents(target);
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
        Distributions = [.. Components.Select(c => new InstanceDistribution(c, Domains))];
        BackgroundRoles = BackgroundWork.GetRolesByComponent(target, this);
        Dependencies = new DependencyIndexTable(target, this);
        _componentsByDomain = new List<int>?[Domains.Count];
        for (var c = 0; c < Components.Length; c++)
        {
            for (var kind = FailureDomainKind.Host; kind <= FailureDomainKind.Provider; kind++)
            {
                foreach (var layout in Distributions[c].GetLayouts(kind))
                {
                    foreach (var domain in layout.Domains)
                    {
                        AddToDomain(c, domain);
                    }
                }
            }
        }
    }

    public DeploymentTarget Target { get; }

    public Component[] Components { get; }

    public ServiceMap Services => _services ??= new ServiceMap(Target);

    /// <summary>The numbers that each component's routes have in <see cref="ServiceMap.Impacts"/>.</summary>
    public int[][] RoutesByComponent => field ??= Array.ConvertAll(Components, c => Services.Impacts.GetRoutes(c.Id));

    public ServingDependencies ServingDependencies => field ??= new(this);

    public List<SlowRecovery> SlowRecoveries => field ??= Calls.SlowRecoveries.FindAll(this);

    public DomainIndex Domains { get; }

    /// <summary>The distribution of each component's instances over domains.</summary>
    public InstanceDistribution[] Distributions { get; }

    public DomainExposure DomainExposure => field ??= new(this);

    /// <summary>The role that background work has for the entry points of each component.</summary>
    public BackgroundWork.BackgroundRole[] BackgroundRoles { get; }

    public DependencyIndexTable Dependencies { get; }

    /// <summary>
    /// True if the read and write graphs are equivalent in both the best and the worst case, so that they can share results. That
    /// holds when no store has a distinct primary and no dependency is limited to one mode.
    /// </summary>
    public bool AreReadAndWriteEquivalent => _areReadAndWriteEquivalent.Value;

    /// <summary>Returns the indexes of the components with instances in a domain, in ascending order.</summary>
    public IReadOnlyList<int> GetComponentsInDomain(int domain) => _componentsByDomain[domain] ?? (IReadOnlyList<int>)[];

    /// <summary>Returns the index of the component with the specified id or alias, or -1.</summary>
    public int IndexOf(string id) => _componentByName.GetValueOrDefault(id, -1);

    /// <summary>
    /// Returns the ids of components whose entry points are all scheduled jobs. Each run starts a new instance on any host, so
    /// the failure of an instance does not take down the job.
    /// </summary>
    private static HashSet<string> FindJobOnlyComponents(DeploymentTarget target)
    {
        var entryPoints = target.EntryPoints;
        var jobs = entryPoints
            .Where(e => e.Kind == EntryPointKind.ScheduledJob)
            .Select(e => e.ComponentId)
            .ToHashSet(StringComparer.Ordinal);
        jobs.ExceptWith(entryPoints.Where(e => e.Kind != EntryPointKind.ScheduledJob).Select(e => e.ComponentId));
        return jobs;
    }

    private bool AreReadAndWriteGraphsEquivalent(AnalysisCase analysisCase, bool includeSoft = false) =>
        FunctionGraphBuilder
            .Build(this, OperationMode.Write, analysisCase, includeSoft)
            .IsEquivalentTo(FunctionGraphBuilder.Build(this, OperationMode.Read, analysisCase, includeSoft));

    private void AddToDomain(int component, int domain)
    {
        var components = _componentsByDomain[domain] ??= [];
        if (components.Count == 0 || components[^1] != component)
        {
            components.Add(component);
        }
    }
}
