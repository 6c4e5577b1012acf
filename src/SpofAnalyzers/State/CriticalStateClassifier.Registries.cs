namespace SpofAnalyzers.State;

/// <content>
/// Detects registries of connections and sessions, in which separate operations add, look up and remove an entry. In a pool or a
/// cache, by contrast, the operation that reads an entry also creates it.
/// </content>
internal sealed partial class CriticalStateClassifier
{
    private const string ConnectedClientsDescription = "the connected clients";

    private static readonly string[] RegistryWords = ["Connection", "Session", "Online", "Presence", "Subscriber"];

    /// <summary>The library types through which a server writes to a connected client.</summary>
    private static readonly string[] ClientHandleTypeNames =
    [
        "WebSocket",
        "HttpResponse",
        "IServerStreamWriter",
        "IClientProxy",
        "ISingleClientProxy",
    ];

    private bool MayBeConnectionRegistry(StateMember member)
    {
        if (member.Container is not { KeyType: { } key, ElementType: var element } || !CanBeEntityIdType(key))
        {
            return false;
        }

        var item = StateContainer.FromType(element)?.ElementType ?? element;
        var hasRegistryName = RegistryWords.Any(word => ContainsWord(member.Symbol.Name, word) || ContainsWord(owner.Name, word));
        return ClientHandleTypeNames.Contains(item.Name)
            || (hasRegistryName && (IsTokenLikeType(item) || index.DomainTypes.IsApplicationType(item)));
    }

    private StateFact? AnalyzeAsConnectionRegistry(StateMember member, IReadOnlyList<StateUse> uses)
    {
        if (!MayBeConnectionRegistry(member))
        {
            return null;
        }

        var insertion = uses.FirstOrDefault(use => RegistersConnection(use, member, uses));
        var otherUses = uses.Where(use =>
                use.Scope != insertion?.Scope && !use.IsInShutdown && !IsInConstructorOrInitializer(use)
            )
            .ToList();
        var removal = otherUses.Find(use => use.Kind == ContainerOperation.Remove);
        if (insertion is null || removal is null)
        {
            return null;
        }

        var isUsedElsewhere = otherUses.Exists(use => use.Scope != removal.Scope);
        if (!isUsedElsewhere || IsBackedByPersistentStore(insertion))
        {
            return null;
        }

        return new()
        {
            Member = member.Symbol,
            Shape = StateShape.Map,
            Tier = StateTier.A,
            IsSourceOfTruth = true,
            Description = member.Type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat),
            ElementDescription = ConnectedClientsDescription,
            Location = member.Symbol.Locations[0],
            InsertionLocation = insertion.Location,
            RemovalLocation = removal.Location,
        };
    }

    private bool RegistersConnection(StateUse use, StateMember member, IReadOnlyList<StateUse> uses)
    {
        if (!IsInsertion(use, StateShape.Map))
        {
            return false;
        }

        var origin = GetFlowAnalysis(use.Body).Origins.TraceOrigin([.. use.Values, use.Key]);
        if (!origin.HasExternalInput || IsCreatedOnMiss(use, uses) || IsPerConnectionValue(use, member))
        {
            return false;
        }

        return !IsInUncalledSetupMethod(use)
            && !DevelopmentOnlyCode.IsDevelopmentOnly(use.Site)
            && !CodePhase.IsInitialization(use.Site, index.Context, cancellationToken);
    }

    /// <summary>Returns true for a string or token that is stored by connection ID. Reconnecting restores such a value.</summary>
    private static bool IsPerConnectionValue(StateUse insertion, StateMember member) =>
        IsKeyedByConnectionId(insertion) && IsTokenLikeType(member.Container!.ElementType);

    /// <summary>Returns true if the inserting code can create the entry itself, as a pool does when it opens a connection.</summary>
    private bool IsCreatedOnMiss(StateUse insertion, IReadOnlyList<StateUse> uses)
    {
        var dataKind = InsertionClassifier.ClassifyInsertion(
            insertion,
            StateShape.Map,
            GetFlowAnalysis(insertion.Body).Origins,
            uses
        );
        return dataKind is InsertedDataKind.Memoized or InsertedDataKind.Copy && !insertion.Values.Any(IsParameterOrCollection);

        bool IsParameterOrCollection(IOperation value) =>
            value.UnwrapConversionsAndAwaits() is IParameterReferenceOperation
            || StateContainer.FromType(value.UnwrapConversionsAndAwaits().Type ?? owner) is not null;
    }
}
