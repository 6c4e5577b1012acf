using Spof.Analysis.Findings;
using Spof.Analysis.Premises;
using Spof.Reporting;
using Spof.Shared;

namespace Spof.Fixing;

/// <summary>Something that makes a second instance of a program harmful.</summary>
/// <param name="Refusal">What it is, and where.</param>
/// <param name="RuleId">The code rule whose fix may remove it; null if there is none.</param>
internal sealed record ScaleOutObstacle(Refusal Refusal, string? RuleId = null);

/// <summary>Checks whether a program can run a second instance without harm.</summary>
/// <param name="system">The system that contains the program.</param>
internal sealed class ScaleOutCheck(SystemModel system)
{
    private readonly CriticalStateFinder _state = new(system.Projects);

    /// <summary>Returns the state, keys and timers in the process. A note counts, but accepted or unused code does not.</summary>
    public IEnumerable<ScaleOutObstacle> FindObstacles(Component component)
    {
        var projects = _state.GetProjects(component);
        var blockers = _state.GetScaleOutBlockers(component).Select(blocker => Describe(component, blocker));
        var stateFindings =
            from finding in system.CodeFindings
            where
                CodePremises.IsAboutState(finding)
                && !IsMereCache(finding)
                && projects.Any(project => project.Id == finding.ProjectId)
            where finding is { Stated: null, Properties.IsInUnusedClass: false }
            select new ScaleOutObstacle(new(finding.Message, finding.Evidence.FirstOrDefault()?.At), finding.RuleId);
        var timers =
            from project in projects
            where component.Projects.Contains(project.Id) && HasUnclusteredScheduler(projects)
            from entry in project.Entries
            where entry.Kind == EntryKind.Job
            select new ScaleOutObstacle(new($"It runs the {entry.Name}, which a second instance may repeat.", entry.At?.At));
        return blockers.Concat(stateFindings).Concat(timers).DistinctBy(obstacle => obstacle.Refusal.At);
    }

    /// <summary>Returns an edit that adds an instance, with the risks that a scan cannot rule out.</summary>
    public static ProposedEdit AddUnknownRisks(ProposedEdit edit, Component component)
    {
        if (edit.RaisesMaximum && ChangesCommentedLine(edit))
        {
            return edit with { UnsafeReason = edit.UnsafeReason ?? "A comment may explain why it has at most one replica." };
        }

        if (!component.Projects.IsEmpty || component.Kind != ComponentKind.Workload)
        {
            return edit;
        }

        if (edit.RaisesMaximum)
        {
            return edit with
            {
                UnsafeReason = edit.UnsafeReason ?? "Its code was not scanned, and its autoscaler allows only one replica.",
            };
        }

        var receivesNoRequests = component.Cloud?.IsWorker ?? component.Aliases.IsEmpty;
        if (receivesNoRequests)
        {
            const string Reason = "Its code was not scanned, and it receives no requests. Two instances may repeat its work.";
            return edit with { UnsafeReason = edit.UnsafeReason ?? Reason };
        }

        const string Caution = "Its code was not scanned. Check that it keeps no state, keys or timers in the process.";
        return edit with { Caution = $"{edit.Caution} {Caution}".TrimStart() };
    }

    private static bool ChangesCommentedLine(ProposedEdit edit) =>
        edit.Changes.Any(change => TextHunk.FromChange(change).Exists(hunk => IsCommented(hunk, change.Before)));

    /// <summary>Returns true if a changed line ends with a comment, or follows a line that is a comment.</summary>
    private static bool IsCommented(TextHunk hunk, string text)
    {
        var previousLine = text.Split('\n').ElementAtOrDefault(hunk.Line - 2)?.TrimStart();
        return previousLine is ['#', ..] or ['/', '/', ..]
            || hunk.Removed.Any(line =>
                line.Contains(" #", StringComparison.Ordinal) || line.Contains(" //", StringComparison.Ordinal)
            );
    }

    /// <summary>Returns true for an in-memory cache that holds no sessions. Each instance fills its own.</summary>
    private static bool IsMereCache(CodeFinding finding) =>
        finding is { RuleId: RuleIds.InMemorySession, Level: FindingLevel.Note } && !finding.Properties.ContainsKey("branch");

    /// <summary>
    /// Hangfire and Azure Functions run a job once through their store, and a store in memory has a finding of its own.
    /// Quartz.NET also requires clustering, and Coravel has no store.
    /// </summary>
    private static bool HasUnclusteredScheduler(CodeProject[] projects)
    {
        var libraries = projects.SelectMany(project => project.Packages).Select(id => id.Split('.')[0]).ToHashSet();
        return libraries.Contains("Coravel")
            || (libraries.Contains("Quartz") && !projects.Any(project => project.UsesQuartzClustering));
    }

    private static ScaleOutObstacle Describe(Component component, ScaleOutBlocker blocker)
    {
        var reason = blocker.IsTimer
            ? $"A second instance would repeat the timer of {blocker.Name}."
            : $"A second instance would not share {blocker.Name}.";
        return new(new(reason, blocker.At ?? component.Evidence.FirstOrDefault()?.At), blocker.RuleId);
    }
}
