using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Failures;

/// <summary>Follows a faulted task, a lazy value or a collection of them to the code that waits for it or keeps it.</summary>
internal sealed partial class FailureTracer
{
    private const string BlockingWaitException = "System.AggregateException";

    /// <summary>Returns true for a type whose instances keep an exception instead of throwing it at once.</summary>
    public static bool HoldsFailure(ITypeSymbol? type) => CallProtection.IsTask(type) || type?.Name is "Lazy" or "AsyncLazy";

    private IEnumerable<FailureEnd> FollowTask(TraceState state, IOperation task) =>
        task.Parent switch
        {
            IConversionOperation { Type.MetadataName: "Task" } when IsTaskOfTask(task) => state.End(FailureEndKind.Dropped),
            IConversionOperation
            or ICoalesceOperation
            or IConditionalOperation { Type: not null }
            or IConditionalAccessOperation
            or IArrayInitializerOperation
            or IArrayCreationOperation
            or { Syntax: CollectionExpressionSyntax or SpreadElementSyntax } => FollowTask(state, task.Parent),
            IAwaitOperation wait => Observe(state, wait),
            IPropertyReferenceOperation { Property.Name: "Result" } wait => Observe(state, wait, BlockingWaitException),
            IPropertyReferenceOperation { Property.Name: "Value" } value when HoldsFailure(value.Type) => FollowTask(
                state,
                value
            ),
            IInvocationOperation call => FollowMethodOfTask(state, call),
            IArgumentOperation { Parent: IInvocationOperation call } argument => FollowArgument(state, call, argument),
            IReturnOperation when HoldsFailure(task.Type) => Leave(state, task.GetEnclosingFunction()),
            IExpressionStatementOperation => state.End(FailureEndKind.Dropped),
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation local } => FollowLocal(
                state,
                local.Symbol,
                task
            ),
            IFieldInitializerOperation { InitializedFields: [var field] } => state.StoreIn(field),
            IPropertyInitializerOperation { InitializedProperties: [var property] } => state.StoreIn(property),
            IAssignmentOperation assignment when assignment.Value == task => FollowStore(state, assignment.Target),
            _ => state.End(FailureEndKind.Unknown),
        };

    private static bool IsTaskOfTask(IOperation? task) =>
        task?.Type is INamedTypeSymbol { Name: "Task", TypeArguments: [{ Name: "Task" }] };

    /// <summary>Waiting for a task of a task, such as that of <c>WhenAny</c>, only yields the inner one.</summary>
    private IEnumerable<FailureEnd> Observe(TraceState state, IOperation wait, string? wrapper = null) =>
        CallProtection.IsTask(wait.Type) ? FollowTask(state, wait) : Throw(state, wait, wrapper);

    private IEnumerable<FailureEnd> FollowMethodOfTask(TraceState state, IInvocationOperation call) =>
        call.TargetMethod.Name switch
        {
            "ConfigureAwait"
                when call.Descendants().Any(option => option is IFieldReferenceOperation { Field.Name: "SuppressThrowing" }) =>
                state.End(FailureEndKind.Dropped),
            "ConfigureAwait" or "GetAwaiter" or "AsTask" or "WaitAsync" => FollowTask(state, call),
            "GetResult" => Observe(state, call),
            "Wait" when IsTaskOfTask(call.Instance) => state.End(FailureEndKind.Dropped),
            "Wait" => Throw(state, call, BlockingWaitException),
            "ContinueWith" when !ReadsResult(call) => state.End(FailureEndKind.Dropped),
            _ => state.End(FailureEndKind.Unknown),
        };

    private static bool ReadsResult(IInvocationOperation continueWith) =>
        continueWith
            .Arguments.SelectMany(argument => argument.Descendants())
            .Any(operation =>
                operation
                    is IThrowOperation
                        or IAwaitOperation
                        or IPropertyReferenceOperation { Property.Name: "Result" }
                        or IInvocationOperation { TargetMethod.Name: "GetResult" or "Wait" }
            );

    private IEnumerable<FailureEnd> FollowArgument(TraceState state, IInvocationOperation call, IArgumentOperation argument)
    {
        if (FollowIntoHelper(state, call, argument, FollowTask) is { } ends)
        {
            return ends;
        }

        return call.TargetMethod switch
        {
            { Name: "WhenAll" } when WaitsForOtherLoop(state.Failure, call) => state.End(FailureEndKind.Dropped),
            { Name: "WhenAll" or "WhenAny" or "Unwrap" } => MoveTo(state, call),
            { Name: "WaitAll" } => MoveTo(state.With([BlockingWaitException]), call),
            { Name: "ToList" or "ToArray" or "Append" or "Concat" } => FollowTask(state, call),
            { Name: "Add" or "AddRange" or "TryAdd" or "GetOrAdd" } when call.Instance is { } collection => FollowStore(
                state,
                collection
            ),
            _ => state.End(FailureEndKind.Unknown),
        };
    }

    /// <summary><c>WhenAll</c> throws only after all of its tasks have ended, which a service loop never does.</summary>
    private bool WaitsForOtherLoop(RemoteFailure failure, IInvocationOperation whenAll)
    {
        var loops = new ServiceLoops(context, cancellationToken);
        var failed = failure.Path.Select(site => site.GetEnclosingMember()).ToList();
        return whenAll
            .GetEnclosingFunction()
            .Descendants()
            .Select(site => (site as IInvocationOperation)?.TargetMethod ?? (site as IMethodReferenceOperation)?.Method)
            .Any(method =>
                method is { DeclaringSyntaxReferences.IsEmpty: false }
                && !failed.Contains(method.OriginalDefinition, CrossCompilationSymbolComparer.Instance!)
                && loops.IsIn(method)
            );
    }

    /// <summary>Continues at the variable or collection that receives the task.</summary>
    private IEnumerable<FailureEnd> FollowStore(TraceState state, IOperation target) =>
        target switch
        {
            IDiscardOperation => state.End(FailureEndKind.Dropped),
            ILocalReferenceOperation local => FollowLocal(state, local.Local, target),
            IPropertyReferenceOperation { Property.IsIndexer: true, Instance: { } collection } => FollowStore(state, collection),
            IArrayElementReferenceOperation element => FollowStore(state, element.ArrayReference),
            IMemberReferenceOperation member => state.StoreIn(member.Member.OriginalDefinition),
            _ => state.End(FailureEndKind.Unknown),
        };

    private IEnumerable<FailureEnd> FollowLocal(TraceState state, ILocalSymbol local, IOperation write)
    {
        var reads = ValueFlow.FindReads(local, write).Where(read => read.Syntax.SpanStart >= write.Syntax.Span.End).ToList();
        return reads.Count == 0
            ? state.End(FailureEndKind.Dropped)
            : reads.SelectMany(read => state.Follow(() => FollowTask(state, read)));
    }
}
