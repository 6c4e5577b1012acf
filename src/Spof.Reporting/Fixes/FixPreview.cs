namespace Spof.Reporting;

/// <summary>Formats the edits of a fix for people. A line that may hold a secret is not shown.</summary>
internal static class FixPreview
{
    private const int MaxLineLength = 300;
    private const string HiddenLine = "(hidden, because it may hold a secret)";

    /// <summary>Returns what a fix does, followed by its caveats.</summary>
    public static string Describe(FindingFix fix) =>
        string.Join(' ', fix.Cautions.Prepend(Phrases.Capitalize(fix.Summary) + "."));

    /// <summary>Returns a <c>path:line</c> header for each hunk, followed by its lines with a leading '-' or '+'.</summary>
    /// <param name="fix">The fix.</param>
    /// <param name="pathPrefix">The folder to put before each path, with a trailing slash; empty for none.</param>
    public static IEnumerable<string> FormatLines(FindingFix fix, string pathPrefix = "") =>
        fix.Changes.OrderBy(change => change.IsNewFile).SelectMany(change => FormatChange(change, pathPrefix, fix.Status));

    private static IEnumerable<string> FormatChange(FileChange change, string pathPrefix, FixStatus status)
    {
        var hint = status == FixStatus.Fixable ? "; 'spof fix --format diff' shows it" : "";
        var lines = TextHunk.FromChange(change).SelectMany(hunk => FormatHunk(change, hunk, pathPrefix)).ToList();
        return change.IsNewFile ? [lines[0], $"+ (new file of {lines.Count - 1} lines{hint})"] : lines;
    }

    private static IEnumerable<string> FormatHunk(FileChange change, TextHunk hunk, string pathPrefix)
    {
        var header = SafeText.MakeSafe($"{new SourcePosition(hunk.Path, hunk.Line).ToRepositoryRelative(pathPrefix)}", 2000);
        var changesSecretLine = hunk.ChangesSecretLine(change);
        if (changesSecretLine || IsDense(change, hunk))
        {
            if (hunk.FindChangedValue() is var (oldValue, newValue) && hunk.CanShowReplacement(change))
            {
                return [header, .. FormatPart('-', oldValue), .. FormatPart('+', newValue)];
            }

            if (changesSecretLine)
            {
                return [header, $"- {HiddenLine}", $"+ {HiddenLine}"];
            }
        }

        var contentLines = hunk.Removed.Concat(hunk.Added).Where(line => !string.IsNullOrWhiteSpace(line)).ToList();
        var indent = contentLines.Select(line => line.Length - line.TrimStart().Length).DefaultIfEmpty().Min();
        return [header, .. hunk.Removed.Select(line => Format('-', line)), .. hunk.Added.Select(line => Format('+', line))];

        string Format(char sign, string line)
        {
            var text = line[Math.Min(indent, line.Length)..].Trim('\uFEFF').Replace("\t", "    ", StringComparison.Ordinal);
            var shown = TextHunk.MayHoldSecret(change, line) ? HiddenLine : SafeText.MakeSafe(text.TrimEnd(), MaxLineLength);
            return $"{sign} {shown}".TrimEnd();
        }
    }

    /// <summary>Returns true if the hunk is in a line that is too long to show, or that is the whole document.</summary>
    private static bool IsDense(FileChange change, TextHunk hunk) =>
        hunk.Removed is [var line] && (line.Length > MaxLineLength || (line == change.Before && line.Contains(',')));

    /// <summary>Formats a part of a line, and the lines that follow it. An ellipsis stands for the start of the line.</summary>
    private static IEnumerable<string> FormatPart(char sign, string text) =>
        from line in text.Split('\n').Index()
        where !string.IsNullOrWhiteSpace(line.Item)
        select $"{sign} {(line.Index == 0 ? "…" : "")}{SafeText.MakeSafe(line.Item.TrimEnd(), MaxLineLength)}";
}
