namespace SpofAnalyzers.State;

/// <summary>Specifies what code does with a value that it reads from long-lived memory.</summary>
[Flags]
internal enum ReadEffects
{
    /// <summary>The value is dropped, is only monitored, or has a fallback.</summary>
    None = 0,

    /// <summary>The value is passed on or returned to a client.</summary>
    Output = 1,

    /// <summary>The value selects what the program does.</summary>
    Decision = 2,
}

/// <summary>Follows the result of a read to the code that depends on it.</summary>
internal sealed class ReadAnalysis(
    LongLivedMemory memory,
    MissAnalysis misses,
    FactContext context,
    CancellationToken cancellationToken
)
{
    private readonly ForwardFlow _flow = new(context, cancellationToken);
    private readonly HashSet<IOperation> _changes =
    [
        .. memory.Accesses.Where(access => access.Kind != ContainerOperation.None).Select(access => access.Site),
    ];

    /// <summary>Returns true if the result of a read has one of the effects.</summary>
    public bool HasEffect(MemoryAccess read, ReadEffects effects)
    {
        if (
            read.Site.Parent is IPropertyReferenceOperation { Property.Name: "Count" or "IsEmpty" or "Length" }
            || read.Site is IInvocationOperation { TargetMethod.Name: "WaitToReadAsync" }
        )
        {
            return false;
        }

        if (
            IsOnlyAfterFailure(read)
            || (read.Kind != ContainerOperation.GetOrAdd && !MissAnalysis.ThrowsOnMiss(read.Site) && HasFallback(read))
        )
        {
            return false;
        }

        return Search(read, GetDependentValues).Any(value => (GetEffect(value) & effects) != 0 && !IsIgnored(value)) != false;
    }

    /// <summary>Returns the operations that change the entries that the reads return.</summary>
    public IEnumerable<MemoryAccess> FindEntryWrites()
    {
        if (
            memory.Shape == StateShape.Queue
            || memory.ElementType is not { IsReferenceType: true, SpecialType: SpecialType.None }
        )
        {
            return [];
        }

        // The result of a method of a single object is not known to be a part of it.
        var entries = memory
            .Reads.Where(read => memory.Shape != StateShape.Scalar || read.Site is not IInvocationOperation)
            .SelectMany(read => Search(read, GetEntryParts).GetNodes());
        return entries.Distinct().Select(FindChange).OfType<MemoryAccess>().Select(write => write with { IsInEntry = true });
    }

    /// <summary>Returns true if a value that a read returns reaches an operation of some kind.</summary>
    public bool Reaches(MemoryAccess read, Func<IOperation, bool> predicate) =>
        Search(read, GetDependentValues).Any(predicate) == true;

    /// <summary>Returns true if only catch clauses lead to a read, so that the memory is itself a fallback.</summary>
    private bool IsOnlyAfterFailure(MemoryAccess read)
    {
        var paths = Search(read, site => IsInCatch(site) ? [] : CodeTriggers.FindCallers(site, context, cancellationToken));
        return paths.GetLeaves().DefaultIfEmpty(read.Site).All(IsInCatch) && !paths.IsCutShort;

        static bool IsInCatch(IOperation site) => site.GetAncestors().Any(ancestor => ancestor is ICatchClauseOperation);
    }

    private bool HasFallback(MemoryAccess read) =>
        Search(read, value =>
                ForwardFlow
                    .GetLocalCopies(value)
                    .Concat(ForwardFlow.GetOutValues(value))
                    .Concat(_flow.GetReceivingCalls(value))
                    .Concat(GetResult(value))
            )
            .Any(result => misses.HasFallback(read, result)) == true;

    /// <summary>Returns the member of the value, or the response that wraps it.</summary>
    private static IEnumerable<IOperation> GetResult(IOperation value) =>
        value.Parent switch
        {
            IMemberReferenceOperation member => [member],
            IArgumentOperation { Parent: IInvocationOperation call }
                when call.TargetMethod.ContainingType.IsInNamespace("Microsoft.AspNetCore") => [call],
            _ => [],
        };

    private static FlowSearch<IOperation> Search(MemoryAccess read, Func<IOperation, IEnumerable<IOperation>> getNext) =>
        FlowSearch.CreateAcrossMethods([read.Site], getNext);

    private bool IsIgnored(IOperation value) =>
        DevelopmentOnlyCode.IsDevelopmentOnly(value)
        || CodeTriggers
            .FindAll(value, context, cancellationToken)
            .All(trigger => trigger is CodeTrigger.Monitoring or CodeTrigger.Disposal);

    private IEnumerable<IOperation> GetDependentValues(IOperation value)
    {
        var next = ForwardFlow
            .GetOutValues(value)
            .Concat(ForwardFlow.GetParts(value))
            .Concat(ForwardFlow.GetLocalCopies(value))
            .Concat(_flow.GetReceivingCalls(value));
        var isOperand =
            value.Parent is { } parent
            && !IsBookkeeping(parent)
            && (
                parent.Type is not null
                || parent
                    is IArgumentOperation
                        or IInterpolationOperation
                        or IArrayInitializerOperation
                        or IObjectOrCollectionInitializerOperation
            );
        return isOperand ? next.Append(value.Parent!) : next;
    }

    private ReadEffects GetEffect(IOperation value) =>
        value.Parent switch
        {
            IConditionalOperation choice when choice.Condition == value => SelectsWork(choice)
                ? ReadEffects.Decision
                : ReadEffects.None,
            ISwitchOperation or ISwitchExpressionOperation => ReadEffects.Decision,
            IInvocationOperation call
                when call.Instance == value
                    && ContainerOperations.Classify(call) == ContainerOperation.Insert
                    && !ContainerOperations.IsQueue(value.Type) => ReadEffects.None,
            IInvocationOperation call when IsWork(call) => ReadEffects.Output,
            IInvalidOperation => ReadEffects.Output,
            IAssignmentOperation { Target: IMemberReferenceOperation } assignment
                when assignment.Value == value && !IsBookkeeping(assignment) => ReadEffects.Output,
            _ when value is IMethodReferenceOperation => ReadEffects.Output,
            _ when ForwardFlow.IsReturned(value) && !_flow.GetReceivingCalls(value).Any() => value.Type?.SpecialType
            == SpecialType.System_Boolean
                ? ReadEffects.Decision
                : ReadEffects.Output,
            _ => ReadEffects.None,
        };

    /// <summary>Returns false for a condition that only controls logging, or the upkeep of the memory.</summary>
    private bool SelectsWork(IConditionalOperation choice)
    {
        if (choice.Type is not null)
        {
            return choice.Type.SpecialType is SpecialType.None or SpecialType.System_String or SpecialType.System_Boolean;
        }

        var controlled = choice.WhenTrue.DescendantsAndSelf().Concat(choice.WhenFalse.DescendantsAndSelf()).ToList();
        if (controlled.Find(operation => operation is IReturnOperation or IBranchOperation) is { } exit)
        {
            var skipped = exit is IReturnOperation ? choice.GetEnclosingFunction() : choice.Parent;
            controlled.AddRange(skipped.Descendants().Where(operation => operation.Syntax.SpanStart >= choice.Syntax.Span.End));
        }

        return controlled.Exists(operation =>
            operation is IThrowOperation or IInvalidOperation or IReturnOperation { ReturnedValue: not null }
            || (operation is ISimpleAssignmentOperation && !IsBookkeeping(operation))
            || (operation is IInvocationOperation call && IsWork(call))
        );
    }

    /// <summary>Returns true for a call that may act outside the memory. Framework methods with a result only compute it.</summary>
    private bool IsWork(IInvocationOperation call)
    {
        var isComputation =
            call.TargetMethod is { MethodKind: not MethodKind.DelegateInvoke, ReturnsVoid: false } method
            && method.ContainingType.IsInNamespace("System")
            && call.Parent is not (IExpressionStatementOperation or IAwaitOperation)
            && ContainerOperations.Classify(call) == ContainerOperation.None;
        var isEviction = ContainerOperations.Classify(call) is ContainerOperation.Remove or ContainerOperation.Clear;
        return !isComputation && !isEviction && !IsBookkeeping(call);
    }

    private bool IsBookkeeping(IOperation operation) =>
        _changes.Contains(operation)
        || (
            operation is IInvocationOperation call
            && (call.TargetMethod.Name is "Dispose" or "DisposeAsync" || CodeTriggers.IsMonitoringCall(call))
        );

    private IEnumerable<IOperation> GetEntryParts(IOperation entry)
    {
        IEnumerable<IOperation> members = entry.Parent switch
        {
            IMemberReferenceOperation member => [member],
            IInvocationOperation call when ContainerOperations.IsContainerOrChannelEnd(entry.Type) => [call],
            _ => [],
        };
        var isNewCollection =
            entry is IInvocationOperation
            {
                TargetMethod:
                { ContainingType.Name: "Enumerable", OriginalDefinition.ReturnType.TypeKind: not TypeKind.TypeParameter }
            };
        return isNewCollection
            ? []
            : members
                .Concat(ForwardFlow.GetOutValues(entry))
                .Concat(ForwardFlow.GetLocalCopies(entry))
                .Concat(_flow.GetReceivingCalls(entry));
    }

    private MemoryAccess? FindChange(IOperation part)
    {
        var isBuffer = memory.Shape == StateShape.Map && part.Type?.Name == "MemoryStream";
        if (
            isBuffer
            && part.GetParentSkippingConversions()?.Parent
                is IInvocationOperation { TargetMethod.Name: "CopyTo" or "CopyToAsync" } copy
        )
        {
            return new(copy, ContainerOperation.Update, Key: null, [copy.GetReceiver()!]);
        }

        if (part.Parent is IInvocationOperation call && !ContainerOperations.IsContainerOrChannelEnd(part.Type))
        {
            var body = SourceOperations.Get(context).GetMethodBody(call.TargetMethod, cancellationToken);
            var members = body.Descendants()
                .Where(o =>
                    o
                        is IMemberReferenceOperation
                        {
                            Instance: IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ContainingTypeInstance }
                        }
                );
            var storesArgument = members
                .Select(MemoryAccess.Create)
                .Any(access =>
                    access.IsWrite
                    && access.Kind != ContainerOperation.GetOrAdd
                    && access.Site.Descendants().Any(o => o is IParameterReferenceOperation)
                );
            var completesTask =
                call.TargetMethod is { Name: "SetResult" or "TrySetResult", ContainingType.Name: "TaskCompletionSource" };
            var fillsBuffer = isBuffer && call.TargetMethod.Name is "Write" or "WriteAsync";
            return storesArgument || completesTask || fillsBuffer
                ? new(call, ContainerOperation.Update, Key: null, call.Arguments)
                : null;
        }

        var change = MemoryAccess.Create(part);
        var changesVariable =
            part is ILocalReferenceOperation && change.Site is IAssignmentOperation assignment && assignment.Target == part;
        return change.IsWrite && !changesVariable && !_changes.Contains(change.Site) ? change : null;
    }
}
