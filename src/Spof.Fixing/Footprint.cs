namespace Spof.Fixing;

/// <summary>The nodes and objects that some fixes change. Fixes are independent if their footprints do not overlap.</summary>
internal sealed class Footprint
{
    private readonly HashSet<string> _names = [];
    private bool _isUnlimited;

    /// <summary>Returns true if the steps of a fix may change something that an added fix changes.</summary>
    public bool Overlaps(Finding finding, IEnumerable<ProposedEdit> steps) =>
        _names.Count > 0 && (_isUnlimited || IsUnlimited(steps) || _names.Overlaps(GetNames(finding, steps)));

    public void Add(Finding finding, IEnumerable<ProposedEdit> steps)
    {
        _isUnlimited |= IsUnlimited(steps);
        _names.UnionWith(GetNames(finding, steps));
    }

    private static bool IsUnlimited(IEnumerable<ProposedEdit> steps) => steps.Any(step => step.ObjectNames.IsEmpty);

    private static IEnumerable<string> GetNames(Finding finding, IEnumerable<ProposedEdit> steps) =>
        steps.SelectMany(step => step.ObjectNames).Append(finding.NodeId);
}
