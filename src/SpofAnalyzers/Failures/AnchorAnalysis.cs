namespace SpofAnalyzers.Failures;

/// <summary>Determines the outcome of the remote calls below one of the <see cref="FailureAnchors"/>.</summary>
internal sealed class AnchorAnalysis(FactContext context, CancellationToken cancellationToken)
{
    private readonly FailureSearch _search = new(context, cancellationToken);
    private readonly FailureTracer _tracer = new(context, cancellationToken);

    /// <summary>Returns the outcome of a refused connection, or else of a timeout; null if the program recovers or that is unknown.</summary>
    public TracedFailure? Analyze(SyntaxNode anchor) =>
        FindAll(anchor)
            .OrderBy(failure => failure.End.Failure.IsTimeout)
            .ThenBy(failure => failure.End.Failure.IsPresumed)
            .ThenBy(failure => failure.Outcome)
            .FirstOrDefault();

    private IEnumerable<TracedFailure> FindAll(SyntaxNode anchor)
    {
        if (anchor is VariableDeclaratorSyntax or PropertyDeclarationSyntax)
        {
            var member = context.GetSemanticModel(anchor.SyntaxTree).GetDeclaredSymbol(anchor, cancellationToken);
            return member is null ? [] : FindInMember(member);
        }

        return SourceOperations.Get(context).GetOperation(anchor, cancellationToken) switch
        {
            ICatchClauseOperation handler => new SwallowedWork(context, cancellationToken).Find(handler),
            ILoopOperation loop => new ServiceLoops(context, cancellationToken).IsOutermost(loop) ? FindInLoop(loop) : [],
            IAnonymousFunctionOperation { Symbol.ReturnsVoid: true } lambda => FindInCallback(lambda, lambda.GetRootOperation()),
            (IMethodBodyOperation or ILocalFunctionOperation) and var body => FindInMethod(body),
            (IInvocationOperation or IObjectCreationOperation) and var call => call
                .ChildOperations.OfType<IArgumentOperation>()
                .Where(argument => argument.Value is IDelegateCreationOperation)
                .SelectMany(callback => FindInCallback(callback, call.GetEnclosingFunction())),
            _ => [],
        };
    }

    private IEnumerable<TracedFailure> FindInLoop(ILoopOperation loop)
    {
        var function = loop.GetEnclosingFunction();
        var location = loop.Syntax.GetFirstToken().GetLocation();
        foreach (var (call, local) in _search.Find(loop, function, end => LeavesLoop(end, loop)))
        {
            List<FailureEnd> ends = local.Kind == FailureEndKind.Escapes ? [.. FollowOutward(local, function)] : [local];
            if (ends.Find(end => end.EndsProcess || ExitsOnPurpose(end)) is { } last)
            {
                yield return new(LastingOutcome.ProcessEnds, location, loop.GetContainingTypeName(), call, last)
                {
                    IsInLoop = true,
                };
            }
            else if (
                ends is [var first, ..]
                && ends.TrueForAll(IsSilent)
                && new WorkStarts(context, cancellationToken).IsStartedOnce(loop)
            )
            {
                yield return new(LastingOutcome.WorkEnds, location, loop.GetContainingTypeName(), call, first)
                {
                    IsInLoop = true,
                };
            }
        }
    }

    /// <summary>A task in a member ends the process if the host waits for it. A wait at shutdown does not.</summary>
    private IEnumerable<FailureEnd> FollowOutward(FailureEnd exit, IOperation function) =>
        from end in _tracer.TraceFromExit(exit.Failure, function)
        let reads = end.Member is null ? [] : MemberUses.Get(context).Find(end.Member, cancellationToken)
        select reads.SelectMany(read => _tracer.TraceFromTask(end.Failure, read)).FirstOrDefault(later => later.EndsProcess)
            ?? end;

    private static bool IsSilent(FailureEnd end) =>
        end.Kind is FailureEndKind.Caught or FailureEndKind.Dropped or FailureEndKind.Stored;

    private static bool ExitsOnPurpose(FailureEnd end) =>
        end.Kind is FailureEndKind.Caught or FailureEndKind.Dropped && FunctionKinds.IsFollowedByExit(end.Failure.Site);

    private static bool LeavesLoop(FailureEnd end, ILoopOperation loop)
    {
        var call = end.Failure.Site;
        if (
            call is IAnonymousFunctionOperation or IMethodReferenceOperation
            || call.GetEnclosingFunction() != loop.GetEnclosingFunction()
        )
        {
            return false;
        }

        // A call in a branch may not be repeated although the loop goes on.
        return end is { Kind: FailureEndKind.Escapes } or { EndsProcess: true }
            || (
                end is { Kind: FailureEndKind.Caught, Handlers: [.., var handler] }
                && (
                    !loop.Syntax.Contains(handler.Syntax)
                    || ServiceLoops.FindExits(handler, loop).Any(exit => !IsInBranch(exit, handler))
                    || !IsInBranch(call, loop)
                )
            );

        static bool IsInBranch(IOperation code, IOperation block) =>
            code.GetAncestors()
                .TakeWhile(outer => outer != block)
                .Any(outer =>
                    outer is IConditionalOperation or ISwitchOperation
                    || (outer is ICatchClauseOperation && block is ICatchClauseOperation)
                );
    }

    private IEnumerable<TracedFailure> FindInMethod(IOperation body)
    {
        if (FunctionKinds.GetSymbol(body) is not IMethodSymbol method)
        {
            return [];
        }

        if (CachedOptions.Describe(method, context, cancellationToken) is { } monitor)
        {
            return FindEscaping(body)
                .Select(found => AtCall(found.Call, found.End with { Kind = FailureEndKind.Cached, Place = monitor }));
        }

        if (!FunctionKinds.IsExecuteAsync(method))
        {
            return method.IsAsync ? FindInCallback(body, body) : [];
        }

        return from found in FindEscaping(body)
            from end in _tracer.TraceFromExit(found.End.Failure, body)
            where end.EndsProcess
            select AtCall(found.Call, end);
    }

    private IEnumerable<(IOperation Call, FailureEnd End)> FindEscaping(IOperation body) =>
        _search.Find(body, body, end => end.Kind == FailureEndKind.Escapes);

    private IEnumerable<TracedFailure> FindInCallback(IOperation callback, IOperation boundary) =>
        _search
            .Find(callback, boundary, end => end.Kind is FailureEndKind.Crashes or FailureEndKind.Cached)
            .Select(found => AtCall(found.Call, found.End));

    private static TracedFailure AtCall(IOperation call, FailureEnd end) =>
        end.EndsProcess
            ? new(LastingOutcome.ProcessEnds, call.GetNameLocation(), call.GetContainingTypeName(), call, end)
            : new(LastingOutcome.FailureIsKept, call.GetNameLocation(), end.Place!, call, end);

    private IEnumerable<TracedFailure> FindInMember(ISymbol member) =>
        from writer in new StoredFailures(context, cancellationToken).FindWritersIfNeverRenewed(member)
        from found in _search.Find(writer, writer, end => CrossCompilationSymbolComparer.Instance.Equals(end.Member, member))
        select new TracedFailure(
            LastingOutcome.FailureIsKept,
            member.Locations[0],
            $"'{member.ContainingType.Name}.{member.Name}'",
            found.Call,
            found.End
        );
}
