using Spof.Code.Mapping;

namespace Spof.Code.Entries;

/// <summary>Creates the evidence chains of a program and shares the evidence for each syntax node. Not thread-safe.</summary>
/// <param name="entries">The number of entry points, which determines the initial capacity.</param>
internal sealed class SharedHops(int entries)
{
    private const int UsualHops = 4;

    private readonly Dictionary<SyntaxNode, Evidence> _hops = new(entries * UsualHops);
    private readonly HashSet<(SyntaxTree File, int Line)> _lines = [];
    private readonly List<Evidence> _chain = [];

    public Evidence At(SyntaxNode place)
    {
        if (!_hops.TryGetValue(place, out var hop))
        {
            _hops.Add(place, hop = EvidenceMap.ToEvidence(place));
        }

        return hop;
    }

    /// <summary>Returns the evidence for the nodes, with one item for each distinct source line.</summary>
    public ImmutableArray<Evidence> Along(IEnumerable<SyntaxNode> places)
    {
        _lines.Clear();
        _chain.Clear();
        foreach (var place in places)
        {
            if (At(place) is var hop && _lines.Add((place.SyntaxTree, hop.At.Line)))
            {
                _chain.Add(hop);
            }
        }

        return [.. _chain];
    }
}
