using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;

namespace Spof.Analysis.Recommendations;

/// <summary>Runs the system rules on a changed target, so that no advice trades one finding for another.</summary>
internal sealed class SideEffectCheck(DeploymentTarget original, ScaleOutObstacles state, CancellationToken cancellation)
{
    /// <summary>No rule warns of a double failure.</summary>
    private static readonly AnalysisOptions Options = new()
    {
        MaxOrder = 1,
        ShouldEstimateAvailability = false,
        ShouldRecommendFixes = false,
    };

    private ILookup<(string RuleId, string NodeId), FindingLevel>? _originalSeverities;

    /// <summary>Returns true when the changed target has an error or warning that the original target does not have.</summary>
    public bool HasNewFinding(DeploymentTarget changed)
    {
        _originalSeverities ??= Analyze(original).ToLookup(f => (f.RuleId, f.NodeId), f => f.Level);
        return Analyze(changed)
            .Where(f => f.Level >= FindingLevel.Warning)
            .Any(f => !_originalSeverities[(f.RuleId, f.NodeId)].Any(level => level >= f.Level));
    }

    private IEnumerable<(string RuleId, string NodeId, FindingLevel Level)> Analyze(DeploymentTarget target) =>
        from violation in SystemFindings.FindInTarget(TargetAnalysis.AnalyzeTarget(target, Options, cancellation), state)
        where violation.Premise is not { Basis: PremiseBasis.Unknown }
        select (violation.RuleId, violation.NodeId, SeverityPolicy.Rate(violation).Level);
}
