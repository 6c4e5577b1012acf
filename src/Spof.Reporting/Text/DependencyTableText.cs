namespace Spof.Reporting;

/// <summary>Formats a <see cref="DependencyTable"/> for a terminal.</summary>
internal sealed class DependencyTableText(DependencyTable table, TerminalStyle screen, FollowUpCommands commands)
{
    private const string Gap = "  ";
    private const int MinColumnWidth = 12;

    /// <summary>Returns the lines of the table and its footer; none if it has no rows.</summary>
    /// <param name="rows">The first rows of the table.</param>
    /// <param name="canRecord">True if <c>spof init</c> can record an unknown value.</param>
    public List<string> Format(List<DependencyRow> rows, bool canRecord)
    {
        if (rows.Count == 0)
        {
            return [];
        }

        List<string[]> lines =
        [
            DependencyTable.Headers,
            .. rows.Select(row => Array.ConvertAll([row.Name, row.Loss, row.Redundancy], cell => SafeText.MakeSafe(cell))),
        ];
        var (nameWidth, lossWidth) = (GetWidth(0), GetWidth(1));
        var room = screen.Width - GetWidth(2) - (2 * Gap.Length);
        while (nameWidth + lossWidth > room && Math.Max(nameWidth, lossWidth) > MinColumnWidth)
        {
            (nameWidth, lossWidth) = nameWidth > lossWidth ? (nameWidth - 1, lossWidth) : (nameWidth, lossWidth - 1);
        }

        var formatted = lines.ConvertAll(cells => Fit(cells[0], nameWidth) + Gap + Fit(cells[1], lossWidth) + Gap + cells[2]);
        return [screen.FormatBold(formatted[0]), .. formatted[1..], .. FormatFooter(rows, canRecord)];

        int GetWidth(int column) => lines.Max(cells => WrappedText.GetWidth(cells[column]));
    }

    private static string Fit(string text, int width)
    {
        var cut = WrappedText.Truncate(text, width);
        return cut + new string(' ', Math.Max(0, width - WrappedText.GetWidth(cut)));
    }

    private List<string> FormatFooter(List<DependencyRow> rows, bool canRecord)
    {
        var omittedCount = table.OmittedCount + table.Rows.Count - rows.Count;
        var more = omittedCount == 0 ? "" : $"{omittedCount} more: '{commands.FormatRoutesCommand()}'.";
        var record =
            canRecord && rows.Exists(row => row.Redundancy == DependencyTable.Unknown)
                ? $"Record what is unknown with '{commands.FormatInitCommand()}'."
                : "";
        return $"{more} {record}".Trim() is { Length: > 0 } footer ? WrappedText.Wrap("", footer, screen.Width) : [];
    }
}
