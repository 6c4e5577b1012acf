using Microsoft.CodeAnalysis.Formatting;
using Microsoft.CodeAnalysis.Simplification;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Parses generated code for fixes. Fully qualified names are simplified according to the document's imports.</summary>
internal static class CodeSnippets
{
    public static ExpressionSyntax ParseExpression(string text) => AddCleanupAnnotations(SyntaxFactory.ParseExpression(text));

    public static StatementSyntax ParseStatement(string text) => AddCleanupAnnotations(SyntaxFactory.ParseStatement(text));

    public static MemberDeclarationSyntax ParseMember(string text) =>
        AddCleanupAnnotations(SyntaxFactory.ParseMemberDeclaration(text)!);

    /// <summary>Returns the name, with a number appended if a symbol of that name is already in scope at the position.</summary>
    public static string FindUnusedName(string name, SemanticModel model, int position)
    {
        var numberedNames = Enumerable.Range(2, int.MaxValue - 2).Select(number => name + number);
        return numberedNames.Prepend(name).First(candidate => model.LookupSymbols(position, name: candidate).IsEmpty);
    }

    private static T AddCleanupAnnotations<T>(T node)
        where T : SyntaxNode
    {
        var names = node.DescendantNodesAndSelf()
            .Where(n => n is MemberAccessExpressionSyntax or NameSyntax { Parent: not NameSyntax });
        var annotated = node.ReplaceNodes(names, (_, name) => name.WithAdditionalAnnotations(Simplifier.Annotation));
        return annotated.WithAdditionalAnnotations(Formatter.Annotation);
    }
}
