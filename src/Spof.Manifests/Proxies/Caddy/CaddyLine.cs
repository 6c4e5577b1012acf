using System.Text;
using Spof.Manifests.Containers;

namespace Spof.Manifests.Proxies.Caddy;

/// <summary>Represents one line of a Caddyfile.</summary>
/// <param name="Words">The words, excluding the brace.</param>
/// <param name="IsBlockStart">Whether the line ends with an opening brace.</param>
/// <param name="IsBlockEnd">Whether the line is a closing brace.</param>
/// <param name="At">The location of the line.</param>
internal sealed record CaddyLine(string[] Words, bool IsBlockStart, bool IsBlockEnd, SourcePosition At)
{
    public static List<CaddyLine> ParseLines(string text, SourcePosition origin)
    {
        var lines = new List<CaddyLine>();
        var number = 0;
        foreach (var line in text.Split('\n'))
        {
            number++;
            var trimmed = line.Trim();
            var commentStart = trimmed.StartsWith('#') ? 0 : trimmed.IndexOf(" #", StringComparison.Ordinal);
            if (commentStart >= 0)
            {
                trimmed = trimmed[..commentStart].TrimEnd();
            }

            if (trimmed.Length == 0)
            {
                continue;
            }

            var position = origin.OffsetBy(number, line.Length - line.AsSpan().TrimStart().Length + 1);
            var isBlockStart = trimmed == "{" || trimmed.EndsWith(" {", StringComparison.Ordinal);
            var content = isBlockStart ? trimmed[..^1] : trimmed;
            var words = trimmed == "}" ? [] : CommandLineTokenizer.Split(content);
            lines.Add(new CaddyLine([.. words], isBlockStart, trimmed == "}", position));
        }

        return lines;
    }

    /// <summary>
    /// Converts environment placeholders (<c>{$NAME}</c>, <c>{$NAME:default}</c>, <c>{env.NAME}</c>) to shell syntax.
    /// </summary>
    public static string ToShellVariables(string text)
    {
        var result = new StringBuilder(text.Length);
        var position = 0;
        for (
            var open = text.IndexOf('{');
            open >= 0 && text.IndexOf('}', open) is var close and >= 0;
            open = text.IndexOf('{', position)
        )
        {
            var name = text.AsSpan((open + 1)..close);
            var prefixLength = name switch
            {
                ['$', ..] => 1,
                ['e', 'n', 'v', '.', ..] => 4,
                _ => 0,
            };
            if (prefixLength == 0)
            {
                break;
            }

            result
                .Append(text, position, open - position)
                .Append("${")
                .Append(name[prefixLength..].ToString().Replace(":", ":-", StringComparison.Ordinal))
                .Append('}');
            position = close + 1;
        }

        return result.Append(text, position, text.Length - position).ToString();
    }
}
