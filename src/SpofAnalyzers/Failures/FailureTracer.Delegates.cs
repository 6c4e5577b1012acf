using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Failures;

/// <summary>Follows a lambda or method group that fails to the code that invokes it.</summary>
internal sealed partial class FailureTracer
{
    /// <summary>With the default delay of Polly, 2 s, these retries end after ten seconds.</summary>
    private const int MaxShortRetries = 5;

    private IEnumerable<FailureEnd> FollowDelegate(TraceState state, IOperation callback) =>
        callback.Parent switch
        {
            IDelegateCreationOperation or IConversionOperation => FollowDelegate(state, callback.Parent),
            IInvocationOperation { TargetMethod.MethodKind: MethodKind.DelegateInvoke } call => MoveTo(state, call),
            IVariableInitializerOperation { Parent: IVariableDeclaratorOperation local } => ValueFlow
                .FindReads(local.Symbol, callback)
                .SelectMany(read => MoveTo(state, read, next => FollowDelegate(next, read))),
            IArgumentOperation { Parent: { } receiver } when FunctionKinds.DescribeThreadStart(receiver) is { } place =>
                state.End(FailureEndKind.Crashes, place),
            IArgumentOperation { Parent: IObjectCreationOperation lazy } when KeepsExceptions(lazy) => MoveTo(state, lazy),
            IArgumentOperation { Parent: IInvocationOperation call } argument => FollowIntoHelper(
                state,
                call,
                argument,
                FollowDelegate
            ) ?? FollowLibraryCallback(state, call, callback.Type),
            _ => state.End(FailureEndKind.Unknown),
        };

    /// <summary>Continues at the uses of a parameter. Returns null if the method has no body in source.</summary>
    private IEnumerable<FailureEnd>? FollowIntoHelper(
        TraceState state,
        IInvocationOperation call,
        IArgumentOperation argument,
        Func<TraceState, IOperation, IEnumerable<FailureEnd>> follow
    )
    {
        if (call.TargetMethod.DeclaringSyntaxReferences.IsEmpty)
        {
            return null;
        }

        var entered = state with { HelperCalls = state.HelperCalls.Push(call) };
        var uses = Callees
            .Get(context)
            .FindBody(call.TargetMethod, cancellationToken)
            .Descendants()
            .OfType<IParameterReferenceOperation>()
            .Where(use => use.Parameter.Name == argument.Parameter?.Name);
        return uses.SelectMany(use => state.Follow(() => follow(entered, use)))
            .DefaultIfEmpty(new(FailureEndKind.Unknown, state.Failure));
    }

    private IEnumerable<FailureEnd> FollowLibraryCallback(TraceState state, IInvocationOperation call, ITypeSymbol? delegateType)
    {
        var signature = (delegateType as INamedTypeSymbol)?.DelegateInvokeMethod;
        var returnsHolder = HoldsFailure(signature?.ReturnType);
        var method = call.TargetMethod;
        return method switch
        {
            { ContainingType.Name: "Task" or "TaskFactory", Name: "Run" or "StartNew" } => MoveTo(state, call),
            { ContainingType.Name: "Parallel" } => MoveTo(returnsHolder ? state : state.With([BlockingWaitException]), call),
            { ContainingType.Name: "Enumerable" } when returnsHolder => MoveTo(state, call, next => FollowTask(next, call)),
            { Name: "GetOrAdd" } when returnsHolder && call.Instance is { } dictionary => FollowStore(state, dictionary),
            { Name: "GetOrCreate" } when returnsHolder && IsMemoryCacheCall(call) => FollowMemoryCache(state, call),
            { Name: "GetOrAdd" or "GetOrCreate" or "GetOrCreateAsync" } or { ContainingType.Name: "List", Name: "ForEach" } =>
                MoveTo(state, call),
            { ContainingType.Name: "ExecutionStrategyExtensions" or "IExecutionStrategy" } => MoveTo(state, call),
            { ContainingType.Name: nameof(CancellationToken), Name: "Register" } => state.End(FailureEndKind.Dropped),
            _ when PassesOnLastFailure(call) => MoveTo(state, call),
            _ when CachedOptions.Describe(call, signature, context, cancellationToken) is { } options => state.End(
                FailureEndKind.Cached,
                options
            ),
            _ => state.End(FailureEndKind.Unknown),
        };
    }

    /// <summary>Returns true for a Polly policy that is known to have no fallback, and too few retries to bridge a short outage.</summary>
    private bool PassesOnLastFailure(IInvocationOperation call) =>
        call.TargetMethod.Name is "Execute" or "ExecuteAsync"
        && call.TargetMethod.ContainingType.IsInNamespace("Polly")
        && call.GetReceiver() is { } policy
        && PolicyReader.Read(policy, context, cancellationToken)
            is { HasFallback: false }
                and ({ HasRetry: false } or { Retries: <= MaxShortRetries });

    /// <summary>With <c>PublicationOnly</c>, a lazy value keeps a faulted task, but not an exception.</summary>
    private static bool KeepsExceptions(IObjectCreationOperation creation) =>
        creation.Type is INamedTypeSymbol { Name: "Lazy" or "AsyncLazy", TypeArguments: [var value] }
        && !creation
            .Arguments.SelectMany(argument => argument.Descendants())
            .OfType<IFieldReferenceOperation>()
            .Any(mode =>
                mode.Field.Name == "RetryOnFailure" || (mode.Field.Name == "PublicationOnly" && !CallProtection.IsTask(value))
            );

    private static bool IsMemoryCacheCall(IInvocationOperation call) =>
        call.GetReceiver()?.Type?.Name is "IMemoryCache" or "MemoryCache";

    /// <summary>An entry that expires, or that its class removes, keeps the failure only for a time.</summary>
    private static IEnumerable<FailureEnd> FollowMemoryCache(TraceState state, IInvocationOperation call)
    {
        var names = CodeAccessLog
            .MarkAsRead(call.Syntax.FirstAncestorOrSelf<TypeDeclarationSyntax>() ?? call.GetRootOperation().Syntax)
            .DescendantTokens()
            .Select(token => token.ValueText);
        var hasOptions = call.Arguments.Count(argument => argument.ArgumentKind == ArgumentKind.Explicit) > 3;
        return hasOptions || names.Any(name => name == "Remove" || name.Contains("Expiration"))
            ? state.End(FailureEndKind.Unknown)
            : state.End(FailureEndKind.Cached, "The memory cache");
    }
}
