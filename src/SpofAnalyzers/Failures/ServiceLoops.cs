namespace SpofAnalyzers.Failures;

/// <summary>
/// Recognizes service loops: those that are meant to run for as long as the process does. A loop over pages, rows or attempts is
/// not one.
/// </summary>
internal sealed class ServiceLoops(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>Returns true for a service loop that no other one of its function contains.</summary>
    public bool IsOutermost(IOperation operation) =>
        IsServiceLoop(operation)
        && !operation
            .GetAncestors()
            .TakeWhile(outer => outer is not (IAnonymousFunctionOperation or ILocalFunctionOperation))
            .Any(IsServiceLoop);

    /// <summary>Returns true if a method has a service loop, also in one of its lambdas.</summary>
    public bool IsIn(IMethodSymbol method) =>
        Callees.Get(context).FindBody(method, cancellationToken).Descendants().Any(IsServiceLoop);

    /// <summary>Returns false if syntax alone shows that a statement is no service loop.</summary>
    public static bool MayBeServiceLoop(SyntaxNode node) =>
        node switch
        {
            WhileStatementSyntax loop => MayBeOpenEnded(loop.Condition),
            DoStatementSyntax loop => MayBeOpenEnded(loop.Condition),
            ForStatementSyntax loop => loop.Condition is null || MayBeOpenEnded(loop.Condition),
            CommonForEachStatementSyntax loop => loop.AwaitKeyword != default
                || (
                    loop.Expression is InvocationExpressionSyntax call
                    && SyntaxNameIndex.GetSimpleName(call) == "GetConsumingEnumerable"
                ),
            _ => false,
        };

    /// <summary>Returns the <c>break</c> and <c>return</c> statements in some code that leave a loop.</summary>
    public static IEnumerable<IOperation> FindExits(IOperation code, ILoopOperation loop) =>
        code.GetOperationsInSameFunction()
            .Where(operation =>
                operation.Kind is OperationKind.Return or OperationKind.YieldBreak
                || (operation is IBranchOperation branch && SymbolEqualityComparer.Default.Equals(branch.Target, loop.ExitLabel))
            );

    /// <summary>Returns true if the condition or sequence of a loop waits for a timer or for work.</summary>
    public static bool WaitsInHead(ILoopOperation loop) => GetHead(loop) is { } head && WaitsForWork(head);

    private static IOperation? GetHead(ILoopOperation loop) =>
        loop switch
        {
            IWhileLoopOperation conditional => conditional.Condition,
            IForLoopOperation counted => counted.Condition,
            _ => (loop as IForEachLoopOperation)?.Collection,
        };

    private static bool MayBeOpenEnded(ExpressionSyntax condition) =>
        !condition.DescendantNodesAndSelf(node => node is BinaryExpressionSyntax).Any(IsComparisonOfOrder);

    private static bool IsComparisonOfOrder(SyntaxNode node) =>
        node.Kind()
            is SyntaxKind.LessThanExpression
                or SyntaxKind.LessThanOrEqualExpression
                or SyntaxKind.GreaterThanExpression
                or SyntaxKind.GreaterThanOrEqualExpression;

    private bool IsServiceLoop(IOperation operation)
    {
        if (operation is not ILoopOperation loop || !MayBeServiceLoop(loop.Syntax))
        {
            return false;
        }

        var head = GetHead(loop);
        var waits = head is not null && (WaitsForWork(head) || (loop is IForEachLoopOperation && IsEndlessSequence(head)));
        return (waits || loop.IsInfiniteLoop() || (head is not null && loop is not IForEachLoopOperation && IsShutdownTest(head)))
            && !EndsWhenDone(loop, waits);
    }

    /// <summary>
    /// Returns true for a loop that leaves after a success, or when no work is left. In a loop that waits for its next round,
    /// an exit in a branch is taken for a shutdown.
    /// </summary>
    private static bool EndsWhenDone(ILoopOperation loop, bool waitsForWork)
    {
        var waits = waitsForWork || (!loop.IsInfiniteLoop() && loop.HasDelay());
        return FindExits(loop.Body, loop)
            .Any(exit => ReturnsResult(exit) || !exit.GetAncestors().TakeWhile(outer => outer != loop).Any(IsExceptional));

        static bool ReturnsResult(IOperation exit) =>
            exit is IReturnOperation { ReturnedValue: { ConstantValue.HasValue: false, Type.Name: not nameof(Task) } };

        bool IsExceptional(IOperation outer) =>
            outer switch
            {
                IConditionalOperation { Condition: var test } => waits || IsShutdownTest(test) || WaitsForWork(test),
                ISwitchOperation => waits,
                _ => outer is ICatchClauseOperation,
            };
    }

    /// <summary>Returns true for a condition that consists of cancellation tests and flags of the object.</summary>
    private static bool IsShutdownTest(IOperation condition) =>
        condition.UnwrapConversions() switch
        {
            IUnaryOperation negation => IsShutdownTest(negation.Operand),
            IBinaryOperation { RightOperand.ConstantValue.HasValue: true } test => IsShutdownTest(test.LeftOperand),
            IBinaryOperation both => IsShutdownTest(both.LeftOperand) && IsShutdownTest(both.RightOperand),
            IIsPatternOperation test => IsShutdownTest(test.Value),
            IPropertyReferenceOperation { Property.Name: nameof(CancellationToken.IsCancellationRequested) } => true,
            IMemberReferenceOperation
            {
                Type.SpecialType: SpecialType.System_Boolean,
                Instance: null or IInstanceReferenceOperation
            } => true,
            _ => false,
        };

    /// <summary>Returns true if the code waits for a timer, a channel, a blocking queue or a gRPC stream.</summary>
    private static bool WaitsForWork(IOperation code) =>
        Callees
            .GetCalls(code)
            .Any(call =>
                call.TargetMethod
                    is { ContainingType.Name: "PeriodicTimer" or "IAsyncStreamReader" or "AsyncStreamReaderExtensions" }
                        or { ContainingType.Name: "ChannelReader", Name: "ReadAllAsync" or "WaitToReadAsync" }
                        or { Name: "GetConsumingEnumerable" }
            );

    /// <summary>Returns true for a method in source that passes on the items of a channel.</summary>
    private bool IsEndlessSequence(IOperation collection) =>
        Callees
            .GetCalls(collection)
            .Select(call => Callees.Get(context).FindBody(call.TargetMethod, cancellationToken))
            .Any(body => body is not null && WaitsForWork(body));
}
