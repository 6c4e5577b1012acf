using Spof.Shared;

namespace Spof.Analysis;

/// <summary>The pass or fail decision for a scan.</summary>
/// <param name="Outcome">The decision.</param>
/// <param name="Reason">The explanation that is written as the last line on stderr.</param>
public sealed record GateResult(GateOutcome Outcome, string Reason)
{
    private const string InconclusiveLabel = "inconclusive: ";

    /// <summary>The <see cref="Reason"/> without the label that <see cref="CreateInconclusive"/> adds.</summary>
    internal string Cause =>
        Reason.StartsWith(InconclusiveLabel, StringComparison.Ordinal) ? Reason[InconclusiveLabel.Length..] : Reason;

    internal static GateResult CreateInconclusive(string cause) => new(GateOutcome.Inconclusive, InconclusiveLabel + cause);
}

/// <summary>Decides whether a finished scan passes.</summary>
public static class QualityGate
{
    /// <summary>Decides whether an assessment passes, fails or is inconclusive.</summary>
    /// <param name="assessment">The result of the scan.</param>
    /// <param name="failOn">The lowest severity that fails the gate; with <c>None</c>, no finding fails it.</param>
    /// <param name="strict">True to reject inputs that were not fully read and settings that do not apply.</param>
    /// <param name="enforceSlos">
    /// True to fail if an entry point misses its SLO, regardless of the severity of that finding.
    /// </param>
    /// <param name="requestedProject">The solution or project that the user specified; null for a folder.</param>
    public static GateResult Evaluate(
        Assessment assessment,
        FindingLevel failOn,
        bool strict,
        bool enforceSlos = false,
        string? requestedProject = null
    )
    {
        var result = Decide(assessment, failOn, strict, enforceSlos, requestedProject);
        var questionCount = Ranking.QuestionFinder.FindOpen(assessment).Length;
        return questionCount == 0 || result.Outcome == GateOutcome.NothingToAnalyze
            ? result
            : result with
            {
                Reason = $"{result.Reason}; {Phrases.FormatCount(questionCount, "open question", "open questions")}",
            };
    }

