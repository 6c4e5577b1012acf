using System.Text;
using System.Text.RegularExpressions;
using Spectre.Console;

namespace Spof.Reporting;

/// <summary>Wraps text between words, so that names, paths and quoted commands are never broken.</summary>
internal static partial class WrappedText
{
    public const string Indent = "       ";

    /// <summary>The default width, in columns.</summary>
    public const int Width = 100;

    /// <summary>Writes indented text after a label, wrapped at the default width.</summary>
    public static void WriteWrapped(this TextWriter output, string label, string text) =>
        output.WriteWithHangingIndent(Indent + label, text, Width);

    /// <summary>Writes the lines that <see cref="Wrap"/> returns.</summary>
    public static void WriteWithHangingIndent(this TextWriter output, string prefix, string text, int width) =>
        Wrap(prefix, text, width).ForEach(output.WriteLine);

    /// <summary>Returns the number of terminal columns of a text. Most East Asian characters take two.</summary>
    public static int GetWidth(string text) => Ascii.IsValid(text) ? text.Length : text.GetCellWidth();

    /// <summary>Cuts a text that is wider than a number of columns, and marks the cut.</summary>
    public static string Truncate(string text, int width)
    {
        if (GetWidth(text) <= width)
        {
            return text;
        }

        var used = 0;
        return string.Concat(text.EnumerateRunes().TakeWhile(rune => (used += GetWidth(rune.ToString())) < width)) + "…";
    }

    /// <summary>Sanitizes and wraps text. The first line starts with the prefix; the others are indented by its length.</summary>
    public static List<string> Wrap(string prefix, string text, int width)
    {
        var lines = new List<string>();
        var line = new StringBuilder();
        foreach (var word in GetBreakRegex().Split(SafeText.MakeSafe(text, 2000)))
        {
            if (line.Length > 0 && prefix.Length + GetWidth($"{line} {word}") > width)
            {
                EndLine();
            }

            line.Append(line.Length == 0 ? "" : " ").Append(word);
        }

        EndLine();
        return lines;

        void EndLine()
        {
            lines.Add((lines.Count == 0 ? prefix : new string(' ', prefix.Length)) + line);
            line.Clear();
        }
    }

    [GeneratedRegex(@"(?<!'spof(?: [^']{1,60})?) ")]
    private static partial Regex GetBreakRegex();
}
