namespace SpofAnalyzers.CodeFixes;

/// <summary>Represents a range of statements in a block that can be moved into a lambda and safely run again.</summary>
/// <param name="StartIndex">The index of the first statement.</param>
/// <param name="Count">The number of statements.</param>
/// <param name="IsAsync">True if the statements contain an <c>await</c>.</param>
/// <param name="ReturnsValue">True if every path through the statements returns the result of the function.</param>
internal sealed record RetryableStatementRange(int StartIndex, int Count, bool IsAsync, bool ReturnsValue)
{
    /// <summary>
    /// Returns the range that starts at the statement. It extends to the end of the block if the statement's variables stay in
    /// scope. Returns null if the statements jump out of the block, use variables that a lambda cannot capture, or write to outer
    /// variables, which a retry would see modified.
    /// </summary>
    public static RetryableStatementRange? TryCreate(StatementSyntax first, BlockSyntax block, SemanticModel model)
    {
        var function = block.FirstAncestorOrSelf<SyntaxNode>(n =>
            n
                is MemberDeclarationSyntax
                    or LocalFunctionStatementSyntax
                    or AnonymousFunctionExpressionSyntax
                    or AccessorDeclarationSyntax
        );
        if (
            GetFunctionSignature(function) is not var (body, returnType, isAsyncFunction)
            || (function as MemberDeclarationSyntax)?.Parent is StructDeclarationSyntax
        )
        {
            return null;
        }

        var start = block.Statements.IndexOf(first);
        var containsReturn = GetNodesOutsideNestedFunctions(first).Any(n => n is ReturnStatementSyntax);
        var count = first is UsingStatementSyntax && !containsReturn ? 1 : block.Statements.Count - start;
        var last = block.Statements[start + count - 1];
        var nodes = block.Statements.Skip(start).Take(count).SelectMany(GetNodesOutsideNestedFunctions).ToList();
        if (
            nodes.Any(n =>
                n is YieldStatementSyntax or LabeledStatementSyntax or GotoStatementSyntax or LocalFunctionStatementSyntax
            )
            || model.AnalyzeControlFlow(first, last) is not { Succeeded: true } flow
            || !flow.ExitPoints.All(e => e is ReturnStatementSyntax)
            || model.AnalyzeDataFlow(first, last) is not { Succeeded: true } data
            || !WritesOnlyOwnVariables(data)
            || !CanCaptureAllVariables(data)
        )
        {
            return null;
        }

        var isAsync = nodes.Any(n =>
            n is AwaitExpressionSyntax
            || (n is LocalDeclarationStatementSyntax local && local.AwaitKeyword != default)
            || (n is UsingStatementSyntax use && use.AwaitKeyword != default)
            || (n is CommonForEachStatementSyntax each && each.AwaitKeyword != default)
        );
        var returned = nodes.OfType<ReturnStatementSyntax>().ToList();
        var returnsValue = returned.Any(r => r.Expression is not null);
        var hasCompatibleReturns = returnsValue
            ? !flow.EndPointIsReachable
                && GetResultType(returnType, isAsyncFunction, model) is { } result
                && returned.All(r => HasExactType(r.Expression!, result, model))
            : returned.Count == 0 || block == body;
        return hasCompatibleReturns && (isAsyncFunction || !isAsync) ? new(start, count, isAsync, returnsValue) : null;
    }

    private static (BlockSyntax? Body, TypeSyntax ReturnType, bool IsAsync)? GetFunctionSignature(SyntaxNode? function) =>
        function switch
        {
            MethodDeclarationSyntax method => (method.Body, method.ReturnType, method.Modifiers.Any(SyntaxKind.AsyncKeyword)),
            LocalFunctionStatementSyntax local => (local.Body, local.ReturnType, local.Modifiers.Any(SyntaxKind.AsyncKeyword)),
            _ => null,
        };

    /// <summary>Returns true if the statements do not write to any variable that is declared outside of them.</summary>
    private static bool WritesOnlyOwnVariables(DataFlowAnalysis data) =>
        !data.WrittenInside.Any(s =>
            !data.VariablesDeclared.Contains(s, SymbolEqualityComparer.Default) && s is not IParameterSymbol { IsThis: true }
        );

    private static bool CanCaptureAllVariables(DataFlowAnalysis data) =>
        data
            .ReadInside.Concat(data.VariablesDeclared)
            .All(s =>
                s switch
                {
                    IParameterSymbol parameter => parameter.IsThis
                        || (parameter.RefKind == RefKind.None && !parameter.Type.IsRefLikeType),
                    ILocalSymbol local => !local.IsRef && !local.Type.IsRefLikeType,
                    _ => true,
                }
            );

    private static ITypeSymbol? GetResultType(TypeSyntax type, bool isAsync, SemanticModel model) =>
        model.GetTypeInfo(type).Type switch
        {
            INamedTypeSymbol { TypeArguments: [var result] } when isAsync => result,
            { Name: "Task" or "ValueTask" } => null, // The task is not awaited, so it may outlive the transaction.
            var result => isAsync ? null : result,
        };

    /// <summary>
    /// Returns true if the expression has exactly the result type. A lambda infers its type from what it returns.
    /// </summary>
    private static bool HasExactType(ExpressionSyntax returned, ITypeSymbol result, SemanticModel model) =>
        SymbolEqualityComparer.Default.Equals(model.GetTypeInfo(returned).Type, result);

    private static IEnumerable<SyntaxNode> GetNodesOutsideNestedFunctions(SyntaxNode node) =>
        node.DescendantNodesAndSelf(n => n is not (AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax));
}
