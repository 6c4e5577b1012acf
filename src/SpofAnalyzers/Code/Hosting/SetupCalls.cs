namespace SpofAnalyzers.Code;

/// <summary>Decides whether a setup call counts, so that an unused helper does not hide a finding.</summary>
internal static class SetupCalls
{
    /// <summary>Returns false for a call in development code, or in an extension method that only unused ones mention.</summary>
    public static bool MayRun(SyntaxNode call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            SourceOperations.Get(context).GetOperation(call, cancellationToken) is { } operation
            && DevelopmentOnlyCode.IsDevelopmentOnly(operation)
        )
        {
            return false;
        }

        if (!context.Sources.HasAllCallers || context.Options.IsServerLibrary)
        {
            return true;
        }

        return new FlowSearch<SyntaxNode>([call], FindCallers).Any(node => FindExtensionMethod(node) is null) != false;

        IEnumerable<SyntaxNode> FindCallers(SyntaxNode node) =>
            FindExtensionMethod(node) is { } method
                ? CallSearch.FindMentions(method.Identifier.ValueText, context, cancellationToken)
                : [];
    }

    /// <summary>Returns true if the methods that reach both calls, also through other methods, do so in this order.</summary>
    public static bool RunsAfter(SyntaxNode call, SyntaxNode earlier, FactContext context, CancellationToken cancellationToken)
    {
        var callSearch = new FlowSearch<SyntaxNode>([call], FindCallers);
        var earlierSearch = new FlowSearch<SyntaxNode>([earlier], FindCallers);
        var callSites = callSearch.GetNodes().ToList();
        var earlierSites = earlierSearch.GetNodes().ToList();

        // A caller beyond the limit may have the opposite order.
        return !callSearch.IsCutShort
            && !earlierSearch.IsCutShort
            && MayFollow(callSites, earlierSites)
            && !MayFollow(earlierSites, callSites);

        static bool MayFollow(List<SyntaxNode> later, List<SyntaxNode> others) =>
            later.Exists(second => others.Exists(first => Follows(second, first)));

        IEnumerable<SyntaxNode> FindCallers(SyntaxNode node) =>
            GetMethodOrFile(node) is MethodDeclarationSyntax declaration
            && context.GetSemanticModel(node.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken) is { } method
                ? MemberUses.Get(context).Find(method, cancellationToken).Select(use => use.Syntax)
                : [];
    }

    private static bool Follows(SyntaxNode second, SyntaxNode first) =>
        GetMethodOrFile(second) == GetMethodOrFile(first) && second.Span.End > first.Span.End;

    private static SyntaxNode? GetMethodOrFile(SyntaxNode node) =>
        node.FirstAncestorOrSelf<SyntaxNode>(outer =>
            outer
                is BaseMethodDeclarationSyntax
                    or LocalFunctionStatementSyntax
                    or CompilationUnitSyntax
                    or AnonymousFunctionExpressionSyntax { Parent: not ArgumentSyntax }
        );

    private static MethodDeclarationSyntax? FindExtensionMethod(SyntaxNode node) =>
        node.FirstAncestorOrSelf<MethodDeclarationSyntax>() is { ParameterList.Parameters: [var first, ..] } method
        && first.Modifiers.Any(SyntaxKind.ThisKeyword)
            ? method
            : null;
}
