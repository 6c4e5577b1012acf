using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.Operations;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2003 by enabling retries, including for lost connections. If the code starts its own transactions, the retrying
/// strategy would throw, so the fix shows a warning and is excluded from Fix All.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(DatabaseWithoutRetryCodeFix))]
public sealed class DatabaseWithoutRetryCodeFix() : SpofCodeFix(RuleIds.DatabaseWithoutRetry)
{
    private const string EnableRetryMethodName = "EnableRetryOnFailure";

    private const string Title = "Retry transient faults with EnableRetryOnFailure";

    private const string StrategyTitle = "Retry until the host list has a primary";

    private const string TransactionHint = " (move explicit transactions into an execution strategy)";

    private const string TransactionWarning =
        "A retrying execution strategy throws for transactions that start outside 'CreateExecutionStrategy().Execute'.";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } call)
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (model?.GetOperation(call, context.CancellationToken) is not IInvocationOperation operation)
        {
            return;
        }

        if (operation.TargetMethod.Parameters.FirstOrDefault(IsProviderOptionsCallback) is not { } optionsParameter)
        {
            return;
        }

        if (diagnostic.Properties.ContainsKey(DatabaseWithoutRetryRule.HostListPropertyKey))
        {
            RegisterFailoverStrategyFix(context, diagnostic, root, operation, optionsParameter, model);
            return;
        }

        diagnostic.Properties.TryGetValue(DatabaseWithoutRetryRule.ErrorNumberPropertyKey, out var errorNumber);
        if (diagnostic.AdditionalLocations.Count > 0)
        {
            var existingRetryCall = FindExistingRetryCall(diagnostic, root);
            if (existingRetryCall is not null && AddRetriedErrorNumber(existingRetryCall, errorNumber!) is { } updatedRetryCall)
            {
                RegisterNodeReplacement(context, diagnostic, Title, root, existingRetryCall, () => updatedRetryCall);
            }

            return;
        }

        var optionsBuilderType = ((INamedTypeSymbol)optionsParameter.Type).TypeArguments.Last();
        var enableRetryCall = $"{EnableRetryMethodName}({FormatErrorNumberArguments(optionsBuilderType, errorNumber)})";
        var callWithRetries = AddProviderOptionsCall(
            call,
            operation,
            optionsParameter,
            enableRetryCall,
            model,
            context.CancellationToken
        );
        if (callWithRetries is null)
        {
            return;
        }

        if (!diagnostic.Properties.ContainsKey(FindingKeys.HasTransactions))
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, call, () => callWithRetries);
            return;
        }

        var callWithWarning = callWithRetries.WithAdditionalAnnotations(WarningAnnotation.Create(TransactionWarning));
        RegisterFix(
            context,
            diagnostic,
            Title + TransactionHint,
            () => root.ReplaceNode(call, callWithWarning),
            supportsFixAll: false
        );
    }

    private static InvocationExpressionSyntax? FindExistingRetryCall(Diagnostic diagnostic, SyntaxNode root)
    {
        if (diagnostic.AdditionalLocations is not [var location] || location.SourceTree != root.SyntaxTree)
        {
            return null;
        }

        return root.FindNode(location.SourceSpan, getInnermostNodeForTie: true) as InvocationExpressionSyntax;
    }

    /// <summary>
    /// Registers a fix that sets an execution strategy for host lists, and declares its class if it is missing.
    /// </summary>
    private static void RegisterFailoverStrategyFix(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        IInvocationOperation operation,
        IParameterSymbol optionsParameter,
        SemanticModel model
    )
    {
        var call = (InvocationExpressionSyntax)operation.Syntax;
        var argument = CodeSnippets.FindUnusedName("dependencies", model, call.SpanStart);
        var setStrategy = $"ExecutionStrategy({argument} => new {NpgsqlExecutionStrategyGenerator.ClassName}({argument}))";
        var changed = diagnostic.AdditionalLocations switch
        {
            [] => AddProviderOptionsCall(call, operation, optionsParameter, setStrategy, model, context.CancellationToken),
            [var location] when location.SourceTree == root.SyntaxTree && call.Span.Contains(location.SourceSpan) =>
                NpgsqlExecutionStrategyGenerator.ReplaceRetryCall(call, location, setStrategy),
            _ => null,
        };
        if (changed is not null)
        {
            var supportsFixAll = !diagnostic.Properties.ContainsKey(FindingKeys.HasTransactions);
            var title = supportsFixAll ? StrategyTitle : StrategyTitle + TransactionHint;
            RegisterFix(
                context,
                diagnostic,
                title,
                () =>
                    NpgsqlExecutionStrategyGenerator.AddClassDeclaration(root.ReplaceNode(call, changed), model, call.SpanStart),
                supportsFixAll
            );
        }
    }

    /// <summary>
    /// Formats the arguments that add an error number to the retried errors. Older provider versions have only the overload with
    /// all parameters, which then gets the default values.
    /// </summary>
    private static string FormatErrorNumberArguments(ITypeSymbol optionsBuilderType, string? number)
    {
        if (number is null)
        {
            return "";
        }

        var hasErrorNumbersOverload = optionsBuilderType
            .GetMembers(EnableRetryMethodName)
            .OfType<IMethodSymbol>()
            .Any(m => m.Parameters is [{ Name: "errorNumbersToAdd" }]);
        return hasErrorNumbersOverload
            ? $"errorNumbersToAdd: new[] {{ {number} }}"
            : $"maxRetryCount: 6, maxRetryDelay: System.TimeSpan.FromSeconds(30), errorNumbersToAdd: new[] {{ {number} }}";
    }

    /// <summary>
    /// Adds an error number to a retry call. Returns null if the call has its own list, which the user must extend.
    /// </summary>
    private static InvocationExpressionSyntax? AddRetriedErrorNumber(InvocationExpressionSyntax retryCall, string number)
    {
        var numbers = CodeSnippets.ParseExpression($"new[] {{ {number} }}");
        var arguments = retryCall.ArgumentList.Arguments;
        return arguments.Count switch
        {
            0 => retryCall.AddArgumentListArguments(CreateNamedArgument("errorNumbersToAdd", numbers)),
            1
                when arguments[0]
                    is { NameColon.Name.Identifier.ValueText: "maxRetryCount" }
                        or { NameColon: null, Expression.RawKind: (int)SyntaxKind.NumericLiteralExpression } =>
                retryCall.AddArgumentListArguments(
                    CreateNamedArgument("maxRetryDelay", CodeSnippets.ParseExpression("System.TimeSpan.FromSeconds(30)")),
                    CreateNamedArgument("errorNumbersToAdd", numbers)
                ),
            3 when arguments[2].Expression.IsKind(SyntaxKind.NullLiteralExpression) => retryCall.ReplaceNode(
                arguments[2].Expression,
                numbers
            ),
            _ => null,
        };
    }

    private static ArgumentSyntax CreateNamedArgument(string parameter, ExpressionSyntax value) =>
        SyntaxFactory.Argument(value).WithNameColon(SyntaxFactory.NameColon(parameter));

    private static InvocationExpressionSyntax? AddProviderOptionsCall(
        InvocationExpressionSyntax call,
        IInvocationOperation operation,
        IParameterSymbol options,
        string optionsCall,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        var existingArgument = operation.Arguments.FirstOrDefault(a =>
            a.Parameter?.Name == options.Name && a.ArgumentKind != ArgumentKind.DefaultValue
        );
        if (existingArgument is null)
        {
            var name = CreateLambdaParameterName(options.Name, model, call.SpanStart);
            var callback = CodeSnippets.ParseExpression($"{name} => {name}.{optionsCall}");
            var arguments = call.ArgumentList.Arguments;
            var canPassPositionally =
                arguments.All(argument => argument.NameColon is null)
                && options.Ordinal == operation.Arguments.Count(a => a.ArgumentKind != ArgumentKind.DefaultValue);
            return call.AddArgumentListArguments(
                canPassPositionally ? SyntaxFactory.Argument(callback) : CreateNamedArgument(options.Name, callback)
            );
        }

        return
            existingArgument.Syntax is ArgumentSyntax { Expression: LambdaExpressionSyntax lambda }
            && AddProviderOptionsCall(lambda, optionsCall, model, cancellationToken) is { } retrying
            ? call.ReplaceNode(lambda, retrying)
            : null;
    }

    private static LambdaExpressionSyntax? AddProviderOptionsCall(
        LambdaExpressionSyntax lambda,
        string optionsCall,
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
                return lambda.WithBody(
                    block.AddStatements(CodeSnippets.ParseStatement($"{parameter.Identifier.Text}.{optionsCall};"))
                );
            case InvocationExpressionSyntax
            or IdentifierNameSyntax
                when lambda.Body is ExpressionSyntax body
                    && SymbolEqualityComparer.Default.Equals(model.GetTypeInfo(body, cancellationToken).Type, symbol.Type):
                // "it" is a placeholder for the receiver, which the lambda's existing body replaces.
                var chained = (InvocationExpressionSyntax)CodeSnippets.ParseExpression("it." + optionsCall);
                var accessOnBody = ((MemberAccessExpressionSyntax)chained.Expression).WithExpression(
                    body.WithoutTrailingTrivia()
                );
                return lambda.WithBody(chained.WithExpression(accessOnBody).WithTrailingTrivia(body.GetTrailingTrivia()));
            default:
                return null;
        }
    }

    private static bool IsProviderOptionsCallback(IParameterSymbol parameter)
    {
        if (parameter.Type is not INamedTypeSymbol { Name: "Action", TypeArguments: { Length: > 0 } types })
        {
            return false;
        }

        var name = types.Last().Name;
        return name != "DbContextOptionsBuilder" && name.EndsWith("DbContextOptionsBuilder", StringComparison.Ordinal);
    }

    private static string CreateLambdaParameterName(string parameter, SemanticModel model, int position)
    {
        var name = parameter.Replace("OptionsAction", "");
        return model.LookupSymbols(position, name: name).IsEmpty ? name : name + "Options";
    }
}
