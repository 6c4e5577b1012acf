using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Analyzes queues of delegates, such as <c>Channel&lt;Func&lt;CancellationToken, ValueTask&gt;&gt;</c>. The queued data is
/// captured by the delegates, so it is visible only in the code that enqueues them.
/// </summary>
internal static class DelegateQueueAnalysis
{
    /// <summary>Returns the queue that the call adds to, the type of the queued data, and the related locations.</summary>
    /// <returns>Null unless a hosted service dequeues the delegates and one of them processes a domain type.</returns>
    public static (ISymbol Queue, INamedTypeSymbol Item, ImmutableArray<Location> Places)? FindQueuedWork(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (call.Instance?.Type is not INamedTypeSymbol { TypeArguments: [{ TypeKind: TypeKind.Delegate } delegateType] })
        {
            return null;
        }

        if (WorkChannelAnalysis.GetContainerReference(call.Instance) is not IMemberReferenceOperation { Member: { } queue })
        {
            return null;
        }

        var owner = queue.ContainingType;
        if (owner.DeclaringSyntaxReferences.IsEmpty || ContainerOperations.UsesDroppingChannel(owner, cancellationToken))
        {
            return null;
        }

        if (FindWorkItemType(call, context, cancellationToken) is not var (item, enqueueLocation))
        {
            return null;
        }

        if (!IsDequeuedByHostedService(owner, delegateType, context, cancellationToken))
        {
            return null;
        }

        return (queue, item, ImmutableArray.Create(queue.Locations[0], enqueueLocation));
    }

    /// <summary>Returns the domain type used by a lambda that is passed to the call or to its enclosing method.</summary>
    private static (INamedTypeSymbol Item, Location EnqueueLocation)? FindWorkItemType(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (FindDomainTypeInLambda(call, call.Arguments, context) is { } directItem)
        {
            return (directItem, call.GetNameLocation());
        }

        var enqueuesDelegateParameter = call.Arguments.Any(a =>
            a.Value.UnwrapConversionsAndAwaits() is IParameterReferenceOperation { Type.TypeKind: TypeKind.Delegate }
        );
        if (
            !enqueuesDelegateParameter
            || SourceOperations.Get(context).GetEnclosingMethod(call, cancellationToken) is not { } method
        )
        {
            return null;
        }

        foreach (var reference in Callers.Get(context).FindReferences(method, cancellationToken))
        {
            if (
                reference.GetCall(cancellationToken) is IInvocationOperation caller
                && FindDomainTypeInLambda(caller, caller.Arguments, context) is { } item
            )
            {
                return (item, caller.GetNameLocation());
            }
        }

        return null;
    }

    private static INamedTypeSymbol? FindDomainTypeInLambda(
        IOperation enqueueCall,
        ImmutableArray<IArgumentOperation> arguments,
        FactContext context
    )
    {
        var lambda = arguments.Select(a => ObjectPropertyValues.GetLambda(a.Value)).FirstOrDefault(l => l is not null);
        if (
            lambda is null
            || DevelopmentOnlyCode.IsDevelopmentOnly(enqueueCall)
            || WorkChannelAnalysis.HasPrecedingStoreWrite(enqueueCall)
        )
        {
            return null;
        }

        var capturedTypes = FireAndForgetTaskAnalysis.GetCapturedTypes(lambda);
        var createdTypes = lambda.Body.Descendants().OfType<IObjectCreationOperation>().Select(c => c.Type!);
        return capturedTypes
            .Concat(createdTypes)
            .Select(StateIndex.GetOrCreate(context).DomainTypes.FindDomainType)
            .FirstOrDefault(t => t is not null);
    }

    /// <summary>
    /// Returns true if the type that owns the queue is a hosted service, or has a member that hands out the queued delegates and is
    /// used by a hosted service.
    /// </summary>
    private static bool IsDequeuedByHostedService(
        INamedTypeSymbol owner,
        ITypeSymbol delegateType,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        return CodePhase.IsHostedService(owner)
            || owner.GetMembers().Any(member => ExposesDelegateType(member, delegateType) && IsUsedByHostedService(member));

        bool IsUsedByHostedService(ISymbol member)
        {
            var references = Callers.Get(context).FindReferences(member, cancellationToken);
            return references.Any(r => CodePhase.IsHostedService(r.GetContainingType(cancellationToken)));
        }
    }

    private static bool ExposesDelegateType(ISymbol member, ITypeSymbol delegateType) =>
        member switch
        {
            IMethodSymbol { MethodKind: MethodKind.Ordinary } method => IsOrContainsDelegateType(method.ReturnType, delegateType)
                || method.Parameters.Any(p => p.RefKind == RefKind.Out && IsOrContainsDelegateType(p.Type, delegateType)),
            IPropertySymbol property => IsOrContainsDelegateType(property.Type, delegateType),
            IFieldSymbol { DeclaredAccessibility: not Accessibility.Private } field => IsOrContainsDelegateType(
                field.Type,
                delegateType
            ),
            _ => false,
        };

    private static bool IsOrContainsDelegateType(ITypeSymbol type, ITypeSymbol delegateType) =>
        SymbolEqualityComparer.Default.Equals(type, delegateType)
        || (
            type is INamedTypeSymbol { TypeKind: not TypeKind.Delegate } named
            && named.TypeArguments.Any(a => IsOrContainsDelegateType(a, delegateType))
        );
}
