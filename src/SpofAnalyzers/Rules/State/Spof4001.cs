using SpofAnalyzers.Facts;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF4001: Reports a singleton or static member that holds the only copy of user data.</summary>
internal sealed class Spof4001() : FactRule(Rule)
{
    public const string FixText =
        "Move the state to a shared store (a database, a distributed cache or a broker), or make it possible to rebuild the state from one.";

    public const string MultiReplicaConsequenceText = "each has different data";

    public static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF4001",
        DiagnosticSeverity.Warning,
        "Singleton or static member holds critical state",
        "'{0}' holds the only copy of its data ({1}). A restart loses it. Other replicas do not see it. Move it to a shared store.",
        "State in process memory is lost on restart and is not shared with other replicas. Store it in a database, a distributed cache or a broker."
    );

    public override bool AppliesTo(FactContext context) => StateFactExtractor.ShouldAnalyze(context);

    public override IEnumerable<RuleFinding> AnalyzeFacts(CompilationFacts facts, FactContext context) =>
        facts.State.Select(s => AnalyzeState(s, context)).OfType<RuleFinding>();

    /// <summary>
    /// Analyzes the state members of a type. Method bodies are bound only for types that have a candidate member, because symbol
    /// start and end actions for every type cost the IDE more than all other rules together.
    /// </summary>
    public override IEnumerable<RuleFinding> AnalyzeType(
        INamedTypeSymbol type,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        StateFactExtractor
            .ExtractFromType(type, StateIndex.GetOrCreate(context), cancellationToken)
            .Select(s => AnalyzeState(s, context))
            .OfType<RuleFinding>();

    /// <summary>
    /// Returns a warning for state that is very likely critical (<see cref="StateTier.A"/>), or an informational finding for state
    /// with weaker evidence (<see cref="StateTier.B"/>).
    /// </summary>
    /// <returns>
    /// Null for ignored types, queues that a hosted service drains, saga or outbox persistence, and state below the configured
    /// minimum tier.
    /// </returns>
    public static RuleFinding? AnalyzeState(StateFact fact, FactContext context)
    {
        if (fact.IsDrainedByHostedService || fact.IsMessagingPersistence)
        {
            return null;
        }

        if (fact.Tier > context.Options.MinReportedStateTier || IsIgnored(fact, context.Options.IgnoredStateTypes))
        {
            return null;
        }

        var owner = fact.Member.ContainingType;
        var additionalLocations = ImmutableArray.CreateBuilder<Location>(2);
        foreach (var location in new[] { fact.InsertionLocation, fact.RemovalLocation })
        {
            if (location is not null)
            {
                additionalLocations.Add(location);
            }
        }

        var severity = fact.Tier == StateTier.A ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info;
        var shapeName = fact.Shape.ToString();
        var camelCaseShapeName = char.ToLowerInvariant(shapeName[0]) + shapeName.Substring(1);
        var hasSharedCache = fact.Shape == StateShape.Map && HasSharedCache(context);
        var properties = ImmutableDictionary<string, string?>
            .Empty.Add("dependencyKind", "inProcessState")
            .Add("stateShape", camelCaseShapeName)
            .Add("stateTier", fact.Tier.ToString())
            .Add("hasSharedCache", hasSharedCache ? "true" : null);
        return new RuleFinding(
            Rule,
            FixText,
            severity,
            fact.Location,
            additionalLocations.ToImmutable(),
            ImmutableArray.Create(owner.Name + "." + fact.Member.Name, fact.ElementDescription),
            properties
        )
        {
            MultiReplicaImpact = fact is { Tier: StateTier.B, IsSourceOfTruth: true }
                ? (MultiReplicaConsequenceText, null)
                : null,
        };
    }

    /// <summary>
    /// Returns true if the project registers a cache server, such as Redis, as its distributed cache and never the in-memory one.
    /// </summary>
    private static bool HasSharedCache(FactContext context) =>
        DistributedCaches
            .FindRegistrations(context, CancellationToken.None)
            .Any(call => !DevelopmentOnlyCode.IsDevelopmentOnly(call))
        && !CallSearch.ContainsAnyIdentifier(context, CancellationToken.None, "AddDistributedMemoryCache");

    private static bool IsIgnored(StateFact fact, IReadOnlyCollection<string> ignoredTypeNames)
    {
        if (ignoredTypeNames.Count == 0)
        {
            return false;
        }

        var element = fact.ElementDescription;
        if (ignoredTypeNames.Any(name => name == element || name.EndsWith("." + element, StringComparison.Ordinal)))
        {
            return true;
        }

        var owner = fact.Member.ContainingType;
        return ignoredTypeNames.Contains(owner.Name) || ignoredTypeNames.Contains(owner.ToDisplayString());
    }
}
