namespace SpofAnalyzers.State;

/// <summary>
/// Determines which members of a type are critical in-process state and assigns their tier. The conditions are documented in
/// <c>docs/rules/SPOF4001.md</c>.
/// </summary>
internal sealed partial class StateDefinition(INamedTypeSymbol owner, StateIndex index, CancellationToken cancellationToken)
{
    /// <summary>The verbs that identify setup methods, which other projects call during startup.</summary>
    private static readonly string[] SetupWords =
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

    private readonly Dictionary<CodeBody, (BodyFlow Flow, ValueOrigins Origins)> _flows = [];
    private readonly bool _isListedOwner = IsListed(owner, index.Context.Options.StateTypesCritical);

    /// <summary>Returns true if the member can be critical state, based on its types and names without its uses.</summary>
    public bool MayBeCritical(StateMember member) => HoldsData(member) || MayHandOver(member) || MayBeRegistry(member);

    private bool HoldsData(StateMember member)
    {
        if (member.Container is not { } container)
        {
            return true;
        }

        if (_isListedOwner || IsListedElement(container.Element))
        {
            return true;
        }

        if (
            (member.Type.Name == "Channel" && ContainerOperations.DropsItems(owner, cancellationToken))
            || (IsCounter(container) && CountsAttempts(member))
        )
        {
            return false;
        }

        return (container.Key is null || !DomainContent.IsPlumbing(container.Key))
            && !DomainContent.IsPlumbing(container.Element)
            && (
                IsCounter(container)
                || (index.Content.Find(container.Element) is { } domain && !IsCopy(domain))
                || MeaningOf(member) is not null
            );
    }

    /// <summary>Analyzes how the bodies use the member. Returns null if it is not critical state.</summary>
    public StateFact? StateFromUses(StateMember member, IReadOnlyList<CodeBody> bodies)
    {
        var uses = new List<StateUse>();
        foreach (var body in bodies)
        {
            cancellationToken.ThrowIfCancellationRequested();
            uses.AddRange(StateUses.In(body, member, GetFlowAnalysis(body).Flow));
        }

        var data = FindData(member, uses);
        return data is { Tier: StateTier.A } ? data : FindRegistry(member, uses) ?? data;
    }

