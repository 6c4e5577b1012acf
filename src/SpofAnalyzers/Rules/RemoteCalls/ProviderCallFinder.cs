using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Finds the remote call that is made after code chooses between providers: interchangeable services, such as two payment
/// gateways.
/// </summary>
internal sealed class ProviderCallFinder(FactContext context, CancellationToken cancellationToken)
{
    private readonly CallFailureAnalysis _failureAnalysis = new(context, cancellationToken);
    private readonly UnhandledRemoteCallFinder _remoteCallFinder = new(context, cancellationToken);
    private readonly Callees _callees = Callees.Get(context);

    /// <summary>
    /// Returns a call of the selected provider, if no caller catches or retries its failure. Otherwise returns null.
    /// </summary>
    /// <param name="choice">An operation that yields a provider, or whose branches call different providers.</param>
    public IInvocationOperation? FindCallWithoutFailover(IOperation choice)
    {
        var branches = GetBranches(choice).OfType<IOperation>().ToList();
        var yieldedValues = branches.SelectMany(SourceOperations.GetReturnedValues).Prepend(choice);
        var yieldedTypes = yieldedValues.Select(value => value.Type).OfType<INamedTypeSymbol>();
        var provider = yieldedTypes.FirstOrDefault(type =>
            !type.DeclaringSyntaxReferences.IsEmpty && GetRemoteMethods(type).Any()
        );
        return provider is null ? FindUnhandledBranchCall(branches) : FindUnhandledProviderCall(provider);
    }

    private IInvocationOperation? FindUnhandledProviderCall(INamedTypeSymbol provider)
    {
        foreach (var method in GetRemoteMethods(provider))
        {
            // The provider may be stored or injected, so every call of its method must lack a handler.
            var calls = Callers.Get(context).FindInvocations(method, cancellationToken).ToList();
            if (calls.Count > 0 && calls.TrueForAll(_failureAnalysis.IsNeverHandled))
            {
                return calls[0];
            }
        }

        return null;
    }

    private IInvocationOperation? FindUnhandledBranchCall(List<IOperation> branches)
    {
        var alternatives = branches.Select(FindRemoteInstanceCall).OfType<IInvocationOperation>().ToList();
        var hasSeveralProviders = alternatives.Select(call => call.Instance!.Syntax.ToString()).Distinct().Count() > 1;
        var areCallsOnOtherObjects = alternatives.TrueForAll(call => call.Instance is not IInstanceReferenceOperation);
        return hasSeveralProviders && areCallsOnOtherObjects && alternatives.TrueForAll(_failureAnalysis.IsNeverHandled)
            ? alternatives[0]
            : null;
    }

    private IInvocationOperation? FindRemoteInstanceCall(IOperation branch) =>
        Callees.GetCalls(branch).FirstOrDefault(call => call.Instance is not null && PropagatesRemoteFailure(call.TargetMethod));

    private static IEnumerable<IOperation?> GetBranches(IOperation choice) =>
        choice switch
        {
            IConditionalOperation conditional => [conditional.WhenTrue, conditional.WhenFalse],
            ISwitchOperation statement => statement.Cases,
            ISwitchExpressionOperation expression => expression.Arms,
            _ => [],
        };

    private IEnumerable<IMethodSymbol> GetRemoteMethods(INamedTypeSymbol type) =>
        type.GetMembers()
            .OfType<IMethodSymbol>()
            .Where(method => method is { IsStatic: false, MethodKind: MethodKind.Ordinary } && PropagatesRemoteFailure(method));

    /// <summary>
    /// Returns true if a failed remote call propagates out of the method. If the method has several implementations, this must
    /// be true for at least two of them.
    /// </summary>
    private bool PropagatesRemoteFailure(IMethodSymbol method)
    {
        var bodies = GetImplementations(method)
            .Select(target => _callees.FindBody(target, cancellationToken))
            .OfType<IOperation>()
            .ToList();
        return bodies.Count > 0
            && bodies.Count(body => _remoteCallFinder.FindUnhandledRemoteCall(body) is not null) >= Math.Min(2, bodies.Count);
    }

    private IEnumerable<IMethodSymbol> GetImplementations(IMethodSymbol method)
    {
        if (method.ContainingType is not { TypeKind: TypeKind.Interface, DeclaringSyntaxReferences.IsEmpty: false } contract)
        {
            return [method];
        }

        return _callees
            .FindImplementations(contract, cancellationToken)
            .Select(type => type.FindImplementationForInterfaceMember(method))
            .OfType<IMethodSymbol>();
    }
}
