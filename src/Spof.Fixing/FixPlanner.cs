using Spof.Reporting;

namespace Spof.Fixing;

/// <summary>Fixes the findings of a system in memory, the most urgent first.</summary>
/// <param name="original">The system as it was scanned.</param>
/// <param name="options">The edits that may be made.</param>
/// <param name="cancellationToken">Cancels the scans.</param>
internal sealed class FixPlanner(EditedSystem original, FixOptions options, CancellationToken cancellationToken)
{
    private readonly List<FindingFix> _fixes = [];
    private readonly Dictionary<Finding, FindingFix> _resultsOnOriginal = new(ReferenceEqualityComparer.Instance);

    /// <summary>Returns the fixes that work alone. Each applies to the original files, so a user can choose any one of them.</summary>
    public async Task<List<FindingFix>> ListIndependentFixesAsync(IEnumerable<Finding> findings) =>
        (await FixEachAsync(original, findings)).FindAll(IsFixable);

    /// <summary>
    /// Returns the fixes that work alone and together. A fix can reveal the next weakness of its component,
    /// so there are rounds until no more can be fixed.
    /// </summary>
    /// <param name="isSelected">Returns whether the user wants a finding to be fixed.</param>
    public async Task<FixPlan> CreatePlanAsync(Func<Finding, bool> isSelected)
    {
        var system = original;
        while (true)
        {
            var findings = system.Selector.ListFindings().Where(isSelected).ToList();
            var results = await FixEachAsync(system, findings.Where(finding => FindFailureAlone(finding) is null));
            results = await RequireSuccessAloneAsync(results, system);
            if (!results.Exists(IsFixable))
            {
                return new(original.Assessment.System, [.. _fixes, .. await ListFailuresAsync(findings, results, system)]);
            }

            var edited = await ApplyAllAsync(
                EditSequence.PutLibrariesFirst(results.FindAll(IsFixable), fix => fix.Steps),
                system
            );
            system = await edited.AddAdviceAsync(cancellationToken);
        }
    }

    private static bool IsFixable(FindingFix fix) => fix.Status == FixStatus.Fixable;

    /// <summary>Returns the first fix, and the later ones that are independent of all before them.</summary>
    private static List<FindingFix> SelectIndependent(List<FindingFix> fixes)
    {
        var (footprint, independent) = (new Footprint(), new List<FindingFix>());
        foreach (var fix in fixes.Where(fix => !footprint.Overlaps([fix.Finding, .. fix.Resolves], fix.Steps)))
        {
            footprint.Add([fix.Finding, .. fix.Resolves], fix.Steps);
            independent.Add(fix);
        }

        return independent;
    }

    /// <summary>Replaces each fix that works only after other edits with its failure without them.</summary>
    private async Task<List<FindingFix>> RequireSuccessAloneAsync(List<FindingFix> results, EditedSystem system)
    {
        var findings = results.Where(IsFixable).Select(fix => original.FindSame(fix.Finding)).OfType<Finding>();
        var alone =
            system == original
                ? results
                : await FixEachAsync(original, findings.Where(finding => !_resultsOnOriginal.ContainsKey(finding)));
        alone.ForEach(fix => _resultsOnOriginal.TryAdd(original.FindSame(fix.Finding) ?? fix.Finding, fix));
        return results.ConvertAll(KeepFailureAlone);
    }

    private FindingFix KeepFailureAlone(FindingFix fix) => (IsFixable(fix) ? FindFailureAlone(fix.Finding) : null) ?? fix;

    /// <summary>Returns why a finding has no fix without other edits; null if it has one or was not tried.</summary>
    private FindingFix? FindFailureAlone(Finding finding) =>
        original.FindSame(finding) is { } same && _resultsOnOriginal.TryGetValue(same, out var fix) && !IsFixable(fix)
            ? fix with
            {
                Finding = finding,
            }
            : null;

