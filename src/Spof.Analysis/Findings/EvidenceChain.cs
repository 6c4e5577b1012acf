using Spof.Analysis.Graphs;
using Spof.Text;

namespace Spof.Analysis.Findings;

/// <summary>
/// Collects the evidence and the confidence for a witness, which is the path of components from a failure to an entry point.
/// </summary>
internal sealed class EvidenceChain
{
    private readonly TargetIndex _index;
    private readonly Dictionary<(int From, int To), List<Dependency>> _between = [];

    /// <summary>Caches the confidence of each hop, because many paths share the same hops.</summary>
    private readonly Dictionary<(int From, int To, Mode Mode), Confidence> _confidences = [];

    public EvidenceChain(TargetIndex index)
    {
        _index = index;
        foreach (var dependency in index.Target.Dependencies.Where(d => d.Strength != Strength.Soft))
        {
            foreach (var target in dependency.Targets)
            {
                _between.GetOrNew((index.IndexOf(dependency.From), index.IndexOf(target))).Add(dependency);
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
    /// <param name="placed">The evidence for the domain and the placement, if a domain fails.</param>
    public ImmutableArray<Evidence> ChainOfEvidence(
        ImmutableArray<string> witness,
        Mode mode,
        EntryPoint entryPoint,
        IEnumerable<Evidence> placed
    )
    {
        var first =
            witness.Length > 1
                ? HopOf(witness[1], witness[0], mode)?.Evidence.AsEnumerable() ?? []
                : entryPoint.Evidence.DistinctBy(e => e.Layer); // One port of several is enough to show it.
        var own = ComponentOf(witness[0])?.Evidence ?? [];
        return [.. Crossings(witness, mode).Concat(first.Concat(placed).Concat(own.Take(1)).OrderBy(e => e.Layer)).Distinct()];
    }

    /// <summary>Returns the cross-repository calls of a merged system, from the entry point toward the failure.</summary>
    private IEnumerable<Evidence> Crossings(ImmutableArray<string> witness, Mode mode)
    {
        for (var i = witness.Length - 1; i > 1 && ComponentOf(witness[i]) is { Repository: { } caller }; i--)
        {
            if (
                caller != ComponentOf(witness[i - 1])?.Repository
                && HopOf(witness[i], witness[i - 1], mode)?.Evidence is [var call, ..]
            )
            {
                yield return call;
            }
        }
    }

    /// <summary>Returns the lowest confidence of any evidence along the witness.</summary>
    public Confidence ConfidenceOf(ImmutableArray<string> witness, Mode mode, EntryPoint entryPoint, IEnumerable<Evidence> placed)
    {
        var weakest = Confidences.Weakest(Confidences.WeakestHop(entryPoint.Evidence), Confidences.WeakestHop(placed));
        if (ComponentOf(witness[0]) is { } lost)
        {
            weakest = Confidences.Weakest(weakest, Confidences.WeakestHop(lost.Evidence.Take(1)));
        }

        for (var (i, to) = (1, _index.IndexOf(witness[0])); i < witness.Length; i++)
        {
            var from = _index.IndexOf(witness[i]);
            if (!_confidences.TryGetValue((from, to, mode), out var ofHop))
            {
                _confidences[(from, to, mode)] = ofHop = Confidences.WeakestHop(
                    HopOf(witness[i], witness[i - 1], mode)?.Evidence ?? []
                );
            }

            (weakest, to) = (Confidences.Weakest(weakest, ofHop), from);
        }

        return weakest;
    }

    /// <summary>Returns the setting that alone lets the failure spread to the first dependent; null if there is none.</summary>
    public Weakness? CauseOf(ImmutableArray<string> witness, Mode mode) =>
        witness is [var lost, var first, ..] && HopOf(first, lost, mode)?.Weakness is { IsCause: true } weakness
            ? weakness
            : null;

    public Component? ComponentOf(string id) => _index.IndexOf(id) is >= 0 and var c ? _index.Components[c] : null;

    private Dependency? HopOf(string from, string to, Mode mode)
    {
        var target = _index.IndexOf(to);
        Dependency? best = null;
        foreach (var dependency in _between.GetValueOrDefault((_index.IndexOf(from), target)) ?? [])
        {
            if (Serves(dependency, mode) && (best is null || Rank(dependency).CompareTo(Rank(best)) > 0))
            {
                best = dependency;
            }
        }

        return best;

        static (bool, Confidence) Rank(Dependency d) => (d.Strength == Strength.Hard, Confidences.WeakestHop(d.Evidence));
    }

    private static bool Serves(Dependency dependency, Mode mode) =>
        mode switch
        {
            Mode.Read => (dependency.Access & Access.Read) != 0 && dependency.Phase != Phase.Startup,
            Mode.Write => (dependency.Access & Access.Write) != 0 && dependency.Phase != Phase.Startup,
            _ => true,
        };
}
