namespace SpofAnalyzers.State;

/// <summary>Finds the ways in which code writes one piece of long-lived memory and later depends on it.</summary>
internal sealed class MemoryUsage
{
    private const string GuardEffect = "starts a second run";
    private const string RunReason = "it only marks a run of this process";

    private readonly LongLivedMemory _memory;
    private readonly FactContext _context;
    private readonly CancellationToken _cancellationToken;
    private readonly ValueOriginTracer _origins;
    private readonly WriteAnalysis _writes;
    private readonly MissAnalysis _misses;
    private readonly ReadAnalysis _reads;
    private readonly TransientMemory _transient;
    private readonly Lazy<List<(MemoryAccess Write, WriteEffect Effect)>> _writeEffects;

    public MemoryUsage(LongLivedMemory memory, FactContext context, CancellationToken cancellationToken)
    {
        _memory = memory;
        _context = context;
        _cancellationToken = cancellationToken;
        var readSites = new HashSet<IOperation>(memory.Reads.Select(read => read.Site));
        _origins = new(readSites.Contains, context, cancellationToken);
        _misses = new(memory, _origins, context, cancellationToken);
        Lifetime = new(memory, context, cancellationToken);
        _writes = new(memory, _origins, _misses, Lifetime, context, cancellationToken);
        _reads = new(memory, _misses, context, cancellationToken);
        _writeEffects = new(GetEffectsUpToReload);
        _transient = new(memory, context, cancellationToken);
    }

    /// <summary>Tests how long the data in the memory lasts.</summary>
    public EntryLifetime Lifetime { get; }

    /// <summary>True if a write loads the data from a store.</summary>
    public bool IsReloaded => _writeEffects.Value.Exists(item => item.Effect == WriteEffect.Reloads);

    /// <summary>True if a write computes a missing entry again. Valid only if the data is not reloaded.</summary>
    public bool IsRecomputed => _writeEffects.Value.Exists(item => item.Effect == WriteEffect.Recomputes);

    /// <inheritdoc cref="TransientMemory.IsWorkerCursor"/>
    public bool IsWorkerCursor() => _transient.IsWorkerCursor();

    /// <inheritdoc cref="WriteAnalysis.HasRandomPart"/>
    public bool HasRandomPart(MemoryAccess write) => _writes.HasRandomPart(write);

    /// <summary>Returns the reads whose result is passed on or selects what the program does.</summary>
    public List<MemoryAccess> FindDependentReads() =>
        [.. _memory.Reads.Where(read => _reads.HasEffect(read, ReadEffects.Decision | ReadEffects.Output))];

    /// <summary>Returns true if the code implements its own expiry, because every read compares a time in the entry.</summary>
    public bool ChecksDeadline(List<MemoryAccess> reads) =>
        reads.FindAll(read => read.Kind != ContainerOperation.Remove || reads.Count == 1) is [_, ..] lookups
        && lookups.TrueForAll(read => _reads.Reaches(read, EntryLifetime.IsTimeComparison));

    /// <summary>Returns the cases in which a lookup turns a request away.</summary>
    public Refusals FindRefusals()
    {
        var search = new RefusalSearch(_origins, _context, _cancellationToken);
        return _memory.Reads.Aggregate(Refusals.None, (all, read) => all | search.Find(read));
    }

    /// <summary>Returns true if a read takes items out of a queue in the memory, so that each is used once.</summary>
    public bool Dequeues(MemoryAccess read) =>
        _reads.Reaches(read, value => value is IInvocationOperation call && ContainerOperations.IsDequeue(call));

    /// <summary>Returns true if a read looks up an entry or searches for one, and does not only list them all.</summary>
    public bool SelectsEntry(MemoryAccess read) =>
        _memory.Shape is StateShape.Map or StateShape.Scalar || read.Key is not null || _reads.Reaches(read, IsSearch);

