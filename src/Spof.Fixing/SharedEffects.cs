namespace Spof.Fixing;

/// <summary>Records which of the edits that share a scan has affected each node.</summary>
internal sealed class SharedEffects
{
    private readonly Dictionary<string, List<Finding>> _editsByNodeId = [];

    private SharedEffects() { }

    /// <summary>Returns the causes of all effects; null if one may come from several edits.</summary>
    /// <param name="proof">The comparison of the shared scan with that before the edits.</param>
    /// <param name="edits">For each edit, the findings that it is meant to resolve. Two edits must not share a node.</param>
    public static SharedEffects? Attribute(EditProof proof, List<List<Finding>> edits)
    {
        var effects = new SharedEffects();
        var causes = effects._editsByNodeId;
        foreach (var edit in edits)
        {
            edit.ForEach(finding => causes[finding.NodeId] = edit);
        }

        // A code fix can also resolve other findings about the code that its own finding cites.
        foreach (var others in proof.Resolved.Where(other => !causes.ContainsKey(other.NodeId)).ToLookup(other => other.NodeId))
        {
            var cited = ListPositions(others).ToHashSet();
            if (
                others.Any(other => other.TargetId is not null)
                || edits.FindAll(edit => cited.Overlaps(ListPositions(edit))) is not [var only]
            )
            {
                return null;
            }

            causes[others.Key] = only;
        }

        return proof.ScaledOut.TrueForAll(component => causes.ContainsKey(component.Id)) ? effects : null;
    }

    /// <summary>Returns true if what has happened to a node comes from the edit for a finding.</summary>
    public bool IsCausedBy(string nodeId, Finding finding) =>
        nodeId == finding.NodeId
        || (_editsByNodeId.TryGetValue(nodeId, out var edit) && edit == _editsByNodeId.GetValueOrDefault(finding.NodeId));

    private static IEnumerable<SourcePosition> ListPositions(IEnumerable<Finding> findings) =>
        findings.SelectMany(finding => finding.Chain).Select(evidence => evidence.At);
}
