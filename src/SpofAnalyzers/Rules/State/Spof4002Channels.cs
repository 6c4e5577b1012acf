using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>Finds the in-memory channels that hold accepted work, and checks whether the work is persisted first.</summary>
internal static class Spof4002Channels
{
    private static readonly string[] Creating = ["CreateUnbounded", "CreateBounded", "CreateUnboundedPrioritized"];

    private static readonly string[] Reading = ["ReadAllAsync", "ReadAsync", "TryRead"];

    /// <summary>
    /// Returns the reference to the container of a call's receiver. For a channel's writer, this is the channel.
    /// </summary>
    public static IOperation Held(IOperation receiver) =>
        receiver.Unwrapped() is IPropertyReferenceOperation { Property.Name: "Writer", Instance: { } channel } writer
        && ContainerOperations.IsChannelEnd(writer.Type!)
            ? channel.Unwrapped()
            : receiver.Unwrapped();

    /// <summary>Returns the item type, the creation and a read of the injected channel that the call writes to.</summary>
    /// <returns>Null unless the compilation registers the channel as a singleton and a hosted service reads it.</returns>
    public static (INamedTypeSymbol Item, IOperation Creation, IOperation Reading)? Shared(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var held = Held(call.Instance!);
        if (
            held is not (IParameterReferenceOperation or IFieldReferenceOperation or IPropertyReferenceOperation)
            || held.Type is not INamedTypeSymbol { Name: "Channel" or "ChannelWriter", TypeArguments: [INamedTypeSymbol item] }
            || call.EnclosingSymbol()?.ContainingType is not { } type
            || CodePhase.IsHosted(type)
            || StateIndex.StateInCompilation(context).Content.Find(item) is not { } domain
        )
        {
            return null;
        }

        var creation = Creating
            .SelectMany(n => CallSearch.CallsByName(n, context, cancellationToken))
            .FirstOrDefault(c =>
                c.TargetMethod.TypeArguments is [var made] && SymbolEqualityComparer.Default.Equals(made, item) && IsRegistered(c)
            );
        var reading = Reading
            .SelectMany(n => CallSearch.CallsByName(n, context, cancellationToken))
            .FirstOrDefault(c =>
                c.Instance?.Type is INamedTypeSymbol { TypeArguments: [var read] }
                && SymbolEqualityComparer.Default.Equals(read, item)
                && CodePhase.IsHosted(c.EnclosingSymbol()?.ContainingType)
            );
        return creation is not null && reading is not null && !ContainerOperations.MentionsDrop(creation.Syntax)
            ? (domain, creation, reading)
            : null;
    }

    /// <summary>Returns true if the enclosing function, or every caller of it, writes to a store before the call.</summary>
    public static bool ArePersistedBefore(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (WritesBefore(call))
        {
            return true;
        }

        if (SourceBodies.BodiesInCompilation(context).EnclosingMethod(call, cancellationToken) is not { } method)
        {
            return false;
        }

        var callers = Callers
            .Get(context)
            .FindReferences(method, cancellationToken)
            .Select(r => r.GetCall(cancellationToken))
            .OfType<IInvocationOperation>()
            .ToList();
        return callers.Count > 0 && callers.TrueForAll(WritesBefore);
    }

    /// <summary>Returns true if the enclosing function writes to a store before the operation.</summary>
    public static bool WritesBefore(IOperation operation) =>
        Callbacks
            .GetScope(operation)
            .Descendants()
            .OfType<IInvocationOperation>()
            .Any(c =>
                c.Syntax.SpanStart < operation.Syntax.SpanStart
                && !c.Syntax.Contains(operation.Syntax)
                && WriteThrough.Persists(c)
            );

    /// <summary>Returns true if the created object is passed to a singleton registration, directly or through a local.</summary>
    private static bool IsRegistered(IOperation creation) =>
        new FlowSearch<IOperation>([creation], use =>
            use.Ancestors().OfType<IVariableDeclaratorOperation>().Take(1).SelectMany(v => ValueFlow.FindReads(v.Symbol, use))
        ).Any(use => use.Ancestors().TakeWhile(a => a is not IVariableDeclaratorOperation).Any(ServiceRegistrations.IsSingleton))
        == true;
}
