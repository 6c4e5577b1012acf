using Spof.Shared;

namespace Spof.Analysis.Changes;

/// <summary>SPOF7071: a change breaks an input, edits one that is not read, or adds a gap. One acceptance covers all of that.</summary>
internal static class UncheckedChange
{
    private const string Id = "change:unchecked";
    private const string Fix = "Make that part readable, or check it yourself and accept the change.";

    /// <summary>Returns true if the owner has accepted that a part of the change was not checked.</summary>
    public static bool IsAccepted(Assessment compared) =>
        compared.Findings.Any(finding => finding is { NodeId: Id, IsAccepted: true });

    /// <summary>Adds the finding to the result of a comparison, if the change has such a part.</summary>
    /// <param name="compared">The result with its changes.</param>
    /// <param name="applySettings">Applies the user's severities and accepted risks.</param>
    public static Assessment AddFinding(Assessment compared, Func<Assessment, Assessment> applySettings)
    {
        if (FindCauses(compared).ToList() is not [var first, ..] causes)
        {
            return compared;
        }

        ImmutableArray<Evidence> chain =
        [
            .. causes.Select(cause => cause.At).OfType<SourcePosition>().Select(at => ChangeFinding.CreateEvidence(at)),
        ];
        var name = first.At is null ? compared.System.Name : Path.GetFileName(first.At.Path);
        var found = new ChangeFinding(RuleIds.ChangeAddsUnknown, Id, name, first.Problem, Fix, chain)
        {
            FingerprintDiscriminator = string.Join(' ', causes.Select(cause => cause.Identity).Order(StringComparer.Ordinal)),
        };
        var findings = applySettings(compared with { Findings = ChangeFindings.Decide(compared.System, [found]) }).Findings;
        var changes = findings
            .Select(finding => new FindingChange(
                finding.IsAccepted ? FindingChangeKind.Accepted : FindingChangeKind.New,
                finding,
                null,
                []
            ))
            .Concat(compared.Changes!.Findings);
        return compared with
        {
            Findings = [.. compared.Findings, .. findings],
            Changes = compared.Changes with
            {
                Findings = [.. changes.OrderBy(change => (change.Kind, change.Now?.NodeId == Id))],
            },
        };
    }

    private static IEnumerable<Cause> FindCauses(Assessment compared)
    {
        var changes = compared.Changes!;
        foreach (var gap in changes.Broken)
        {
            yield return new(
                $"{gap.Id}={gap.ContentHash}",
                $"{gap.At} can no longer be read: {gap.Reason.TrimEnd('.')}.",
                gap.At
            );
        }

        foreach (var path in compared.MinimumCoverage > 0 ? changes.UnreadEdits : [])
        {
            var gaps = compared.System.Gaps.Where(gap => gap.At.Path == path).ToList();
            var hashes = string.Concat(gaps.Select(gap => gap.ContentHash));
            yield return new(
                $"{path}={hashes}",
                $"The change edits a part of {path} that is not read.",
                gaps.FirstOrDefault()?.At
            );
        }

        // A part of the scan that did not finish can be run again, so there is nothing to accept.
        var newGaps = CoverageGap
            .FindAll(compared)
            .Where(gap => gap.Scope != CoverageGapScope.AllResults)
            .ExceptBy(changes.KnownGaps.Select(known => known.Id), gap => gap.Id);
        foreach (var gap in newGaps)
        {
            yield return new(gap.Id, $"After the change, {gap.Reason}.", At: null);
        }
    }

    /// <param name="Identity">Changes with a further edit, so that an acceptance does not cover that.</param>
    /// <param name="Problem">The explanation, as a sentence.</param>
    /// <param name="At">The input; null if the cause is not in one file.</param>
    private sealed record Cause(string Identity, string Problem, SourcePosition? At);
}
