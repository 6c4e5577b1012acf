namespace SpofAnalyzers.State;

/// <content>
/// What one request leaves under a key for another: a bare value that is taken out again, or callers who wait to be told. Their types show no data
/// of the system, their use shows that both requests must reach the same process.
/// </content>
internal sealed partial class StateDefinition
{
    private const string Subscribers = "the waiting subscribers";

    /// <summary>Words for what belongs to one process by nature: answers to its own requests, its connections, the handlers that each instance has.</summary>
    private static readonly string[] ProcessWords =
    [
        "Correlation",
        "Reply",
        "Replies",
        "Request",
        "Response",
        "Ack",
        "Connection",
        "Handler",
        "Event",
        "Type",
        "Lock",
        "InFlight",
    ];

    /// <summary>Types and uses prove a registry of subscribers. The other meanings rest on names or on bare values.</summary>
    private static StateTier GetTier(string meaning) => meaning == Subscribers ? StateTier.A : StateTier.B;

    private bool MayHandOver(StateMember member) =>
        member.Container is { Key: { } key, Element: var element }
        && IsIdentity(key)
        && (IsWaiter(element) || (IsText(element) && owner.DeclaringSyntaxReferences.Any(r => MayRemove(r.SyntaxTree))))
        && !IsOfProcess(member.Symbol.Name)
        && !IsAuxiliary(member);

    /// <summary>What is handed over, as a person would say it; null where nothing is.</summary>
    private string? HandedOver(StateMember member, IReadOnlyList<StateUse> uses)
    {
        // A code or a token is made by the first request, and only the second one brings it.
        var isTakenByCaller = IsText(member.Container!.Element) && uses.Any(u => TakesValue(u) && IsKeyedByCaller(u));
        var leaving = uses.Where(u =>
                IsInsertion(u, StateShape.Map) && !IsSetup(u) && (IsKeyedByCaller(u) || (isTakenByCaller && IsKeyMade(u)))
            )
            .ToList();
        var later = uses.Where(u => leaving.Count > 0 && !leaving.Exists(l => l.Scope == u.Scope) && !u.IsInShutdown).ToList();
        if (IsWaiter(member.Container!.Element))
        {
            return later.Exists(u => u.IsLookup || TakesValue(u)) ? Subscribers : null;
        }

        return
            later.Exists(u =>
                TakesValue(u) || (u.Kind == ContainerOperation.Remove && later.Exists(l => l.IsLookup && l.Scope == u.Scope))
            )
            && leaving.Exists(u =>
                InsertionContent.ContentOfInsertion(u, StateShape.Map, Flow(u.Body).Origins, uses) == InsertedContent.Original
            )
            ? "data passed between requests"
            : null;
    }

    private bool IsKeyedByCaller(StateUse use) =>
        Flow(use.Body).Origins.OriginOfValues(use.Key).Direct is { Count: > 0 } inputs
        && !inputs.Any(i => IsOfProcess(i.Root.Name + i.Path));

    private bool IsKeyMade(StateUse use) => Flow(use.Body).Origins.OriginOfValues(use.Key).Direct.Count == 0;

    private bool MayRemove(SyntaxTree tree) =>
        TreeSummary.SummaryOfFile(tree, cancellationToken) is var summary
        && (summary.MayMention("Remove") || summary.MayMention("TryRemove"));

    private static bool IsOfProcess(string name) => ProcessWords.Any(w => HasWord(name.Substring(name.LastIndexOf('.') + 1), w));

    private static bool TakesValue(StateUse use) =>
        use is { Kind: ContainerOperation.Remove, Site: IInvocationOperation call }
        && call.Arguments.Any(a => a is { Parameter.RefKind: RefKind.Out, Value: not IDiscardOperation });

    private static bool IsText(ITypeSymbol type) =>
        type
            is { SpecialType: SpecialType.System_String }
                or { Name: "Guid" }
                or IArrayTypeSymbol { ElementType.SpecialType: SpecialType.System_Byte }
        || (
            type is INamedTypeSymbol { IsTupleType: true } tuple
            && tuple.TupleElements.All(e => IsBare(e.Type))
            && tuple.TupleElements.Any(e => IsText(e.Type))
        );

    /// <summary>One function under a key is a table of handlers; several are subscribers.</summary>
    private static bool IsWaiter(ITypeSymbol type) =>
        type.Name == "TaskCompletionSource"
        || (
            StateContainer.ContainerOfType(type) is { Element: var item }
            && type.Name != "Channel"
            && (
                IsCallback(item)
                || (
                    !item.DeclaringSyntaxReferences.IsEmpty
                    && item.GetMembers()
                        .OfType<IFieldSymbol>()
                        .Any(f => f.AssociatedSymbol is not IEventSymbol && IsCallback(f.Type))
                )
            )
        );

    private static bool IsCallback(ITypeSymbol type) =>
        type is { TypeKind: TypeKind.Delegate } or { Name: "TaskCompletionSource" or "Channel" or "ChannelWriter" };
}
