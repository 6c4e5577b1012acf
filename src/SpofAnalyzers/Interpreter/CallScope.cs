namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Represents the place from which calls are made. It supplies the path condition (the condition under which the code runs) and
/// receives the call-graph edges.
/// </summary>
/// <param name="Graph">The call graph.</param>
/// <param name="Node">The caller.</param>
/// <param name="Location">The source location of the edges.</param>
internal sealed record CallScope(CallGraph Graph, CallNode Node, SyntaxNode Location)
{
    /// <summary>
    /// The <see cref="Iteration"/> of code that runs after a failure. Its objects differ from those of the normal pass.
    /// </summary>
    public const int AfterFailureIteration = -1;

    /// <summary>The list that receives edges; null to evaluate code without attributing its calls to the caller.</summary>
    public List<CallEdge>? Edges { get; init; } = Node.Edges;

    /// <summary>The path condition within the caller.</summary>
    public Condition Condition { get; init; } = Condition.True;

    /// <inheritdoc cref="CallingContext.StartupCondition"/>
    public Condition? StartupCondition { get; init; } = Node.Context?.StartupCondition;

    /// <summary>True if callees run as middleware or filters.</summary>
    public bool IsFilter { get; init; }

    /// <summary>True if the code runs on only some paths through the caller.</summary>
    public bool IsConditional { get; init; }

    /// <summary>Identifies the iteration of an unrolled loop; 0 elsewhere.</summary>
    public int Iteration { get; init; }

    /// <inheritdoc cref="CallEdge.Point"/>
    public FlowPoint? Point { get; init; }

    public CallMode Mode { get; init; }

    /// <summary>The maximum strength of a dependency that is called from this scope.</summary>
    public CallDependencyStrength MaxStrength { get; init; } = CallDependencyStrength.Hard;

    public CallReason? StrengthLimitReason { get; init; }

    public bool IsStartup => StartupCondition is not null;

    /// <summary>The path condition, including that of the callers in startup code.</summary>
    public Condition FullCondition => StartupCondition?.And(Condition) ?? Condition;

    public TypeTable Types => Graph.Types;

    public CallScope WithCondition(Condition condition) =>
        condition.IsTrue ? this : this with { Condition = Condition.And(condition) };

    public CallScope WithMaxStrength(CallDependencyStrength limit, CallReason reason) =>
        limit < MaxStrength ? this with { MaxStrength = limit, StrengthLimitReason = reason } : this;

    /// <summary>Returns the scope for code that a library runs on behalf of the caller.</summary>
    public CallScope WithCallbackMode() => Mode == CallMode.Direct ? this with { Mode = CallMode.Callback } : this;

    /// <summary>Evaluates a function for each alternative of a value, under the condition of that alternative.</summary>
    public Value EvaluateForEachAlternative(Value value, Func<Value, CallScope, Value> evaluate)
    {
        if (value is not Union union)
        {
            return evaluate(value, this);
        }

        // A null alternative is skipped: either the code checks for null first, or it fails for a reason other than an outage.
        var results = new List<GuardedValue>(union.Alternatives.Count);
        foreach (var option in union.Alternatives)
        {
            if (option.Value != Value.Null && WithCondition(option.Condition) is { Condition.IsFalse: false } scope)
            {
                results.Add(option with { Value = evaluate(option.Value, scope) });
            }
        }

        return Union.Create(results);
    }

    /// <summary>Invokes a delegate.</summary>
    public Value Invoke(Value function, params Value[] arguments) => Graph.Dispatcher.Invoke(function, arguments, this);

    /// <summary>
    /// Calls the object's source methods that have the name. <paramref name="getArgument"/> supplies the arguments.
    /// </summary>
    public Value CallByName(Value receiver, string name, Func<IParameterSymbol, ClosedType?, Value>? getArgument = null) =>
        EvaluateForEachAlternative(receiver, (option, scope) =>
        {
            var methods = option is Instance { Type: { } type } ? MemberLookup.FindByName(type, name) : [];
            var results = methods.Select(method => new GuardedValue(
                scope.CallMethod(option, method, getArgument),
                Condition.True
            ));
            return Union.Create([.. results]);
        });

    /// <summary>
    /// Calls a method without virtual dispatch. Its parameters are supplied by a function, or they are unknown.
    /// </summary>
    public Value CallMethod(Value receiver, ClosedMethod method, Func<IParameterSymbol, ClosedType?, Value>? getArgument = null)
    {
        if (Graph.Program.GetBody(method.Method) is not { } body)
        {
            return Value.Unknown;
        }

        var arguments = method.Method.Parameters.Select(parameter =>
            getArgument?.Invoke(parameter, Types.Close(parameter.Type, method.Owner.Bindings)) ?? Value.Unknown
        );
        var context = new CallingContext(body, receiver, method.Owner.Bindings, new ValueList<Value>(arguments));
        return Graph.EnterBody(context, this).Result;
    }

    /// <summary>Returns the object that a call creates. Evaluating the call again yields the same object.</summary>
    public Instance Allocate(EvaluatedCall call, ClosedType? type, bool isExact) =>
        Node.Allocations.GetOrAdd(new(call.Syntax, type, call.Name, Iteration), _ => new(type)
            {
                IsExact = isExact,
                IsSingleton = Graph.IsCreatingSingleton,
                IsFailureResult = Iteration == AfterFailureIteration,
                Creator = Node,
                CreationCondition = IsStartup ? FullCondition : Graph.ServiceCondition,
            });

    public void AddEdge(CallNode callee) => Add(CreateEdge(callee));

    public void AddRemoteCall(RemoteCall call) => Add(CreateEdge() with { RemoteCall = call });

    /// <summary>Records that a call could not be followed, so that its dependencies are unknown.</summary>
    public void AddUnresolvedCall(CallReason reason) => Add(CreateEdge() with { Reason = reason });

    /// <summary>Records a call into a package that may contact a server of its own.</summary>
    public void AddPackageCall(CallReason reason, UnresolvedTarget target = UnresolvedTarget.Package) =>
        Add(CreateEdge() with { Reason = reason, Target = target });

    private CallEdge CreateEdge(CallNode? callee = null) =>
        new(Location, Condition)
        {
            Callee = callee,
            Point = Point,
            Mode = Mode,
            MaxStrength = MaxStrength,
            Reason = StrengthLimitReason,
        };

    private void Add(CallEdge edge)
    {
        if (!Condition.IsFalse)
        {
            Edges?.Add(edge);
        }
    }
}
