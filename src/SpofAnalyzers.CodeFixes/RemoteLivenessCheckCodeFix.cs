using Microsoft.CodeAnalysis.Formatting;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF5003 by making the liveness endpoint run only the checks that are tagged <c>live</c>.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(RemoteLivenessCheckCodeFix))]
public sealed class RemoteLivenessCheckCodeFix() : SpofCodeFix(RuleIds.RemoteLivenessCheck)
{
    private const string Title =
        "Run only the checks tagged 'live' (without any, the endpoint only shows that the process responds)";

    private const string LivenessOptionsCode =
        "new global::Microsoft.AspNetCore.Diagnostics.HealthChecks.HealthCheckOptions { Predicate = check => check.Tags.Contains(\"live\") }";

    protected override Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { ArgumentList: var argumentList })
        {
            return Task.CompletedTask;
        }

        var options = argumentList
            .Arguments.Select(a => a.Expression)
            .OfType<BaseObjectCreationExpressionSyntax>()
            .FirstOrDefault();
        if (options is not null)
        {
            if (
                options.Initializer is { Expressions: var assignedMembers }
                && !assignedMembers.OfType<AssignmentExpressionSyntax>().Any(a => a.Left.ToString() == "Predicate")
            )
            {
                RegisterNodeReplacement(context, diagnostic, Title, root, options, () =>
                    options.WithInitializer(AddLivenessPredicate(options.Initializer))
                );
            }
        }
        else if (
            argumentList.Arguments
            is [{ NameColon: null, Expression: LiteralExpressionSyntax or IdentifierNameSyntax or MemberAccessExpressionSyntax }]
        )
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, argumentList, () =>
                argumentList.AddArguments(SyntaxFactory.Argument(CodeSnippets.ParseExpression(LivenessOptionsCode)))
            );
        }

        return Task.CompletedTask;
    }

    private static InitializerExpressionSyntax AddLivenessPredicate(InitializerExpressionSyntax initializer)
    {
        var livenessOptions = (ObjectCreationExpressionSyntax)CodeSnippets.ParseExpression(LivenessOptionsCode);
        var predicate = (AssignmentExpressionSyntax)livenessOptions.Initializer!.Expressions[0];
        return initializer
            .WithExpressions(initializer.Expressions.Insert(0, predicate.WithoutTrivia()))
            .WithAdditionalAnnotations(Formatter.Annotation);
    }
}
