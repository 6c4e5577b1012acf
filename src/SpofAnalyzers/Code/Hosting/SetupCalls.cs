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

    private static MethodDeclarationSyntax? FindExtensionMethod(SyntaxNode node) =>
        node.FirstAncestorOrSelf<MethodDeclarationSyntax>() is { ParameterList.Parameters: [var first, ..] } method
        && first.Modifiers.Any(SyntaxKind.ThisKeyword)
            ? method
            : null;
}
