using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3001: a client talks to a third party, and neither its registration, the defaults of the compilation nor its calls do anything
/// when that third party is away. The client is judged, not the call: all registrations and calls of one name belong together.
/// </summary>
internal sealed class Spof3001() : FactRule(Rule)
{
    private const string Fix =
        "Add a resilience handler with retries off for unsafe methods, and a fallback: a second provider, a queue that retries later, or a reduced answer.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3001", DiagnosticSeverity.Warning,
        "Third-party API client has neither resilience nor fallback",
        "Client '{0}' depends on {1} with neither retry, pipeline nor fallback: while that is away, {2} fails and so does its caller; add a resilience handler and a fallback",
        "A third party cannot be given a second instance by the owner of the code; what the code does while it is away decides whether the service stops.");

    /// <summary>What no rule judges takes part in the system all the same, where its confidence counts.</summary>
    public override IEnumerable<RuleFinding> JudgeFacts(CompilationFacts facts, FactContext context) =>
        facts.Clients.Where(c => c.IsJudged).Select(c => JudgeClient(c, context)).OfType<RuleFinding>();

    public override IEnumerable<RuleFinding> JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        HttpFacts.IntroducedBy(operation, context, cancellationToken).Select(c => JudgeClient(c, context)).OfType<RuleFinding>();

    /// <summary>What the rule says about one client; null when something protects it or its destination is no third party.</summary>
    private static RuleFinding? JudgeClient(ClientFact client, FactContext context)
    {
        if (context.Options.ApplicationKind != ApplicationKind.Server || client.IsDevelopmentOnly || client.Use == ClientUse.Nowhere
            || client.Resilience.IsPresentOrUnknown)
        {
            return null;
        }

        RuleFinding? best = null;
        foreach (var call in client.Calls)
        {
            if (call.IsPiped || call.IsAlternative || call.Outcome is CallOutcome.Substitutes or CallOutcome.Unknown
                || Spof3001Destination.DestinationOfCall(client, call, context) is not { } destination)
            {
                continue;
            }

            var finding = Finding(client, call, destination);
            if (destination.IsKnownThirdParty)
            {
                return finding;
            }

            best ??= finding;
        }

        return best;
    }

    private static RuleFinding Finding(ClientFact client, CallSite call, Spof3001Destination destination)
    {
        var readsOnly = client.Calls.All(c => !c.IsUnsafe);
        var properties = ImmutableDictionary<string, string?>.Empty
            .Add("dependencyKind", client.IsGrpc ? "grpc" : "http")
            .Add("host", destination.Host)
            .Add("category", destination.Category)
            .Add("clientName", client.Name)
            .Add("configKey", client.Address.Key)
            .Add("readsOnly", readsOnly ? "true" : "false");
        return new RuleFinding(
            Rule,
            Fix,
            destination.IsKnownThirdParty ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info,
            client.Location,
            client.Registration is { } registration ? ImmutableArray.Create(registration, call.Location) : ImmutableArray.Create(call.Location),
            ImmutableArray.Create(client.Name, destination.Description, call.Passes.Count > 0 ? $"{call.Method}, whose {call.Failure.Name} passes the catch around it," : call.Method),
            properties);
    }
}
