namespace SpofAnalyzers.Entries;

/// <summary>Texts of routes, as far as the code writes them.</summary>
internal static class RouteText
{
    /// <summary>Constants that are made of each other; more than people write.</summary>
    private const int MaxHops = 20;

    /// <summary>The constant text of an expression; what is filled in stands as <c>{…}</c>. Null where nothing of it is constant.</summary>
    public static string? TextOf(ExpressionSyntax expression, Frame frame, ProgramCode code) => TextOf(expression, frame, code, MaxHops);

    private static string? TextOf(ExpressionSyntax expression, Frame frame, ProgramCode code, int hops)
    {
        if (hops == 0)
        {
            return null;
        }

        switch (expression)
        {
            case LiteralExpressionSyntax { Token.Value: string text }:
                return text;
            case InterpolatedStringExpressionSyntax interpolated:
                return string.Concat(interpolated.Contents.Select(c => c switch
                {
                    InterpolatedStringTextSyntax text => text.TextToken.ValueText.Replace("{{", "{").Replace("}}", "}"),
                    InterpolationSyntax hole => TextOf(hole.Expression, frame, code, hops - 1) ?? "{" + hole.Expression + "}",
                    _ => "",
                }));
            case InvocationExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.Text: "nameof" }, ArgumentList.Arguments: [var named] }:
                return named.GetLastToken().ValueText;
            case BinaryExpressionSyntax sum:
                return TextOf(sum.Left, frame, code, hops - 1) is { } left && TextOf(sum.Right, frame, code, hops - 1) is { } right ? left + right : null;
            case SimpleNameSyntax name:
                return code.Locals.ValueOf(name.Identifier.ValueText, name) is { } value
                    ? TextOf(value, frame, code, hops - 1)
                    : (frame.This ?? frame.Owner) is { } self ? OfMember(self, name.Identifier.ValueText, code, hops - 1) : null;
            case MemberAccessExpressionSyntax access when code.Expressions.Named(access.Expression, frame) is { } type:
                return OfMember(type, access.Name.Identifier.ValueText, code, hops - 1);
            default:
                return null;
        }
    }

    /// <summary>Two parts with one slash between them and one before.</summary>
    public static string Join(string first, string second) => (first.Trim('/'), second.Trim('/')) switch
    {
        ("", var only) => "/" + only,
        (var only, "") => "/" + only,
        var (before, after) => "/" + before + "/" + after,
    };

    public static string WithoutEnd(string name, string end) =>
        name.Length > end.Length && name.EndsWith(end, StringComparison.Ordinal) ? name.Substring(0, name.Length - end.Length) : name;

    /// <summary>The name of a route without what may be a secret in its path: segments that are no words, and what stands in the brackets of a constraint.</summary>
    /// <param name="name">Method and path.</param>
    /// <param name="shown">What is shown of the segments that have stood in other routes.</param>
    public static string NameToShow(string name, Dictionary<string, string> shown)
    {
        var end = name.IndexOf('?', Math.Max(0, name.IndexOf('/')));
        var segments = (end < 0 ? name : name.Substring(0, end)).Split('/');
        for (var i = 1; i < segments.Length; i++)
        {
            segments[i] = shown.GetOrAdd(segments[i], SegmentToShow);
        }

        return string.Join("/", segments) + (end < 0 ? "" : name.Substring(end));
    }

    private static string SegmentToShow(string segment)
    {
        var bracket = segment.IndexOf('(');
        return segment.Length == 0 ? segment
            : segment.IndexOf('{') < 0 ? PathText.PathOfUrl("/" + segment).Substring(1)
            : bracket < 0 ? segment
            : segment.Substring(0, bracket) + "}";
    }

    private static string? OfMember(CodeType type, string name, ProgramCode code, int hops)
    {
        foreach (var (member, owner) in code.Hierarchy.Members(type, name))
        {
            var value = member switch
            {
                FieldDeclarationSyntax field => field.Declaration.Variables.First(v => v.Identifier.ValueText == name).Initializer?.Value,
                PropertyDeclarationSyntax property => property.ExpressionBody?.Expression ?? property.Initializer?.Value,
                _ => null,
            };
            if (value is not null)
            {
                return TextOf(value, Frame.OfStatic(member, owner), code, hops - 1);
            }
        }

        return null;
    }
}
