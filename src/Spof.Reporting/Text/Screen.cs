using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>Where text is shown.</summary>
/// <param name="Width">Columns of a line.</param>
/// <param name="HasColour">True where colours are understood and wanted. Symbols and words carry the meaning alone.</param>
public sealed partial record Screen(int Width, bool HasColour)
{
    /// <summary>A file or a pipe: the same on every machine.</summary>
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
