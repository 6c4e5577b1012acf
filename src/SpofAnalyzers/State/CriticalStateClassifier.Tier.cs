namespace SpofAnalyzers.State;

/// <content>Assigns the tier, which indicates how strong the evidence is that the state is critical.</content>
internal sealed partial class CriticalStateClassifier
{
    /// <summary>The words that identify statistics and telemetry.</summary>
    private static readonly string[] StatisticWords = ["Metric", "Statistic", "Stat", "Telemetry", "Diagnostic", "Counter"];

    /// <summary>The words that identify a counter that only limits log output.</summary>
    private static readonly string[] LogWords = ["Log", "Logger", "Logging", "Once"];

    /// <summary>
    /// The words that identify caches, statistics, throttling, settings or test doubles. State with such a name gets tier B at most.
    /// </summary>
    private static readonly string[] AuxiliaryDataWords =
    [
        "Notifier",
        "Monitor",
        "Throttle",
        "Throttler",
        "RateLimit",
        "RateLimiter",
        "Debounce",
        "Debouncer",
        "Cache",
        "Cached",
        "Memo",
        "Options",
        "Builder",
        "Setting",
        "Pool",
        "Circuit",
        "Breaker",
        "Fake",
        "Mock",
        "Stub",
        .. StatisticWords,
    ];

    private static readonly string[] AttemptWords = ["Attempt", "Failure", "Tries", "Retry", "Retries", "Error"];

    /// <summary>The words that distinguish retries of background work from user attempts, which can lock an account.</summary>
    private static readonly string[] BackgroundWorkWords = ["Delivery", "Redelivery", "Message", "Consumer", "Job", "Reconnect"];

    private static readonly string[] MemoizationWords = ["Cache", "Cached", "Memo", "Compiled"];

    /// <summary>
    /// Returns true if the member counts retries of background work. Losing it only causes a few more attempts.
    /// </summary>
    private bool IsWorkRetryCounter(StateMember member) =>
        AttemptWords.Any(w => ContainsWord(member.Symbol.Name, w))
        && (
            CodePhase.IsHostedService(owner)
            || BackgroundWorkWords.Any(w => ContainsWord(owner.Name, w) || ContainsWord(member.Symbol.Name, w))
        );

    /// <summary>
    /// Returns true if the member is named and used like a cache: every function that reads it adds missing entries, and no entry
    /// is modified.
    /// </summary>
    private bool IsMemoizationCache(StateMember member, IReadOnlyList<StateUse> uses)
    {
        if (_isOwnerConfiguredAsCritical || GetShape(member) != StateShape.Map)
        {
            return false;
        }

        if (IsElementConfiguredAsCritical(member.Container!.ElementType) || DescribeByName(member) is not null)
        {
            return false;
        }

        var isNamedLikeCache = MemoizationWords.Any(w => ContainsWord(member.Symbol.Name, w));
        if (!isNamedLikeCache || uses.Any(u => u.IsReadModifyWrite))
        {
            return false;
        }

        var usesByFunction = uses.Where(u => !u.IsAssignment && u.Kind != ContainerOperation.Clear).GroupBy(u => u.Scope);
        return usesByFunction.All(function =>
            function.Any(u => u.IsLookup) && function.Any(u => u.Kind == ContainerOperation.Insert)
        );
    }

    /// <summary>Returns true if the name of the member or its containing type indicates statistics.</summary>
    private bool HasStatisticName(StateMember member) =>
        StatisticWords.Any(w => ContainsWord(owner.Name, w) || ContainsWord(member.Symbol.Name, w));

    private bool HasLoggingName(StateMember member) =>
        LogWords.Any(w => ContainsWord(owner.Name, w) || ContainsWord(member.Symbol.Name, w));

    private StateTier DetermineTier(
        StateMember member,
        StateShape shape,
        IReadOnlyList<(StateUse Use, InsertedDataKind Content)> insertions,
        IReadOnlyList<StateUse> uses,
        IReadOnlyList<StateUse> removals
    )
    {
        if (_isOwnerConfiguredAsCritical || IsElementConfiguredAsCritical(member.Container?.ElementType ?? member.Type))
        {
            return StateTier.A;
        }

        if (MayBeCopyOrAuxiliaryData(member, insertions))
        {
            return StateTier.B;
        }

        var isTierA = shape switch
        {
            StateShape.Counter => true,
            StateShape.Queue => !IsRingBuffer(insertions.Select(i => i.Use), removals),
            StateShape.Map => CanBeEntityIdType(member.Container!.KeyType!)
                && (
                    removals.Any(r => r.Kind == ContainerOperation.Remove)
                    || insertions.Any(i => i.Use.IsReadModifyWrite || UsesPreviousValue(i.Use, uses))
                ),
            _ => false,
        };
        return isTierA ? StateTier.A : StateTier.B;
    }

