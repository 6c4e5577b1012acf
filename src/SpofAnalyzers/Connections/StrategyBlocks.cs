namespace SpofAnalyzers.Connections;

/// <summary>
/// What runs inside execution strategies of EF Core, by name: what the blocks given to them call, and what that calls. Another method of
/// the same name counts too, so it serves to stay silent. A method that hands its own delegate to a strategy is a strategy to those who call it.
/// </summary>
internal sealed class StrategyBlocks
{
    private const int MaxDepth = 4;

    private static readonly string[] Runs = ["Execute", "ExecuteAsync", "ExecuteInTransaction", "ExecuteInTransactionAsync"];

    private readonly HashSet<string> _names = new(StringComparer.Ordinal);

    /// <summary>Methods that run what they are given inside a strategy.</summary>
    private readonly HashSet<string> _wrappers = new(StringComparer.Ordinal);

    /// <summary>True when a block calls code that it is given, which may be anything.</summary>
    private readonly bool _isOpen;

    private StrategyBlocks(FactContext context, CancellationToken cancellationToken)
    {
        var reached = new HashSet<string>(StringComparer.Ordinal);
        var runs = Calls(Runs, context, cancellationToken).FindAll(IsStrategy);
        for (var depth = 0; depth < MaxDepth && runs.Count > 0; depth++)
        {
            var wrappers = new HashSet<string>(StringComparer.Ordinal);
            foreach (var run in runs)
            {
                reached.UnionWith(
                    ((InvocationExpressionSyntax)run.Syntax)
                        .ArgumentList.DescendantNodes()
                        .OfType<SimpleNameSyntax>()
                        .Select(n => n.Identifier.ValueText)
                );
                var foreign = run.Arguments.SelectMany(a => Delegates(a.Value)).ToArray();
                var wrapper = foreign.Length == 0 ? null : WrapperOf(foreign);
                _isOpen |= foreign.Length > 0 && wrapper is null;
                wrappers.UnionWith(wrapper is null ? [] : [wrapper]);
            }

            wrappers.ExceptWith(_wrappers);
            _wrappers.UnionWith(wrappers);
            runs = Calls(wrappers, context, cancellationToken).FindAll(c => !c.TargetMethod.DeclaringSyntaxReferences.IsEmpty);
            _isOpen |= wrappers.Any(w => !runs.Exists(r => r.TargetMethod.Name == w));
        }

        _isOpen |= runs.Count > 0;
        for (var depth = 0; depth < MaxDepth && reached.Count > 0 && !_isOpen; depth++)
        {
            _names.UnionWith(reached);
            reached = CalledBy(reached, context, cancellationToken);
            reached.ExceptWith(_names);
        }

        _isOpen |= reached.Count > 0;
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

    private static HashSet<string> CalledBy(HashSet<string> methods, FactContext context, CancellationToken cancellationToken)
    {
        var called = new HashSet<string>(StringComparer.Ordinal);
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            foreach (var method in tree.GetRoot(cancellationToken).DescendantNodes().OfType<MethodDeclarationSyntax>())
            {
                if (methods.Contains(method.Identifier.ValueText))
                {
                    called.UnionWith(
                        method.DescendantNodes().OfType<InvocationExpressionSyntax>().Select(TreeNames.NameOf).OfType<string>()
                    );
                }
            }
        }

        return called;
    }
}
