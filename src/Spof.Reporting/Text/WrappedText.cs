using System.Text;

namespace Spof.Reporting;

/// <summary>Lines below the head of a finding, or of whatever else has some.</summary>
internal static class WrappedText
{
    public const string Indent = "       ";

    private const int Width = 100;

    /// <summary>Writes text in lines of the width, indented by the label and in the first line with it.</summary>
    public static void WriteWrapped(this TextWriter output, string label, string text) =>
        output.WriteFilled(Indent + label, text, Width);

    /// <summary>Writes text in lines of so many columns, the first one behind its head and the others indented by it; no word is broken.</summary>
    public static void WriteFilled(this TextWriter output, string head, string text, int width)
    {
        var room = width - head.Length;
        var line = new StringBuilder();
        var first = true;
        foreach (var word in SafeText.MakeSafe(text, 2000).Split(' '))
        {
            if (line.Length > 0 && line.Length + 1 + word.Length > room)
            {
                Flush();
            }

            line.Append(line.Length == 0 ? "" : " ").Append(word);
        }

        Flush();

        void Flush()
        {
            output.WriteLine((first ? head : new string(' ', head.Length)) + line);
            line.Clear();
            first = false;
        }
    }
}
