using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3009: hedging asks a second time when the first answer is late. Without routes and without discovery the second attempt goes to the same
/// host, so it doubles the load on what is slow and takes over nothing.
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

    /// <summary>True when the result is used to set routes or actions, or goes where that cannot be seen.</summary>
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
    private static IInvocationOperation? GetConfiguringCall(IOperation builder) =>
        ((builder.User() as IArgumentOperation)?.Parent ?? builder.User())
            is IInvocationOperation { TargetMethod.Name: var name } call
        && (name.StartsWith("Configure", StringComparison.Ordinal) || name.StartsWith("SelectPipeline", StringComparison.Ordinal))
            ? call
            : null;

    /// <summary>The platform may have several instances behind such a name.</summary>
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

    /// <summary>True when a handler of the client sets the address of a request, or cannot be read.</summary>
    private static bool MayRedirect(ClientFact client, CancellationToken cancellationToken, FactContext context) =>
        client
            .Handlers.Where(h => h.Method is "AddHttpMessageHandler" or "ConfigurePrimaryHttpMessageHandler")
            .Any(h =>
                h.Call.TargetMethod.TypeArguments.FirstOrDefault() is not { } type
                    ? h.Adds.IsPresentOrUnknown
                    : type.DeclaringSyntaxReferences.IsEmpty
                        || type.GetMembers()
                            .OfType<IMethodSymbol>()
                            .Any(m =>
                                SourceBodies
                                    .BodiesInCompilation(context)
                                    .BodyOfMethod(m, cancellationToken)
                                    ?.AssignmentsTo("RequestUri")
                                    .Any() == true
                            )
            );
}
