namespace SpofAnalyzers.Entries;

/// <summary>What chooses the requests for a branch of the pipeline: <c>context => context.Request.Path.StartsWithSegments("/api")</c>.</summary>
/// <param name="predicate">The function.</param>
/// <param name="frame">The code that it stands in.</param>
/// <param name="code">The program.</param>
internal sealed class BranchPredicate(ExpressionSyntax predicate, Frame frame, ProgramCode code)
{
    /// <summary>Stands behind a path to which nothing is added.</summary>
    private const string End = "/?";

    private readonly ExpressionSyntax? _answer =
        predicate is AnonymousFunctionExpressionSyntax && ExpressionTypes.AnswersOf(predicate).ToArray() is [var only]
            ? only
            : null;

    /// <summary>The segments that all its paths begin with; null where it says something else.</summary>
    public string? Prefix =>
        _answer is InvocationExpressionSyntax call && TreeNames.NameOf(call) == "StartsWithSegments"
            ? TextAskedOfPath(call)
            : null;

    /// <summary>True where it takes all requests of an entry, false where it takes none; else null.</summary>
    public bool? Takes(Entry entry)
    {
        if (
            _answer is null
            || entry.Form is not (EntryForm.Route or EntryForm.Health)
            || entry.Name.Split([' '], 2) is not [var verb, var template]
        )
        {
            return null;
        }

        // What takes any method may take longer paths, too.
        var open = entry.IsPathGuessed ? 0 : template.IndexOf('{');
        var path = open >= 0 ? template.Substring(0, open) : template.Split('?')[0].TrimEnd('/') + (verb == "ANY" ? "/" : End);
        return Condition.Holds(_answer, part => part switch
            {
                BinaryExpressionSyntax { RawKind: (int)SyntaxKind.EqualsExpression } test => AreEqual(test),
                BinaryExpressionSyntax { RawKind: (int)SyntaxKind.NotEqualsExpression } test => !AreEqual(test),
                InvocationExpressionSyntax call when TextAskedOfPath(call) is { } text => TreeNames.NameOf(call) switch
                {
                    "StartsWithSegments" => BeginsWith(text.TrimEnd('/') + "/"),
                    "StartsWith" => BeginsWith(text),
                    "Equals" => BeginsWith(text.TrimEnd('/') + End),
                    _ => null,
                },
                InvocationExpressionSyntax
                {
                    Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: ['I', 's', ..] test },
                    ArgumentList.Arguments: [var asked]
                } when IsOfRequest(asked.Expression, "Method") => IsVerb(test.Substring("Is".Length)),
                _ => null,
            });

        bool? AreEqual(BinaryExpressionSyntax test) =>
            IsOfRequest(test.Left, "Path") && TextOf(test.Right) is { } text ? BeginsWith(text.TrimEnd('/') + End)
            : IsOfRequest(test.Left, "Method")
                ? IsVerb(
                    test.Right
                        is MemberAccessExpressionSyntax
                        {
                            Expression: IdentifierNameSyntax { Identifier.ValueText: "HttpMethods" },
                            Name: var name
                        }
                        ? name.Identifier.ValueText
                        : TextOf(test.Right)
                )
            : null;

        bool? IsVerb(string? wanted) =>
            wanted is null || verb == "ANY" ? null : verb.Equals(wanted, StringComparison.OrdinalIgnoreCase);

        bool? BeginsWith(string text) =>
            path.StartsWith(text, StringComparison.OrdinalIgnoreCase) ? true
            : text.StartsWith(path, StringComparison.OrdinalIgnoreCase) ? null
            : false;
    }

    private string? TextAskedOfPath(InvocationExpressionSyntax call) =>
        call is { Expression: MemberAccessExpressionSyntax { Expression: var asked }, ArgumentList.Arguments: [var text, ..] }
        && IsOfRequest(asked, "Path")
            ? TextOf(text.Expression)
            : null;

    private string? TextOf(ExpressionSyntax written) =>
        RouteText.TextOf(
            written is ObjectCreationExpressionSyntax { ArgumentList.Arguments: [var inner] } ? inner.Expression : written,
            frame,
            code
        )
            is { } text
        && !text.Contains("{")
            ? text
            : null;

    /// <summary>True for that property of the request, as it is or as text.</summary>
    private static bool IsOfRequest(ExpressionSyntax value, string property) =>
        value switch
        {
            PostfixUnaryExpressionSyntax { Operand: var inner } => IsOfRequest(inner, property),
            InvocationExpressionSyntax { Expression: var inner, ArgumentList.Arguments: [] } => IsOfRequest(inner, property),
            MemberAccessExpressionSyntax
            {
                Name.Identifier.ValueText: "Value" or "ToString" or "ToLower" or "ToLowerInvariant",
                Expression: var inner
            } => IsOfRequest(inner, property),
            MemberAccessExpressionSyntax
            {
                Name: var name,
                Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Request" }
            } => name.Identifier.ValueText == property,
            _ => false,
        };
}
