using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Determines how one function continues if one of its calls fails, by running a failure pass of the interpreter.
/// Facts and rules use it, because they cannot evaluate the whole program. Only the function itself and the nearest helpers that
/// it calls after the failure are analyzed. The class is thread-safe.
/// </summary>
internal sealed class LocalExceptionFlow
{
    private static readonly FailedCallResult UnhandledResult = new(CallOutcome.Propagates);
    private static readonly FailedCallResult UnknownResult = new(CallOutcome.Unknown);

    private readonly FactContext _context;
    private readonly ConcurrentDictionary<(IOperation Call, string Exceptions), FailedCallResult> _resultsByException = new();
    private readonly ConcurrentDictionary<(IOperation Call, Value Result), CallOutcome> _outcomesByFailureResult = new();

    private LocalExceptionFlow(FactContext context) => _context = context;

    /// <summary>Returns the instance that belongs to the compilation.</summary>
    public static LocalExceptionFlow Get(FactContext context) => context.GetOrCreate(c => new LocalExceptionFlow(c));

    /// <summary>
    /// Returns the try statements with catch clauses that protect an operation in its function, innermost first.
    /// </summary>
    public static IEnumerable<ITryOperation> GetTryStatements(IOperation operation) =>
        operation
            .GetAncestors()
            .TakeWhile(a => !IsFunction(a))
            .OfType<IBlockOperation>()
            .Select(block =>
                block.Parent is ITryOperation { Catches.IsEmpty: false } statement && statement.Body == block ? statement : null
            )
            .OfType<ITryOperation>();

    /// <summary>Returns how the function continues if a call throws, or if the task that it returns fails.</summary>
    /// <param name="call">The call.</param>
    /// <param name="exceptions">
    /// The full names of the possible exceptions. The one that the earliest handler catches is used.
    /// </param>
    /// <param name="cancellationToken">The cancellation token.</param>
    public FailedCallResult AnalyzeException(
        IOperation call,
        IReadOnlyList<string> exceptions,
        CancellationToken cancellationToken
    )
    {
        if (
            !GetTryStatements(call).Any()
            && call.GetParentSkippingConversions()
                is not IInvocationOperation { TargetMethod.Name: nameof(Task.ContinueWith), Arguments.Length: 1 }
        )
        {
            return IsAwaitedLaterInTry(call) ? UnknownResult : UnhandledResult;
        }

        return _resultsByException.GetOrAdd((call, string.Join(" ", exceptions)), _ =>
        {
            var pass = new FailurePass(call, _context, cancellationToken);
            var results = exceptions
                .Select(pass.RunWithException)
                .OrderBy(result => result.Handlers is [var first, ..] ? first.Syntax.SpanStart : int.MaxValue);
            return results.FirstOrDefault() ?? UnknownResult;
        });
    }

    /// <summary>
    /// Returns how the function continues if a call returns the <see cref="FailedCallResult.FallbackResult"/> of a failed callee.
    /// </summary>
    public CallOutcome AnalyzeFailureResult(IOperation call, Value result, CancellationToken cancellationToken) =>
        _outcomesByFailureResult.GetOrAdd((call, result), _ =>
            new FailurePass(call, _context, cancellationToken).Run(result).Outcome
        );

    private static bool IsAwaitedLaterInTry(IOperation call) =>
        call is { Type.Name: nameof(Task), Parent: IVariableInitializerOperation }
        && ForwardFlow.GetLocalCopies(call).Any(task => GetTryStatements(task).Any());

    private static bool IsFunction(IOperation operation) => operation is IAnonymousFunctionOperation or ILocalFunctionOperation;

    /// <summary>Runs the interpreter for one call. It is not shared, so results do not depend on the order of queries.</summary>
    private sealed class FailurePass
    {
        private readonly IOperation _call;
        private readonly CallGraph _graph;
        private readonly CallNode? _node;
        private readonly FlowPoint? _point;

        public FailurePass(IOperation call, FactContext context, CancellationToken cancellationToken)
        {
            _call = call;
            var mayBind = true;
            var program = new SourceProgram([.. context.Sources.AllCompilations], cancellationToken)
            {
                MayBind = member => mayBind && IsWithinDepth(member),
            };

            // The caller names the call that fails, so no client has to be recognized.
            _graph = new(program, graph => new FrameworkModel(graph), FlowLimits.MaxOperations);
            if (FindBody(program) is not { } body)
            {
                return;
            }

            // The normal pass (in which nothing fails) is only needed for the state before the call, so it does not enter
            // callees.
            var owner = _graph.Types.Close(call.GetEnclosingSymbol()?.ContainingType, null);
            var thisValue = owner is null ? Value.Unknown : owner.GetPlaceholder(isExact: true);
            var callingContext = new CallingContext(body, thisValue, null, ValueList<Value>.Empty);
            _node = new(0, callingContext);
            FlowPoint? found = null;
            _graph.OnBeforeCall = point => found = IsAnalyzedCall(point.Operation) ? point : found;
            mayBind = false;
            new BodyInterpreter(_graph, _node).TryEvaluate();
            mayBind = true;
            _graph.OnBeforeCall = null;
            _point = found;
        }

        public FailedCallResult RunWithException(string exception)
        {
            var thrown = new ThrownException(new([_graph.Types.GetByName(exception)]), IsOutage: true);
            return Run(_call.Type?.Name is nameof(Task) or nameof(ValueTask) ? new FaultedResult(thrown) : thrown);
        }

