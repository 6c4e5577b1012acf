using Spof.Analysis.Findings;
using Spof.Reporting;

namespace Spof.Fixing;

/// <summary>States what was checked for an edit that adds an instance, and what was not.</summary>
internal static class ScaleOutRemarks
{
    private const string CheckedText =
        "The scanned code was searched for state, keys, sessions, hubs, timers and startup migrations. "
        + "Each instance has its own memory caches and rate limits.";

    private const string UntestedText =
        "A scan cannot show that two instances work together. Try them in a test environment first.";

    /// <summary>Returns an edit that adds an instance, with what was checked. It is unsafe for every C# program.</summary>
    /// <param name="edit">The edit.</param>
    /// <param name="check">The check of the system after the edit.</param>
    /// <param name="components">The components that it gives a second instance.</param>
    /// <param name="earlierSteps">The edits that prepare them.</param>
    public static ProposedEdit Add(
        ProposedEdit edit,
        ScaleOutCheck check,
        List<Component> components,
        ImmutableArray<ProposedEdit> earlierSteps
    )
    {
        List<string?> reasons = [edit.UnsafeReason];
        if (edit.RaisesMaximum && ChangesCommentedLine(edit))
        {
            reasons.Add("A comment may explain why it has at most one replica.");
        }

        // The old code has no pending migration, so it can run twice until the lock is deployed.
        if (earlierSteps.Any(step => step.RemovedBlocker is { Kind: not ScaleOutBlockerKind.Migration }))
        {
            reasons.Add("Deploy the code with one instance first, and raise the count afterwards.");
        }

        // Affinity is the only earlier step in a manifest.
        var hasAffinity = earlierSteps.Any(step => !step.ChangesCode);
        var removed = earlierSteps.Select(step => step.RemovedBlocker).OfType<ScaleOutBlocker>().ToList();
        reasons.AddRange(components.SelectMany(component => check.DescribeUnchecked(component, removed, hasAffinity)));
        var doubts = string.Join(' ', reasons.OfType<string>().Distinct());
        var isProgram = components.Exists(component => !component.Projects.IsEmpty);
        var defaultReason = isProgram ? UntestedText : null;
        return edit with
        {
            AddsInstance = true,
            UnsafeReason = doubts.Length == 0 ? defaultReason : doubts,
            Checked = isProgram ? CheckedText : null,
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
