using System.Text;
using Spof.Manifests.Containers;

namespace Spof.Manifests.Proxies.Caddy;

/// <summary>One line of a Caddyfile.</summary>
/// <param name="Words">Its words without the brace.</param>
/// <param name="Opens">True when it ends with an opening brace.</param>
/// <param name="Closes">True when it is a closing brace.</param>
/// <param name="At">Where it stands.</param>
internal sealed record CaddyLine(string[] Words, bool Opens, bool Closes, SourcePosition At)
{
    public static List<CaddyLine> Split(string text, SourcePosition origin)
    {
        var lines = new List<CaddyLine>();
        var number = 0;
        foreach (var line in text.Split('\n'))
        {
            number++;
            var trimmed = line.Trim().TrimStart('\uFEFF');
            var comment = trimmed.StartsWith('#') ? 0 : trimmed.IndexOf(" #", StringComparison.Ordinal);
            if (comment >= 0)
            {
                trimmed = trimmed[..comment].TrimEnd();
            }

            if (trimmed.Length == 0)
            {
                continue;
            }

            var at = origin.Within(number, line.Length - line.AsSpan().TrimStart().Length + 1);
            var opens = trimmed == "{" || trimmed.EndsWith(" {", StringComparison.Ordinal);
            var words = trimmed == "}" ? [] : CommandWords.Split(opens ? trimmed[..^1] : trimmed);
            lines.Add(new CaddyLine([.. words], opens, trimmed == "}", at));
        }

        return lines;
    }

    /// <summary>
    /// A placeholder for an environment variable (<c>{$NAME}</c>, <c>{$NAME:default}</c>, <c>{env.NAME}</c>) as a shell writes it.
    /// </summary>
    public static string ShellStyle(string text)
    {
        var result = new StringBuilder(text.Length);
        var at = 0;
        for (
            var open = text.IndexOf('{');
            open >= 0 && text.IndexOf('}', open) is var close and >= 0;
            open = text.IndexOf('{', at)
        )
        {
            var name = text.AsSpan((open + 1)..close);
            var length =
                name.StartsWith("$", StringComparison.Ordinal) ? 1
                : name.StartsWith("env.", StringComparison.Ordinal) ? 4
                : 0;
            if (length == 0)
            {
                break;
            }

            result
                .Append(text, at, open - at)
                .Append("${")
                .Append(name[length..].ToString().Replace(":", ":-", StringComparison.Ordinal))
                .Append('}');
            at = close + 1;
        }

        return result.Append(text, at, text.Length - at).ToString();
    }
}
