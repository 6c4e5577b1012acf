namespace Spof.Reporting;

/// <summary>Describes the terminal that text is written to.</summary>
/// <param name="Width">The line width, in columns.</param>
/// <param name="HasColor">True if ANSI colors are supported and enabled. Output must be understandable without them.</param>
public sealed record TerminalStyle(int Width, bool HasColor)
{
    /// <summary>The settings for a file or a pipe, which are the same on every machine.</summary>
    public static TerminalStyle Plain { get; } = new(100, HasColor: false);

    internal string FormatRed(string text) => ApplyAnsiStyle("31", text);

    internal string FormatYellow(string text) => ApplyAnsiStyle("33", text);

    internal string FormatGreen(string text) => ApplyAnsiStyle("32", text);

    internal string FormatBold(string text) => ApplyAnsiStyle("1", text);

    internal string FormatFaint(string text) => ApplyAnsiStyle("2", text);

    private string ApplyAnsiStyle(string code, string text) => HasColor && text.Length > 0 ? $"\e[{code}m{text}\e[0m" : text;
}
