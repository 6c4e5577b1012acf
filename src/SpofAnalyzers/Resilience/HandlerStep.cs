namespace SpofAnalyzers.Resilience;

/// <summary>Represents a call in a builder chain that adds a message handler to a client.</summary>
/// <param name="Call">The call.</param>
/// <param name="SetupCall">
/// The call in the setup code of the client: the call itself, or the wrapper call that leads to it.
/// </param>
/// <param name="ReturningCalls">
/// The calls of the methods that returned the builder on the way to this call, innermost first.
/// </param>
/// <param name="AddedResilience">
/// The resilience that the handler adds; <see cref="ResilienceFact.None"/> for other handlers.
/// </param>
/// <param name="IsServiceDiscovery">
/// True for <c>AddServiceDiscovery</c>, which replaces a service name with an instance address.
/// </param>
internal sealed record HandlerStep(
    IInvocationOperation Call,
    IInvocationOperation SetupCall,
    ImmutableArray<IInvocationOperation> ReturningCalls,
    ResilienceFact AddedResilience,
    bool IsServiceDiscovery
)
{
    private const string DiscoveryExtensions =
        "Microsoft.Extensions.DependencyInjection.ServiceDiscoveryHttpClientBuilderExtensions";

    public string MethodName => Call.TargetMethod.Name;

    public bool IsResilienceHandler =>
        MethodName is "AddStandardResilienceHandler" or "AddStandardHedgingHandler" or "AddResilienceHandler";

    /// <summary>True if the handler is known to resend requests, through retries or hedging.</summary>
    public bool ResendsRequests =>
        AddedResilience.HasHedging == true || (AddedResilience.HasRetry == true && AddedResilience.Retries != 0);

    /// <summary>The maximum number of requests for one call, or null if unknown. Hedging sends two by default.</summary>
    public int? MaxAttempts =>
        AddedResilience.HasHedging == true && AddedResilience.HasRetry != true ? 2 : AddedResilience.Retries + 1;

    /// <summary>
    /// Returns true if this handler, which is added first, is always present together with <paramref name="inner"/>. That holds
    /// if one member adds both, or if this one is added in a method that returns the builder to the code that adds the other.
    /// Handlers from another branch or member may be alternatives.
    /// </summary>
    public bool AlwaysWraps(HandlerStep inner)
    {
        if (ReturningCalls.Length > inner.ReturningCalls.Length)
        {
            return false;
        }

        var sharesReturningCalls = ReturningCalls.Zip(inner.ReturningCalls, (a, b) => a.Syntax == b.Syntax).All(same => same);
        if (!sharesReturningCalls)
        {
            return false;
        }

        if (ReturningCalls.Length == inner.ReturningCalls.Length)
        {
            return GetContainingMemberSyntax(SetupCall.Syntax) == GetContainingMemberSyntax(inner.SetupCall.Syntax)
                && !BranchAnalysis.AreMutuallyExclusive(SetupCall.Syntax, inner.SetupCall.Syntax)
                && !BranchAnalysis.AreMutuallyExclusive(Call.Syntax, inner.Call.Syntax);
        }

        if (BranchAnalysis.IsConditional(SetupCall.Syntax) || BranchAnalysis.IsConditional(Call.Syntax))
        {
            return false;
        }

        var returningMethod = inner.ReturningCalls[ReturningCalls.Length].TargetMethod;
        var setup = SetupCall.Syntax;
        return returningMethod.DeclaringSyntaxReferences.Any(d =>
            d.SyntaxTree == setup.SyntaxTree && d.Span.Contains(setup.Span)
        );
    }

    /// <summary>Returns the member that contains the node, or the whole file if the node is in top-level statements.</summary>
    private static SyntaxNode? GetContainingMemberSyntax(SyntaxNode node)
    {
        var member = node.Ancestors().FirstOrDefault(ancestor => ancestor is GlobalStatementSyntax or MemberDeclarationSyntax);
        return member is null or GlobalStatementSyntax ? node.SyntaxTree.GetRoot() : member;
    }

    /// <summary>Applies a builder call to a list of handlers: adds its handler, or removes the handlers that it clears.</summary>
    public static void ApplyBuilderCall(
        BuilderCall builderCall,
        ChainResilience effect,
        List<HandlerStep> handlers,
        FactContext context
    )
    {
        if (effect.RemovesAllHandlers)
        {
            handlers.RemoveAll(h => h.IsResilienceHandler);
            return;
        }

        var method = builderCall.Call.TargetMethod;
        var isDiscovery = method.Name == "AddServiceDiscovery" && context.IsType(method.ContainingType, DiscoveryExtensions);
        if (isDiscovery || effect.AddedResilience is not null)
        {
            handlers.Add(
                new(
                    builderCall.Call,
                    builderCall.SetupCall,
                    builderCall.ReturningCalls,
                    effect.AddedResilience ?? ResilienceFact.None,
                    isDiscovery
                )
            );
        }
    }
}
