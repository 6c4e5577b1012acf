using Spof.Analysis.Acceptances;
using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Analysis.Ranking;
using Spof.Analysis.Recommendations;
using Spof.Shared;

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
    public static Assessment Analyze(SystemModel system, AnalysisOptions options, CancellationToken cancellation) =>
        InternalErrors.RunPhase("analyzing the system", () =>
            AnalyzeTargets(RefineCodeFindings(system, rules: []), options, cancellation)
        );

    /// <summary>
    /// Runs the first step of <see cref="Analyze"/>, which applies the deployed programs to the code findings. Call it earlier
    /// to free the memory of their declarations.
    /// </summary>
    /// <param name="system">The linked system.</param>
    /// <param name="rules">The user's severities. State whose rule is turned off does not block a second instance.</param>
    public static SystemModel RefineCodeFindings(SystemModel system, ImmutableArray<RuleSetting> rules)
    {
        system = CodePremises.RemoveDenied(system);

        // A pattern that turns off all system rules does not mean the state, which SPOF7060 names in stored settings.
        var isStateIgnored =
            IsTurnedOff(RuleIds.CriticalState) || rules.Contains(new(RuleIds.StateBlocksScaleOut, FindingLevel.None));
        system = DeploymentFindingRefiner.Refine(StateSelector.Select(system, isStateIgnored), IsTurnedOff);
        var uses = new UseIndex(system);
        return system with
        {
            CodeFindings = system.CodeFindings.RemoveAll(finding => IsIgnoredState(finding) || IsUnusedLibraryClient(finding)),
        };

        bool IsUnusedLibraryClient(CodeFinding finding) =>
            finding.Properties.IsRegisteredByLibrary && uses.Find(finding)?.Usage == CodeUsage.Unreached;

        bool IsIgnoredState(CodeFinding finding) => finding.Rule.IsAboutInstances && IsTurnedOff(finding.RuleId);

        bool IsTurnedOff(string ruleId) => SeverityPolicy.FindSetting(ruleId, rules) is { Level: FindingLevel.None };
    }

    private static Assessment AnalyzeTargets(SystemModel system, AnalysisOptions options, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MaxOrder, 1);
        var targets = LoadScaler
            .ScaleLoads(system, options.LoadFactor)
            .Targets.Select(t =>
                InternalErrors.RunPhase($"analyzing the target '{t.Id}'", () =>
                    TargetAnalysis.AnalyzeTarget(t, options, cancellation)
                )
            )
            .ToArray();
        var answers = new PremiseAnswers(system.PremiseSettings);
        var found = new SystemFindings(system, targets, answers);
        var ranked = FailureModeRanking.Apply(new() { System = system, Findings = found.All });
        var findings = ranked.Findings;
        TargetAssessment[] targetAssessments = [.. targets.Select(t => AttachAdvice(t, system, findings, options, cancellation))];
        var premises = ranked.AnalyzedFindings.SelectMany(finding => PremiseFinder.List(ranked, finding));
        var contradictions = new Contradictions(ranked);
        return ranked with
        {
            System = system with
            {
                Remarks = system.Remarks.AddRange(system.Repositories.IsEmpty ? answers.DescribeUnused(premises) : []),
            },
            Targets = [.. targetAssessments],
            Findings = [.. findings.Select(f => AttachAdvice(found.Complete(f, contradictions), targetAssessments))],
        };
    }

    /// <summary>Applies the user's rule severities, accepted risks and minimum coverage to an assessment.</summary>
    /// <param name="assessment">The assessment of a system.</param>
    /// <param name="settings">The configured severities and minimum coverage.</param>
    /// <param name="risks">The accepted risks. An entry that does not apply produces a remark.</param>
    /// <param name="today">The date of the scan, used to check whether acceptances have expired.</param>
    public static Assessment ApplySettings(Assessment assessment, SpofSettings settings, AcceptedRisks risks, DateOnly today)
    {
        var withSeverities = assessment with
        {
            Findings = [.. assessment.Findings.Select(f => ApplyRuleSettings(f, settings.Rules))],
        };
        var withSuppressions = ManifestSuppressions.Apply(withSeverities);
        var withAcceptances = RiskAcceptance.Apply(withSuppressions, risks, today);
        return FailureModeRanking.Update(assessment, withAcceptances) with { MinimumCoverage = settings.MinimumCoverage };
    }

    /// <summary>
    /// Applies the severities and accepted risks of each repository to the assessment of a merged system. They apply only to
    /// findings that affect no entry point of another repository.
    /// </summary>
    /// <param name="assessment">The assessment of the merged system.</param>
    /// <param name="fragments">The fragments that were merged.</param>
    /// <param name="risks">The risks accepted for the whole system, regardless of the repository that they affect.</param>
    /// <param name="today">The date of the merge, used to check whether acceptances have expired.</param>
    public static Assessment ApplyRepositorySettings(
        Assessment assessment,
        IReadOnlyCollection<RepositoryFragment> fragments,
        AcceptedRisks risks,
        DateOnly today
    ) => FailureModeRanking.Update(assessment, RepositorySettingsApplier.Apply(assessment, fragments, risks, today));

    /// <summary>Recommends fixes for one target, using the user's prices and budget.</summary>
    /// <param name="assessment">The assessment of a system.</param>
    /// <param name="targetId">The ID of the deployment target.</param>
    /// <param name="prices">The prices of changes.</param>
    /// <param name="budget">The amount that may be spent, in the unit of the prices, or null to create no plan.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    /// <exception cref="ArgumentException">There is no such target.</exception>
    public static (ImmutableArray<Advice> Advice, AdvicePlan? Plan) RecommendFixes(
        Assessment assessment,
        string targetId,
        PriceList prices,
        double? budget,
        CancellationToken cancellation
    )
    {
        var target = assessment.System.Targets.FirstOrDefault(t => t.Id == targetId)
            ?? throw new ArgumentException($"There is no target '{targetId}'.", nameof(targetId));
        var adviser = new FixAdvisor(new TargetIndex(target), assessment.System, assessment.Findings, prices, cancellation);
        var advice = adviser.GetAdvice(FindExistingAdvice(assessment, target));
        return (advice, budget is { } b ? adviser.CreatePlan(b, advice) : null);
    }

    /// <summary>Returns a finding with the level of the most specific entry under <c>rules</c> in <c>spof.yml</c>.</summary>
    internal static Finding ApplyRuleSettings(Finding finding, ImmutableArray<RuleSetting> rules) =>
        SeverityPolicy.FindSetting(finding.RuleId, rules) is { } setting
            ? FindingDecider.Decide(finding, finding.Status with { Setting = setting })
            : finding;

    /// <summary>Returns the advice that the scan already computed for a target, or null if it computed none.</summary>
    private static ImmutableArray<Advice>? FindExistingAdvice(Assessment assessment, DeploymentTarget target)
    {
        if (target.Role != TargetRole.Analyzed)
        {
            return null;
        }

        if (assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id) is not { } targetAssessment)
        {
            return null;
        }

        var wasSkipped =
            targetAssessment.Advice.IsEmpty && targetAssessment.SkippedAnalyses.Any(l => l.Part == AnalysisSection.Advice);
        return wasSkipped ? null : targetAssessment.Advice;
    }

    private static TargetAssessment AttachAdvice(
        TargetAnalysis analysis,
        SystemModel system,
        ImmutableArray<Finding> findings,
        AnalysisOptions options,
        CancellationToken cancellation
    )
    {
        var (index, assessment) = (analysis.Index, analysis.Assessment);
        var availabilityNotes = OmissionNotes.CreateAvailabilityNotes(assessment.Availability);
        if (index.Target.Role != TargetRole.Analyzed)
        {
            return assessment with { SkippedAnalyses = [.. availabilityNotes] };
        }

        if (!options.ShouldRecommendFixes || index.Components.Length > options.MaxComponentsForAdvice)
        {
            return assessment with
            {
                SkippedAnalyses = [.. availabilityNotes, OmissionNotes.CreateAdviceSkippedNote(index, options)],
            };
        }

        var adviser = new FixAdvisor(index, system, findings, PriceList.Default, cancellation);
        return assessment with
        {
            Advice = adviser.GetAdvice(),
            SkippedAnalyses = [.. availabilityNotes, .. OmissionNotes.CreatePartialAdviceNotes(adviser)],
        };
    }

    /// <summary>Links a finding to the best advice that resolves it.</summary>
    private static Finding AttachAdvice(Finding finding, TargetAssessment[] targetAssessments)
    {
        if (!FixAdvisor.IsFixable(finding))
        {
            return finding;
        }

        var target = targetAssessments.FirstOrDefault(t => t.TargetId == finding.TargetId);
        var best = target?.Advice.FirstOrDefault(a => a.NodeId == finding.NodeId && a.Effect.Removes.Contains(finding.NodeId));

        // A fallback for requests neither helps a service to start, nor removes a known cause.
        if (
            best is null
            || (best.Kind == FixKind.Fallback && finding is { Modes: [OperationMode.Start] } or { Properties.Cause: not null })
        )
        {
            return finding;
        }

        return FindingDecider.Decide(finding, finding.Status with { Advice = best.Id });
    }
}
