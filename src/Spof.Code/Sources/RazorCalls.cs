using System.Text;
using System.Text.RegularExpressions;

namespace Spof.Code.Sources;

/// <summary>Calls in markup on objects that the page is handed: <c>&lt;p>@await Sold.CountAsync()&lt;/p></c>. What else markup says is not read.</summary>
internal static class RazorCalls
{
    /// <summary>Begins the names of the properties that stand for the calls.</summary>
    private const string Name = "MarkupCall";

    // Without backtracking: the time to read a file grows with its length alone, whatever it holds.
    private static readonly Regex Start = new(
        @"[^\w.](?<name>\w+)\.",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    );

    /// <summary>A property for each call, in the line where the markup has it; all other lines are empty.</summary>
    /// <param name="markup">Markup.</param>
    /// <param name="injected">Names of what the page is handed.</param>
    /// <param name="offset">Where the markup stands in its file: makes the names unique.</param>
    public static string Keep(string markup, IReadOnlySet<string> injected, int offset)
    {
        var result = new StringBuilder();
        var at = 0;
        foreach (Match call in Start.Matches(markup))
        {
            var name = call.Groups["name"];
            if (name.Index < at || !injected.Contains(name.Value) || End(markup, name.Index) is not { } end)
            {
                continue;
            }

            result
                .Append(Blank(markup, at, name.Index))
                .Append($"object {Name}{offset + name.Index} => ")
                .Append(markup, name.Index, end - name.Index)
                .Append(';');
            at = end;
        }

        return result.Append(Blank(markup, at, markup.Length)).ToString();
    }

    /// <summary>Where the expression ends that begins there; null where it calls nothing, or goes on in another line.</summary>
    private static int? End(string markup, int start)
    {
        var depth = 0;
        var calls = false;
        for (var at = start; at < markup.Length && markup[at] is not ('\r' or '\n'); at++)
        {
            var sign = markup[at];
            depth +=
                sign is '(' or '[' ? 1
                : sign is ')' or ']' ? -1
                : 0;
            calls |= sign == '(';
            var goesOn = depth > 0 || char.IsLetterOrDigit(sign) || sign is '_' or '.' or ')' or ']' or '!' or '?';
            if (depth < 0 || !goesOn)
            {
                return calls ? at : null;
            }
        }

        return calls && depth == 0 ? EndOfLine(markup, start) : null;
    }

    private static int EndOfLine(string markup, int start) =>
        markup.AsSpan(start).IndexOfAny('\r', '\n') is >= 0 and var length ? start + length : markup.Length;

    private static string Blank(string text, int from, int to) =>
        string.Concat(text[from..to].Select(c => c is '\r' or '\n' ? c : ' '));
}
