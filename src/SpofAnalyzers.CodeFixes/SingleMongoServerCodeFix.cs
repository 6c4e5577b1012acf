using Microsoft.CodeAnalysis.Formatting;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2007 by removing the direct connection, so that the driver discovers the other replica set members.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(SingleMongoServerCodeFix))]
public sealed class SingleMongoServerCodeFix() : SpofCodeFix(RuleIds.SingleMongoServer)
{
    private const string Title = "Remove the direct connection";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (
            ConnectionStringLiterals.FindLiteral(diagnostic, root) is { } literal
            && RemoveDirectConnection(literal.Token.ValueText) is { } text
        )
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, literal, () => literal.WithStringValue(text));
        }
        else if (node is AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax initializer })
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, initializer, () =>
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
            RegisterFix(context, diagnostic, Title, () =>
                root.RemoveNode(removed, SyntaxRemoveOptions.KeepUnbalancedDirectives)!
            );
        }
        else
        {
            await ConnectionStringSettingsFix
                .TryRegisterAsync(context, diagnostic, value =>
                    RemoveDirectConnection(value) is { } fixedValue ? (Title, fixedValue) : null
                )
                .ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Returns the connection string without <c>directConnection=true</c>, or null if it does not have that option.
    /// </summary>
    private static string? RemoveDirectConnection(string text)
    {
        const string Option = "directConnection=true";
        var start = text.IndexOf(Option, StringComparison.OrdinalIgnoreCase);
        if (start <= 0 || text[start - 1] is not ('?' or '&'))
        {
            return null;
        }

        var end = start + Option.Length;
        if (end == text.Length)
        {
            return text.Substring(0, start - 1);
        }

        return text[end] == '&' ? text.Remove(start, Option.Length + 1) : null;
    }
}
