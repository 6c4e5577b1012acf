using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2008: Reports <c>ConnectionMultiplexer.Connect</c> without <c>abortConnect=false</c>. The call throws if no server
/// responds, so a cache outage during startup takes down the whole service.
/// </summary>
internal sealed class RedisBlocksStartupRule() : OperationRule(Rule)
{
    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.RedisBlocksStartup,
        DiagnosticSeverity.Warning,
        "Redis outage prevents startup",
        "Connecting throws if Redis at '{0}' is unavailable.\nAs a result, {1}.\nSet 'abortConnect=false'.",
        "By default, connecting throws if Redis is unavailable, which makes Redis a startup dependency of the service."
    );

    public override RuleTraits Traits { get; } =
        new(RuleSubject.Client, RequiredUse.Startup, "aborts on connect", "abortConnect=false");

    public override IReadOnlyList<string> TriggerAssemblies => ["StackExchange.Redis"];

    public override IReadOnlyList<string> CalledMethodNames => ["Connect", "ConnectAsync"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || !context.IsType(call.TargetMethod.ContainingType, "StackExchange.Redis.ConnectionMultiplexer")
        )
        {
            return null;
        }

        if (ConnectionExtractor.TryCreateFact(operation, context, cancellationToken) is not { IsDevelopmentOnly: false } fact)
        {
            return null;
        }

        var mayConnectLater =
            fact.Options.Contains(ClientOptions.ConnectsLater) || fact.Options.Contains(ClientOptions.MayConnectLater);
        if (mayConnectLater || ConnectionValues.IsIgnored(fact.Address.Key, context))
        {
            return null;
        }

        var consequence = RedisConnectFailureConsequences.DescribeConsequence(call, context, cancellationToken);
        if (consequence is null || CallProtection.MayBeHandled(operation, context, cancellationToken))
        {
            return null;
        }

        var use = new ConnectionUse(
            ConnectionCheck.AbortOnConnect,
            ConnectionDriver.Other,
            consequence,
            fact.Address.Key,
            Options: ClientVersionDefaults.KnowsRedisCloud(context) ? [ConnectionUse.RedisCloudDefaultsOption] : [],
            ExemptHosts: [.. context.Options.AllowedHosts]
        );
        var finding = ConnectionStringRuleEvaluator
            .Evaluate(Rule, fact.Location, use, fact.Address, context)
            ?.WithProperty(FindingKeys.DependencyKind, "cache")
            .WithClient(fact.Name, fact.Id);
        if (
            finding is { DependsOnDeployment: true }
            && FindIssueInDevelopmentSettings(fact.Address.Key!, use, context) is { } issue
        )
        {
            return finding with
            {
                DependsOnDeployment = false,

                Fix = issue.Fix,
                Arguments = ImmutableArray.Create(fact.Address.Key!, consequence),
            };
        }

        return finding;
    }

    /// <summary>
    /// Analyzes the values of the configuration key that point to localhost, which are development settings. Returns the issue of the
    /// first value if all of them have an issue; otherwise, null.
    /// </summary>
    private static ConnectionStringIssue? FindIssueInDevelopmentSettings(string key, ConnectionUse use, FactContext context)
    {
        // A deployment replaces the host in a development setting, but usually keeps its options.
        var values = context.Configuration.GetLoopbackValues(key).ToList();
        if (values.Count == 0 || values.Exists(value => use.Analyze(value, location: null) is null))
        {
            return null;
        }

        return use.Analyze(values[0], location: null);
    }
}
