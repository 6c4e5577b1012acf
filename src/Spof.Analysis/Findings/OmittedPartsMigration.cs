namespace Spof.Analysis.Findings;

/// <summary>Migrates a stored result of version 1.1 or earlier, which has the parts of a finding only as code findings.</summary>
public static class OmittedPartsMigration
{
    /// <summary>Returns the result with each part after its whole, whose level, rank and acceptance it shares.</summary>
    public static Assessment RestoreParts(Assessment stored)
    {
        var index = new SystemFindingIndex(stored.System, stored.Findings);
        if (stored.Findings.Any(f => f.PartOf is not null) || !stored.System.CodeFindings.SelectMany(index.FindWholes).Any())
        {
            return stored;
        }

        var decider = new FindingDecider(stored.System, new([]), others: []);
        var parts = new CodeViolations(stored.System, stored.Findings)
            .FindAll()
            .Where(violation => !violation.Wholes.IsEmpty)
            .ExceptBy(stored.Findings.Select(finding => finding.Fingerprint), violation => violation.Fingerprint)
            .ToLookup(part => part.Wholes[0].Fingerprint, decider.Decide);
        return stored with
        {
            Findings =
            [
                .. stored.Findings.SelectMany(whole => parts[whole.Fingerprint].Select(p => Inherit(p, whole)).Prepend(whole)),
            ],
        };
    }

    private static Finding Inherit(Finding part, Finding whole) =>
        FindingDecider.Decide(
            part,
            part.Status with
            {
                Setting = whole.Level < part.Level ? new(whole.RuleId, whole.Level) : null,
                Rank = whole.Rank,
                Acceptance = whole.Acceptance,
                IsInBaseline = whole.IsInBaseline,
            }
        );
}
