namespace Spof.Reporting;

/// <summary>Represents a dependency between two components, as indexes into <see cref="ComponentMap.Parts"/>.</summary>
internal readonly record struct MapEdge(int From, int To, Strength Strength);

/// <summary>
/// Represents the simplified graph of a target for diagrams. Routes are merged into their programs and proxies, and parallel
/// dependencies are merged into the strongest one.
/// </summary>
internal sealed class ComponentMap
{
    private readonly Dictionary<string, Component> _components;
    private readonly Dictionary<string, int> _positions;
    private readonly ILookup<string, Dependency> _needs;

    public ComponentMap(DeploymentTarget target)
    {
        _components = target.Components.ToDictionary(c => c.Id);
        _needs = target.Dependencies.ToLookup(d => d.From);
        Parts = [.. target.Components.Where(c => c.Kind != ComponentKind.Route)];
        _positions = Parts.Index().ToDictionary(p => p.Item.Id, p => p.Index);
        Edges =
        [
            .. from dependency in target.Dependencies
            where dependency is not { Phase: Phase.Startup, Strength: Strength.Unknown }
            from caller in FindCallers(dependency)
            from called in dependency.Targets.SelectMany(id => PartsAt(id, []))
            where caller != called
            group GetEdgeStrength(dependency) by (caller, called) into strengths
            select new MapEdge(strengths.Key.caller, strengths.Key.called, GetStrongest(strengths)),
        ];
    }

    public Component[] Parts { get; }

    /// <summary>The edges. A dependency that applies only at startup counts as soft.</summary>
    public MapEdge[] Edges { get; }

    /// <summary>Returns the index of a component, or of the program that a route belongs to; null for any other ID.</summary>
    public int? PositionOf(string id) =>
        _positions.TryGetValue(_components.GetValueOrDefault(id)?.PartOf ?? id, out var position) ? position : null;

    /// <summary>Returns the start indexes and all components within <paramref name="depth"/> edges, nearest first.</summary>
    public List<int> Around(IEnumerable<int> start, int depth)
    {
        var reached = start.Distinct().ToList();
        var previousCount = -1;
        while (depth-- > 0 && previousCount < reached.Count)
        {
            previousCount = reached.Count;
            var known = reached.ToHashSet();
            var neighbors = Edges
                .Where(e => known.Contains(e.From) || known.Contains(e.To))
                .SelectMany(e => new[] { e.From, e.To });
            reached = [.. reached.Union(neighbors)];
        }

        return reached;
    }

    private static Strength GetEdgeStrength(Dependency dependency) =>
        dependency.Phase == Phase.Startup ? Strength.Soft : dependency.Strength;

    private static Strength GetStrongest(IEnumerable<Strength> strengths) =>
        strengths.Contains(Strength.Hard) ? Strength.Hard : strengths.Min();

    /// <summary>
    /// Returns the indexes of the callers of a dependency. The caller of a proxied route's backend is the proxy.
    /// </summary>
    private IEnumerable<int> FindCallers(Dependency dependency)
    {
        if (PositionOf(dependency.From) is { } index)
        {
            return [index];
        }

        var isProxiedCall = dependency.Client is not null && _needs[dependency.From].Any(other => other.Client is null);
        return isProxiedCall ? PartsAt(dependency.From, []) : [];
    }

    /// <summary>
    /// Returns the indexes of the components that receive a call to an ID. A route resolves to its proxy, which is its dependency
    /// without a client, or to its backends if it has no proxy.
    /// </summary>
    private IEnumerable<int> PartsAt(string id, HashSet<string> seen)
    {
        if (PositionOf(id) is { } index)
        {
            return [index];
        }

        if (!seen.Add(id))
        {
            return [];
        }

        var dependencies = _needs[id];
        var nextHops = dependencies.Any(d => d.Client is null) ? dependencies.Where(d => d.Client is null) : dependencies;
        return nextHops.SelectMany(d => d.Targets).SelectMany(next => PartsAt(next, seen));
    }
}
