namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Models the effect of library calls. <c>Evaluate</c> returns the result, or null if the model does not apply.
/// </summary>
internal interface IIntrinsic
{
    Value? Evaluate(EvaluatedCall call, CallScope scope);
}

/// <summary>
/// The context-sensitive call graph of one program. It grows on demand: a body is interpreted once for each calling context in
/// which it is reached. It is not safe for concurrent use.
/// </summary>
internal sealed class CallGraph
{
    private const int StepsPerNode = 10;

    private readonly Dictionary<MethodBody, BodyUsage> _usages = [];
    private readonly Queue<Action> _deferred = [];
    private readonly long _maxSteps;
    private BodyUsage? _current;
    private long _steps;
    private int _nodeCount;
    private int _depth;

    /// <summary>Creates an empty call graph.</summary>
    /// <param name="program">The source code.</param>
    /// <param name="createFramework">Creates the model of the code that is not in source.</param>
    /// <param name="maxSteps">
    /// The limit on evaluated operations. After that, each further body counts as an unresolved call.
    /// </param>
    public CallGraph(
        SourceProgram program,
        Func<CallGraph, FrameworkModel> createFramework,
        long maxSteps = InterpreterLimits.DefaultMaxSteps
    )
    {
        _maxSteps = maxSteps;
        Program = program;
        Types = new(program);
        Members = new(Types);
        Heap = new(this);
        Dispatcher = new(this);
        Framework = createFramework(this);
        Intrinsics = Framework.CreateIntrinsics();
    }

    public SourceProgram Program { get; }

    public TypeTable Types { get; }

    public MemberLookup Members { get; }

    public AbstractHeap Heap { get; }

    public FrameworkModel Framework { get; }

    public CallDispatcher Dispatcher { get; }

    /// <summary>The models of library calls, in the order in which they are tried.</summary>
    public List<IIntrinsic> Intrinsics { get; }

    /// <summary>
    /// The library calls of startup code, and the calls elsewhere whose names are in <see cref="CallLog.ObservedNames"/>.
    /// </summary>
    public CallLog Log { get; } = new();

    /// <summary>The condition under which startup code starts the host. It is false until such a call is found.</summary>
    public Condition HostCondition { get; set; } = Condition.False;

    /// <summary>True if the program has a <c>Main</c> method, and it reaches no call that starts a host.</summary>
    public bool IsHostStartMissing { get; set; }

    /// <summary>The first call that passes the service collection or host builder to a missing package; null if there is none.</summary>
    public EvaluatedCall? UnresolvedSetupCall { get; set; }

    /// <summary>The first call that adds the middleware of a missing package; null if there is none.</summary>
    public EvaluatedCall? UnresolvedMiddlewareCall { get; set; }

    /// <summary>True while a singleton service or a static member is initialized.</summary>
    public bool IsCreatingSingleton { get; private set; }

    /// <summary>The condition of the registration whose service is being created; true at other times.</summary>
    public Condition ServiceCondition { get; private set; } = Condition.True;

    /// <summary>True if the limit on steps left a body unevaluated.</summary>
    public bool IsStepLimitExceeded { get; private set; }

    /// <summary>The source types whose code has been evaluated, or that have been instantiated.</summary>
    public HashSet<ClosedType> ReachedTypes { get; } = [];

    /// <summary>The case-sensitive comparisons of settings with texts. Conditions themselves ignore case.</summary>
    public HashSet<(string Key, string Text)> OrdinalComparisons { get; } = [];

    /// <summary>The bodies that have been evaluated in some context.</summary>
    public IEnumerable<MethodBody> ReachedBodies => _usages.Keys.Where(HasReached);

    /// <summary>The cached results of <see cref="OutageExceptions.CanCatchOutage"/>, by exception type.</summary>
    public Dictionary<ClosedType, bool> OutageHandlerTypes { get; } = [];

    /// <summary>The number of calling contexts that have been evaluated.</summary>
    public int ContextCount => _usages.Values.Sum(usage => usage.Nodes.Count);

    /// <summary>The number of steps that have been charged to the budget.</summary>
    public long StepCount => _steps;

    /// <summary>The number of failure passes that have run.</summary>
    public int FailurePassCount { get; set; }

    /// <summary>The number of bodies that are being evaluated.</summary>
    public int Depth => _depth;

    /// <summary>Receives the position of each call before it is evaluated.</summary>
    public Action<FlowPoint>? OnBeforeCall { get; set; }

    /// <summary>Returns true if a body has been evaluated in some context.</summary>
    public bool HasReached(MethodBody body) => _usages.TryGetValue(body, out var usage) && usage.Nodes.Count > 0;

