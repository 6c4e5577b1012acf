namespace Spof.Tool.Output;

/// <summary>Adds lines to the text of a hand-written file and preserves its line endings.</summary>
internal static class LineEdits
{
    public static string Append(string text, string lines)
    {
        var missingLineBreak = text is "" or [.., '\n'] ? "" : "\n";
        return text + (missingLineBreak + lines).ReplaceLineEndings(DetectLineEnding(text));
    }

    /// <summary>Inserts a line above the specified one-based line, with the same indentation.</summary>
    public static string Insert(string text, int line, string added)
    {
        var byteOrderMark = text.StartsWith('\uFEFF') ? "\uFEFF" : "";
        var lines = text[byteOrderMark.Length..].Split('\n');
        var textBefore = string.Concat(lines.Take(line - 1).Select(l => l + "\n"));
        var indentation = string.Concat(lines.ElementAtOrDefault(line - 1)?.TakeWhile(c => c is ' ' or '\t') ?? "");
        var textAfter = string.Join('\n', lines.Skip(line - 1));
        return byteOrderMark + textBefore + indentation + added + DetectLineEnding(text) + textAfter;
    }

    private static string DetectLineEnding(string text) => text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
}
