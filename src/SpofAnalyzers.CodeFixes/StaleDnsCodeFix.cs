using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF3006 by adding a handler that recycles connections every two minutes, which resolves DNS again.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(StaleDnsCodeFix))]
public sealed class StaleDnsCodeFix() : SpofCodeFix(RuleIds.StaleDns)
{
    private const string Title = "Recycle connections every two minutes to pick up DNS changes";

    private const string SocketsHandlerCode =
        "new global::System.Net.Http.SocketsHttpHandler { PooledConnectionLifetime = global::System.TimeSpan.FromMinutes(2) }";

    protected override Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        // An existing handler may be of another type, so the user has to migrate its settings.
        if (node is BaseObjectCreationExpressionSyntax { ArgumentList: null or { Arguments.Count: 0 } } creation)
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, creation, () => AddHandlerArgument(creation));
        }

        return Task.CompletedTask;
    }

    private static BaseObjectCreationExpressionSyntax AddHandlerArgument(BaseObjectCreationExpressionSyntax creation)
    {
        var handler = CodeSnippets.ParseExpression(SocketsHandlerCode);
        var arguments = SyntaxFactory.ArgumentList(SyntaxFactory.SingletonSeparatedList(SyntaxFactory.Argument(handler)));
        if (creation is ObjectCreationExpressionSyntax { ArgumentList: null } named)
        {
            return named
                .WithType(named.Type.WithoutTrailingTrivia())
                .WithArgumentList(arguments.WithTrailingTrivia(named.Type.GetTrailingTrivia()));
        }

        return creation.WithArgumentList(arguments.WithTriviaFrom(creation.ArgumentList!));
    }
}
