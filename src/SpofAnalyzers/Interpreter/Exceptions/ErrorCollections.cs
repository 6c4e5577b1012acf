namespace SpofAnalyzers.Interpreter;

/// <summary>Recognizes handlers that report a failure through a collection of errors, as in the notification pattern.</summary>
internal static class ErrorCollections
{
    /// <summary>Returns true if a call adds an exception or a message to a collection that outlives the calling function.</summary>
    public static bool StoresError(IInvocationOperation operation, EvaluatedCall call, MethodBody caller)
    {
        if (!operation.Arguments.Any(argument => IsError(argument.Value)) || BelongsToCaller(operation.Instance, caller))
        {
            return false;
        }

        return call.Receiver is Instance { Type: { IsSource: true } type }
            ? MemberLookup.FindByName(type, call.Name).Any(AddsToCollection)
            : IsInsertion(call.Name) && operation.Arguments.Length == 1;
    }

    /// <summary>Returns true for a local variable and its members. The interpreter follows their uses itself.</summary>
    private static bool BelongsToCaller(IOperation? target, MethodBody caller) =>
        target switch
        {
            IMemberReferenceOperation member => BelongsToCaller(member.Instance, caller),
            ILocalReferenceOperation variable => caller.Syntax.Span.Contains(variable.Local.Locations[0].SourceSpan),
            _ => false,
        };

    private static bool IsInsertion(string? method) => method is "Add" or "Enqueue";

    /// <summary>Returns true for an exception, its message or a text. A fallback would store the data of the request instead.</summary>
    private static bool IsError(IOperation argument) =>
        argument
            .DescendantsAndSelf()
            .Any(part =>
                part is ILiteralOperation { ConstantValue.Value: string }
                || part.Type?.Name == nameof(Exception)
                || (part as IMemberReferenceOperation)?.Member.ContainingType.Name == nameof(Exception)
            );

    private static bool AddsToCollection(ClosedMethod method) =>
        method
            .Method.DeclaringSyntaxReferences.SelectMany(declaration => CodeAccessLog.ReadSyntax(declaration).DescendantNodes())
            .OfType<InvocationExpressionSyntax>()
            .Any(call => call.ArgumentList.Arguments.Count == 1 && IsInsertion(SyntaxNameIndex.GetSimpleName(call)));
}
