namespace SpofAnalyzers.Resilience;

/// <summary>Represents a call in a builder chain that adds a message handler to a client.</summary>
/// <param name="Call">The call.</param>
/// <param name="Entry">The call in the setup code of the client: the call itself, or the wrapper call that leads to it.</param>
/// <param name="Exits">The calls of the methods that returned the builder on the way to this call, innermost first.</param>
/// <param name="Adds">The resilience that the handler adds; <see cref="ResilienceFact.Nothing"/> for other handlers.</param>
/// <param name="IsDiscovery">True for <c>AddServiceDiscovery</c>, which replaces a service name with an instance address.</param>
internal sealed record HandlerStep(
    IInvocationOperation Call,
    IInvocationOperation Entry,
    ImmutableArray<IInvocationOperation> Exits,
    ResilienceFact Adds,
    bool IsDiscovery
)
{
    private const string DiscoveryExtensions =
        "Microsoft.Extensions.DependencyInjection.ServiceDiscoveryHttpClientBuilderExtensions";

    public string Method => Call.TargetMethod.Name;

    public bool IsResilience => Method is "AddStandardResilienceHandler" or "AddStandardHedgingHandler" or "AddResilienceHandler";

    /// <summary>True if the handler is known to resend requests, through retries or hedging.</summary>
    public bool Repeats => Adds.HasHedging == true || (Adds.HasRetry == true && Adds.Retries != 0);

    /// <summary>The maximum number of requests that the handler sends for one call, or null if unknown.</summary>
    public int? Attempts => Adds.HasHedging == true && Adds.HasRetry != true ? 2 : Adds.Retries + 1;

    /// <summary>
    /// Returns true if this handler, which is added first, is always present together with <paramref name="inner"/>. That holds if one
    /// member adds both, or if this one is added in a method that returns the builder to the code that adds the other. Handlers from
    /// another branch or member may be alternatives.
    /// </summary>
    public bool IsAround(HandlerStep inner)
    {
        if (Exits.Length > inner.Exits.Length || !Exits.Zip(inner.Exits, (a, b) => a.Syntax == b.Syntax).All(same => same))
        {
            return false;
        }

        return Exits.Length == inner.Exits.Length
            ? Member(Entry.Syntax) == Member(inner.Entry.Syntax)
                && !Branches.Exclude(Entry.Syntax, inner.Entry.Syntax)
                && !Branches.Exclude(Call.Syntax, inner.Call.Syntax)
            : !Branches.IsConditional(Entry.Syntax)
                && !Branches.IsConditional(Call.Syntax)
                && inner
                    .Exits[Exits.Length]
                    .TargetMethod.DeclaringSyntaxReferences.Any(d =>
                        d.SyntaxTree == Entry.Syntax.SyntaxTree && d.Span.Contains(Entry.Syntax.Span)
                    );
    }

    private static SyntaxNode? Member(SyntaxNode node) =>
        node.Ancestors().FirstOrDefault(a => a is GlobalStatementSyntax or MemberDeclarationSyntax)
            is { } member
                and not GlobalStatementSyntax
            ? member
            : node.SyntaxTree.GetRoot();

    /// <summary>Applies a builder call to a list of handlers: adds its handler, or removes the handlers that it clears.</summary>
    public static void Take(BuilderMember member, ChainResilience effect, List<HandlerStep> handlers, FactContext context)
    {
        if (effect.RemovesAll)
        {
            handlers.RemoveAll(h => h.IsResilience);
            return;
        }

        var method = member.Call.TargetMethod;
        var isDiscovery = method.Name == "AddServiceDiscovery" && context.Is(method.ContainingType, DiscoveryExtensions);
        if (isDiscovery || effect.Adds is not null)
        {
            handlers.Add(new(member.Call, member.Entry, member.Exits, effect.Adds ?? ResilienceFact.Nothing, isDiscovery));
        }
    }
}
