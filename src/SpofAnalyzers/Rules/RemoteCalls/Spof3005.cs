using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3005: Reports service discovery that is added before a retry handler. Handlers run in the order in which they are added,
/// so the instance is selected once and every retry goes to the instance that has just failed.
/// </summary>
internal sealed class Spof3005() : OperationRule(Rule)
{
    private const string Fix =
        "Add the resilience handler before 'AddServiceDiscovery'. Use two statements on the builder, because that order does not compile in one chain.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3005",
        DiagnosticSeverity.Warning,
        "Retries always go to the failed instance",
        "'{0}' is added after 'AddServiceDiscovery'{1}. Every retry goes to the same instance, even if it has failed. Add the resilience handler first.",
        "Only handlers inside the resilience handler run again for each attempt. Add service discovery after it, so that a retry can pick another instance."
    );

    public override IReadOnlyList<string> Assemblies => ["Microsoft.Extensions.ServiceDiscovery"];

    public override IReadOnlyList<string> Calls => ResilienceCalls.Names;

    public override bool AppliesTo(FactContext context) => ResilienceCalls.AppliesTo(context);

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call || !ResilienceCalls.Is(call, context))
        {
            return null;
        }

        var clients = HttpFacts.OfCompilation(context, cancellationToken);
        foreach (var client in clients.HandledBy(call))
        {
            var handler = client.Handlers.First(h => h.Call.Syntax == call.Syntax);
            if (!handler.Repeats || client.Routes is not null || ClientAddresses.IsOneHost(client.Address, context))
            {
                continue;
            }

            if (Spof3004.Before(client.Handlers, handler).LastOrDefault(h => h.IsDiscovery) is { } own)
            {
                return Pinned(handler, own, "", client);
            }

            // If the defaults also retry, the defect is stacking (SPOF3004): the outer handler can still select another instance.
            if (
                client.Defaults.Handlers.FirstOrDefault(h => h.IsDiscovery && !Branches.IsConditional(h.Entry.Syntax))
                    is { } common
                && !client.Defaults.Handlers.Any(h => h.Repeats)
            )
            {
                return Pinned(handler, common, " in the client defaults", client) with
                {
                    Severity = ClientAddresses.IsLogical(client.Address) ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info,
                };
            }
        }

        var defaults = clients.Defaults(cancellationToken).Handlers;
        return
            defaults.FirstOrDefault(h => h.Call.Syntax == call.Syntax) is { Repeats: true } shared
            && Spof3004.Before(defaults, shared).LastOrDefault(h => h.IsDiscovery) is { } first
            ? Pinned(shared, first, "", null)
            : null;
    }

    private RuleFinding Pinned(HandlerStep handler, HandlerStep discovery, string where, ClientFact? client) =>
        Finding(handler.Call.NameLocation(), Fix, handler.Method, where)
            .AlsoAt(discovery.Call.NameLocation())
            .With("dependencyKind", "http")
            .With("clientName", client?.Name);
}
