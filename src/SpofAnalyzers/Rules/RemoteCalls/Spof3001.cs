using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3001: a client talks to a third party, and neither its registration, the defaults of the compilation nor its calls do anything
/// when that third party is away. The client is judged, not the call: all registrations and calls of one name belong together.
/// </summary>
internal sealed class Spof3001() : BareClientRule(Rule)
{
    private const string Fix =
        "Add a resilience handler with retries off for unsafe methods, and a fallback: a second provider, a queue that retries later, or a reduced answer.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3001",
        DiagnosticSeverity.Warning,
        "Third-party API client has no resilience handler or fallback",
        "Client '{0}' depends on {1} with neither retry, pipeline nor fallback{3}: while that is away, {2} fails and so does its caller; add a resilience handler and a fallback",
        "A third party cannot be given a second instance by the owner of the code; what the code does while it is away decides whether the service stops."
    );

    protected override RuleFinding? JudgeCall(
        ClientFact client,
        CallSite call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (Spof3001Destination.DestinationOfCall(client, call, context) is not { } destination)
        {
            return null;
        }

        var finding = About(client, call, destination.Description, Fix, context)
            .With("host", destination.Host)
            .With("category", destination.Category)
            .With("readsOnly", client.Calls.All(c => !c.IsUnsafe) ? "true" : "false");
        return destination.IsKnownThirdParty && !IsOpen(client, context)
            ? finding
            : finding with
            {
                Severity = DiagnosticSeverity.Info,
            };
    }
}