    private StateFact? FindData(StateMember member, List<StateUse> uses)
    {
        var holdsData = HoldsData(member);
        if (!holdsData && !MayHandOver(member))
        {
            return null;
        }

        var meaning = holdsData ? MeaningOf(member) : HandedOver(member, uses);
        if ((!holdsData && meaning is null) || IsMemo(member, uses))
        {
            return null;
        }

        var shape = meaning is null ? ShapeOf(member) : member.Container!.Shape;
        if (IsUnusedInDecisions(member, shape, uses))
        {
            return null;
        }

        var insertions = new List<(StateUse Use, InsertedContent Content)>();
        foreach (var use in uses)
        {
            if (!IsInsertion(use, shape))
            {
                continue;
            }

            var content =
                meaning is null || (!holdsData && IsKeyMade(use))
                    ? InsertionContent.ContentOfInsertion(use, shape, GetFlowAnalysis(use.Body).Origins, uses)
                    : ContentOfMark(use, GetFlowAnalysis(use.Body).Origins);
            if (content is InsertedContent.Original or InsertedContent.Pile && !KeyIsConnection(use))
            {
                insertions.Add((use, content));
            }
        }

        // This check comes last because it searches the callers of the inserting code, which is expensive.
        var runtime = GetRuntimeInsertions(insertions);
        if (
            runtime.Length == 0
            || (shape == StateShape.Scalar && runtime.All(i => IsSetup(i.Use)))
            || runtime.Any(i => IsBacked(i.Use))
        )
        {
            return null;
        }

        var removals = GetRuntimeRemovals(uses);
        if (shape == StateShape.Queue && IsPool(removals, member.Container!.Element))
        {
            return null;
        }

        var (insertion, _) = runtime[0];
        return new StateFact
        {
            Member = member.Symbol,
            Shape = shape,
            Tier = meaning is null ? TierOf(member, shape, runtime, uses, removals) : GetTier(meaning),
            IsOriginal =
                shape != StateShape.Scalar && !MayBeCopy(member, runtime) && !IsRingBuffer(runtime.Select(i => i.Use), removals),
            Description = member.Type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat),
            Element = meaning ?? ElementName(member),
            Location = member.Symbol.Locations.FirstOrDefault(l => l.IsInSource) ?? Location.None,
            Insertion = insertion.Location,
            Removal = removals.FirstOrDefault()?.Location,
            IsDrainedByHostedService = IsBatch(shape, removals) || (shape == StateShape.Queue && IsDrainedByHostedService(uses)),
            IsMessagingPersistence = owner.AllInterfaces.Any(i => IsMessagingContract(i.Name)),
        };
    }

    /// <summary>
    /// Returns true for a variable that no condition reads, or a counter that only serves logging or statistics.
    /// </summary>
    private bool IsUnusedInDecisions(StateMember member, StateShape shape, List<StateUse> uses) =>
        shape switch
        {
            StateShape.Scalar => !uses.Any(u => u.IsCondition),
            StateShape.Counter => CountsLogLines(member) || (IsStatistic(member) && !uses.Any(u => u.IsCondition || u.IsLookup)),
            _ => false,
        };

    /// <summary>
    /// Returns the insertions that run in production between startup and shutdown, the best one to report first.
    /// </summary>
    private (StateUse Use, InsertedContent Content)[] GetRuntimeInsertions(
        List<(StateUse Use, InsertedContent Content)> insertions
    ) =>
        insertions
            .Where(i =>
                !i.Use.IsInShutdown
                && !DevelopmentOnly.Covers(i.Use.Site)
                && !CodePhase.IsInitialization(i.Use.Site, index.Context, cancellationToken)
            )
            .OrderBy(i => i.Use.IsNested)
            .ThenBy(i => i.Content == InsertedContent.Pile)
            .ThenBy(i => i.Use.Site.Syntax.SyntaxTree.FilePath, StringComparer.Ordinal)
            .ThenBy(i => i.Use.Site.Syntax.SpanStart)
            .ToArray();

    /// <summary>Returns the removals outside of construction and shutdown, with single-item removals first.</summary>
    private static StateUse[] GetRuntimeRemovals(List<StateUse> uses) =>
        uses.Where(u => u.Kind is ContainerOperation.Remove or ContainerOperation.Clear && !u.IsInShutdown && !IsConstruction(u))
            .OrderBy(u => u.Kind)
            .ThenBy(u => u.Site.Syntax.SyntaxTree.FilePath, StringComparer.Ordinal)
            .ThenBy(u => u.Site.Syntax.SpanStart)
            .ToArray();

    /// <summary>Returns true if the name of the element type marks it as a cached copy, as in <c>CacheEntry</c>.</summary>
    private static bool IsCopy(INamedTypeSymbol element) => HasWord(element.Name, "Cache") || HasWord(element.Name, "Cached");

    private static bool IsInsertion(StateUse use, StateShape shape) =>
        shape switch
        {
            StateShape.Scalar => use.IsAssignment,
            StateShape.Counter => use.IsReadModifyWrite && !use.IsAssignment,
            _ => !use.IsAssignment
                && use.Kind is ContainerOperation.Insert or ContainerOperation.GetOrAdd or ContainerOperation.Update,
        };

    private static StateShape ShapeOf(StateMember member)
    {
        if (member.Container is not { } container)
        {
            return StateShape.Scalar;
        }

        return IsCounter(container) ? StateShape.Counter : container.Shape;
    }

    private static bool IsCounter(StateContainer container) =>
        container.Shape == StateShape.Map && DomainContent.IsNumber(container.Element);

    /// <summary>Returns true if a function that takes items also creates them, which indicates an object pool.</summary>
    private static bool IsPool(IReadOnlyList<StateUse> removals, ITypeSymbol element) =>
        removals.Any(r =>
            r.Scope.Descendants()
                .OfType<IObjectCreationOperation>()
                .Any(c => SymbolEqualityComparer.Default.Equals(c.Type, DomainContent.Unwrap(element)))
        );

    /// <summary>
    /// Returns true if the use is in a setup method of the owner that has no known callers. Other projects presumably call it
    /// during startup.
    /// </summary>
    private bool IsSetup(StateUse use) =>
        SymbolEqualityComparer.Default.Equals(use.Body.Owner.ContainingType, owner)
        && CallVerbs.StartsWithWord(use.Body.Owner.Name, SetupWords)
        && !Callers.Get(index.Context).FindReferences(use.Body.Owner, cancellationToken).Any();

    /// <summary>Returns true if the key is a connection ID. Connections need a backplane, not a shared store.</summary>
    private static bool KeyIsConnection(StateUse use) =>
        use.Key is { } key
        && key.Unwrapped() switch
        {
            IPropertyReferenceOperation { Property: { Name: "ConnectionId" } property } => !property.ContainingType.Locations.Any(
                l => l.IsInSource
            ),
            IParameterReferenceOperation parameter => parameter.Parameter.Name == "connectionId",
            _ => false,
        };

    private bool IsBacked(StateUse use)
    {
        if (WriteThrough.IsIn(use.Scope))
        {
            return true;
        }

        if (use.Body.Owner is not IMethodSymbol { DeclaredAccessibility: Accessibility.Private } method)
        {
            return false;
        }

        // A private helper counts if every caller writes to a store.
        var calls = Callers.Get(index.Context).FindKnown(method, cancellationToken);
        return calls.Count > 0 && calls.All(c => WriteThrough.IsIn(Callbacks.GetScope(c)));
    }

    /// <summary>Returns true if the owner is a hosted service that collects items and forwards them in batches.</summary>
    private bool IsBatch(StateShape shape, IReadOnlyList<StateUse> removals) =>
        shape is StateShape.List or StateShape.Queue && removals.Count > 0 && CodePhase.IsHosted(owner);

    private bool IsDrainedByHostedService(IReadOnlyList<StateUse> uses)
    {
        foreach (var use in uses)
        {
            var isExit = use.Kind == ContainerOperation.Remove || (use.Kind == ContainerOperation.None && ExposesReader(use));
            if (!isExit)
            {
                continue;
            }

            var member = CodeBody.Named(use.Body.Owner);
            if (CodePhase.IsHosted(member.ContainingType) || IsUsedByHostedService(member))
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
            .Any(r => CodePhase.IsHosted(r.GetContainingType(cancellationToken)));

    private static bool ExposesReader(StateUse use) =>
        use
            .Site.Ancestors()
            .TakeWhile(a => a is IPropertyReferenceOperation or IConversionOperation or IReturnOperation)
            .Any(a => a is IReturnOperation);

    private static bool IsConstruction(StateUse use) =>
        use.Body.Owner is IFieldSymbol or IMethodSymbol { MethodKind: MethodKind.Constructor or MethodKind.StaticConstructor };

    private static bool IsMessagingContract(string name) =>
        name.IndexOf("Outbox", StringComparison.Ordinal) >= 0
        || name.IndexOf("Saga", StringComparison.Ordinal) >= 0
        || name.IndexOf("MessagePersistence", StringComparison.Ordinal) >= 0;

    private bool IsListedElement(ITypeSymbol element) =>
        index.Context.Options.StateTypesCritical.Count > 0
        && (
            IsListed(element, index.Context.Options.StateTypesCritical)
            || (index.Content.Find(element) is { } domain && IsListed(domain, index.Context.Options.StateTypesCritical))
        );

    private static bool IsListed(ITypeSymbol type, IReadOnlyCollection<string> names) =>
        names.Count > 0 && (names.Contains(type.Name) || names.Contains(type.ToDisplayString()));

    private string ElementName(StateMember member)
    {
        var element = member.Container?.Element ?? member.Type;
        return index.Content.Find(element)?.Name ?? element.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);
    }

    private (BodyFlow Flow, ValueOrigins Origins) GetFlowAnalysis(CodeBody body)
    {
        if (!_flows.TryGetValue(body, out var flow))
        {
            var dataFlow = new BodyFlow(body);
            _flows.Add(body, flow = (dataFlow, new ValueOrigins(dataFlow)));
        }

        return flow;
    }
}
