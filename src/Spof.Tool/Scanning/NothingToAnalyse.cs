namespace Spof.Tool.Scanning;

/// <summary>A question about a system of which too little was found for any answer.</summary>
internal sealed class NothingToAnalyse(string reason) : Exception(reason)
{
    /// <summary>Why nothing about a system can be judged; null when something can.</summary>
    /// <param name="system">The system.</param>
    /// <param name="judged">The targets that the answer is about.</param>
    /// <param name="asked">The solution or project that the user asked about; null for a folder.</param>
    public static string? Because(SystemModel system, IReadOnlyCollection<DeploymentTarget> judged, string? asked)
    {
        if (asked is not null && system.Projects.IsEmpty)
        {
            return $"Nothing to analyze: no C# project of '{asked}' could be read. Run 'spof doctor' for the reason.";
        }

        if (system is { Projects.IsEmpty: true, Targets.IsEmpty: true })
        {
            return system.Gaps.IsEmpty
                ? "Nothing to analyze: no C# project and no manifest was found."
                : $"Nothing to analyze: no input could be read. Run 'spof doctor' to list the problems ({system.Gaps.Length}).";
        }

        return judged.Count > 0 && judged.All(t => t.EntryPoints.IsEmpty)
            ? "Nothing to analyze: no entry point was found. Add one under 'entryPoints' in spof.yml."
            : null;
    }

    /// <summary>The same for a question about what runs, which code alone does not answer.</summary>
    /// <inheritdoc cref="Because"/>
    public static string? BecauseNothingRuns(SystemModel system, IReadOnlyCollection<DeploymentTarget> judged, string? asked) =>
        Because(system, judged, asked)
        ?? (
            system.Targets.IsEmpty ? "Nothing to analyze: no manifest describes the services and their replicas."
            : judged.Count == 0 && system.Targets.All(t => t.Role != TargetRole.Judged)
                ? "Nothing to analyze: all targets are for tests, examples or development. Select one with --target."
            : null
        );
}
