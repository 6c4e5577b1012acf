namespace SpofAnalyzers.Connections;

/// <summary>
/// Finds the code that may run inside EF Core execution strategies. Methods are matched transitively by name, so the result is an
/// over-approximation that is suitable only for suppressing findings. A method that passes its delegate parameter to a strategy
/// is treated as a strategy too.
/// </summary>
internal sealed class StrategyBlocks
{
    private static readonly string[] Runs = ["Execute", "ExecuteAsync", "ExecuteInTransaction", "ExecuteInTransactionAsync"];

    private readonly HashSet<string> _names = new(StringComparer.Ordinal);

    /// <summary>The names of the methods that run their delegate parameter inside a strategy.</summary>
    private readonly HashSet<string> _wrappers = new(StringComparer.Ordinal);

    /// <summary>True if a strategy runs a delegate that cannot be traced, so any code may run inside it.</summary>
    private bool _isOpen;

    private StrategyBlocks(FactContext context, CancellationToken cancellationToken)
    {
        var runs = new FlowSearch<IInvocationOperation>(Calls(Runs, context, cancellationToken).Where(IsStrategy), run =>
            FindWrapperCalls(run, context, cancellationToken)
        );
        var named = runs.GetNodes()
            .SelectMany(run => ((InvocationExpressionSyntax)run.Syntax).ArgumentList.DescendantNodes().OfType<SimpleNameSyntax>())
            .Select(n => n.Identifier.ValueText)
            .ToList();
        _isOpen |= runs.IsCutShort;
        if (!_isOpen && named.Count > 0)
        {
            var reached = Callees.Get(context).SearchNames(named, cancellationToken);
            _names.UnionWith(reached.GetNodes());
            _isOpen = reached.IsCutShort;
        }
    }

    public static StrategyBlocks BlocksInCompilation(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new StrategyBlocks(c, cancellationToken));

    /// <summary>Returns true if the operation is in a strategy's lambda, or in a method that such a lambda may call.</summary>
    public bool MayContain(IOperation operation)
    {
        if (
            _isOpen
            || operation
                .Ancestors()
                .OfType<IAnonymousFunctionOperation>()
                .Select(l => l.ReceivingCall())
                .OfType<IInvocationOperation>()
                .Any(receiver =>
                    _wrappers.Contains(receiver.TargetMethod.Name)
                    || (Runs.Contains(receiver.TargetMethod.Name) && IsStrategy(receiver))
                )
        )
        {
            return true;
        }

        for (var symbol = operation.EnclosingSymbol(); symbol is IMethodSymbol method; symbol = symbol.ContainingSymbol)
        {
            if (_names.Contains(method.Name))
            {
                return true;
            }
        }

        return false;
    }

    public static bool IsStrategy(IInvocationOperation call) =>
        call.Receiver()?.Core().Type is { } type
        && (type.Name == "IExecutionStrategy" || type.AllInterfaces.Any(i => i.Name == "IExecutionStrategy"));

    private static List<IInvocationOperation> Calls(
        IReadOnlyCollection<string> methods,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        [
            .. from tree in context.Compilation.SyntaxTrees
            from call in methods.SelectMany(TreeNames.NamesInFile(tree, cancellationToken).Calls)
            let operation = context.Model(tree).GetOperation(call, cancellationToken) as IInvocationOperation
            where operation is not null
            select operation,
        ];

    /// <summary>
    /// Returns the delegates that an argument runs but does not define: the argument itself, or the delegates its lambda invokes.
    /// </summary>
    private static IEnumerable<IOperation> Delegates(IOperation argument)
    {
        var given = argument.Core();
        var isIndirectDelegate =
            given.Type?.TypeKind == TypeKind.Delegate
            && given is not IDelegateCreationOperation { Target: IMethodReferenceOperation or IAnonymousFunctionOperation }
            && given.ConstantValue is not { HasValue: true, Value: null };
        if (isIndirectDelegate)
        {
            return [given];
        }

        return argument
            .Descendants()
            .OfType<IInvocationOperation>()
            .Where(c => c.TargetMethod.MethodKind == MethodKind.DelegateInvoke)
            .Select(c => c.Instance!.Core());
    }

    /// <summary>
    /// Returns the name of the method that has all the delegates as parameters. Returns null if there is no such method, or if a
    /// library may call it.
    /// </summary>
    private static string? WrapperOf(IEnumerable<IOperation> delegates)
    {
        var owners = delegates
            .Select(d => (d as IParameterReferenceOperation)?.Parameter.ContainingSymbol)
            .Distinct(SymbolEqualityComparer.Default)
            .ToArray();
        return
            owners is [IMethodSymbol { MethodKind: MethodKind.Ordinary, IsOverride: false } method]
            && !method.ContainingType.AllInterfaces.Any(i =>
                i.DeclaringSyntaxReferences.IsEmpty && !i.GetMembers(method.Name).IsEmpty
            )
            ? method.Name
            : null;
    }

    /// <summary>Records the enclosing method as a wrapper if the call forwards its delegate, and returns its calls.</summary>
    private List<IInvocationOperation> FindWrapperCalls(
        IInvocationOperation run,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var foreign = run.Arguments.SelectMany(a => Delegates(a.Value)).ToArray();
        if (WrapperOf(foreign) is not { } wrapper)
        {
            _isOpen |= foreign.Length > 0;
            return [];
        }

        _wrappers.Add(wrapper);
        var calls = Calls([wrapper], context, cancellationToken).FindAll(c => !c.TargetMethod.DeclaringSyntaxReferences.IsEmpty);
        _isOpen |= calls.Count == 0;
        return calls;
    }
}
