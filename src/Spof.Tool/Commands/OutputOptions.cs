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

    private readonly Option<OutputFormat?> _format = new("--format")
    {
        HelpName = "format",
        Description = $"What stdout carries: {OutputTarget.FormatNames}; default: text.",
    };

    private readonly Option<string> _colour = new Option<string>("--color")
    {
        Description = "Auto heeds NO_COLOR and FORCE_COLOR.",
        DefaultValueFactory = _ => "auto",
    }.AcceptOnlyFromAmong("auto", "always", "never");

    private readonly Option<string?> _titles = new Option<string?>("--sarif-titles")
    {
        Description = "Whether an alert is called after its rule (default), or says what stops.",
    }.AcceptOnlyFromAmong("rule", "finding");

    private readonly Option<CommentWhen> _when = CommentOption();

    public OutputOptions() => _format.AcceptOnlyFromAmong(OutputTarget.FormatNames.Split(", "));

    public Option[] All => [_output, _format, _colour, _titles, _when];

    public static Option<CommentWhen> CommentOption() =>
        new Option<CommentWhen>("--comment-when")
        {
            HelpName = "when",
            Description = "When the comment has a text: changed (default), worse or always.",
        }.AcceptOnlyFromAmong("changed", "worse", "always");

    /// <inheritdoc cref="OutputTarget.ParseAll"/>
    public IReadOnlyList<OutputTarget> Targets(ParseResult parsed) =>
        OutputTarget.ParseAll(parsed.GetValue(_output) ?? [], parsed.GetValue(_format));

    public Screen ScreenOf(ParseResult parsed, OutputTarget target, TextWriter stdout, TextWriter stderr) =>
        target.Path switch
        {
            OutputTarget.Stdout => Terminal.Behind(stdout, parsed.GetValue(_colour)!),
            OutputTarget.Stderr => Terminal.Behind(stderr, parsed.GetValue(_colour)!),
            _ => Screen.None,
        };

    public ReportStyle Style(ParseResult parsed, TextDetail detail, NextCommands commands) =>
        new(detail, commands) { CommentWhen = parsed.GetValue(_when), TitlesByFinding = parsed.GetValue(_titles) == "finding" };
}
