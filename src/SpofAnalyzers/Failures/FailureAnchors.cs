namespace SpofAnalyzers.Failures;

/// <summary>Finds the syntax at which one failed call can outlast an outage. The search binds nothing.</summary>
internal static class FailureAnchors
{
    /// <summary>Returns loops, <c>async void</c> functions, thread starts, members that hold tasks, setup of options, and handlers that only log.</summary>
    public static IEnumerable<SyntaxNode> Find(SyntaxTree tree, CancellationToken cancellationToken)
    {
        CodeAccessLog.Current?.AddSearch(tree, CodeSearchKind.FailureAnchor);
        return tree.GetRoot(cancellationToken).DescendantNodes().Where(IsAnchor);
    }

    private static bool IsAnchor(SyntaxNode node) =>
        node switch
        {
            StatementSyntax when ServiceLoops.MayBeServiceLoop(node) => true,
            CatchClauseSyntax handler => SwallowedWork.MayHideOnlyEffect(handler),
            MethodDeclarationSyntax method => IsAsyncVoid(method.Modifiers, method.ReturnType)
                || (method.Identifier.ValueText == "ExecuteAsync" && method.Modifiers.Any(SyntaxKind.OverrideKeyword))
                || (
                    method.Identifier.ValueText is "Configure" or "PostConfigure"
                    && method.Parent is TypeDeclarationSyntax { BaseList: not null }
                ),
            LocalFunctionStatementSyntax local => IsAsyncVoid(local.Modifiers, local.ReturnType),
            AnonymousFunctionExpressionSyntax lambda => MayBeAsyncVoid(lambda) || MayConfigureOptions(lambda),
            InvocationExpressionSyntax call => SyntaxNameIndex.GetSimpleName(call)
                is "QueueUserWorkItem"
                    or "UnsafeQueueUserWorkItem"
                    or "CreateTimer"
                    or "GetOrCreate",
            BaseObjectCreationExpressionSyntax { ArgumentList.Arguments.Count: > 0 } creation => MayStartThread(creation),
            VariableDeclaratorSyntax { Parent: VariableDeclarationSyntax { Parent: FieldDeclarationSyntax } field } =>
                MayHoldFailure(field.Type),
            PropertyDeclarationSyntax property => MayHoldFailure(property.Type),
            _ => false,
        };

    private static bool IsAsyncVoid(SyntaxTokenList modifiers, TypeSyntax result) =>
        modifiers.Any(SyntaxKind.AsyncKeyword) && result is PredefinedTypeSyntax;

    /// <summary>Most asynchronous lambdas are route handlers, which need not be bound.</summary>
    private static bool MayBeAsyncVoid(AnonymousFunctionExpressionSyntax lambda) =>
        lambda.AsyncKeyword != default && GetReceivingMethodName(lambda)?.StartsWith("Map", StringComparison.Ordinal) != true;

    private static bool MayConfigureOptions(AnonymousFunctionExpressionSyntax lambda) =>
        GetReceivingMethodName(lambda) is { } name
        && (name is "Configure" or "PostConfigure" || name.StartsWith("Add", StringComparison.Ordinal))
        && lambda.DescendantNodes().OfType<InvocationExpressionSyntax>().Any();

    private static string? GetReceivingMethodName(SyntaxNode lambda) =>
        lambda.Parent?.Parent?.Parent is InvocationExpressionSyntax call ? SyntaxNameIndex.GetSimpleName(call) : null;

    /// <summary>The type of <c>new(…)</c> in an assignment is not written.</summary>
    private static bool MayStartThread(BaseObjectCreationExpressionSyntax creation) =>
        SyntaxNameIndex.GetCreatedTypeSyntax(creation) is { } type
            ? SyntaxNameIndex.GetSimpleName(type) is "Timer" or "Thread"
            : creation.Parent is AssignmentExpressionSyntax
                && FileWordFilter.Get(creation.SyntaxTree, CancellationToken.None) is var words
                && (words.MayMention("Timer") || words.MayMention("Thread"));

    private static bool MayHoldFailure(TypeSyntax type) =>
        type.DescendantTokens().Any(token => token.ValueText is "Task" or "ValueTask" or "Lazy" or "AsyncLazy");
}
