namespace Spof.Tool.LanguageServer;

/// <summary>The lines of a document. Line numbers are zero-based.</summary>
internal sealed class DocumentText(string text)
{
    private readonly string[] _lines = text.Split(["\r\n", "\n", "\r"], StringSplitOptions.None);

    /// <summary>The position after the last character.</summary>
    public Position End => new(_lines.Length - 1, _lines[^1].Length);

    /// <summary>Returns the range of a line without surrounding white space. A line after the end means the last line.</summary>
    public TextRange GetLineRange(int line)
    {
        line = Math.Clamp(line, 0, _lines.Length - 1);
        var content = _lines[line].AsSpan().TrimEnd();
        return new(new(line, content.Length - content.TrimStart().Length), new(line, content.Length));
    }

    /// <summary>Returns the number that a line of an earlier text has now, assuming one edited region.</summary>
    public int MapLine(int line, DocumentText earlier)
    {
        var firstChanged = _lines.AsSpan().CommonPrefixLength(earlier._lines);
        return line < firstChanged ? line : Math.Max(firstChanged, line + _lines.Length - earlier._lines.Length);
    }

    /// <summary>Returns the name at a position, such as "orders-db", or an empty string.</summary>
    public string GetWord(Position position)
    {
        var line = _lines.ElementAtOrDefault(position.Line) ?? "";
        var column = Math.Clamp(position.Character, 0, line.Length);
        var lengthBefore = line[..column].Reverse().TakeWhile(IsNameCharacter).Count();
        return string.Concat(line[(column - lengthBefore)..].TakeWhile(IsNameCharacter));
    }

    private static bool IsNameCharacter(char character) => char.IsLetterOrDigit(character) || character is '-' or '_';
}