    public BodyUsage GetUsage(MethodBody body) => _usages.GetOrAdd(body, static key => new(key));

    /// <summary>
    /// Creates a node that has no method body, for calls that a framework makes (such as calling a route handler). Returns the
    /// scope from which those calls are made.
    /// </summary>
    public CallScope CreateScope(SyntaxNode location) => new(this, new CallNode(++_nodeCount, context: null), location);

    /// <summary>Adds an edge to a body, and evaluates the body unless that was done for an equal context.</summary>
    public CallNode EnterBody(CallingContext context, CallScope scope)
    {
        var usage = GetUsage(context.Body);
        var caller = scope.Node.Context;
        var startupCondition = scope.IsStartup ? scope.FullCondition : null;
        var isFilter = scope.IsFilter || (caller is { IsFilter: true, This: Instance self } && self.Equals(context.This));
        context = context with
        {
            StartupCondition = startupCondition,
            IsFilter = isFilter,
            This = isFilter ? context.This : ContextWidening.RemoveUnusedReceiver(context.Body, context.This),
            Arguments = ContextWidening.RemoveUnusedArguments(context),
        };
        if (!usage.Nodes.TryGetValue(context, out var node))
        {
            context = ContextWidening.Widen(context, usage, scope);
            if (!usage.Nodes.TryGetValue(context, out node))
            {
                usage.Nodes.Add(context, node = new(++_nodeCount, context));
                EvaluateOrDefer(node, usage);
            }
        }

        // An evaluated callee without edges makes no remote call. Most callees are like that, so omitting the edge saves memory.
        if (node.Edges.Count > 0 || !node.IsEvaluated)
        {
            scope.AddEdge(node);
        }

        return node;
    }

    /// <summary>Runs a function and specifies whether the objects that it creates count as singletons.</summary>
    public Value RunWithObjectLifetime(bool areSingletons, Func<Value> create, Condition? condition = null)
    {
        var outer = (IsCreatingSingleton, ServiceCondition);
        (IsCreatingSingleton, ServiceCondition) = (areSingletons, condition ?? Condition.True);
        var result = create();
        (IsCreatingSingleton, ServiceCondition) = outer;
        return result;
    }

    /// <summary>Postpones work until <see cref="RunDeferred"/> is called.</summary>
    public void Defer(Action work) => _deferred.Enqueue(work);

    public void RunDeferred()
    {
        while (_deferred.Count > 0)
        {
            _deferred.Dequeue()();
        }
    }

    /// <summary>Charges steps to the budget. Returns false if it is exhausted.</summary>
    public bool TrySpendSteps(int steps)
    {
        ChargeCurrentBody(steps);
        _steps += steps;
        IsStepLimitExceeded |= _steps > _maxSteps;
        return !IsStepLimitExceeded;
    }

    /// <summary>Charges steps to the body that is being evaluated, but not to the budget of the program.</summary>
    public void ChargeCurrentBody(int steps) => _current?.Steps += steps;

    private void EvaluateOrDefer(CallNode node, BodyUsage usage)
    {
        var context = node.Context!;
        var scope = new CallScope(this, node, context.Body.Syntax);
        if (
            usage.Activations.Count >= InterpreterLimits.MaxRecursionDepth
            && context.Types?.GetLargestSize() > InterpreterLimits.MaxRecursiveTypeSize
        )
        {
            scope.AddUnresolvedCall("a generic method calls itself with ever larger type arguments");
        }
        else if (usage.Steps > InterpreterLimits.MaxMethodSteps)
        {
            scope.AddUnresolvedCall("the method exceeds the analysis limit");
        }
        else if (_depth >= InterpreterLimits.MaxCallDepth)
        {
            Defer(() => Evaluate(scope, usage));
        }
        else
        {
            Evaluate(scope, usage);
        }
    }

    private void Evaluate(CallScope scope, BodyUsage usage)
    {
        Program.CancellationToken.ThrowIfCancellationRequested();
        var body = scope.Node.Context!.Body;
        if (Types.Close(body.Method?.ContainingType.OriginalDefinition, bindings: null) is { } type)
        {
            ReachedTypes.Add(type.Definition);
        }

        if (body.HasSyntaxErrors)
        {
            scope.AddUnresolvedCall("the code has a syntax error");
        }

        var caller = _current;
        _current = usage;
        usage.Activations.Push(scope.Node.Context);
        _depth++;
        if (!TrySpendSteps(StepsPerNode) || !new BodyInterpreter(this, scope.Node).TryEvaluate())
        {
            scope.AddUnresolvedCall("the program's call graph exceeds the analysis limit");
        }

        _depth--;
        usage.Activations.Pop();
        _current = caller;
        scope.Node.Complete();
    }
}
