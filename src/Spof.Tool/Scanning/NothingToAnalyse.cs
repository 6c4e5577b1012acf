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
            return $"nothing to analyse: no C# project of '{asked}' could be read (spof doctor says why)";
        }

        if (system is { Projects.IsEmpty: true, Targets.IsEmpty: true })
        {
            return system.Gaps.IsEmpty
                ? "nothing to analyse: no C# project and no manifest was found"
                : $"nothing to analyse: nothing of what was found could be read (spof doctor lists it: {system.Gaps.Length})";
        }

        return judged.Count > 0 && judged.All(t => t.EntryPoints.IsEmpty)
            ? "no entry point found, nothing was judged; name one under 'entryPoints' in spof.yml"
            : null;
    }

    /// <summary>The same for a question about what runs, which code alone does not answer.</summary>
    /// <inheritdoc cref="Because"/>
    public static string? BecauseNothingRuns(SystemModel system, IReadOnlyCollection<DeploymentTarget> judged, string? asked) =>
        Because(system, judged, asked)
        ?? (
            system.Targets.IsEmpty ? "nothing to analyse: no manifest was found that shows what runs, and how often"
            : judged.Count == 0 && system.Targets.All(t => t.Role != TargetRole.Judged)
                ? "nothing to analyse: all that runs here is for tests, examples or development; --target names one of them"
            : null
        );
}
