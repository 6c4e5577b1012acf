namespace Spof.Analysis.Graphs;

/// <summary>Examines why a component is required, which determines the fix for its failure.</summary>
internal sealed class Needs
{
    private readonly TargetIndex _index;
    private readonly ILookup<int, Dependency> _onComponent;
    private readonly ILookup<int, Dependency> _ofComponent;
    private readonly HashSet<int> _shown;

    public Needs(TargetIndex index)
    {
        _index = index;
        var hard = index.Target.Dependencies.Where(d => d.Strength == Strength.Hard).ToArray();
        _onComponent = hard.SelectMany(d => d.Targets, (d, target) => (Dependency: d, Target: index.IndexOf(target)))
            .ToLookup(n => n.Target, n => n.Dependency);
        _ofComponent = hard.ToLookup(d => index.IndexOf(d.From));
        _shown = Shown();
    }

    /// <summary>
    /// Returns false if every path from an entry point to the component includes a dependency that is only inferred from an
    /// address in configuration, without evidence in code. For a store, the address is sufficient evidence.
    /// </summary>
    public bool AreShown(int component) => _shown.Contains(component);

    /// <summary>Returns true for a cache whose callers have no other source for its data.</summary>
    public bool AreForOnlyCopy(int component) =>
        _index.Components[component].Kind == ComponentKind.Cache
        && _onComponent[component]
            .Where(d => d.Phase != Phase.Startup)
            .ToLookup(d => GetProgram(_index.IndexOf(d.From)), d => _index.IndexOf(d.From))
            .Any(callers => !callers.Append(callers.Key).Any(caller => HasOtherSource(caller, callers.Key)));

    private int GetProgram(int component) =>
        component >= 0 && _index.Components[component].PartOf is { } id ? _index.IndexOf(id) : component;

    /// <summary>Returns true if the caller also requires a possible data source outside of its own program.</summary>
    private bool HasOtherSource(int caller, int program) =>
        _ofComponent[caller]
            .Where(d => d.Phase != Phase.Startup)
            .SelectMany(d => d.Targets)
            .Select(_index.IndexOf)
            .Any(target => GetProgram(target) != program && MayHoldData(target));

    private bool MayHoldData(int component) =>
        component < 0
        || _index.Components[component].Kind
            is not (ComponentKind.Cache or ComponentKind.Broker or ComponentKind.IdentityProvider);

    private HashSet<int> Shown()
    {
        var open = new Stack<int>(_index.Target.EntryPoints.Select(e => _index.IndexOf(e.ComponentId)).Where(c => c >= 0));
        var shown = open.ToHashSet();
        while (open.TryPop(out var component))
        {
            foreach (var dependency in _ofComponent[component])
            {
                foreach (var target in dependency.Targets.Select(_index.IndexOf))
                {
                    if (target >= 0 && IsShown(dependency, _index.Components[target]) && shown.Add(target))
                    {
                        open.Push(target);
                    }
                }
            }
        }

        return shown;
    }

    private static bool IsShown(Dependency dependency, Component target) =>
        target.Kind.IsStore()
        || dependency.Evidence.Any(e => e.Layer == EvidenceLayer.Code)
        || dependency.Evidence.All(e => e.How != Certainty.Inferred);
}
