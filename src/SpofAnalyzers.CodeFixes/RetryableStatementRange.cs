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
        var function = block.FirstAncestorOrSelf<SyntaxNode>(IsFunctionOrMember);
        if (GetFunctionSignature(function) is not var (body, returnType, isAsyncFunction))
        {
            return null;
        }

        // A lambda in a struct cannot capture 'this'.
        if (function is MemberDeclarationSyntax { Parent: StructDeclarationSyntax })
        {
            return null;
        }

        var start = block.Statements.IndexOf(first);
        var containsReturn = GetNodesOutsideNestedFunctions(first).Any(n => n is ReturnStatementSyntax);
        var count = first is UsingStatementSyntax && !containsReturn ? 1 : block.Statements.Count - start;
        var last = block.Statements[start + count - 1];
        var nodes = block.Statements.Skip(start).Take(count).SelectMany(GetNodesOutsideNestedFunctions).ToList();
        var hasUnmovableStatement = nodes.Any(n =>
            n is YieldStatementSyntax or LabeledStatementSyntax or GotoStatementSyntax or LocalFunctionStatementSyntax
        );
        if (hasUnmovableStatement)
        {
            return null;
        }

        if (
            model.AnalyzeControlFlow(first, last) is not { Succeeded: true } flow
            || !flow.ExitPoints.All(e => e is ReturnStatementSyntax)
        )
        {
            return null;
        }

        if (model.AnalyzeDataFlow(first, last) is not { Succeeded: true } data)
        {
            return null;
        }

        if (!WritesOnlyOwnVariables(data) || !CanCaptureAllVariables(data))
        {
            return null;
        }

        var isAsync = nodes.Any(IsAwait);
        var returnStatements = nodes.OfType<ReturnStatementSyntax>().ToList();
        var returnsValue = returnStatements.Any(r => r.Expression is not null);
        if (!HasCompatibleReturns() || (isAsync && !isAsyncFunction))
        {
            return null;
        }

        return new(start, count, isAsync, returnsValue);

        bool HasCompatibleReturns()
        {
            if (!returnsValue)
            {
                return returnStatements.Count == 0 || block == body;
            }

            if (flow.EndPointIsReachable || GetResultType(returnType, isAsyncFunction, model) is not { } result)
            {
                return false;
            }

            return returnStatements.All(r => HasExactType(r.Expression!, result, model));
        }
    }

    private static bool IsFunctionOrMember(SyntaxNode node) =>
        node
            is MemberDeclarationSyntax
                or LocalFunctionStatementSyntax
                or AnonymousFunctionExpressionSyntax
                or AccessorDeclarationSyntax;

    private static bool IsAwait(SyntaxNode node) =>
        node switch
        {
            AwaitExpressionSyntax => true,
            LocalDeclarationStatementSyntax local => local.AwaitKeyword != default,
            UsingStatementSyntax usingStatement => usingStatement.AwaitKeyword != default,
            CommonForEachStatementSyntax loop => loop.AwaitKeyword != default,
            _ => false,
        };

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
        data.ReadInside.Concat(data.VariablesDeclared).All(CanCapture);

    private static bool CanCapture(ISymbol variable) =>
        variable switch
        {
            IParameterSymbol parameter => parameter.IsThis
                || (parameter.RefKind == RefKind.None && !parameter.Type.IsRefLikeType),
            ILocalSymbol local => !local.IsRef && !local.Type.IsRefLikeType,
            _ => true,
        };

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
