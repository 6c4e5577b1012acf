namespace Spof.Tool.Output;

/// <summary>How the outputs of one run are drawn.</summary>
/// <param name="Detail">How much the text shows.</param>
/// <param name="Commands">The commands that it names.</param>
internal sealed record ReportStyle(TextDetail Detail, NextCommands Commands)
{
    /// <summary>True where the text shows only what differs from the baseline.</summary>
    public bool IsNewOnly { get; init; }

    public CommentWhen CommentWhen { get; init; }

    /// <inheritdoc cref="SarifOptions.TitlesByFinding"/>
    public bool TitlesByFinding { get; init; }

    /// <summary>Gives the text of a scanned file; null where the files are not at hand.</summary>
    public Func<string, string?>? ReadFile { get; init; }
}
