namespace SpofAnalyzers.State;

/// <content>
/// Detects registries of connections and sessions, in which separate operations add, look up and remove an entry. In a pool or a
/// cache, by contrast, the operation that reads an entry also creates it.
/// </content>
internal sealed partial class StateDefinition
{
    private const string Connections = "the connected clients";

    private static readonly string[] RegistryWords = ["Connection", "Session", "Online", "Presence", "Subscriber"];

    /// <summary>The library types through which a server writes to a connected client.</summary>
    private static readonly string[] ClientHandles =
    [
        "WebSocket",
        "HttpResponse",
        "IServerStreamWriter",
        "IClientProxy",
        "ISingleClientProxy",
    ];

    private bool MayBeRegistry(StateMember member)
    {
        if (member.Container is not { Key: { } key, Element: var element } || !IsIdentity(key))
        {
            return false;
        }

        var item = StateContainer.ContainerOfType(element)?.Element ?? element;
        var isNamed = RegistryWords.Any(word => HasWord(member.Symbol.Name, word) || HasWord(owner.Name, word));
        return ClientHandles.Contains(item.Name) || (isNamed && (IsText(item) || index.Content.IsOwn(item)));
    }

    private StateFact? FindRegistry(StateMember member, IReadOnlyList<StateUse> uses)
    {
        if (!MayBeRegistry(member))
        {
            return null;
        }

        var insertion = uses.FirstOrDefault(use =>
            IsInsertion(use, StateShape.Map)
            && GetFlowAnalysis(use.Body).Origins.OriginOfValues([.. use.Values, use.Key]).IsExternal
            && !IsCreatedOnMiss(use, uses)
            && !IsPropertyOfConnection(use, member)
            && !IsSetup(use)
            && !DevelopmentOnly.Covers(use.Site)
            && !CodePhase.IsInitialization(use.Site, index.Context, cancellationToken)
        );
        var others = uses.Where(use => use.Scope != insertion?.Scope && !use.IsInShutdown && !IsConstruction(use)).ToList();
        var removal = others.Find(use => use.Kind == ContainerOperation.Remove);
        if (insertion is null || removal is null || !others.Exists(use => use.Scope != removal.Scope) || IsBacked(insertion))
        {
            return null;
        }

        return new()
        {
            Member = member.Symbol,
            Shape = StateShape.Map,
            Tier = StateTier.A,
            IsOriginal = true,
            Description = member.Type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat),
            Element = Connections,
            Location = member.Symbol.Locations[0],
            Insertion = insertion.Location,
            Removal = removal.Location,
        };
    }

    /// <summary>Returns true for a string or token that is stored by connection ID. Reconnecting restores such a value.</summary>
    private static bool IsPropertyOfConnection(StateUse insertion, StateMember member) =>
        KeyIsConnection(insertion) && IsText(member.Container!.Element);

    /// <summary>Returns true if a function can produce the entry itself, as a pool does when it opens a connection.</summary>
    private bool IsCreatedOnMiss(StateUse insertion, IReadOnlyList<StateUse> uses) =>
        InsertionContent.ContentOfInsertion(insertion, StateShape.Map, GetFlowAnalysis(insertion.Body).Origins, uses)
            is InsertedContent.Memo
                or InsertedContent.Copy
        && !insertion.Values.Any(value =>
            value.Core() is IParameterReferenceOperation || StateContainer.ContainerOfType(value.Core().Type ?? owner) is not null
        );
}