    private static GateResult Decide(
        Assessment assessment,
        FindingLevel failOn,
        bool strict,
        bool enforceSlos,
        string? requestedProject
    )
    {
        // An input that crashed its reader may contain anything, so this check comes before the one for "nothing to analyze".
        if (failOn != FindingLevel.None && FindNewGap(assessment, CoverageGapScope.AllResults) is { } unfinished)
        {
            return GateResult.CreateInconclusive(unfinished);
        }

        var isAccepted = Changes.UncheckedChange.IsAccepted(assessment);
        var analyzedTargets = assessment.System.AnalyzedTargets.ToArray();
        var emptyReason = FindReasonNothingCanBeAnalyzed(assessment.System, analyzedTargets, requestedProject);
        if (
            failOn != FindingLevel.None
            && assessment.System.Gaps.FirstOrDefault(gap => gap.IsMissingInput) is { } missing
            && (strict || emptyReason is not null || (!isAccepted && assessment.Changes?.Broken.Contains(missing) == true))
        )
        {
            return GateResult.CreateInconclusive(CoverageGap.DescribeMissingInput(missing));
        }

        if (emptyReason is { } reason)
        {
            // If all deployment files are in an unsupported format, there is something to analyze but no result is possible.
            var hasOnlyUnreadDeploymentFiles =
                requestedProject is null && assessment.System.Targets.IsEmpty && assessment.Basis == AssessmentBasis.Inconclusive;
            var isStoppedByChange = assessment.UnacceptedFindings.Any(f =>
                f.RuleId == RuleIds.ChangeCausesOutage && f.Level >= failOn
            );
            if (!hasOnlyUnreadDeploymentFiles && !isStoppedByChange)
            {
                return new GateResult(GateOutcome.NothingToAnalyze, reason);
            }
        }

        if (failOn == FindingLevel.None)
        {
            return new GateResult(GateOutcome.Passed, "passed (fail-on none)");
        }

        var coverage = assessment.System.Coverage;
        if (strict && coverage.InputsNotRead > 0)
        {
            var subject = coverage.InputsNotRead == 1 ? "input was" : "inputs were";
            return new GateResult(
                GateOutcome.Inconclusive,
                $"{coverage.InputsNotRead} {subject} not fully read (--strict; use -v d for the list)"
            );
        }

        var invalidSettingCount = assessment.System.Remarks.Count(r => r.IsError);
        if (strict && invalidSettingCount > 0)
        {
            var subject = invalidSettingCount == 1 ? "1 setting does" : $"{invalidSettingCount} settings do";
            return new GateResult(GateOutcome.Inconclusive, $"{subject} not apply (--strict)");
        }

        Finding[] activeFindings = [.. assessment.UnacceptedFindings.Where(f => !f.IsInBaseline)];
        var hasBaseline = assessment.Changes is not null;
        string[] reasons = [.. DescribeFailures(activeFindings, failOn, enforceSlos, hasBaseline)];
        var codeOnlySuffix =
            assessment.Basis == AssessmentBasis.CodeAlone ? ", code only: no production deployment was found" : "";
        var failure = new GateResult(GateOutcome.Failed, string.Join("; ", reasons) + codeOnlySuffix);

        // An outage or lost redundancy that the change causes is certain, so it fails the gate even if the scan is inconclusive.
        if (
            Array.Exists(activeFindings, f =>
                f is { Rule.Subject: RuleSubject.Change, Basis: not PremiseBasis.Unknown } && f.Level >= failOn
            )
        )
        {
            return failure;
        }

        // Knowing more of the production deployment cannot remove a certain single point of failure from it.
        if (
            assessment.System is { HasProductionDeployment: true, Repositories.IsEmpty: true }
            && Array.Exists(activeFindings, IsCertainInstanceFailure)
        )
        {
            return failure;
        }

        // An error in the code does not depend on what is unknown about the servers.
        if (
            Array.Exists(activeFindings, f =>
                f is { TargetId: null, Level: FindingLevel.Error } && f.Properties.ContainsKey(FindingKeys.ProjectId)
            )
        )
        {
            return failure;
        }

        if (!isAccepted && FindReasonToDistrustFindings(assessment) is { } distrustReason)
        {
            return GateResult.CreateInconclusive(distrustReason);
        }

        if (enforceSlos && FindEntryPointWithoutEstimate(assessment) is { } entryPoint)
        {
            return new GateResult(
                GateOutcome.Inconclusive,
                $"the availability of '{entryPoint.Name}' could not be estimated (gate.budget)"
            );
        }

        if (reasons.Length > 0)
        {
            return failure;
        }

        if (
            ((isAccepted ? null : FindUncheckedPart(assessment)) ?? DescribeNewUnknowns(activeFindings)) is { } inconclusiveReason
        )
        {
            return GateResult.CreateInconclusive(inconclusiveReason);
        }

        var skippedChecks = assessment.Changes?.SkippedChecks ?? [];
        if (strict && !skippedChecks.IsEmpty)
        {
            return new GateResult(GateOutcome.Inconclusive, "the baseline is too old for some checks (--strict)");
        }

        var gapSuffix = assessment.Changes?.KnownGaps is [var known, ..] ? $"; as before, {known.Reason}" : "";
        var baselineSuffix = hasBaseline ? " compared with the baseline" : "";
        var ageSuffix = skippedChecks.IsEmpty ? "" : ", which is too old for some checks";
        return new GateResult(
            GateOutcome.Passed,
            $"passed (fail-on {FormatSeverity(failOn)}){baselineSuffix}{ageSuffix}{codeOnlySuffix}{gapSuffix}"
        );
    }

    /// <summary>Returns the reason why a system cannot be analyzed, or null if it can.</summary>
    /// <param name="system">The system.</param>
    /// <param name="analyzedTargets">The deployment targets selected for analysis.</param>
    /// <param name="requestedProject">The solution or project that the user specified; null for a folder.</param>
    public static string? FindReasonNothingCanBeAnalyzed(
        SystemModel system,
        IReadOnlyCollection<DeploymentTarget> analyzedTargets,
        string? requestedProject
    )
    {
        if (requestedProject is not null && system.Projects.IsEmpty)
        {
            return $"Nothing to analyze: no C# project of '{requestedProject}' could be read. Run 'spof doctor' for the reason.";
        }

        if (system is { Projects.IsEmpty: true, Targets.IsEmpty: true })
        {
            return system.Gaps.IsEmpty
                ? "Nothing to analyze: no C# project and no manifest was found."
                : $"Nothing to analyze: no input could be read. Run 'spof doctor' to list the problems ({system.Gaps.Length}).";
        }

        if (system.Projects.IsEmpty && analyzedTargets.Count == 0 && !system.AnalyzedTargets.Any())
        {
            return "Nothing to analyze: there is no C# project, and no deployment is production.";
        }

        return analyzedTargets.Count > 0 && analyzedTargets.All(t => t.EntryPoints.IsEmpty)
            ? "Nothing to analyze: no entry point was found. Add one under 'entryPoints' in spof.yml."
            : null;
    }

    /// <summary>Returns true if the gate, with its default options, can neither pass nor fail an assessment.</summary>
    public static bool IsInconclusive(Assessment assessment) => FindInconclusiveCause(assessment) is not null;

    /// <summary>Returns why the gate, with its default options, can neither pass nor fail an assessment; null if it can.</summary>
    public static string? FindInconclusiveCause(Assessment assessment) =>
        Decide(assessment, FindingLevel.Error, strict: false, enforceSlos: false, requestedProject: null)
            is { Outcome: GateOutcome.Inconclusive } result
            ? result.Cause
            : null;

