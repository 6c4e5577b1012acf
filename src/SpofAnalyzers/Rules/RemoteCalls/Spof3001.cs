using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3001: Reports a third-party API client that has no protection against an outage in its registration, in the client
/// defaults or at its call sites. All registrations and calls with the same client name are analyzed together.
/// </summary>
internal sealed class Spof3001() : BareClientRule(Rule)
{
    private const string Fix =
        "Add a resilience handler and a fallback. Use 'AddStandardResilienceHandler' (package Microsoft.Extensions.Http.Resilience) with retries disabled for unsafe methods. The fallback can be a second provider, a queue or a degraded response.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3001",
        DiagnosticSeverity.Warning,
        "Third-party API client has no resilience handler or fallback",
        "'{0}' calls {1} without retries or a fallback{3}. {2}. {4} and a fallback.",
        "You cannot add a replica to a third party. Without a resilience handler and a fallback, its outage becomes an outage of your service."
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

        var name = destination.Host is { } host ? $"'{host}'" : destination.Description;
        return About(client, call, name, Fix, context).With("host", destination.Host).With("category", destination.Category);
    }
}
