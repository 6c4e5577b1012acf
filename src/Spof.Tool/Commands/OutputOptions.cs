using System.CommandLine;
using Spof.Tool.Output;

namespace Spof.Tool.Commands;

/// <summary>The command-line options that select which reports are written, and where.</summary>
internal sealed class OutputOptions
{
    private readonly Option<string[]> _output = new("--output", "-o")
    {
        HelpName = "[format=]path",
        Description =
            "Also write a file. The extension sets the format: .html, .json, .sarif, .md, .csv, .opsa.xml or .txt. Use - for stdout. Repeatable.",
    };

    private readonly Option<string?> _sarifTitles = new Option<string?>("--sarif-titles")
    {
        Description = "Whether a SARIF alert has the title of its rule or of its finding. Default: rule.",
    }.AcceptOnlyFromAmong("rule", "finding");

    private readonly Option<CommentWhen> _commentWhen = CreateCommentWhenOption();

    /// <summary>The format of standard output, and color.</summary>
    public FormatOptions Format { get; } = new(OutputTarget.FormatNames.Split(", "));

    /// <summary>All options except those of <see cref="Format"/>, which a scan adds through <see cref="ScanOptions"/>.</summary>
    public Option[] FileOutputOptions => [_output, _sarifTitles, _commentWhen];

    public Option[] AllOptions => [.. Format.All, .. FileOutputOptions];

    public static Option<CommentWhen> CreateCommentWhenOption() =>
        new Option<CommentWhen>("--comment-when")
        {
            HelpName = "when",
            Description =
                "When to write a pull request comment: changed, worse, always. Otherwise the comment is empty. Default: changed.",
        }.AcceptOnlyFromAmong("changed", "worse", "always");

    /// <summary>Returns the format and destination of each requested output.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="root">The scanned root; null for none.</param>
    /// <exception cref="UserError">An output is invalid, or a symbolic link points outside its repository.</exception>
    public IReadOnlyList<OutputTarget> GetOutputTargets(ParseResult parsed, string? root = null)
    {
        var targets = OutputTarget.ParseAll(
            parsed.GetValue(_output) ?? [],
            Format.GetFormat(parsed) is { } name ? Enum.Parse<OutputFormat>(name, ignoreCase: true) : null
        );
        var fileTargets = targets.Where(t => t.Path is not (OutputTarget.Stdout or OutputTarget.Stderr));
        foreach (var target in fileTargets)
        {
            CommandLinePath.Validate(target.Path, root);
        }

        return targets;
    }

    public TerminalStyle GetScreen(ParseResult parsed, OutputTarget target, TextWriter stdout, TextWriter stderr) =>
        target.Path switch
        {
            OutputTarget.Stdout => Format.GetTerminalStyle(parsed, stdout),
            OutputTarget.Stderr => Format.GetTerminalStyle(parsed, stderr),
            _ => TerminalStyle.Plain,
        };

    public ReportStyle CreateReportStyle(ParseResult parsed, TextDetail detail, FollowUpCommands commands) =>
        new(detail, commands)
        {
            CommentWhen = parsed.GetValue(_commentWhen),
            ShouldUseFindingTitles = parsed.GetValue(_sarifTitles) == "finding",
        };
}
