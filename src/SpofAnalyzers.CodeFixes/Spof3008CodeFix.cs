namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF3008 by disabling the standard handler's retries for unsafe HTTP methods.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof3008CodeFix))]
public sealed class Spof3008CodeFix() : SpofCodeFix("SPOF3008")
{
    private const string Title = "Do not retry unsafe methods";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (
            node is not IdentifierNameSyntax { Identifier.ValueText: "AddStandardResilienceHandler" }
            || BuilderChainSyntax.GetInvocationForName(node) is not { ArgumentList.Arguments: var arguments } handler
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
        )
        {
            return;
        }

        // If the call already has an options lambda, add a statement to it.
        var changed = arguments switch
        {
            [] => root.ReplaceNode(
                handler,
                handler.WithArgumentList(
                    ResilienceHandlerGenerator
                        .CreateStandardHandlerArguments(isReadOnlyClient: false)
                        .WithTriviaFrom(handler.ArgumentList)
                )
            ),
            [{ Expression: SimpleLambdaExpressionSyntax lambda }] => AddDisableRetriesStatement(root, lambda),
            _ => null,
        };
        if (changed is not null)
        {
            var rootWithUsing = ResilienceHandlerGenerator.AddResilienceUsing(changed, model, handler.SpanStart);
            RegisterFix(context, diagnostic, Title, () => rootWithUsing);
        }
    }

    private static SyntaxNode? AddDisableRetriesStatement(SyntaxNode root, SimpleLambdaExpressionSyntax lambda)
    {
        var added = SyntaxFactory.ParseStatement($"{lambda.Parameter.Identifier.ValueText}.Retry.DisableForUnsafeHttpMethods();");
        if (lambda.ExpressionBody is { } expression)
        {
            return StatementExpander.ReplaceWithStatements(
                root,
                expression,
                [SyntaxFactory.ExpressionStatement(expression.WithoutTrivia()), added]
            );
        }

        if (lambda.Block is not { } block)
        {
            return null;
        }

        var formatted = added
            .WithTrailingTrivia(StatementExpander.GetEndOfLine(root))
            .WithAdditionalAnnotations(Microsoft.CodeAnalysis.Formatting.Formatter.Annotation);
        return root.ReplaceNode(block, block.AddStatements(formatted));
    }
}
