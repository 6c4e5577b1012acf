namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Selects among methods with one name where the compiler could not: for dynamic calls, reflection and missing packages.
/// </summary>
internal static class Overloads
{
    /// <summary>Returns the overloads that can accept the arguments of the call, best match first.</summary>
    public static IEnumerable<IMethodSymbol> FindApplicable(
        IEnumerable<IMethodSymbol> methods,
        EvaluatedCall call,
        TypeTable types
    )
    {
        return methods
            .Where(HasMatchingArgumentCounts)
            .Select(method => (Method: method, Matches: MatchArguments(method)))
            .Where(candidate => !candidate.Matches.Contains(false))
            .OrderByDescending(candidate => candidate.Matches.Count(match => match == true))
            .Select(candidate => candidate.Method);

        bool HasMatchingArgumentCounts(IMethodSymbol method)
        {
            var receiverCount = method.IsExtensionMethod ? 1 : 0;
            if (!MemberLookup.AcceptsArgumentCount(method, call.Arguments.Length + receiverCount))
            {
                return false;
            }

            return call.TypeArguments.IsEmpty || call.TypeArguments.Length == method.Arity;
        }

        List<bool?> MatchArguments(IMethodSymbol method) =>
            PairParametersWithArguments(method, call, types)
                .Select(pair => IsArgumentCompatible(pair.Parameter, pair.Argument))
                .ToList();
    }

    /// <summary>Returns true if an extension method can apply to a receiver whose type is missing or unknown.</summary>
    public static bool MayExtend(IMethodSymbol method, EvaluatedCall call, TypeTable types)
    {
        var extendedType = types.Close(method.Parameters[0].Type, bindings: null);
        if (extendedType is null || call.ReceiverType is { IsSystem: true })
        {
            return false;
        }

        if (extendedType.IsTypeParameter || call.ReceiverType?.IsSubtypeOf(extendedType) == true)
        {
            return true;
        }

        if (call.Receiver is not Instance instance)
        {
            return false;
        }

        return instance.Type?.IsSubtypeOf(extendedType) == true || (!extendedType.IsSource && !extendedType.IsScalar);
    }

    /// <summary>
    /// Infers the type arguments of a generic method from its arguments. Those that cannot be inferred stay unbound.
    /// </summary>
    public static ClosedType[] InferTypeArguments(IMethodSymbol method, EvaluatedCall call, TypeTable types)
    {
        TypeBinding? bindings = null;
        foreach (var (parameter, argument) in PairParametersWithArguments(method, call, types))
        {
            if (parameter is null)
            {
                continue;
            }

            var match = argument?.Supertypes.FirstOrDefault(type =>
                parameter.IsTypeParameter || type.HasSameDefinitionAs(parameter)
            );
            if (match is not null)
            {
                TypeTable.TryUnify(parameter, match, ref bindings);
            }
        }

        return [.. method.TypeParameters.Select(parameter => types.Close(parameter, bindings)!)];
    }

    private static IEnumerable<(ClosedType? Parameter, ClosedType? Argument)> PairParametersWithArguments(
        IMethodSymbol method,
        EvaluatedCall call,
        TypeTable types
    )
    {
        var offset = method.IsExtensionMethod ? 1 : 0;
        if (method.IsExtensionMethod)
        {
            yield return (types.Close(method.Parameters[0].Type, null), call.ReceiverType);
        }

        foreach (var argument in call.Arguments.Where(argument => argument.Name is null))
        {
            if (method.Parameters.ElementAtOrDefault(argument.Position + offset) is { IsParams: false } parameter)
            {
                yield return (types.Close(parameter.Type, null), (argument.Value as Instance)?.Type ?? argument.Type);
            }
        }
    }

    /// <summary>
    /// Returns true if the argument converts to the parameter, false for unrelated source types, and null if unknown.
    /// </summary>
    private static bool? IsArgumentCompatible(ClosedType? parameter, ClosedType? argument)
    {
        if (parameter is null || argument is null || parameter.IsTypeParameter)
        {
            return null;
        }

        if (argument.IsSubtypeOf(parameter))
        {
            return true;
        }

        var areUnrelatedSourceTypes =
            parameter.IsSource && argument is { IsSource: true, IsConcrete: true } && !parameter.IsSubtypeOf(argument);
        return areUnrelatedSourceTypes ? false : null;
    }
}
