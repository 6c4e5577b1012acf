using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.Operations;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2003 by enabling retries, including for lost connections. If the code starts its own transactions, the retrying
/// strategy would throw, so the fix shows a warning and is excluded from Fix All.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof2003CodeFix))]
public sealed class Spof2003CodeFix() : SpofCodeFix("SPOF2003")
{
    private const string Method = "EnableRetryOnFailure";

    private const string Title = "Retry transient faults with EnableRetryOnFailure";

    private const string StrategyTitle = "Retry until the host list has a primary";

    private const string TransactionHint = " (move explicit transactions into an execution strategy)";

    private const string Warning =
        "A retrying execution strategy throws for transactions that start outside 'CreateExecutionStrategy().Execute'.";

    protected override async Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        if (
            node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } call
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
            || model.GetOperation(call, context.CancellationToken) is not IInvocationOperation operation
            || operation.TargetMethod.Parameters.FirstOrDefault(IsProviderOptions) is not { } options
        )
        {
            return;
        }

        if (diagnostic.Properties.ContainsKey(Spof2003.HostList))
        {
            OfferStrategy(context, diagnostic, root, operation, options, model);
            return;
        }

        diagnostic.Properties.TryGetValue(Spof2003.ErrorNumber, out var errorNumber);
        if (diagnostic.AdditionalLocations.Count > 0)
        {
            if (
                diagnostic.AdditionalLocations is [var place]
                && place.SourceTree == root.SyntaxTree
                && root.FindNode(place.SourceSpan, getInnermostNodeForTie: true) is InvocationExpressionSyntax enabled
                && ForLostConnections(enabled, errorNumber!) is { } complete
            )
            {
                OfferReplacement(context, diagnostic, Title, root, enabled, () => complete);
            }

            return;
        }

        var enable = Method + "(" + ErrorNumbers(((INamedTypeSymbol)options.Type).TypeArguments.Last(), errorNumber) + ")";
        if (WithRetries(call, operation, options, enable, model, context.CancellationToken) is not { } retrying)
        {
            return;
        }

        if (!diagnostic.Properties.ContainsKey(Spof2003.Transactions))
        {
            OfferReplacement(context, diagnostic, Title, root, call, () => retrying);
            return;
        }

        var warned = retrying.WithAdditionalAnnotations(WarningAnnotation.Create(Warning));
        Offer(context, diagnostic, Title + TransactionHint, () => root.ReplaceNode(call, warned), repeatable: false);
    }

    /// <summary>
    /// Registers a fix that sets an execution strategy for host lists, and declares its class if it is missing.
    /// </summary>
    private static void OfferStrategy(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        IInvocationOperation operation,
        IParameterSymbol options,
        SemanticModel model
    )
    {
        var call = (InvocationExpressionSyntax)operation.Syntax;
        var argument = Code.FindFreeName("dependencies", model, call.SpanStart);
        var setStrategy = $"ExecutionStrategy({argument} => new {FailoverStrategy.Name}({argument}))";
        var changed = diagnostic.AdditionalLocations switch
        {
            [] => WithRetries(call, operation, options, setStrategy, model, context.CancellationToken),
            [var place] when place.SourceTree == root.SyntaxTree && call.Span.Contains(place.SourceSpan) =>
                FailoverStrategy.Replace(call, place, setStrategy),
            _ => null,
        };
        if (changed is not null)
        {
            var isRepeatable = !diagnostic.Properties.ContainsKey(Spof2003.Transactions);
            var title = isRepeatable ? StrategyTitle : StrategyTitle + TransactionHint;
            Offer(
                context,
                diagnostic,
                title,
                () => FailoverStrategy.Declare(root.ReplaceNode(call, changed), model, call.SpanStart),
                isRepeatable
            );
        }
    }

    /// <summary>
    /// Formats the arguments that add an error number to the retried errors. Older provider versions have only the overload with
    /// all parameters, which then gets the default values.
    /// </summary>
    private static string ErrorNumbers(ITypeSymbol options, string? number)
    {
        if (number is null)
        {
            return "";
        }

        var hasErrorNumbersOverload = options
            .GetMembers(Method)
            .OfType<IMethodSymbol>()
            .Any(m => m.Parameters is [{ Name: "errorNumbersToAdd" }]);
        return hasErrorNumbersOverload
            ? $"errorNumbersToAdd: new[] {{ {number} }}"
            : $"maxRetryCount: 6, maxRetryDelay: System.TimeSpan.FromSeconds(30), errorNumbersToAdd: new[] {{ {number} }}";
    }

    /// <summary>
    /// Adds an error number to a retry call. Returns null if the call has its own list, which the user must extend.
    /// </summary>
    private static InvocationExpressionSyntax? ForLostConnections(InvocationExpressionSyntax enabled, string number)
    {
        var numbers = Code.Expression($"new[] {{ {number} }}");
        var arguments = enabled.ArgumentList.Arguments;
        return arguments.Count switch
        {
            0 => enabled.AddArgumentListArguments(Named("errorNumbersToAdd", numbers)),
            1
                when arguments[0]
                    is { NameColon.Name.Identifier.ValueText: "maxRetryCount" }
                        or { NameColon: null, Expression.RawKind: (int)SyntaxKind.NumericLiteralExpression } =>
                enabled.AddArgumentListArguments(
                    Named("maxRetryDelay", Code.Expression("System.TimeSpan.FromSeconds(30)")),
                    Named("errorNumbersToAdd", numbers)
                ),
            3 when arguments[2].Expression.IsKind(SyntaxKind.NullLiteralExpression) => enabled.ReplaceNode(
                arguments[2].Expression,
                numbers
            ),
            _ => null,
        };
    }

    private static ArgumentSyntax Named(string parameter, ExpressionSyntax value) =>
        SyntaxFactory.Argument(value).WithNameColon(SyntaxFactory.NameColon(parameter));

    private static InvocationExpressionSyntax? WithRetries(
        InvocationExpressionSyntax call,
        IInvocationOperation operation,
        IParameterSymbol options,
        string enable,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        var given = operation.Arguments.FirstOrDefault(a =>
            a.Parameter?.Name == options.Name && a.ArgumentKind != ArgumentKind.DefaultValue
        );
        if (given is null)
        {
            var name = FreeName(options.Name, model, call.SpanStart);
            var callback = Code.Expression($"{name} => {name}.{enable}");
            var arguments = call.ArgumentList.Arguments;
            var isNext =
                arguments.All(argument => argument.NameColon is null)
                && options.Ordinal == operation.Arguments.Count(a => a.ArgumentKind != ArgumentKind.DefaultValue);
            return call.AddArgumentListArguments(isNext ? SyntaxFactory.Argument(callback) : Named(options.Name, callback));
        }

        return
            given.Syntax is ArgumentSyntax { Expression: LambdaExpressionSyntax lambda }
            && WithRetries(lambda, enable, model, cancellationToken) is { } retrying
            ? call.ReplaceNode(lambda, retrying)
            : null;
    }

    private static LambdaExpressionSyntax? WithRetries(
        LambdaExpressionSyntax lambda,
        string enable,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        var parameter = lambda switch
        {
            SimpleLambdaExpressionSyntax simple => simple.Parameter,
            ParenthesizedLambdaExpressionSyntax { ParameterList.Parameters: { Count: 1 } parameters } => parameters[0],
            _ => null,
        };
        if (parameter is null || model.GetDeclaredSymbol(parameter, cancellationToken) is not IParameterSymbol symbol)
        {
            return null;
        }

        switch (lambda.Body)
        {
            // A block with an early return is left to the user, because an appended statement might not run.
            case BlockSyntax block when !block.DescendantNodes().Any(n => n is ReturnStatementSyntax):
                return lambda.WithBody(block.AddStatements(Code.Statement($"{parameter.Identifier.Text}.{enable};")));
            case InvocationExpressionSyntax
            or IdentifierNameSyntax
                when lambda.Body is ExpressionSyntax body
                    && SymbolEqualityComparer.Default.Equals(model.GetTypeInfo(body, cancellationToken).Type, symbol.Type):
                var chained = (InvocationExpressionSyntax)Code.Expression("it." + enable);
                return lambda.WithBody(
                    chained
                        .WithExpression(
                            ((MemberAccessExpressionSyntax)chained.Expression).WithExpression(body.WithoutTrailingTrivia())
                        )
                        .WithTrailingTrivia(body.GetTrailingTrivia())
                );
            default:
                return null;
        }
    }

    private static bool IsProviderOptions(IParameterSymbol parameter) =>
        parameter.Type is INamedTypeSymbol { Name: "Action", TypeArguments: { Length: > 0 } types }
        && types.Last().Name is var name
        && name != "DbContextOptionsBuilder"
        && name.EndsWith("DbContextOptionsBuilder", StringComparison.Ordinal);

    private static string FreeName(string parameter, SemanticModel model, int position)
    {
        var name = parameter.Substring(0, parameter.Length - "OptionsAction".Length);
        return model.LookupSymbols(position, name: name).IsEmpty ? name : name + "Options";
    }
}
