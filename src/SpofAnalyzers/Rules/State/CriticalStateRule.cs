using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF4001: Reports a singleton or static member that holds the only copy of user data.</summary>
internal sealed class CriticalStateRule() : InProcessStateRule(Rule)
{
    private const string FixText =
        "Move the state to a shared store (a database, a distributed cache or a broker), or make it possible to rebuild the state from one.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.CriticalState,
        DiagnosticSeverity.Warning,
        "Singleton or static member holds critical state",
        "'{0}' holds the only copy of its data ({1}). A restart loses it. Other replicas do not see it. Move it to a shared store.",
        "State in process memory is lost on restart and is not shared with other replicas. Store it in a database, a distributed cache or a broker."
    );

    protected override RuleFinding? AnalyzeState(StateFact fact, FactContext context)
    {
        if (fact.IsPendingWork)
        {
            return null;
        }

        var hasSharedCache = fact.Memory.Shape == StateShape.Map && HasSharedCache(context);
        return CreateStateFinding(fact, FixText, fact.Content).WithProperty("hasSharedCache", hasSharedCache ? "true" : null);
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