    private static bool IsSearch(IOperation value) =>
        value switch
        {
            IInvocationOperation { TargetMethod: { DeclaringSyntaxReferences.IsEmpty: true } method } => method.Name
                is "Contains"
                    or "Remove"
                || method.Parameters.Any(parameter => parameter.Name is "predicate" or "match"),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Equals } test => !test
                .RightOperand.UnwrapConversions()
                .ConstantValue.HasValue,
            _ => false,
        };

    /// <summary>Returns true if a route answers with what a read found, and not only with whether it found something.</summary>
    public bool ReturnsEntry(MemoryAccess read) =>
        _reads.Reaches(read, value => value.Type?.SpecialType != SpecialType.System_Boolean && IsResponseOrRecord(value));

    /// <summary>Returns true if a route answers with the entries, and another does nothing but add one.</summary>
    public bool ListsUnsavedEntries() => _memory.Writes.Any(_writes.IsOnlyEffectOfRoute) && _memory.Reads.Any(ReturnsEntry);

    /// <summary>Returns true for a number such as a balance: a route only adds its input to it, and a later request depends on it.</summary>
    public bool IsRunningTotal() =>
        IsNumber(_memory.Type)
        && _memory.Writes.Any(write => Accumulates(write) && !IsCount(write) && _writes.IsOnlyEffectOfCommand(write))
        && _memory.Reads.Any(read => ReturnsEntry(read) || _reads.HasEffect(read, ReadEffects.Decision));

    /// <summary>Finds a request that saves a change and evicts a long-lived copy, which other requests load on a miss.</summary>
    public StateEvidence? FindEviction()
    {
        var evictions = _memory.Accesses.Where(access => access.IsRemoval).ToList();
        if (evictions.Count == 0 || _memory.HoldsResources || _memory.Shape is StateShape.Queue or StateShape.List)
        {
            return null;
        }

        var load = _writeEffects.Value.Find(item => item.Effect == WriteEffect.Reloads).Write;
        return
            load is not null
            && (load.Kind == ContainerOperation.GetOrAdd || _memory.CanExpire || _misses.FollowsRead(load.Site))
            && RunsForRequest(load.Site)
            && Lifetime.GetSeconds(ChecksDeadline([.. _memory.Reads])) is not <= EntryLifetime.MaxShortSeconds
            && evictions.Find(_writes.FollowsSave) is { } eviction
            && !evictions.Exists(_writes.MayBeBroadcast)
            ? new(eviction.Site, load.Site, IsCertain: true) { Harm = StateHarm.EvictedCopy }
            : null;
    }

    /// <summary>Returns true for connections, callbacks or tasks, unless a route also returns data that is kept with them.</summary>
    public bool HoldsOnlyLiveObjects() => _transient.HoldsLiveObjects() && !_memory.Reads.Any(ReturnsDataOfEntry);

    /// <summary>Returns true if a route reads a value that an entry has besides its live object, such as the status of a job.</summary>
    private bool ReturnsDataOfEntry(MemoryAccess read) =>
        _reads.Reaches(read, value => IsDataOfEntry(value) && _reads.Reaches(read with { Site = value }, IsResponseOrRecord));

    private bool IsDataOfEntry(IOperation value) =>
        value switch
        {
            IMemberReferenceOperation { Member.DeclaringSyntaxReferences.IsEmpty: false, Type: { } type } => type.IsValueType
                || type.SpecialType == SpecialType.System_String,
            _ => value.Parent is IAwaitOperation && _memory.ElementType is INamedTypeSymbol { Name: "Task", Arity: 1 },
        };

    /// <summary>Finds a route that uses the connection of another request. A broker, in contrast, can reach every instance.</summary>
    public StateEvidence? FindDirectSend(StateEvidence evidence)
    {
        var send = _memory.Reads.FirstOrDefault(read =>
            _reads.Reaches(read, IsSend) && !_transient.IsScratchRead(read) && RunsForRequest(read.Site)
        );
        return send is null ? null : evidence with { Read = send.Site, IsLive = true, Harm = StateHarm.HandOver };
    }

    /// <summary>Returns true if a call uses a connection, and does not only store, read or release it, or wait for a task.</summary>
    private static bool IsSend(IOperation value) =>
        value.Type is { Name: not ("Task" or "ValueTask") }
        && ((value.Parent as IArgumentOperation)?.Parent ?? value.Parent) switch
        {
            IInvocationOperation { TargetMethod.Name: "Dispose" or "DisposeAsync" or "Complete" or "TryComplete" } => false,
            IInvocationOperation { TargetMethod.ContainingType.Name: "Task" } => false,
            IInvocationOperation { TargetMethod: { ContainingType.Name: "ChannelWriter" } or { Name: "ForEach" } } => true,
            IInvocationOperation call => !ContainerOperations.IsContainerOrChannelEnd(
                call.GetReceiver()?.UnwrapConversions().Type
            ) || call.Descendants().OfType<IAnonymousFunctionOperation>().Any(SendsToItem),
            _ => false,
        };

    /// <summary>Returns true for a lambda such as <c>item => item.SendAsync()</c>.</summary>
    private static bool SendsToItem(IAnonymousFunctionOperation lambda) =>
        lambda
            .Descendants()
            .OfType<IParameterReferenceOperation>()
            .Any(item =>
                SymbolEqualityComparer.Default.Equals(item.Parameter.ContainingSymbol, lambda.Symbol)
                && (IsSend(item) || (item.Parent is IMemberReferenceOperation part && IsSend(part)))
            );

    /// <summary>Finds a write of data from a request or caller, and a read that depends on it.</summary>
    public StateEvidence? FindStoredData() => FindStoredData(_writeEffects.Value);

    /// <summary>Finds a change to an object in the memory, and a read that depends on it.</summary>
    public StateEvidence? FindChangedEntry() => FindStoredData(GetEffects(_reads.FindEntryWrites()));

    /// <summary>Stops at the first write that reloads the data, because tracing the origin of each value is expensive.</summary>
    private List<(MemoryAccess Write, WriteEffect Effect)> GetEffectsUpToReload()
    {
        var effects = new List<(MemoryAccess Write, WriteEffect Effect)>();
        foreach (var item in GetEffects(_memory.Writes))
        {
            effects.Add(item);
            if (item.Effect == WriteEffect.Reloads)
            {
                break;
            }
        }

        return effects;
    }

    /// <summary>Finds data that loading at startup or in a worker cannot restore. Memory that requests load is a cache.</summary>
    public StateEvidence? FindUnsavedData() =>
        FindStoredData(GetEffects(_memory.Writes.Concat(_reads.FindEntryWrites()).Where(_writes.IsOnlyEffectOfRoute)))
            is { } evidence
        && !GetEffects(_memory.Writes).Any(item => item.Effect == WriteEffect.Reloads && RunsForRequest(item.Write.Site))
            ? evidence
            : null;

    private IEnumerable<(MemoryAccess Write, WriteEffect Effect)> GetEffects(IEnumerable<MemoryAccess> writes) =>
        writes.SelectMany(_writes.GetEffects, (write, effect) => (write, effect));

    private StateEvidence? FindStoredData(IEnumerable<(MemoryAccess Write, WriteEffect Effect)> effects)
    {
        var stores = effects.Where(item =>
            item.Effect is WriteEffect.StoresRequestData or WriteEffect.StoresCallerData or WriteEffect.StoresUnknownData
        );
        foreach (var (write, effect) in stores.Distinct().OrderBy(item => item.Effect))
        {
            var isCertain =
                effect == WriteEffect.StoresRequestData || (effect == WriteEffect.StoresCallerData && IsServiceData(write));
            var reads = _memory.Reads.OrderBy(read => (IsSweep(read), AreInSameMember(read, write)));
            if ((isCertain || !IsGeneralPurpose()) && reads.FirstOrDefault(read => DependsOn(read, write)) is { } read)
            {
                return new(write.Site, read.Site, isCertain) { IsOnlyForWorker = IsSweep(read), IsCount = IsCount(write) };
            }
        }

        return null;
    }

    /// <summary>Returns true if only a worker reads a collection, and not by the key of a message.</summary>
    private bool IsSweep(MemoryAccess read) =>
        read.Key is null
        && _memory.Shape != StateShape.Scalar
        && CodeTriggers
            .FindAll(read.Site, _context, _cancellationToken)
            .All(trigger => trigger is not (null or CodeTrigger.Request));

    /// <summary>Returns true for a collection that a library writes for its unknown hosts. Static methods often run once, at startup.</summary>
    private bool IsServiceData(MemoryAccess write) =>
        write.Site.SemanticModel?.GetEnclosingSymbol(write.Site.Syntax.SpanStart, _cancellationToken) is { IsStatic: false }
        && !_context.Sources.HasAllCallers
        && !IsGeneralPurpose();

    /// <summary>Returns true if only the callers can show whether the memory is a cache, a setting or state.</summary>
    private bool IsGeneralPurpose() =>
        _memory.CanExpire
        || _memory.Shape == StateShape.Scalar
        || _memory.ElementType is ITypeParameterSymbol or { SpecialType: SpecialType.System_Object };

    private bool DependsOn(MemoryAccess read, MemoryAccess write)
    {
        var isInSameFunction = read.Site.GetEnclosingFunction() == write.Site.GetEnclosingFunction();
        if (
            write.Kind == ContainerOperation.Replace
            && !write.IsInEntry
            && isInSameFunction
            && read.Site.Syntax.SpanStart > write.Site.Syntax.Span.End
        )
        {
            return false;
        }

        // A count that is only displayed is a metric.
        return _reads.HasEffect(read, IsCount(write) ? ReadEffects.Decision : ReadEffects.Decision | ReadEffects.Output)
            && (_origins.Trace(write.Values).Has(ValueSources.Previous) || !_transient.IsScratchRead(read));
    }

    private bool Accumulates(MemoryAccess write) =>
        write.Kind == ContainerOperation.Update || _origins.Trace(write.Values).Has(ValueSources.Previous);

    private bool IsCount(MemoryAccess write) =>
        IsNumber(_memory.ElementType)
        && Accumulates(write)
        && _origins.Trace(write.Values).Inputs.IsSubsetOf(_origins.Trace(write.Key).Inputs);

    /// <summary>Finds a number that requests increment and hand out. Two instances issue the same numbers.</summary>
    public StateEvidence? FindSequence()
    {
        if (
            _memory.Shape != StateShape.Scalar
            || !IsNumber(_memory.Type)
            || _memory.Writes.Any(write => !IsIncrement(write) && write.Kind != ContainerOperation.Initialize)
        )
        {
            return null;
        }

        var increment = _memory
            .Writes.Where(IsIncrement)
            .Concat(_memory.Reads.Where(FollowsIncrement))
            .FirstOrDefault(write =>
                _reads.HasEffect(write, ReadEffects.Output)
                && !_reads.Reaches(write, use => use is IBinaryOperation { OperatorKind: BinaryOperatorKind.Remainder })
                && _reads.Reaches(write, IsResponseOrRecord)
            );
        return increment is null
            ? null
            : new(increment.Site, increment.Site, IsCertain: true)
            {
                MissEffect = "repeats numbers",
                Harm = _reads.Reaches(increment, IsSaved) || IsGivenToCaller(increment) ? StateHarm.Record : StateHarm.None,
            };
    }

    private bool FollowsIncrement(MemoryAccess read) =>
        _memory.Writes.Any(write =>
            IsIncrement(write)
            && write.Site.GetEnclosingFunction() == read.Site.GetEnclosingFunction()
            && write.Site.Syntax.Span.End <= read.Site.Syntax.SpanStart
        );

    /// <summary>A GET shows a counter. The key of an entry in memory is lost with that entry, which has its own finding.</summary>
    private bool IsGivenToCaller(MemoryAccess increment) =>
        _writes.RunsOnlyForCommands(increment)
        && !Callees
            .GetCalls(increment.Site.GetEnclosingFunction())
            .Select(call => call.Instance)
            .Concat(
                increment
                    .Site.GetEnclosingFunction()
                    .Descendants()
                    .OfType<IPropertyReferenceOperation>()
                    .Select(use => use.Instance)
            )
            .Any(target => target is IMemberReferenceOperation && ContainerOperations.IsContainerOrChannelEnd(target.Type));

    private static bool IsResponseOrRecord(IOperation value) =>
        (value.Parent is IReturnOperation && CodeTriggers.Find(value) == CodeTrigger.Request) || IsSaved(value);

    private static bool IsSaved(IOperation value) =>
        value is IInvocationOperation call && LibrarySources.IsDatabaseType(call.TargetMethod.ContainingType);

    /// <summary>Finds a semaphore that turns a request away instead of letting it wait.</summary>
    public StateEvidence? FindSemaphoreGuard()
    {
        var attempt = _memory.Reads.FirstOrDefault(read =>
            read.Site
                is IInvocationOperation
                {
                    TargetMethod: { Name: "Wait" or "WaitAsync", ContainingType.Name: "SemaphoreSlim" },
                    Arguments: [var timeout, ..]
                }
            && timeout.Value is { ConstantValue.Value: 0 } or IFieldReferenceOperation { Field.Name: "Zero" }
        );
        var isExclusive = _memory
            .Writes.SelectMany(write => write.Values)
            .Any(value =>
                value.UnwrapConversions() is IObjectCreationOperation { Arguments: [{ Value.ConstantValue.Value: 1 }, ..] }
            );
        return attempt is not null && isExclusive && !RefreshesMember(attempt) && RunsForRequest(attempt.Site)
            ? new(attempt.Site, attempt.Site, IsCertain: true) { MissEffect = GuardEffect, HarmlessReason = RunReason }
            : null;
    }

    /// <summary>Returns true if the guarded method loads a member of its class. Each process must do that for itself.</summary>
    private bool RefreshesMember(MemoryAccess guard) =>
        guard
            .Site.GetEnclosingFunction()
            .Descendants()
            .OfType<ISimpleAssignmentOperation>()
            .Any(assignment =>
                assignment
                    is {
                        Target: IMemberReferenceOperation { Instance: null or IInstanceReferenceOperation },
                        Parent: IExpressionStatementOperation
                    }
                && _origins.Trace(assignment).Has(ValueSources.Loaded)
            );

    /// <summary>Finds a flag that requests set and clear: a guard against a second run, or a switch.</summary>
    public StateEvidence? FindFlag()
    {
        var assignments = _memory.Writes.Where(write => write is { Kind: ContainerOperation.Replace, Values.Count: 1 }).ToList();
        var set = assignments.Find(write => write.Values[0].ConstantValue.Value is true or 1);
        var clear = assignments.Find(write =>
            write.Values[0].ConstantValue.Value is false or 0 && CodeTriggers.Find(write.Site) != CodeTrigger.Initialization
        );
        if (set is null || clear is null)
        {
            return null;
        }

        var tests = _memory.Reads.Where(read => _reads.HasEffect(read, ReadEffects.Decision)).ToList();
        var marksRun =
            AreInSameMember(set, clear) || clear.Site.Syntax.FirstAncestorOrSelf<FinallyClauseSyntax>() is not null || set.IsRead;
        var isGuard = marksRun && tests.Exists(test => AreInSameMember(test, set));
        var isSwitch =
            tests.Count > 0
            && !tests.Exists(test => AreInSameMember(test, set) || AreInSameMember(test, clear))
            && RunsForRequest(clear.Site);
        var effect = isGuard ? GuardEffect : null;
        return (isGuard || isSwitch) && !RefreshesMember(set) && RunsForRequest(set.Site)
            ? new(set.Site, tests[0].Site, IsCertain: true) { MissEffect = effect, HarmlessReason = marksRun ? RunReason : null }
            : null;
    }

    private static bool AreInSameMember(MemoryAccess first, MemoryAccess second) =>
        Callbacks.GetEnclosingExecutionUnit(first.Site) == Callbacks.GetEnclosingExecutionUnit(second.Site);

    public bool RunsForRequest(IOperation site) =>
        CodeTriggers.FindAll(site, _context, _cancellationToken).Contains(CodeTrigger.Request);

    /// <summary>Returns false for references to services and metadata, for signals, and for work that its caller waits for.</summary>
    public bool CanHoldData()
    {
        var item = _memory.ElementType;
        return _memory.Shape switch
        {
            _ when LibrarySources.IsRuntimeType(StateContainer.FromType(_memory.Type)?.KeyType) => false,
            _ when LibrarySources.IsRuntimeType(item) || item.Name is "WeakReference" or "DbSet" => false,
            StateShape.Scalar => item.TypeKind != TypeKind.Interface || item.IsInNamespace("System.Collections"),
            StateShape.Queue => item.SpecialType != SpecialType.System_Boolean
                && !item.GetMembers()
                    .OfType<IFieldSymbol>()
                    .Select(field => field.Type)
                    .Append(item)
                    .Any(type => type.Name == "TaskCompletionSource"),
            _ => true,
        };
    }

    /// <summary>Returns true if the code discards items when there are too many, so that it already accepts their loss.</summary>
    public bool DropsItems()
    {
        var creations = _memory
            .Writes.Where(write => write.Kind is ContainerOperation.Initialize or ContainerOperation.Replace)
            .SelectMany(write => write.Values);
        if (
            _memory.Shape == StateShape.Queue
            && creations.Any(creation =>
                ValueFlow.SearchSubexpressions(creation, _context, _cancellationToken).Any(IsDropMode) == true
            )
        )
        {
            return true;
        }

        var sizeChecks = _memory
            .Reads.Select(read => read.Site.Parent)
            .Where(size =>
                size
                    is IPropertyReferenceOperation
                    {
                        Property.Name: "Count",
                        Parent: IBinaryOperation
                        {
                            OperatorKind: BinaryOperatorKind.GreaterThan or BinaryOperatorKind.GreaterThanOrEqual,
                            RightOperand.ConstantValue.Value: not 0
                        }
                    }
            );
        var branches = sizeChecks
            .Select(size => size!.GetAncestors().FirstOrDefault(a => a is IConditionalOperation or ILoopOperation))
            .OfType<IOperation>();
        return branches.Any(branch =>
            _memory.Accesses.Any(removal =>
                removal.Kind == ContainerOperation.Remove
                && branch.Syntax.Contains(removal.Site.Syntax)
                && !_reads.HasEffect(removal, ReadEffects.Output)
            )
        );
    }

    private static bool IsDropMode(IOperation value) =>
        value is IFieldReferenceOperation { Field: { ContainingType.Name: "BoundedChannelFullMode", Name: not "Wait" } };

    /// <summary>Returns true if each connection accesses only its own entry, which ends with the connection anyway.</summary>
    public bool IsPerConnection() =>
        _memory.Reads.All(read =>
            read.Key?.UnwrapConversions()
                is IPropertyReferenceOperation { Property: { Name: "ConnectionId", DeclaringSyntaxReferences.IsEmpty: true } }
        );

    private static bool IsIncrement(MemoryAccess write) =>
        write.Site
            is { Kind: OperationKind.Increment }
                or ICompoundAssignmentOperation { OperatorKind: BinaryOperatorKind.Add, Value.ConstantValue.Value: 1 }
                or IInvocationOperation { TargetMethod.Name: "Increment" };

    private static bool IsNumber(ITypeSymbol type) =>
        type.SpecialType is >= SpecialType.System_SByte and <= SpecialType.System_Double;
}
