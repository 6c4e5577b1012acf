using System.CommandLine;
using Spof.Tool.Output;

namespace Spof.Tool.Commands;

/// <summary>The options <c>--format</c> and <c>--color</c>, which are the same for every command that has them.</summary>
internal sealed class FormatOptions
{
    public const string Text = "text";
    public const string Json = "json";

    private readonly Option<string?> _format;
    private readonly Option<string> _color;

    /// <summary>Creates the options of a command that writes text or JSON.</summary>
    public FormatOptions()
        : this(Text, Json) { }

    /// <summary>Creates the options of a command that writes the specified formats. The first is the default.</summary>
    public FormatOptions(params string[] formats)
    {
        _format = new Option<string?>("--format")
        {
            HelpName = "format",
            Description = $"The output format: {string.Join(", ", formats)}. Default: {formats[0]}.",
        }.AcceptOnlyFromAmong(formats);
        _color = new Option<string>("--color")
        {
            HelpName = "when",
            Description = "When to use color: auto, always, never. Default: auto, which respects NO_COLOR and FORCE_COLOR.",
        }.AcceptOnlyFromAmong("auto", "always", "never");
    }

    public Option[] All => [_format, _color];

    /// <summary>Returns the format that the user chose; null for the default.</summary>
    public string? GetFormat(ParseResult parsed) => parsed.GetValue(_format);

    /// <summary>Checks whether the user chose <c>--format json</c>.</summary>
    public bool IsJson(ParseResult parsed) => GetFormat(parsed) == Json;

    /// <summary>Returns the width and color support of standard output, even while the command writes into a buffer.</summary>
    public TerminalStyle GetTerminalStyle(ParseResult parsed) => GetTerminalStyle(parsed, parsed.InvocationConfiguration.Output);

    /// <summary>Returns the width and color support of standard output or standard error.</summary>
    public TerminalStyle GetTerminalStyle(ParseResult parsed, TextWriter stream) =>
        Terminal.DetectStyle(stream, parsed.GetValue(_color) ?? "auto");
}