    private static bool IsCertainInstanceFailure(Finding finding) =>
        finding
            is { Verdict: OutageCertainty.Certain, Level: FindingLevel.Error }
                and ({ Class: FailureClass.Instance } or { Class: FailureClass.Host, Nodes.IsEmpty: false });

    internal static string FormatSeverity(FindingLevel level) => level.ToString().ToLowerInvariant();

    /// <summary>Returns the reason for the first gap that the baseline does not have; null if there is none.</summary>
    private static string? FindNewGap(Assessment assessment, CoverageGapScope scope) =>
        CoverageGap
            .FindAll(assessment)
            .Where(gap => gap.Scope == scope)
            .ExceptBy((assessment.Changes?.KnownGaps ?? []).Select(known => known.Id), gap => gap.Id)
            .FirstOrDefault()
            ?.Reason;

    private static IEnumerable<string> DescribeFailures(
        Finding[] activeFindings,
        FindingLevel failOn,
        bool enforceSlos,
        bool hasBaseline
    )
    {
        var prefix = hasBaseline ? "new " : "";
        var failingFindings = activeFindings.Where(f => f.Level >= failOn && !AddsUnknown(f));
        var severityGroups = failingFindings.GroupBy(f => f.Level).OrderByDescending(group => group.Key);
        string[] counts =
        [
            .. severityGroups.Select(group =>
                Phrases.FormatCount(group.Count(), prefix + FormatSeverity(group.Key), $"{prefix}{FormatSeverity(group.Key)}s")
            ),
        ];
        if (counts.Length > 0)
        {
            yield return $"{string.Join(" and ", counts)} (fail-on {FormatSeverity(failOn)})";
        }

        var missed = activeFindings.Count(f => f.RuleId == RuleIds.MissedSlo);
        if (enforceSlos && missed > 0)
        {
            yield return $"{Phrases.FormatCount(missed, "entry point misses its SLO", "entry points miss their SLOs")} (gate.budget)";
        }
    }

    /// <summary>Returns why the findings cannot be trusted; null if they can.</summary>
    private static string? FindReasonToDistrustFindings(Assessment assessment) =>
        FindNewGap(assessment, CoverageGapScope.UncertainResults)
        ?? (
            assessment.Changes?.Broken is [var broken, ..]
                ? $"{SafeText.MakeSafe(broken.At.ToString())} can no longer be read"
                : null
        );

    /// <summary>Returns why a scan without failing findings may have missed some; null if there is no such reason.</summary>
    private static string? FindUncheckedPart(Assessment assessment) =>
        assessment is { MinimumCoverage: > 0, Changes.UnreadEdits: [_, ..] paths }
            ? $"the change edits a part of {SafeText.MakeSafe(Phrases.FormatList(paths, maxShown: 1))} that is not read (spof doctor)"
            : FindNewGap(assessment, CoverageGapScope.PassingResults);

    private static string? DescribeNewUnknowns(Finding[] activeFindings)
    {
        string[] names =
        [
            .. activeFindings
                .Where(f => AddsUnknown(f) && f.Level >= FindingLevel.Warning)
                .Select(f => $"'{f.NodeName}'")
                .Distinct(),
        ];
        return names.Length == 0
            ? null
            : $"the change makes facts about {SafeText.MakeSafe(Phrases.FormatList(names, maxShown: 2))} unknown ({RuleIds.ChangeAddsUnknown})";
    }

    /// <summary>Returns an entry point that has an SLO but no availability estimate, or null if there is none.</summary>
    private static EntryPoint? FindEntryPointWithoutEstimate(Assessment assessment)
    {
        var estimated = assessment
            .Targets.SelectMany(t => t.Availability?.EntryPoints ?? [], (t, e) => (t.TargetId, e.EntryPointId, e.Mode, e.Percent))
            .Where(e => e.Percent is not null)
            .Select(e => (e.TargetId, e.EntryPointId, e.Mode))
            .ToHashSet();
        foreach (var target in assessment.System.AnalyzedTargets)
        {
            foreach (var entryPoint in target.EntryPoints)
            {
                if (LacksEstimate(OperationMode.Read) || LacksEstimate(OperationMode.Write))
                {
                    return entryPoint;
                }

                bool LacksEstimate(OperationMode mode) =>
                    entryPoint.GetSlo(mode) is not null && !estimated.Contains((target.Id, entryPoint.Id, mode));
            }
        }

        return null;
    }

    private static bool AddsUnknown(Finding finding) =>
        finding is { Rule.Subject: RuleSubject.Change, Basis: PremiseBasis.Unknown };
}

/// <summary>Specifies the decision of the quality gate.</summary>
public enum GateOutcome
{
    Passed,
    Failed,
    NothingToAnalyze,

    /// <summary>Too much is unknown to pass or fail.</summary>
    Inconclusive,
}
