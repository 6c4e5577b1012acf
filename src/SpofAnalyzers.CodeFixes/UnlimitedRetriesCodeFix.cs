using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF3010 by limiting retries to three. Adds exponential backoff and jitter unless a delay is configured.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(UnlimitedRetriesCodeFix))]
public sealed class UnlimitedRetriesCodeFix() : SpofCodeFix(RuleIds.UnlimitedRetries)
{
    private const string Title = "Retry three times with backoff, then fail";
    private const string BackoffDelayCode =
        "attempt => global::System.TimeSpan.FromSeconds(global::System.Math.Pow(2, attempt)) + global::System.TimeSpan.FromMilliseconds(global::System.Random.Shared.Next(1000))";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model)
        {
            return;
        }

        if (
            node.FirstAncestorOrSelf<AssignmentExpressionSyntax>()
                is { Parent: InitializerExpressionSyntax initializer } assignment
            && assignment.Span == diagnostic.Location.SourceSpan
        )
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, initializer, () => LimitRetries(initializer, assignment));
        }
        else if (
            BuilderChainSyntax.GetInvocationForName(node)
                is {
                    Expression: MemberAccessExpressionSyntax
                    {
                        Name: IdentifierNameSyntax { Identifier.ValueText: var name }
                    } access
                } call
            && LimitRetries(call, access, name) is { } limited
            && model.GetSpeculativeSymbolInfo(call.SpanStart, limited, SpeculativeBindingOption.BindAsExpression).Symbol
                is IMethodSymbol
        )
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, call, () => limited);
        }
    }

    private static InvocationExpressionSyntax? LimitRetries(
        InvocationExpressionSyntax call,
        MemberAccessExpressionSyntax access,
        string name
    )
    {
        var limitedMethodName = name switch
        {
            "RetryForeverAsync" or "WaitAndRetryForeverAsync" => "WaitAndRetryAsync",
            "RetryForever" or "WaitAndRetryForever" => "WaitAndRetry",
            _ => null,
        };
        if (limitedMethodName is null)
        {
            return null;
        }

        var existingArguments = call.ArgumentList.Arguments;
        var hasDelayArgument = name.StartsWith("Wait", StringComparison.Ordinal);
        if (!hasDelayArgument && existingArguments.Count > 0)
        {
            return null;
        }

        var retryCount = SyntaxFactory.Argument(
            SyntaxFactory.LiteralExpression(SyntaxKind.NumericLiteralExpression, SyntaxFactory.Literal(3))
        );
        IEnumerable<ArgumentSyntax> arguments = hasDelayArgument
            ? [retryCount, .. existingArguments]
            : [retryCount, SyntaxFactory.Argument(CodeSnippets.ParseExpression(BackoffDelayCode))];
        return call.WithExpression(access.WithName(SyntaxFactory.IdentifierName(limitedMethodName)))
            .WithArgumentList(call.ArgumentList.WithArguments(AddSpacesAfterCommas(SyntaxFactory.SeparatedList(arguments))));
    }

    private static SeparatedSyntaxList<ArgumentSyntax> AddSpacesAfterCommas(SeparatedSyntaxList<ArgumentSyntax> list) =>
        SyntaxFactory.SeparatedList(
            list,
            list.GetSeparators().Select(_ => SyntaxFactory.Token(SyntaxKind.CommaToken).WithTrailingTrivia(SyntaxFactory.Space))
        );

    private static InitializerExpressionSyntax LimitRetries(
        InitializerExpressionSyntax initializer,
        AssignmentExpressionSyntax assignment
    )
    {
        var names = initializer.Expressions.OfType<AssignmentExpressionSyntax>().Select(a => a.Left.ToString()).ToList();
        var added = new List<ExpressionSyntax>();
        if (!names.Contains("BackoffType") && !names.Contains("DelayGenerator"))
        {
            added.Add(CodeSnippets.ParseExpression("BackoffType = global::Polly.DelayBackoffType.Exponential"));
            if (!names.Contains("UseJitter"))
            {
                added.Add(CodeSnippets.ParseExpression("UseJitter = true"));
            }
        }

        var three = SyntaxFactory
            .LiteralExpression(SyntaxKind.NumericLiteralExpression, SyntaxFactory.Literal(3))
            .WithTriviaFrom(assignment.Right);
        var limitedMethodName = initializer.ReplaceNode(assignment, assignment.WithRight(three));
        var assignmentIndex = initializer.Expressions.IndexOf(assignment);
        var limitedAssignment = limitedMethodName.Expressions[assignmentIndex];
        var trailingTrivia = limitedAssignment.GetTrailingTrivia();
        var expressions = limitedMethodName.Expressions.Replace(limitedAssignment, limitedAssignment.WithoutTrailingTrivia());
        for (var i = 0; i < added.Count; i++)
        {
            expressions = expressions.Insert(assignmentIndex + 1 + i, added[i].WithLeadingTrivia(SyntaxFactory.Space));
        }

        // The whitespace that followed the assignment now follows the last added setting.
        var lastChanged = expressions[assignmentIndex + added.Count];
        return limitedMethodName.WithExpressions(
            expressions.Replace(lastChanged, lastChanged.WithTrailingTrivia(trailingTrivia))
        );
    }
}
