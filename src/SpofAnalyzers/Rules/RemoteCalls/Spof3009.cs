using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3009: Reports hedging without routes or service discovery. The second attempt then goes to the same host, which doubles
/// the load on a slow server and provides no failover.
/// </summary>
internal sealed class Spof3009() : OperationRule(Rule)
{
    private const string FixText =
        "Add other hosts with 'ConfigureOrderedGroups', or add service discovery after the hedging handler. With a single host, a retry has the same effect and causes less load.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF3009",
        DiagnosticSeverity.Info,
        "Hedging has no alternative endpoint",
        "Client '{0}' hedges to the same host{1}. If that host fails, all attempts fail. Add hosts with ConfigureOrderedGroups, or add service discovery.",
        "Hedging adds redundancy only if the second attempt can go to another endpoint."
    );

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.Extensions.Http.Resilience"];

    public override IReadOnlyList<string> CalledMethodNames => [ResilienceCalls.HedgingHandlerMethodName];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || !ResilienceCalls.IsResilienceExtensionCall(call, context)
            || MayConfigureRouting(call, context, cancellationToken)
        )
        {
            return null;
        }

        foreach (var client in HttpFacts.GetAllClients(context, cancellationToken).GetClientsWithHandler(call))
        {
            var hasDiscovery = client.Handlers.Concat(client.Defaults.Handlers).Any(h => h.IsServiceDiscovery);
            var isOneHost = ClientAddresses.IsFixedHost(client.Address, context);
            if (
                client.HedgingRoutes is not null
                || hasDiscovery
                || (client.Defaults.ExternalSetupCall is not null && !isOneHost)
                || MayBeLoadBalanced(client.Address, context)
                || MayRewriteRequestUri(client, cancellationToken, context)
            )
            {
                continue;
            }

            var host = ClientAddresses.GetConstantHost(client.Address);
            return CreateFinding(call.GetNameLocation(), FixText, client.Name, host is null ? "" : $" ('{host}')")
                .WithProperty("dependencyKind", "http")
                .WithProperty("clientName", client.Name)
                .WithProperty("host", host)
                .WithProperty("configKey", client.Address.Key);
        }

        return null;
    }

    /// <summary>Returns true if the hedging builder is used to set routes or actions, or is passed to unknown code.</summary>
    private static bool MayConfigureRouting(IOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var uses = new FlowSearch<IOperation>([call], use =>
            GetConfiguringCall(use) is { } next ? [next] : ValueFlow.GetDestinations(use, context, cancellationToken) ?? []
        );
        return uses.Any(use => use.FindPropertyAssignments("ActionGenerator").Any() || EscapesAnalysis(use)) != false;

        bool EscapesAnalysis(IOperation use) =>
            use.GetParentSkippingConversions()
                is not (
                    IExpressionStatementOperation
                    or IReturnOperation { Parent: IBlockOperation { Parent: IAnonymousFunctionOperation } }
                )
            && GetConfiguringCall(use) is null
            && ValueFlow.GetDestinations(use, context, cancellationToken) is null;
    }

    /// <summary>
    /// Returns the <c>Configure…</c> or <c>SelectPipeline…</c> call that is made on the hedging builder, or null for any other use.
    /// These calls only set options.
    /// </summary>
    private static IInvocationOperation? GetConfiguringCall(IOperation builder)
    {
        var consumer = (builder.GetParentSkippingConversions() as IArgumentOperation)?.Parent
            ?? builder.GetParentSkippingConversions();
        if (consumer is not IInvocationOperation { TargetMethod.Name: var name } call)
        {
            return null;
        }

        var onlySetsOptions =
            name.StartsWith("Configure", StringComparison.Ordinal) || name.StartsWith("SelectPipeline", StringComparison.Ordinal);
        return onlySetsOptions ? call : null;
    }

    /// <summary>Returns true if the platform may resolve the address to several instances.</summary>
    private static bool MayBeLoadBalanced(AddressFact address, FactContext context) =>
        ClientAddresses.IsLogicalServiceName(address)
        || (
            ClientAddresses.GetConstantHost(address) is { } host
            && HostClassifier.Classify(host, context.Options.Hosts).Class
                is HostClass.KubernetesService
                    or HostClass.Consul
                    or HostClass.SingleLabel
                    or HostClass.PrivateName
        );

    /// <summary>Returns true if a handler of the client sets the request URI, or if its source is unavailable.</summary>
    private static bool MayRewriteRequestUri(ClientFact client, CancellationToken cancellationToken, FactContext context)
    {
        return client
            .Handlers.Where(h => h.MethodName is "AddHttpMessageHandler" or "ConfigurePrimaryHttpMessageHandler")
            .Any(MaySetRequestUri);

        bool MaySetRequestUri(HandlerStep handler)
        {
            if (handler.Call.TargetMethod.TypeArguments.FirstOrDefault() is not { } handlerType)
            {
                return handler.AddedResilience.IsPresentOrUnknown;
            }

            return handlerType.DeclaringSyntaxReferences.IsEmpty
                || handlerType.GetMembers().OfType<IMethodSymbol>().Any(AssignsRequestUri);
        }

        bool AssignsRequestUri(IMethodSymbol method) =>
            SourceOperations.Get(context).GetMethodBody(method, cancellationToken)?.FindPropertyAssignments("RequestUri").Any()
            == true;
    }
}
