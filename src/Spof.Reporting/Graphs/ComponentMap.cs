namespace Spof.Reporting;

/// <summary>Represents a dependency between two components, as indexes into <see cref="ComponentMap.Components"/>.</summary>
internal readonly record struct ComponentMapEdge(int From, int To, DependencyStrength Strength);

/// <summary>
/// Represents the simplified graph of a target for diagrams. Routes are merged into their programs and proxies, and parallel
/// dependencies are merged into the strongest one.
/// </summary>
internal sealed class ComponentMap
{
    private readonly Dictionary<string, Component> _components;
    private readonly Dictionary<string, int> _indexesById;
    private readonly ILookup<string, Dependency> _dependenciesByCaller;

    /// <param name="target">The deployment.</param>
    /// <param name="keptIds">The IDs of hosts to show even if no call is known to use them.</param>
    public ComponentMap(DeploymentTarget target, IEnumerable<string>? keptIds = null)
    {
        _components = target.Components.ToDictionary(c => c.Id);
        _dependenciesByCaller = target.Dependencies.ToLookup(d => d.From);
        var unusedIds = UnusedSettings.FindHosts(target).Select(host => host.Id).Except(keptIds ?? []);
        Components = [.. target.Components.Where(c => c.Kind != ComponentKind.Route).ExceptBy(unusedIds, c => c.Id)];
        _indexesById = Components.Index().ToDictionary(p => p.Item.Id, p => p.Index);
        Edges =
        [
            .. from dependency in target.Dependencies
            where dependency is not { Phase: UsagePhases.Startup, Strength: DependencyStrength.Unknown }
            from caller in FindCallers(dependency)
            from called in dependency.Targets.SelectMany(id => FindReceivers(id, []))
            where caller != called
            group GetEdgeStrength(dependency.Phase, dependency.Strength) by (caller, called) into strengths
            select new ComponentMapEdge(strengths.Key.caller, strengths.Key.called, strengths.Max()),
        ];
    }

    public Component[] Components { get; }

    /// <summary>The edges. A dependency that applies only at startup counts as soft.</summary>
    public ComponentMapEdge[] Edges { get; }

    /// <summary>Returns the index of a component, or of the program that a route belongs to; null for any other ID.</summary>
    public int? FindIndex(string id) =>
        _indexesById.TryGetValue(_components.GetValueOrDefault(id)?.PartOf ?? id, out var position) ? position : null;

    /// <summary>Returns the start indexes and all components within <paramref name="depth"/> edges, nearest first.</summary>
    public List<int> GetNeighborhood(IEnumerable<int> startIndexes, int depth)
    {
        var reached = startIndexes.Distinct().ToList();
        var previousCount = -1;
        while (depth-- > 0 && previousCount < reached.Count)
        {
            previousCount = reached.Count;
            var reachedSet = reached.ToHashSet();
            var neighbors = Edges
                .Where(e => reachedSet.Contains(e.From) || reachedSet.Contains(e.To))
                .SelectMany(e => new[] { e.From, e.To });
            reached = [.. reached.Union(neighbors)];
        }

        return reached;
    }

    /// <summary>Returns the strength with which a use is drawn.</summary>
    public static DependencyStrength GetEdgeStrength(UsagePhases phase, DependencyStrength strength) =>
        phase == UsagePhases.Startup ? DependencyStrength.Soft : strength;

    /// <summary>
    /// Returns the indexes of the callers of a dependency. The caller of a proxied route's backend is the proxy.
    /// </summary>
    private IEnumerable<int> FindCallers(Dependency dependency)
    {
        if (FindIndex(dependency.From) is { } index)
        {
            return [index];
        }

        var isProxiedCall =
            dependency.Client is not null && _dependenciesByCaller[dependency.From].Any(other => other.Client is null);
        return isProxiedCall ? FindReceivers(dependency.From, []) : [];
    }

    /// <summary>
    /// Returns the indexes of the components that receive a call to an ID. A route is not drawn, so it is replaced by the proxy
    /// that serves it (the dependency that has no <see cref="Dependency.Client"/>), or by its backends if it has no proxy.
    /// </summary>
    private IEnumerable<int> FindReceivers(string id, HashSet<string> seen)
    {
        if (FindIndex(id) is { } index)
        {
            return [index];
        }

        if (!seen.Add(id))
        {
            return [];
        }

        var dependencies = _dependenciesByCaller[id];
        var nextHops = dependencies.Any(d => d.Client is null) ? dependencies.Where(d => d.Client is null) : dependencies;
        return nextHops.SelectMany(d => d.Targets).SelectMany(next => FindReceivers(next, seen));
    }
}
