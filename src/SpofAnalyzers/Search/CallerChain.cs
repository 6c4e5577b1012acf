using System.Collections.Concurrent;

namespace SpofAnalyzers.Search;

/// <summary>One chain of calls that leads to an operation.</summary>
/// <param name="Calls">The operation, then the call of its method, and so on outward.</param>
/// <param name="IsCutShort">True if the chain has further callers that were not followed, because of a limit or a delegate.</param>
internal sealed record CallerChain(IReadOnlyList<IOperation> Calls, bool IsCutShort)
{
    /// <summary>
    /// Returns the chains through all callers that can be found; there is at least one. A chain ends in a lambda, in a
    /// constructor, in a method for which no caller is found, or in a handler that a generic dispatcher calls.
    /// </summary>
    public static IReadOnlyList<CallerChain> FindAll(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var cache = context.GetOrCreate(_ => new SiteCache());
        var search = new FlowSearch<IOperation[]>(
            [
                [operation],
            ],
            path => path.Length < FlowLimits.MaxDepth ? Extend(path) : []
        );
        var paths = search
            .GetLeaves()
            .Select(path => new CallerChain(path, Extend(path).Any() || HasUnknownCaller(path[path.Length - 1])))
            .ToList();
        if (search.IsCutShort)
        {
            paths.Add(new([operation], IsCutShort: true));
        }

        return paths;

        IEnumerable<IOperation[]> Extend(IOperation[] path) =>
            cache
                .Callers.GetOrAdd(path[path.Length - 1], site => FindCallers(site, context, cancellationToken))
                .Except(path)
                .Select(IOperation[] (caller) => [.. path, caller]);

        bool HasUnknownCaller(IOperation last) =>
            cache.HasUnknownCaller.GetOrAdd(last, site =>
                IsInStoredFactory(site) || IsPassedToExecutor(site, context, cancellationToken)
            );
    }

    private static IReadOnlyList<IOperation> FindCallers(
        IOperation site,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            SourceOperations.Get(context).GetEnclosingMethod(site, cancellationToken)
            is not { MethodKind: not MethodKind.Constructor } method
        )
        {
            return [];
        }

        var callers = Callers.Get(context).FindKnownCalls(method, cancellationToken);
        if (callers.Any(IsGenericDispatch))
        {
            return [];
        }

        // Calls through an interface reach a decorator first.
        var decoratorCalls = callers.Where(call => IsInDecorator(call, method)).ToList();
        return decoratorCalls.Count == 0
            ? callers
            : [.. callers.Where(call => call is not IInvocationOperation { IsVirtual: true }).Union(decoratorCalls)];
    }

    /// <summary>Returns true if the call is in another class's implementation of the same interface method.</summary>
    private static bool IsInDecorator(IOperation call, IMethodSymbol method) =>
        call is IInvocationOperation { TargetMethod.ContainingType.TypeKind: TypeKind.Interface } invocation
        && call.GetEnclosingMember() is { } caller
        && caller.ContainingType?.Name != method.ContainingType.Name
        && Callers
            .GetDispatchTargets(caller)
            .Contains(invocation.TargetMethod.OriginalDefinition, CrossCompilationSymbolComparer.Instance)
        && !method
            .ContainingType.InstanceConstructors.SelectMany(constructor => constructor.Parameters)
            .Any(parameter => parameter.Type.Name == invocation.TargetMethod.ContainingType.Name);

    /// <summary>Returns true in a lambda that an object such as a <c>Lazy</c> keeps. The code that gets its result is not known.</summary>
    private static bool IsInStoredFactory(IOperation site) =>
        site.GetEnclosingFunction()
            is IAnonymousFunctionOperation { Symbol.ReturnsVoid: false, Parent.Parent.Parent: IObjectCreationOperation };

    /// <summary>Returns true if the method is passed as a delegate to Polly or to a helper, which may retry it.</summary>
    private static bool IsPassedToExecutor(IOperation site, FactContext context, CancellationToken cancellationToken) =>
        SourceOperations.Get(context).GetEnclosingMethod(site, cancellationToken) is { } method
        && CodeTriggers.Find(site) is null
        && !CodeTriggers.MayBeDispatched(method)
        && MemberUses
            .Get(context)
            .Find(method, cancellationToken)
            .Any(use =>
                use
                    is IMethodReferenceOperation
                    {
                        Parent.Parent.Parent: IInvocationOperation
                        {
                            Type.Name: "Task" or "ValueTask",
                            TargetMethod.ContainingType: var executor
                        }
                    }
                && (executor.IsInNamespace("Polly") || !executor.DeclaringSyntaxReferences.IsEmpty)
            );

    /// <summary>
    /// Returns true for a call through an interface such as <c>IHandler&lt;T&gt;</c>. The call may reach any handler, so the code
    /// around it is not known to apply to a particular one.
    /// </summary>
    private static bool IsGenericDispatch(IOperation call) =>
        call is IInvocationOperation { TargetMethod.ContainingType: { TypeKind: TypeKind.Interface } contract }
        && contract.TypeArguments.Any(t => t.TypeKind == TypeKind.TypeParameter);

    /// <summary>Keeps the results for each call site, because many chains pass through the same ones.</summary>
    private sealed class SiteCache
    {
        public ConcurrentDictionary<IOperation, IReadOnlyList<IOperation>> Callers { get; } = new();

        public ConcurrentDictionary<IOperation, bool> HasUnknownCaller { get; } = new();
    }
}
