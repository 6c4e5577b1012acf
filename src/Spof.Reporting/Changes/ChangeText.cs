using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Describes the differences from a baseline for both the terminal report and the pull request comment.</summary>
internal static class ChangeText
{
    private const int MaxHiddenFindingsShown = 10;

    /// <summary>Formats the counts of errors and warnings, such as "1 new, 1 resolved, 8 in total".</summary>
    public static string FormatCounts(Assessment assessment, SystemChanges changes)
    {
        var counts = changes
            .NotableChanges.GroupBy(c => c.Kind, (kind, group) => $"{group.Count()} {DisplayText.Describe(kind)}")
            .ToList();
        if (!changes.Hidden.IsEmpty)
        {
            counts.Add($"{changes.Hidden.Length} hidden");
        }

        var total = assessment.UnacceptedFindings.Count(f => f.Level >= FindingLevel.Warning);
        return string.Join(", ", counts.DefaultIfEmpty("nothing new").Append($"{total} in total"));
    }

    private static string DescribeResolvedFinding(FindingChange change, SystemChanges changes)
    {
        var componentChange = changes.Parts.FirstOrDefault(p => p.Id == change.NodeId);
        if (componentChange is null)
        {
            return $"No longer found: {RuleBook.Find(change.RuleId)?.Title ?? change.RuleId}.";
        }

        if (componentChange.Now is not { } instances)
        {
            return "It was removed from the system.";
        }

        var noun = instances.Max == 1 ? "instance" : "instances";
        return $"Now {instances} {noun}.";
    }

    public static string DescribeChange(FindingChange change, SystemChanges changes) =>
        change switch
        {
            { Now: null } => DescribeResolvedFinding(change, changes),
            { Kind: FindingChangeKind.Worse, AlsoStops.IsEmpty: false }
            or { Before.IsAccepted: true, Kind: FindingChangeKind.Accepted } =>
                $"It now also takes down {Phrases.FormatList(change.AlsoStops, 4)}.",
            { Kind: FindingChangeKind.Worse, Before: { RuleId: RuleIds.DependentProbe, DependencyCount: { } count } }
                when change.Now.Level == change.Before.Level =>
                $"{FindingText.Describe(change.Now)} The probe checked only {Phrases.FormatCount(count, "dependency", "dependencies")} before.",
            { Kind: FindingChangeKind.Worse, Before.DependencyCount: { } count } when change.Now.Level == change.Before.Level =>
                $"{FindingText.Describe(change.Now)} The host had only {Phrases.FormatCount(count, "such container", "such containers")} before.",
            { Kind: FindingChangeKind.Worse } when change.Now.Level == change.Before!.Level =>
                $"{FindingText.Describe(change.Now)} It ran {change.Before.Instances} instances before.",
            { Kind: FindingChangeKind.Accepted, Now.Acceptance: { } acceptance } =>
                $"{FindingText.Describe(change.Now)} Accepted {DisplayText.Describe(acceptance)}",
            { Kind: FindingChangeKind.Moved } => $"It moved from {change.Before!.Path}.",
            { Kind: FindingChangeKind.Worse or FindingChangeKind.Uncertain or FindingChangeKind.Better } =>
                $"{FindingText.Describe(change.Now)} Its severity was {SarifText.FormatSeverity(change.Before!.Level)}.",
            _ => FindingText.Describe(change.Now),
        };

    /// <summary>Returns the downtime before and after the change. Entry points with the same figures share a row.</summary>
    public static IEnumerable<(string EntryPoints, string Before, string Now)> GetDowntimeRows(SystemChanges changes) =>
        changes.Downtimes.GroupBy(
            d =>
                (
                    Before: DowntimeFormatter.FormatPerYear(d.Before, d.IsStated),
                    Now: DowntimeFormatter.FormatPerYear(d.Now, d.IsStated)
                ),
            (figures, same) => (Phrases.FormatList(same.Select(d => d.EntryPoint).Distinct(), 4), figures.Before, figures.Now)
        );

    /// <summary>Describes the packages that only one side of a comparison could read; null if there are none.</summary>
    public static string? DescribePackageDifference(SystemChanges? changes) =>
        changes switch
        {
            { OneSidedPackages: [_, ..] ids } =>
                $"Findings may differ because only one side restored {SafeText.MakeSafe(Phrases.FormatList(ids, 1))}.",
            { IgnoredPackages: [_, ..] ids } =>
                $"The restored packages differ, so the comparison ignores {SafeText.MakeSafe(Phrases.FormatList(ids, 1))}.",
            _ => null,
        };

    /// <summary>Describes the checks for which the baseline lacks the facts; null if there are none.</summary>
    public static string? DescribeSkippedChecks(SystemChanges? changes) =>
        changes?.SkippedChecks is [_, ..] checks
            ? $"The baseline is too old to check for {Phrases.FormatAll([.. checks])}. Run 'spof baseline create'."
            : null;

