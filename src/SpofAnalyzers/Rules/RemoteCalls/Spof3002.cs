using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3002: Reports a payment or identity client that has retries or timeouts but no fallback. Retries only cover short
/// failures; a longer outage requires a fallback.
/// </summary>
internal sealed class Spof3002() : OperationRule(Rule)
{
    private const string CatchMore =
        "Also catch Polly's 'ExecutionRejectedException'. It is the base class of the timeout and circuit breaker exceptions.";
    private const string Fix =
        "Add a fallback (a second provider behind the same interface, a queue, a cached response or a degraded response).";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3002",
        DiagnosticSeverity.Info,
        "Critical third-party call has no fallback",
        "'{0}' retries calls to {1} but has no fallback{3}. {2} fails during a longer outage. {4}.",
        "Retries cover only short failures. A longer outage of a payment or identity provider requires a fallback."
    );

    public override IReadOnlyList<string> Calls => ["AddHttpClient", "AddRefitClient", "AddRefitGeneratedClient"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        foreach (var client in HttpFacts.IntroducedBy(operation, context, cancellationToken))
        {
            if (
                client.IsDevelopmentOnly
                || client.Use == ClientUse.Nowhere
                || client.Routes is not null
                || client.Resilience is not { IsPresentOrUnknown: true, HasFallback: false }
            )
            {
                continue;
            }

            foreach (var call in client.Calls)
            {
                if (
                    call.Fails
                    && !call.IsPiped
                    && !call.IsAlternative
                    && Spof3001Destination.DestinationOfCall(client, call, context)
                        is { Category: "payments" or "identity" } destination
                    && !HasSecondProvider(client, call, context, cancellationToken)
                )
                {
                    // A handler of the client is inside the default handlers, so its fallback would hide failures from their
                    // retries.
                    return About(client, call, destination, client.Location, Fix, "")
                        .With("canAddFallback", client.Defaults.Resilience.IsPresentOrUnknown ? "false" : "true");
                }

                if (
                    call is { Outcome: CallOutcome.Substitutes, IsPiped: false }
                    && Spof3001Destination.DestinationOfCall(client, call, context) is { } guarded
                    && Uncaught(client, call, context, cancellationToken) is [var (_, attempt), ..] uncaught
                )
                {
                    var names = MessageText.ListNames(uncaught.Select(u => u.Failure.Name).Distinct());
                    var handler = attempt
                        .Tree.GetRoot(cancellationToken)
                        .FindToken(attempt.Start)
                        .Parent!.FirstAncestorOrSelf<TryStatementSyntax>()!
                        .Catches[0];
                    return About(client, call, guarded, handler.CatchKeyword.GetLocation(), CatchMore, $" for {names}");
                }
            }
        }

        return null;
    }

    /// <summary>
    /// Returns true if another client is called after this call fails, or another class is registered for the client's interface.
    /// </summary>
    private static bool HasSecondProvider(
        ClientFact client,
        CallSite call,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        HttpFacts
            .OfCompilation(context, cancellationToken)
            .All.Any(other =>
                !ReferenceEquals(other, client)
                && (
                    other.Calls.Any(c => c.AlternativeOf.Contains(call.Location))
                    || other.TypeNames.Intersect(client.TypeNames).Any()
                )
            )
        || client.TypeNames.Any(name =>
            ServiceRegistrations.FindImplementationNames(name, context, cancellationToken).Except(client.TypeNames).Any()
        );

    private RuleFinding About(
        ClientFact client,
        CallSite call,
        Spof3001Destination destination,
        Location at,
        string fix,
        string uncaught
    ) =>
        Finding(
                at,
                fix,
                client.Name,
                destination.Description,
                call.Method,
                uncaught,
                fix == CatchMore
                    ? "Also catch ExecutionRejectedException"
                    : "Add a fallback (second provider, queue or cached response)"
            )
            .AlsoAt(call.Location)
            .With("dependencyKind", "http")
            .With("clientName", client.Name)
            .With("configKey", client.Address.Key)
            .With("host", destination.Host)
            .With("category", destination.Category);

    /// <summary>
    /// Returns the timeout and circuit breaker failures of the client's pipeline that are not caught, each with the try statement
    /// that misses it.
    /// </summary>
    private static List<(Failure Failure, TryUse Attempt)> Uncaught(
        ClientFact client,
        CallSite site,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (site.Failure != Failure.Usual || CallLimits.At(site, context, cancellationToken) is not { } call)
        {
            return [];
        }

        var surroundings = new CallSurroundings(context, cancellationToken);
        var timeoutFailure = client.Resilience.HasTimeout == true ? Failure.TimedOut : null;
        var circuitBreakerFailure = client.Resilience.HasCircuitBreaker == true ? Failure.OpenBreaker : null;
        Failure?[] thrown = [timeoutFailure, circuitBreakerFailure];
        return
        [
            .. from failure in thrown.OfType<Failure>()
            from attempt in surroundings.PassedBy(call, failure)
            select (failure, attempt),
        ];
    }
}
