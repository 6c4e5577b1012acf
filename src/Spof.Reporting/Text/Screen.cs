using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>Describes the terminal that text is written to.</summary>
/// <param name="Width">The line width, in columns.</param>
/// <param name="HasColour">True if ANSI colors are supported and enabled. Output must be understandable without them.</param>
public sealed partial record Screen(int Width, bool HasColour)
{
    /// <summary>The settings for a file or a pipe, which are the same on every machine.</summary>
    public static Screen None { get; } = new(100, HasColour: false);

    /// <summary>Returns the number of rows that the lines take. A line with a path can be wider than the screen.</summary>
    internal int CountRows(IEnumerable<string> lines) =>
        lines.Sum(line => 1 + ((ColorCode().Replace(line, "").Length - 1) / Width));

    internal string Red(string text) => Coloured("31", text);

    internal string Yellow(string text) => Coloured("33", text);

    internal string Green(string text) => Coloured("32", text);

    internal string Bold(string text) => Coloured("1", text);

    internal string Faint(string text) => Coloured("2", text);

    [GeneratedRegex(@"\e\[\d+m")]
    private static partial Regex ColorCode();

    private string Coloured(string code, string text) => HasColour && text.Length > 0 ? $"\e[{code}m{text}\e[0m" : text;
}