    private bool MayBeCopyOrAuxiliaryData(
        StateMember member,
        IReadOnlyList<(StateUse Use, InsertedDataKind Content)> insertions
    ) =>
        insertions.All(i => i.Content == InsertedDataKind.Accumulated || IsGetOrAddWithFactory(i.Use))
        || HoldsAuxiliaryData(member)
        || insertions.All(i => IsInUncalledSetupMethod(i.Use));

    /// <summary>
    /// Returns true if the inserting method also reads and uses the previous value. An auction that compares a new bid with the
    /// current one does so, and a cache does not.
    /// </summary>
    private static bool UsesPreviousValue(StateUse insertion, IReadOnlyList<StateUse> uses) =>
        uses.Any(u => u.IsLookup && u.IsRetrievedValueUsed && u.Scope == insertion.Scope);

    /// <summary>Returns true if items are removed only by functions that also add items, as in a bounded history.</summary>
    private static bool IsRingBuffer(IEnumerable<StateUse> insertions, IReadOnlyList<StateUse> removals)
    {
        var scopes = new HashSet<IOperation>(insertions.Select(i => i.Scope));
        return removals.Count > 0 && removals.All(r => scopes.Contains(r.Scope));
    }

    /// <summary>
    /// Returns true for <c>GetOrAdd(key, factory)</c>, which indicates memoization unless it adds a blank entry.
    /// </summary>
    private static bool IsGetOrAddWithFactory(StateUse use) =>
        use is { Kind: ContainerOperation.GetOrAdd, IsItemMutation: false }
        && use.Values.Any(InsertionClassifier.IsDelegateValue)
        && !InsertionClassifier.ReturnsBlankEntry(use);

    private static bool CanBeEntityIdType(ITypeSymbol keyType)
    {
        keyType = DomainTypeClassifier.UnwrapNullable(keyType);
        var isInteger = keyType.SpecialType is >= SpecialType.System_SByte and <= SpecialType.System_UInt64;
        if (isInteger || keyType.IsTupleType || keyType.Name == "Guid" || keyType.SpecialType == SpecialType.System_String)
        {
            return true;
        }

        return keyType.TypeKind == TypeKind.Struct && keyType.Locations.Any(l => l.IsInSource);
    }

    /// <summary>Returns true if the member holds auxiliary data, such as logs, delayed notifications or statistics.</summary>
    private bool HoldsAuxiliaryData(StateMember member)
    {
        if (owner.AllInterfaces.Any(i => i.Name is "ILoggerProvider" or "ILogger" or "ILogEventSink"))
        {
            return true;
        }

        var hasAuxiliaryName = AuxiliaryDataWords.Any(w =>
            ContainsWord(owner.Name, w) || ContainsWord(member.Symbol.Name, w) || ContainsWord(GetElementName(member), w)
        );
        if (hasAuxiliaryName || ContainsWord(GetElementName(member), "Connection"))
        {
            return true;
        }

        return owner.GetMembers().Any(IsTimerField);
    }

    private static bool IsTimerField(ISymbol member) =>
        member is IFieldSymbol { Type: { Name: "Timer" or "PeriodicTimer" or "ITimer" } type }
        && ContainerOperations.IsBaseClassLibraryType(type);

    /// <summary>Returns true if the word, or its plural, occurs as a whole word in a PascalCase or snake_case name.</summary>
    private static bool ContainsWord(string name, string word)
    {
        for (
            var start = name.IndexOf(word, StringComparison.OrdinalIgnoreCase);
            start >= 0;
            start = name.IndexOf(word, start + 1, StringComparison.OrdinalIgnoreCase)
        )
        {
            var end = start + word.Length;
            var hasPluralSuffix = end < name.Length && name[end] == 's';
            end += hasPluralSuffix ? 1 : 0;
            var startsWord = start == 0 || name[start - 1] == '_' || char.IsUpper(name[start]);
            var endsWord = end == name.Length || !char.IsLower(name[end]);
            if (startsWord && endsWord)
            {
                return true;
            }
        }

        return false;
    }
}
