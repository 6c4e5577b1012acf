namespace Spof.Reporting;

/// <summary>Describes the differences from a baseline for both the terminal report and the pull request comment.</summary>
internal static class ChangeText
{
    private const int MostHidden = 10;

    /// <summary>Formats the counts of errors and warnings, such as "1 new, 1 resolved, 8 in total".</summary>
    public static string Counts(Assessment assessment, SystemChanges changes) =>
        string.Join(
            ", ",
            changes
                .Notable.GroupBy(c => c.Kind, (kind, same) => $"{same.Count()} {Words.Describe(kind)}")
                .Concat(changes.Hidden.IsEmpty ? [] : [$"{changes.Hidden.Length} hidden"])
                .DefaultIfEmpty("nothing new")
                .Append($"{assessment.OpenFindings.Count(f => f.Level >= FindingLevel.Warning)} in total")
        );

    public static string Sentence(FindingChange change, SystemChanges changes) =>
        change switch
        {
            { Now: null } => changes.Parts.FirstOrDefault(p => p.Id == change.NodeId) switch
            {
                { Now: { } instances } => $"Now {instances} {(instances.Max == 1 ? "instance" : "instances")}.",
                not null => "It was removed from the system.",
                _ => $"No longer found: {RuleBook.Find(change.RuleId)?.Title ?? change.RuleId}.",
            },
            { Kind: ChangeKind.Worse, AlsoStops.IsEmpty: false } or { Before.IsAccepted: true, Kind: ChangeKind.Accepted } =>
                $"It now also takes down {Phrases.List(change.AlsoStops, 4)}.",
            { Kind: ChangeKind.Worse, Before.CheckedDependencies: { } count } when change.Now.Level == change.Before.Level =>
                $"{change.Now.Message} The probe checked only {Phrases.Count(count, "dependency", "dependencies")} before.",
            { Kind: ChangeKind.Worse } when change.Now.Level == change.Before!.Level =>
                $"{change.Now.Message} It ran {change.Before.Instances} instances before.",
            { Kind: ChangeKind.Accepted, Now.Acceptance: { } taken } => $"{change.Now.Message} Accepted {Words.Describe(taken)}",
            { Kind: ChangeKind.Moved } => $"It moved from {change.Before!.Path}.",
            { Kind: ChangeKind.Worse or ChangeKind.Uncertain or ChangeKind.Better } =>
                $"{change.Now.Message} Its severity was {SarifText.LevelOf(change.Before!.Level)}.",
            _ => change.Now.Message,
        };

    /// <summary>Returns the downtime before and after the change. Entry points with the same figures share a row.</summary>
    public static IEnumerable<(string EntryPoints, string Before, string Now)> Downtimes(SystemChanges changes) =>
        changes.Downtimes.GroupBy(
            d => (Before: Downtime.InYear(d.Before, d.IsStated), Now: Downtime.InYear(d.Now, d.IsStated)),
            (figures, same) => (Phrases.List(same.Select(d => d.EntryPoint).Distinct(), 4), figures.Before, figures.Now)
        );

    /// <summary>Returns the warnings that are shown to a reviewer before the findings.</summary>
    public static IEnumerable<string> Warnings(Assessment assessment)
    {
        var known = Words.Known(assessment.System.Coverage.Share);
        if (assessment.Basis != AnswerBasis.Deployment)
        {
            yield return assessment.Basis == AnswerBasis.TooLittle
                ? "Inconclusive: too little is known about the deployment."
                : "Only the code was analyzed: no deployment was found.";
        }

        if (assessment.Changes?.Broken is [var broken, ..])
        {
            yield return $"Inconclusive: {broken.At} can no longer be read. {broken.Reason}";
        }

        if (assessment.Changes?.RelaxedSettings is [_, ..] relaxed)
        {
            yield return $"This change relaxes the gate in spof.yml: {string.Join("; ", relaxed)}.";
        }

        if (assessment.Changes?.UnreadEdits is [_, ..] paths)
        {
            yield return $"The change edits deployment files that are not analyzed completely: {Phrases.List(paths, 3)}.";
        }

        var hidden = assessment.Changes?.Hidden ?? [];
        foreach (var finding in hidden.Take(MostHidden))
        {
            yield return $"The change of spof.yml hides {SarifText.LevelOf(finding.Level)} {finding.RuleId}: {finding.Message}";
        }

        if (hidden.Length > MostHidden)
        {
            yield return $"It hides {Phrases.Count(hidden.Length - MostHidden, "more finding", "more findings")}.";
        }

        if (assessment.Changes is { KnownBefore: { } before } changes)
        {
            var caveat = changes.Notable.Any(c => c.Kind == ChangeKind.Gone) ? ", so a resolved finding may only be hidden" : "";
            yield return $"Coverage fell from {Words.Known(before)} to {known}{caveat}.";
        }
    }

    /// <summary>Returns the additional notes that follow the findings, one sentence each.</summary>
    public static IEnumerable<string> Remarks(Assessment assessment)
    {
        var newThirdParties = assessment
            .Changes?.Parts.Where(p => p is { Before: null, IsThirdParty: true })
            .Select(p => p.Name)
            .ToArray();
        if (newThirdParties is [_, ..])
        {
            yield return $"New third parties: {Phrases.List(newThirdParties)}.";
        }

        var expired = assessment.OpenFindings.Where(f => f.Acceptance is not null).Select(f => f.NodeName).ToArray();
        if (expired.Length > 0)
        {
            yield return $"Open again, because the acceptance expired: {Phrases.List(expired)}.";
        }

        var expiringSoon = assessment
            .JudgedFindings.Where(f => f.Acceptance is { EndsSoon: true })
            .Select(f => $"{f.NodeName} ({f.Acceptance!.Until:O})")
            .ToArray();
        if (expiringSoon.Length > 0)
        {
            yield return $"Accepted risks that expire soon: {Phrases.List(expiringSoon)}.";
        }

        var first = assessment.OpenFindings.FirstOrDefault(f =>
            ChangeRules.Contains(f.RuleId) && f.Level >= FindingLevel.Warning
        );
        if (first is not null)
        {
            yield return $"If the change to '{first.NodeName}' is intended, repeat this scan with '-o spof.json', and run: {Words.HowToAccept(first, assessment.System)}";
        }

        if (assessment.Changes?.Findings.Count(c => c is { Kind: ChangeKind.New, Level: FindingLevel.Note }) is > 0 and var notes)
        {
            yield return $"{Phrases.Count(notes, "note is", "notes are")} new.";
        }
    }
}
