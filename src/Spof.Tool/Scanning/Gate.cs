namespace Spof.Tool.Scanning;

/// <summary>The pass or fail decision for a scan.</summary>
/// <param name="Code">The exit code.</param>
/// <param name="Reason">The explanation that is written as the last line on stderr.</param>
internal sealed record GateResult(ExitCode Code, string Reason);

/// <summary>Determines the exit code of a finished scan.</summary>
internal static class Gate
{
    private const string MissedTarget = "SPOF7030";

    /// <summary>Decides whether an assessment passes, fails or is inconclusive.</summary>
    /// <param name="assessment">The result of the scan.</param>
    /// <param name="failOn">The lowest severity that fails the gate; <c>None</c> never fails.</param>
    /// <param name="strict">True to reject inputs that were not fully read and settings that do not apply.</param>
    /// <param name="budget">True to fail if an entry point misses its SLO, regardless of the severity of that finding.</param>
    /// <param name="asked">The solution or project that the user specified; null for a folder.</param>
    public static GateResult JudgeAssessment(
        Assessment assessment,
        FindingLevel failOn,
        bool strict,
        bool budget = false,
        string? asked = null
    )
    {
        // The input that failed may contain anything, so this check comes before the one for "nothing to analyze".
        if (
            failOn != FindingLevel.None
            && assessment.System.Gaps.FirstOrDefault(g => g is { IsInternalError: true, IsError: true }) is { } fault
        )
        {
            return new GateResult(
                ExitCode.Incomplete,
                $"inconclusive: internal error in {SafeText.MakeSafe(fault.At.ToString())}"
            );
        }

        if (failOn != FindingLevel.None && assessment.System.Gaps.FirstOrDefault(g => g.IsOverLimit) is { } stopped)
        {
            return new GateResult(
                ExitCode.Incomplete,
                $"inconclusive: {SafeText.MakeSafe(stopped.At.Path)} exceeds a limit of the scan (--limit-factor)"
            );
        }

        var judged = assessment.System.JudgedTargets.ToArray();
        if (NothingToAnalyse.Because(assessment.System, judged, asked) is { } reason)
        {
            // If all deployment files are in an unsupported format, there is something to analyze but no result is possible.
            var isUnread = asked is null && assessment.System.Targets.IsEmpty && assessment.Basis == AnswerBasis.TooLittle;
            if (!isUnread)
            {
                return new GateResult(ExitCode.Nothing, reason);
            }

            return failOn == FindingLevel.None
                ? new GateResult(ExitCode.Passed, "passed (fail-on none)")
                : new GateResult(ExitCode.Incomplete, "inconclusive: no deployment file was read");
        }

        if (failOn == FindingLevel.None)
        {
            return new GateResult(ExitCode.Passed, "passed (fail-on none)");
        }

        var coverage = assessment.System.Coverage;
        if (strict && coverage.InputsNotRead > 0)
        {
            return new GateResult(
                ExitCode.Incomplete,
                $"{coverage.InputsNotRead} {(coverage.InputsNotRead == 1 ? "input was" : "inputs were")} not fully read (--strict; use -v d for the list)"
            );
        }

        var wrong = assessment.System.Remarks.Count(r => r.IsError);
        if (strict && wrong > 0)
        {
            return new GateResult(
                ExitCode.Incomplete,
                $"{(wrong == 1 ? "1 setting does" : $"{wrong} settings do")} not apply (--strict)"
            );
        }

        Finding[] open = [.. assessment.OpenFindings.Where(f => !f.IsInBaseline)];
        var isCompared = assessment.Changes is not null;
        string[] reasons = [.. DescribeFailures(open, failOn, budget, isCompared)];
        var alone = assessment.Basis == AnswerBasis.CodeAlone ? ", code only: no deployment files were found" : "";
        var failure = new GateResult(ExitCode.Gate, string.Join("; ", reasons) + alone);

        // These findings are certain, so they fail the gate even if the scan is otherwise inconclusive.
        if (Array.Exists(open, f => f.RuleId is ChangeRules.Outage or ChangeRules.LostRedundancy && f.Level >= failOn))
        {
            return failure;
        }

        if (FindMissingBasis(assessment, budget) is { } missing)
        {
            return new GateResult(ExitCode.Incomplete, missing);
        }

        if (reasons.Length > 0)
        {
            return failure;
        }

        if (FindDoubt(assessment, open) is { } doubt)
        {
            return new GateResult(ExitCode.Incomplete, $"inconclusive: {doubt}");
        }

        var baseline = isCompared ? " compared with the baseline" : "";
        return new GateResult(ExitCode.Passed, $"passed (fail-on {GetName(failOn)}){baseline}{alone}");
    }

