namespace SpofAnalyzers.Connections;

/// <summary>
/// Finds the code that may run inside EF Core execution strategies. Methods are matched transitively by name, so the result is an
/// over-approximation that is suitable only for suppressing findings. A method that passes its delegate parameter to a strategy
/// is treated as a strategy too.
/// </summary>
internal sealed class ExecutionStrategyScopes
{
    private static readonly string[] ExecuteMethodNames =
    [
        "Execute",
        "ExecuteAsync",
        "ExecuteInTransaction",
        "ExecuteInTransactionAsync",
    ];

    private readonly HashSet<string> _reachedMethodNames = new(StringComparer.Ordinal);

    /// <summary>The names of the methods that run their delegate parameter inside a strategy.</summary>
    private readonly HashSet<string> _wrapperMethodNames = new(StringComparer.Ordinal);

    /// <summary>True if a strategy runs a delegate that cannot be traced, so any code may run inside it.</summary>
    private bool _canRunUnknownCode;

    private ExecutionStrategyScopes(FactContext context, CancellationToken cancellationToken)
    {
        var strategyCalls = new FlowSearch<IInvocationOperation>(
            FindCalls(ExecuteMethodNames, context, cancellationToken).Where(IsExecutionStrategyCall),
            call => FindWrapperCalls(call, context, cancellationToken)
        );
        var mentionedNames = strategyCalls
            .GetNodes()
            .SelectMany(call =>
                ((InvocationExpressionSyntax)call.Syntax).ArgumentList.DescendantNodes().OfType<SimpleNameSyntax>()
            )
            .Select(n => n.Identifier.ValueText)
            .ToList();
        _canRunUnknownCode |= strategyCalls.IsCutShort;
        if (!_canRunUnknownCode && mentionedNames.Count > 0)
        {
            var reached = Callees.Get(context).SearchCalledMethodNames(mentionedNames, cancellationToken);
            _reachedMethodNames.UnionWith(reached.GetNodes());
            _canRunUnknownCode = reached.IsCutShort;
        }
    }

    public static ExecutionStrategyScopes GetOrCreate(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new ExecutionStrategyScopes(c, cancellationToken));

    /// <summary>Returns true if the operation is in a strategy's lambda, or in a method that such a lambda may call.</summary>
    public bool MayContain(IOperation operation)
    {
        if (_canRunUnknownCode || IsInLambdaPassedToStrategy(operation))
        {
            return true;
        }

        for (var symbol = operation.GetEnclosingSymbol(); symbol is IMethodSymbol method; symbol = symbol.ContainingSymbol)
        {
            if (_reachedMethodNames.Contains(method.Name))
            {
                return true;
            }
        }

        return false;
    }

    private bool IsInLambdaPassedToStrategy(IOperation operation)
    {
        var enclosingLambdas = operation.GetAncestors().OfType<IAnonymousFunctionOperation>();
        var receivingCalls = enclosingLambdas.Select(lambda => lambda.GetReceivingCall()).OfType<IInvocationOperation>();
        return receivingCalls.Any(call =>
            _wrapperMethodNames.Contains(call.TargetMethod.Name)
            || (ExecuteMethodNames.Contains(call.TargetMethod.Name) && IsExecutionStrategyCall(call))
        );
    }

    public static bool IsExecutionStrategyCall(IInvocationOperation call) =>
        call.GetReceiver()?.UnwrapConversionsAndAwaits().Type is { } type
        && (type.Name == "IExecutionStrategy" || type.AllInterfaces.Any(i => i.Name == "IExecutionStrategy"));

    private static List<IInvocationOperation> FindCalls(
        IReadOnlyCollection<string> methods,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        [
            .. from tree in context.Trees
            from call in methods.SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls)
            let operation = context.GetSemanticModel(tree).GetOperation(call, cancellationToken) as IInvocationOperation
            where operation is not null
            select operation,
        ];

    /// <summary>
    /// Returns the delegates that an argument runs but does not define: the argument itself, or the delegates its lambda invokes.
    /// </summary>
    private static IEnumerable<IOperation> FindIndirectDelegates(IOperation argument)
    {
        var value = argument.UnwrapConversionsAndAwaits();
        var isIndirectDelegate =
            value.Type?.TypeKind == TypeKind.Delegate
            && value is not IDelegateCreationOperation { Target: IMethodReferenceOperation or IAnonymousFunctionOperation }
            && value.ConstantValue is not { HasValue: true, Value: null };
        if (isIndirectDelegate)
        {
            return [value];
        }

        return argument
            .Descendants()
            .OfType<IInvocationOperation>()
            .Where(c => c.TargetMethod.MethodKind == MethodKind.DelegateInvoke)
            .Select(c => c.Instance!.UnwrapConversionsAndAwaits());
    }

    /// <summary>
    /// Returns the name of the method that has all the delegates as parameters. Returns null if there is no such method, or if a
    /// library may call it.
    /// </summary>
    private static string? FindWrapperMethodName(IEnumerable<IOperation> delegates)
    {
        var owners = delegates
            .Select(d => (d as IParameterReferenceOperation)?.Parameter.ContainingSymbol)
            .Distinct(CrossCompilationSymbolComparer.Instance)
            .ToArray();
        if (owners is not [IMethodSymbol { MethodKind: MethodKind.Ordinary, IsOverride: false } method])
        {
            return null;
        }

        var libraryInterfaces = method.ContainingType.AllInterfaces.Where(i => i.DeclaringSyntaxReferences.IsEmpty);
        var mayBeCalledByLibrary = libraryInterfaces.Any(i => !i.GetMembers(method.Name).IsEmpty);
        return mayBeCalledByLibrary ? null : method.Name;
    }

    /// <summary>
    /// If a strategy call only forwards a delegate parameter of its enclosing method, records that method as a wrapper and
    /// returns the calls to it.
    /// </summary>
    private List<IInvocationOperation> FindWrapperCalls(
        IInvocationOperation strategyCall,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var indirectDelegates = strategyCall.Arguments.SelectMany(a => FindIndirectDelegates(a.Value)).ToArray();
        if (FindWrapperMethodName(indirectDelegates) is not { } wrapper)
        {
            _canRunUnknownCode |= indirectDelegates.Length > 0;
            return [];
        }

        _wrapperMethodNames.Add(wrapper);
        var calls = FindCalls([wrapper], context, cancellationToken)
            .FindAll(c => !c.TargetMethod.DeclaringSyntaxReferences.IsEmpty);
        _canRunUnknownCode |= calls.Count == 0;
        return calls;
    }
}
