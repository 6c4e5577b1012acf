namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF1006 by enabling passive health checks, so that the proxy stops using a failing destination.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof1006CodeFix))]
public sealed class Spof1006CodeFix() : SpofCodeFix("SPOF1006")
{
    private const string Title = "Enable passive health checks";

    private const string PassiveHealthCheckCode =
        "new global::Yarp.ReverseProxy.Configuration.HealthCheckConfig { Passive = new global::Yarp.ReverseProxy.Configuration.PassiveHealthCheckConfig { Enabled = true } }";

    protected override Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        // A health check does not help a cluster with one destination, and existing health check settings are left to the user.
        if (
            node is BaseObjectCreationExpressionSyntax { Initializer: { } initializer }
            && !HasPropertyAssignment(initializer, "HealthCheck")
            && CountDestinations(initializer) > 1
        )
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, initializer, () => AddPassiveHealthCheck(initializer));
        }

        return Task.CompletedTask;
    }

    private static InitializerExpressionSyntax AddPassiveHealthCheck(InitializerExpressionSyntax initializer)
    {
        var last = initializer.Expressions.Last();
        var check = SyntaxFactory
            .AssignmentExpression(
                SyntaxKind.SimpleAssignmentExpression,
                SyntaxFactory.IdentifierName("HealthCheck"),
                CodeSnippets.ParseExpression(PassiveHealthCheckCode)
            )
            .WithLeadingTrivia(last.GetLeadingTrivia())
            .WithTrailingTrivia(last.GetTrailingTrivia());
        var isSingleLine = last.GetLeadingTrivia().Count == 0;
        var triviaAfterComma = isSingleLine ? SyntaxFactory.Space : SyntaxFactory.ElasticLineFeed;
        var separator = SyntaxFactory.Token(SyntaxKind.CommaToken).WithTrailingTrivia(SyntaxFactory.TriviaList(triviaAfterComma));
        var separators = initializer.Expressions.GetSeparators().ToList();
        if (separators.Count < initializer.Expressions.Count)
        {
            separators.Add(separator);
        }

        return initializer.WithExpressions(
            SyntaxFactory.SeparatedList(
                [.. initializer.Expressions.Replace(last, last.WithTrailingTrivia()), (ExpressionSyntax)check],
                separators
            )
        );
    }

    private static bool HasPropertyAssignment(InitializerExpressionSyntax initializer, string property) =>
        FindAssignedValue(initializer, property) is not null;

    private static int CountDestinations(InitializerExpressionSyntax initializer) =>
        FindAssignedValue(initializer, "Destinations")
            is BaseObjectCreationExpressionSyntax { Initializer.Expressions.Count: var count }
            ? count
            : 0;

    private static ExpressionSyntax? FindAssignedValue(InitializerExpressionSyntax initializer, string property) =>
        initializer
            .Expressions.OfType<AssignmentExpressionSyntax>()
            .FirstOrDefault(a => a.Left is IdentifierNameSyntax name && name.Identifier.ValueText == property)
            ?.Right;
}
