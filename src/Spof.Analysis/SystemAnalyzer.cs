using Spof.Analysis.Acceptances;
using Spof.Analysis.Advising;
using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;

namespace Spof.Analysis;

/// <summary>Answers, for every entry point of a system, what stops it when it is lost.</summary>
public static class SystemAnalyzer
{
    /// <summary>
    /// Finds all minimal cut sets up to <see cref="AnalysisOptions.MaxOrder"/> and says what is worth saying about them. The same
    /// system always gives the same assessment.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The order asked for is smaller than 1, or the load factor is below zero.</exception>
    /// <exception cref="OperationCanceledException"><paramref name="cancellation"/> was cancelled.</exception>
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

    /// <summary>The same with what the user decides: the levels of rules, the risks that somebody took, and how much must be known for a verdict.</summary>
    /// <param name="assessment">An assessed system.</param>
    /// <param name="settings">Levels and the least coverage.</param>
    /// <param name="risks">Accepted risks; one that does not apply becomes a remark.</param>
    /// <param name="today">Day of the scan, for the end of acceptances.</param>
    public static Assessment JudgeBySettings(Assessment assessment, SpofSettings settings, AcceptedRisks risks, DateOnly today) =>
        RiskAcceptance.Apply(ManifestSuppressions.Apply(StatedLevels.Apply(assessment, settings)), risks, today) with
        {
            LeastCoverage = settings.LeastCoverage,
        };

    /// <summary>The same for a merged system: the levels and the risks of each repository hold for what stops no entry point of another.</summary>
    /// <param name="assessment">An assessed system.</param>
    /// <param name="fragments">What it was merged of.</param>
    /// <param name="risks">What was accepted for the whole system, whatever it stops.</param>
    /// <param name="today">Day of the merge, for the end of acceptances.</param>
    public static Assessment JudgeByRepositories(
        Assessment assessment,
        IReadOnlyCollection<Fragment> fragments,
        AcceptedRisks risks,
        DateOnly today
    ) => RepositoryDecisions.Apply(assessment, fragments, risks, today);

    /// <summary>What to change in one target, by prices and with a budget of the user.</summary>
    /// <param name="assessment">An assessed system.</param>
    /// <param name="targetId">The deployment target asked about.</param>
    /// <param name="prices">What changes cost.</param>
    /// <param name="budget">What may be spent, in the unit of the prices; null for no plan.</param>
    /// <param name="cancellation">Ends the work early.</param>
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

    /// <summary>What the scan has tried out already; null where it has not.</summary>
    private static ImmutableArray<Advice>? TriedIn(Assessment assessment, DeploymentTarget target) =>
        target.Role == TargetRole.Judged
        && assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id) is { } answer
        && !(answer.Advice.IsEmpty && answer.LeftOut.Any(l => l.Part == AnswerPart.Advice))
            ? answer.Advice
            : null;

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

    /// <summary>A finding names the best of the changes that remove it, in the words of the advice.</summary>
    private static Finding WithAdvice(Finding finding, TargetAssessment[] answers) =>
        Adviser.IsCurable(finding)
        && answers
            .FirstOrDefault(t => t.TargetId == finding.TargetId)
            ?.Advice.FirstOrDefault(a => a.NodeId == finding.NodeId && a.Effect.Removes.Contains(finding.NodeId))
            is { } best
            ? finding with
            {
                Advice = best.Id,
                Fix = $"{best.Text} {best.Caution} {finding.Properties.GetValueOrDefault(CapacityFindings.Overloads)}".TrimEnd(),
            }
            : finding;
}
