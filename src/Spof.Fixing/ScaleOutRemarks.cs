using Spof.Analysis.Findings;
using Spof.Reporting;

namespace Spof.Fixing;

/// <summary>States what was checked for an edit that adds an instance, and what was not.</summary>
internal static class ScaleOutRemarks
{
    private const string CheckedText =
        "The scanned code was searched for state, keys, sessions, hubs, timers and startup migrations. "
        + "Each instance has its own memory caches and rate limits.";

    private const string UntestedText = "A scan cannot show that two instances work together. Test that with 'spof prove'.";

    /// <summary>Returns an edit that adds an instance, with what was checked. For a C# program, it is unsafe unless a run has tested it.</summary>
    /// <param name="edit">The edit.</param>
    /// <param name="check">The check of the system after the edit.</param>
    /// <param name="components">The components that it gives a second instance.</param>
    /// <param name="earlierSteps">The edits that prepare them.</param>
    /// <param name="passedRuns">The runs that the code on disk has passed.</param>
    public static ProposedEdit Add(
        ProposedEdit edit,
        ScaleOutCheck check,
        List<Component> components,
        ImmutableArray<ProposedEdit> earlierSteps,
        IReadOnlyList<InstanceRun> passedRuns
    )
    {
        List<string?> reasons = [edit.UnsafeReason];
        if (edit.RaisesMaximum && ChangesCommentedLine(edit))
        {
            reasons.Add("A comment may explain why it has at most one replica.");
        }

        // Affinity is the only earlier step in a manifest.
        var hasAffinity = earlierSteps.Any(step => !step.ChangesCode);
        var removed = earlierSteps.Select(step => step.RemovedBlocker).OfType<ScaleOutBlocker>().ToList();
        var projectIds = components.SelectMany(component => component.Projects).Distinct().ToList();
        var runs = passedRuns.Where(run => removed.Count == 0 && projectIds.Contains(run.Project)).ToList();
        var isTested = runs.Count == projectIds.Count;
        reasons.AddRange(components.SelectMany(component => check.DescribeUnchecked(component, removed, hasAffinity, runs)));
        var doubts = string.Join(' ', reasons.OfType<string>().Distinct());
        var defaultReason = isTested ? null : UntestedText;
        var tried = runs.Select(run => $"{run.Program} passed with a second instance and a restart: {run.Describe()}.");
        return edit with
        {
            AddsInstance = true,
            UnsafeReason = doubts.Length == 0 ? defaultReason : doubts,
            Checked = projectIds.Count > 0 ? string.Join(' ', tried.Prepend(CheckedText)) : null,
        };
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
}