        public FailedCallResult Run(Value effect)
        {
            if (_node is null || _point is null)
            {
                return UnknownResult;
            }

            var scenario = new FailureScenario(_point, effect, _ => null) { IsPersistent = true };
            if (!new BodyInterpreter(_graph, _node, scenario).TryEvaluate() || scenario.UnknownReason is not null)
            {
                return UnknownResult;
            }

            var handlers = FindEnteredHandlers(scenario);
            if (effect is ThrownException or FaultedResult && handlers.Count == 0 && !scenario.HasContinuation)
            {
                return UnhandledResult;
            }

            ErrorExitAttribution.AttributeExits(_node.Context!.Body.Graph, scenario);
            var outcome = ClassifyOutcome(scenario);
            if (outcome == CallOutcome.Rethrows && scenario.HasContinuation && handlers.Count == 0)
            {
                outcome = CallOutcome.Propagates;
            }

            return new(outcome)
            {
                Handlers = handlers,
                ThrownTypes = GetThrownTypes(scenario),
                IsRepeated = scenario.IsRepeated,
                IsEndless = scenario is { IsRepeated: true, Exits.Count: 0 },
                FallbackResult = GetResultThatSignalsFailure(scenario),
            };
        }

        private static List<string>? GetThrownTypes(FailureScenario scenario)
        {
            var thrown = scenario.Exits.Select(exit => exit.Value).OfType<ThrownException>().ToList();
            var names = thrown.SelectMany(exception => exception.Types, (_, type) => type.Symbol.ToDisplayString());
            return thrown.Count == scenario.Exits.Count ? [.. names.Distinct().DefaultIfEmpty("System.Exception")] : null;
        }

        /// <summary>Constructors have no limit, because a base class often stores whether a result is a failure.</summary>
        private bool IsWithinDepth(ISymbol member) =>
            member is IMethodSymbol { MethodKind: MethodKind.Constructor } || (_graph?.Depth ?? 0) < FlowLimits.MaxHelperDepth;

        private CallOutcome ClassifyOutcome(FailureScenario scenario)
        {
            // An endless loop that survives the failure has no exit.
            if (scenario.Exits.Count == 0)
            {
                return CallOutcome.Substitutes;
            }

            // A health check that reports the failure has done its work.
            var returnType = _node!.Context!.Body.Method?.ReturnType as INamedTypeSymbol;
            if (
                returnType?.TypeArguments.FirstOrDefault()?.Name == "HealthCheckResult"
                && !scenario.Exits.Exists(exit => exit.Value is ThrownException { IsCausedByOutage: true })
            )
            {
                return CallOutcome.Substitutes;
            }

            var outcomes = FailureExits.ClassifyExits(_node, scenario).Where(outcome => !outcome.Condition.IsFalse).ToList();
            if (outcomes.TrueForAll(outcome => !ResultIntrinsics.IsError(outcome.Effect)))
            {
                return CallOutcome.Substitutes;
            }

            return outcomes is [{ UnknownReason: null }] ? CallOutcome.Rethrows : CallOutcome.Unknown;
        }

        /// <summary>
        /// Returns the fallback result if it can signal failure. An empty collection becomes an unknown value, because the
        /// contents of collections are not tracked across functions.
        /// </summary>
        private static Value? GetResultThatSignalsFailure(FailureScenario scenario) =>
            scenario.Exits.Select(exit => exit.Value).Where(value => !ResultIntrinsics.IsError(value)).Distinct().ToList() switch
            {
                [Constant { Content: null or false or "" } only] => only,
                [Instance { Elements: [], HasUnknownElements: false }] => Value.Unknown,
                _ => null,
            };

        private List<ICatchClauseOperation> FindEnteredHandlers(FailureScenario scenario)
        {
            var blocks = _node!.Context!.Body.Graph.Blocks;
            return
            [
                .. GetTryStatements(_call)
                    .SelectMany(statement => statement.Catches)
                    .Zip(BodyInterpreter.GetHandlers(_point!.Block), (clause, region) => (Clause: clause, Region: region))
                    .Where(handler => scenario.ReachedBlocks.Contains(blocks[GetCatchRegion(handler.Region).FirstBlockOrdinal]))
                    .Select(handler => handler.Clause),
            ];
        }

        private static ControlFlowRegion GetCatchRegion(ControlFlowRegion handler) =>
            handler.Kind == ControlFlowRegionKind.FilterAndHandler ? handler.NestedRegions[1] : handler;

        private bool IsAnalyzedCall(IOperation operation) =>
            operation.Syntax == _call.Syntax && operation.Kind == _call.Kind && operation.IsImplicit == _call.IsImplicit;

        /// <summary>Returns the innermost method, lambda or local function around the call.</summary>
        private MethodBody? FindBody(SourceProgram program)
        {
            var member = _call.GetEnclosingTypeMember();
            var body = member is null ? null : program.GetBody((member as IFieldSymbol)?.AssociatedSymbol ?? member);
            foreach (var function in _call.GetAncestors().Where(IsFunction).Reverse())
            {
                body = body is null ? null : FindNestedFunction(body, function.Syntax);
            }

            return body;
        }

        private static MethodBody? FindNestedFunction(MethodBody body, SyntaxNode function)
        {
            var localFunction = body.Graph.LocalFunctions.FirstOrDefault(local =>
                local.DeclaringSyntaxReferences[0].Span == function.Span
            );
            if (localFunction is not null)
            {
                return body.GetLocalFunction(localFunction);
            }

            var lambda = body
                .Graph.Blocks.SelectMany(block => block.Operations.Append(block.BranchValue))
                .SelectMany(operation => operation.DescendantsAndSelf())
                .OfType<IFlowAnonymousFunctionOperation>()
                .FirstOrDefault(candidate => candidate.Syntax == function);
            return lambda is null ? null : body.GetLambda(lambda);
        }
    }
}
