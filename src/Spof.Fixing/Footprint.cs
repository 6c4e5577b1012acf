namespace Spof.Fixing;

/// <summary>The nodes and objects that some fixes change. Fixes are independent if their footprints do not overlap.</summary>
internal sealed class Footprint
{
    private readonly HashSet<string> _nodeIds = [];

    /// <summary>The overlays and root modules in which the objects of a name may change. Null stands for any.</summary>
    private readonly Dictionary<string, HashSet<string?>> _sourcesByObjectName = [];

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
            _sourcesByObjectName.TryAdd(name, []);
            _sourcesByObjectName[name].UnionWith(step.Sources.DefaultIfEmpty());
        }
    }

    private static bool IsUnlimited(ImmutableArray<ProposedEdit> steps) => steps.Any(step => step.ObjectNames.IsEmpty);

    /// <summary>Objects of one name are different ones if no overlay or root module reads the files of both edits.</summary>
    private bool SharesObject(ProposedEdit edit) =>
        edit.ObjectNames.Any(name =>
            _sourcesByObjectName.TryGetValue(name, out var sources)
            && (edit.Sources.IsEmpty || sources.Contains(null) || sources.Overlaps(edit.Sources))
        );
}
