using System.CommandLine;
using Spof.Tool.Output;

namespace Spof.Tool.Commands;

/// <summary>Options that say what is written of an assessment, and where.</summary>
internal sealed class OutputOptions
{
    private readonly Option<string[]> _output = new("--output", "-o")
    {
        HelpName = "[format=]path",
        Description =
            "Also write a file, by its extension .html, .json, .sarif, .md, .csv, .opsa.xml or .txt; repeatable; - is stdout.",
    };

    private readonly Option<string?> _titles = new Option<string?>("--sarif-titles")
    {
        Description = "Whether an alert is called after its rule (default), or says what stops.",
    }.AcceptOnlyFromAmong("rule", "finding");

    private readonly Option<CommentWhen> _when = CommentOption();

    /// <summary>The format of standard output, and color.</summary>
    public FormatOptions Format { get; } = new(OutputTarget.FormatNames.Split(", "));

    /// <summary>All options except those of <see cref="Format"/>, which a scan adds through <see cref="ScanOptions"/>.</summary>
    public Option[] Files => [_output, _titles, _when];

    public Option[] All => [.. Format.All, .. Files];

    public static Option<CommentWhen> CommentOption() =>
        new Option<CommentWhen>("--comment-when")
        {
            HelpName = "when",
            Description = "When the comment has a text: changed (default), worse or always.",
        }.AcceptOnlyFromAmong("changed", "worse", "always");

    /// <inheritdoc cref="OutputTarget.ParseAll"/>
    public IReadOnlyList<OutputTarget> Targets(ParseResult parsed) =>
        OutputTarget.ParseAll(
            parsed.GetValue(_output) ?? [],
            Format.GetFormat(parsed) is { } name ? Enum.Parse<OutputFormat>(name, ignoreCase: true) : null
        );

    public Screen ScreenOf(ParseResult parsed, OutputTarget target, TextWriter stdout, TextWriter stderr) =>
        target.Path switch
        {
            OutputTarget.Stdout => Format.GetScreen(parsed, stdout),
            OutputTarget.Stderr => Format.GetScreen(parsed, stderr),
            _ => Screen.None,
        };

    public ReportStyle Style(ParseResult parsed, TextDetail detail, NextCommands commands) =>
        new(detail, commands) { CommentWhen = parsed.GetValue(_when), TitlesByFinding = parsed.GetValue(_titles) == "finding" };
}
