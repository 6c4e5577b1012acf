using System.Text.RegularExpressions;

namespace Spof.Manifests.Scanning;

/// <summary>
/// Finds the suppressions in a file and the resource that each applies to. It works on lines and indentation, because the parsers
/// discard comments and an unrendered template is not a valid document.
/// </summary>
internal sealed partial class SuppressionReader
{
    /// <summary>The markers of a suppression. A file without any of them is skipped.</summary>
    private static readonly string[] SuppressionMarkers =
    [
        "spof:accept",
        "spof/accept",
        "checkov",
        "kube-linter.io/",
        "kube-score/ignore",
    ];

    private readonly string _path;
    private readonly string[] _lines;

    private SuppressionReader(string path, string text) => (_path, _lines) = (path, text.Split('\n'));

    public static Suppression[] Read(string path, string text) =>
        Array.Exists(SuppressionMarkers, mark => text.Contains(mark, StringComparison.Ordinal))
            ? [.. new SuppressionReader(path, text).ReadAll()]
            : [];

    private static bool IsDocumentSeparator(string line) => line.StartsWith("---", StringComparison.Ordinal);

    private static int GetIndent(string line) => line.Length - line.TrimStart().Length;

    /// <summary>Returns false for an empty line, a comment, a decorator or a template action.</summary>
    private static bool IsContent(string line) =>
        line.AsSpan().TrimStart() is [not ('#' or '@'), ..] text && !text.StartsWith("//") && !text.StartsWith("{{");

    private static IEnumerable<(string Check, DeclaredAcceptance? Acceptance)> ParseAcceptStatement(
        string text,
        SourcePosition at
    )
    {
        var statement = AcceptStatementRegex().Match(text);
        var ruleId = statement.Groups["rule"].Value.ToUpperInvariant();
        var reason = statement.Groups["reason"].Value.Trim();
        var acceptance = new DeclaredAcceptance(GetField("owner"), reason.Length > 0 ? reason : null, GetField("until"), at)
        {
            Ticket = GetField("ticket"),
        };
        return [(ruleId, acceptance)];

        string? GetField(string name)
        {
            var fields = statement.Groups["key"].Captures.Zip(statement.Groups["value"].Captures);
            var (_, value) = fields.LastOrDefault(field => field.First.Value == name);
            return value?.Value.Trim('"');
        }
    }

    private IEnumerable<Suppression> ReadAll() =>
        from lineIndex in Enumerable.Range(0, _lines.Length)
        from found in ReadLineSuppressions(lineIndex)
        let resource = FindResourceLines(lineIndex)
        select new Suppression(found.Check, new(_path, lineIndex + 1), resource.First + 1, resource.Last + 1, found.Acceptance);

    private IEnumerable<(string Check, DeclaredAcceptance? Acceptance)> ReadLineSuppressions(int lineIndex)
    {
        var (line, at) = (_lines[lineIndex].TrimEnd(), new SourcePosition(_path, lineIndex + 1));
        if (AcceptCommentRegex().Match(line) is { Success: true } comment)
        {
            return ParseAcceptStatement(comment.Groups["text"].Value, at);
        }

        if (AcceptAnnotationRegex().Match(line) is { Success: true } annotation)
        {
            var text = annotation.Groups["text"].Value.TrimEnd(',').Trim('"', '\'');
            return text is not ['|', ..]
                ? ParseAcceptStatement(text, at)
                : Enumerable
                    .Range(lineIndex + 1, FindBlockEnd(lineIndex) - lineIndex)
                    .Where(n => IsContent(_lines[n]))
                    .SelectMany(n => ParseAcceptStatement(_lines[n].Trim(), new(_path, n + 1)));
        }

        return ThirdPartySuppressionRegex().Match(line) is { Success: true } other
            ? other.Groups["id"].Captures.Select(id => ($"{other.Groups["scanner"].Value}:{id.Value}", (DeclaredAcceptance?)null))
            : [];
    }

    /// <summary>
    /// Returns the line range of the Kubernetes document, Compose service or cloud resource that contains a line. In other files,
    /// returns the statement or block that starts there.
    /// </summary>
    private (int First, int Last) FindResourceLines(int lineIndex)
    {
        var anchor = FindAnchorLine(lineIndex);
        int[] enclosingLines = [.. GetEnclosingLines(anchor)];
        switch (Path.GetExtension(_path).ToLowerInvariant())
        {
            case ".yaml" or ".yml":
                return FindYamlResourceLines(anchor, enclosingLines);
            case ".tf" or ".tofu" or ".bicep":
                return GetBlockLines(enclosingLines[^1]);
            case ".json" or ".jsonc" or ".template":
                return GetBlockLines(enclosingLines.Skip(1).FirstOrDefault(HasTypeProperty, anchor));
            default:
                return GetBlockLines(anchor);
        }
    }

