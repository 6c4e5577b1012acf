using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Collects the evidence and the basis for a witness, which is the path of components from a failure to an entry point.
/// </summary>
internal sealed class EvidenceChainBuilder
{
    private readonly TargetIndex _index;
    private readonly Dictionary<(int From, int To), List<Dependency>> _dependenciesByEdge = [];

    /// <summary>Caches the weakest basis of the hops of each path, because many paths continue on the same path.</summary>
    private readonly Dictionary<(FailurePath Path, OperationMode Mode), PremiseBasis> _basisByPath = [];

    /// <summary>Caches the basis of each hop, because many paths share the same hops.</summary>
    private readonly Dictionary<(int From, int To, OperationMode Mode), PremiseBasis> _basisByHop = [];

    public EvidenceChainBuilder(TargetIndex index)
    {
        _index = index;
        foreach (var dependency in index.Target.Dependencies.Where(d => d.Strength != DependencyStrength.Soft))
        {
            foreach (var target in dependency.Targets)
            {
                _dependenciesByEdge.GetOrAddNew((index.IndexOf(dependency.From), index.IndexOf(target))).Add(dependency);
            }
        }
    }

    /// <summary>
    /// Returns the evidence for the dependency on the failed component and for its declaration, ordered by layer (code,
    /// configuration, manifest). Calls between repositories come first.
    /// </summary>
    /// <param name="witness">The component ids, from the failed component to the entry point.</param>
    /// <param name="mode">The mode in which the entry point is down.</param>
    /// <param name="entryPoint">The entry point at the end of the witness.</param>
    /// <param name="placementEvidence">The evidence for the domain and the placement, if a domain fails.</param>
    public ImmutableArray<Evidence> BuildChain(
        ImmutableArray<string> witness,
        OperationMode mode,
        EntryPoint entryPoint,
        IEnumerable<Evidence> placementEvidence
    )
    {
        var dependencyEvidence =
            witness.Length > 1
                ? FindStrongestDependency(witness[1], witness[0], mode)?.Evidence.AsEnumerable() ?? []
                : entryPoint.Evidence.DistinctBy(e => e.Layer); // One port of several is enough to show it.
        var declarationEvidence = FindComponent(witness[0])?.Evidence ?? [];
        var sortedEvidence = dependencyEvidence
            .Concat(placementEvidence)
            .Concat(declarationEvidence.Take(1))
            .OrderBy(e => e.Layer);
        return [.. GetCrossRepositoryCalls(witness, mode).Concat(sortedEvidence).Distinct()];
    }

    /// <summary>Returns the cross-repository calls of a merged system, from the entry point toward the failure.</summary>
    private IEnumerable<Evidence> GetCrossRepositoryCalls(ImmutableArray<string> witness, OperationMode mode)
    {
        for (var i = witness.Length - 1; i > 1 && FindComponent(witness[i]) is { Repository: { } caller }; i--)
        {
            if (
                caller != FindComponent(witness[i - 1])?.Repository
                && FindStrongestDependency(witness[i], witness[i - 1], mode)?.Evidence is [var call, ..]
            )
            {
                yield return call;
            }
        }
    }

    /// <summary>Returns the weakest basis of any evidence along the witness.</summary>
    public PremiseBasis GetBasis(
        FailurePath witness,
        OperationMode mode,
        EntryPoint entryPoint,
        IEnumerable<Evidence> placementEvidence
    )
    {
        var declaration = FindComponent(witness.ComponentId)?.GetInstanceBasis() ?? PremiseBasis.Read;
        return declaration
            .And(entryPoint.Evidence.GetBasis())
            .And(placementEvidence.GetBasis())
            .And(GetWeakestHopBasis(witness, mode));
    }

    /// <summary>Returns the setting that alone lets the failure spread to the first dependent; null if there is none.</summary>
    public Weakness? FindCausingWeakness(FailurePath witness, OperationMode mode) =>
        witness.Length > 1 && FindFirstHop(witness, mode)?.Weakness is { IsCause: true } weakness ? weakness : null;

    /// <summary>Returns the dependency through which the failure first reaches a component that is not a route; null if none.</summary>
    public Dependency? FindFirstDependency(FailurePath witness, OperationMode mode)
    {
        for (var path = witness; path.Length > 1; path = path.Rest)
        {
            var dependency = FindFirstHop(path, mode);
            if (dependency?.Mechanism is not null || FindComponent(path.Rest.ComponentId) is { CanFail: true })
            {
                return dependency;
            }
        }

        return null;
    }

    public Component? FindComponent(string id) => _index.IndexOf(id) is >= 0 and var c ? _index.Components[c] : null;

    private PremiseBasis GetWeakestHopBasis(FailurePath witness, OperationMode mode)
    {
        var unrated = new Stack<FailurePath>();
        var path = witness;
        for (; path.Length > 1 && !_basisByPath.ContainsKey((path, mode)); path = path.Rest)
        {
            unrated.Push(path);
        }

        var weakest = _basisByPath.GetValueOrDefault((path, mode), PremiseBasis.Read);
        foreach (var longerPath in unrated)
        {
            weakest = weakest.And(GetFirstHopBasis(longerPath, mode));
            _basisByPath[(longerPath, mode)] = weakest;
        }

        return weakest;
    }

    private PremiseBasis GetFirstHopBasis(FailurePath path, OperationMode mode) =>
        _basisByHop.GetOrAdd((_index.IndexOf(path.Rest.ComponentId), _index.IndexOf(path.ComponentId), mode), _ =>
            (FindFirstHop(path, mode)?.Evidence ?? []).GetBasis()
        );

    private Dependency? FindFirstHop(FailurePath path, OperationMode mode) =>
        FindStrongestDependency(path.Rest.ComponentId, path.ComponentId, mode);

    /// <summary>Returns the dependency between two components that is hard and the most certain; null if there is none.</summary>
    public Dependency? FindStrongestDependency(string from, string to, OperationMode mode)
    {
        var target = _index.IndexOf(to);
        Dependency? best = null;
        foreach (var dependency in _dependenciesByEdge.GetValueOrDefault((_index.IndexOf(from), target)) ?? [])
        {
            if (AppliesToMode(dependency, mode) && (best is null || GetRank(dependency).CompareTo(GetRank(best)) > 0))
            {
                best = dependency;
            }
        }

        return best;

        static (bool, int) GetRank(Dependency d) => (d.Strength == DependencyStrength.Hard, -(int)d.Evidence.GetBasis());
    }

    private static bool AppliesToMode(Dependency dependency, OperationMode mode) =>
        mode switch
        {
            OperationMode.Read => (dependency.Access & AccessModes.Read) != 0 && dependency.Phase != UsagePhases.Startup,
            OperationMode.Write => (dependency.Access & AccessModes.Write) != 0 && dependency.Phase != UsagePhases.Startup,
            _ => true,
        };
}
