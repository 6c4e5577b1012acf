namespace SpofAnalyzers.Flow;

/// <summary>Records unbound calls that no model describes, so that their dependencies are unknown rather than absent.</summary>
internal static class UnresolvedCalls
{
    public static void RecordIfUnresolved(EvaluatedCall call, CallScope scope)
    {
        if (
            call.Receiver is { IsUnknown: true }
            && call.ReceiverType is null
            && (call.IsDynamic || TaskIntrinsics.IsAwaited(call.Syntax))
        )
        {
            var uncertain = scope.WithMaxStrength(
                CallDependencyStrength.Unknown,
                "the type of the object could not be determined"
            );
            scope.Graph.Dispatcher.Delegates.CallAllMethodsWithName(call, matchesArguments: true, uncertain);
        }
        else if (call.ReceiverType is { IsSource: true } type && IsCompileError(call, type))
        {
            scope.AddUnresolvedCall($"the call of '{type.Name}.{call.Name}' could not be resolved");
        }
        else if (FindUnresolvedReceiverType(call, scope) is { } service && TaskIntrinsics.IsAwaited(call.Syntax))
        {
            scope.AddUnresolvedCall($"'{service.Name}.{call.Name}' belongs to a package that was not found and has no model");
        }
    }

    /// <summary>Returns the unresolved type or base type of a service, a new object or a static call; otherwise, null.</summary>
    private static ClosedType? FindUnresolvedReceiverType(EvaluatedCall call, CallScope scope)
    {
        if (
            call.Receiver is Instance { Type.IsSource: true, IsPinned: true } service
            && !service.Equals(scope.Node.Context?.This)
        )
        {
            return service.Type.Supertypes.FirstOrDefault(type => type.IsMissing);
        }

        if (call.Receiver is Instance { Type.IsMissing: true } instance)
        {
            return instance.IsPinned || instance.IsExact ? instance.Type : null;
        }

        // In a class with a missing base class, an unknown name is usually an inherited property.
        var currentType = (scope.Node.Context?.This as Instance)?.Type;
        if (currentType is not null && currentType.Supertypes.Any(type => type.IsMissing))
        {
            return null;
        }

        return IsCalledOnTypeName(call) && call.ReceiverType is { IsMissing: true } owner ? owner : null;
    }

    private static bool IsCalledOnTypeName(EvaluatedCall call) =>
        call.Syntax is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access }
        && access.Expression is IdentifierNameSyntax name
        && name.Identifier.ValueText == call.ReceiverType?.Name;

    /// <summary>
    /// Returns true for an asynchronous method that the source does not declare. A synchronous one is usually an extension
    /// method of a missing package, such as a mapper, or the output of a source generator.
    /// </summary>
    private static bool IsCompileError(EvaluatedCall call, ClosedType type) =>
        TaskIntrinsics.IsAwaited(call.Syntax) && !type.Supertypes.Any(supertype => supertype.IsMissing);
}