    /// <summary>Returns the warnings that are shown to a reviewer before the findings.</summary>
    public static IEnumerable<string> GetWarnings(Assessment assessment)
    {
        var currentCoverage = DisplayText.FormatCoverage(assessment.System.Coverage.Share);
        if (assessment.Changes?.KnownGaps is [_, ..] knownGaps)
        {
            yield return $"Incomplete, as before this change: {Phrases.FormatList(knownGaps.Select(gap => gap.Reason), 2)}.";
        }
        else if (assessment.Basis != AssessmentBasis.Deployment)
        {
            yield return assessment.Basis == AssessmentBasis.Inconclusive
                ? "Inconclusive: too little is known about the deployment."
                : "Only the code was analyzed: no deployment was found.";
        }

        if (assessment.System.Gaps.FirstOrDefault(g => g is { IsError: true, Subject: GapSubject.Packages }) is { } failure)
        {
            yield return $"Incomplete: {failure.At}: {failure.Reason}";
        }

        if (DescribePackageDifference(assessment.Changes) is { } difference)
        {
            yield return difference;
        }

        if (DescribeSkippedChecks(assessment.Changes) is { } skippedChecks)
        {
            yield return skippedChecks;
        }

        if (assessment.Changes?.RelaxedSettings is [_, ..] relaxed)
        {
            yield return $"Once merged, this change relaxes the gate in spof.yml: {string.Join("; ", relaxed)}.";
        }

        if (assessment is { MinimumCoverage: <= 0, Changes.UnreadEdits: [_, ..] paths })
        {
            yield return $"The change edits deployment files that are not analyzed completely: {Phrases.FormatList(paths, 3)}.";
        }

        var hidden = assessment.Changes?.Hidden ?? [];
        foreach (var finding in hidden.Take(MaxHiddenFindingsShown))
        {
            yield return $"The change of spof.yml hides {SarifText.FormatSeverity(finding.Level)} {finding.RuleId}: {finding.Message}";
        }

        if (hidden.Length > MaxHiddenFindingsShown)
        {
            yield return $"It hides {Phrases.FormatCount(hidden.Length - MaxHiddenFindingsShown, "more finding", "more findings")}.";
        }

        if (assessment.Changes is { KnownBefore: { } before } changes && DisplayText.FormatCoverage(before) != currentCoverage)
        {
            var caveat = changes.NotableChanges.Any(c => c.Kind == FindingChangeKind.Gone)
                ? ", so a resolved finding may only be hidden"
                : "";
            yield return $"Coverage fell from {DisplayText.FormatCoverage(before)} to {currentCoverage}{caveat}.";
        }
    }

    /// <summary>Returns the additional notes that follow the findings, one sentence each.</summary>
    /// <param name="assessment">The result.</param>
    /// <param name="showsGuesses">True to state the guesses without which the gate might not pass.</param>
    public static IEnumerable<string> GetRemarks(Assessment assessment, bool showsGuesses = true)
    {
        var newThirdParties = assessment
            .Changes?.Parts.Where(p => p is { Before: null, IsThirdParty: true })
            .Select(p => p.Name)
            .ToArray();
        if (newThirdParties is [_, ..])
        {
            yield return $"New third parties: {Phrases.FormatList(newThirdParties)}.";
        }

        var expired = assessment.UnacceptedFindings.Where(f => f.Acceptance is not null).Select(f => f.NodeName).ToArray();
        if (expired.Length > 0)
        {
            yield return $"Open again, because the acceptance expired: {Phrases.FormatList(expired)}.";
        }

        var expiringSoon = assessment
            .AnalyzedFindings.Where(f => f.Acceptance is { ExpiresSoon: true })
            .Select(f => $"{f.NodeName} ({f.Acceptance!.Until:O})")
            .ToArray();
        if (expiringSoon.Length > 0)
        {
            yield return $"Accepted risks that expire soon: {Phrases.FormatList(expiringSoon)}.";
        }

        var changeFinding = assessment.UnacceptedFindings.FirstOrDefault(f =>
            f.Rule.Subject == RuleSubject.Change && f.Level >= FindingLevel.Warning
        );
        if (changeFinding is not null)
        {
            yield return $"If the change is intended: {DisplayText.FormatAcceptCommand(changeFinding, assessment.System)}";
        }

        if (assessment.Changes?.UnreadUpdates is [_, ..] updates)
        {
            yield return $"{Phrases.FormatList(updates, 3)} updates a dependency within its major version. The new version was not read.";
        }

        foreach (var remark in assessment.System.Remarks.Where(remark => !remark.IsStale))
        {
            yield return SafeText.MakeSafe($"{remark.At}: {remark.Text.TrimEnd('.')}.", 500);
        }

        foreach (var guess in showsGuesses ? assessment.System.GuessedAssumptions : [])
        {
            yield return guess.Statement;
        }

        var notes = assessment.Changes?.Findings.Count(c => c is { Kind: FindingChangeKind.New, Level: FindingLevel.Note }) ?? 0;
        if (notes > 0)
        {
            yield return $"{Phrases.FormatCount(notes, "note is", "notes are")} new.";
        }
    }
}
