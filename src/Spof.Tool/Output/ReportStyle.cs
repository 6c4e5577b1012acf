namespace Spof.Tool.Output;

/// <summary>The rendering options shared by all reports of one run.</summary>
/// <param name="Detail">The verbosity of the text report.</param>
/// <param name="Commands">The follow-up commands that the text report suggests.</param>
internal sealed record ReportStyle(TextDetail Detail, FollowUpCommands Commands)
{
    /// <summary>Whether the text report shows only the differences from the baseline.</summary>
    public bool IsNewOnly { get; init; }

    public CommentWhen CommentWhen { get; init; }

    /// <inheritdoc cref="SarifOptions.HasRulePerFinding"/>
    public bool ShouldUseFindingTitles { get; init; }

    /// <summary>Returns the text of a scanned file. The delegate is null if the scanned files are not available.</summary>
    public Func<string, string?>? ReadFile { get; init; }
}
