using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3019: Reports a circuit breaker that counts the requests to several hosts. A handler has one breaker for each client name,
/// and a handler in the client defaults has one for all clients. See https://github.com/dotnet/extensions/issues/5021.
/// </summary>
internal sealed class SharedCircuitBreakerRule() : OperationRule(Rule)
{
    private const string FixText =
        "Call 'SelectPipelineByAuthority()' on the handler, or give each host its own client and handler.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.SharedCircuitBreaker,
        DiagnosticSeverity.Info,
        "Several hosts share one circuit breaker",
        "Calls to '{0}' and '{1}' share one circuit breaker.\nIf one host fails, calls to the other are rejected too.\nUse one breaker for each host.",
        "An open circuit breaker rejects all requests that pass through it, including those to healthy hosts."
    );

    public override IReadOnlyList<string> CalledMethodNames => HttpMentions.RegistrationNames;

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        foreach (var client in HttpFacts.GetClientsCreatedBy(operation, context, cancellationToken))
        {
            foreach (var handler in GetHandlers(client).Where(handler => HasOneBreaker(handler, cancellationToken)))
            {
                var sharing = FindClientsOfBreaker(client, handler, HttpFacts.GetAllClients(context, cancellationToken));

                // Only the first client reports the breaker.
                var isFirst = sharing.FirstOrDefault()?.Location == client.Location;
                if (
                    isFirst
                    && sharing.SelectMany(GetHosts).Distinct(StringComparer.OrdinalIgnoreCase).Take(2).ToList()
                        is [var one, var other]
                )
                {
                    return CreateFinding(client.Location, FixText, one, other).WithClient(client.Name, client.Id);
                }
            }
        }

        return null;
    }

    private static IEnumerable<HandlerStep> GetHandlers(ClientFact client) => client.Defaults.Handlers.Concat(client.Handlers);

    /// <summary>Returns false for the hedging handler, which has a breaker for each host, and for code that may select one.</summary>
    private static bool HasOneBreaker(HandlerStep handler, CancellationToken cancellationToken)
    {
        if (handler.AddedResilience.HasCircuitBreaker != true || handler.MethodName == ResilienceCalls.HedgingHandlerMethodName)
        {
            return false;
        }

        if (handler.MethodName == ResilienceCalls.PolicyHandlerMethodName)
        {
            return handler.Call.TargetMethod.Parameters.All(parameter => parameter.Type.TypeKind != TypeKind.Delegate);
        }

        string[] selectors = ["SelectPipelineByAuthority", "SelectPipelineBy"];
        return !selectors.Any(name =>
            IdentifierSearch.FindIdentifiers(name, handler.Call.Syntax.SyntaxTree, cancellationToken).Any()
        );
    }

    private static List<ClientFact> FindClientsOfBreaker(ClientFact client, HandlerStep handler, ClientSet clients)
    {
        var candidates = client.Defaults.Handlers.Contains(handler)
            ? clients.All.Where(other =>
                other.IsRegistered && other.Defaults.Handlers.Any(step => step.Call.Syntax == handler.Call.Syntax)
            )
            : [client];
        return [.. candidates.Where(other => other is { IsDevelopmentOnly: false, Calls.Count: > 0 })];
    }

    /// <summary>Returns the hosts that a client calls. A configuration key stands for its host.</summary>
    private static IEnumerable<string> GetHosts(ClientFact client) =>
        client.Calls.Select(call => GetHost(call.GetEffectiveAddress(client))).OfType<string>();

    private static string? GetHost(AddressFact address) =>
        address.Source is AddressSource.Literal or AddressSource.ServiceDiscovery && address.Text is { } text
            ? EndpointParser.Parse(text).Endpoints.FirstOrDefault()?.Host
            : address.Key;
}
