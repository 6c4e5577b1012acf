namespace Spof.Linking;

/// <summary>Represents the path pattern of an Ingress or proxy route, independent of its wildcard or regex syntax.</summary>
/// <param name="Prefix">The literal prefix of all matching paths, without surrounding slashes. Empty if there is none.</param>
/// <param name="EndsMidSegment">True if the prefix ends in the middle of a segment, as in <c>/api-*</c>.</param>
/// <param name="MatchesAllUnderPrefix">True if the pattern matches every path that has the prefix.</param>
internal sealed record RequestPath(string Prefix, bool EndsMidSegment, bool MatchesAllUnderPrefix)
{
    private const string WildcardCharacters = "{*([\\^$|+?";

    private static readonly RequestPath UnknownPattern = new("", EndsMidSegment: false, MatchesAllUnderPrefix: false);

    public static RequestPath FromPattern(string? pattern)
    {
        var text = pattern ?? "";
        if (text is ['~', ..])
        {
            text = text.TrimStart('~', '*', ' ');
            if (text is not ['^', ..])
            {
                return UnknownPattern; // An unanchored regular expression can match anywhere in a path.
            }
        }

        text = text.TrimStart('^');
        var end = text.AsSpan().IndexOfAny(WildcardCharacters);
        if (end < 0)
        {
            return new RequestPath(text.Trim('/'), EndsMidSegment: false, MatchesAllUnderPrefix: true);
        }

        if (text[end] == '|')
        {
            return UnknownPattern;
        }

        if (end > 0 && (text[end] is '+' or '?' || (text[end] == '*' && text[end - 1] == '.')))
        {
            end--; // The character before a quantifier may be absent.
        }

        var rest = text[end..];
        var endsAtSegmentBoundary = end == 0 || text[end - 1] == '/' || rest.TrimStart('(') is ['/' or '$', ..];
        var matchesAllUnderPrefix =
            rest.StartsWith("{*", StringComparison.Ordinal) || rest.Trim('(', ')', '$', '/', '|') is "*" or ".*";
        return new RequestPath(text[..end].Trim('/'), !endsAtSegmentBoundary, matchesAllUnderPrefix);
    }

    /// <summary>Returns true if every path that matches the other pattern has this pattern's prefix.</summary>
    public bool Covers(RequestPath other) =>
        other.Prefix.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase)
        && (EndsMidSegment || Prefix.Length == 0 || other.Prefix.Length == Prefix.Length || other.Prefix[Prefix.Length] == '/');
}
