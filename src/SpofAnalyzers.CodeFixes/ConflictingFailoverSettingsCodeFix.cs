using Microsoft.CodeAnalysis.Formatting;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF2002 by removing the conflicting setting, respelling a keyword, or targeting the primary host.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ConflictingFailoverSettingsCodeFix))]
public sealed class ConflictingFailoverSettingsCodeFix() : SpofCodeFix(RuleIds.ConflictingFailoverSettings)
{
    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (GetDiagnosticProperty(diagnostic, "removeSetting") is { } setting)
        {
            if (
                node is BaseObjectCreationExpressionSyntax { Initializer: { } initializer }
                && FindAssignment(initializer, setting) is { } conflictingAssignment
            )
            {
                RegisterNodeReplacement(context, diagnostic, $"Remove '{setting}'", root, initializer, () =>
                    initializer
                        .RemoveNode(conflictingAssignment, SyntaxRemoveOptions.KeepNoTrivia)!
                        .WithAdditionalAnnotations(Formatter.Annotation)
                );
            }
        }
        else if (
            ConnectionStringLiterals.FindLiteral(diagnostic, root) is { } literal
            && FixConnectionString(diagnostic, literal.Token.ValueText) is var (title, text)
        )
        {
            RegisterNodeReplacement(context, diagnostic, title, root, literal, () => literal.WithStringValue(text));
        }
        else
        {
            await ConnectionStringSettingsFix
                .TryRegisterAsync(context, diagnostic, value => FixConnectionString(diagnostic, value))
                .ConfigureAwait(false);
        }
    }

    private static ExpressionSyntax? FindAssignment(InitializerExpressionSyntax initializer, string propertyName) =>
        initializer.Expressions.FirstOrDefault(e =>
            e is AssignmentExpressionSyntax { Left: IdentifierNameSyntax name } && name.Identifier.ValueText == propertyName
        );

    private static (string Title, string Text)? FixConnectionString(Diagnostic diagnostic, string text)
    {
        if (GetDiagnosticProperty(diagnostic, "removeKeyword") is { } conflictingKeyword)
        {
            return ($"Remove '{conflictingKeyword}'", ConnectionStringLiterals.RemoveOption(text, ';', conflictingKeyword));
        }

        if (GetDiagnosticProperty(diagnostic, "appendText") is { } textToAppend)
        {
            return ($"Add '{textToAppend.TrimStart(';')}'", text.TrimEnd(';', ' ') + textToAppend);
        }

        if (GetDiagnosticProperty(diagnostic, "respellKeyword") is { } respelled && respelled.IndexOf('=') is var equals and > 0)
        {
            var oldSpelling = respelled.Substring(0, equals);
            var newSpelling = respelled.Substring(equals + 1);
            var pieces = ConnectionStringLiterals
                .SplitOutsideQuotes(text, ';')
                .Select(p =>
                    ConnectionStringLiterals.IsEntryForOption(p, oldSpelling) ? newSpelling + p.Substring(p.IndexOf('=')) : p
                );
            return ($"Replace the keyword with '{newSpelling}'", string.Join(";", pieces));
        }

        return null;
    }

    private static string? GetDiagnosticProperty(Diagnostic diagnostic, string property) =>
        diagnostic.Properties.TryGetValue(property, out var value) ? value : null;
}
