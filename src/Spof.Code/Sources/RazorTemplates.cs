using System.Text;

namespace Spof.Code.Sources;

/// <summary>
/// Markup that stands for a value in the C# of a Razor file (<c>row = item => @&lt;p>@item.Name&lt;/p>;</c>). Without it the members around it are
/// plain C#.
/// </summary>
internal static class RazorTemplates
{
    private const string Value = "null!";

    /// <summary>Elements that end without being closed.</summary>
    private static readonly string[] Void =
    [
        "area",
        "base",
        "br",
        "col",
        "embed",
        "hr",
        "img",
        "input",
        "link",
        "meta",
        "source",
        "track",
        "wbr",
    ];

    /// <summary>The code with an empty value in place of each template, every line and column where it was.</summary>
    /// <param name="code">Code that may hold templates.</param>
    /// <param name="markup">Takes what was left out.</param>
    public static string Without(string code, StringBuilder markup)
    {
        var result = new StringBuilder(code.Length);
        var at = 0;
        for (var start = Next(code, 0); start >= 0; start = Next(code, at))
        {
            if (End(code, start + 1) is not { } end)
            {
                break;
            }

            result.Append(code, at, start - at).Append(Value);
            for (var i = start + Value.Length; i < end; i++)
            {
                result.Append(code[i] is '\r' or '\n' ? code[i] : ' ');
            }

            markup.Append(code, start, end - start).Append('\n');
            at = end;
        }

        return result.Append(code, at, code.Length - at).ToString();
    }

    private static int Next(string code, int from)
    {
        var at = code.IndexOf("@<", from, StringComparison.Ordinal);
        while (at >= 0 && !(at + 2 < code.Length && char.IsLetter(code[at + 2])))
        {
            at = code.IndexOf("@<", at + 2, StringComparison.Ordinal);
        }

        return at;
    }

    /// <summary>Index behind the element that opens there; null when it is not closed.</summary>
    private static int? End(string code, int open)
    {
        var depth = 0;
        for (var at = open; at >= 0; at = code.IndexOf('<', at))
        {
            var next = at + 1 < code.Length ? code[at + 1] : ' ';
            if (!char.IsLetter(next) && next != '/')
            {
                at++; // A comparison, or a comment.
                continue;
            }

            var close = TagEnd(code, at);
            if (close >= code.Length)
            {
                return null;
            }

            depth +=
                next == '/' ? -1
                : code[close - 1] == '/' || Void.Contains(NameAt(code, at + 1), StringComparer.OrdinalIgnoreCase) ? 0
                : 1;
            if (depth <= 0)
            {
                return close + 1;
            }

            at = close;
        }

        return null;
    }

    /// <summary>Index of the mark that ends a tag, past what attributes quote; the length of the text when there is none.</summary>
    private static int TagEnd(string code, int at)
    {
        var quote = '\0';
        for (; at < code.Length; at++)
        {
            var c = code[at];
            if (quote != '\0')
            {
                quote = c == quote ? '\0' : quote;
            }
            else if (c is '"' or '\'')
            {
                quote = c;
            }
            else if (c == '>')
            {
                return at;
            }
        }

        return at;
    }

    private static string NameAt(string code, int at)
    {
        var end = at;
        while (end < code.Length && char.IsLetterOrDigit(code[end]))
        {
            end++;
        }

        return code[at..end];
    }
}
