namespace SpofAnalyzers.State;

/// <summary>Specifies where the data that is inserted into a collection comes from.</summary>
internal enum InsertedDataKind
{
    /// <summary>The data does not depend on external input.</summary>
    None,

    /// <summary>The data is computed from the key, so it can be recomputed.</summary>
    Memoized,

    /// <summary>The data is a copy that was read from another store.</summary>
    Copy,

    /// <summary>The data is read from another store and accumulated, so a later read cannot restore it.</summary>
    Accumulated,

    /// <summary>The data comes from a parameter, a request or a message and has no other source.</summary>
    Original,
}

/// <summary>Classifies the data that an insertion adds to a collection.</summary>
internal static class InsertionClassifier
{
    public static InsertedDataKind ClassifyInsertion(
        StateUse use,
        StateShape shape,
        ValueOriginTracer origins,
        IReadOnlyList<StateUse> uses
    )
    {
        var keyOrigin = origins.TraceOrigin(use.Key);
        if (shape == StateShape.Counter)
        {
            return keyOrigin.HasExternalInput ? InsertedDataKind.Original : InsertedDataKind.None;
        }

        var valueOrigin = origins.TraceOrigin([.. use.Values]);
        if (use.IsItemMutation)
        {
            return valueOrigin.DirectInputs.Count > 0 ? InsertedDataKind.Original : InsertedDataKind.None;
        }

        if (keyOrigin.HasExternalInput && ReturnsBlankEntry(use))
        {
            return InsertedDataKind.Original;
        }

        if (use.Kind == ContainerOperation.GetOrAdd && use.Values.Any(IsDelegateValue))
        {
            // A factory that calls a method is memoization. A factory that only wraps the caller's input stores original data.
            var wrapsCallerInput =
                valueOrigin.DirectInputs.Any(v => !keyOrigin.ContainsInput(v)) && !use.Values.Any(ContainsNonFrameworkCall);
            return wrapsCallerInput ? InsertedDataKind.Original : InsertedDataKind.Memoized;
        }

        if (valueOrigin.IsReadFromStore && valueOrigin.DirectInputs.Count == 0)
        {
            return shape == StateShape.Map || IsPartOfReload(use, uses) ? InsertedDataKind.Copy : InsertedDataKind.Accumulated;
        }

        var isComputedMapEntry = shape == StateShape.Map && valueOrigin.IsComputed;
        var mayBeMemoized = isComputedMapEntry && !IsKeyMemberOfValue(use) && !use.Values.All(IsTimestampedRecord);
        if (mayBeMemoized && IsComputedFromKey(use, valueOrigin, keyOrigin, uses))
        {
            return InsertedDataKind.Memoized;
        }

        // A value that is stored under a random ID cannot be recreated under the same ID.
        var hasGeneratedKey = isComputedMapEntry && keyOrigin.IsRandom;
        if (valueOrigin.HasExternalInput || hasGeneratedKey)
        {
            return InsertedDataKind.Original;
        }

        var isGeneratedForCaller = keyOrigin.HasExternalInput && (valueOrigin.IsRandom || valueOrigin.IsActionResult);
        return isGeneratedForCaller ? InsertedDataKind.Original : InsertedDataKind.None;
    }

    /// <summary>
    /// Returns true for <c>return map.GetOrAdd(key, _ => new Cart())</c>. The factory computes nothing from the key, so the entry
    /// exists only for callers to fill.
    /// </summary>
    public static bool ReturnsBlankEntry(StateUse use)
    {
        if (use is not { Kind: ContainerOperation.GetOrAdd, Values: [var factory] })
        {
            return false;
        }

        if (
            use.Site.GetParentSkippingConversions() is not IReturnOperation
            || ObjectPropertyValues.GetLambda(factory) is not { } lambda
        )
        {
            return false;
        }

        if (SourceOperations.GetReturnedValues(lambda.Body).ToList() is not [var entry])
        {
            return false;
        }

        return entry.UnwrapConversionsAndAwaits()
            is IObjectCreationOperation { Arguments: [], Initializer: null, Type.DeclaringSyntaxReferences.IsEmpty: false };
    }

    /// <summary>
    /// Returns true if the key is a member of the value (<c>order.Id</c>), so the value is not computed from it.
    /// </summary>
    private static bool IsKeyMemberOfValue(StateUse use)
    {
        if (use.Key is not { } key || key.UnwrapConversions() is not IMemberReferenceOperation)
        {
            return false;
        }

        return LocalDataFlow.FindRootLocal(key) is { } local
            && use.Values.Any(v => SymbolEqualityComparer.Default.Equals(LocalDataFlow.FindRootLocal(v), local));
    }

    /// <summary>
    /// Returns true if the value is a new record with the current time, such as a seat reservation. It cannot be recomputed from
    /// its key.
    /// </summary>
    private static bool IsTimestampedRecord(IOperation value) =>
        !ContainsNonFrameworkCall(value)
        && value.UnwrapConversionsAndAwaits() is IObjectCreationOperation { Type.IsRecord: true }
        && value
            .Descendants()
            .Any(o => o is IPropertyReferenceOperation { Property: { Name: "UtcNow" or "Now", IsStatic: true } });

    private static bool IsComputedFromKey(
        StateUse use,
        ValueOrigin valueOrigin,
        ValueOrigin keyOrigin,
        IReadOnlyList<StateUse> uses
    )
    {
        var isGuardedByLookup = uses.Any(u => u.IsLookup && u.Scope == use.Scope);
        if (valueOrigin.IsCoveredBy(keyOrigin))
        {
            return !valueOrigin.IsRandom && (!valueOrigin.IsActionResult || isGuardedByLookup);
        }

        // In the "TryGetValue, else compute" pattern, inputs other than the key may only be arguments of the computation.
        return isGuardedByLookup
            && valueOrigin.DirectInputs.All(keyOrigin.ContainsInput)
            && valueOrigin.IndirectInputs.Any(keyOrigin.ContainsInput);
    }

    /// <summary>Returns true if the same function clears or replaces the collection, which indicates a refresh.</summary>
    private static bool IsPartOfReload(StateUse use, IReadOnlyList<StateUse> uses) =>
        uses.Any(u => (u.Kind == ContainerOperation.Clear || u.IsAssignment) && u.Scope == use.Scope);

    /// <summary>Returns true if the value is a lambda, a method group or any other expression of a delegate type.</summary>
    public static bool IsDelegateValue(IOperation value) =>
        value.UnwrapConversions()
            is IDelegateCreationOperation
                or IAnonymousFunctionOperation
                or IMethodReferenceOperation
                or { Type.TypeKind: TypeKind.Delegate };

    private static bool ContainsNonFrameworkCall(IOperation value) =>
        value
            .DescendantsAndSelf()
            .Any(o =>
                o is IMethodReferenceOperation
                || (
                    o is IInvocationOperation { TargetMethod.ContainingType: { } type }
                    && !ContainerOperations.IsBaseClassLibraryType(type)
                )
            );
}
