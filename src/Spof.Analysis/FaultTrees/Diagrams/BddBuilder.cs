namespace Spof.Analysis.FaultTrees.Diagrams;

/// <summary>Builds reduced ordered binary decision diagrams (BDDs).</summary>
/// <remarks>
/// See R. Bryant, <em>Graph-based algorithms for Boolean function manipulation</em>, IEEE Transactions on Computers 35 (1986).
/// The fault trees are coherent, so only AND and OR are needed, and complement edges would save nothing.
/// </remarks>
internal sealed class BddBuilder(CancellationToken cancellation) : IGateAlgebra
{
    // The two terminal nodes of every BDD.
    private const int False = 0;
    private const int True = 1;

    // Cancellation is checked once per 65,536 nodes.
    private const int CancellationCheckMask = 0xFFFF;
    private const int AndOperation = 1;
    private const int OrOperation = 2;
    private readonly DiagramOperationCache _operationCache = new();

    public DiagramNodeStore Nodes { get; } = new();

    public void Reset(int limit)
    {
        Nodes.Reset(limit);
        _operationCache.Clear();
    }

    public int GetVariableNode(int level) => Nodes.GetOrAdd(level, high: True, low: False);

    public int And(int left, int right) =>
        (left, right) switch
        {
            (False, _) or (_, False) => False,
            (True, _) => right,
            (_, True) => left,
            _ => left == right ? right : ApplyOperation(AndOperation, left, right),
        };

    public int Or(int left, int right) =>
        (left, right) switch
        {
            (True, _) or (_, True) => True,
            (False, _) => right,
            (_, False) => left,
            _ => left == right ? right : ApplyOperation(OrOperation, left, right),
        };

    private int ApplyOperation(int operation, int left, int right)
    {
        if (left == DiagramNodeStore.NodeLimitReached || right == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        if (left > right)
        {
            (left, right) = (right, left);
        }

        if (_operationCache.TryFind(operation, left, right, out var cached))
        {
            return cached;
        }

        System.Runtime.CompilerServices.RuntimeHelpers.EnsureSufficientExecutionStack();
        var nodes = Nodes;
        var (leftLevel, rightLevel) = (nodes.GetLevel(left), nodes.GetLevel(right));
        var level = Math.Min(leftLevel, rightLevel);
        var (leftHigh, leftLow) = leftLevel == level ? (nodes.GetHighChild(left), nodes.GetLowChild(left)) : (left, left);
        var (rightHigh, rightLow) = rightLevel == level ? (nodes.GetHighChild(right), nodes.GetLowChild(right)) : (right, right);
        var low = operation == AndOperation ? And(leftLow, rightLow) : Or(leftLow, rightLow);
        if (low == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        var high = operation == AndOperation ? And(leftHigh, rightHigh) : Or(leftHigh, rightHigh);
        if (high == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        var result = high == low ? low : nodes.GetOrAdd(level, high, low);
        if (result == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        if ((nodes.Count & CancellationCheckMask) == 0)
        {
            cancellation.ThrowIfCancellationRequested();
        }

        _operationCache.EnsureCapacity(nodes.Count);
        _operationCache.Store(operation, left, right, result);
        return result;
    }
}
