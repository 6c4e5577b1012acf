using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;

namespace Spof.Analysis.Advising;

/// <summary>Runs the system rules on a changed target, so that no advice trades one finding for another.</summary>
internal sealed class SideEffectCheck(DeploymentTarget today, ProcessState state, CancellationToken cancellation)
{
    private static readonly AnalysisOptions Options = new() { Availability = false, Advice = false };

    private ILookup<(string RuleId, string NodeId), FindingLevel>? _levels;

    /// <summary>Returns true when the changed target has an error or warning that the original target does not have.</summary>
    public bool RaisesNewFinding(DeploymentTarget changed, Fix fix)
    {
        _levels ??= Analyze(today).ToLookup(f => (f.RuleId, f.NodeId), f => f.Level);
        return Analyze(changed)
            .Where(f => f.Level >= FindingLevel.Warning && !IsAboutMovedState(f, fix))
            .Any(f => !_levels[(f.RuleId, f.NodeId)].Any(level => level >= f.Level));
    }

    /// <summary>
    /// Returns true for a finding about state that the fix moves out of the process. The code model still has that state.
    /// </summary>
    private static bool IsAboutMovedState(Finding finding, Fix fix) =>
        finding.Properties.ContainsKey(StateFindings.Held) && fix.StateMoves.Contains(finding.NodeId);

    private List<Finding> Analyze(DeploymentTarget target) =>
        SystemFindings.FindInTarget(TargetAnalysis.AnalyzeTarget(target, Options, cancellation), state);
}