    private (int First, int Last) FindYamlResourceLines(int anchor, int[] enclosingLines)
    {
        var first = Array.FindLastIndex(_lines, anchor, IsDocumentSeparator) + 1;
        var end = Array.FindIndex(_lines, anchor + 1, IsDocumentSeparator) is >= 0 and var found ? found : _lines.Length;
        var kind = Array.Find(_lines[first..end], l => l.StartsWith("kind:", StringComparison.Ordinal));
        if (kind is null)
        {
            return enclosingLines.Length > 1 ? GetBlockLines(enclosingLines[^2]) : (anchor, anchor);
        }

        var isList = kind.TrimEnd().TrimEnd('"', '\'').EndsWith("List", StringComparison.Ordinal);
        return isList
            ? GetBlockLines(enclosingLines.LastOrDefault(n => _lines[n].TrimStart().StartsWith('-'), anchor))
            : (first, end - 1);
    }

    /// <summary>
    /// Returns the line that a comment applies to: its own, the next or, at the end of a block, the previous one.
    /// </summary>
    private int FindAnchorLine(int lineIndex)
    {
        var before = Array.FindLastIndex(_lines, lineIndex, IsContent);
        var next = Array.FindIndex(_lines, lineIndex, l => IsContent(l) && (before >= 0 || !IsDocumentSeparator(l)));
        if (next < 0 || IsDocumentSeparator(_lines[next]) || GetIndent(_lines[next]) < GetIndent(_lines[lineIndex]))
        {
            return before < 0 ? lineIndex : before;
        }

        return next;
    }

    /// <summary>Returns a line and the lines that open its enclosing blocks, innermost first.</summary>
    private IEnumerable<int> GetEnclosingLines(int lineIndex)
    {
        for (
            var enclosingLine = lineIndex;
            enclosingLine >= 0;
            enclosingLine =
                    enclosingLine == 0
                        ? -1
                        : Array.FindLastIndex(_lines, enclosingLine - 1, l =>
                            IsContent(l) && GetIndent(l) < GetIndent(_lines[enclosingLine])
                        )
        )
        {
            yield return enclosingLine;
        }
    }

    private bool HasTypeProperty(int openingLine) =>
        _lines[(openingLine + 1)..(FindBlockEnd(openingLine) + 1)]
            .Where(IsContent)
            .GroupBy(GetIndent)
            .MinBy(linesAtIndent => linesAtIndent.Key)
            ?.Any(l => l.TrimStart().StartsWith("\"type\"", StringComparison.OrdinalIgnoreCase)) == true;

    private (int First, int Last) GetBlockLines(int openingLine) => (openingLine, FindBlockEnd(openingLine));

    private int FindBlockEnd(int openingLine)
    {
        var firstLineAfterBlock = Array.FindIndex(_lines, openingLine + 1, l =>
            IsContent(l) && GetIndent(l) <= GetIndent(_lines[openingLine])
        );
        return firstLineAfterBlock >= 0 ? firstLineAfterBlock - 1 : _lines.Length - 1;
    }

    [GeneratedRegex(@"(^|\s)(#|//)\s{0,8}spof:accept\b(?<text>.*)", RegexOptions.ExplicitCapture)]
    private static partial Regex AcceptCommentRegex();

    [GeneratedRegex("""^\s*["']?spof/accept["']?\s*[:=]\s*(?<text>.+)""", RegexOptions.ExplicitCapture)]
    private static partial Regex AcceptAnnotationRegex();

    [GeneratedRegex(
        """^\s*(?<rule>\S*)(\s+(?<key>\w+)=(?<value>"[^"]*"|\S+))*(\s+--(?<reason>.*))?""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex AcceptStatementRegex();

    [GeneratedRegex(
        """(?<scanner>checkov)(:skip=|\.io/skip\d+["']?:\s*["']?)(?<id>\w+)|ignore-check\.(?<scanner>kube-linter)\.io/(?<id>[\w-]+)|(?<scanner>kube-score)/ignore["']?:\s*["']?((?<id>[\w-]+)(,\s*|\b))+""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex ThirdPartySuppressionRegex();
}
