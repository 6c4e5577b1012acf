namespace SpofAnalyzers.Failures;

/// <summary>Finds the calls in some code that may fail during an outage, and the functions that they run.</summary>
/// <remarks>It does not enter service loops and <c>async void</c> methods, which are searched on their own.</remarks>
internal sealed class CallSites(FactContext context, CancellationToken cancellationToken)
{
    private readonly RemoteCalls _remoteCalls = new(context, cancellationToken);
    private readonly ServiceLoops _loops = new(context, cancellationToken);

    /// <summary>Returns the invocations and method groups, including those in lambdas, that are remote or run source code.</summary>
    public IEnumerable<IOperation> Find(IOperation code) =>
        new FlowSearch<IOperation>([code], GetParts, maxNodes: int.MaxValue)
            .GetNodes()
            .Where(site => MayFail(site) && !DevelopmentOnlyCode.IsDevelopmentOnly(site));

    /// <summary>Returns the failures of a site that is itself a remote call, and the functions in source that it may run.</summary>
    /// <param name="site">An invocation or a method group.</param>
    /// <param name="isInCallee">True in a callee, whose delegate arguments are followed from the caller.</param>
    public (List<RemoteFailure> Failures, List<IOperation> Functions) Resolve(IOperation site, bool isInCallee)
    {
        var method = GetMethod(site);
        var failures = _remoteCalls.GetFailures(site, method).ToList();
        if (method is null || failures.Count > 0)
        {
            return (failures, []);
        }

        if (site is IInvocationOperation { TargetMethod.MethodKind: MethodKind.DelegateInvoke, Instance: { } callback })
        {
            return ([], isInCallee ? [] : [.. FindDelegateBodies(callback)]);
        }

        var targets = FindTargets(site, method)
            .Where(target => target is not { IsAsync: true, ReturnsVoid: true })
            .Select(target => (Method: target, Body: SourceOperations.Get(context).GetMethodBody(target, cancellationToken)))
            .ToList();
        return (
            [.. targets.Where(target => target.Body is null).SelectMany(target => _remoteCalls.GetFailures(site, target.Method))],
            [.. targets.Select(target => target.Body).OfType<IOperation>()]
        );
    }

    private IEnumerable<IOperation> GetParts(IOperation code) =>
        code.ChildOperations.Where(part => part is not ILocalFunctionOperation && !_loops.IsOutermost(part));

    /// <summary>A call to source code does not bind if an argument comes from a missing package.</summary>
    private static IMethodSymbol? GetMethod(IOperation site) =>
        site switch
        {
            IInvocationOperation call => call.TargetMethod,
            IMethodReferenceOperation group => group.Method,
            IInvalidOperation { Syntax: InvocationExpressionSyntax call, SemanticModel: { } model }
                when model.GetSymbolInfo(call).CandidateSymbols is [IMethodSymbol { DeclaringSyntaxReferences: [_, ..] } only] =>
                only,
            _ => null,
        };

    private bool MayFail(IOperation site) =>
        GetMethod(site) switch
        {
            null => site is IInvalidOperation && _remoteCalls.GetFailures(site, method: null).Any(),
            { DeclaringSyntaxReferences.IsEmpty: false } or { MethodKind: MethodKind.DelegateInvoke } => true,
            var method => FindMediator(site) is not null || _remoteCalls.GetFailures(site, method).Any(),
        };

    private IEnumerable<IMethodSymbol> FindTargets(IOperation site, IMethodSymbol method)
    {
        if (FindMediator(site) is { } mediator && site is IInvocationOperation { Arguments: [var request, ..] })
        {
            return Callees.Get(context).FindHandlers(request.Value.UnwrapConversions().Type, mediator, cancellationToken);
        }

        return
            site is IInvocationOperation { IsVirtual: true } or IMethodReferenceOperation { IsVirtual: true } or IInvalidOperation
            ? Callees
                .Get(context)
                .FindOverrides(method, cancellationToken)
                .Where(target => Callers.MayDispatchTo(site, target))
                .Append(method)
            : [method];
    }

    private MediatorModel? FindMediator(IOperation site) =>
        site is IInvocationOperation { Instance: not null, TargetMethod.ContainingType: { TypeKind: TypeKind.Interface } type }
            ? context
                .Options.Models.Libraries.Select(library => library.Mediator)
                .FirstOrDefault(mediator => mediator?.Dispatchers.Any(type.HasFullName) == true)
            : null;

    /// <summary>Returns the lambdas and methods that a variable, a parameter or a member can hold.</summary>
    private IEnumerable<IOperation> FindDelegateBodies(IOperation callback)
    {
        var values = FlowSearch.CreateAcrossMethods([callback], value => value.UnwrapConversions() switch
            {
                IParameterReferenceOperation
                {
                    Parameter:
                    { ContainingSymbol: IMethodSymbol { MethodKind: not MethodKind.AnonymousFunction } owner } parameter
                } => Callers
                    .Get(context)
                    .FindKnownCalls(owner, cancellationToken)
                    .Select(call => Callers.GetArgument(call, parameter))
                    .OfType<IOperation>(),
                IFieldReferenceOperation read => MemberWrites.Get(context).GetValues(read.Field, cancellationToken),
                _ => [],
            });
        return from value in values.GetLeaves()
            let body = SourceOperations.Get(context).GetDelegateBody(value, cancellationToken)
            where body is not null
            select body.Parent as IAnonymousFunctionOperation ?? body;
    }
}
