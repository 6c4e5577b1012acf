namespace Spof.Reporting;

/// <summary>One part needs another, by positions in <see cref="ComponentMap.Parts"/>.</summary>
internal readonly record struct MapEdge(int From, int To, Strength Strength);

/// <summary>A target as people draw it: routes are folded into the programs and proxies that they belong to, and two parts have one edge, the strongest.</summary>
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
            .. from need in target.Dependencies
            where need is not { Phase: Phase.Startup, Strength: Strength.Unknown }
            from caller in PositionOf(need.From) is { } own ? [own]
            : need.Client is null || _needs[need.From].All(other => other.Client is not null) ? []
            : PartsAt(need.From, [])
            from called in need.Targets.SelectMany(id => PartsAt(id, []))
            where caller != called
            group need.Phase == Phase.Startup ? Strength.Soft : need.Strength by (caller, called) into all
            select new MapEdge(all.Key.caller, all.Key.called, all.Contains(Strength.Hard) ? Strength.Hard : all.Min()),
        ];
    }

    public Component[] Parts { get; }

    /// <summary>What only the start needs is soft here.</summary>
    public MapEdge[] Edges { get; }

    /// <summary>Of a part, or of the program that a route belongs to; null for all else.</summary>
    public int? PositionOf(string id) =>
        _positions.TryGetValue(_components.GetValueOrDefault(id)?.PartOf ?? id, out var position) ? position : null;

    /// <summary>Some parts with all that lies up to so many edges from them, nearest first.</summary>
    public List<int> Around(IEnumerable<int> start, int depth)
    {
        var near = start.Distinct().ToList();
        for (var before = -1; depth-- > 0 && before < near.Count; )
        {
            var known = near.ToHashSet();
            (before, near) = (
                near.Count,
                [
                    .. near.Union(
                        Edges.Where(e => known.Contains(e.From) || known.Contains(e.To)).SelectMany(e => new[] { e.From, e.To })
                    ),
                ]
            );
        }

        return near;
    }

    /// <summary>Who is called by calling a route: its proxy, which it needs without a client, and else what lies behind it.</summary>
    private IEnumerable<int> PartsAt(string id, HashSet<string> seen) =>
        PositionOf(id) is { } own ? [own]
        : !seen.Add(id) ? []
        : _needs[id]
            .GroupBy(need => need.Client is null)
            .OrderBy(same => same.Key)
            .TakeLast(1)
            .SelectMany(same => same)
            .SelectMany(need => need.Targets)
            .SelectMany(next => PartsAt(next, seen));
}
