namespace Spof.Tool.Scanning;

/// <summary>The exception that is thrown when a scan finds too little of a system to produce a result.</summary>
internal sealed class NothingToAnalyzeException(string reason) : Exception(reason)
{
    /// <summary>Returns the reason why a system cannot be analyzed, or null if it can.</summary>
    /// <param name="system">The system.</param>
    /// <param name="analyzedTargets">The deployment targets selected for analysis.</param>
    /// <param name="requestedProject">The solution or project that the user specified; null for a folder.</param>
    public static string? FindReason(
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

        return analyzedTargets.Count > 0 && analyzedTargets.All(t => t.EntryPoints.IsEmpty)
            ? "Nothing to analyze: no entry point was found. Add one under 'entryPoints' in spof.yml."
            : null;
    }

    /// <summary>Returns the reason why a command that requires a deployment target cannot run, or null if it can.</summary>
    /// <inheritdoc cref="FindReason"/>
    public static string? FindReasonDeploymentCannotBeAnalyzed(
        SystemModel system,
        IReadOnlyCollection<DeploymentTarget> analyzedTargets,
        string? requestedProject
    )
    {
        if (FindReason(system, analyzedTargets, requestedProject) is { } reason)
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
