using System.Text.RegularExpressions;

namespace Spof.Manifests.Scanning;

/// <summary>
/// Finds the suppressions in a file and the resource that each applies to. It works on lines and indentation, because the parsers
/// discard comments and an unrendered template is not a valid document.
/// </summary>
internal sealed partial class SuppressionReader
{
    /// <summary>The markers of a suppression. A file without any of them is skipped.</summary>
    private static readonly string[] Marks = ["spof:accept", "spof/accept", "checkov", "kube-linter.io/", "kube-score/ignore"];

    private readonly string _path;
    private readonly string[] _lines;

    private SuppressionReader(string path, string text) => (_path, _lines) = (path, text.Split('\n'));

    public static Suppression[] Read(string path, string text) =>
        Array.Exists(Marks, mark => text.Contains(mark, StringComparison.Ordinal))
            ? [.. new SuppressionReader(path, text).All()]
            : [];

    private static bool IsSeparator(string line) => line.StartsWith("---", StringComparison.Ordinal);

    private static int IndentOf(string line) => line.Length - line.TrimStart().Length;

    /// <summary>Returns false for an empty line, a comment, a decorator or a template action.</summary>
    private static bool IsContent(string line) =>
        line.AsSpan().TrimStart() is [not ('#' or '@'), ..] text && !text.StartsWith("//") && !text.StartsWith("{{");

    private static IEnumerable<(string Check, StatedAcceptance? Stated)> Ours(string text, SourcePosition at)
    {
        var statement = Statement().Match(text);
        string? Field(string name) =>
            statement
                .Groups["key"]
                .Captures.Zip(statement.Groups["value"].Captures)
                .LastOrDefault(f => f.First.Value == name)
                .Second?.Value.Trim('"');
        var reason = statement.Groups["reason"].Value.Trim();
        return
        [
            (
                statement.Groups["rule"].Value.ToUpperInvariant(),
                new StatedAcceptance(Field("owner"), reason.Length > 0 ? reason : null, Field("until"), at)
                {
                    Ticket = Field("ticket"),
                }
            ),
        ];
    }

    private IEnumerable<Suppression> All() =>
        from number in Enumerable.Range(0, _lines.Length)
        from found in InLine(number)
        let resource = ResourceAt(number)
        select new Suppression(found.Check, new(_path, number + 1), resource.First + 1, resource.Last + 1, found.Stated);

    private IEnumerable<(string Check, StatedAcceptance? Stated)> InLine(int number)
    {
        var (line, at) = (_lines[number].TrimEnd(), new SourcePosition(_path, number + 1));
        if (Comment().Match(line) is { Success: true } comment)
        {
            return Ours(comment.Groups["text"].Value, at);
        }

        if (Annotation().Match(line) is { Success: true } annotation)
        {
            var text = annotation.Groups["text"].Value.TrimEnd(',').Trim('"', '\'');
            return text is not ['|', ..]
                ? Ours(text, at)
                : Enumerable
                    .Range(number + 1, EndOfBlock(number) - number)
                    .Where(n => IsContent(_lines[n]))
                    .SelectMany(n => Ours(_lines[n].Trim(), new(_path, n + 1)));
        }

        return OfOthers().Match(line) is { Success: true } other
            ? other.Groups["id"].Captures.Select(id => ($"{other.Groups["scanner"].Value}:{id.Value}", (StatedAcceptance?)null))
            : [];
    }

    /// <summary>
    /// Returns the line range of the Kubernetes document, Compose service or cloud resource that contains a line. In other files,
    /// returns the statement or block that starts there.
    /// </summary>
    private (int First, int Last) ResourceAt(int number)
    {
        var anchor = AnchorOf(number);
        int[] around = [.. Around(anchor)];
        switch (Path.GetExtension(_path).ToLowerInvariant())
        {
            case ".yaml" or ".yml":
                return FindYamlResourceLines(anchor, around);
            case ".tf" or ".tofu" or ".bicep":
                return Block(around[^1]);
            case ".json" or ".template":
                return Block(around.Skip(1).FirstOrDefault(NamesType, anchor));
            default:
                return Block(anchor);
        }
    }

    private (int First, int Last) FindYamlResourceLines(int anchor, int[] enclosingLines)
    {
        var first = Array.FindLastIndex(_lines, anchor, IsSeparator) + 1;
        var end = Array.FindIndex(_lines, anchor + 1, IsSeparator) is >= 0 and var found ? found : _lines.Length;
        var kind = Array.Find(_lines[first..end], l => l.StartsWith("kind:", StringComparison.Ordinal));
        if (kind is null)
        {
            return enclosingLines.Length > 1 ? Block(enclosingLines[^2]) : (anchor, anchor);
        }

        var isList = kind.TrimEnd().TrimEnd('"', '\'').EndsWith("List", StringComparison.Ordinal);
        return isList
            ? Block(enclosingLines.LastOrDefault(n => _lines[n].TrimStart().StartsWith('-'), anchor))
            : (first, end - 1);
    }

    /// <summary>
    /// Returns the line that a comment applies to: its own, the next or, at the end of a block, the previous one.
    /// </summary>
    private int AnchorOf(int number)
    {
        var before = Array.FindLastIndex(_lines, number, IsContent);
        var next = Array.FindIndex(_lines, number, l => IsContent(l) && (before >= 0 || !IsSeparator(l)));
        if (next < 0 || IsSeparator(_lines[next]) || IndentOf(_lines[next]) < IndentOf(_lines[number]))
        {
            return before < 0 ? number : before;
        }

        return next;
    }

    /// <summary>Returns a line and the lines that open its enclosing blocks, innermost first.</summary>
    private IEnumerable<int> Around(int number)
    {
        for (
            var at = number;
            at >= 0;
            at = at == 0 ? -1 : Array.FindLastIndex(_lines, at - 1, l => IsContent(l) && IndentOf(l) < IndentOf(_lines[at]))
        )
        {
            yield return at;
        }
    }

    private bool NamesType(int opener) =>
        _lines[(opener + 1)..(EndOfBlock(opener) + 1)]
            .Where(IsContent)
            .GroupBy(IndentOf)
            .MinBy(level => level.Key)
            ?.Any(l => l.TrimStart().StartsWith("\"type\"", StringComparison.OrdinalIgnoreCase)) == true;

    private (int First, int Last) Block(int opener) => (opener, EndOfBlock(opener));

    private int EndOfBlock(int opener) =>
        (
            Array.FindIndex(_lines, opener + 1, l => IsContent(l) && IndentOf(l) <= IndentOf(_lines[opener])) is >= 0 and var next
                ? next
                : _lines.Length
        ) - 1;

    [GeneratedRegex(@"(^|\s)(#|//)\s{0,8}spof:accept\b(?<text>.*)", RegexOptions.ExplicitCapture)]
    private static partial Regex Comment();

    [GeneratedRegex("""^\s*["']?spof/accept["']?\s*[:=]\s*(?<text>.+)""", RegexOptions.ExplicitCapture)]
    private static partial Regex Annotation();

    [GeneratedRegex(
        """^\s*(?<rule>\S*)(\s+(?<key>\w+)=(?<value>"[^"]*"|\S+))*(\s+--(?<reason>.*))?""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Statement();

    [GeneratedRegex(
        """(?<scanner>checkov)(:skip=|\.io/skip\d+["']?:\s*["']?)(?<id>\w+)|ignore-check\.(?<scanner>kube-linter)\.io/(?<id>[\w-]+)|(?<scanner>kube-score)/ignore["']?:\s*["']?((?<id>[\w-]+)(,\s*|\b))+""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex OfOthers();
}
