namespace Spof.Reporting;

/// <summary>Formats the failure mode table for the terminal. Each error and warning has its location on a second line.</summary>
internal sealed class FailureModeList(FailureModeTable table, TerminalStyle screen)
{
    private const string Indent = "    ";
    private const string Gap = "  ";
    private const int MinNameWidth = 13;

    /// <summary>Returns as many rows as fit into <paramref name="maxLines"/> lines, with a count of the rest.</summary>
    public List<string> Format(int maxLines)
    {
        for (var count = Math.Min(table.Rows.Length, maxLines); count > 1; count--)
        {
            var lines = FormatRows(count);
            if (screen.CountRows(lines) <= maxLines)
            {
                return lines;
            }
        }

        return FormatRows(1);
    }

    /// <summary>Returns the lines of at most <paramref name="count"/> rows, with a count of the rest.</summary>
    public List<string> FormatRows(int count)
    {
        var rows = table.SelectRows(count);
        if (rows.Count == 0)
        {
            return [];
        }

        var cells = rows.Select(GetCells).Prepend(FailureModeTable.Headings).ToList();
        int[] widths = [.. Enumerable.Range(0, cells[0].Length).Select(column => cells.Max(row => row[column].Length))];
        widths[0] = Math.Min(widths[0], screen.Width - widths.Skip(1).Sum() - (widths.Length * Gap.Length));

        var hasColumns = widths[0] >= MinNameWidth;
        List<string> lines = [screen.FormatFaint(Gap + (hasColumns ? Align(cells[0], widths) : "If this fails: users lose"))];
        foreach (var row in rows)
        {
            lines.AddRange(FormatRow(row, hasColumns ? widths : new int[widths.Length]));
        }

        if (table.DescribeOmittedRows(rows) is { } omitted)
        {
            lines.AddRange(WrappedText.Wrap(Gap, omitted, screen.Width));
        }

        return lines;
    }

    private static string[] GetCells(FailureModeRow row) =>
        Array.ConvertAll([row.Name, row.Loss.Text, row.Redundancy, row.Fix], text => SafeText.MakeSafe(text));

    /// <summary>Pads each cell to its column. A cell that is too long takes the padding of the cells after it.</summary>
    private static string Align(string[] cells, int[] widths)
    {
        var line = "";
        var start = 0;
        foreach (var (cell, width) in cells.Zip(widths))
        {
            line = line.PadRight(start) + cell + Gap;
            start += width + Gap.Length;
        }

        return line.TrimEnd();
    }

    private List<string> FormatRow(FailureModeRow row, int[] widths)
    {
        var cells = GetCells(row);
        var location = row is { IsConfirmed: true, Finding.PrimaryEvidence: { } evidence }
            ? SafeText.MakeSafe($"{evidence.At}", 2000)
            : "";
        var title = $"{FormatSymbol(row)} {screen.FormatBold(cells[0])}";
        var aligned = Align(cells, widths);
        if (Gap.Length + aligned.Length <= screen.Width)
        {
            return [title + aligned[cells[0].Length..], .. FormatLocation(location)];
        }

        // A long name gets a line of its own, which it shares with the location if both fit.
        List<string> details =
            widths[0] > 0
                ? [Gap + Align(["", .. cells[1..]], widths)]
                : WrappedText.Wrap(Indent, string.Join("; ", cells[1..].Where(cell => cell.Length > 0)), screen.Width);
        return (Gap + cells[0] + Gap + location).Length <= screen.Width
            ? [(title + Gap + screen.FormatFaint(location)).TrimEnd(), .. details]
            : [title, .. details, .. FormatLocation(location)];
    }

    private string[] FormatLocation(string location)
    {
        var indent = Indent.Length + location.Length <= screen.Width ? Indent : "";
        return location.Length == 0 ? [] : [indent + screen.FormatFaint(location)];
    }

    private string FormatSymbol(FailureModeRow row) =>
        row.Status switch
        {
            _ when row is { IsConfirmed: true, Finding.IsInBaseline: true } => screen.FormatFaint("="),
            FailureModeStatus.Error => screen.FormatRed(row.Symbol),
            FailureModeStatus.Warning or FailureModeStatus.Question => screen.FormatYellow(row.Symbol),
            FailureModeStatus.Safe => screen.FormatGreen(row.Symbol),
            _ => screen.FormatFaint(row.Symbol),
        };
}
