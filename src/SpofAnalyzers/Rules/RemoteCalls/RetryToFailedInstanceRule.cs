using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3005: Reports service discovery that is added before a retry handler. Handlers run in the order in which they are added,
/// so the instance is selected once and every retry goes to the instance that has just failed.
/// </summary>
internal sealed class RetryToFailedInstanceRule() : OperationRule(Rule)
{
    private const string FixText =
        "Add the resilience handler before 'AddServiceDiscovery'. Use two statements on the builder, because that order does not compile in one chain.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.RetryToFailedInstance,
        DiagnosticSeverity.Warning,
        "Retries always go to the failed instance",
        "'{0}' is added after 'AddServiceDiscovery'{1}.\nEvery retry goes to the same instance, even if it has failed.\nAdd the resilience handler first.",
        "Only handlers inside the resilience handler run again for each attempt. Add service discovery after it, so that a retry can pick another instance. All instances share one circuit breaker, so under load use one address that skips failed instances."
    );

    public override RuleTraits Traits { get; } = new(Use: RequiredUse.Call);

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.Extensions.ServiceDiscovery"];

    public override IReadOnlyList<string> CalledMethodNames => ResilienceCalls.MethodNames;

    public override bool AppliesTo(FactContext context) => ResilienceCalls.ShouldAnalyzeProject(context);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call || !ResilienceCalls.IsResilienceExtensionCall(call, context))
        {
            return null;
        }

        var clients = HttpFacts.GetAllClients(context, cancellationToken);
        foreach (var client in clients.GetClientsWithHandler(call))
        {
            var handler = client.Handlers.First(h => h.Call.Syntax == call.Syntax);
            if (AnalyzeClientHandler(client, handler, context) is { } finding)
            {
                return finding;
            }
        }

        var defaults = clients.GetDefaults(cancellationToken).Handlers;
        if (defaults.FirstOrDefault(h => h.Call.Syntax == call.Syntax) is not { ResendsRequests: true } defaultHandler)
        {
            return null;
        }

        if (FindOuterDiscovery(defaults, defaultHandler) is not { } outerDiscovery)
        {
            return null;
        }

        return CreateHandlerOrderFinding(defaultHandler, outerDiscovery, discoveryScopeText: "", client: null);
    }

    private RuleFinding? AnalyzeClientHandler(ClientFact client, HandlerStep handler, FactContext context)
    {
        var addresses = ClientAddresses.GetAll(client);
        if (
            !handler.ResendsRequests
            || client.HedgingRoutes is not null
            || addresses.All(a => ClientAddresses.IsFixedHost(a, context))
        )
        {
            return null;
        }

        if (FindOuterDiscovery(client.Handlers, handler) is { } clientDiscovery)
        {
            return CreateHandlerOrderFinding(handler, clientDiscovery, discoveryScopeText: "", client);
        }

        var defaults = client.Defaults.Handlers;
        var defaultDiscovery = defaults.FirstOrDefault(h =>
            h.IsServiceDiscovery && !BranchAnalysis.IsConditional(h.SetupCall.Syntax)
        );
        if (defaultDiscovery is null)
        {
            return null;
        }

        // If the defaults also retry, the defect is stacking (SPOF3004): the outer handler can still select another instance.
        if (defaults.Any(h => h.ResendsRequests))
        {
            return null;
        }

        return CreateHandlerOrderFinding(handler, defaultDiscovery, " in the client defaults", client) with
        {
            Caveat = addresses.Any(ClientAddresses.IsLogicalServiceName)
                ? null
                : "the client is not known to use service discovery",
        };
    }

    private static HandlerStep? FindOuterDiscovery(IReadOnlyList<HandlerStep> handlers, HandlerStep inner) =>
        StackedResilienceHandlersRule.GetOuterHandlers(handlers, inner).LastOrDefault(h => h.IsServiceDiscovery);

    private RuleFinding CreateHandlerOrderFinding(
        HandlerStep handler,
        HandlerStep discovery,
        string discoveryScopeText,
        ClientFact? client
    ) =>
        CreateFinding(handler.Call.GetNameLocation(), FixText, handler.MethodName, discoveryScopeText)
            .WithAdditionalLocations(discovery.Call.GetNameLocation())
            .WithProperty(FindingKeys.DependencyKind, "http")
            .WithClient(client?.Name, client?.Id);
}
