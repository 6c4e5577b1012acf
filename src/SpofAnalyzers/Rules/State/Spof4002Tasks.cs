using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>Analyzes tasks that a request handler starts and does not await.</summary>
internal static class Spof4002Tasks
{
    /// <summary>Returns the domain type that the lambda of a <c>Task.Run</c> call captures.</summary>
    /// <returns>Null unless a request handler discards the task and has not written to a store before.</returns>
    public static INamedTypeSymbol? Item(IInvocationOperation run, FactContext context)
    {
        if (
            !IsLetGo(run)
            || run.Arguments.FirstOrDefault()?.Value is not { } argument
            || ObjectSettings.Lambda(argument) is not { } lambda
            || !AnswersRequest(run)
            || Spof4002Channels.WritesBefore(run)
        )
        {
            return null;
        }

        return Captured(lambda).Select(StateIndex.StateInCompilation(context).Content.Find).FirstOrDefault(t => t is not null);
    }

    private static bool IsLetGo(IOperation run) =>
        run.User() switch
        {
            IExpressionStatementOperation => true,
            ISimpleAssignmentOperation { Target: IDiscardOperation } => true,
            _ => false,
        };

    /// <summary>
    /// Returns true if the operation is in a controller, hub, page model, message consumer or endpoint handler.
    /// </summary>
    private static bool AnswersRequest(IOperation operation)
    {
        if (
            operation
                .Ancestors()
                .OfType<IAnonymousFunctionOperation>()
                .Select(l => l.ReceivingCall()?.TargetMethod)
                .FirstOrDefault(m => m is not null) is
            { } receiver
        )
        {
            return receiver.Name.StartsWith("Map", StringComparison.Ordinal)
                && receiver.ContainingType.IsInNamespace("Microsoft");
        }

        return operation.EnclosingSymbol()?.ContainingType is { } type
            && (type.AllInterfaces.Any(i => MessageConsumers.Interfaces.Contains(i.Name)) || InheritsRequestType(type));
    }

    private static bool InheritsRequestType(INamedTypeSymbol type)
    {
        for (var t = type.BaseType; t is not null; t = t.BaseType)
        {
            if (t.Name is "ControllerBase" or "Hub" or "PageModel")
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the types of the outer parameters and locals that the lambda captures.</summary>
    public static IEnumerable<ITypeSymbol> Captured(IAnonymousFunctionOperation lambda)
    {
        foreach (var operation in lambda.Body.Descendants())
        {
            switch (operation)
            {
                case IParameterReferenceOperation { Parameter: var parameter } when !IsInside(parameter, lambda):
                    yield return parameter.Type;
                    break;
                case ILocalReferenceOperation { Local: var local } when !IsInside(local, lambda):
                    yield return local.Type;
                    break;
            }
        }
    }

    private static bool IsInside(ISymbol symbol, IAnonymousFunctionOperation lambda) =>
        symbol.Locations.Any(l => l.SourceTree == lambda.Syntax.SyntaxTree && lambda.Syntax.Span.Contains(l.SourceSpan));
}