    private static string GetName(FindingLevel level) => level.ToString().ToLowerInvariant();

    private static IEnumerable<string> DescribeFailures(Finding[] open, FindingLevel failOn, bool budget, bool isCompared)
    {
        var prefix = isCompared ? "new " : "";
        string[] counts =
        [
            .. open.Where(f => f.Level >= failOn && f.RuleId != ChangeRules.NewUnknown)
                .GroupBy(f => f.Level)
                .OrderByDescending(same => same.Key)
                .Select(same => Phrases.Count(same.Count(), prefix + GetName(same.Key), $"{prefix}{GetName(same.Key)}s")),
        ];
        if (counts.Length > 0)
        {
            yield return $"{string.Join(" and ", counts)} (fail-on {GetName(failOn)})";
        }

        if (budget && open.Count(f => f.RuleId == MissedTarget) is > 0 and var missed)
        {
            yield return $"{Phrases.Count(missed, "entry point misses its SLO", "entry points miss their SLOs")} (gate.budget)";
        }
    }

    /// <summary>Returns why the findings cannot be trusted; null if they can.</summary>
    private static string? FindMissingBasis(Assessment assessment, bool budget)
    {
        if (assessment.System.JudgedTargets.FirstOrDefault(t => t.StandsInFor is not null) is { } local)
        {
            var form = local.Kind == TargetKind.Aspire ? "AppHost" : "Compose files";
            return $"inconclusive: {local.StandsInFor} was not read (use --target to treat the {form} as production)";
        }

        if (assessment.System.FindNeedOfUnreadRepository() is { } need)
        {
            return $"inconclusive: a repository that was not read may provide '{SafeText.MakeSafe(need)}'";
        }

        if (assessment.Basis == AnswerBasis.TooLittle)
        {
            var percent = Math.Floor((assessment.System.Coverage.Share ?? 0) * 100);
            return $"inconclusive: coverage {percent:0}% is below {assessment.LeastCoverage:0.#}% (gate.coverage)";
        }

        if (assessment.Changes?.Broken is [var broken, ..])
        {
            return $"inconclusive: {SafeText.MakeSafe(broken.At.ToString())} can no longer be read";
        }

        return budget && NotEstimated(assessment) is { } unknown
            ? $"the availability of '{unknown.Name}' could not be estimated (gate.budget)"
            : null;
    }

    /// <summary>Returns why a scan without failing findings is still inconclusive; null if it passes.</summary>
    private static string? FindDoubt(Assessment assessment, Finding[] open)
    {
        string[] names =
        [
            .. open.Where(f => f is { RuleId: ChangeRules.NewUnknown, Level: >= FindingLevel.Warning })
                .Select(f => $"'{f.NodeName}'")
                .Distinct(),
        ];
        if (names.Length > 0)
        {
            return $"the change makes facts about {SafeText.MakeSafe(Phrases.List(names, most: 2))} unknown ({ChangeRules.NewUnknown})";
        }

        var failed = assessment.System.Gaps.FirstOrDefault(g => g is { IsError: true, Subject: GapSubject.Rendering });
        return failed is not null && assessment.LeastCoverage > 0 ? $"some {failed.Deploys} files could not be rendered" : null;
    }

    /// <summary>Returns an entry point that has an SLO but no availability estimate, or null if there is none.</summary>
    private static EntryPoint? NotEstimated(Assessment assessment)
    {
        var estimated = assessment
            .Targets.SelectMany(t => t.Availability?.EntryPoints ?? [], (t, e) => (t.TargetId, e.EntryPointId, e.Mode, e.Percent))
            .Where(e => e.Percent is not null)
            .Select(e => (e.TargetId, e.EntryPointId, e.Mode))
            .ToHashSet();
        return assessment
            .System.JudgedTargets.SelectMany(t => t.EntryPoints, (t, e) => (t.Id, EntryPoint: e))
            .FirstOrDefault(e =>
                new[] { Mode.Read, Mode.Write }.Any(m =>
                    e.EntryPoint.TargetOf(m) is not null && !estimated.Contains((e.Id, e.EntryPoint.Id, m))
                )
            )
            .EntryPoint;
    }
}
