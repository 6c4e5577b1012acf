namespace Spof.Linking;

/// <summary>Represents the path pattern of an Ingress or proxy route, independent of its wildcard or regex syntax.</summary>
/// <param name="Start">The literal prefix of all matching paths, without surrounding slashes. Empty if there is none.</param>
/// <param name="EndsInside">True if the prefix ends in the middle of a segment, as in <c>/api-*</c>.</param>
/// <param name="TakesAll">True if the pattern matches every path that has the prefix.</param>
internal sealed record RequestPath(string Start, bool EndsInside, bool TakesAll)
{
    private const string Wildcards = "{*([\\^$|+?";

    private static readonly RequestPath Some = new("", EndsInside: false, TakesAll: false);

    public static RequestPath FromPattern(string? pattern)
    {
        var text = pattern ?? "";
        if (text is ['~', ..])
        {
            text = text.TrimStart('~', '*', ' ');
            if (text is not ['^', ..])
            {
                return Some; // An unanchored regular expression can match anywhere in a path.
            }
        }

        text = text.TrimStart('^');
        var end = text.AsSpan().IndexOfAny(Wildcards);
        if (end < 0)
        {
            return new RequestPath(text.Trim('/'), EndsInside: false, TakesAll: true);
        }

        if (text[end] == '|')
        {
            return Some;
        }

        if (end > 0 && (text[end] is '+' or '?' || (text[end] == '*' && text[end - 1] == '.')))
        {
            end--; // The character before a quantifier may be absent.
        }

        var rest = text[end..];
        var isWhole = end == 0 || text[end - 1] == '/' || rest.TrimStart('(') is ['/' or '$', ..];
        var takesAll = rest.StartsWith("{*", StringComparison.Ordinal) || rest.Trim('(', ')', '$', '/', '|') is "*" or ".*";
        return new RequestPath(text[..end].Trim('/'), !isWhole, takesAll);
    }

    /// <summary>Returns true if every path that matches the other pattern has this pattern's prefix.</summary>
    public bool Covers(RequestPath other) =>
        other.Start.StartsWith(Start, StringComparison.OrdinalIgnoreCase)
        && (EndsInside || Start.Length == 0 || other.Start.Length == Start.Length || other.Start[Start.Length] == '/');
}
