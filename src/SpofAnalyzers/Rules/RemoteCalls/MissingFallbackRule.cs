using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3002: Reports a payment or identity client that has retries or timeouts but no fallback. Retries only cover short
/// failures; a longer outage requires a fallback.
/// </summary>
internal sealed class MissingFallbackRule() : OperationRule(Rule)
{
    private const string CatchPollyExceptionsFixText =
        "Also catch Polly's 'ExecutionRejectedException'. It is the base class of the timeout and circuit breaker exceptions.";
    private const string AddFallbackFixText =
        "Add a fallback (a second provider behind the same interface, a queue or a degraded response).";
    private const string AddReadFallbackFixText =
        "Add a fallback (a second provider behind the same interface, a cached response or a degraded response).";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.MissingFallback,
        DiagnosticSeverity.Info,
        "Critical third-party call has no fallback",
        "'{0}' calls {1} but has no fallback{3}.\n{2} fails during a longer outage.\n{4}.",
        "Retries cover only short failures. A longer outage of a payment or identity provider requires a fallback."
    );

    public override RuleTraits Traits { get; } = new(Use: RequiredUse.Call);

    public override IReadOnlyList<string> CalledMethodNames => ["AddHttpClient", .. RefitMethods.Registrations];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        foreach (var client in HttpFacts.GetClientsCreatedBy(operation, context, cancellationToken))
        {
            if (
                client.IsDevelopmentOnly
                || client.Use == ClientUse.Unused
                || client.HedgingRoutes is not null
                || client.Resilience is not { IsPresentOrUnknown: true, HasFallback: false }
                || client.Calls.All(call => ThirdPartyDestination.FindForCall(client, call, context, cancellationToken) is null)
            )
            {
                continue;
            }

            foreach (var call in client.WithAnalyzedCalls(cancellationToken).Calls)
            {
                if (
                    call.IsFailurePropagated
                    && !call.IsInResiliencePipeline
                    && !call.IsFallback
                    && ThirdPartyDestination.FindForCall(client, call, context, cancellationToken)
                        is { Category: "payments" or "identity" } destination
                    && !HasSecondProvider(client, call, context, cancellationToken)
                )
                {
                    return CreateFallbackFinding(
                        client,
                        call,
                        destination,
                        client.Location,
                        call.IsUnsafeHttpMethod ? AddFallbackFixText : AddReadFallbackFixText,
                        uncaughtExceptionsText: ""
                    );
                }

                if (
                    call is { Outcome: CallOutcome.Substitutes, IsInResiliencePipeline: false }
                    && ThirdPartyDestination.FindForCall(client, call, context, cancellationToken) is { } guardedDestination
                    && FindUncaughtPipelineFailures(client, call, context, cancellationToken)
                        is [var (_, tryStatement), ..] uncaught
                )
                {
                    var names = RuleMessage.ListNames(uncaught.Select(u => u.Failure.FirstExceptionName).Distinct());
                    var handler = tryStatement
                        .Tree.GetRoot(cancellationToken)
                        .FindToken(tryStatement.Start)
                        .Parent!.FirstAncestorOrSelf<TryStatementSyntax>()!
                        .Catches[0];
                    return CreateFallbackFinding(
                        client,
                        call,
                        guardedDestination,
                        handler.CatchKeyword.GetLocation(),
                        CatchPollyExceptionsFixText,
                        $" for {names}"
                    );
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
        ClientCallSite call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var otherClients = HttpFacts.GetAllClients(context, cancellationToken).All.Where(c => !ReferenceEquals(c, client));
        foreach (var other in otherClients)
        {
            var isFallback = other
                .WithAnalyzedCalls(cancellationToken)
                .Calls.Any(c => c.PrimaryCallLocations.Contains(call.Location));
            if (isFallback || other.TypeNames.Intersect(client.TypeNames).Any())
            {
                return true;
            }
        }

        return client.TypeNames.Any(name =>
            ServiceRegistrations.FindImplementationNames(name, context, cancellationToken).Except(client.TypeNames).Any()
        );
    }

    private RuleFinding CreateFallbackFinding(
        ClientFact client,
        ClientCallSite call,
        ThirdPartyDestination destination,
        Location location,
        string fix,
        string uncaughtExceptionsText
    ) =>
        CreateFinding(
                location,
                fix,
                client.Name,
                destination.Description,
                call.Method,
                uncaughtExceptionsText,
                fix switch
                {
                    CatchPollyExceptionsFixText => "Also catch ExecutionRejectedException",
                    AddReadFallbackFixText => "Add a fallback (second provider or cached response)",
                    _ => "Add a fallback (second provider or queue)",
                }
            )
            .WithAdditionalLocations(call.Location)
            .WithProperty(FindingKeys.DependencyKind, "http")
            .WithClient(client.Name, client.Id)
            .WithProperty(FindingKeys.ConfigurationKey, call.GetEffectiveAddress(client).Key)
            .WithProperty(FindingKeys.Host, destination.Host)
            .WithProperty(FindingKeys.VendorCategory, destination.Category);

    /// <summary>
    /// Returns the timeout and circuit breaker failures of the client's pipeline that are not caught, each with the try statement
    /// that misses it.
    /// </summary>
    private static List<(CallFailureMode Failure, EnclosingTryStatement Attempt)> FindUncaughtPipelineFailures(
        ClientFact client,
        ClientCallSite site,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            site.Failure != CallFailureMode.HttpClientErrors
            || CallTimeouts.GetInvocation(site, context, cancellationToken) is not { } call
        )
        {
            return [];
        }

        var failureAnalysis = new CallFailureAnalysis(context, cancellationToken);
        var timeoutFailure = client.Resilience.HasTimeout == true ? CallFailureMode.PollyTimeout : null;
        var circuitBreakerFailure = client.Resilience.HasCircuitBreaker == true ? CallFailureMode.OpenCircuit : null;
        CallFailureMode?[] thrown = [timeoutFailure, circuitBreakerFailure];
        return
        [
            .. from failure in thrown.OfType<CallFailureMode>()
            from attempt in failureAnalysis.FindBypassedTryStatements(call, failure)
            select (failure, attempt),
        ];
    }
}
