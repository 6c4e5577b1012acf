using Spof.Analysis.Findings;

namespace Spof.Analysis.Changes;

/// <summary>
/// Applies the comparison of a reduced scan, which ignores the packages that the baseline lacks, to the full scan of the same
/// files. The reduced scan decides what has changed, and the full scan decides what is reported.
/// </summary>
public static class ReducedComparison
{
    /// <summary>Returns the full result with the changes of the reduced one.</summary>
    /// <param name="full">The result with all packages.</param>
    /// <param name="reduced">The result of <see cref="BaselineComparison.Compare"/> for the reduced scan.</param>
    /// <param name="direct">
    /// The comparison of the full result with a baseline that has all of its packages; null if there is none. It decides the
    /// findings that the reduced scan lacks.
    /// </param>
    public static Assessment Apply(Assessment full, Assessment reduced, Assessment? direct = null)
    {
        var mapped = MapChanges(full, reduced).Distinct().ToList();
        var decided = reduced.Findings.Concat(mapped.Select(change => change.Now).OfType<Finding>()).Select(f => f.Fingerprint);
        var inPackages = (direct?.Changes!.Findings ?? [])
            .Where(change => change.Kind <= FindingChangeKind.Worse)
            .ExceptBy(decided, change => change.Now!.Fingerprint)
            .ToList();
        ImmutableArray<FindingChange> changes = [.. inPackages, .. mapped];
        var newOrWorse = changes
            .Where(change => change.Kind <= FindingChangeKind.Worse || change.Before is null)
            .Select(change => change.Now!)
            .DistinctBy(finding => finding.Fingerprint)
            .ToDictionary(finding => finding.Fingerprint, StringComparer.Ordinal);
        var markedFindings = full.Findings.Select(f =>
            newOrWorse.TryGetValue(f.Fingerprint, out var changed)
                ? ComparedFindings.Mark(changed, isInBaseline: false)
                : FindingDecider.Decide(f, f.Status with { IsInBaseline = IsCoveredByBaseline(f) })
        );
        var knownIds = reduced.Changes!.KnownGaps.Select(gap => gap.Id).ToHashSet();
        var newGapIds = CoverageGap.FindAll(reduced).Select(gap => gap.Id).Except(knownIds);

        // A part of the full scan that did not finish may hide a new finding, so only the baseline itself can excuse it.
        var knownGaps = CoverageGap
            .FindAll(full)
            .ExceptBy(newGapIds, gap => gap.Id)
            .Where(gap => gap.Scope != CoverageGapScope.AllResults || knownIds.Contains(gap.Id));
        return full with
        {
            Findings =
            [
                .. reduced
                    .Findings.Concat(inPackages.Select(change => change.Now!))
                    .Where(f => f.Rule.Subject == RuleSubject.Change),
                .. markedFindings,
            ],
            Changes = reduced.Changes with
            {
                Findings = changes,
                KnownGaps = [.. knownGaps.Select(gap => new KnownGap(gap.Id, gap.Reason))],
                KnownBefore = full.System.Coverage.Share < reduced.Changes.KnownBefore ? reduced.Changes.KnownBefore : null,
            },
        };

        bool IsCoveredByBaseline(Finding finding) =>
            finding.TargetRole == TargetRole.Analyzed && (finding.Acceptance is null || finding.IsAccepted);
    }

    /// <summary>Returns false if a limit or an internal error ended a part of only the reduced scan.</summary>
    public static bool CanApply(Assessment full, Assessment reduced) =>
        CoverageGap.FindAll(reduced).Except(CoverageGap.FindAll(full)).All(gap => gap.Scope != CoverageGapScope.AllResults);

    /// <summary>Returns the changes that the full result confirms, each with the finding of that result.</summary>
    private static IEnumerable<FindingChange> MapChanges(Assessment full, Assessment reduced)
    {
        var byFingerprint = full.AnalyzedFindings.ToLookup(f => f.Fingerprint, StringComparer.Ordinal);

        // A package can show the name of a client or server, which changes the fingerprint but not the line.
        var byLine = full
            .AnalyzedFindings.ExceptBy(reduced.Findings.Select(f => f.Fingerprint), f => f.Fingerprint)
            .ToLookup(GetLineKey);
        return reduced.Changes!.Findings.Select(Map).OfType<FindingChange>();

        FindingChange? Map(FindingChange change)
        {
            if (change.Now is not { } now)
            {
                return byFingerprint.Contains(change.Before!.Fingerprint) ? null : change;
            }

            if (now.Rule.Subject == RuleSubject.Change)
            {
                return change;
            }

            var match = byFingerprint[now.Fingerprint].Concat(byLine[GetLineKey(now)]).FirstOrDefault();
            var isRaised = change.Kind <= FindingChangeKind.Worse && now.Level > match?.Level;
            return match is null ? null : change with { Now = isRaised ? ComparedFindings.MarkAsAdded(match) : match };
        }

        static (string, string?, string?) GetLineKey(Finding finding) =>
            (finding.RuleId, finding.TargetId, finding.PrimaryEvidence?.At.ToString());
    }
}
