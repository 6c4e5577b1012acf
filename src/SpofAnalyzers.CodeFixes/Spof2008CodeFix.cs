using Microsoft.CodeAnalysis.Formatting;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2008 by disabling <c>abortConnect</c> in the literal, the options object or the configuration file.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof2008CodeFix))]
public sealed class Spof2008CodeFix() : SpofCodeFix("SPOF2008")
{
    private const string Title = "Keep reconnecting until Redis is available (abortConnect=false)";

    protected override async Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        if (TextLiteral.LiteralAtDiagnostic(diagnostic, root) is { } literal && !IsShared(literal, root))
        {
            OfferReplacement(context, diagnostic, Title, root, literal, () => literal.With(WithOption(literal.Token.ValueText)));
        }
        else if (
            diagnostic.AdditionalLocations.FirstOrDefault() is { IsInSource: true } place
            && place.SourceTree == diagnostic.Location.SourceTree
            && root.FindNode(place.SourceSpan, getInnermostNodeForTie: true) is BaseObjectCreationExpressionSyntax creation
        )
        {
            OfferReplacement(context, diagnostic, Title, root, creation, () => WithSetting(creation));
        }
        else if (
            !await SettingsEdit.TryOfferAsync(context, diagnostic, value => (Title, WithOption(value))).ConfigureAwait(false)
        )
        {
            await OfferCallbackAsync(context, diagnostic, root, node).ConfigureAwait(false);
        }
    }

    /// <summary>Returns true if the literal is the value of a variable that other code reads too.</summary>
    private static bool IsShared(LiteralExpressionSyntax literal, SyntaxNode root) =>
        literal.Parent?.Parent is VariableDeclaratorSyntax { Identifier.ValueText: var variable }
        && root.DescendantNodes().OfType<IdentifierNameSyntax>().Count(name => name.Identifier.ValueText == variable) > 1;

    private static string WithOption(string configuration) =>
        TextLiteral.Without(configuration, ',', "abortConnect").TrimEnd(',', ' ') + ",abortConnect=false";

    /// <summary>
    /// Registers a fix that sets the option in a callback, for a string that comes from the deployment. Needs the overload.
    /// </summary>
    private static async Task OfferCallbackAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        if (
            node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { ArgumentList.Arguments.Count: 1 } call
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
        )
        {
            return;
        }

        var name = Code.FindFreeName("options", model, call.SpanStart);
        var changed = call.AddArgumentListArguments(
            SyntaxFactory.Argument(Code.Expression($"{name} => {name}.AbortOnConnectFail = false"))
        );
        if (model.GetSpeculativeSymbolInfo(call.SpanStart, changed, SpeculativeBindingOption.BindAsExpression).Symbol is not null)
        {
            OfferReplacement(context, diagnostic, Title, root, call, () => changed);
        }
    }

    private static BaseObjectCreationExpressionSyntax WithSetting(BaseObjectCreationExpressionSyntax creation)
    {
        var setting = Code.Expression("AbortOnConnectFail = false");
        if (creation.Initializer is { } initializer)
        {
            // The whitespace before the closing brace is trivia of the last expression, and must move after the new one.
            var last = initializer.Expressions.LastOrDefault();
            var isTrailing = last is not null && initializer.Expressions.SeparatorCount == initializer.Expressions.Count;
            var expressions =
                last is null || isTrailing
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
