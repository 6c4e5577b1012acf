using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3001: Reports a third-party API client that has no protection against an outage in its registration, in the client
/// defaults or at its call sites. All registrations and calls with the same client name are analyzed together.
/// </summary>
internal sealed class Spof3001() : UnprotectedClientRule(Rule)
{
    private const string FixText =
        "Add a resilience handler and a fallback. Use 'AddStandardResilienceHandler' (package Microsoft.Extensions.Http.Resilience) with retries disabled for unsafe methods. The fallback can be a second provider, a queue or a degraded response.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF3001",
        DiagnosticSeverity.Warning,
        "Third-party API client has no resilience handler or fallback",
        "'{0}' calls {1} without retries or a fallback{3}. {2}. {4} and a fallback.",
        "You cannot add a replica to a third party. Without a resilience handler and a fallback, its outage becomes an outage of your service."
    );

    protected override RuleFinding? AnalyzeCall(ClientFact client, ClientCallSite call, FactContext context)
    {
        if (ThirdPartyDestination.FindForCall(client, call, context) is not { } destination)
        {
            return null;
        }

        var name = destination.Host is { } host ? $"'{host}'" : destination.Description;
        return CreateClientFinding(client, call, name, FixText, context)
            .WithProperty("host", destination.Host)
            .WithProperty("category", destination.Category);
    }
}
