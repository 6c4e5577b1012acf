namespace SpofAnalyzers.Failures;

/// <summary>
/// Finds the remote calls below some code, and follows their exceptions outward. One instance serves one query.
/// </summary>
/// <remarks>It does not enter service loops and <c>async void</c> methods, which are searched on their own.</remarks>
internal sealed class FailureSearch(FactContext context, CancellationToken cancellationToken)
{
    private readonly RemoteCalls _remoteCalls = new(context, cancellationToken);
    private readonly ServiceLoops _loops = new(context, cancellationToken);
    private readonly FailureTracer _tracer = new(context, cancellationToken);
    private readonly FlowWalk _walk = FlowWalk.CreateAcrossMethods();
    private readonly Dictionary<IOperation, List<RemoteFailure>> _failuresByBody = [];

    /// <summary>Returns the ends of the failures in some code, and the call in that code from which each came.</summary>
    /// <param name="code">The code, including its lambdas.</param>
    /// <param name="boundary">The function at which traces stop.</param>
    /// <param name="isRelevant">Selects the ends to return.</param>
    public IEnumerable<(IOperation Call, FailureEnd End)> Find(
        IOperation code,
        IOperation boundary,
        Func<FailureEnd, bool> isRelevant
    )
    {
        var isInCallee = _failuresByBody.ContainsKey(boundary);
        return from site in GetSites(code)
            where MayFail(site) && !DevelopmentOnlyCode.IsDevelopmentOnly(site)
            where RemoteFailure.CreateProbes(site).SelectMany(Trace).Any()
            from end in FindFailures(site, isInCallee).SelectMany(Trace)
            select (site, end);

        IEnumerable<FailureEnd> Trace(RemoteFailure failure) => _tracer.Trace(failure, boundary).Where(isRelevant);
    }

    private IEnumerable<IOperation> GetSites(IOperation code) =>
        new FlowSearch<IOperation>([code], GetParts, maxNodes: int.MaxValue).GetNodes();

    private IEnumerable<IOperation> GetParts(IOperation code) =>
        code.ChildOperations.Where(part => part is not ILocalFunctionOperation && !_loops.IsOutermost(part));

    private static IMethodSymbol? GetMethod(IOperation site) =>
        (site as IInvocationOperation)?.TargetMethod ?? (site as IMethodReferenceOperation)?.Method;

    private bool MayFail(IOperation site) =>
        GetMethod(site) is { } method
        && (
            !method.DeclaringSyntaxReferences.IsEmpty
            || method.MethodKind == MethodKind.DelegateInvoke
            || FindMediator(site) is not null
            || _remoteCalls.GetFailures(site, method).Any()
        );

    /// <summary>Returns the failures with which a call throws or its task faults.</summary>
    /// <param name="site">An invocation or a method group.</param>
    /// <param name="isInCallee">True in a callee, whose delegate arguments are followed from the caller.</param>
    private IEnumerable<RemoteFailure> FindFailures(IOperation site, bool isInCallee)
    {
        var method = GetMethod(site)!;
        if (_remoteCalls.GetFailures(site, method).ToList() is [_, ..] own)
        {
            return own;
        }

        if (site is IInvocationOperation { TargetMethod.MethodKind: MethodKind.DelegateInvoke, Instance: { } callback })
        {
            return isInCallee
                ? []
                : FindDelegateBodies(callback).SelectMany(FindEscaping).Select(failure => failure.MoveTo(site));
        }

        return FindTargets(site, method)
            .Where(target => target is not { IsAsync: true, ReturnsVoid: true })
            .SelectMany(target =>
                SourceOperations.Get(context).GetMethodBody(target, cancellationToken) is { } body
                    ? FindEscaping(body).Select(failure => failure.MoveTo(site))
                    : _remoteCalls.GetFailures(site, target)
            );
    }

    /// <summary>Returns one failure for each kind of exception that leaves a function.</summary>
    private List<RemoteFailure> FindEscaping(IOperation function) =>
        _failuresByBody.TryGetValue(function, out var known) ? known : _walk.Follow(() => SearchCallee(function), []);

    private List<RemoteFailure> SearchCallee(IOperation function)
    {
        // A recursive call adds no failure.
        _failuresByBody[function] = [];
        var failures = Find(function, function, end => end.Kind == FailureEndKind.Escapes).Select(found => found.End.Failure);
        return _failuresByBody[function] = [
            .. failures.GroupBy(failure => string.Join(" ", failure.Exceptions), (_, same) => same.First()),
        ];
    }

    private IEnumerable<IMethodSymbol> FindTargets(IOperation site, IMethodSymbol method)
    {
        if (FindMediator(site) is { } mediator && site is IInvocationOperation { Arguments: [var request, ..] })
        {
            return Callees.Get(context).FindHandlers(request.Value.UnwrapConversions().Type, mediator, cancellationToken);
        }

        return site is IInvocationOperation { IsVirtual: true } or IMethodReferenceOperation { IsVirtual: true }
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
