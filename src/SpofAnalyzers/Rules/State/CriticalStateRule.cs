using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF4001: Reports a singleton or static member that holds the only copy of user data.</summary>
/// <remarks>
/// <see cref="LongLivedMemoryFinder"/> supplies the memory that outlives a request. <see cref="FindEvidence"/> decides, also for
/// SPOF4002 and the graph of a scan, and <see cref="AnalyzeState"/> writes the message.
/// </remarks>
internal sealed class CriticalStateRule() : InProcessStateRule(Rule)
{
    private const string BackplaneFixText =
        "Add a backplane: publish each message through a broker, and let every instance deliver it to its own connections.";

    private const string EvictionFixText =
        "Keep the copy in a shared cache, publish each eviction to all instances, or let the entries expire within minutes.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.CriticalState,
        DiagnosticSeverity.Warning,
        "Singleton or static member holds critical state",
        "'{0}' is kept in memory, so {1}.\n{2}.",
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
            return new(write.Site, write.Site, IsCertain: true) { Harm = StateHarm.Record };
        }

        var usage = new MemoryUsage(memory, context, cancellationToken);
        if (!memory.Reads.Any() || !usage.CanHoldData() || usage.DropsItems() || usage.IsPerConnection())
        {
            return null;
        }

        if ((FindOnlyCopy(usage) ?? usage.FindEviction()) is not { } evidence || usage.IsWorkerCursor())
        {
            return null;
        }

        var inProduction = ApplyRegistrationOfWriter(evidence, context, cancellationToken);
        return inProduction is null ? null : AddHarm(inProduction, memory, usage, context, cancellationToken);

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

    /// <summary>Adds the harm. Returns null for data that belongs to a connection, unless another request needs it.</summary>
    private static StateEvidence? AddHarm(
        StateEvidence evidence,
        LongLivedMemory memory,
        MemoryUsage usage,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (usage.HoldsOnlyLiveObjects())
        {
            return evidence.Harm == StateHarm.EvictedCopy ? null : usage.FindDirectSend(evidence);
        }

        if (usage.Lifetime.EndsWithConnection() && !usage.RunsForRequest(evidence.Read))
        {
            return null;
        }

        var isDecided = evidence is not { Harm: StateHarm.None, HarmlessReason: null };
        return isDecided ? evidence : new HarmAnalysis(memory, usage, context, cancellationToken).Classify(evidence);
    }

    /// <summary>Returns true if a type or one of its type arguments has the last segment of a name.</summary>
    private static bool HasName(ITypeSymbol type, string name) =>
        name.Substring(name.LastIndexOf('.') + 1) == type.Name
        || (type is INamedTypeSymbol generic && generic.TypeArguments.Any(argument => HasName(argument, name)));

    protected override RuleFinding? AnalyzeState(StateFact fact, FactContext context, CancellationToken cancellationToken)
    {
        if (fact.IsPendingWork || fact is { IsAlternative: true, Evidence.Harm: StateHarm.None })
        {
            return null;
        }

        var finding = DescribeState(fact, context, cancellationToken);
        return finding.CreateMessage().HasRoomForAction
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
        var evidence = fact.Evidence;
        var (fix, action) = evidence switch
        {
            { IsLive: true } => (BackplaneFixText, "Add a backplane"),
            { Harm: StateHarm.EvictedCopy } => (EvictionFixText, "Use a shared cache"),
            _ => ($"Move {fact.Memory.Name} to a database or a distributed cache.", "Use a shared store"),
        };
        var canMoveToCache =
            evidence is { IsLive: false, Harm: not StateHarm.EvictedCopy }
            && fact.Memory.Shape == StateShape.Map
            && HasSharedCache(context, cancellationToken);
        var finding = CreateStateFinding(fact, fix, DescribeHarm(fact), action)
            .WithProperty("hasSharedCache", canMoveToCache ? "true" : null)
            .WithProperty(FindingKeys.HoldsConnections, evidence.IsLive ? "true" : null)
            .WithProperty(FindingKeys.IsAlternative, fact.IsAlternative ? "true" : null) with
        {
            DependsOnDeployment = fact.IsAlternative,
            IsAtRequestCode = fact.Memory.CanExpire,
        };
        if (evidence is { IsCertain: false } or { Harm: StateHarm.None })
        {
            return finding
                .WithCaveat(evidence.HarmlessReason!, evidence.IsCertain)
                .WithProperty(FindingKeys.WorksOnEachInstance, evidence.Harm == StateHarm.None ? "true" : null);
        }

        return finding
            .WithCaveat(
                "it does harm only with several instances",
                evidence.Harm < StateHarm.Barrier && !context.Options.AssumesSeveralInstances
            )
            .WithMultiReplicaImpact(evidence.IsLive ? "each reaches only its own" : "each has its own copy");
    }

    private static string DescribeHarm(StateFact fact)
    {
        var (writer, reader) = (fact.Writer, fact.Reader);
        return fact.Evidence switch
        {
            { Harm: StateHarm.Record, MissEffect: { } effect } => $"{reader} {effect} after each restart",
            { Harm: StateHarm.Record } => $"each restart loses what {writer} stored",
            { Harm: StateHarm.Barrier, IsCount: true } => $"each restart resets the count that {writer} acts on",
            { Harm: StateHarm.Barrier } => $"after a restart, what {writer} blocked is allowed again",
            { Harm: StateHarm.HandOver, IsLive: true } =>
                $"{reader} cannot reach the connections or callbacks of {writer} on another instance",
            { Harm: StateHarm.HandOver } => $"on another instance, {reader} misses what {writer} gave out",
            { Harm: StateHarm.EvictedCopy } =>
                $"{writer} evicts it in one instance, and {reader} keeps the old value in the others",
            { MissEffect: { } effect } => $"{reader} {effect} on another or restarted instance",
            _ => $"on another or restarted instance, {reader} misses what {writer} wrote",
        };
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
