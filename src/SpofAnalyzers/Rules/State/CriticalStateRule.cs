using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF4001: Reports a singleton or static member that holds the only copy of user data.</summary>
internal sealed class CriticalStateRule() : InProcessStateRule(Rule)
{
    private const string FixText =
        "Move the state to a shared store (a database, a distributed cache or a broker), or make it possible to rebuild the state from one.";

    private const string BackplaneFixText =
        "Add a backplane: publish each message through a broker, and let every instance deliver it to its own connections.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.CriticalState,
        DiagnosticSeverity.Warning,
        "Singleton or static member holds critical state",
        "'{0}' holds {1}. {2}. {3}.",
        "State in process memory is lost on restart and is not shared with other replicas. Store it in a database, a distributed cache or a broker."
    );

    protected override RuleFinding? AnalyzeState(StateFact fact, FactContext context)
    {
        if (fact.IsPendingWork)
        {
            return null;
        }

        if (fact.Evidence.IsLive)
        {
            return CreateBackplaneFinding(fact);
        }

        var consequence = $"Another or restarted replica {fact.Evidence.MissEffect ?? "misses it"}";
        var hasSharedCache = fact.Memory.Shape == StateShape.Map && HasSharedCache(context);
        return CreateStateFinding(
                fact,
                FixText,
                $"the only copy of what {fact.Writer} writes for {fact.Reader}",
                consequence,
                "Use a shared store"
            )
            .WithProperty("hasSharedCache", hasSharedCache ? "true" : null);
    }

    private RuleFinding CreateBackplaneFinding(StateFact fact)
    {
        var content = $"connections or callbacks of {fact.Writer} for {fact.Reader}";

        var finding = CreateStateFinding(fact, BackplaneFixText, content, "Other replicas cannot reach them", "Add a backplane")
            .WithProperty("isLive", "true");
        return fact.Evidence.IsCertain ? finding.WithMultiReplicaImpact("each reaches only its own") : finding;
    }

    /// <summary>
    /// Returns true if the project registers a cache server, such as Redis, as its distributed cache and never the in-memory one.
    /// </summary>
    private static bool HasSharedCache(FactContext context) =>
        DistributedCaches
            .FindRegistrations(context, CancellationToken.None)
            .Any(call => !DevelopmentOnlyCode.IsDevelopmentOnly(call))
        && !CallSearch.ContainsAnyIdentifier(context, CancellationToken.None, "AddDistributedMemoryCache");
}
