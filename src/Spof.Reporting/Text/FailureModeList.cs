namespace Spof.Reporting;

/// <summary>Formats the failure mode table for the terminal. Each error and warning has its location on a second line.</summary>
internal sealed class FailureModeList(FailureModeTable table, TerminalStyle screen)
{
    private const string Indent = "    ";
    private const string Gap = ColumnLayout.Gap;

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

        var layout = ColumnLayout.TryCreate([FailureModeTable.Headings, .. rows.Select(GetCells)], screen.Width - Gap.Length);
        var heading = layout?.Format(FailureModeTable.Headings)[0] ?? "If this fails: users lose";
        List<string> lines = [screen.FormatFaint(Gap + heading), .. rows.SelectMany(row => FormatRow(row, layout))];
        if (table.DescribeOmittedRows(rows, screen.Width - Gap.Length) is { } omitted)
        {
            lines.AddRange(WrappedText.Wrap(Gap, omitted, screen.Width));
        }

        return lines;
    }

    private static string[] GetCells(FailureModeCells row) =>
        Array.ConvertAll([row.Name, row.Loss, row.Why, row.Fix], text => SafeText.MakeSafe(text));

    private List<string> FormatRow(FailureModeCells row, ColumnLayout? layout)
    {
        var cells = GetCells(row);
        var text = layout?.Format(cells) ?? FormatWithoutColumns(cells);
        var name = text[0].Split(Gap)[0];
        List<string> lines =
        [
            $"{FormatSymbol(row)} {screen.FormatBold(name)}{text[0][name.Length..]}",
            .. text.Skip(1).Select(line => Gap + line),
        ];
        if (row.Location is { } position)
        {
            AddLocation(lines, SafeText.MakeSafe(position.ToString(), 2000));
        }

        if (row.Condition is { } condition)
        {
            lines.AddRange(WrappedText.Wrap(Indent, condition, screen.Width));
        }

        return lines;
    }

    private List<string> FormatWithoutColumns(string[] cells)
    {
        var details = string.Join("; ", cells[1..].Where(cell => cell.Length > 0));
        return
        [
            .. WrappedText.Wrap("", cells[0], screen.Width - Gap.Length),
            .. WrappedText.Wrap(Gap, details, screen.Width - Gap.Length),
        ];
    }

    /// <summary>Adds the location on a new line, unless the last line of the row has room before its text.</summary>
    private void AddLocation(List<string> lines, string location)
    {
        var end = Indent.Length + WrappedText.GetWidth(location);
        if (lines[^1].Length - lines[^1].TrimStart().Length >= end + Gap.Length)
        {
            lines[^1] = Indent + screen.FormatFaint(location) + lines[^1][end..];
        }
        else
        {
            lines.Add((end <= screen.Width ? Indent : "") + screen.FormatFaint(location));
        }
    }

    private string FormatSymbol(FailureModeCells row) =>
        row.Status switch
        {
            _ when row is { Row.IsRisk: true, IsNew: false } => screen.FormatFaint("="),
            FailureModeStatus.Error => screen.FormatRed(row.Symbol),
            FailureModeStatus.Warning or FailureModeStatus.Question => screen.FormatYellow(row.Symbol),
            FailureModeStatus.Safe => screen.FormatGreen(row.Symbol),
            _ => screen.FormatFaint(row.Symbol),
        };
}
