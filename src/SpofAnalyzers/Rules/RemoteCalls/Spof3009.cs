using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3009: Reports hedging without routes or service discovery. The second attempt then goes to the same host, which doubles
/// the load on a slow server and provides no failover.
/// </summary>
internal sealed class Spof3009() : OperationRule(Rule)
{
    private const string Fix =
        "Add other hosts with 'ConfigureOrderedGroups', or add service discovery after the hedging handler. With a single host, a retry has the same effect and causes less load.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3009",
        DiagnosticSeverity.Info,
        "Hedging has no alternative endpoint",
        "Client '{0}' hedges to the same host{1}. If that host fails, all attempts fail. Add hosts with ConfigureOrderedGroups, or add service discovery.",
        "Hedging adds redundancy only if the second attempt can go to another endpoint."
    );

    public override IReadOnlyList<string> Assemblies => ["Microsoft.Extensions.Http.Resilience"];

    public override IReadOnlyList<string> Calls => [ResilienceCalls.HedgingHandler];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || !ResilienceCalls.Is(call, context)
            || MayRoute(call, context, cancellationToken)
        )
        {
            return null;
        }

        foreach (var client in HttpFacts.OfCompilation(context, cancellationToken).HandledBy(call))
        {
            var hasDiscovery = client.Handlers.Concat(client.Defaults.Handlers).Any(h => h.IsDiscovery);
            var isOneHost = ClientAddresses.IsOneHost(client.Address, context);
            if (
                client.Routes is not null
                || hasDiscovery
                || (client.Defaults.Foreign is not null && !isOneHost)
                || IsBalanced(client.Address, context)
                || MayRedirect(client, cancellationToken, context)
            )
            {
                continue;
            }

            var host = ClientAddresses.Host(client.Address);
            return Finding(call.NameLocation(), Fix, client.Name, host is null ? "" : $" ('{host}')")
                .With("dependencyKind", "http")
                .With("clientName", client.Name)
                .With("host", host)
                .With("configKey", client.Address.Key);
        }

        return null;
    }

    /// <summary>Returns true if the hedging builder is used to set routes or actions, or is passed to unknown code.</summary>
    private static bool MayRoute(IOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var uses = new FlowSearch<IOperation>([call], use =>
            GetConfiguringCall(use) is { } next ? [next] : ValueFlow.GetDestinations(use, context, cancellationToken) ?? []
        );
        return uses.Any(use => use.AssignmentsTo("ActionGenerator").Any() || Escapes(use)) != false;

        bool Escapes(IOperation use) =>
            use.User()
                is not (
                    IExpressionStatementOperation
                    or IReturnOperation { Parent: IBlockOperation { Parent: IAnonymousFunctionOperation } }
                )
            && GetConfiguringCall(use) is null
            && ValueFlow.GetDestinations(use, context, cancellationToken) is null;
    }

    /// <summary>Returns the call that receives the builder if it only sets options.</summary>
    private static IInvocationOperation? GetConfiguringCall(IOperation builder)
    {
        var consumer = (builder.User() as IArgumentOperation)?.Parent ?? builder.User();
        if (consumer is not IInvocationOperation { TargetMethod.Name: var name } call)
        {
            return null;
        }

        var onlySetsOptions =
            name.StartsWith("Configure", StringComparison.Ordinal) || name.StartsWith("SelectPipeline", StringComparison.Ordinal);
        return onlySetsOptions ? call : null;
    }

    /// <summary>Returns true if the platform may resolve the address to several instances.</summary>
    private static bool IsBalanced(AddressFact address, FactContext context) =>
        ClientAddresses.IsLogical(address)
        || (
            ClientAddresses.Host(address) is { } host
            && HostClassifier.Classify(host, context.Options.Hosts).Class
                is HostClass.KubernetesService
                    or HostClass.Consul
                    or HostClass.SingleLabel
                    or HostClass.PrivateName
        );

    /// <summary>Returns true if a handler of the client sets the request URI, or if its source is unavailable.</summary>
    private static bool MayRedirect(ClientFact client, CancellationToken cancellationToken, FactContext context)
    {
        return client
            .Handlers.Where(h => h.Method is "AddHttpMessageHandler" or "ConfigurePrimaryHttpMessageHandler")
            .Any(MaySetRequestUri);

        bool MaySetRequestUri(HandlerStep handler)
        {
            if (handler.Call.TargetMethod.TypeArguments.FirstOrDefault() is not { } handlerType)
            {
                return handler.Adds.IsPresentOrUnknown;
            }

            return handlerType.DeclaringSyntaxReferences.IsEmpty
                || handlerType.GetMembers().OfType<IMethodSymbol>().Any(AssignsRequestUri);
        }

        bool AssignsRequestUri(IMethodSymbol method) =>
            SourceBodies.BodiesInCompilation(context).BodyOfMethod(method, cancellationToken)?.AssignmentsTo("RequestUri").Any()
            == true;
    }
}
