using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2009: a client that knows one endpoint cannot find the others while that one is away. Replicas and cluster members are learned from it
/// once it has answered, so this informs only; the tool sees what stands behind the name.
/// </summary>
internal sealed class Spof2009() : OperationRule(Rule)
{
    private const string Fix = "List the replicas or the other members too ('a:6379,b:6379'), or ask Sentinel ('serviceName=…'). They must exist first.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2009", DiagnosticSeverity.Info,
        "Redis client knows one endpoint",
        "{0} knows the one Redis endpoint '{1}'{2}: while that host is away, a process that starts finds no other, even where replicas exist; list them, or ask Sentinel with 'serviceName'",
        "A Redis client with a single endpoint depends on that host to learn about any other.");

    public override IReadOnlyList<string> Assemblies => ["StackExchange.Redis"];

    public override IReadOnlyList<string> Calls => ["Connect", "ConnectAsync", "AddStackExchangeRedisCache", "AddStackExchangeRedisOutputCache", "AddStackExchangeRedis"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (ConnectionFacts.From(operation, context, cancellationToken) is not { IsDevelopmentOnly: false } fact || fact.Server != Server.Redis
            || fact.Options.Any(o => o == ClientApis.HostList || IsSentinel(o)) || ConnectionValues.IsIgnored(fact.Address.Key, context))
        {
            return null;
        }

        foreach (var (text, source) in ConnectionValues.KnownConnectionStrings(fact.Address, context))
        {
            var parsed = EndpointParser.Parse(text, ConnectionProvider.Redis);
            if (parsed.Endpoints.Count == 1 && !parsed.Options.Any(IsSentinel) && ConnectionValues.IsMember(parsed.Endpoints[0].Host, context))
            {
                var host = parsed.Endpoints[0].Host;
                var written = fact.Address.Location;

                // Hosts are added where the text stands, which may be far from the call.
                var isApart = source is null && written.SourceTree == operation.Syntax.SyntaxTree && !operation.Syntax.Span.Contains(written.SourceSpan);
                return Finding(isApart ? written : fact.Location, Fix, fact.Name, host, source is null ? "" : " (" + ConnectionValues.PlaceOf(source) + ")")
                    .AlsoAt(isApart ? fact.Location : source?.Location ?? written)
                    .With("dependencyKind", "cache").With("host", host).With("clientName", fact.Name).With("configKey", fact.Address.Key);
            }
        }

        return null;
    }

    private static bool IsSentinel(string option) => option.StartsWith("serviceName", StringComparison.Ordinal);
}
