namespace SpofAnalyzers.State;

/// <summary>Determines what code does when it does not find a value in long-lived memory.</summary>
internal sealed class MissAnalysis(
    LongLivedMemory memory,
    ValueOriginTracer origins,
    FactContext context,
    CancellationToken cancellationToken
)
{
    private readonly ILookup<SyntaxTree, IOperation> _directReadsByFile = GroupByFile(GetDirectReads(memory));
    private ILookup<SyntaxTree, IOperation>? _indirectReadsByFile;

    /// <summary>Returns true if the function reads the memory before a write, directly or through a wrapper.</summary>
    public bool FollowsRead(IOperation write) => FindReadsBeside(write).Any(read => IsBefore(read, write));

    /// <summary>Returns true if a miss starts a call whose callback stores the result.</summary>
    public bool IsFilledByCallback(IOperation write) =>
        write.GetEnclosingFunction() is IAnonymousFunctionOperation callback
        && CodeTriggers.FindForCallback(callback) is null
        && callback.GetReceivingCall() is { } call
        && !ContainerOperations.IsContainerOrChannelEnd(call.GetReceiver()?.UnwrapConversions().Type)
        && write
            .Descendants()
            .OfType<IParameterReferenceOperation>()
            .Any(result => SymbolEqualityComparer.Default.Equals(result.Parameter.ContainingSymbol, callback.Symbol))
        && FollowsRead(call);

    /// <summary>Returns true if a miss repeats a check in a store, and then ends with the same result as a hit.</summary>
    public bool RecordsCheck(IOperation write)
    {
        if (FindReadsBeside(write).Find(read => IsBefore(read, write))?.Parent is not IConditionalOperation hit)
        {
            return false;
        }

        var function = write.GetEnclosingFunction();
        var resultOfHit = SourceOperations.GetReturnedValues(hit.WhenTrue).FirstOrDefault();
        var resultOfMiss = SourceOperations.GetReturnedValues(function).FirstOrDefault(result => IsBefore(write, result));
        var checks = function.Descendants().OfType<IConditionalOperation>().Select(choice => choice.Condition);
        return resultOfHit is not null
            && resultOfMiss is not null
            && (
                SyntaxFactory.AreEquivalent(resultOfHit.Syntax, resultOfMiss.Syntax)
                || resultOfMiss is ILocalReferenceOperation { Type.SpecialType: SpecialType.System_Boolean }
            )
            && checks.Any(check => IsBefore(hit, check) && IsBefore(check, write) && IsLoaded(check));
    }

    /// <summary>Returns true if the function ends on a miss, so that the write can only change an entry that exists.</summary>
    public bool FollowsExitOnMiss(IOperation write) =>
        _directReadsByFile[write.Syntax.SyntaxTree]
            .Select(FindMissBranch)
            .Any(miss =>
                miss is not null
                && IsBefore(miss, write)
                && miss.Parent?.Syntax.Contains(write.Syntax) == true
                && GetLastStatement(miss.WhenTrue) is IReturnOperation or IThrowOperation
            );

    /// <summary>Returns true for a read such as <c>if (!map.TryGetValue(…)) throw …</c>.</summary>
    public static bool ThrowsOnMiss(IOperation read) =>
        FindMissBranch(read) is { } miss && GetLastStatement(miss.WhenTrue) is IThrowOperation;

    /// <summary>Returns the branch that negates a lookup. An indexer returns a stored value, so its negation is no miss.</summary>
    private static IConditionalOperation? FindMissBranch(IOperation read) =>
        read is not IPropertyReferenceOperation { Property.IsIndexer: true }
        && read.Parent is IUnaryOperation { OperatorKind: UnaryOperatorKind.Not, Parent: IConditionalOperation branch }
            ? branch
            : null;

    /// <summary>Returns true if the function rejects a key that exists. A cache would give the same result as for a miss.</summary>
    public bool RejectsHit(IOperation write)
    {
        var test = FindReadsBeside(write).Find(read => read is IInvocationOperation { TargetMethod.Name: "ContainsKey" });
        if (test?.Parent is not IConditionalOperation hit || !IsBefore(hit, write))
        {
            return false;
        }

        var resultOfMiss = SourceOperations.GetReturnedValues(write.GetEnclosingFunction()).LastOrDefault();
        return GetLastStatement(hit.WhenTrue) switch
        {
            IThrowOperation => true,
            IReturnOperation { ReturnedValue: { } result } => !origins.Trace(result).Has(ValueSources.Previous)
                && !SyntaxFactory.AreEquivalent(result.Syntax, resultOfMiss?.Syntax),
            _ => false,
        };
    }

    private static IOperation? GetLastStatement(IOperation branch) =>
        branch is IBlockOperation block ? block.Operations.LastOrDefault() : branch;

    /// <summary>Returns true inside a statement such as <c>if (!map.TryGetValue(…))</c>.</summary>
    public bool IsInMissBranch(IOperation write) =>
        FindReadsBeside(write).Exists(read => FindMissBranch(read)?.WhenTrue.Syntax.Contains(write.Syntax) == true);

    /// <summary>Returns true if the function uses the written value in place of one that it did not find.</summary>
    public bool ReplacesMissingValue(IOperation write)
    {
        var reads = memory.Shape == StateShape.Queue ? [] : FindReadsBeside(write);
        var lookups = reads.FindAll(read => IsBefore(read, write));
        if (lookups.Count == 0)
        {
            return false;
        }

        var found = new FlowSearch<IOperation>(lookups, GetResults).GetNodes().Where(IsData).ToList();
        var operands = write is IAssignmentOperation assignment
            ? assignment.Value.DescendantsAndSelf()
            : GetLastArguments(write).SelectMany(a => a.DescendantsAndSelf());
        var locals = operands.OfType<ILocalReferenceOperation>().ToList();
        var sharesVariable = found
            .OfType<ILocalReferenceOperation>()
            .Any(read =>
                IsBefore(write, read) && locals.Exists(local => SymbolEqualityComparer.Default.Equals(local.Local, read.Local))
            );
        if (
            sharesVariable
            || write.Parent is ISimpleAssignmentOperation or ICoalesceOperation
            || reads.Exists(read => IsBefore(write, read) && IsData(read))
        )
        {
            return true;
        }

        var written = locals
            .SelectMany(local => ValueFlow.FindReads(local.Local, local))
            .Where(read => IsBefore(write, read))
            .Append(write);
        return found.Exists(ForwardFlow.IsReturned)
            && new FlowSearch<IOperation>(written, GetResults).GetNodes().Where(IsData).Any(ForwardFlow.IsReturned);
    }

    /// <summary>Returns true if the code loads a value, or creates one for an empty pool, instead of this result of a read.</summary>
    public bool HasFallback(MemoryAccess read, IOperation result) =>
        IsData(result)
        && GetAlternatives(result)
            .Where(alternative => !FollowsExitOnMiss(alternative) && !IsNewObject(alternative, read))
            .Any(alternative => memory.Shape == StateShape.Queue ? CreatesItem(alternative) : IsLoaded(alternative));

    private bool IsNewObject(IOperation value, MemoryAccess read) =>
        value.GetRootOperation() == read.Site.GetRootOperation()
        && origins.Trace(value).IsCreatedWithout(origins.Trace(read.Key));

    private bool IsLoaded(IOperation value) =>
        origins.Trace(value) is var origin && origin.Has(ValueSources.Loaded) && !origin.Has(ValueSources.Previous);

    private bool CreatesItem(IOperation value) =>
        value.UnwrapConversionsAndAwaits()
            is (
                    IObjectCreationOperation
                    or ITypeParameterObjectCreationOperation
                    or IArrayCreationOperation
                    or IInvocationOperation
                )
                and var item
        && SymbolEqualityComparer.Default.Equals(item.Type, memory.ElementType)
        && !origins.Trace(item).Has(ValueSources.Previous);

    private static IEnumerable<IOperation> GetAlternatives(IOperation value)
    {
        IEnumerable<IOperation> alternatives = value.Parent switch
        {
            ICoalesceOperation choice => [choice.WhenNull],
            IConditionalOperation { Type: not null, WhenFalse: { } whenFalse } choice => [choice.WhenTrue, whenFalse],
            IReturnOperation => SourceOperations
                .GetReturnedValues(value.GetEnclosingFunction())
                .Where(other => IsBefore(value, other) || value is ILocalReferenceOperation),
            _ => [],
        };
        var assigned = value is ILocalReferenceOperation local ? LocalWrites.GetAllValues(local).Skip(1) : [];
        return alternatives
            .Concat(assigned.Select(v => (v as ICoalesceAssignmentOperation)?.Value ?? v))
            .Where(other => other != value);
    }

    private static IEnumerable<IOperation> GetDirectReads(LongLivedMemory memory) =>
        memory.Reads.Where(read => read.Kind == ContainerOperation.None).Select(read => read.Site);

    private static ILookup<SyntaxTree, IOperation> GroupByFile(IEnumerable<IOperation> reads) =>
        reads.ToLookup(read => read.Syntax.SyntaxTree);

    private List<IOperation> FindReadsBeside(IOperation write)
    {
        var function = write.GetEnclosingFunction().Syntax;
        var reads = FindBeside(_directReadsByFile);
        return reads.Count > 0 ? reads : FindBeside(_indirectReadsByFile ??= GroupByFile(FindIndirectReads()));

        List<IOperation> FindBeside(ILookup<SyntaxTree, IOperation> readsByFile) =>
            [
                .. readsByFile[function.SyntaxTree]
                    .Where(read => read != write && read.Parent is not ILockOperation && function.Contains(read.Syntax)),
            ];
    }

    /// <summary>Returns the calls of the methods that wrap a read, and of those that only forward such a call.</summary>
    private List<IOperation> FindIndirectReads()
    {
        var calls = GetDirectReads(memory).SelectMany(FindCallers).Distinct().ToList();
        var outerCalls = FlowSearch.CreateAcrossMethods(calls, call => IsResult(call) ? FindCallers(call) : []);
        return [.. calls.Union(outerCalls.GetNodes())];

        bool IsResult(IOperation call) => new FlowSearch<IOperation>([call], GetResults).Any(ForwardFlow.IsReturned) == true;

        IEnumerable<IOperation> FindCallers(IOperation read) =>
            read.GetEnclosingMember()
                is IMethodSymbol { ReturnsVoid: false, ReturnType: not INamedTypeSymbol { Name: "Task", Arity: 0 } } wrapper
                ? MemberUses.Get(context).Find(wrapper, cancellationToken)
                : [];
    }

    /// <summary>Returns the arguments of a call without its key, which is the first of several.</summary>
    private static IEnumerable<IOperation> GetLastArguments(IOperation write)
    {
        if (write is not IInvocationOperation call)
        {
            return [];
        }

        var arguments = call.Arguments.Select(a => a.Value).Where(value => value != call.GetReceiver()).ToList();
        return arguments.Count > 1 ? arguments.Skip(1) : arguments;
    }

    /// <summary>Returns the next expressions in the function that are the value or are made from it, except tests.</summary>
    private static IEnumerable<IOperation> GetResults(IOperation value)
    {
        var copies = ForwardFlow
            .GetLocalCopies(value)
            .Concat(ForwardFlow.GetOutValues(value))
            .Concat(ForwardFlow.GetParts(value));
        var consumer = value.Parent is IArgumentOperation argument ? argument.Parent : value.Parent;
        return consumer is IMemberReferenceOperation or IInvocationOperation or IObjectCreationOperation && IsData(consumer)
            ? copies.Append(consumer)
            : copies;
    }

    private static bool IsBefore(IOperation first, IOperation second) => first.Syntax.Span.End <= second.Syntax.SpanStart;

    /// <summary>Returns false for a call that only reports success or completion.</summary>
    private static bool IsData(IOperation value) =>
        value
            is not IInvocationOperation
            {
                Type: { SpecialType: SpecialType.System_Boolean or SpecialType.System_Void }
                    or INamedTypeSymbol { Name: "Task", Arity: 0 }
            };
}
