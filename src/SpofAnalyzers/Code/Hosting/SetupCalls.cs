namespace SpofAnalyzers.Code;

/// <summary>Decides whether a setup call counts, so that an unused helper does not hide a finding.</summary>
internal static class SetupCalls
{
    /// <summary>Returns false for a call in an extension method that no project of the program mentions.</summary>
    public static bool MayRun(SyntaxNode call, FactContext context, CancellationToken cancellationToken) =>
        !context.Sources.HasAllCallers
        || context.Options.IsServerLibrary
        || call.FirstAncestorOrSelf<MethodDeclarationSyntax>() is not { ParameterList.Parameters: [var first, ..] } method
        || !first.Modifiers.Any(SyntaxKind.ThisKeyword)
        || context
            .Sources.AllCompilations.SelectMany(compilation => compilation.SyntaxTrees)
            .Any(file => IdentifierSearch.FindIdentifiers(method.Identifier.ValueText, file, cancellationToken).Any());
}
