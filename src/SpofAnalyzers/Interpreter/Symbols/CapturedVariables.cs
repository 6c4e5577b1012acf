namespace SpofAnalyzers.Interpreter;

/// <summary>The variables that the lambdas and local functions of one member capture.</summary>
internal sealed class CapturedVariables
{
    /// <summary>The position of the first capture, by variable.</summary>
    private readonly Dictionary<ISymbol, int> _firstCapturePositions = new(SymbolEqualityComparer.Default);
    private readonly HashSet<ISymbol> _reassignedAfterCapture = new(SymbolEqualityComparer.Default);

    public CapturedVariables(IOperation root)
    {
        var writes = new List<(ISymbol Variable, int Position)>();
        var pending = new Stack<(IOperation Operation, IOperation Function)>([(root, root)]);
        while (pending.Count > 0)
        {
            var (operation, function) = pending.Pop();
            if (operation is IAnonymousFunctionOperation or ILocalFunctionOperation)
            {
                function = operation;
            }
            else if (operation.Kind == OperationKind.YieldReturn)
            {
                Iterators.Add(function.Syntax);
            }
            else if (GetVariable(operation) is { } variable)
            {
                AddReference(variable, operation, function, writes);
            }

            foreach (var child in operation.ChildOperations)
            {
                pending.Push((child, function));
            }
        }

        var writesAfterCapture = writes.Where(write =>
            _firstCapturePositions.TryGetValue(write.Variable, out var firstCapture) && write.Position > firstCapture
        );
        _reassignedAfterCapture.UnionWith(writesAfterCapture.Select(write => write.Variable));
    }

    /// <summary>The declarations, of the member and of its local functions, that contain <c>yield return</c>.</summary>
    public HashSet<SyntaxNode> Iterators { get; } = [];

    public IEnumerable<ISymbol> Variables => _firstCapturePositions.Keys;

    /// <summary>
    /// Returns true if a variable can change after it was captured. A closure copies the values that it captures, so such a
    /// variable is not tracked.
    /// </summary>
    public bool IsReassignedAfterCapture(ISymbol variable) =>
        _reassignedAfterCapture.Count > 0 && _reassignedAfterCapture.Contains(variable);

    private static ISymbol? GetVariable(IOperation operation) =>
        (operation as ILocalReferenceOperation)?.Local ?? (ISymbol?)(operation as IParameterReferenceOperation)?.Parameter;

    private static IOperation? FindWrite(IOperation reference) =>
        reference.Parent switch
        {
            IAssignmentOperation assignment when assignment.Target == reference => assignment,
            IIncrementOrDecrementOperation or IArgumentOperation { Parameter.RefKind: RefKind.Ref or RefKind.Out } => reference,
            ITupleOperation tuple => FindWrite(tuple),
            _ => null,
        };

    private void AddReference(ISymbol variable, IOperation reference, IOperation function, List<(ISymbol, int)> writes)
    {
        var owner = (function as IAnonymousFunctionOperation)?.Symbol ?? (function as ILocalFunctionOperation)?.Symbol;
        var isCapture = owner is not null && !SymbolEqualityComparer.Default.Equals(owner, variable.ContainingSymbol);
        if (isCapture)
        {
            var position = reference.Syntax.SpanStart;
            _firstCapturePositions[variable] = _firstCapturePositions.TryGetValue(variable, out var first)
                ? Math.Min(first, position)
                : position;
        }

        if (FindWrite(reference) is { } write)
        {
            // A write inside a lambda or local function can happen at any time, so it counts as later than every capture.
            writes.Add((variable, isCapture ? int.MaxValue : write.Syntax.Span.End));
        }
    }
}
