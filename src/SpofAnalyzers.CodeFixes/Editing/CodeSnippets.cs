using Microsoft.CodeAnalysis.Formatting;
using Microsoft.CodeAnalysis.Simplification;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Parses generated code for fixes. Fully qualified names are simplified according to the document's imports.</summary>
internal static class CodeSnippets
{
    public static StatementSyntax ParseStatement(string text) => AddCleanupAnnotations(SyntaxFactory.ParseStatement(text));

    public static MemberDeclarationSyntax ParseMember(string text) =>
        AddCleanupAnnotations(SyntaxFactory.ParseMemberDeclaration(text)!);

    /// <summary>Returns the name, with a number appended if a symbol of that name is already in scope at the position.</summary>
    public static string FindUnusedName(string name, SemanticModel model, int position) =>
        NumberNames(name).First(candidate => model.LookupSymbols(position, name: candidate).IsEmpty);

    /// <summary>Returns a name for a local variable whose scope may contain other declarations of the code.</summary>
    public static string FindUnusedLocalName(string name, SyntaxNode code) =>
        NumberNames(name).First(candidate => code.DescendantTokens().All(token => token.ValueText != candidate));

    /// <summary>Returns the name, and then the name with the numbers from 2 on.</summary>
    public static IEnumerable<string> NumberNames(string name) =>
        Enumerable.Range(2, int.MaxValue - 2).Select(number => name + number).Prepend(name);

    /// <summary>Returns the name of a project without the characters that a C# or SQL string would have to escape.</summary>
    public static string GetApplicationName(Compilation project) =>
        string.Concat(project.AssemblyName!.Where(c => char.IsLetterOrDigit(c) || c is '.' or '-' or '_'));

    /// <summary>Returns the line ending that a file uses.</summary>
    public static SyntaxTrivia GetEndOfLine(SyntaxNode root) =>
        SyntaxFactory.EndOfLine(TextEdits.ConvertLineEndings("\n", root.SyntaxTree));

    private static T AddCleanupAnnotations<T>(T node)
        where T : SyntaxNode
    {
        var names = node.DescendantNodesAndSelf()
            .Where(n => n is MemberAccessExpressionSyntax or NameSyntax { Parent: not NameSyntax });
        var annotated = node.ReplaceNodes(names, (_, name) => name.WithAdditionalAnnotations(Simplifier.Annotation));
        return annotated.WithAdditionalAnnotations(Formatter.Annotation);
    }
}
