namespace Spof.Reporting;

/// <summary>
/// The lines around a change, up to a line on each side that occurs once in every version of the file. Only these need a
/// comparison, however many other edits the file has.
/// </summary>
/// <param name="Change">The change of those lines alone.</param>
/// <param name="InOther">The characters of those lines in the other version.</param>
internal sealed record ChangeWindow(FileChange Change, Range InOther)
{
    /// <summary>Finds the window of a change in another version of its file. It is the whole file if no lines delimit it.</summary>
    public static ChangeWindow Find(FileChange change, string other)
    {
        var (before, after) = (change.Before, change.After);
        var first = before.AsSpan().CommonPrefixLength(after);
        var commonEnd = 0;
        while (first + commonEnd < Math.Min(before.Length, after.Length) && before[^(commonEnd + 1)] == after[^(commonEnd + 1)])
        {
            commonEnd++;
        }

        var top = GetLinesAbove(before, first).FirstOrDefault(IsUnique);
        var bottom = GetLinesBelow(before, before.Length - commonEnd).FirstOrDefault(IsUnique);
        var isInOrder = top is null || bottom is null || IndexOf(other, top) < IndexOf(other, bottom);
        return isInOrder
            ? new(change with { Before = before[GetRange(before)], After = after[GetRange(after)] }, GetRange(other))
            : new(change, ..);

        bool IsUnique(string line) => OccursOnce(before, line) && OccursOnce(after, line) && OccursOnce(other, line);

        Range GetRange(string text)
        {
            var start = top is null ? 0 : IndexOf(text, top) + 1;
            var end = bottom is null ? text.Length : IndexOf(text, bottom) + bottom.Length;
            return start..end;
        }
    }

    /// <summary>Returns the whole lines before an offset, nearest first. Each has the line feeds on both of its sides.</summary>
    private static IEnumerable<string> GetLinesAbove(string text, int offset)
    {
        var end = text.AsSpan(0, offset).LastIndexOf('\n');
        while (end > 0 && text.AsSpan(0, end).LastIndexOf('\n') is >= 0 and var start)
        {
            yield return text[start..(end + 1)];
            end = start;
        }
    }

    /// <summary>Like <see cref="GetLinesAbove"/>, for the lines after an offset.</summary>
    private static IEnumerable<string> GetLinesBelow(string text, int offset)
    {
        var start = text.IndexOf('\n', offset);
        while (start >= 0 && text.IndexOf('\n', start + 1) is >= 0 and var end)
        {
            yield return text[start..(end + 1)];
            start = end;
        }
    }

    private static bool OccursOnce(string text, string line) =>
        IndexOf(text, line) is >= 0 and var index && text.IndexOf(line, index + 1, StringComparison.Ordinal) < 0;

    private static int IndexOf(string text, string line) => text.IndexOf(line, StringComparison.Ordinal);
}
