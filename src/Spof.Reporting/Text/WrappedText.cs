using System.Text;

namespace Spof.Reporting;

/// <summary>Wraps text between words, so that names and paths are never broken.</summary>
internal static class WrappedText
{
    public const string Indent = "       ";

    /// <summary>The default width, in columns.</summary>
    public const int Width = 100;

    /// <summary>Writes indented text after a label, wrapped at the default width.</summary>
    public static void WriteWrapped(this TextWriter output, string label, string text) =>
        output.WriteFilled(Indent + label, text, Width);

    /// <summary>Writes the lines that <see cref="Wrap"/> returns.</summary>
    public static void WriteFilled(this TextWriter output, string head, string text, int width) =>
        Wrap(head, text, width).ForEach(output.WriteLine);

    /// <summary>Sanitizes and wraps text. The first line starts with the prefix; the others are indented by its length.</summary>
    public static List<string> Wrap(string head, string text, int width)
    {
        var lines = new List<string>();
        var line = new StringBuilder();
        foreach (var word in SafeText.MakeSafe(text, 2000).Split(' '))
        {
            if (line.Length > 0 && head.Length + line.Length + 1 + word.Length > width)
            {
                EndLine();
            }

            line.Append(line.Length == 0 ? "" : " ").Append(word);
        }

        EndLine();
        return lines;

        void EndLine()
        {
            lines.Add((lines.Count == 0 ? head : new string(' ', head.Length)) + line);
            line.Clear();
        }
    }
}
