using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Finds a Redis client that has the address of only one machine. It cannot discover the other nodes while that
/// machine is down.
/// </summary>
internal sealed class SingleRedisEndpointRule : SingleEndpointRule
{
    public override IReadOnlyList<string> TriggerAssemblies => ["StackExchange.Redis"];

    public override IReadOnlyList<string> CalledMethodNames =>
        ["Connect", "ConnectAsync", "AddStackExchangeRedisCache", "AddStackExchangeRedisOutputCache", "AddStackExchangeRedis"];

    protected override string DependencyKind => "cache";

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            ConnectionExtractor.TryCreateFact(operation, context, cancellationToken) is not { IsDevelopmentOnly: false } fact
            || fact.Server != Server.Redis
        )
        {
            return null;
        }

        var canFailOver = fact.Options.Any(o => o == ClientOptions.HostList || RedisConfigurationChecks.IsSentinelOption(o));
        if (canFailOver || ConnectionValues.IsIgnored(fact.Address.Key, context))
        {
            return null;
        }

        // The fix adds hosts to the connection string, so a literal that is declared outside the call is reported at its declaration.
        var addressLocation = fact.Address.Location;
        var isOutsideCall =
            fact.Address.Key is null
            && addressLocation.SourceTree == operation.Syntax.SyntaxTree
            && !operation.Syntax.Span.Contains(addressLocation.SourceSpan);
        var use = ConnectionStringRuleEvaluator.CreateConnectionUse(
            ConnectionCheck.SingleRedisHost,
            ConnectionDriver.Other,
            fact.Name,
            fact.Address,
            [],
            context
        );
        var location = isOutsideCall ? addressLocation : fact.Location;
        var address = isOutsideCall ? fact.Address with { Location = fact.Location } : fact.Address;
        var finding = ConnectionStringRuleEvaluator
            .Evaluate(Rule, location, use, address, context)
            ?.WithProperty(FindingKeys.DependencyKind, DependencyKind)
            .WithClient(fact.Name, fact.Id);
        return AddCaveatIfHardCoded(finding);
    }
}
