namespace SpofAnalyzers.Connections;

/// <summary>
/// What runs inside execution strategies of EF Core, by name: what the blocks given to them call, and what that calls. Another method of
/// the same name counts too, so it serves to stay silent. A method that hands its own delegate to a strategy is a strategy to those who call it.
/// </summary>
internal sealed class StrategyBlocks
{
    private static readonly string[] Runs = ["Execute", "ExecuteAsync", "ExecuteInTransaction", "ExecuteInTransactionAsync"];

    private readonly HashSet<string> _names = new(StringComparer.Ordinal);

    /// <summary>Methods that run what they are given inside a strategy.</summary>
    private readonly HashSet<string> _wrappers = new(StringComparer.Ordinal);

    /// <summary>True when a block calls code that it is given, which may be anything.</summary>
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

    /// <summary>True when the operation stands in a block that a strategy runs, or in a method that such a block may lead to.</summary>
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

    /// <summary>What an argument runs that is not written there: a delegate that comes from elsewhere, or those that a block calls.</summary>
    private static IEnumerable<IOperation> Delegates(IOperation argument)
    {
        var given = argument.Core();
        return
            given.Type?.TypeKind == TypeKind.Delegate
            && given is not IDelegateCreationOperation { Target: IMethodReferenceOperation or IAnonymousFunctionOperation }
            && given.ConstantValue is not { HasValue: true, Value: null }
            ? [given]
            : argument
                .Descendants()
                .OfType<IInvocationOperation>()
                .Where(c => c.TargetMethod.MethodKind == MethodKind.DelegateInvoke)
                .Select(c => c.Instance!.Core());
    }

    /// <summary>The method of this project whose parameters the delegates are; null where they may be anything, or a library calls the method.</summary>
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

    /// <summary>If the call passes on a delegate parameter of its method, records that method as a wrapper and returns its calls.</summary>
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