    /// <summary>Returns why the remaining findings have no fix. A reason is found again if the fixes have changed its node or files.</summary>
    /// <param name="findings">The findings that remain.</param>
    /// <param name="known">The results of the last round, which omit the findings that failed before.</param>
    /// <param name="system">The system after all fixes.</param>
    private async Task<List<FindingFix>> ListFailuresAsync(List<Finding> findings, List<FindingFix> known, EditedSystem system)
    {
        var results = known.ToDictionary<FindingFix, Finding>(fix => fix.Finding, ReferenceEqualityComparer.Instance);
        var changed = _fixes.SelectMany(ListNodeAndPaths).ToHashSet();
        var outdated = findings.Where(finding => !results.ContainsKey(finding) && IsOutdated(finding));
        foreach (var fix in await FixEachAsync(system, outdated))
        {
            results[fix.Finding] = KeepFailureAlone(fix);
        }

        return findings.ConvertAll(finding => results.GetValueOrDefault(finding) ?? FindFailureAlone(finding)!);

        // Findings with the same message can differ only in their fingerprints.
        bool IsOutdated(Finding finding) =>
            changed.Overlaps(ListNodeAndPaths(FindFailureAlone(finding)!))
            || original.FindSame(finding)!.Fingerprint != finding.Fingerprint;

        static IEnumerable<string> ListNodeAndPaths(FindingFix fix) =>
            fix
                .FurtherObstacles.Prepend(fix.Refusal)
                .Select(refusal => refusal?.At?.Path)
                .OfType<string>()
                .Concat(fix.Changes.Select(change => change.Path))
                .Append(fix.Finding.NodeId);
    }

    /// <summary>Applies fixes of which each works alone. One that depends on another is made again after it.</summary>
    private async Task<EditedSystem> ApplyAllAsync(List<FindingFix> pending, EditedSystem start)
    {
        var system = start;
        while (pending.Count > 0)
        {
            var next = SelectIndependent(pending);
            var current = system == start ? next : await FixEachAsync(system, next.Select(fix => system.FindSame(fix.Finding)!));
            (system, var postponed) = await ApplyTogetherAsync(current.FindAll(IsFixable), system);
            var done = next.Where((_, index) => !postponed.Contains(current[index])).ToHashSet();
            pending.RemoveAll(fix => done.Contains(fix) || system.FindSame(fix.Finding) is null);
        }

        return system;
    }

    /// <summary>Applies the first fix, and those that a scan confirms together with it. Returns the others.</summary>
    private async Task<(EditedSystem After, HashSet<FindingFix> Postponed)> ApplyTogetherAsync(
        List<FindingFix> fixes,
        EditedSystem system
    )
    {
        for (var count = fixes.Count; count > 0; count /= 2)
        {
            var (sequence, applied, postponed) = (
                new EditSequence(system, cancellationToken),
                fixes[..1],
                fixes.Skip(1).ToHashSet()
            );
            sequence.Add(fixes[0].Steps);
            foreach (var fix in fixes[1..count])
            {
                if (await sequence.RebaseAsync(fix.Steps) is { } steps && !WouldShowSecret(steps))
                {
                    sequence.Add(steps);
                    applied.Add(fix with { Steps = steps });
                    postponed.Remove(fix);
                }
            }

            var after = await system.ApplyAsync(sequence.Edits, cancellationToken);
            var proof = after.CompareWith(system);
            if (
                applied.Count == 1
                || (
                    applied.SelectMany(fix => fix.Resolves).All(proof.IsResolved)
                    && proof.IsHarmless(applied.ConvertAll(fix => fix.Finding), sequence.Edits)
                )
            )
            {
                _fixes.AddRange(applied);
                return (after, postponed);
            }
        }

        return (system, []);
    }

    /// <summary>A code fix that reuses the helper class of another can change lines that it would not change alone.</summary>
    private bool WouldShowSecret(ImmutableArray<ProposedEdit> steps) =>
        options.IsForPatch && EditSequence.IsBulk(steps) && GitPatch.FindSecret(steps[0].Changes) is not null;

    private Task<List<FindingFix>> FixEachAsync(EditedSystem system, IEnumerable<Finding> findings) =>
        new FixBatch(system, options, cancellationToken).FixEachAsync(findings);
}
