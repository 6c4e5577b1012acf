using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2008: <c>ConnectionMultiplexer.Connect</c> throws when no server answers, unless it is told to connect later. At the start of a service
/// that turns the outage of a cache into the outage of everything.
/// </summary>
internal sealed class Spof2008() : OperationRule(Rule)
{
    private static readonly string Fix =
        "Add 'abortConnect=false' to the configuration, or set 'AbortOnConnectFail = false': the client then connects as soon as Redis answers. "
        + $"The start still waits for 'connectTimeout' times 'connectRetry', {Server.Redis.Driver!.Connect!.Value.Seconds} s where nothing is set and Redis is silent.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2008", DiagnosticSeverity.Info,
        "Redis outage stops start-up",
        "When Redis at '{0}' does not answer, {1}: connecting throws, because 'abortConnect' is true by default; with 'abortConnect=false' the client would connect once Redis is back",
        "A multiplexer that must connect at once makes Redis a condition for the start of the service.");

    private static readonly string[] Caches = ["AddStackExchangeRedisCache", "AddStackExchangeRedisOutputCache"];

    /// <summary>Names that show another use of Redis than as a cache.</summary>
    private static readonly string[] OtherUses =
    [
        "GetDatabase", "GetSubscriber", "GetServer", "IDatabase", "ISubscriber", "AddStackExchangeRedis", "PersistKeysToStackExchangeRedis", "RedLockFactory",
        "RedisDistributedLock", "RedisDistributedSynchronizationProvider", "AddRedisStorage", "UseRedisStorage",
    ];

    public override IReadOnlyList<string> Assemblies => ["StackExchange.Redis"];

    public override IReadOnlyList<string> Calls => ["Connect", "ConnectAsync"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call || !context.Is(call.TargetMethod.ContainingType, "StackExchange.Redis.ConnectionMultiplexer")
            || ConnectionFacts.From(operation, context, cancellationToken) is not { IsDevelopmentOnly: false } fact
            || fact.Options.Contains(ClientApis.ConnectsLater) || fact.Options.Contains(ClientApis.MayConnectLater)
            || ConnectionValues.IsIgnored(fact.Address.Key, context)
            || Spof2008Start.Consequence(call, context, cancellationToken) is not { } consequence
            || Substitutes.Cover(operation, context, cancellationToken))
        {
            return null;
        }

        foreach (var (text, source) in ConnectionValues.KnownConnectionStrings(fact.Address, context))
        {
            if (MustAnswer(text, context) is { } host)
            {
                var isCacheOnly = NamesInCode.NamesInCompilation(context).MentionsAny(Caches, cancellationToken) && !NamesInCode.NamesInCompilation(context).MentionsAny(OtherUses, cancellationToken);
                return Finding(fact.Location, Fix, host, consequence) with
                {
                    Severity = isCacheOnly ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info,
                    AdditionalLocations = (source?.Location ?? Editable(call, fact)) is { } place ? ImmutableArray.Create(place) : ImmutableArray<Location>.Empty,
                    Properties = ImmutableDictionary<string, string?>.Empty
                        .Add("dependencyKind", "cache").Add("host", host).Add("clientName", fact.Name).Add("configKey", fact.Address.Key),
                };
            }
        }

        return null;
    }

    /// <summary>The first host of a configuration that must answer; null for local hosts, for Azure, where the client connects later, and if so configured.</summary>
    private static string? MustAnswer(string text, FactContext context)
    {
        var parsed = EndpointParser.Parse(text, ConnectionProvider.Redis);
        return parsed.Endpoints.Count == 0 || parsed.Options.Contains(ClientApis.ConnectsLater)
            || parsed.Endpoints.Any(e => IsAzure(e.Host) || HostSuffixes.Contain(context.Options.AllowedHosts, e.Host)
                || HostClassifier.Classify(e.Host, context.Options.Hosts).Class is HostClass.Loopback or HostClass.Placeholder or HostClass.Documentation)
            ? null : parsed.Endpoints[0].Host;
    }

    private static bool IsAzure(string host) =>
        (host.IndexOf(".redis.", StringComparison.Ordinal) > 0 || host.IndexOf(".redisenterprise.", StringComparison.Ordinal) > 0)
        && new[] { ".windows.net", ".azure.net", ".azure.com", ".chinacloudapi.cn", ".usgovcloudapi.net", ".sovcloud-api.de", ".sovcloud-api.fr" }
            .Any(s => host.EndsWith(s, StringComparison.Ordinal));

    /// <summary>The text or the options object that the setting can be added to.</summary>
    private static Location? Editable(IInvocationOperation call, ConnectionFact fact)
    {
        if (call.Arguments.FirstOrDefault(a => a.Value.Type?.Name == "ConfigurationOptions") is not { } options)
        {
            return fact.Address.Location;
        }

        var settings = ObjectSettings.SettingsOfObject(options.Value);
        return settings["AbortOnConnectFail"] is not null ? null : settings.Origin switch
        {
            IObjectCreationOperation creation => creation.Syntax.GetLocation(),
            IInvocationOperation => fact.Address.Location,
            _ => null,
        };
    }
}
