namespace SpofAnalyzers.Entries;

/// <summary>Tells which checks can make a health page answer with an error, by the options that the page is mapped with.</summary>
internal sealed class HealthFilter(InvocationExpressionSyntax page, ProgramCode code, EntryWork work)
{
    /// <summary>Null where the code does not show it.</summary>
    public bool? CanFailBy(InvocationExpressionSyntax check)
    {
        var options = page
            .ArgumentList.Arguments.Skip(1)
            .Select(a => Written(a.Expression))
            .LastOrDefault(a => a is not LiteralExpressionSyntax);
        var set = (options as BaseObjectCreationExpressionSyntax)
            ?.Initializer?.Expressions.OfType<AssignmentExpressionSyntax>()
            .ToLookup(a => a.Left.ToString(), a => a.Right);
        var status = check.ArgumentList.Arguments.Any(a =>
            a.Expression is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Degraded" }
        )
            ? "Degraded"
            : "Unhealthy";
        var answer = set
            ?["ResultStatusCodes"].SelectMany(codes => codes.DescendantNodes().OfType<AssignmentExpressionSyntax>())
            .FirstOrDefault(a => a.Left.ToString().Contains(status));
        var fails = answer is null
            ? status == "Unhealthy"
            : !answer.Right.ToString().Contains("200") && !answer.Right.ToString().EndsWith("OK", StringComparison.Ordinal);
        return !fails ? false
            : options is null ? true
            : set is null ? null
            : set["Predicate"].FirstOrDefault() is not { } predicate ? true
            : Written(predicate) is LambdaExpressionSyntax { ExpressionBody: { } condition } ? Holds(condition, check)
            : null;
    }

    private bool? Holds(ExpressionSyntax condition, InvocationExpressionSyntax check) =>
        condition switch
        {
            LiteralExpressionSyntax { Token.Value: bool constant } => constant,
            ParenthesizedExpressionSyntax { Expression: var inner } => Holds(inner, check),
            PrefixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalNotExpression, Operand: var inner } => !Holds(
                inner,
                check
            ),
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalAndExpression } and => Holds(and.Left, check)
                & Holds(and.Right, check),
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.LogicalOrExpression } or => Holds(or.Left, check)
                | Holds(or.Right, check),
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.EqualsExpression } same => Carries(check, same.Right),
            BinaryExpressionSyntax { RawKind: (int)SyntaxKind.NotEqualsExpression } other => !Carries(check, other.Right),
            InvocationExpressionSyntax { ArgumentList.Arguments: [var word, ..] } test
                when TreeNames.NameOf(test) is "Contains" or "Equals" => Carries(check, word.Expression),
            _ => null,
        };

    /// <summary>Whether a word is the name of a check or one of its tags.</summary>
    private bool? Carries(InvocationExpressionSyntax check, ExpressionSyntax word)
    {
        if (TextOf(word) is not { } text)
        {
            return null;
        }

        if (code.Models.ImplicitHealthChecks.TryGetValue(TreeNames.NameOf(check) ?? "", out var own))
        {
            return own.Tags.Contains(text);
        }

        var arguments = check.ArgumentList.Arguments;
        return arguments
                .SelectMany(a => Written(a.Expression).DescendantNodesAndSelf(n => n is not InvocationExpressionSyntax))
                .OfType<ExpressionSyntax>()
                .Any(e => TextOf(e) == text)
                ? true
            : arguments.Any(a =>
                a.NameColon?.Name.Identifier.ValueText == "tags"
                && Written(a.Expression) is NameSyntax or MemberAccessExpressionSyntax or InvocationExpressionSyntax
            )
                ? null
            : false;
    }

    private string? TextOf(ExpressionSyntax text) => RouteText.TextOf(text, work.FrameOf(text), code);

    private ExpressionSyntax Written(ExpressionSyntax value) =>
        value is IdentifierNameSyntax name ? code.Locals.ValueOf(name.Identifier.ValueText, name) ?? value : value;
}
