namespace SpofAnalyzers.Code;

/// <summary>Maps parameters to their arguments, and type parameters to their type arguments, along a call path.</summary>
internal sealed class ArgumentBindings
{
    private static readonly ImmutableDictionary<ISymbol, IOperation> NoValues = ImmutableDictionary.Create<ISymbol, IOperation>(
        CrossCompilationSymbolComparer.Instance!
    );

    private static readonly ImmutableDictionary<ISymbol, ITypeSymbol> NoTypes = ImmutableDictionary.Create<ISymbol, ITypeSymbol>(
        CrossCompilationSymbolComparer.Instance!
    );

    private readonly ImmutableDictionary<ISymbol, IOperation> _values;
    private readonly ImmutableDictionary<ISymbol, ITypeSymbol> _types;

    private ArgumentBindings(ImmutableDictionary<ISymbol, IOperation> values, ImmutableDictionary<ISymbol, ITypeSymbol> types) =>
        (_values, _types) = (values, types);

    public static ArgumentBindings None { get; } = new(NoValues, NoTypes);

    /// <summary>Returns a copy that also has the arguments of a call or object creation.</summary>
    public ArgumentBindings WithCall(IOperation callOrCreation)
    {
        if (callOrCreation is IObjectCreationOperation { Constructor: { } constructor } creation)
        {
            var withConstructorArguments = _values;
            foreach (var argument in creation.Arguments)
            {
                var parameter = constructor.OriginalDefinition.Parameters[argument.Parameter!.Ordinal];
                withConstructorArguments = withConstructorArguments.SetItem(parameter, argument.Value);
            }

            return new(withConstructorArguments, _types);
        }

        var call = (IInvocationOperation)callOrCreation;
        var method = (call.TargetMethod.ReducedFrom ?? call.TargetMethod).OriginalDefinition;
        var values = _values;
        foreach (var argument in call.Arguments)
        {
            if (argument.Parameter is { } parameter && parameter.Ordinal < method.Parameters.Length)
            {
                values = values.SetItem(method.Parameters[parameter.Ordinal], argument.Value);
            }
        }

        if (call.Instance is { } instance && method.GetReceiverParameter() is { } receiverParameter)
        {
            values = values.SetItem(receiverParameter, instance);
        }

        var types = _types;
        for (var i = 0; i < method.TypeParameters.Length && i < call.TargetMethod.TypeArguments.Length; i++)
        {
            types = types.SetItem(method.TypeParameters[i], SubstituteTypeParameter(call.TargetMethod.TypeArguments[i]));
        }

        return new(values, types);
    }

    /// <summary>Returns the argument that is bound to a parameter, or null if there is none.</summary>
    public IOperation? FindBoundArgument(IParameterSymbol parameter) =>
        _values.TryGetValue(parameter.OriginalDefinition, out var value) ? value : null;

    /// <summary>Returns the type that is bound to a type parameter. Any other type is returned unchanged.</summary>
    public ITypeSymbol SubstituteTypeParameter(ITypeSymbol type) =>
        type is ITypeParameterSymbol && _types.TryGetValue(type, out var typeArgument) ? typeArgument : type;
}
