namespace Spof.Fixing;

/// <summary>The nodes and objects that some fixes change. Fixes are independent if their footprints do not overlap.</summary>
internal sealed class Footprint
{
    private readonly HashSet<string> _nodeIds = [];
    private readonly Dictionary<string, List<ProposedEdit>> _editsByObjectName = [];

    /// <summary>The projects of the code fixes that <see cref="EditSequence"/> combines. These overlap only with other edits.</summary>
    private readonly HashSet<string> _bulkProjects = [];

    private bool _isUnlimited;

    /// <summary>Returns true if the steps of a fix may change something that an added fix changes.</summary>
    public bool Overlaps(List<Finding> findings, ImmutableArray<ProposedEdit> steps) =>
        _nodeIds.Count > 0
        && (
            _isUnlimited
            || IsUnlimited(steps)
            || _nodeIds.Overlaps(findings.Select(finding => finding.NodeId))
            || steps.Any(SharesObject)
            || (!EditSequence.IsBulk(steps) && _bulkProjects.Overlaps(steps.SelectMany(step => step.ObjectNames)))
        );

    public void Add(List<Finding> findings, ImmutableArray<ProposedEdit> steps)
    {
        _isUnlimited |= IsUnlimited(steps);
        _nodeIds.UnionWith(findings.Select(finding => finding.NodeId));
        if (EditSequence.IsBulk(steps))
        {
            _bulkProjects.UnionWith(steps[0].ObjectNames);
            return;
        }

        foreach (var (step, name) in steps.SelectMany(step => step.ObjectNames, (step, name) => (step, name)))
        {
            _editsByObjectName.TryAdd(name, []);
            _editsByObjectName[name].Add(step);
        }
    }

    private static bool IsUnlimited(ImmutableArray<ProposedEdit> steps) => steps.Any(step => step.ObjectNames.IsEmpty);

    /// <summary>Objects of one name are different ones if no overlay or root module reads the files of both edits.</summary>
    private bool SharesObject(ProposedEdit edit) =>
        edit
            .ObjectNames.SelectMany(name => _editsByObjectName.GetValueOrDefault(name) ?? [])
            .Any(other => edit.Sources.IsEmpty || edit.Sources.Any(other.MayAffect));
}
