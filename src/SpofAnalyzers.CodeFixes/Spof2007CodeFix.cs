using Microsoft.CodeAnalysis.Formatting;

namespace SpofAnalyzers.CodeFixes;

/// <summary>SPOF2007: removes the direct connection, so that the driver looks for the other members of the replica set.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof2007CodeFix))]
public sealed class Spof2007CodeFix() : SpofCodeFix("SPOF2007")
{
    private const string Title = "Remove the direct connection";

    protected override async Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        if (TextLiteral.LiteralAtDiagnostic(diagnostic, root) is { } literal && Without(literal.Token.ValueText) is { } text)
        {
            OfferReplacement(context, diagnostic, Title, root, literal, () => literal.With(text));
        }
        else if (node is AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax initializer })
        {
            OfferReplacement(context, diagnostic, Title, root, initializer, () =>
                initializer.RemoveNode(node, SyntaxRemoveOptions.KeepNoTrivia)!.WithAdditionalAnnotations(Formatter.Annotation)
            );
        }
        else if (
            node is AssignmentExpressionSyntax
            {
                Parent: ExpressionStatementSyntax { Parent: BlockSyntax or GlobalStatementSyntax } statement
            }
        )
        {
            SyntaxNode removed = statement.Parent is GlobalStatementSyntax global ? global : statement;
            Offer(context, diagnostic, Title, () => root.RemoveNode(removed, SyntaxRemoveOptions.KeepUnbalancedDirectives)!);
        }
        else
        {
            await SettingsEdit
                .TryOfferAsync(context, diagnostic, value => Without(value) is { } fixedValue ? (Title, fixedValue) : null)
                .ConfigureAwait(false);
        }
    }

    /// <summary>The connection string without the option; null when it has none.</summary>
    private static string? Without(string text)
    {
        const string Option = "directConnection=true";
        var at = text.IndexOf(Option, StringComparison.OrdinalIgnoreCase);
        if (at <= 0 || text[at - 1] is not ('?' or '&'))
        {
            return null;
        }

        var end = at + Option.Length;
        return end < text.Length && text[end] == '&' ? text.Remove(at, Option.Length + 1)
            : end == text.Length ? text.Substring(0, at - 1)
            : null;
    }
}
