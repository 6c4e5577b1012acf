namespace Spof.Reporting;

/// <summary>Writes comma-separated values (RFC 4180).</summary>
internal static class Csv
{
    public static void WriteRow(this TextWriter output, params IEnumerable<string?> cells) =>
        output.Write(string.Join(',', cells.Select(EscapeCell)) + "\n");

    /// <summary>Quotes a cell, and prefixes an apostrophe if a spreadsheet would treat it as a formula.</summary>
    private static string EscapeCell(string? text)
    {
        var safe = SafeText.MakeSafe(text ?? "", 2000);
        var startsLikeFormula = safe.Length > 1 && safe[0] is '=' or '+' or '@' or '-';
        safe = startsLikeFormula ? "'" + safe : safe;
        return safe.AsSpan().IndexOfAny(',', '"', '\'') < 0 ? safe : '"' + safe.Replace("\"", "\"\"") + '"';
    }
}
