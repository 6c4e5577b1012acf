namespace SpofAnalyzers.State;

/// <summary>Specifies what a write means for the recovery of the memory after a restart.</summary>
internal enum WriteEffect
{
    /// <summary>The write stores a constant, a blank entry, or a copy of stored data.</summary>
    None,

    /// <summary>The write stores what a request or message brought or caused.</summary>
    StoresRequestData,

    /// <summary>The write stores what is passed to a method of the memory's class, which no known code calls.</summary>
    StoresCallerData,

    /// <summary>The write stores data that could not be traced to its source.</summary>
    StoresUnknownData,

    /// <summary>The write computes a missing entry.</summary>
    Recomputes,

    /// <summary>The write loads the content: on a miss, at startup or in a worker.</summary>
    Reloads,
}

/// <summary>Follows a write outward through its callers until they show where the value comes from.</summary>
internal sealed class WriteAnalysis(
    LongLivedMemory memory,
    ValueOriginTracer origins,
    MissAnalysis misses,
    EntryLifetime lifetime,
    FactContext context,
    CancellationToken cancellationToken
)
{
    private readonly SetupMarks _setupMarks = new(memory, context);

    /// <summary>Returns the effect of a write on each call path.</summary>
    public IEnumerable<WriteEffect> GetEffects(MemoryAccess write)
    {
        // The arguments of a new channel or dataflow block are its options, not its content.
        if (
            write.Kind is ContainerOperation.Initialize or ContainerOperation.Replace
            && memory.Type.IsInNamespace("System.Threading")
        )
        {
            yield break;
        }

        var start = CreateFrame(write);
        var frames = SearchFrames(start, write);
        foreach (var frame in frames.GetLeaves())
        {
            yield return FindEffect(frame, write) ?? WriteEffect.None;
        }

        if (frames.IsCutShort && CarriesData(start, write))
        {
            yield return WriteEffect.StoresUnknownData;
        }
    }

    /// <summary>Returns true if only routes insert or change an entry, and no function on the way makes a call that could also save it.</summary>
    public bool IsOnlyEffectOfRoute(MemoryAccess write)
    {
        if (
            write is { Kind: not ContainerOperation.Insert, IsInEntry: false }
            || memory.CanExpire
            || memory.Shape == StateShape.Queue
        )
        {
            return false;
        }

        var paths = SearchCallers(write);
        return !MaySave(paths.GetNodes().ToList())
            && !paths.IsCutShort
            && paths.GetLeaves().All(site => CodeTriggers.Find(site) == CodeTrigger.Request);
    }

    /// <summary>Returns true if only routes that change something run a write, which excludes GET routes and middleware.</summary>
    public bool RunsOnlyForCommands(MemoryAccess write) =>
        SearchCallers(write) is { IsCutShort: false } paths
        && paths
            .GetLeaves()
            .All(site =>
                CodeTriggers.Find(site) == CodeTrigger.Request
                && !CodeTriggers.IsGetRoute(site)
                && !CodeTriggers.IsMiddleware(site)
            );

    /// <summary>Like <see cref="RunsOnlyForCommands"/>, and no function on the way makes a call that could also save the value.</summary>
    public bool IsOnlyEffectOfCommand(MemoryAccess write) =>
        RunsOnlyForCommands(write) && !MaySave(SearchCallers(write).GetNodes().ToList());

    /// <summary>Returns true if the key or the value of a write contains a random number on some call path.</summary>
    public bool HasRandomPart(MemoryAccess write) =>
        SearchFrames(CreateFrame(write), write).GetNodes().Any(frame => frame.Key.Union(frame.Value).Has(ValueSources.Random));

    /// <summary>Returns true if a route or message evicts an entry, and the evicting method or its caller saves a change.</summary>
    public bool FollowsSave(MemoryAccess eviction)
    {
        var nearby = CodeTriggers.FindCallers(eviction.Site, context, cancellationToken).Prepend(eviction.Site);
        return nearby.Any(site => site.GetEnclosingFunction().Descendants().Any(code => code != site && IsSave(code)))
            && SearchCallers(eviction)
                .GetLeaves()
                .Any(site => CodeTriggers.IsRequestOrMessage(site) && !CodeTriggers.IsGetRoute(site));
    }

    /// <summary>Returns true for a call that changes a store, itself or in the method that it calls.</summary>
    private bool IsSave(IOperation code)
    {
        var callee = code is IInvocationOperation call
            ? Callees.Get(context).FindBody(call.TargetMethod, cancellationToken)
            : null;
        return callee
            .Descendants()
            .Prepend(code)
            .Any(step =>
                step switch
                {
                    IInvocationOperation write => StoreWrites.IsPersistenceCall(write) || StoreWrites.IsDeletion(write),
                    _ => step
                        is IInvalidOperation
                        {
                            Syntax: InvocationExpressionSyntax,
                            Parent: IAwaitOperation { Parent: IExpressionStatementOperation }
                        },
                }
            );
    }

    /// <summary>Returns true if a consumer, callback or worker does nothing but evict. Each instance may be notified in that way.</summary>
    public bool MayBeBroadcast(MemoryAccess eviction) =>
        SearchCallers(eviction)
            .GetLeaves()
            .Any(site =>
                CodeTriggers.Find(site) is not (CodeTrigger.Request or CodeTrigger.Disposal)
                && (CodeTriggers.IsRequestOrMessage(site) || site.GetEnclosingFunction() is IAnonymousFunctionOperation)
                && !MaySave([site])
            );

    private FlowSearch<IOperation> SearchCallers(MemoryAccess access) =>
        CodeTriggers.SearchCallers(access.Site, context, cancellationToken);

    /// <summary>Returns true if the functions of a call path make another call that could write to a store.</summary>
    private bool MaySave(List<IOperation> path) =>
        path.SelectMany(site => site.GetEnclosingFunction().Descendants())
            .Except(path)
            .Any(code =>
                code is IInvalidOperation
                || (
                    code is IInvocationOperation call
                    && !MemoryCacheEntries.IsCacheMethod(call.TargetMethod)
                    && LibrarySources.ClassifyCall(call, context) == ValueSources.Loaded
                )
            );

    private FlowSearch<Frame> SearchFrames(Frame start, MemoryAccess write) =>
        FlowSearch.CreateAcrossMethods([start], frame => FindEffect(frame, write) is null ? FindCallers(frame, write) : []);

    private Frame CreateFrame(MemoryAccess write)
    {
        var value = origins
            .Trace(write.Values)
            .With(write.Kind == ContainerOperation.Update ? ValueSources.Previous : ValueSources.None);
        return CreateFrame(write.Site, origins.Trace(write.Key), value, write.Kind == ContainerOperation.GetOrAdd);
    }

    private Frame CreateFrame(IOperation site, ValueOrigin key, ValueOrigin value, bool isOnMiss) =>
        new(site, key, value) { IsOnMiss = isOnMiss || misses.ReplacesMissingValue(site) };

    private IEnumerable<Frame> FindCallers(Frame frame, MemoryAccess write)
    {
        var method = frame.Site.GetEnclosingMember()!;
        var isOnMiss = frame.AwaitsFactory || write.Kind == ContainerOperation.GetOrAdd;
        var uses = MemberUses.Get(context).Find(method, cancellationToken);

        // The other callers of a helper pass other collections.
        var passing = uses.Where(use => memory.ReceivingCalls.Contains(use.Syntax)).ToList();
        return (passing.Count > 0 ? passing : uses).Select(use =>
            CreateFrame(use, origins.MapToCaller(frame.Key, method, use), origins.MapToCaller(frame.Value, method, use), isOnMiss)
        );
    }

    /// <summary>Returns the effect if one function shows it, or null if its callers decide.</summary>
    private WriteEffect? FindEffect(Frame frame, MemoryAccess write) =>
        DevelopmentOnlyCode.IsDevelopmentOnly(frame.Site)
            ? WriteEffect.None
            : FindEffectOnMiss(frame, write) ?? FindEffectAtEntryPoint(frame, write);

    /// <summary>Returns the effect of a write that replaces a missing entry, or null for any other write.</summary>
    private WriteEffect? FindEffectOnMiss(Frame frame, MemoryAccess write)
    {
        var (site, key, value) = frame;
        if (memory.Shape == StateShape.Queue || key.Has(ValueSources.Random | ValueSources.Previous) || frame.AwaitsFactory)
        {
            return null;
        }

        if (misses.FollowsExitOnMiss(site) || (!frame.IsOnMiss && !memory.CanExpire && misses.RejectsHit(site)))
        {
            return null;
        }

        if (misses.IsFilledByCallback(site))
        {
            return WriteEffect.Reloads;
        }

        var isUpdate = value.Has(ValueSources.Previous) && !misses.IsInMissBranch(site);
        if (value.Has(ValueSources.Loaded))
        {
            var isLoadedAgain = frame.IsOnMiss || (!isUpdate && IsCopy(frame) && misses.FollowsRead(site));
            return isLoadedAgain && (memory.HoldsResources || !value.IsCreatedWithout(key)) ? WriteEffect.Reloads : null;
        }

        var isFetchedAgain =
            frame.IsOnMiss
            && !isUpdate
            && memory.Shape == StateShape.Scalar
            && write.Values is [IAwaitOperation]
            && !value.Inputs.Any(input => input is IParameterSymbol);
        if (isFetchedAgain || misses.RecordsCheck(site) || _setupMarks.IsMark(site))
        {
            return WriteEffect.Reloads;
        }

        if (IsThrottle(frame, write))
        {
            return WriteEffect.None;
        }

        if (isUpdate || !frame.IsOnMiss)
        {
            return null;
        }

        var isBuiltLocally = memory.Shape == StateShape.Scalar && write.Values is [ILocalReferenceOperation];
        if ((value.Has(ValueSources.Computed) || isBuiltLocally) && !value.Inputs.IsEmpty)
        {
            return WriteEffect.Recomputes;
        }

        var storesParameter = site == write.Site && write.Values.Any(stored => stored is IParameterReferenceOperation);
        return !storesParameter && !value.Has(ValueSources.Random) && value.Inputs.IsSubsetOf(key.AllInputs)
            ? WriteEffect.None
            : null;
    }

    /// <summary>Returns true for a time, or an expiring mark or count, that a function checks and renews. Its loss lifts a limit early.</summary>
    private bool IsThrottle(Frame frame, MemoryAccess write) =>
        frame.Value.Inputs.IsEmpty
        && !frame.Value.Has(ValueSources.Random)
        && (memory.CanExpire || frame.Value.Has(ValueSources.Clock))
        && (write.Kind == ContainerOperation.Update || misses.FollowsRead(frame.Site))
        && !(frame.Value.Has(ValueSources.Previous) && IsLastingCount());

    /// <summary>A count is no throttle if it lasts for more than seconds, or if a success resets it.</summary>
    private bool IsLastingCount() =>
        lifetime.GetSeconds(hasDeadline: true) is { } seconds
            ? seconds > EntryLifetime.MaxThrottleSeconds
            : lifetime.CanBeReset();

    /// <summary>Returns the effect of a write in a function that a framework calls, or null if source code calls it.</summary>
    private WriteEffect? FindEffectAtEntryPoint(Frame frame, MemoryAccess write)
    {
        var trigger = CodeTriggers.Find(frame.Site);
        var entry = frame.Key.Union(frame.Value);
        if (trigger is null && frame.Site.GetEnclosingMember() is IMethodSymbol method)
        {
            if (MemberUses.Get(context).Find(method, cancellationToken).Count > 0)
            {
                return null;
            }

            // A library that is given a cache handles its misses itself.
            var isCacheOfLibrary =
                memory.CanExpire && write.Site == frame.Site && write.Key?.UnwrapConversions() is IParameterReferenceOperation;
            trigger = CodeTriggers.MayBeDispatched(method) && !isCacheOfLibrary ? CodeTrigger.Request : null;
        }

        if (frame.AwaitsFactory)
        {
            return trigger is null ? WriteEffect.None : WriteEffect.Recomputes;
        }

        if (trigger is CodeTrigger.Monitoring or CodeTrigger.Disposal)
        {
            return WriteEffect.None;
        }

        if (trigger is CodeTrigger.Initialization or CodeTrigger.Worker && !entry.Has(ValueSources.Message | ValueSources.Event))
        {
            var fillsPool =
                memory.Shape == StateShape.Queue
                && trigger == CodeTrigger.Initialization
                && write.Site.IsInLoop()
                && !entry.Has(ValueSources.Previous);

            // A write that can only change an existing entry brings none back after a restart.
            var needsEntry = frame.Key.Has(ValueSources.Previous) || misses.FollowsExitOnMiss(write.Site);
            return fillsPool || (entry.Has(ValueSources.Loaded) && !needsEntry) ? WriteEffect.Reloads : WriteEffect.None;
        }

        if (!CarriesData(frame, write))
        {
            return WriteEffect.None;
        }

        if (trigger == CodeTrigger.Request || entry.Has(ValueSources.Message))
        {
            return WriteEffect.StoresRequestData;
        }

        var isOwnMethod = trigger is null && frame.Site.GetContainingTypeName() == memory.Member?.ContainingType.Name;
        return isOwnMethod && !entry.Has(ValueSources.Event) ? WriteEffect.StoresCallerData : WriteEffect.StoresUnknownData;
    }

    private bool CarriesData(Frame frame, MemoryAccess write)
    {
        var (_, key, value) = frame;
        if (write.IsInEntry || write.Kind == ContainerOperation.Replace || memory.Shape == StateShape.Scalar)
        {
            return !key.Union(value).Inputs.IsEmpty && !value.Has(ValueSources.Loaded);
        }

        if (memory.Shape == StateShape.Queue)
        {
            return !value.AllInputs.IsEmpty || value.Has(ValueSources.Loaded | ValueSources.Random);
        }

        var entry = key.Union(value);
        if (IsCopy(frame))
        {
            // Nothing loads this entry on a miss, so a later request depends on the one that stored it.
            return !key.Inputs.IsEmpty && (!memory.CanExpire || value.IsCreatedWithout(key));
        }

        return !entry.AllInputs.IsEmpty || entry.Has(ValueSources.Random | ValueSources.Loaded);
    }

    /// <summary>Returns true if the value is loaded, and neither it nor its key adds data of the request.</summary>
    private bool IsCopy(Frame frame)
    {
        var (_, key, value) = frame;
        if (!value.Has(ValueSources.Loaded) || key.Has(ValueSources.Random))
        {
            return false;
        }

        return memory.Shape == StateShape.List ? value.AllInputs.IsEmpty : value.Inputs.IsSubsetOf(key.AllInputs);
    }

    /// <summary>A write, or a call that leads to it, with the origins of the key and the value in that function.</summary>
    private sealed record Frame(IOperation Site, ValueOrigin Key, ValueOrigin Value)
    {
        /// <summary>True if the value is used in place of one that was not found.</summary>
        public bool IsOnMiss { get; init; }

        /// <summary>Ignores the inputs, so that a search visits each call only once for each kind of value.</summary>
        public bool Equals(Frame? other) => (Site, Value.Sources) == (other?.Site, other?.Value.Sources);

        public override int GetHashCode() => Site.GetHashCode();

        /// <summary>True if a delegate of the caller supplies the missing value.</summary>
        public bool AwaitsFactory =>
            IsOnMiss && Value.Inputs.Any(input => input is IParameterSymbol { Type.TypeKind: TypeKind.Delegate });
    }
}
