using Microsoft.CodeAnalysis.Formatting;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Adds the using directives that generated code needs.</summary>
internal static class UsingDirectiveEditor
{
    /// <summary>Adds a using directive in alphabetical order, unless the namespace is already imported.</summary>
    /// <param name="root">The changed root.</param>
    /// <param name="model">The semantic model of the document before the change.</param>
    /// <param name="position">The position of the generated code in the unchanged document.</param>
    /// <param name="namespaceName">The namespace to import.</param>
    /// <param name="knownTypeName">The name of a type in that namespace. If it resolves, the namespace is already imported.</param>
    public static SyntaxNode AddUsingIfMissing(
        SyntaxNode root,
        SemanticModel model,
        int position,
        string namespaceName,
        string knownTypeName
    )
    {
        if (root is not CompilationUnitSyntax unit || !model.LookupNamespacesAndTypes(position, name: knownTypeName).IsEmpty)
        {
            return root;
        }

        var import = SyntaxFactory
            .UsingDirective(SyntaxFactory.ParseName(namespaceName))
            .NormalizeWhitespace()
            .WithTrailingTrivia(CodeSnippets.GetEndOfLine(root))
            .WithAdditionalAnnotations(Formatter.Annotation);
        var precedingUsing = unit.Usings.LastOrDefault(u =>
            u.Alias is null
            && u.StaticKeyword.IsKind(SyntaxKind.None)
            && string.CompareOrdinal(u.Name?.ToString(), namespaceName) < 0
        );
        if (precedingUsing is not null)
        {
            return unit.InsertNodesAfter(precedingUsing, [import]);
        }

        if (unit.Usings.Count > 0)
        {
            var first = unit.Usings[0];
            return unit.ReplaceNode(first, [import.WithLeadingTrivia(first.GetLeadingTrivia()), first.WithoutLeadingTrivia()]);
        }

        var start = unit.GetFirstToken();
        return unit.ReplaceToken(start, start.WithLeadingTrivia()).AddUsings(import.WithLeadingTrivia(start.LeadingTrivia));
    }
}
