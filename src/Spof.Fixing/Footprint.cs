namespace Spof.Fixing;

/// <summary>The nodes and objects that some fixes change. Fixes are independent if their footprints do not overlap.</summary>
internal sealed class Footprint
{
    private readonly HashSet<string> _names = [];

    /// <summary>The projects of the code fixes that <see cref="EditSequence"/> combines. These overlap only with other edits.</summary>
    private readonly HashSet<string> _bulkProjects = [];

    private bool _isUnlimited;

    /// <summary>Returns true if the steps of a fix may change something that an added fix changes.</summary>
    public bool Overlaps(List<Finding> findings, ImmutableArray<ProposedEdit> steps) =>
        _names.Count > 0
        && (
            _isUnlimited
            || IsUnlimited(steps)
            || _names.Overlaps(GetNames(steps).Concat(findings.Select(finding => finding.NodeId)))
            || (!EditSequence.IsBulk(steps) && _bulkProjects.Overlaps(GetNames(steps)))
        );

    public void Add(List<Finding> findings, ImmutableArray<ProposedEdit> steps)
    {
        _isUnlimited |= IsUnlimited(steps);
        _names.UnionWith(findings.Select(finding => finding.NodeId));
        (EditSequence.IsBulk(steps) ? _bulkProjects : _names).UnionWith(GetNames(steps));
    }

    private static bool IsUnlimited(ImmutableArray<ProposedEdit> steps) => steps.Any(step => step.ObjectNames.IsEmpty);

    private static IEnumerable<string> GetNames(ImmutableArray<ProposedEdit> steps) => steps.SelectMany(step => step.ObjectNames);
}
