namespace SpofAnalyzers.CodeFixes;

/// <summary>Navigates fluent call chains on an <c>IHttpClientBuilder</c>.</summary>
internal static class BuilderChainSyntax
{
    private const string BuilderTypeName = "IHttpClientBuilder";

    /// <summary>Returns the expression that a chain of calls starts with.</summary>
    public static ExpressionSyntax GetFirstReceiver(ExpressionSyntax expression) =>
        expression is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access }
            ? GetFirstReceiver(access.Expression)
            : expression;

    /// <summary>Returns the next call in the chain, or null if the chain ends here.</summary>
    public static InvocationExpressionSyntax? GetNextCall(ExpressionSyntax call)
    {
        if (call.Parent is not MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax next } access)
        {
            return null;
        }

        return access.Expression == call && next.Expression == access ? next : null;
    }

    /// <summary>Returns the last consecutive call that returns a client builder, or null if the first call does not.</summary>
    public static InvocationExpressionSyntax? GetLastBuilderCall(
        InvocationExpressionSyntax call,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        InvocationExpressionSyntax? last = null;
        for (
            InvocationExpressionSyntax? current = call;
            current is not null && IsHttpClientBuilder(current, model, cancellationToken);
            current = GetNextCall(current)
        )
        {
            last = current;
        }

        return last;
    }

    public static bool IsHttpClientBuilder(
        ExpressionSyntax expression,
        SemanticModel model,
        CancellationToken cancellationToken
    ) => model.GetTypeInfo(expression, cancellationToken).Type is { Name: BuilderTypeName };

    /// <summary>Returns true if the value of the expression is discarded.</summary>
    public static bool IsResultDiscarded(ExpressionSyntax expression, SemanticModel model, CancellationToken cancellationToken) =>
        expression.Parent switch
        {
            ExpressionStatementSyntax => true,
            LambdaExpressionSyntax lambda => model.GetSymbolInfo(lambda, cancellationToken).Symbol
                is IMethodSymbol { ReturnsVoid: true },
            ArrowExpressionClauseSyntax
            {
                Parent: MethodDeclarationSyntax
                {
                    ReturnType: PredefinedTypeSyntax { Keyword.RawKind: (int)SyntaxKind.VoidKeyword }
                }
            } => true,
            _ => false,
        };
}
