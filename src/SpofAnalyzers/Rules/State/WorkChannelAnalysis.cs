using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>Finds the in-memory channels that hold accepted work, and checks whether the work is persisted first.</summary>
internal static class WorkChannelAnalysis
{
    private static readonly string[] ChannelFactoryMethodNames =
    [
        "CreateUnbounded",
        "CreateBounded",
        "CreateUnboundedPrioritized",
    ];

    private static readonly string[] ChannelReadMethodNames = ["ReadAllAsync", "ReadAsync", "TryRead"];

    /// <summary>
    /// Returns the collection or channel that a call is made on: <c>queue</c> for <c>queue.Enqueue(…)</c>, and <c>channel</c> for
    /// <c>channel.Writer.TryWrite(…)</c>.
    /// </summary>
    public static IOperation GetContainerReference(IOperation receiver) =>
        receiver.UnwrapConversions() is IPropertyReferenceOperation { Property.Name: "Writer", Instance: { } channel } writer
        && ContainerOperations.IsChannelReaderOrWriter(writer.Type!)
            ? channel.UnwrapConversions()
            : receiver.UnwrapConversions();

    /// <summary>Returns the item type, the creation and a read of the injected channel that the call writes to.</summary>
    /// <returns>Null unless the compilation registers the channel as a singleton and a hosted service reads it.</returns>
    public static (INamedTypeSymbol Item, IOperation Creation, IOperation Reading)? FindInjectedChannel(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var container = GetContainerReference(call.Instance!);
        if (container is not (IParameterReferenceOperation or IFieldReferenceOperation or IPropertyReferenceOperation))
        {
            return null;
        }

        if (container.Type is not INamedTypeSymbol { Name: "Channel" or "ChannelWriter", TypeArguments: [INamedTypeSymbol item] })
        {
            return null;
        }

        if (call.GetEnclosingSymbol()?.ContainingType is not { } type || CodePhase.IsHostedService(type))
        {
            return null;
        }

        if (StateIndex.GetOrCreate(context).DomainTypes.FindDomainType(item) is not { } domainType)
        {
            return null;
        }

        var creation = ChannelFactoryMethodNames
            .SelectMany(n => CallSearch.FindCallsByName(n, context, cancellationToken))
            .FirstOrDefault(c => CreatesSingletonChannel(c, item));
        var reading = ChannelReadMethodNames
            .SelectMany(n => CallSearch.FindCallsByName(n, context, cancellationToken))
            .FirstOrDefault(c => ReadsChannelInHostedService(c, item));
        if (creation is null || reading is null || ContainerOperations.MentionsDropMode(creation.Syntax))
        {
            return null;
        }

        return (domainType, creation, reading);
    }

    private static bool CreatesSingletonChannel(IInvocationOperation call, INamedTypeSymbol item) =>
        call.TargetMethod.TypeArguments is [var createdType]
        && SymbolEqualityComparer.Default.Equals(createdType, item)
        && IsRegisteredAsSingleton(call);

    private static bool ReadsChannelInHostedService(IInvocationOperation call, INamedTypeSymbol item) =>
        call.Instance?.Type is INamedTypeSymbol { TypeArguments: [var readType] }
        && SymbolEqualityComparer.Default.Equals(readType, item)
        && CodePhase.IsHostedService(call.GetEnclosingSymbol()?.ContainingType);

    /// <summary>Returns true if the enclosing function, or every caller of it, writes to a store before the call.</summary>
    public static bool IsPersistedBeforeEnqueue(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (HasPrecedingStoreWrite(call))
        {
            return true;
        }

        if (SourceOperations.Get(context).GetEnclosingMethod(call, cancellationToken) is not { } method)
        {
            return false;
        }

        var callers = Callers
            .Get(context)
            .FindReferences(method, cancellationToken)
            .Select(r => r.GetCall(cancellationToken))
            .OfType<IInvocationOperation>()
            .ToList();
        return callers.Count > 0 && callers.TrueForAll(HasPrecedingStoreWrite);
    }

    /// <summary>Returns true if the enclosing function writes to a store before the operation.</summary>
    public static bool HasPrecedingStoreWrite(IOperation operation) =>
        Callbacks
            .GetEnclosingExecutionUnit(operation)
            .Descendants()
            .OfType<IInvocationOperation>()
            .Any(c =>
                c.Syntax.SpanStart < operation.Syntax.SpanStart
                && !c.Syntax.Contains(operation.Syntax)
                && WriteThroughDetector.IsPersistenceCall(c)
            );

    /// <summary>Returns true if the created object is passed to a singleton registration, directly or through a local.</summary>
    private static bool IsRegisteredAsSingleton(IOperation creation)
    {
        var uses = new FlowSearch<IOperation>([creation], GetReadsOfInitializedLocal);
        return uses.Any(IsInSingletonRegistration) == true;

        static IEnumerable<IOperation> GetReadsOfInitializedLocal(IOperation use) =>
            use.GetAncestors().OfType<IVariableDeclaratorOperation>().Take(1).SelectMany(v => ValueFlow.FindReads(v.Symbol, use));

        static bool IsInSingletonRegistration(IOperation use) =>
            use.GetAncestors().TakeWhile(a => a is not IVariableDeclaratorOperation).Any(ServiceRegistrations.IsSingleton);
    }
}
