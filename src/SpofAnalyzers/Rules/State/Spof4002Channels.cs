using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>Where accepted work waits, and what shows that waiting there costs nothing.</summary>
internal static class Spof4002Channels
{
    private static readonly string[] Creating = ["CreateUnbounded", "CreateBounded", "CreateUnboundedPrioritized"];

    private static readonly string[] Reading = ["ReadAllAsync", "ReadAsync", "TryRead"];

    /// <summary>The field, property or parameter that holds the container; for a channel's writer the channel.</summary>
    public static IOperation Held(IOperation receiver) =>
        receiver.Unwrapped() is IPropertyReferenceOperation { Property.Name: "Writer", Instance: { } channel } writer
        && ContainerOperations.IsChannelEnd(writer.Type!)
            ? channel.Unwrapped()
            : receiver.Unwrapped();

    /// <summary>The channel that is injected where the call writes to it; null unless its creation and a hosted service that reads it are in sight.</summary>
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

    /// <summary>True when the code that hands the item over has written something to a store: its own function, or all who call it.</summary>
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

    /// <summary>True when the function that the operation stands in persists something in front of it.</summary>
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

    /// <summary>Handed to the container: in the arguments of a registration, or kept in a local that is.</summary>
    private static bool IsRegistered(IOperation creation) =>
        new FlowSearch<IOperation>([creation], use =>
            use.Ancestors().OfType<IVariableDeclaratorOperation>().Take(1).SelectMany(v => ValueFlow.FindReads(v.Symbol, use))
        ).Any(use => use.Ancestors().TakeWhile(a => a is not IVariableDeclaratorOperation).Any(ServiceRegistrations.IsSingleton))
        == true;
}
