namespace Spof.Tool.Scanning;

/// <param name="Code">Exit code.</param>
/// <param name="Reason">Why, for the last line on stderr.</param>
internal sealed record GateResult(ExitCode Code, string Reason);

/// <summary>Decides how a finished scan ends.</summary>
internal static class Gate
{
    private const string MissedTarget = "SPOF7030";

    /// <param name="assessment">The answer.</param>
    /// <param name="failOn">Level from which a finding fails; None never fails.</param>
    /// <param name="strict">True when neither an input that was not wholly read nor a statement that does not apply must pass.</param>
    /// <param name="budget">True when an entry point whose estimated availability misses its target fails, whatever the level of that finding.</param>
    /// <param name="asked">The solution or project that the user asked about; null for a folder.</param>
    public static GateResult JudgeAssessment(
        Assessment assessment,
        FindingLevel failOn,
        bool strict,
        bool budget = false,
        string? asked = null
    )
    {
        // The failed unit may hold anything, so it also rules out the answer that there is nothing to analyze.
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

        var judged = assessment.System.JudgedTargets.ToArray();
        if (NothingToAnalyse.Because(assessment.System, judged, asked) is { } reason)
        {
            // Where all there is deploys the system in a form that is not read, something was found, and no verdict is possible.
            var isUnread = asked is null && assessment.System.Targets.IsEmpty && assessment.Basis == AnswerBasis.TooLittle;
            return !isUnread ? new GateResult(ExitCode.Nothing, reason)
                : failOn == FindingLevel.None ? new GateResult(ExitCode.Passed, "passed (fail-on none)")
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

        if (Array.Find(judged, t => t.StandsInFor is not null) is { } local)
        {
            return new GateResult(
                ExitCode.Incomplete,
                $"inconclusive: {local.StandsInFor} was not read (use --target to treat the {(local.Kind == TargetKind.Aspire ? "AppHost" : "Compose files")} as production)"
            );
        }

        if (assessment.Basis == AnswerBasis.TooLittle)
        {
            return new GateResult(
                ExitCode.Incomplete,
                $"inconclusive: coverage {Math.Floor((coverage.Share ?? 0) * 100):0}% is below {assessment.LeastCoverage:0.#}% (gate.coverage)"
            );
        }

        if (assessment.Changes?.Broken is [var broken, ..])
        {
            return new GateResult(
                ExitCode.Incomplete,
                $"inconclusive: {SafeText.MakeSafe(broken.At.ToString())} can no longer be read"
            );
        }

        if (assessment.Changes?.Dangling is [var dangling, ..])
        {
            return new GateResult(
                ExitCode.Incomplete,
                $"inconclusive: '{SafeText.MakeSafe(dangling.Text)}' is no longer deployed but is still required"
            );
        }

        var open = assessment.OpenFindings.Where(f => !f.IsInBaseline).ToArray();
        var isNew = assessment.Changes is null ? "" : "new ";
        if (budget && NotEstimated(assessment) is { } unknown)
        {
            return new GateResult(
                ExitCode.Incomplete,
                $"the availability of '{unknown.Name}' could not be estimated (gate.budget)"
            );
        }

        var tripped = open.Where(f => f.Level >= failOn)
            .GroupBy(f => f.Level)
            .OrderByDescending(g => g.Key)
            .Select(g => Counted(g.Count(), isNew + g.Key.ToString().ToLowerInvariant()))
            .ToArray();
        var missed = budget ? open.Count(f => f.RuleId == MissedTarget) : 0;
        var level = failOn.ToString().ToLowerInvariant();
        string[] reasons =
        [
            .. tripped.Length > 0 ? new[] { $"{string.Join(" and ", tripped)} (fail-on {level})" } : [],
            .. missed > 0
                ? new[]
                {
                    $"{missed} {(missed == 1 ? "entry point misses its SLO" : "entry points miss their SLOs")} (gate.budget)",
                }
                : [],
        ];
        var alone = assessment.Basis == AnswerBasis.CodeAlone ? ", code only: no deployment files were found" : "";
        var failed = assessment.System.Gaps.FirstOrDefault(g =>
            g is { IsError: true, Subject: GapSubject.Rendering } && assessment.LeastCoverage > 0
        );
        return reasons.Length > 0 ? new GateResult(ExitCode.Gate, string.Join("; ", reasons) + alone)
            : failed is not null
                ? new GateResult(ExitCode.Incomplete, $"inconclusive: some {failed.Deploys} files could not be rendered")
            : new GateResult(
                ExitCode.Passed,
                $"passed (fail-on {level}){(isNew.Length > 0 ? " compared with the baseline" : "")}{alone}"
            );

        static string Counted(int n, string word) => n == 1 ? $"1 {word}" : $"{n} {word}s";
    }

    /// <summary>An entry point with a target and without an estimate: nobody knows whether it keeps to it.</summary>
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
