using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF4001: Reports a singleton or static member that holds the only copy of user data.</summary>
/// <remarks>
/// <para>
/// The rule finds memory that outlives a request (<see cref="LongLivedMemoryFinder"/>), that a request or message writes
/// (<see cref="WriteAnalysis"/>), and that later affects a response or a decision (<see cref="ReadAnalysis"/>).
/// </para>
/// <para>
/// The memory is protected if a miss loads or computes the data again (<see cref="MissAnalysis"/>), or if the data ends with its
/// request or connection (<see cref="TransientMemory"/>). <see cref="StateClassifier.Classify"/> combines these tests, for this
/// rule, SPOF4002 and the graph of a scan.
/// </para>
/// </remarks>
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
        "'{0}' keeps {1} in memory, so {2}. {3}.",
        "State in process memory is lost on restart and is not shared with other replicas. Store it in a database, a distributed cache or a broker."
    );

    protected override RuleFinding? AnalyzeState(StateFact fact, FactContext context)
    {
        if (fact.IsPendingWork)
        {
            return null;
        }

        var finding = DescribeState(fact, context);
        return finding.FormatMessage().EndsWith(finding.Arguments.Last() + ".", StringComparison.Ordinal)
            ? finding
            : DescribeState(
                fact with
                {
                    Writer = Shorten(fact.Writer, fact.Reader),
                    Reader = Shorten(fact.Reader, fact.Writer),
                },
                context
            );
    }

    private RuleFinding DescribeState(StateFact fact, FactContext context)
    {
        if (fact.Evidence.IsLive)
        {
            return CreateBackplaneFinding(fact);
        }

        var consequence = $"{fact.Reader} {fact.Evidence.MissEffect ?? "misses it"} on another or restarted replica";
        var hasSharedCache = fact.Memory.Shape == StateShape.Map && HasSharedCache(context);
        return CreateStateFinding(fact, FixText, $"what {fact.Writer} writes", consequence, "Use a shared store")
            .WithProperty("hasSharedCache", hasSharedCache ? "true" : null);
    }

    private RuleFinding CreateBackplaneFinding(StateFact fact)
    {
        var content = $"connections or callbacks of {fact.Writer}";
        var consequence = $"{fact.Reader} cannot reach them from another replica";
        var finding = CreateStateFinding(fact, BackplaneFixText, content, consequence, "Add a backplane")
            .WithProperty(FindingKeys.HoldsConnections, "true");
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

    /// <summary>
    /// Keeps one part of <c>Class.Method</c>, so that the message has room for its action: the action of a controller, the
    /// method if both entry points are in one class, and otherwise the class. A route is kept whole.
    /// </summary>
    private static string Shorten(string entry, string other)
    {
        if (entry.Contains("/") || entry.Split('.') is not [var type, var method])
        {
            return entry;
        }

        var isInSameClass = entry != other && other.Split('.')[0] == type;
        return isInSameClass || type.EndsWith("Controller", StringComparison.Ordinal) ? method : type;
    }
}
