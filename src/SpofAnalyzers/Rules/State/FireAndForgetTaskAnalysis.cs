using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>Analyzes tasks that a request handler starts and does not await.</summary>
internal static class FireAndForgetTaskAnalysis
{
    /// <summary>Returns the domain type that the lambda of a <c>Task.Run</c> call captures.</summary>
    /// <returns>Null unless a request handler discards the task and has not written to a store before.</returns>
    public static INamedTypeSymbol? FindCapturedDomainType(IInvocationOperation taskRunCall, FactContext context)
    {
        if (!IsResultDiscarded(taskRunCall))
        {
            return null;
        }

        var argument = taskRunCall.Arguments.FirstOrDefault()?.Value;
        if (argument is null || ObjectPropertyValues.GetLambda(argument) is not { } lambda)
        {
            return null;
        }

        if (!IsInRequestHandler(taskRunCall) || WorkChannelAnalysis.HasPrecedingStoreWrite(taskRunCall))
        {
            return null;
        }

        return GetCapturedTypes(lambda)
            .Select(StateIndex.GetOrCreate(context).DomainTypes.FindDomainType)
            .FirstOrDefault(t => t is not null);
    }

    private static bool IsResultDiscarded(IOperation taskRunCall) =>
        taskRunCall.GetParentSkippingConversions() switch
        {
            IExpressionStatementOperation => true,
            ISimpleAssignmentOperation { Target: IDiscardOperation } => true,
            _ => false,
        };

    /// <summary>
    /// Returns true if the operation is in a controller, hub, page model, message consumer or endpoint handler.
    /// </summary>
    private static bool IsInRequestHandler(IOperation operation)
    {
        var enclosingLambdas = operation.GetAncestors().OfType<IAnonymousFunctionOperation>();
        var methodReceivingLambda = enclosingLambdas
            .Select(l => l.GetReceivingCall()?.TargetMethod)
            .FirstOrDefault(m => m is not null);
        if (methodReceivingLambda is not null)
        {
            return methodReceivingLambda.Name.StartsWith("Map", StringComparison.Ordinal)
                && methodReceivingLambda.ContainingType.IsInNamespace("Microsoft");
        }

        return operation.GetEnclosingSymbol()?.ContainingType is { } type
            && (
                type.AllInterfaces.Any(i => MessageConsumers.Interfaces.Contains(i.Name)) || InheritsFromRequestHandlerType(type)
            );
    }

    private static bool InheritsFromRequestHandlerType(INamedTypeSymbol type)
    {
        for (var baseType = type.BaseType; baseType is not null; baseType = baseType.BaseType)
        {
            if (baseType.Name is "ControllerBase" or "Hub" or "PageModel")
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the types of the outer parameters and locals that the lambda captures.</summary>
    public static IEnumerable<ITypeSymbol> GetCapturedTypes(IAnonymousFunctionOperation lambda)
    {
        foreach (var operation in lambda.Body.Descendants())
        {
            switch (operation)
            {
                case IParameterReferenceOperation { Parameter: var parameter } when !IsDeclaredInLambda(parameter, lambda):
                    yield return parameter.Type;
                    break;
                case ILocalReferenceOperation { Local: var local } when !IsDeclaredInLambda(local, lambda):
                    yield return local.Type;
                    break;
            }
        }
    }

    private static bool IsDeclaredInLambda(ISymbol symbol, IAnonymousFunctionOperation lambda) =>
        symbol.Locations.Any(l => l.SourceTree == lambda.Syntax.SyntaxTree && lambda.Syntax.Span.Contains(l.SourceSpan));
}
