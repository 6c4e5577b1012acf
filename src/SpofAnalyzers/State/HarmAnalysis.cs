namespace SpofAnalyzers.State;

/// <summary>Decides which harm follows from losing the only copy of data, by how an entry ends and by what a miss does.</summary>
internal sealed class HarmAnalysis(
    LongLivedMemory memory,
    MemoryUsage usage,
    FactContext context,
    CancellationToken cancellationToken
)
{
    /// <summary>Returns the evidence with its harm, or with the reason why there is none.</summary>
    public StateEvidence Classify(StateEvidence evidence)
    {
        var isSimpleValue = memory.Type.IsValueType || memory.Type.SpecialType == SpecialType.System_String;
        var isSetting =
            memory.Member is { } member && SharedOptions.MayBeInjected(member.ContainingType, context, cancellationToken);
        if (isSimpleValue && !isSetting)
        {
            return usage.IsRunningTotal()
                ? evidence with
                {
                    Harm = StateHarm.Record,
                }
                : evidence with
                {
                    HarmlessReason = "it is a single value, not a collection of records",
                };
        }

        if (evidence.IsOnlyForWorker)
        {
            return evidence with { HarmlessReason = "only a worker of the same process reads it" };
        }

        if (usage.Lifetime.EndsWithConnection())
        {
            return evidence with { HarmlessReason = "an entry ends with its connection" };
        }

        if (usage.Lifetime.EndsWithWork())
        {
            return evidence with { HarmlessReason = "an entry ends with the work that it belongs to" };
        }

        var reads = usage.FindDependentReads();
        var seconds = usage.Lifetime.GetSeconds(usage.ChecksDeadline(reads));
        var harm = FindHarm(evidence, reads, seconds);
        var reason = seconds is null
            ? "the lifetime of an entry is unknown"
            : "a miss fails only a request that the user can repeat";
        return evidence with { Harm = harm, HarmlessReason = harm == StateHarm.None ? reason : null };
    }

    private StateHarm FindHarm(StateEvidence evidence, List<MemoryAccess> reads, double? seconds)
    {
        var refusals = usage.FindRefusals();
        var isRandom = memory.Writes.Any(usage.HasRandomPart);

        // A code that must exist later is a hand-over, even if a second request for it is refused.
        var isNeeded = refusals.HasFlag(Refusals.OnMiss);
        var refusesHit = refusals.HasFlag(Refusals.OnHit) && !(isNeeded && isRandom);
        var isBarrier = (evidence.IsCount || refusesHit) && seconds is not <= EntryLifetime.MaxThrottleSeconds;

        var starts = CodeTriggers.SearchCallers(evidence.Write, context, cancellationToken).GetLeaves().ToList();
        var writers = starts.Select(EntryPointNames.Format).ToList();
        var otherReaders = reads.SelectMany(FindEntryPoints).Except(writers).ToList();
        var isUsedOnce =
            otherReaders.Count > 0
            && !reads.TrueForAll(IsDeletion)
            && !otherReaders.Except(usage.Lifetime.FindRemovingEntryPoints()).Any();
        var isLasting = seconds > EntryLifetime.MaxShortSeconds && !isUsedOnce && !reads.Exists(usage.Dequeues);
        var isStored = isLasting && !starts.TrueForAll(CodeTriggers.IsMiddleware);
        var isRecord =
            isStored
            && !starts.TrueForAll(CodeTriggers.IsGetRoute)
            && (memory.Reads.Any(usage.SelectsEntry) || usage.ListsUnsavedEntries());
        var isUsedAsData = isRecord && !evidence.IsCount && (isNeeded || reads.Exists(usage.ReturnsEntry));
        if (isBarrier && !isUsedAsData)
        {
            return StateHarm.Barrier;
        }

        if (isRecord)
        {
            return StateHarm.Record;
        }

        return otherReaders.Count > 0 && (isStored || isRandom) ? StateHarm.HandOver : StateHarm.None;
    }

    private static bool IsDeletion(MemoryAccess read) => read.IsRemoval && !ForwardFlow.GetOutValues(read.Site).Any();

    private IEnumerable<string> FindEntryPoints(MemoryAccess access) =>
        EntryPointNames.Find(access.Site, context, cancellationToken);
}
