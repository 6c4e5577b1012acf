using System.Text.RegularExpressions;

namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>Represents one line of an HAProxy configuration as words without quotes.</summary>
internal sealed partial record HAProxyLine(string[] Words, SourcePosition At)
{
    public string Keyword => Words[0];

    /// <summary>Splits text into lines, omitting comments and empty lines and marking Go template lines.</summary>
    public static IEnumerable<(HAProxyLine Line, bool IsTemplate)> Split(string text, SourcePosition origin)
    {
        var number = 0;
        foreach (var line in text.Split('\n'))
        {
            number++;
            var words = Split(line);
            if (words.Count == 0)
            {
                continue;
            }

            var column = line.Length - line.AsSpan().TrimStart().Length + 1;
            yield return (
                new HAProxyLine([.. words], origin.OffsetBy(number, column)),
                line.Contains("{{", StringComparison.Ordinal)
            );
        }
    }

    private static List<string> Split(string line) =>
        [
            .. WordOrCommentRegex()
                .Matches(line)
                .Select(word => string.Concat(word.Groups["text"].Captures))
                .Where(word => word.Length > 0),
        ];

    [GeneratedRegex("""#.*|(?>"(?<text>[^"]*)"?|'(?<text>[^']*)'?|\\(?<text>.)|(?<text>[^\s#"'\\]+|\\))+""")]
    private static partial Regex WordOrCommentRegex();
}
