namespace Spof.Analysis.Graphs;

/// <summary>Examines why a component is required, which determines the fix for its failure.</summary>
internal sealed class HardDependencyAnalysis
{
    private readonly TargetIndex _index;
    private readonly ILookup<int, Dependency> _incoming;
    private readonly ILookup<int, Dependency> _outgoing;
    private readonly HashSet<int> _confirmed;

    public HardDependencyAnalysis(TargetIndex index)
    {
        _index = index;
        var hard = index.Target.Dependencies.Where(d => d.Strength == DependencyStrength.Hard).ToArray();
        _incoming = hard.SelectMany(d => d.Targets, (d, target) => (Dependency: d, Target: index.IndexOf(target)))
            .ToLookup(n => n.Target, n => n.Dependency);
        _outgoing = hard.ToLookup(d => index.IndexOf(d.From));
        _confirmed = FindConfirmedComponents();
    }

    /// <summary>
    /// Returns false if every path from an entry point to the component includes a dependency that is only inferred from an
    /// address in configuration, without evidence in code. For a store, the address is sufficient evidence.
    /// </summary>
    public bool IsConfirmedDependency(int component) => _confirmed.Contains(component);

    /// <summary>Returns true for a cache whose callers have no other source for its data.</summary>
    public bool IsCacheWithOnlyCopy(int component)
    {
        if (_index.Components[component] is not ({ Kind: ComponentKind.Cache } or { BackingStore: ComponentKind.Cache }))
        {
            return false;
        }

        var callersByProgram = _incoming[component]
            .Where(d => d.Phase != UsagePhases.Startup)
            .Select(d => _index.IndexOf(d.From))
            .ToLookup(GetProgram);
        return callersByProgram.Any(callers => !AnyHasOtherSource(callers, program: callers.Key));

        bool AnyHasOtherSource(IEnumerable<int> callers, int program) =>
            callers.Append(program).Any(caller => HasOtherSource(caller, program));
    }

    private int GetProgram(int component) =>
        component >= 0 && _index.Components[component].PartOf is { } id ? _index.IndexOf(id) : component;

    /// <summary>Returns true if the caller also requires a possible data source outside of its own program.</summary>
    private bool HasOtherSource(int caller, int program) =>
        _outgoing[caller]
            .Where(d => d.Phase != UsagePhases.Startup)
            .SelectMany(d => d.Targets)
            .Select(_index.IndexOf)
            .Any(target => GetProgram(target) != program && CanHoldData(target));

    private bool CanHoldData(int component) =>
        component < 0
        || (_index.Components[component].BackingStore ?? _index.Components[component].Kind)
            is not (ComponentKind.Cache or ComponentKind.Broker or ComponentKind.IdentityProvider);

    private HashSet<int> FindConfirmedComponents()
    {
        var pending = new Stack<int>(_index.Target.EntryPoints.Select(e => _index.IndexOf(e.ComponentId)).Where(c => c >= 0));
        var confirmed = pending.ToHashSet();
        while (pending.TryPop(out var component))
        {
            foreach (var dependency in _outgoing[component])
            {
                foreach (var target in dependency.Targets.Select(_index.IndexOf))
                {
                    if (target >= 0 && HasSufficientEvidence(dependency, _index.Components[target]) && confirmed.Add(target))
                    {
                        pending.Push(target);
                    }
                }
            }
        }

        return confirmed;
    }

    private static bool HasSufficientEvidence(Dependency dependency, Component target) =>
        target.Kind.IsStore()
        || dependency.Evidence.Any(e => e.Layer == EvidenceLayer.Code)
        || dependency.Evidence.All(e => !e.IsGuess);
}
