using Spof.Analysis.Acceptances;
using Spof.Analysis.Advising;
using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;

namespace Spof.Analysis;

/// <summary>Finds, for every entry point of a system, the failures that take it down.</summary>
public static class SystemAnalyzer
{
    /// <summary>
    /// Finds all minimal cut sets up to <see cref="AnalysisOptions.MaxOrder"/> and creates findings and advice from them.
    /// The result is deterministic.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The maximum order is less than 1, or the load factor is negative.
    /// </exception>
    /// <exception cref="OperationCanceledException"><paramref name="cancellation"/> was canceled.</exception>
    public static Assessment Analyse(SystemModel system, AnalysisOptions options, CancellationToken cancellation) =>
        InternalErrors.RunPhase("analyzing the system", () => AnalyzeTargets(system, options, cancellation));

    private static Assessment AnalyzeTargets(SystemModel system, AnalysisOptions options, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MaxOrder, 1);
        var targets = LoadScale
            .Apply(system, options.LoadFactor)
            .Targets.Select(t =>
                InternalErrors.RunPhase($"analyzing the target '{t.Id}'", () =>
                    TargetAnalysis.AnalyzeTarget(t, options, cancellation)
                )
            )
            .ToArray();
        var findings = SystemFindings.FindInSystem(system, targets);
        TargetAssessment[] answers = [.. targets.Select(t => WithAdvice(t, system, findings, options, cancellation))];
        return new Assessment
        {
            System = system,
            Targets = [.. answers],
            Findings = [.. findings.Select(f => Messages.Complete(WithAdvice(f, answers)))],
        };
    }

    /// <summary>Applies the user's rule severities, accepted risks and minimum coverage to an assessment.</summary>
    /// <param name="assessment">The assessment of a system.</param>
    /// <param name="settings">The configured severities and minimum coverage.</param>
    /// <param name="risks">The accepted risks. An entry that does not apply produces a remark.</param>
    /// <param name="today">The date of the scan, used to check whether acceptances have expired.</param>
    public static Assessment JudgeBySettings(Assessment assessment, SpofSettings settings, AcceptedRisks risks, DateOnly today) =>
        RiskAcceptance.Apply(ManifestSuppressions.Apply(StatedLevels.Apply(assessment, settings)), risks, today) with
        {
            LeastCoverage = settings.LeastCoverage,
        };

    /// <summary>
    /// Applies the severities and accepted risks of each repository to the assessment of a merged system. They apply only to
    /// findings that affect no entry point of another repository.
    /// </summary>
    /// <param name="assessment">The assessment of the merged system.</param>
    /// <param name="fragments">The fragments that were merged.</param>
    /// <param name="risks">The risks accepted for the whole system, regardless of the repository that they affect.</param>
    /// <param name="today">The date of the merge, used to check whether acceptances have expired.</param>
    public static Assessment JudgeByRepositories(
        Assessment assessment,
        IReadOnlyCollection<Fragment> fragments,
        AcceptedRisks risks,
        DateOnly today
    ) => RepositoryDecisions.Apply(assessment, fragments, risks, today);

    /// <summary>Recommends fixes for one target, using the user's prices and budget.</summary>
    /// <param name="assessment">The assessment of a system.</param>
    /// <param name="targetId">The ID of the deployment target.</param>
    /// <param name="prices">The prices of changes.</param>
    /// <param name="budget">The amount that may be spent, in the unit of the prices, or null to create no plan.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    /// <exception cref="ArgumentException">There is no such target.</exception>
    public static (ImmutableArray<Advice> Advice, AdvicePlan? Plan) Advise(
        Assessment assessment,
        string targetId,
        PriceList prices,
        double? budget,
        CancellationToken cancellation
    )
    {
        var target = assessment.System.Targets.FirstOrDefault(t => t.Id == targetId)
            ?? throw new ArgumentException($"There is no target '{targetId}'.", nameof(targetId));
        var adviser = new Adviser(new TargetIndex(target), assessment.System.Projects, assessment.Findings, prices, cancellation);
        var advice = adviser.All(TriedIn(assessment, target));
        return (advice, budget is { } b ? adviser.Plan(b, advice) : null);
    }

    /// <summary>Returns the advice that the scan already computed for a target, or null if it computed none.</summary>
    private static ImmutableArray<Advice>? TriedIn(Assessment assessment, DeploymentTarget target)
    {
        if (target.Role != TargetRole.Judged)
        {
            return null;
        }

        if (assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id) is not { } targetAssessment)
        {
            return null;
        }

        var wasSkipped = targetAssessment.Advice.IsEmpty && targetAssessment.LeftOut.Any(l => l.Part == AnswerPart.Advice);
        return wasSkipped ? null : targetAssessment.Advice;
    }

    private static TargetAssessment WithAdvice(
        TargetAnalysis analysis,
        SystemModel system,
        ImmutableArray<Finding> findings,
        AnalysisOptions options,
        CancellationToken cancellation
    )
    {
        var (index, answer) = (analysis.Index, analysis.Assessment);
        var missing = LeftOutParts.OfAvailability(answer.Availability);
        if (index.Target.Role != TargetRole.Judged)
        {
            return answer with { LeftOut = [.. missing] };
        }

        if (!options.Advice || index.Components.Length > options.MostComponentsForAdvice)
        {
            return answer with { LeftOut = [.. missing, LeftOutParts.AllAdvice(index, options)] };
        }

        var adviser = new Adviser(index, system.Projects, findings, PriceList.Default, cancellation);
        return answer with { Advice = adviser.All(), LeftOut = [.. missing, .. LeftOutParts.OfAdvice(adviser)] };
    }

    /// <summary>Links a finding to the best advice that resolves it, and uses the text of that advice as its fix.</summary>
    private static Finding WithAdvice(Finding finding, TargetAssessment[] targetAssessments)
    {
        if (!Adviser.IsCurable(finding))
        {
            return finding;
        }

        var target = targetAssessments.FirstOrDefault(t => t.TargetId == finding.TargetId);
        var best = target?.Advice.FirstOrDefault(a => a.NodeId == finding.NodeId && a.Effect.Removes.Contains(finding.NodeId));
        if (best is null)
        {
            return finding;
        }

        return finding with
        {
            Advice = best.Id,
            Fix = $"{best.Text} {best.Caution} {finding.Properties.GetValueOrDefault(CapacityFindings.Overloads)}".TrimEnd(),
        };
    }
}
