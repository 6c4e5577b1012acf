namespace SpofAnalyzers.State;

/// <summary>Specifies where the data that is inserted into a collection comes from.</summary>
internal enum InsertedContent
{
    /// <summary>The data does not depend on external input.</summary>
    None,

    /// <summary>The data is computed from the key, so it can be recomputed.</summary>
    Memo,

    /// <summary>The data is a copy that was read from another store.</summary>
    Copy,

    /// <summary>The data is read from another store and accumulated, so a later read cannot restore it.</summary>
    Pile,

    /// <summary>The data comes from a parameter, a request or a message and has no other source.</summary>
    Original,
}

/// <summary>Classifies the data that an insertion adds to a collection.</summary>
internal static class InsertionContent
{
    public static InsertedContent ContentOfInsertion(
        StateUse use,
        StateShape shape,
        ValueOrigins origins,
        IReadOnlyList<StateUse> uses
    )
    {
        var key = origins.OriginOfValues(use.Key);
        if (shape == StateShape.Counter)
        {
            return key.IsExternal ? InsertedContent.Original : InsertedContent.None;
        }

        var value = origins.OriginOfValues([.. use.Values]);
        if (use.IsNested)
        {
            return value.Direct.Count > 0 ? InsertedContent.Original : InsertedContent.None;
        }

        if (key.IsExternal && ReturnsBlankEntry(use))
        {
            return InsertedContent.Original;
        }

        if (use.Kind == ContainerOperation.GetOrAdd && use.Values.Any(IsFunction))
        {
            // A factory that calls a method is memoization. A factory that only wraps the caller's input stores original data.
            return value.Direct.Any(v => !key.Covers(v)) && !use.Values.Any(Calls)
                ? InsertedContent.Original
                : InsertedContent.Memo;
        }

        if (value.IsRead && value.Direct.Count == 0)
        {
            return shape == StateShape.Map || HasReload(use, uses) ? InsertedContent.Copy : InsertedContent.Pile;
        }

        if (
            shape == StateShape.Map
            && value.IsComputed
            && !IsPartOfValue(use)
            && !use.Values.All(IsEvent)
            && IsComputedFromKey(use, value, key, uses)
        )
        {
            return InsertedContent.Memo;
        }

        // A value that is stored under a random ID cannot be recreated under the same ID.
        var isNew = shape == StateShape.Map && key.IsRandom && value.IsComputed;
        return value.IsExternal || isNew || (key.IsExternal && (value.IsRandom || value.IsMade))
            ? InsertedContent.Original
            : InsertedContent.None;
    }

    /// <summary>
    /// Returns true for <c>return map.GetOrAdd(key, _ => new Cart())</c>. The factory computes nothing from the key, so the entry
    /// exists only for callers to fill.
    /// </summary>
    public static bool ReturnsBlankEntry(StateUse use) =>
        use is { Kind: ContainerOperation.GetOrAdd, Values: [var factory] }
        && use.Site.User() is IReturnOperation
        && ObjectSettings.Lambda(factory) is { } lambda
        && SourceBodies.Returned(lambda.Body).ToList() is [var entry]
        && entry.Core()
            is IObjectCreationOperation { Arguments: [], Initializer: null, Type.DeclaringSyntaxReferences.IsEmpty: false };

    /// <summary>
    /// Returns true if the key is a member of the value (<c>order.Id</c>), so the value is not computed from it.
    /// </summary>
    private static bool IsPartOfValue(StateUse use) =>
        use.Key is { } key
        && key.Unwrapped() is IMemberReferenceOperation
        && BodyFlow.RootLocal(key) is { } local
        && use.Values.Any(v => SymbolEqualityComparer.Default.Equals(BodyFlow.RootLocal(v), local));

    /// <summary>
    /// Returns true if the value is a new record with the current time, such as a seat reservation. It cannot be recomputed from
    /// its key.
    /// </summary>
    private static bool IsEvent(IOperation value) =>
        !Calls(value)
        && value.Core() is IObjectCreationOperation { Type.IsRecord: true }
        && value
            .Descendants()
            .Any(o => o is IPropertyReferenceOperation { Property: { Name: "UtcNow" or "Now", IsStatic: true } });

    private static bool IsComputedFromKey(StateUse use, ValueOrigin value, ValueOrigin key, IReadOnlyList<StateUse> uses)
    {
        var isGuarded = uses.Any(u => u.IsLookup && u.Scope == use.Scope);
        if (value.IsCoveredBy(key))
        {
            return !value.IsRandom && (!value.IsMade || isGuarded);
        }

        // In the "TryGetValue, else compute" pattern, inputs other than the key may only be arguments of the computation.
        return isGuarded && value.Direct.All(key.Covers) && value.Through.Any(key.Covers);
    }

    /// <summary>Returns true if the same function clears or replaces the collection, which indicates a refresh.</summary>
    private static bool HasReload(StateUse use, IReadOnlyList<StateUse> uses) =>
        uses.Any(u => (u.Kind == ContainerOperation.Clear || u.IsAssignment) && u.Scope == use.Scope);

    /// <summary>Returns true if the value is a lambda, a method group or any other expression of a delegate type.</summary>
    public static bool IsFunction(IOperation value) =>
        value.Unwrapped()
            is IDelegateCreationOperation
                or IAnonymousFunctionOperation
                or IMethodReferenceOperation
                or { Type.TypeKind: TypeKind.Delegate };

    private static bool Calls(IOperation value) =>
        value
            .DescendantsAndSelf()
            .Any(o =>
                o is IMethodReferenceOperation
                || (
                    o is IInvocationOperation { TargetMethod.ContainingType: { } type }
                    && !ContainerOperations.IsBaseClassLibrary(type)
                )
            );
}
