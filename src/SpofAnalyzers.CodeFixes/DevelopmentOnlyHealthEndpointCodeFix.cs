using Microsoft.CodeAnalysis.Formatting;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF5002 by moving health check mappings out of the development-only <c>if</c> block.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(DevelopmentOnlyHealthEndpointCodeFix))]
public sealed class DevelopmentOnlyHealthEndpointCodeFix() : SpofCodeFix(RuleIds.DevelopmentOnlyHealthEndpoint)
{
    private const string Title =
        "Map health check endpoints in every environment (restrict access with a management port or the ingress)";

    private static readonly string[] MappingMethodNames = ["MapHealthChecks", "UseHealthChecks"];

    protected override Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        // The diagnostic's location is the mapping, and its first additional location is the condition.
        if (
            diagnostic.AdditionalLocations.FirstOrDefault() is not { } conditionLocation
            || conditionLocation.SourceTree != root.SyntaxTree
        )
        {
            return Task.CompletedTask;
        }

        var branch = root.FindNode(conditionLocation.SourceSpan).FirstAncestorOrSelf<IfStatementSyntax>();
        if (branch is not { Statement: BlockSyntax block, Parent: BlockSyntax or GlobalStatementSyntax })
        {
            return Task.CompletedTask;
        }

        if (!block.Span.Contains(node.Span))
        {
            return Task.CompletedTask;
        }

        var mappings = block.Statements.Where(IsHealthCheckMapping).ToArray();
        if (mappings.Length > 0 && !HasNestedMappings(block, mappings) && !UsesBlockLocals(block, mappings))
        {
            RegisterFix(context, diagnostic, Title, () => MoveMappingsAfterBranch(root, branch, block, mappings));
        }

        return Task.CompletedTask;
    }

    private static bool HasNestedMappings(BlockSyntax block, StatementSyntax[] topLevelMappings)
    {
        var calls = block.DescendantNodes().OfType<InvocationExpressionSyntax>();
        return calls.Count(call => IsHealthCheckMapping(call)) != topLevelMappings.Length;
    }

    private static SyntaxNode MoveMappingsAfterBranch(
        SyntaxNode root,
        IfStatementSyntax branch,
        BlockSyntax block,
        StatementSyntax[] mappings
    )
    {
        var remainingStatements = block.Statements.Where(s => !mappings.Contains(s)).ToArray();
        var statements = new List<StatementSyntax>();
        if (remainingStatements.Length > 0 || branch.Else is not null)
        {
            statements.Add(branch.WithStatement(block.WithStatements(SyntaxFactory.List(remainingStatements))));
            statements.AddRange(mappings);
        }
        else
        {
            var comments = mappings[0].GetLeadingTrivia().SkipWhile(t => t.IsKind(SyntaxKind.WhitespaceTrivia));
            statements.Add(mappings[0].WithLeadingTrivia(branch.GetLeadingTrivia().AddRange(comments)));
            statements.AddRange(mappings.Skip(1));
        }

        var formattedStatements = statements.Select(s => s.WithAdditionalAnnotations(Formatter.Annotation));
        return branch.Parent is GlobalStatementSyntax global
            ? root.ReplaceNode(global, formattedStatements.Select(s => SyntaxFactory.GlobalStatement(s)))
            : root.ReplaceNode(branch, formattedStatements);
    }

    private static bool IsHealthCheckMapping(StatementSyntax statement) =>
        statement is ExpressionStatementSyntax { Expression: InvocationExpressionSyntax call }
        && call.DescendantNodesAndSelf().OfType<InvocationExpressionSyntax>().Any(IsHealthCheckMapping);

    private static bool IsHealthCheckMapping(InvocationExpressionSyntax call) =>
        call.Expression is MemberAccessExpressionSyntax { Name.Identifier.ValueText: var name }
        && MappingMethodNames.Contains(name);

    /// <summary>Returns true if the statements use a local or local function that would be out of scope after the move.</summary>
    private static bool UsesBlockLocals(BlockSyntax block, StatementSyntax[] statements)
    {
        var variables = block.Statements.OfType<LocalDeclarationStatementSyntax>().SelectMany(d => d.Declaration.Variables);
        var functionNames = block.Statements.OfType<LocalFunctionStatementSyntax>().Select(f => f.Identifier.ValueText);
        var localNames = variables.Select(v => v.Identifier.ValueText).Concat(functionNames).ToArray();
        var usedIdentifiers = statements.SelectMany(s => s.DescendantNodes().OfType<IdentifierNameSyntax>());
        return localNames.Length > 0 && usedIdentifiers.Any(n => localNames.Contains(n.Identifier.ValueText));
    }
}
