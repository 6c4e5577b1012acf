using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF5001 by registering health checks before <c>Build</c> and mapping <c>/health</c> before <c>Run</c>.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MissingHealthEndpointCodeFix))]
public sealed class MissingHealthEndpointCodeFix() : SpofCodeFix(RuleIds.MissingHealthEndpoint)
{
    private const string Title = "Map a health check endpoint at '/health' (configure the probes separately)";

    protected override Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        var runCall = node.FirstAncestorOrSelf<InvocationExpressionSyntax>();
        if (runCall is not { Expression: MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax app } })
        {
            return Task.CompletedTask;
        }

        var runStatement = runCall.FirstAncestorOrSelf<ExpressionStatementSyntax>();
        if (runStatement is null || GetSiblingStatements(runStatement) is not { } statements)
        {
            return Task.CompletedTask;
        }

        var appName = app.Identifier.ValueText;
        var buildStatement = statements
            .OfType<LocalDeclarationStatementSyntax>()
            .FirstOrDefault(declaration => GetBuilderName(declaration, appName) is not null);
        if (buildStatement is not null)
        {
            RegisterFix(context, diagnostic, Title, () => AddHealthEndpoint(root, appName, buildStatement, runStatement));
        }

        return Task.CompletedTask;
    }

    private static SyntaxNode AddHealthEndpoint(
        SyntaxNode root,
        string appName,
        LocalDeclarationStatementSyntax buildStatement,
        ExpressionStatementSyntax runStatement
    )
    {
        var hasRegistration = root.DescendantNodes()
            .OfType<MemberAccessExpressionSyntax>()
            .Any(m => m.Name.Identifier.ValueText == "AddHealthChecks");
        var registration = hasRegistration ? null : $"{GetBuilderName(buildStatement, appName)}.Services.AddHealthChecks();";
        var fixedRoot = root.TrackNodes(buildStatement, runStatement);
        fixedRoot = InsertStatementBefore(
            fixedRoot,
            fixedRoot.GetCurrentNode(runStatement)!,
            $"{appName}.MapHealthChecks(\"/health\");"
        );
        return registration is null
            ? fixedRoot
            : InsertStatementBefore(fixedRoot, fixedRoot.GetCurrentNode(buildStatement)!, registration);
    }

    private static SyntaxNode InsertStatementBefore(SyntaxNode root, StatementSyntax statement, string text)
    {
        var added = SyntaxFactory
            .ParseStatement(text)
            .WithLeadingTrivia(statement.GetLeadingTrivia())
            .WithTrailingTrivia(GetEndOfLine(root));
        var moved = statement.WithLeadingTrivia(
            statement.GetLeadingTrivia().Reverse().TakeWhile(t => t.IsKind(SyntaxKind.WhitespaceTrivia)).Reverse()
        );
        return statement.Parent is GlobalStatementSyntax global
            ? root.ReplaceNode(global, [SyntaxFactory.GlobalStatement(added), SyntaxFactory.GlobalStatement(moved)])
            : root.ReplaceNode(statement, [added, moved]);
    }

    private static SyntaxTrivia GetEndOfLine(SyntaxNode root) =>
        root.DescendantTrivia().FirstOrDefault(t => t.IsKind(SyntaxKind.EndOfLineTrivia)) is { RawKind: not 0 } found
            ? found
            : SyntaxFactory.LineFeed;

    private static IEnumerable<StatementSyntax>? GetSiblingStatements(StatementSyntax statement) =>
        statement.Parent switch
        {
            GlobalStatementSyntax { Parent: CompilationUnitSyntax unit } => unit
                .Members.OfType<GlobalStatementSyntax>()
                .Select(g => g.Statement),
            BlockSyntax block => block.Statements,
            _ => null,
        };

    /// <summary>
    /// Returns the name of the builder in <c>var app = builder.Build();</c>, or null for any other declaration.
    /// </summary>
    private static string? GetBuilderName(LocalDeclarationStatementSyntax declaration, string appName)
    {
        var variable = declaration.Declaration.Variables[0];
        if (variable.Identifier.ValueText != appName)
        {
            return null;
        }

        if (variable.Initializer?.Value is not InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access })
        {
            return null;
        }

        return access is { Name.Identifier.ValueText: "Build", Expression: IdentifierNameSyntax builder }
            ? builder.Identifier.ValueText
            : null;
    }
}
