namespace SpofAnalyzers.Failures;

/// <summary>Specifies what the code around a failed write learns of it.</summary>
internal enum WriteFate
{
    /// <summary>The exception reaches it.</summary>
    Thrown,

    /// <summary>Nothing: a handler only logs the exception, or its task is dropped.</summary>
    Swallowed,

    /// <summary>Other code may repeat the write, keep its data or report the failure.</summary>
    Unknown,
}

/// <summary>Represents a remote write below some code.</summary>
/// <param name="Call">The call in that code which leads to it.</param>
/// <param name="Fate">What that code learns of its failure.</param>
/// <param name="End">The last known place of its exception.</param>
internal sealed record RemoteWrite(IOperation Call, WriteFate Fate, FailureEnd End);

/// <summary>Finds the remote writes that make up the work of a request or message. One instance serves one query.</summary>
/// <param name="context">The program.</param>
/// <param name="cancellationToken">Stops the search.</param>
/// <param name="isAcknowledgment">Returns true for the calls that acknowledge the message. They are no part of its work.</param>
internal sealed class WriteSearch(
    FactContext context,
    Func<IOperation, bool> isAcknowledgment,
    CancellationToken cancellationToken
)
{
    private readonly CallSites _sites = new(context, cancellationToken);
    private readonly FailureTracer _tracer = new(context, cancellationToken);
    private readonly FlowWalk _walk = FlowWalk.CreateAcrossMethods();
    private readonly Dictionary<IOperation, List<RemoteWrite>> _writesByBody = [];

    /// <summary>False if the search has reached a limit, so that there may be other writes.</summary>
    public bool IsComplete { get; private set; } = true;

    /// <summary>Returns the writes in the order of the code.</summary>
    /// <param name="code">A function, or the body of a loop that handles one message in each iteration.</param>
    public List<RemoteWrite> Find(IOperation code) =>
        [
            .. from site in _sites.Find(code)
            where !isAcknowledgment(site)
            orderby site.Syntax.Span.End
            from write in FindAt(site, isInCallee: _writesByBody.ContainsKey(code))
            select write.Fate == WriteFate.Thrown ? Trace(write, code) : write,
        ];

    /// <summary>Returns true if a call is a statement of its own, or its function returns its task.</summary>
    public static bool IsResultUnused(IOperation call)
    {
        var consumer = call.GetAncestors().FirstOrDefault(outer => outer.UnwrapConversionsAndAwaits() != call);
        return consumer is IExpressionStatementOperation
            || (consumer is IReturnOperation && call.Type is INamedTypeSymbol { Name: nameof(Task) or "ValueTask", Arity: 0 });
    }

    private IEnumerable<RemoteWrite> FindAt(IOperation site, bool isInCallee)
    {
        var (failures, functions) = _sites.Resolve(site, isInCallee);
        var own = failures
            .Where(failure => failure is { IsWrite: true, IsTimeout: false })
            .Select(failure => new RemoteWrite(site, WriteFate.Thrown, new(FailureEndKind.Escapes, failure)));
        var nested =
            from write in functions.SelectMany(FindInCallee)
            let fate = write.Fate == WriteFate.Swallowed && !IsResultUnused(site) ? WriteFate.Unknown : write.Fate
            select new RemoteWrite(site, fate, write.End with { Failure = write.End.Failure.MoveTo(site) });
        return own.Concat(nested);
    }

    /// <summary>Returns the first write of each fate.</summary>
    private List<RemoteWrite> FindInCallee(IOperation function)
    {
        if (_writesByBody.TryGetValue(function, out var known))
        {
            return known;
        }

        // A recursive call adds no write.
        _writesByBody[function] = [];
        var writes = _walk.Follow<List<RemoteWrite>?>(() => Find(function), null);
        IsComplete &= writes is not null;
        return _writesByBody[function] = [.. (writes ?? []).GroupBy(write => write.Fate, (_, same) => same.First())];
    }

    private RemoteWrite Trace(RemoteWrite write, IOperation code)
    {
        var function = code is IAnonymousFunctionOperation or ILocalFunctionOperation ? code : code.GetEnclosingFunction();
        var ends = _tracer.Trace(write.End.Failure, function).ToList();
        return ends.Select(end => Classify(end, code)).Distinct().ToList() is [var fate]
            ? new(write.Call, fate, ends[0])
            : write with
            {
                Fate = WriteFate.Unknown,
            };
    }

    private WriteFate Classify(FailureEnd end, IOperation code) =>
        end.Kind switch
        {
            FailureEndKind.Escapes or FailureEndKind.Crashes => WriteFate.Thrown,
            FailureEndKind.Dropped => WriteFate.Swallowed,
            FailureEndKind.Repeated when IsInRetryLoop(end, code) => WriteFate.Unknown,
            FailureEndKind.Caught or FailureEndKind.Repeated when !end.IsReported && end.Handlers is [_, ..] handlers =>
                handlers.All(OnlyLogs) ? WriteFate.Swallowed : WriteFate.Unknown,
            _ => WriteFate.Unknown,
        };

    /// <summary>The next iteration of a <c>foreach</c> loop, or of the loop around the code, has another message.</summary>
    private static bool IsInRetryLoop(FailureEnd end, IOperation code) =>
        end
            .Failure.Site.GetAncestors()
            .TakeWhile(outer => outer != code)
            .Any(outer => outer is ILoopOperation and not IForEachLoopOperation);

    private bool OnlyLogs(ICatchClauseOperation handler) =>
        handler.Handler.Operations.All(statement =>
            statement is IReturnOperation or IBranchOperation
            || (statement is IExpressionStatementOperation call && KeepsNoData(call.Operation, handler))
        );

    /// <summary>A call that receives the exception is taken for a logger, unless it may also store the message.</summary>
    private bool KeepsNoData(IOperation statement, ICatchClauseOperation handler)
    {
        var call = statement.UnwrapConversionsAndAwaits();
        call = (call as IConditionalAccessOperation)?.WhenNotNull ?? call;
        if (call is IInvocationOperation known && (CodeTriggers.IsMonitoringCall(known) || IsOutputOrWait(known.TargetMethod)))
        {
            return true;
        }

        var variables = call.Descendants()
            .Where(read => read is ILocalReferenceOperation or IParameterReferenceOperation && read.Parent != call)
            .ToList();
        var receivesException = variables.Exists(IsException);
        var mayStoreMessage =
            !variables.TrueForAll(IsException)
            && (statement.HasAwait() || _sites.Find(call).Any(site => FindAt(site, isInCallee: true).Any()));
        return isAcknowledgment(call)
            || (call is IInvocationOperation or IInvalidOperation && receivesException && !mayStoreMessage);

        bool IsException(IOperation read) => read is ILocalReferenceOperation local && handler.Locals.Contains(local.Local);
    }

    private static bool IsOutputOrWait(IMethodSymbol method) =>
        method
            is { ContainingType.Name: nameof(Console) or nameof(TextWriter) }
                or { ContainingType.Name: nameof(Task) or nameof(Thread), Name: nameof(Task.Delay) or nameof(Thread.Sleep) };
}
