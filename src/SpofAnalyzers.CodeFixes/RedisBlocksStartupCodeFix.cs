using Microsoft.CodeAnalysis.Formatting;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2008 by disabling <c>abortConnect</c> in the literal, the options object or the configuration file.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(RedisBlocksStartupCodeFix))]
public sealed class RedisBlocksStartupCodeFix() : SpofCodeFix(RuleIds.RedisBlocksStartup)
{
    private const string Title = "Keep reconnecting until Redis is available (abortConnect=false)";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (ConnectionStringLiterals.FindLiteral(diagnostic, root) is { } literal && !IsSharedWithOtherCode(literal, root))
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, literal, () =>
                literal.WithStringValue(DisableAbortConnectInString(literal.Token.ValueText))
            );
        }
        else if (
            diagnostic.AdditionalLocations.FirstOrDefault() is { IsInSource: true } location
            && location.SourceTree == diagnostic.Location.SourceTree
            && root.FindNode(location.SourceSpan, getInnermostNodeForTie: true) is BaseObjectCreationExpressionSyntax creation
        )
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, creation, () => DisableAbortConnectInInitializer(creation));
        }
        else
        {
            var canFixSettingsFile = await ConnectionStringSettingsFix
                .TryRegisterAsync(context, diagnostic, value => (Title, DisableAbortConnectInString(value)))
                .ConfigureAwait(false);
            if (!canFixSettingsFile)
            {
                await RegisterCallbackFixAsync(context, diagnostic, root, node).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Returns true if the literal is the value of a variable that other code reads too.</summary>
    private static bool IsSharedWithOtherCode(LiteralExpressionSyntax literal, SyntaxNode root) =>
        literal.Parent?.Parent is VariableDeclaratorSyntax { Identifier.ValueText: var variable }
        && root.DescendantNodes().OfType<IdentifierNameSyntax>().Count(name => name.Identifier.ValueText == variable) > 1;

    private static string DisableAbortConnectInString(string configuration) =>
        ConnectionStringLiterals.RemoveOption(configuration, ',', "abortConnect").TrimEnd(',', ' ') + ",abortConnect=false";

    /// <summary>
    /// Registers a fix that sets the option in a callback, for a connection string that the deployment supplies. Registers nothing if
    /// the installed client library has no overload that takes such a callback.
    /// </summary>
    private static async Task RegisterCallbackFixAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (
            node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { ArgumentList.Arguments.Count: 1 } call
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
        )
        {
            return;
        }

        var name = CodeSnippets.FindUnusedName("options", model, call.SpanStart);
        var changed = call.AddArgumentListArguments(
            SyntaxFactory.Argument(CodeSnippets.ParseExpression($"{name} => {name}.AbortOnConnectFail = false"))
        );
        if (model.GetSpeculativeSymbolInfo(call.SpanStart, changed, SpeculativeBindingOption.BindAsExpression).Symbol is not null)
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, call, () => changed);
        }
    }

    private static BaseObjectCreationExpressionSyntax DisableAbortConnectInInitializer(
        BaseObjectCreationExpressionSyntax creation
    )
    {
        var setting = CodeSnippets.ParseExpression("AbortOnConnectFail = false");
        if (creation.Initializer is { } initializer)
        {
            // The whitespace before the closing brace is trivia of the last expression, and must move after the new one.
            var last = initializer.Expressions.LastOrDefault();
            var hasTrailingComma = last is not null && initializer.Expressions.SeparatorCount == initializer.Expressions.Count;
            var expressions =
                last is null || hasTrailingComma
                    ? initializer.Expressions.Add(setting)
                    : initializer
                        .Expressions.Replace(last, last.WithoutTrailingTrivia())
                        .Add(setting.WithTrailingTrivia(last.GetTrailingTrivia()));
            return creation
                .WithInitializer(initializer.WithExpressions(expressions))
                .WithAdditionalAnnotations(Formatter.Annotation);
        }

        var added = SyntaxFactory.InitializerExpression(
            SyntaxKind.ObjectInitializerExpression,
            SyntaxFactory.SingletonSeparatedList(setting)
        );
        return creation
            .WithoutTrailingTrivia()
            .WithInitializer(added)
            .WithTrailingTrivia(creation.GetTrailingTrivia())
            .WithAdditionalAnnotations(Formatter.Annotation);
    }
}
