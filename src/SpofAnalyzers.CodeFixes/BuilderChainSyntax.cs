namespace SpofAnalyzers.CodeFixes;

/// <summary>Navigates and rewrites fluent call chains on an <c>IHttpClientBuilder</c>.</summary>
internal static class BuilderChainSyntax
{
    private const string BuilderTypeName = "IHttpClientBuilder";

    /// <summary>Returns the invocation whose method name is the given node, or null if the node is not an invoked name.</summary>
    public static InvocationExpressionSyntax? GetInvocationForName(SyntaxNode name)
    {
        var method = name.Parent is MemberAccessExpressionSyntax access && access.Name == name ? access : name;
        return method.Parent is InvocationExpressionSyntax call && call.Expression == method ? call : null;
    }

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

    /// <summary>Returns the initial receiver of the chain and its calls up to <paramref name="last"/>, in source order.</summary>
    public static (ExpressionSyntax Head, List<InvocationExpressionSyntax> Links) SplitChain(InvocationExpressionSyntax last)
    {
        var calls = new List<InvocationExpressionSyntax>();
        ExpressionSyntax current = last;
        while (
            current is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax { Expression: var receiver } } call
        )
        {
            calls.Insert(0, call);
            current = receiver;
        }

        return (current, calls);
    }

    public static string GetMethodName(InvocationExpressionSyntax call) =>
        ((MemberAccessExpressionSyntax)call.Expression).Name.Identifier.ValueText;

    /// <summary>Rebuilds a chain of calls on a different receiver.</summary>
    public static ExpressionSyntax RebuildChain(ExpressionSyntax receiver, IEnumerable<InvocationExpressionSyntax> calls) =>
        calls.Aggregate(receiver, (chain, call) =>
            call.WithExpression(((MemberAccessExpressionSyntax)call.Expression).WithExpression(chain)).WithoutTrivia()
        );

    /// <summary>Returns true if the value of the expression is discarded, so that a fix may change its type.</summary>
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
