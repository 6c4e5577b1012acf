namespace Spof.Code.Mapping;

/// <summary>Creates the evidence chains of a program and shares the evidence for each syntax node. Not thread-safe.</summary>
/// <param name="entryPointCount">The number of entry points, which determines the initial capacity.</param>
internal sealed class EvidencePool(int entryPointCount)
{
    private const int TypicalEvidencePerEntryPoint = 4;

    private readonly Dictionary<SyntaxNode, Evidence> _evidenceByNode = new(entryPointCount * TypicalEvidencePerEntryPoint);
    private readonly HashSet<(SyntaxTree File, int Line)> _seenLines = [];
    private readonly List<Evidence> _chain = [];

    public Evidence GetEvidence(SyntaxNode node)
    {
        if (!_evidenceByNode.TryGetValue(node, out var evidence))
        {
            _evidenceByNode.Add(node, evidence = EvidenceMapper.ToEvidence(node));
        }

        return evidence;
    }

    /// <summary>Returns the evidence for the nodes, with one item for each distinct source line.</summary>
    public ImmutableArray<Evidence> CreateChain(IEnumerable<SyntaxNode> nodes)
    {
        _seenLines.Clear();
        _chain.Clear();
        foreach (var node in nodes)
        {
            if (GetEvidence(node) is var evidence && _seenLines.Add((node.SyntaxTree, evidence.At.Line)))
            {
                // A step inside a package is shown at the call that enters the package.
                var isInPackage = _chain.Count > 0 && evidence.At.InPackage is not null;
                _chain.Add(isInPackage ? evidence with { At = _chain[^1].At } : evidence);
            }
        }

        return [.. _chain];
    }
}
