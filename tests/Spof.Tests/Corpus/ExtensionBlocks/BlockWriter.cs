using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Corpus.ExtensionBlocks;

/// <summary>Rewrites the extension methods of a program as members of extension blocks, preserving line numbers.</summary>
internal static class BlockWriter
{
    public static string Rewrite(string program)
    {
        var text = SourceText.From(program);
        var root = CSharpSyntaxTree.ParseText(text, new CSharpParseOptions(LanguageVersion.Latest)).GetRoot();
        return text.WithChanges(root.DescendantNodes().OfType<MethodDeclarationSyntax>().SelectMany(GetChanges)).ToString();
    }

    private static IEnumerable<TextChange> GetChanges(MethodDeclarationSyntax method)
    {
        var parameters = method.ParameterList.Parameters;
        if (
            parameters.Count == 0
            || parameters[0] is not { Type: { } extended } self
            || !self.Modifiers.Any(SyntaxKind.ThisKeyword)
        )
        {
            return [];
        }

        // Type parameters move to the block if the extended type uses them.
        var names = extended
            .DescendantNodesAndSelf()
            .OfType<IdentifierNameSyntax>()
            .Select(n => n.Identifier.ValueText)
            .ToHashSet();
        var isGeneric = method.TypeParameterList?.Parameters.Any(t => names.Contains(t.Identifier.ValueText)) == true;
        var constraints = isGeneric ? string.Concat(method.ConstraintClauses.Select(c => " " + c.ToString())) : "";
        var isStatic = method.Modifiers.First(m => m.IsKind(SyntaxKind.StaticKeyword));
        return
        [
            new(
                new(method.SpanStart, 0),
                $"extension{(isGeneric ? method.TypeParameterList!.ToString() : "")}({extended} {self.Identifier}){constraints} {{ "
            ),
            new(TextSpan.FromBounds(isStatic.SpanStart, isStatic.FullSpan.End), ""),
            .. isGeneric ? [new(method.TypeParameterList!.Span, "")] : Array.Empty<TextChange>(),
            new(TextSpan.FromBounds(self.SpanStart, parameters.Count > 1 ? parameters[1].SpanStart : self.Span.End), ""),
            .. isGeneric ? method.ConstraintClauses.Select(c => new TextChange(c.Span, "")) : [],
            new(new(method.Span.End, 0), " }"),
        ];
    }
}
