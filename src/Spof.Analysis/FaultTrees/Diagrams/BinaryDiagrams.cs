namespace Spof.Analysis.FaultTrees.Diagrams;

/// <summary>Builds reduced ordered binary decision diagrams (BDDs).</summary>
/// <remarks>
/// See R. Bryant, <em>Graph-based algorithms for Boolean function manipulation</em>, IEEE Transactions on Computers 35 (1986).
/// The fault trees are coherent, so only AND and OR are needed, and complement edges would save nothing.
/// </remarks>
internal sealed class BinaryDiagrams(CancellationToken cancellation) : IGateAlgebra
{
    private const int AndOperation = 1;
    private const int OrOperation = 2;
    private readonly ComputedTable _computed = new();

    public NodeStore Nodes { get; } = new();

    public void Reset(int limit)
    {
        Nodes.Reset(limit);
        _computed.Clear();
    }

    public int Variable(int level) => Nodes.Get(level, 1, 0);

    public int And(int left, int right) =>
        (left, right) switch
        {
            (0, _) or (_, 0) => 0,
            (1, _) => right,
            (_, 1) => left,
            _ => left == right ? right : Apply(AndOperation, left, right),
        };

    public int Or(int left, int right) =>
        (left, right) switch
        {
            (1, _) or (_, 1) => 1,
            (0, _) => right,
            (_, 0) => left,
            _ => left == right ? right : Apply(OrOperation, left, right),
        };

    private int Apply(int operation, int left, int right)
    {
        if (left == NodeStore.Full || right == NodeStore.Full)
        {
            return NodeStore.Full;
        }

        if (left > right)
        {
            (left, right) = (right, left);
        }

        if (_computed.TryFind(operation, left, right, out var known))
        {
            return known;
        }

        System.Runtime.CompilerServices.RuntimeHelpers.EnsureSufficientExecutionStack();
        var nodes = Nodes;
        var (leftLevel, rightLevel) = (nodes.Level(left), nodes.Level(right));
        var level = Math.Min(leftLevel, rightLevel);
        var (leftHigh, leftLow) = leftLevel == level ? (nodes.High(left), nodes.Low(left)) : (left, left);
        var (rightHigh, rightLow) = rightLevel == level ? (nodes.High(right), nodes.Low(right)) : (right, right);
        var low = operation == AndOperation ? And(leftLow, rightLow) : Or(leftLow, rightLow);
        if (low == NodeStore.Full)
        {
            return NodeStore.Full;
        }

        var high = operation == AndOperation ? And(leftHigh, rightHigh) : Or(leftHigh, rightHigh);
        if (high == NodeStore.Full)
        {
            return NodeStore.Full;
        }

        var result = high == low ? low : nodes.Get(level, high, low);
        if (result == NodeStore.Full)
        {
            return NodeStore.Full;
        }

        if ((nodes.Count & 0xFFFF) == 0)
        {
            cancellation.ThrowIfCancellationRequested();
        }

        _computed.Fit(nodes.Count);
        _computed.Store(operation, left, right, result);
        return result;
    }
}
