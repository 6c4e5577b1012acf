using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Code;
using SpofAnalyzers.Failures;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Makes a service loop survive a failed iteration. The loop keeps its pace, and a shutdown still ends it.</summary>
internal sealed class LoopHandlerWriter(ILoopOperation loop, LoggerSource logger, FixContext context)
{
    /// <summary>The wait after a failure in a loop that would otherwise repeat it at once.</summary>
    private const int DelaySeconds = 5;

    private readonly string? _token = FindShutdownToken(loop);

    /// <summary>Returns the changes; none if a handler in the loop ends it after any failure.</summary>
    /// <param name="call">The call in the loop that fails.</param>
    public List<SourceChange> CreateChanges(IOperation call)
    {
        var body = loop.Body.Syntax;
        var statements = body is BlockSyntax block ? block.Statements.ToList<SyntaxNode>() : [body];
        var work = statements.SkipWhile(IsOuterDelay).Reverse().SkipWhile(IsOuterDelay).Reverse().ToList();
        var handler = logger.CreateHandler(loop.Syntax, _token, context);
        if (work.Count == statements.Count && !ServiceLoops.WaitsInHead(loop))
        {
            handler = handler with { Statements = [.. handler.Statements, CreateDelay()] };
        }

        var handlers = loop.Body.GetOperationsInSameFunction().OfType<ICatchClauseOperation>().ToList();
        if (handlers.Exists(EndsLoopAfterFailure))
        {
            return [];
        }

        List<SourceChange> changes = [.. handlers.Select(LimitToShutdown).OfType<SourceChange>()];
        var catchesAll = handlers.Exists(clause =>
            clause.Parent is ITryOperation statement
            && statement.Body.Syntax.Contains(call.Syntax)
            && IsCatchAll(clause)
            && (clause.Filter is null || ExcludesCancellation(clause))
        );
        if (catchesAll)
        {
            return changes;
        }

        // In any other loop, the new handler also catches what the old ones let pass.
        return work is [TryStatementSyntax { Catches: [.., var last] }]
            ? [.. changes, TryStatementEdits.AddHandler(last, handler)]
            : [TryStatementEdits.Wrap(body, work, handler)];
    }

    /// <summary>Returns the first token that the loop reads and does not create, preferably that of its condition.</summary>
    private static string? FindShutdownToken(ILoopOperation loop) =>
        loop.Descendants()
            .Where(value =>
                value is { IsImplicit: false, Type.Name: nameof(CancellationToken) or nameof(CancellationTokenSource) }
            )
            .Where(value => IsFromOutside(value, loop))
            .OrderBy(value => loop.Body.Syntax.Contains(value.Syntax))
            .Select(value => value.Type!.Name == nameof(CancellationToken) ? $"{value.Syntax}" : $"{value.Syntax}.Token")
            .FirstOrDefault();

    private static bool IsFromOutside(IOperation value, ILoopOperation loop) =>
        value switch
        {
            ILocalReferenceOperation local => IsDeclaredOutside(local.Local, loop),
            IParameterReferenceOperation parameter => IsDeclaredOutside(parameter.Parameter, loop),
            IMemberReferenceOperation { Instance: { } owner } => owner is IInstanceReferenceOperation
                || IsFromOutside(owner, loop),
            _ => false,
        };

    private static bool IsDeclaredOutside(ISymbol variable, ILoopOperation loop) =>
        !variable.Locations.Any(place =>
            place.SourceTree == loop.Syntax.SyntaxTree && loop.Syntax.Span.Contains(place.SourceSpan)
        );

    /// <summary>Returns true for a statement that only waits, and needs no variable of the iteration.</summary>
    private bool IsOuterDelay(SyntaxNode statement) =>
        context.GetOperation(statement) is IExpressionStatementOperation delay
        && delay.HasDelay()
        && delay.Descendants().OfType<ILocalReferenceOperation>().All(read => IsDeclaredOutside(read.Local, loop));

    private string CreateDelay()
    {
        var duration = $"{context.FormatType("System.TimeSpan", loop.Syntax)}.FromSeconds({DelaySeconds})";
        return loop.GetEnclosingSymbol() is IMethodSymbol { IsAsync: true }
            ? $"await {context.FormatType("System.Threading.Tasks.Task", loop.Syntax)}.Delay({duration}{(_token is null ? "" : $", {_token}")});"
            : $"{context.FormatType("System.Threading.Thread", loop.Syntax)}.Sleep({duration});";
    }

    private bool EndsLoopAfterFailure(ICatchClauseOperation handler) =>
        !(IsForCancellation(handler) && _token is not null)
        && (
            ServiceLoops.FindExits(handler, loop).Any()
            || FunctionKinds.AlwaysExits(handler)
            || (IsCatchAll(handler) && handler.Handler.Operations.Any(statement => statement is IThrowOperation))
        );

    /// <summary>Keeps a handler from taking the timeout of a call for a shutdown.</summary>
    private Replacement? LimitToShutdown(ICatchClauseOperation handler) =>
        (handler.Syntax, _token) switch
        {
            (_, null) => null,
            (CatchClauseSyntax { Filter: null, Declaration: { } caught }, _) when IsForCancellation(handler) => TextEdits.Append(
                caught,
                $" when ({_token}.IsCancellationRequested)"
            ),
            (CatchClauseSyntax { Filter: { } filter }, _) when IsCatchAll(handler) && ExcludesCancellation(handler) =>
                TextEdits.Replace(filter.FilterExpression, $"!{_token}.IsCancellationRequested"),
            _ => null,
        };

    private static bool IsCatchAll(ICatchClauseOperation handler) =>
        handler.ExceptionType.Name is nameof(Object) or nameof(Exception);

    private static bool IsForCancellation(ICatchClauseOperation handler) => IsCancellation(handler.ExceptionType);

    private static bool ExcludesCancellation(ICatchClauseOperation handler) =>
        handler.Filter is IIsPatternOperation { Pattern: INegatedPatternOperation { Pattern: ITypePatternOperation excluded } }
        && IsCancellation(excluded.MatchedType);

    private static bool IsCancellation(ITypeSymbol type) =>
        type.Name is nameof(OperationCanceledException) or nameof(TaskCanceledException);
}
