using Microsoft.CodeAnalysis.CodeActions;
using Spof.Shared;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF3001 by adding the standard resilience handler at the end of the registration. A second action also
/// adds a fallback strategy that the user must complete.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(UnprotectedClientCodeFix))]
public sealed class UnprotectedClientCodeFix() : SpofCodeFix(RuleIds.UnprotectedClient)
{
    private const string Title = "Add the standard resilience handler";
    private const string MissingPackageTitle =
        "Install package " + ResilienceHandlerGenerator.PackageName + " to add the standard resilience handler";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (
            diagnostic.Properties.Contains(FindingKeys.DependencyKind, "grpc")
            || diagnostic.Properties.Contains("hasLongTimeout", "true")
            || diagnostic.Properties.Contains("hasPipeline", "true")
        )
        {
            return;
        }

        if (diagnostic.Properties.TryGetValue("unregisteredName", out var clientName) && clientName is not null)
        {
            await RegisterNewRegistrationAsync(context, diagnostic, clientName).ConfigureAwait(false);
            return;
        }

        if (BuilderChainSyntax.GetInvocationForName(node) is not { } registration)
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (
            model is null
            || BuilderChainSyntax.GetLastBuilderCall(registration, model, context.CancellationToken) is not { } chain
        )
        {
            return;
        }

        var isReadOnlyClient = diagnostic.Properties.TryGetValue(FindingKeys.OnlyReads, out var readsOnly) && readsOnly == "true";
        if (AddResilienceHandler(root, chain, isReadOnlyClient, model, context.CancellationToken) is not { } changed)
        {
            return;
        }

        if (!ResilienceHandlerGenerator.IsPackageReferenced(model.Compilation))
        {
            // The fix would not compile without the package, so offer an action that changes nothing and names the package.
            RegisterFix(context, diagnostic, MissingPackageTitle, () => root, supportsFixAll: false);
            return;
        }

        var title = isReadOnlyClient ? Title : Title + " (no retries for unsafe methods)";
        var rootWithHandler = isReadOnlyClient
            ? changed
            : ResilienceHandlerGenerator.AddResilienceUsing(changed, model, chain.SpanStart);
        RegisterFix(context, diagnostic, title, () => rootWithHandler);

