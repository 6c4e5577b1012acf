using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Analyzes queues of delegates, such as <c>Channel&lt;Func&lt;CancellationToken, ValueTask&gt;&gt;</c>. The queued data is
/// captured by the delegates, so it is visible only in the code that enqueues them.
/// </summary>
internal static class Spof4002Functions
{
    /// <summary>Returns the queue that the call adds to, the type of the queued data, and the related locations.</summary>
    /// <returns>Null unless a hosted service dequeues the delegates and one of them processes a domain type.</returns>
    public static (ISymbol Queue, INamedTypeSymbol Item, ImmutableArray<Location> Places)? Find(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            call.Instance?.Type is not INamedTypeSymbol { TypeArguments: [{ TypeKind: TypeKind.Delegate } function] }
            || Spof4002Channels.Held(call.Instance)
                is not IMemberReferenceOperation { Member: { ContainingType: var owner } queue }
            || owner.DeclaringSyntaxReferences.IsEmpty
            || ContainerOperations.DropsItems(owner, cancellationToken)
            || Work(call, context, cancellationToken) is not var (item, handed)
            || !IsTakenByHostedService(owner, function, context, cancellationToken)
        )
        {
            return null;
        }

        return (queue, item, ImmutableArray.Create(queue.Locations[0], handed));
    }

    /// <summary>Returns the domain type used by a lambda that is passed to the call or to its enclosing method.</summary>
    private static (INamedTypeSymbol Item, Location Handed)? Work(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (ItemOf(call, call.Arguments, context) is { } own)
        {
            return (own, call.NameLocation());
        }

        if (
            !call.Arguments.Any(a => a.Value.Core() is IParameterReferenceOperation { Type.TypeKind: TypeKind.Delegate })
            || SourceBodies.BodiesInCompilation(context).EnclosingMethod(call, cancellationToken) is not { } method
        )
        {
            return null;
        }

        foreach (var reference in Callers.Get(context).FindReferences(method, cancellationToken))
        {
            if (
                reference.GetCall(cancellationToken) is IInvocationOperation caller
                && ItemOf(caller, caller.Arguments, context) is { } item
            )
            {
                return (item, caller.NameLocation());
            }
        }

        return null;
    }

    private static INamedTypeSymbol? ItemOf(IOperation handing, ImmutableArray<IArgumentOperation> arguments, FactContext context)
    {
        if (
            arguments.Select(a => ObjectSettings.Lambda(a.Value)).FirstOrDefault(l => l is not null) is not { } lambda
            || DevelopmentOnly.Covers(handing)
            || Spof4002Channels.WritesBefore(handing)
        )
        {
            return null;
        }

        return Spof4002Tasks
            .Captured(lambda)
            .Concat(lambda.Body.Descendants().OfType<IObjectCreationOperation>().Select(c => c.Type!))
            .Select(StateIndex.StateInCompilation(context).Content.Find)
            .FirstOrDefault(t => t is not null);
    }

    /// <summary>Returns true if the owner is a hosted service, or exposes the delegates through a member that one uses.</summary>
    private static bool IsTakenByHostedService(
        INamedTypeSymbol owner,
        ITypeSymbol function,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        CodePhase.IsHosted(owner)
        || owner
            .GetMembers()
            .Any(member =>
                HandsOut(member, function)
                && Callers
                    .Get(context)
                    .FindReferences(member, cancellationToken)
                    .Any(r => CodePhase.IsHosted(r.GetContainingType(cancellationToken)))
            );

    private static bool HandsOut(ISymbol member, ITypeSymbol function) =>
        member switch
        {
            IMethodSymbol { MethodKind: MethodKind.Ordinary } method => Holds(method.ReturnType, function)
                || method.Parameters.Any(p => p.RefKind == RefKind.Out && Holds(p.Type, function)),
            IPropertySymbol property => Holds(property.Type, function),
            IFieldSymbol { DeclaredAccessibility: not Accessibility.Private } field => Holds(field.Type, function),
            _ => false,
        };

    private static bool Holds(ITypeSymbol type, ITypeSymbol function) =>
        SymbolEqualityComparer.Default.Equals(type, function)
        || (
            type is INamedTypeSymbol { TypeKind: not TypeKind.Delegate } named && named.TypeArguments.Any(a => Holds(a, function))
        );
}
