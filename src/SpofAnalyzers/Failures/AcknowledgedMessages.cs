namespace SpofAnalyzers.Failures;

/// <summary>Finds the consumers that receive messages from the client of a broker, and acknowledge one whose write fails.</summary>
internal sealed class AcknowledgedMessages(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>Returns at most one loss for each delivery in a file.</summary>
    public IEnumerable<TracedFailure> FindLost(SyntaxTree tree) =>
        from library in context.Options.Models.Libraries
        where library.Acknowledgment is not null && context.References(library)
        from name in library.Acknowledgment!.Deliveries.MethodNames
        from mention in IdentifierSearch.FindIdentifiers(name, tree, cancellationToken)
        let use = SyntaxNameIndex.GetInvocation(mention) ?? SyntaxNameIndex.GetMemberAccessOrSelf(mention)
        let delivery = SourceOperations.Get(context).GetOperation(CodeAccessLog.MarkAsRead(use), cancellationToken)
        where delivery is not null && IsUseOf(library.Acknowledgment!.Deliveries, delivery)
        let loss = Analyze(delivery, library)
        where loss is not null
        select loss;

    private static bool IsUseOf(ServerCalls members, IOperation use) =>
        use switch
        {
            IInvocationOperation call => members.Contains(call.GetReceiver()?.Type?.Name ?? "", call.TargetMethod.Name),
            IEventReferenceOperation subscribed => members.Contains(subscribed.Event.ContainingType.Name, subscribed.Event.Name),
            _ => false,
        };

    private TracedFailure? Analyze(IOperation delivery, Library library)
    {
        if (FindHandler(delivery) is not { } handler)
        {
            return null;
        }

        var model = library.Acknowledgment!;
        var settings = new AcknowledgmentSettings(library, context, cancellationToken);
        var acknowledgments = FindAcknowledgments(handler, model);
        var work =
            acknowledgments is [var first, ..] && !handler.Syntax.Contains(first.Syntax) ? first.GetEnclosingFunction() : handler;
        var search = new WriteSearch(context, call => IsUseOf(model.Calls, call), cancellationToken);
        var writes = search.Find(work);
        if (work == handler && delivery is IInvocationOperation)
        {
            writes.RemoveAll(write => write.Call.Syntax.Span.End < delivery.Syntax.Span.End);
        }

        if (writes is not [var write, ..] || writes.Exists(other => other.Fate == WriteFate.Unknown))
        {
            return null;
        }

        var thrown = writes.Find(other => other.Fate == WriteFate.Thrown);
        if (settings.IsAutomatic(delivery) || acknowledgments.Exists(call => Precedes(call, write.Call)))
        {
            return CreateLoss(delivery, thrown ?? write, Acknowledgment.BeforeWork);
        }

        if (acknowledgments.Exists(call => IsInFinallyOf(call, (thrown ?? write).Call)))
        {
            return CreateLoss(delivery, thrown ?? write, Acknowledgment.AfterFailure);
        }

        var isAcknowledged =
            acknowledgments.Exists(call => FollowsFailure(call, write))
            || (model.IsCumulative && acknowledgments.Count > 0 && write.End.Handlers.All(clause => GoesOn(clause, work)))
            || (delivery is IEventReferenceOperation && settings.AcknowledgesOnReturn());
        return thrown is null && search.IsComplete && isAcknowledged
            ? CreateLoss(delivery, write, Acknowledgment.AfterFailure)
            : null;
    }

    private static TracedFailure CreateLoss(IOperation delivery, RemoteWrite write, Acknowledgment acknowledgment) =>
        new(LastingOutcome.WorkIsLost, delivery.GetNameLocation(), delivery.GetContainingTypeName(), write.Call, write.End)
        {
            Acknowledgment = acknowledgment,
        };

    /// <summary>Returns the callback of an event, or the loop body or function around a call.</summary>
    private IOperation? FindHandler(IOperation delivery)
    {
        var function = delivery.GetEnclosingFunction();
        if (delivery is IInvocationOperation)
        {
            var loop = delivery.GetAncestors().TakeWhile(outer => outer != function).OfType<ILoopOperation>().FirstOrDefault();
            return loop?.Body ?? function;
        }

        var body = delivery.Parent is IEventAssignmentOperation { Adds: true } subscription
            ? SourceOperations.Get(context).GetDelegateBody(subscription.HandlerValue, cancellationToken)
            : null;
        return body?.Parent as IAnonymousFunctionOperation ?? body;
    }

    /// <summary>Returns the acknowledgments in the handler, or else in the first of its callees that has any.</summary>
    private List<IInvocationOperation> FindAcknowledgments(IOperation handler, AcknowledgmentModel model) =>
        Callees
            .Get(context)
            .Search([handler], Callees.GetCalls, cancellationToken)
            .GetNodes()
            .Select(code => Callees.GetCalls(code).Where(call => IsUseOf(model.Calls, call)).ToList())
            .FirstOrDefault(calls => calls.Count > 0)
        ?? [];

    /// <summary>Returns true if the first call always runs before the second. A handler can run without the rest of its try block.</summary>
    private static bool Precedes(IOperation first, IOperation second) =>
        first.Syntax.Span.End <= second.Syntax.SpanStart
        && IsOnEveryPathThrough(first, second)
        && first.GetAncestors().First(outer => outer.Syntax.Contains(second.Syntax)) is not ITryOperation;

    /// <summary>Returns true if no branch, loop or handler contains a call without also containing the other code.</summary>
    private static bool IsOnEveryPathThrough(IOperation call, IOperation other) =>
        call.GetAncestors()
            .TakeWhile(outer => !outer.Syntax.Contains(other.Syntax))
            .All(outer => outer is not (ICatchClauseOperation or ILoopOperation) && !IsChoice(outer) && !IsChoice(outer.Parent));

    private static bool IsChoice(IOperation? code) => code is IConditionalOperation or ISwitchOperation;

    private static bool IsInFinallyOf(IOperation acknowledgment, IOperation call) =>
        call.GetAncestors()
            .OfType<ITryOperation>()
            .Any(statement => statement.Finally is { } block && IsStatementOf(block, acknowledgment));

    private static bool IsStatementOf(IBlockOperation block, IOperation call) =>
        block.Operations.Any(statement => statement is IExpressionStatementOperation && statement.Syntax.Contains(call.Syntax));

    /// <summary>Returns true if an acknowledgment runs after a write has failed unnoticed.</summary>
    private static bool FollowsFailure(IOperation acknowledgment, RemoteWrite write)
    {
        if (write.End.Handlers.LastOrDefault(clause => clause.Parent!.Syntax.Contains(write.Call.Syntax)) is not { } handler)
        {
            return RunsAfter(write.Call);
        }

        return IsStatementOf(handler.Handler, acknowledgment)
            || (!handler.Handler.Operations.Any(IsJump) && RunsAfter(handler.Parent!));

        bool RunsAfter(IOperation code) =>
            acknowledgment.Syntax.SpanStart >= code.Syntax.Span.End && IsOnEveryPathThrough(acknowledgment, code);
    }

    private static bool IsJump(IOperation statement) => statement is IReturnOperation or IBranchOperation;

    /// <summary>Returns true if the consumer takes the next message after a handler has run.</summary>
    private static bool GoesOn(ICatchClauseOperation handler, IOperation work) =>
        handler.GetEnclosingFunction() != work.GetEnclosingFunction()
        || work.Parent is not ILoopOperation loop
        || (work.Syntax.Contains(handler.Syntax) && !ServiceLoops.FindExits(handler, loop).Any());
}
