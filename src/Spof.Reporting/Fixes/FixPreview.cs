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
        var lines = TextHunk.FromChange(change).SelectMany(hunk => FormatHunk(hunk, pathPrefix)).ToList();
        return change.IsNewFile ? [lines[0], $"+ (new file of {lines.Count - 1} lines{hint})"] : lines;
    }

    private static IEnumerable<string> FormatHunk(TextHunk hunk, string pathPrefix)
    {
        var header = SafeText.MakeSafe($"{new SourcePosition(hunk.Path, hunk.Line).ToRepositoryRelative(pathPrefix)}", 2000);
        var contentLines = hunk.Removed.Concat(hunk.Added).Where(line => !string.IsNullOrWhiteSpace(line)).ToList();
        var replacement = hunk.ToReplacement();
        var isInsideSecretLine = hunk is { Removed: [var only], Added.Length: 1 } && TextHunk.MayHoldSecret(hunk.Path, only);
        if (isInsideSecretLine && !TextHunk.MayHoldSecret(hunk.Path, replacement.Text))
        {
            return [header, $"+ …{SafeText.MakeSafe(replacement.Text, MaxLineLength)}"];
        }

        var indent = contentLines.Select(line => line.Length - line.TrimStart().Length).DefaultIfEmpty().Min();
        return [header, .. hunk.Removed.Select(line => Format('-', line)), .. hunk.Added.Select(line => Format('+', line))];

        string Format(char sign, string line)
        {
            var text = line[Math.Min(indent, line.Length)..].Trim('\uFEFF').Replace("\t", "    ", StringComparison.Ordinal);
            var shown = TextHunk.MayHoldSecret(hunk.Path, line) ? HiddenLine : SafeText.MakeSafe(text.TrimEnd(), MaxLineLength);
            return $"{sign} {shown}".TrimEnd();
        }
    }
}