        var withFallback = FallbackHandlerGenerator.AddFallbackHandler(
            root,
            registration,
            b => ResilienceHandlerGenerator.AddStandardHandler(b, isReadOnlyClient),
            model,
            context.CancellationToken
        );
        if (diagnostic.Id == RuleIds.UnprotectedClient && withFallback is not null)
        {
            var rootWithFallback = isReadOnlyClient
                ? withFallback
                : ResilienceHandlerGenerator.AddResilienceUsing(withFallback, model, chain.SpanStart);
            RegisterFix(
                context,
                diagnostic,
                Title + " and a fallback to complete",
                () => rootWithFallback,
                supportsFixAll: false
            );
        }
    }

    /// <summary>Offers to register a client after the <c>AddHttpClient()</c> statement that registers the factory.</summary>
    private static async Task RegisterNewRegistrationAsync(CodeFixContext context, Diagnostic diagnostic, string clientName)
    {
        var projects = await HostProjects
            .FindApplicationAsync(context.Document.Project, context.CancellationToken)
            .ConfigureAwait(false);
        foreach (var document in projects.SelectMany(project => project.Documents))
        {
            var root = await document.GetSyntaxRootAsync(context.CancellationToken).ConfigureAwait(false);
            if (root?.DescendantNodes().OfType<ExpressionStatementSyntax>().FirstOrDefault(RegistersFactory) is not { } statement)
            {
                continue;
            }

            var model = await document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
            if (model is null || !ResilienceHandlerGenerator.IsPackageReferenced(model.Compilation))
            {
                var unchanged = await context.Document.GetSyntaxRootAsync(context.CancellationToken).ConfigureAwait(false);
                RegisterFix(context, diagnostic, MissingPackageTitle, () => unchanged!, supportsFixAll: false);
                return;
            }

            // Other code may request the same client, so its requests are not known to be safe to repeat.
            var name = SyntaxFactory.Argument(
                SyntaxFactory.LiteralExpression(SyntaxKind.StringLiteralExpression, SyntaxFactory.Literal(clientName))
            );
            var registration = ((InvocationExpressionSyntax)statement.Expression).AddArgumentListArguments(name);
            var added = SyntaxFactory.ExpressionStatement(
                ResilienceHandlerGenerator.AddStandardHandler(registration, isReadOnlyClient: false)
            );
            var changed = ResilienceHandlerGenerator.AddResilienceUsing(
                InsertStatementAfter(root, statement, added)!,
                model,
                statement.SpanStart
            );
            var action = CodeAction.Create(
                "Register the client with the standard resilience handler",
                cancellationToken => LineEndings.ReplaceRootAsync(document, changed, cancellationToken),
                SpofFixAllProvider.RepeatableEquivalenceKey
            );
            context.RegisterCodeFix(action, diagnostic);
            return;
        }
    }

    private static bool RegistersFactory(ExpressionStatementSyntax statement) =>
        statement
            is {
                Parent: BlockSyntax or GlobalStatementSyntax,
                Expression: InvocationExpressionSyntax { ArgumentList.Arguments.Count: 0 } call
            }
        && call.Expression
            is MemberAccessExpressionSyntax
            {
                Name: IdentifierNameSyntax { Identifier.ValueText: "AddHttpClient" },
                Expression: not InvocationExpressionSyntax
            }
        && !BranchAnalysis.IsConditional(statement);

    private static SyntaxNode? AddResilienceHandler(
        SyntaxNode root,
        InvocationExpressionSyntax chain,
        bool isReadOnlyClient,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        if (BuilderChainSyntax.IsResultDiscarded(chain, model, cancellationToken))
        {
            var split = ServiceDiscoveryChainSplitter.SplitIntoStatements(
                chain,
                isResilience: _ => false,
                addResilience: b => ResilienceHandlerGenerator.AddStandardHandler(b, isReadOnlyClient),
                model
            );
            if (split is { } statements)
            {
                return StatementExpander.ReplaceWithStatements(root, chain, statements);
            }

            return root.ReplaceNode(chain, ResilienceHandlerGenerator.AddStandardHandler(chain, isReadOnlyClient));
        }

        // In "var client = services.AddHttpClient(…)", the local must remain a client builder, so add a separate statement.
        if (
            chain.Parent is not EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax variable }
            || variable.Parent?.Parent is not LocalDeclarationStatementSyntax declaration
        )
        {
            return null;
        }

        if (ServiceDiscoveryChainSplitter.ContainsServiceDiscovery(BuilderChainSyntax.SplitChain(chain).Links))
        {
            return null;
        }

        var builder = SyntaxFactory.IdentifierName(variable.Identifier.WithoutTrivia());
        var handlerCall = ResilienceHandlerGenerator.AddStandardHandler(builder, isReadOnlyClient);
        return InsertStatementAfter(root, declaration, SyntaxFactory.ExpressionStatement(handlerCall));
    }

    private static SyntaxNode? InsertStatementAfter(SyntaxNode root, StatementSyntax statement, StatementSyntax added)
    {
        var formatted = added.WithoutLeadingTrivia().WithTrailingTrivia(StatementExpander.GetEndOfLine(root));
        return statement.Parent switch
        {
            BlockSyntax => root.InsertNodesAfter(
                statement,
                [formatted.WithAdditionalAnnotations(Microsoft.CodeAnalysis.Formatting.Formatter.Annotation)]
            ),
            GlobalStatementSyntax global => root.InsertNodesAfter(global, [SyntaxFactory.GlobalStatement(formatted)]),
            _ => null,
        };
    }
}
