using System.Text;

namespace SpofAnalyzers.Entries;

/// <summary>Texts of routes, as far as the code writes them.</summary>
internal static class RouteText
{
    /// <summary>Constants and pieces that one text is made of; more than people write.</summary>
    private const int MaxParts = 100;

    private const string Handler = "?handler=";

    /// <summary>The constant text of an expression; what is filled in stands as <c>{…}</c>. Null where nothing of it is constant.</summary>
    public static string? TextOf(ExpressionSyntax expression, Frame frame, ProgramCode code)
    {
        var left = MaxParts;
        return TextOf(expression, frame, code, ref left);
    }

    /// <summary>What stands for a value that is not known: its name, or the key of its setting. Other texts in it may be secrets.</summary>
    public static string HoleFor(ExpressionSyntax value) =>
        value
            .DescendantTokens()
            .Where(t => t.Parent is InterpolatedStringTextSyntax or LiteralExpressionSyntax)
            .All(text =>
                text.Parent!.Parent!.Parent is BracketedArgumentListSyntax && text.ValueText.Split(':').All(PathText.IsName)
            )
            ? "{" + value + "}"
            : "{…}";

    private static string? TextOf(ExpressionSyntax expression, Frame frame, ProgramCode code, ref int left)
    {
        if (--left < 0)
        {
            return null;
        }

        switch (expression)
        {
            case LiteralExpressionSyntax { Token.Value: string text }:
                return text;
            case InterpolatedStringExpressionSyntax interpolated:
                var whole = new StringBuilder();
                foreach (var part in interpolated.Contents)
                {
                    whole.Append(
                        part is InterpolationSyntax hole
                            ? TextOf(hole.Expression, frame, code, ref left) ?? HoleFor(hole.Expression)
                            : ((InterpolatedStringTextSyntax)part).TextToken.ValueText.Replace("{{", "{").Replace("}}", "}")
                    );
                }

                return whole.ToString();
            case InvocationExpressionSyntax
            {
                Expression: IdentifierNameSyntax { Identifier.Text: "nameof" },
                ArgumentList.Arguments: [var named]
            }:
                return named.GetLastToken().ValueText;
            case BinaryExpressionSyntax sum:
                return
                    TextOf(sum.Left, frame, code, ref left) is { } first && TextOf(sum.Right, frame, code, ref left) is { } second
                    ? first + second
                    : null;
            case SimpleNameSyntax name:
                return code.Locals.ValueOf(name.Identifier.ValueText, name) is { } value ? TextOf(value, frame, code, ref left)
                    : (frame.This ?? frame.Owner) is { } self ? OfMember(self, name.Identifier.ValueText, code, ref left)
                    : null;
            case MemberAccessExpressionSyntax access when code.Expressions.Named(access.Expression, frame) is { } type:
                return OfMember(type, access.Name.Identifier.ValueText, code, ref left);
            default:
                return null;
        }
    }

    /// <summary>Two parts with one slash between them and one before.</summary>
    public static string Join(string first, string second) =>
        (first.Trim('/'), second.Trim('/')) switch
        {
            ("", var only) => "/" + only,
            (var only, "") => "/" + only,
            var (before, after) => "/" + before + "/" + after,
        };

    public static string WithoutEnd(string name, string end) =>
        name.Length > end.Length && name.EndsWith(end, StringComparison.Ordinal)
            ? name.Substring(0, name.Length - end.Length)
            : name;

    /// <summary>The name of a route without what may be a secret in its path: what is no word, a query, and the default or the brackets of a parameter.</summary>
    /// <param name="name">Method and path.</param>
    /// <param name="shown">What is shown of the segments that have stood in other routes.</param>
    public static string NameToShow(string name, Dictionary<string, string> shown)
    {
        var end = name.IndexOf(Handler, StringComparison.Ordinal);
        var segments = (end < 0 ? name : name.Substring(0, end)).Split('/');
        var followsKeyWord = false;
        for (var i = 1; i < segments.Length; i++)
        {
            var segment = segments[i];
            segments[i] = followsKeyWord
                ? SegmentToShow(segment, followsKeyWord: true)
                : shown.GetOrAdd(segment, static s => SegmentToShow(s, followsKeyWord: false));
            followsKeyWord |= PathText.PrecedesKey(segment);
        }

        return string.Join("/", segments)
            + (end < 0 ? "" : Handler + SegmentToShow(name.Substring(end + Handler.Length), followsKeyWord));
    }

    private static string SegmentToShow(string segment, bool followsKeyWord)
    {
        var open = segment.IndexOf('{');
        if (open < 0)
        {
            return PathText.RedactRouteSegment(segment, followsKeyWord);
        }

        // Behind brackets and defaults, where a parameter ends is not known.
        var (shown, at) = (new StringBuilder(), 0);
        for (; open >= 0; open = segment.IndexOf('{', at))
        {
            var end = segment.IndexOfAny(['}', '(', '='], open);
            shown
                .Append(SegmentToShow(segment.Substring(at, open - at), followsKeyWord))
                .Append(segment, open, end < 0 ? 1 : end - open)
                .Append('}');
            at = end >= 0 && segment[end] == '}' ? end + 1 : segment.Length;
        }

        return shown.Append(SegmentToShow(segment.Substring(at), followsKeyWord)).ToString();
    }

    private static string? OfMember(CodeType type, string name, ProgramCode code, ref int left)
    {
        foreach (var (member, owner) in code.Hierarchy.Members(type, name))
        {
            var value = member switch
            {
                FieldDeclarationSyntax field => field
                    .Declaration.Variables.First(v => v.Identifier.ValueText == name)
                    .Initializer?.Value,
                PropertyDeclarationSyntax property => property.ExpressionBody?.Expression ?? property.Initializer?.Value,
                _ => null,
            };
            if (value is not null)
            {
                return TextOf(value, Frame.OfStatic(member, owner), code, ref left);
            }
        }

        return null;
    }
}
