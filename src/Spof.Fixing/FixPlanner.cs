namespace Spof.Fixing;

/// <summary>Fixes the findings of a system in memory, the most urgent first.</summary>
/// <param name="original">The system as it was scanned.</param>
/// <param name="options">The edits that may be made.</param>
/// <param name="cancellationToken">Cancels the scans.</param>
internal sealed class FixPlanner(EditedSystem original, FixOptions options, CancellationToken cancellationToken)
{
    /// <summary>Returns the fixes that work alone. Each applies to the original files, so a user can choose any one of them.</summary>
    public async Task<List<FindingFix>> ListIndependentFixesAsync(IEnumerable<Finding> findings)
    {
        var fixes = new List<FindingFix>();
        foreach (var finding in findings)
        {
            fixes.Add((await FixAsync(original, finding)).Fix);
        }

        return fixes.FindAll(fix => fix.Status == FixStatus.Fixable);
    }

    /// <summary>
    /// Returns the fixes that work alone and together. A fix can reveal the next weakness of its component,
    /// so the findings are tried again until no more can be fixed.
    /// </summary>
    /// <param name="isSelected">Returns whether the user wants a finding to be fixed.</param>
    public async Task<FixPlan> CreatePlanAsync(Func<Finding, bool> isSelected)
    {
        var system = original;
        var fixes = new List<FindingFix>();
        var failures = new Dictionary<Finding, FindingFix>(ReferenceEqualityComparer.Instance);
        List<FindingFix> open;
        int fixCount;
        do
        {
            (fixCount, open) = (fixes.Count, []);
            foreach (var listed in system.Selector.ListFindings().Where(isSelected).ToList())
            {
                if (EditProof.FindSame(listed, system.Assessment) is not { } finding)
                {
                    continue;
                }

                // A finding belongs to one scan, so this skips only what has already failed with the same files.
                var attempt = failures.TryGetValue(finding, out var failure)
                    ? new(failure)
                    : await FixTogetherAsync(system, finding);
                if (attempt.After is null)
                {
                    failures[finding] = attempt.Fix;
                    open.Add(attempt.Fix);
                }
                else
                {
                    fixes.Add(attempt.Fix);
                    system = attempt.After;
                }
            }
        } while (fixes.Count > fixCount);

        return new(original.Assessment.System, [.. fixes, .. open]);
    }

    /// <summary>Fixes a finding after the earlier fixes, and checks that the fix also works without them.</summary>
    private async Task<FixAttempt> FixTogetherAsync(EditedSystem system, Finding finding)
    {
        var together = await FixAsync(system, finding);
        if (
            together.After is null
            || system == original
            || EditProof.FindSame(finding, original.Assessment) is not { } originalFinding
        )
        {
            return together;
        }

        var alone = await FixAsync(original, originalFinding);
        return alone.After is null ? alone : together;
    }

    private Task<FixAttempt> FixAsync(EditedSystem system, Finding finding) =>
        new FindingFixer(system, finding, options, cancellationToken).FixAsync();
}
