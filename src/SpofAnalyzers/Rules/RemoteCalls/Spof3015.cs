using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3015: Reports a client of an internal or unknown service without retries or a fallback. A second instance of the service
/// helps only if callers time out and retry.
/// </summary>
internal sealed class Spof3015() : UnprotectedClientRule(Rule)
{
    private const string UnknownService = "a remote service";

    private const string HttpFixText =
        "Add 'AddStandardResilienceHandler' (package Microsoft.Extensions.Http.Resilience) and call 'Retry.DisableForUnsafeHttpMethods()' in its options.";

    private const string GrpcFixText =
        "Add a 'RetryPolicy' or a 'HedgingPolicy' to the channel's 'ServiceConfig', and give each call a deadline. Retry only methods that are safe to repeat.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF3015",
        DiagnosticSeverity.Warning,
        "Service client has no retries or fallback",
        "'{0}' calls {1} without retries or a fallback{3}. {2}. {4}.",
        "Instances restart with every release. A client without retries fails on each restart, and without a timeout it waits 100 s for an instance that hangs."
    );

    protected override RuleFinding? AnalyzeCall(ClientFact client, ClientCallSite call, FactContext context)
    {
        if (!call.IsFailurePropagated || ThirdPartyDestination.FindForCall(client, call, context) is not null)
        {
            return null;
        }

        var fix = client.IsGrpc ? GrpcFixText : HttpFixText;
        return DescribeService(call.GetEffectiveAddress(client), context) is { } service
            ? CreateClientFinding(client, call, service, fix, context)
            : null;
    }

    /// <summary>Describes the called service. Returns null for this machine, a telemetry provider or an allowed host.</summary>
    private static string? DescribeService(AddressFact address, FactContext context)
    {
        var configuredValues = address.Key is { } setting ? context.Configuration.GetValues(setting) : [];
        var endpoint = configuredValues
            .Select(s => s.Value)
            .Append(address.Text?.TrimEnd(':') ?? "")
            .SelectMany(t => UriEndpointParser.Parse(t)?.Endpoints ?? [])
            .FirstOrDefault();
        var configuredService = address.Key is { } key ? $"the service at '{key}'" : null;
        if (endpoint is not { Host: var host })
        {
            return configuredService ?? UnknownService;
        }

        return HostClassifier.Classify(host, context.Options.Hosts) switch
        {
            { Category: KnownHosts.TelemetryCategory } => null,
            _ when HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, host) => null,
            { Class: HostClass.Loopback or HostClass.Documentation } => configuredService,
            { Class: HostClass.Placeholder } => configuredService ?? UnknownService,
            _ => $"'{host}'",
        };
    }
}
