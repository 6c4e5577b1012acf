using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF4001: Reports a singleton or static member that holds the only copy of user data.</summary>
/// <remarks>
/// <see cref="LongLivedMemoryFinder"/> supplies the memory that outlives a request. <see cref="FindEvidence"/> decides, also for
/// SPOF4002 and the graph of a scan, and <see cref="AnalyzeState"/> writes the message.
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

    public override RuleTraits Traits { get; } =
        new(RuleSubject.Memory, RequiredUse.Execution, "state in memory", "use a shared store");

    /// <summary>Returns the write and the read that make memory critical, or null if it can be lost without harm.</summary>
    public static StateEvidence? FindEvidence(
        INamedTypeSymbol owner,
        LongLivedMemory memory,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (IsListed(context.Options.IgnoredStateTypes))
        {
            return null;
        }

        if (
            IsListed(context.Options.CriticalStateTypes)
            && memory.Writes.FirstOrDefault(w => CodeTriggers.Find(w.Site) != CodeTrigger.Initialization) is { } write
        )
        {
            return new(write.Site, write.Site, IsCertain: true);
        }

        var usage = new MemoryUsage(memory, context, cancellationToken);
        if (!memory.Reads.Any() || !usage.CanHoldData() || usage.DropsItems() || usage.IsPerConnection())
        {
            return null;
        }

        if (FindOnlyCopy(usage) is not { } evidence || usage.Lifetime.IsWorkerCursor())
        {
            return null;
        }

        var inProduction = ApplyRegistrationOfWriter(evidence, context, cancellationToken);
        return inProduction is null ? null : ApplyLifetimeOfData(inProduction, usage);

        bool IsListed(IReadOnlyCollection<string> names) =>
            names.Any(name => HasName(owner, name) || HasName(memory.ElementType, name));
    }

    /// <summary>Finds data that a request or message writes, that later code depends on, and that nothing rebuilds.</summary>
    private static StateEvidence? FindOnlyCopy(MemoryUsage usage)
    {
        if (usage.IsReloaded)
        {
            return usage.FindUnsavedData();
        }

        // Recomputing restores an entry, but not the changes that requests have made to it.
        if (usage.IsRecomputed)
        {
            return usage.FindChangedEntry();
        }

        var evidence = usage.FindStoredData() ?? usage.FindSequence() ?? usage.FindFlag() ?? usage.FindSemaphoreGuard();
        return evidence is { IsCertain: true } ? evidence : usage.FindChangedEntry() ?? evidence;
    }

    /// <summary>Returns null if only development creates the writing class, and uncertain evidence if another may replace it.</summary>
    private static StateEvidence? ApplyRegistrationOfWriter(
        StateEvidence evidence,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (evidence.Write.GetEnclosingMember() is not { IsStatic: false, ContainingType: { IsAbstract: false } writer })
        {
            return evidence;
        }

        var lifetimes = ObjectLifetimes.Get(context);
        if (lifetimes.IsUsedOnlyInDevelopment(writer, cancellationToken))
        {
            return null;
        }

        return evidence with
        {
            IsCertain = evidence.IsCertain && !lifetimes.MayBeReplaced(writer, cancellationToken),
        };
    }

    /// <summary>Marks short-lived data. Returns null for data that ends with a connection, unless another request needs it.</summary>
    private static StateEvidence? ApplyLifetimeOfData(StateEvidence evidence, MemoryUsage usage)
    {
        if (usage.HoldsOnlyLiveObjects())
        {
            return usage.FindDirectSend(evidence);
        }

        if (usage.Lifetime.EndsWithConnection())
        {
            return usage.RunsForRequest(evidence.Read) ? evidence with { IsShortLived = true } : null;
        }

        return evidence with
        {
            IsShortLived = evidence.IsShortLived || usage.Lifetime.ExpiresWithinMinutes(),
            HasNearDeadline = usage.ChecksNearDeadline(),
        };
    }

    /// <summary>Returns true if a type or one of its type arguments has the last segment of a name.</summary>
    private static bool HasName(ITypeSymbol type, string name) =>
        name.Substring(name.LastIndexOf('.') + 1) == type.Name
        || (type is INamedTypeSymbol generic && generic.TypeArguments.Any(argument => HasName(argument, name)));

    protected override RuleFinding? AnalyzeState(StateFact fact, FactContext context, CancellationToken cancellationToken)
    {
        if (fact.IsPendingWork)
        {
            return null;
        }

        var finding = DescribeState(fact, context, cancellationToken);
        return finding.FormatMessage().EndsWith(finding.Arguments.Last() + ".", StringComparison.Ordinal)
            ? finding
            : DescribeState(
                fact with
                {
                    Writer = Shorten(fact.Writer, fact.Reader),
                    Reader = Shorten(fact.Reader, fact.Writer),
                },
                context,
                cancellationToken
            );
    }

    private RuleFinding DescribeState(StateFact fact, FactContext context, CancellationToken cancellationToken)
    {
        if (fact.Evidence.IsLive)
        {
            return CreateBackplaneFinding(fact);
        }

        var consequence = $"{fact.Reader} {fact.Evidence.MissEffect ?? "misses it"} on another or restarted replica";
        var hasSharedCache = fact.Memory.Shape == StateShape.Map && HasSharedCache(context, cancellationToken);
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
    private static bool HasSharedCache(FactContext context, CancellationToken cancellationToken) =>
        DistributedCaches.FindRegistrations(context, cancellationToken).Any(call => !DevelopmentOnlyCode.IsDevelopmentOnly(call))
        && !CallSearch.ContainsAnyIdentifier(context, cancellationToken, "AddDistributedMemoryCache");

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
