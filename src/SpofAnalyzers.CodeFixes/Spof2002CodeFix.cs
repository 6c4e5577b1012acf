using Microsoft.CodeAnalysis.Formatting;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF2002 by removing the conflicting setting, respelling a keyword, or targeting the primary host.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof2002CodeFix))]
public sealed class Spof2002CodeFix() : SpofCodeFix("SPOF2002")
{
    protected override async Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        if (Value(diagnostic, "removeSetting") is { } setting)
        {
            if (
                node is BaseObjectCreationExpressionSyntax { Initializer: { } initializer }
                && initializer.Expressions.FirstOrDefault(e =>
                    e is AssignmentExpressionSyntax { Left: IdentifierNameSyntax name } && name.Identifier.ValueText == setting
                )
                    is { } losing
            )
            {
                OfferReplacement(context, diagnostic, $"Remove '{setting}'", root, initializer, () =>
                    initializer
                        .RemoveNode(losing, SyntaxRemoveOptions.KeepNoTrivia)!
                        .WithAdditionalAnnotations(Formatter.Annotation)
                );
            }
        }
        else if (
            TextLiteral.LiteralAtDiagnostic(diagnostic, root) is { } literal
            && Change(diagnostic, literal.Token.ValueText) is var (title, text)
        )
        {
            OfferReplacement(context, diagnostic, title, root, literal, () => literal.With(text));
        }
        else
        {
            await SettingsEdit.TryOfferAsync(context, diagnostic, value => Change(diagnostic, value)).ConfigureAwait(false);
        }
    }

    private static (string Title, string Text)? Change(Diagnostic diagnostic, string text)
    {
        if (Value(diagnostic, "removeKeyword") is { } losing)
        {
            return ($"Remove '{losing}'", TextLiteral.Without(text, ';', losing));
        }

        if (Value(diagnostic, "appendText") is { } more)
        {
            return ($"Add '{more.TrimStart(';')}'", text.TrimEnd(';', ' ') + more);
        }

        if (Value(diagnostic, "respellKeyword") is { } respelled && respelled.IndexOf('=') is var equals and > 0)
        {
            var old = respelled.Substring(0, equals);
            var known = respelled.Substring(equals + 1);
            var pieces = TextLiteral
                .Pieces(text, ';')
                .Select(p => TextLiteral.Names(p, old) ? known + p.Substring(p.IndexOf('=')) : p);
            return ($"Replace the keyword with '{known}'", string.Join(";", pieces));
        }

        return null;
    }

    private static string? Value(Diagnostic diagnostic, string property) =>
        diagnostic.Properties.TryGetValue(property, out var value) ? value : null;
}
