using Spof.Analysis;

namespace Spof.Tool.Scanning;

/// <summary>The exception that is thrown when a scan finds too little of a system to produce a result.</summary>
internal sealed class NothingToAnalyzeException(string reason) : Exception(reason)
{
    /// <summary>Returns the reason why a command that requires a deployment target cannot run, or null if it can.</summary>
    /// <inheritdoc cref="QualityGate.FindReasonNothingCanBeAnalyzed"/>
    public static string? FindReasonDeploymentCannotBeAnalyzed(
        SystemModel system,
        IReadOnlyCollection<DeploymentTarget> analyzedTargets,
        string? requestedProject
    )
    {
        if (QualityGate.FindReasonNothingCanBeAnalyzed(system, analyzedTargets, requestedProject) is { } reason)
        {
            return reason;
        }

        if (system.Targets.IsEmpty)
        {
            return "Nothing to analyze: no manifest describes the services and their replicas.";
        }

        return analyzedTargets.Count == 0 && system.Targets.All(t => t.Role != TargetRole.Analyzed)
            ? "Nothing to analyze: all targets are for tests, examples or development. Select one with --target."
            : null;
    }
}
