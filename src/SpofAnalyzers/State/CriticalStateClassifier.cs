namespace SpofAnalyzers.State;

/// <summary>
/// Determines which members of a type hold critical in-process state, which is data that a restart would lose. Each gets a tier:
/// A for strong evidence, B for weaker evidence. The conditions are documented in <c>docs/rules/SPOF4001.md</c>.
/// </summary>
internal sealed partial class CriticalStateClassifier(
    INamedTypeSymbol owner,
    StateIndex index,
    CancellationToken cancellationToken
)
{
    /// <summary>The verbs that identify setup methods, which other projects call during startup.</summary>
    private static readonly string[] SetupVerbs =
    [
        "Register",
        "Configure",
        "Initialize",
        "Init",
        "Setup",
        "Seed",
        "Load",
        "AddModule",
    ];

    private readonly Dictionary<CodeBody, (LocalDataFlow Flow, ValueOriginTracer Origins)> _flowAnalysesByBody = [];
    private readonly bool _isOwnerConfiguredAsCritical = IsTypeInList(owner, index.Context.Options.CriticalStateTypes);

    /// <summary>Returns true if the member can be critical state, based on its types and names without its uses.</summary>
    public bool MayBeCritical(StateMember member) =>
        MayHoldDomainData(member) || MayPassDataBetweenRequests(member) || MayBeConnectionRegistry(member);

    private bool MayHoldDomainData(StateMember member)
    {
        if (member.Container is not { } container)
        {
            return true;
        }

        if (_isOwnerConfiguredAsCritical || IsElementConfiguredAsCritical(container.ElementType))
        {
            return true;
        }

        if (member.Type.Name == "Channel" && ContainerOperations.UsesDroppingChannel(owner, cancellationToken))
        {
            return false;
        }

        if (IsCounter(container) && IsWorkRetryCounter(member))
        {
            return false;
        }

        var hasInfrastructureKey = container.KeyType is not null && DomainTypeClassifier.IsInfrastructureType(container.KeyType);
        if (hasInfrastructureKey || DomainTypeClassifier.IsInfrastructureType(container.ElementType))
        {
            return false;
        }

        if (IsCounter(container))
        {
            return true;
        }

        var holdsDomainType = index.DomainTypes.FindDomainType(container.ElementType) is { } domain && !IsCacheEntryType(domain);
        return holdsDomainType || DescribeByName(member) is not null;
    }

    /// <summary>Analyzes how the bodies use the member. Returns null if it is not critical state.</summary>
    public StateFact? AnalyzeUses(StateMember member, IReadOnlyList<CodeBody> bodies)
    {
        var uses = new List<StateUse>();
        foreach (var body in bodies)
        {
            cancellationToken.ThrowIfCancellationRequested();
            uses.AddRange(StateUseFinder.FindUses(body, member, GetFlowAnalysis(body).Flow));
        }

        var dataState = AnalyzeAsDataStore(member, uses);
        return dataState is { Tier: StateTier.A } ? dataState : AnalyzeAsConnectionRegistry(member, uses) ?? dataState;
    }

    private StateFact? AnalyzeAsDataStore(StateMember member, List<StateUse> uses)
    {
        var mayHoldDomainData = MayHoldDomainData(member);
        if (!mayHoldDomainData && !MayPassDataBetweenRequests(member))
        {
            return null;
        }

        var description = mayHoldDomainData ? DescribeByName(member) : DescribeDataPassedBetweenRequests(member, uses);
        if ((!mayHoldDomainData && description is null) || IsMemoizationCache(member, uses))
        {
            return null;
        }

        var shape = description is null ? GetShape(member) : member.Container!.Shape;
        if (IsUnusedInDecisions(member, shape, uses))
        {
            return null;
        }

        var insertions = new List<(StateUse Use, InsertedDataKind Content)>();
        foreach (var use in uses)
        {
            if (!IsInsertion(use, shape))
            {
                continue;
            }

            var classifiesByValue = description is null || (!mayHoldDomainData && IsKeyGenerated(use));
            var origins = GetFlowAnalysis(use.Body).Origins;
            var dataKind = classifiesByValue
                ? InsertionClassifier.ClassifyInsertion(use, shape, origins, uses)
                : ClassifyKeyInsertion(use, origins);
            if (dataKind is InsertedDataKind.Original or InsertedDataKind.Accumulated && !IsKeyedByConnectionId(use))
            {
                insertions.Add((use, dataKind));
            }
        }

        // This check comes last because it searches the callers of the inserting code, which is expensive.
        var runtimeInsertions = GetRuntimeInsertions(insertions);
        if (runtimeInsertions.Length == 0)
        {
            return null;
        }

        var isOnlySetDuringSetup = shape == StateShape.Scalar && runtimeInsertions.All(i => IsInUncalledSetupMethod(i.Use));
        if (isOnlySetDuringSetup || runtimeInsertions.Any(i => IsBackedByPersistentStore(i.Use)))
        {
            return null;
        }

        var removals = GetRuntimeRemovals(uses);
        if (shape == StateShape.Queue && IsObjectPool(removals, member.Container!.ElementType))
        {
            return null;
        }

        var (insertion, _) = runtimeInsertions[0];
        var tier = description is null
            ? DetermineTier(member, shape, runtimeInsertions, uses, removals)
            : GetTierForDescription(description);
        var isSourceOfTruth =
            shape != StateShape.Scalar
            && !MayBeCopyOrAuxiliaryData(member, runtimeInsertions)
            && !IsRingBuffer(runtimeInsertions.Select(i => i.Use), removals);
        return new StateFact
        {
            Member = member.Symbol,
            Shape = shape,
            Tier = tier,
            IsSourceOfTruth = isSourceOfTruth,
            Description = member.Type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat),
            ElementDescription = description ?? GetElementName(member),
            Location = member.Symbol.Locations.FirstOrDefault(l => l.IsInSource) ?? Location.None,
            InsertionLocation = insertion.Location,
            RemovalLocation = removals.FirstOrDefault()?.Location,
            IsDrainedByHostedService =
                IsHostedServiceBatch(shape, removals) || (shape == StateShape.Queue && IsDrainedByHostedService(uses)),
            IsMessagingPersistence = owner.AllInterfaces.Any(i => IsSagaOrOutboxInterfaceName(i.Name)),
        };
    }

    /// <summary>
    /// Returns true for a variable that no condition reads, or a counter that only serves logging or statistics.
    /// </summary>
    private bool IsUnusedInDecisions(StateMember member, StateShape shape, List<StateUse> uses) =>
        shape switch
        {
            StateShape.Scalar => !uses.Any(u => u.IsCondition),
            StateShape.Counter => HasLoggingName(member)
                || (HasStatisticName(member) && !uses.Any(u => u.IsCondition || u.IsLookup)),
            _ => false,
        };

    /// <summary>
    /// Returns the insertions that run in production between startup and shutdown. The first is the clearest one to report: adding
    /// an item ranks before modifying one, and original data before data accumulated from another store.
    /// </summary>
    private (StateUse Use, InsertedDataKind Content)[] GetRuntimeInsertions(
        List<(StateUse Use, InsertedDataKind Content)> insertions
    ) =>
        insertions
            .Where(i => RunsInProductionAfterStartup(i.Use))
            .OrderBy(i => i.Use.IsItemMutation)
            .ThenBy(i => i.Content == InsertedDataKind.Accumulated)
            .ThenBy(i => i.Use.Site.Syntax.SyntaxTree.FilePath, StringComparer.Ordinal)
            .ThenBy(i => i.Use.Site.Syntax.SpanStart)
            .ToArray();

    private bool RunsInProductionAfterStartup(StateUse use) =>
        !use.IsInShutdown
        && !DevelopmentOnlyCode.IsDevelopmentOnly(use.Site)
        && !CodePhase.IsInitialization(use.Site, index.Context, cancellationToken);

    /// <summary>Returns the removals outside of construction and shutdown, with single-item removals first.</summary>
    private static StateUse[] GetRuntimeRemovals(List<StateUse> uses) =>
        uses.Where(u =>
                u.Kind is ContainerOperation.Remove or ContainerOperation.Clear
                && !u.IsInShutdown
                && !IsInConstructorOrInitializer(u)
            )
            .OrderBy(u => u.Kind)
            .ThenBy(u => u.Site.Syntax.SyntaxTree.FilePath, StringComparer.Ordinal)
            .ThenBy(u => u.Site.Syntax.SpanStart)
            .ToArray();

    /// <summary>Returns true if the name of the element type marks it as a cached copy, as in <c>CacheEntry</c>.</summary>
    private static bool IsCacheEntryType(INamedTypeSymbol element) =>
        ContainsWord(element.Name, "Cache") || ContainsWord(element.Name, "Cached");

    private static bool IsInsertion(StateUse use, StateShape shape) =>
        shape switch
        {
            StateShape.Scalar => use.IsAssignment,
            StateShape.Counter => use.IsReadModifyWrite && !use.IsAssignment,
            _ => !use.IsAssignment
                && use.Kind is ContainerOperation.Insert or ContainerOperation.GetOrAdd or ContainerOperation.Update,
        };

    private static StateShape GetShape(StateMember member)
    {
        if (member.Container is not { } container)
        {
            return StateShape.Scalar;
        }

        return IsCounter(container) ? StateShape.Counter : container.Shape;
    }

    private static bool IsCounter(StateContainer container) =>
        container.Shape == StateShape.Map && DomainTypeClassifier.IsNumericType(container.ElementType);

    /// <summary>Returns true if a function that takes items also creates them, which indicates an object pool.</summary>
    private static bool IsObjectPool(IReadOnlyList<StateUse> removals, ITypeSymbol element)
    {
        var creations = removals.SelectMany(removal => removal.Scope.Descendants().OfType<IObjectCreationOperation>());
        return creations.Any(creation =>
            SymbolEqualityComparer.Default.Equals(creation.Type, DomainTypeClassifier.UnwrapNullable(element))
        );
    }

    /// <summary>
    /// Returns true if the use is in a setup method of the analyzed type, such as <c>Register…</c>, that no analyzed code calls.
    /// Other projects presumably call it during startup.
    /// </summary>
    private bool IsInUncalledSetupMethod(StateUse use) =>
        SymbolEqualityComparer.Default.Equals(use.Body.Owner.ContainingType, owner)
        && MethodNameVerbs.StartsWithWord(use.Body.Owner.Name, SetupVerbs)
        && !Callers.Get(index.Context).FindReferences(use.Body.Owner, cancellationToken).Any();

    /// <summary>Returns true if the key is a connection ID. Connections need a backplane, not a shared store.</summary>
    private static bool IsKeyedByConnectionId(StateUse use) =>
        use.Key is { } key
        && key.UnwrapConversions() switch
        {
            IPropertyReferenceOperation { Property: { Name: "ConnectionId" } property } => !property.ContainingType.Locations.Any(
                l => l.IsInSource
            ),
            IParameterReferenceOperation parameter => parameter.Parameter.Name == "connectionId",
            _ => false,
        };

    private bool IsBackedByPersistentStore(StateUse use)
    {
        if (WriteThroughDetector.ContainsPersistenceCall(use.Scope))
        {
            return true;
        }

        if (use.Body.Owner is not IMethodSymbol { DeclaredAccessibility: Accessibility.Private } method)
        {
            return false;
        }

        // An insertion in a private helper is also backed by a store if every caller of the helper writes to one.
        var calls = Callers.Get(index.Context).FindKnownCalls(method, cancellationToken);
        return calls.Count > 0
            && calls.All(c => WriteThroughDetector.ContainsPersistenceCall(Callbacks.GetEnclosingExecutionUnit(c)));
    }

    /// <summary>Returns true if the owner is a hosted service that collects items and forwards them in batches.</summary>
    private bool IsHostedServiceBatch(StateShape shape, IReadOnlyList<StateUse> removals) =>
        shape is StateShape.List or StateShape.Queue && removals.Count > 0 && CodePhase.IsHostedService(owner);

    private bool IsDrainedByHostedService(IReadOnlyList<StateUse> uses)
    {
        foreach (var use in uses)
        {
            var handsOutItems =
                use.Kind == ContainerOperation.Remove || (use.Kind == ContainerOperation.None && IsReturnedToCaller(use));
            if (!handsOutItems)
            {
                continue;
            }

            var member = CodeBody.GetAssociatedMemberOrSelf(use.Body.Owner);
            if (CodePhase.IsHostedService(member.ContainingType) || IsUsedByHostedService(member))
            {
                return true;
            }
        }

        return false;
    }

    private bool IsUsedByHostedService(ISymbol member) =>
        Callers
            .Get(index.Context)
            .FindReferences(member, cancellationToken)
            .Any(r => CodePhase.IsHostedService(r.GetContainingType(cancellationToken)));

    private static bool IsReturnedToCaller(StateUse use) =>
        use
            .Site.GetAncestors()
            .TakeWhile(a => a is IPropertyReferenceOperation or IConversionOperation or IReturnOperation)
            .Any(a => a is IReturnOperation);

    private static bool IsInConstructorOrInitializer(StateUse use) =>
        use.Body.Owner is IFieldSymbol or IMethodSymbol { MethodKind: MethodKind.Constructor or MethodKind.StaticConstructor };

    private static bool IsSagaOrOutboxInterfaceName(string name) =>
        name.IndexOf("Outbox", StringComparison.Ordinal) >= 0
        || name.IndexOf("Saga", StringComparison.Ordinal) >= 0
        || name.IndexOf("MessagePersistence", StringComparison.Ordinal) >= 0;

    private bool IsElementConfiguredAsCritical(ITypeSymbol element) =>
        index.Context.Options.CriticalStateTypes.Count > 0
        && (
            IsTypeInList(element, index.Context.Options.CriticalStateTypes)
            || (
                index.DomainTypes.FindDomainType(element) is { } domain
                && IsTypeInList(domain, index.Context.Options.CriticalStateTypes)
            )
        );

    private static bool IsTypeInList(ITypeSymbol type, IReadOnlyCollection<string> names) =>
        names.Count > 0 && (names.Contains(type.Name) || names.Contains(type.ToDisplayString()));

    private string GetElementName(StateMember member)
    {
        var element = member.Container?.ElementType ?? member.Type;
        return index.DomainTypes.FindDomainType(element)?.Name
            ?? element.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);
    }

    private (LocalDataFlow Flow, ValueOriginTracer Origins) GetFlowAnalysis(CodeBody body)
    {
        if (!_flowAnalysesByBody.TryGetValue(body, out var flow))
        {
            var dataFlow = new LocalDataFlow(body);
            _flowAnalysesByBody.Add(body, flow = (dataFlow, new ValueOriginTracer(dataFlow)));
        }

        return flow;
    }
}
