namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Resolves calls whose receiver is unknown, once all entry points have been evaluated. An unknown delegate can be any function
/// that was stored under the same name, and a dynamic call can reach any method with its name.
/// </summary>
internal sealed class StoredDelegates(CallGraph graph)
{
    private readonly Dictionary<string, HashSet<Function>> _functions = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (CallScope Scope, HashSet<Function> Invoked)> _invocations = new(StringComparer.Ordinal);
    private readonly Dictionary<Function, CallNode> _nodesByInvokedFunction = [];
    private ILookup<string, ClosedMethod>? _methods;

    /// <summary>Returns the key under which delegates in the collections of the current class are recorded.</summary>
    public static string GetCollectionStorageKey(CallScope scope) => scope.Node.Context?.Body.Method?.ContainingType.Name + "[]";

    /// <summary>Returns the key for the delegates of a type that are written to a channel or added to a full collection.</summary>
    public static string GetTypeStorageKey(ClosedType? delegateType) => $"type:{delegateType?.Id}";

    /// <summary>Records the functions among the alternatives of a stored value.</summary>
    public void Add(string name, Value value)
    {
        // The object that holds a collection of delegates can be widened to its type, which loses the elements.
        if (
            value is Instance { Elements: { } elements, Type.Arguments: [.., { Symbol.TypeKind: TypeKind.Delegate } elementType] }
        )
        {
            elements.ForEach(element => Add(GetTypeStorageKey(elementType), element.Value));
        }

        if (!EvaluatedCall.IsFunction(value))
        {
            return;
        }

        foreach (var function in value.GetAlternatives().Select(option => option.Value).OfType<Function>())
        {
            _functions.GetOrAddNew(name).Add(function);
        }
    }

    /// <summary>Adds edges to the functions that an unknown delegate can be, including those that are stored later.</summary>
    public void AddUnresolvedInvocation(EvaluatedCall call, CallScope scope)
    {
        var target = call.Syntax.Parent is ConditionalAccessExpressionSyntax access
            ? access.Expression
            : (call.Syntax as InvocationExpressionSyntax)?.Expression;
        if (target is MemberAccessExpressionSyntax { Name.Identifier.ValueText: nameof(Action.Invoke), Expression: var inner })
        {
            target = inner;
        }

        string[] names =
        [
            target?.GetLastToken().ValueText ?? "",
            GetCollectionStorageKey(scope),
            GetTypeStorageKey(call.ReceiverType),
        ];
        foreach (var name in names)
        {
            AddUnresolvedInvocation(name, scope);
        }
    }

    /// <summary>Adds an edge to the handlers of an event that code copies or passes on, because it can then call them under any name.</summary>
    public void AddEventRead(EvaluatedCall read, CallScope scope)
    {
        var isCalledOrTested = read.Syntax.Parent switch
        {
            MemberAccessExpressionSyntax access => access.Name.Identifier.ValueText == nameof(Action.Invoke),
            ConditionalAccessExpressionSyntax access => access.WhenNotNull.GetFirstToken().GetNextToken().ValueText
                == nameof(Action.Invoke),
            IsPatternExpressionSyntax test => !test.Pattern.DescendantNodes().OfType<VariableDesignationSyntax>().Any(),
            BinaryExpressionSyntax comparison => comparison.OperatorToken.ValueText is "==" or "!=",
            var parent => parent is InvocationExpressionSyntax,
        };
        if (!isCalledOrTested)
        {
            AddUnresolvedInvocation(read.Name, scope);
        }
    }

    /// <summary>Adds an edge to the functions that are stored under a name.</summary>
    public void AddUnresolvedInvocation(string name, CallScope scope)
    {
        var node = _invocations.GetOrAdd(name, _ => (graph.CreateScope(scope.Location), [])).Scope.Node;
        scope
            .WithCallbackMode()
            .WithMaxStrength(CallDependencyStrength.Unknown, "the target of the delegate could not be determined")
            .AddEdge(node);
    }

    /// <summary>Adds an edge to a function that is invoked with unknown arguments. All callers share one evaluation.</summary>
    public void AddInvocation(Function function, CallScope scope)
    {
        if (!_nodesByInvokedFunction.TryGetValue(function, out var node))
        {
            var inner = graph.CreateScope(scope.Location);
            _nodesByInvokedFunction.Add(function, node = inner.Node);
            graph.Defer(() => inner.Invoke(ContextWidening.ReduceCapturesToTypes(function, inner)));
        }

        scope.AddEdge(node);
    }

    /// <summary>Calls every public source method that has the name of a call and accepts its arguments.</summary>
    /// <param name="call">The call.</param>
    /// <param name="matchesArguments">False if the arguments are unknown, as with reflection.</param>
    /// <param name="scope">The caller, limited to <see cref="CallDependencyStrength.Unknown"/>.</param>
    public void CallAllMethodsWithName(EvaluatedCall call, bool matchesArguments, CallScope scope)
    {
        _methods ??= graph
            .Types.SourceTypes.SelectMany(
                type => type.Symbol.GetMembers().OfType<IMethodSymbol>(),
                (type, method) => new ClosedMethod(method, type)
            )
            .Where(candidate => candidate.Method is { MethodKind: MethodKind.Ordinary, IsAbstract: false })
            .ToLookup(candidate => candidate.Method.Name, StringComparer.Ordinal);

        // In startup code, each path condition would evaluate all methods and their callees again.
        if (scope.IsStartup && _methods[call.Name].Count() > InterpreterLimits.MaxConditionalCandidates)
        {
            scope = scope with { StartupCondition = Condition.True, Condition = Condition.True };
        }

        foreach (var candidate in _methods[call.Name])
        {
            var isCallable =
                candidate.Method is { IsStatic: false, DeclaredAccessibility: Accessibility.Public or Accessibility.Internal };
            if (!matchesArguments || (isCallable && Overloads.FindApplicable([candidate.Method], call, graph.Types).Any()))
            {
                scope.WithCallbackMode().CallMethod(candidate.Owner.GetPlaceholder(isExact: false), candidate);
            }
        }
    }

    /// <summary>Evaluates the stored functions for the unresolved invocations, until no new ones appear.</summary>
    public void ResolvePendingInvocations()
    {
        var isChanged = true;
        while (isChanged)
        {
            isChanged = false;
            foreach (var name in _invocations.Keys.Where(_functions.ContainsKey).ToList())
            {
                var (scope, invoked) = _invocations[name];
                foreach (var function in _functions[name].ToList().Where(invoked.Add))
                {
                    isChanged = true;
                    scope.Invoke(function);
                }
            }

            graph.RunDeferred();
        }
    }
}
