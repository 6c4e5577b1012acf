using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Finds the notes that only repeat another finding. The page shows them in the evidence of that one.</summary>
internal sealed class RepeatedNotes
{
    /// <summary>For each check of a cloud resource, the rule that reports the failure that it warns of.</summary>
    private static readonly Dictionary<string, string> FailureRulesByCheck = new()
    {
        [RuleIds.SingleCloudInstance] = RuleIds.SinglePointOfFailure,
        [RuleIds.SingleCloudZone] = RuleIds.SingleZone,
        [RuleIds.StandbyWithoutFailover] = RuleIds.ManualFailover,
    };

    private readonly ILookup<Finding?, Finding> _notesByOriginal;

    /// <param name="findings">The findings that the page lists.</param>
    public RepeatedNotes(IReadOnlyCollection<Finding> findings)
    {
        var risks = findings.Where(finding => finding.Level > FindingLevel.Note).ToList();
        var byRule = findings.ToLookup(finding => (finding.TargetId, finding.NodeId, (string?)finding.RuleId));
        var risksByFingerprint = risks.ToLookup(risk => risk.Fingerprint);
        var risksByAction = risks.ToLookup(GetAction);
        _notesByOriginal = findings.Where(finding => finding.Level == FindingLevel.Note).ToLookup(FindOriginal);

        Finding? FindOriginal(Finding note) =>
            byRule[(note.TargetId, note.NodeId, FailureRulesByCheck.GetValueOrDefault(note.RuleId))]
                .Concat((note.PartOf ?? []).SelectMany(whole => risksByFingerprint[whole]))
                .Concat(risksByAction[GetAction(note)])
                .FirstOrDefault();

        static (string?, string, string) GetAction(Finding finding) =>
            (finding.TargetId, finding.NodeId, finding.Remedy.GetAction());
    }

    /// <summary>The notes that say something new.</summary>
    public IEnumerable<Finding> Others => _notesByOriginal[null];

    /// <summary>
    /// Returns the notes that repeat a finding, each with the fix to show. A check gets the fix of its failure, because only that
    /// one has the steps that make a second instance safe.
    /// </summary>
    public IEnumerable<(Finding Note, string Fix)> Find(Finding original) =>
        _notesByOriginal[original]
            .SelectMany(note =>
                Find(note).Prepend((note, FailureRulesByCheck.ContainsKey(note.RuleId) ? original.Fix : note.Fix))
            );
}
