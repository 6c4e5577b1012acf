using System.Runtime.CompilerServices;

namespace Spof.Analysis.FaultTrees.Diagrams;

/// <summary>Builds families of minimal cut sets as zero-suppressed decision diagrams (ZDDs).</summary>
/// <remarks>
/// See S. Minato, <em>Zero-suppressed BDDs for set manipulation in combinatorial problems</em>, Design Automation Conference
/// (1993). A path that takes the high edge of a node contains its variable. No set in a family contains another or exceeds the
/// order limit. Truncation is exact, because a gate's cut set of order k uses only child cut sets up to order k.
/// </remarks>
internal sealed class CutSetZddBuilder(CancellationToken cancellation) : IGateAlgebra
{
    // The two terminal nodes: the family without any set (never fails), and the family of only the empty set (always fails).
    private const int NoSets = 0;
    private const int OnlyEmptySet = 1;

    // Cancellation is checked once per 65,536 nodes.
    private const int CancellationCheckMask = 0xFFFF;
    private const int OrOperation = 1;
    private const int SubsumeOperation = 2;

    // Operation codes include the order limit: 3, 5, … are AND with limit 0, 1, …, and 4, 6, … are truncation.
    private const int FirstLimitedOperation = 3;
    private const int UnlimitedOrder = int.MaxValue / 4;
    private readonly DiagramOperationCache _operationCache = new();
    private int[] _minSetSizes = new int[256];
    private int[] _maxSetSizes = new int[256];
    private int _measuredNodeCount;
    private int[] _minEventsByLevel = [];
    private int[] _maxEventsByLevel = [];
    private int _maxOrder = UnlimitedOrder;

    public DiagramNodeStore Nodes { get; } = new();

    /// <summary>Removes all nodes and prepares the builder for a new diagram.</summary>
    /// <param name="nodeLimit">The maximum number of nodes.</param>
    /// <param name="minEventsByLevel">For each level, the smallest number of events that its variable represents.</param>
    /// <param name="maxEventsByLevel">For each level, the largest number of events that its variable represents.</param>
    /// <param name="maxOrder">The largest number of events in a set, or null for no limit.</param>
    public void Reset(int nodeLimit, int[] minEventsByLevel, int[] maxEventsByLevel, int? maxOrder)
    {
        Nodes.Reset(nodeLimit);
        _operationCache.Clear();
        _measuredNodeCount = 2;
        _minEventsByLevel = minEventsByLevel;
        _maxEventsByLevel = maxEventsByLevel;
        _maxOrder = maxOrder ?? UnlimitedOrder;
        (_minSetSizes[NoSets], _maxSetSizes[NoSets]) = (UnlimitedOrder, -1);
        (_minSetSizes[OnlyEmptySet], _maxSetSizes[OnlyEmptySet]) = (0, 0);
    }

    public int GetVariableNode(int level) =>
        _minEventsByLevel[level] > _maxOrder ? NoSets : Nodes.GetOrAdd(level, high: OnlyEmptySet, low: NoSets);

    /// <summary>
    /// Returns the node for a variable that does not occur in <paramref name="high"/> or <paramref name="low"/>.
    /// </summary>
    public int GetOrAddNode(int level, int high, int low)
    {
        if (high == NoSets)
        {
            return low;
        }

        if (high == DiagramNodeStore.NodeLimitReached || low == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        var node = Nodes.GetOrAdd(level, high, low);
        if ((node & CancellationCheckMask) == 0)
        {
            cancellation.ThrowIfCancellationRequested();
        }

        return node;
    }

    public int Or(int left, int right)
    {
        if (left == NoSets || right == NoSets || left == right)
        {
            return left == NoSets ? right : left;
        }

        if (left == DiagramNodeStore.NodeLimitReached || right == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        if (left == OnlyEmptySet || right == OnlyEmptySet)
        {
            return OnlyEmptySet;
        }

        if (left > right)
        {
            (left, right) = (right, left);
        }

        if (_operationCache.TryFind(OrOperation, left, right, out var cached))
        {
            return cached;
        }

        RuntimeHelpers.EnsureSufficientExecutionStack();
        var level = Math.Min(Nodes.GetLevel(left), Nodes.GetLevel(right));
        var low = Or(GetSetsWithoutVariable(left, level), GetSetsWithoutVariable(right, level));
        var high =
            low == DiagramNodeStore.NodeLimitReached
                ? low
                : Or(GetSetsWithVariable(left, level), GetSetsWithVariable(right, level));
        var result = high == DiagramNodeStore.NodeLimitReached ? high : GetOrAddNode(level, RemoveSupersets(high, low), low);
        return CacheResult(OrOperation, left, right, result);
    }

    public int And(int left, int right) => And(left, right, _maxOrder);

    /// <summary>Returns the sets of <paramref name="family"/> that contain no set of <paramref name="smaller"/>.</summary>
    public int RemoveSupersets(int family, int smaller)
    {
        if (family == DiagramNodeStore.NodeLimitReached || smaller == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        if (family == NoSets || smaller == OnlyEmptySet || family == smaller)
        {
            return NoSets;
        }

        if (smaller == NoSets || family == OnlyEmptySet)
        {
            return family;
        }

        if (_operationCache.TryFind(SubsumeOperation, family, smaller, out var cached))
        {
            return cached;
        }

        RuntimeHelpers.EnsureSufficientExecutionStack();
        int result;
        var level = Nodes.GetLevel(family);
        if (Nodes.GetLevel(smaller) < level)
        {
            result = RemoveSupersets(family, Nodes.GetLowChild(smaller));
        }
        else
        {
            var low = RemoveSupersets(Nodes.GetLowChild(family), GetSetsWithoutVariable(smaller, level));
            var high =
                low == DiagramNodeStore.NodeLimitReached
                    ? low
                    : RemoveSupersets(
                        RemoveSupersets(Nodes.GetHighChild(family), GetSetsWithVariable(smaller, level)),
                        GetSetsWithoutVariable(smaller, level)
                    );
            result = low == DiagramNodeStore.NodeLimitReached ? low : GetOrAddNode(level, high, low);
        }

        return CacheResult(SubsumeOperation, family, smaller, result);
    }

    /// <summary>Returns the sets of a family that do not exceed the order limit.</summary>
    public int TruncateToOrder(int family) =>
        family == DiagramNodeStore.NodeLimitReached ? family : TruncateToOrder(family, _maxOrder);

    /// <summary>Returns the sizes of the smallest and largest set. For an empty family, both exceed any limit.</summary>
    public (int Least, int Most) GetSetSizeRange(int family) =>
        family == NoSets ? (UnlimitedOrder, UnlimitedOrder) : (GetMinSetSize(family), GetMaxSetSize(family));

    private int And(int left, int right, int limit)
    {
        if (left == NoSets || right == NoSets)
        {
            return NoSets;
        }

        if (left == DiagramNodeStore.NodeLimitReached || right == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        if (left == OnlyEmptySet || right == OnlyEmptySet || left == right)
        {
            return TruncateToOrder(left == OnlyEmptySet ? right : left, limit);
        }

        if (Math.Max(GetMinSetSize(left), GetMinSetSize(right)) > limit)
        {
            return NoSets;
        }

        if (left > right)
        {
            (left, right) = (right, left);
        }

        var operation = FirstLimitedOperation + (2 * Math.Min(limit, UnlimitedOrder));
        if (_operationCache.TryFind(operation, left, right, out var cached))
        {
            return cached;
        }

        // The high branch combines sets with and without the variable. Sets that the low branch already covers are removed.
        RuntimeHelpers.EnsureSufficientExecutionStack();
        var level = Math.Min(Nodes.GetLevel(left), Nodes.GetLevel(right));
        var (leftLow, rightLow) = (GetSetsWithoutVariable(left, level), GetSetsWithoutVariable(right, level));
        var low = And(leftLow, rightLow, limit);
        var leftWithVariable = low == DiagramNodeStore.NodeLimitReached ? low : Or(GetSetsWithVariable(left, level), leftLow);
        var rightWithVariable =
            leftWithVariable == DiagramNodeStore.NodeLimitReached
                ? leftWithVariable
                : Or(GetSetsWithVariable(right, level), rightLow);
        var remainingLimit = limit >= UnlimitedOrder ? limit : limit - _minEventsByLevel[level];
        if (rightWithVariable == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        var high = remainingLimit < 0 ? NoSets : And(leftWithVariable, rightWithVariable, remainingLimit);
        var result = high == DiagramNodeStore.NodeLimitReached ? high : GetOrAddNode(level, RemoveSupersets(high, low), low);
        return CacheResult(operation, left, right, result);
    }

    private int TruncateToOrder(int family, int limit)
    {
        if (limit >= UnlimitedOrder || GetMaxSetSize(family) <= limit)
        {
            return family;
        }

        if (GetMinSetSize(family) > limit)
        {
            return NoSets;
        }

        var operation = FirstLimitedOperation + 1 + (2 * limit);
        if (_operationCache.TryFind(operation, family, 0, out var cached))
        {
            return cached;
        }

        RuntimeHelpers.EnsureSufficientExecutionStack();
        var level = Nodes.GetLevel(family);
        var low = TruncateToOrder(Nodes.GetLowChild(family), limit);
        if (low == DiagramNodeStore.NodeLimitReached)
        {
            return DiagramNodeStore.NodeLimitReached;
        }

        var remainingLimit = limit - _minEventsByLevel[level];
        var high = remainingLimit < 0 ? NoSets : TruncateToOrder(Nodes.GetHighChild(family), remainingLimit);
        var result = high == DiagramNodeStore.NodeLimitReached ? high : GetOrAddNode(level, high, low);
        return CacheResult(operation, family, right: 0, result);
    }

    private int CacheResult(int operation, int left, int right, int result)
    {
        if (result != DiagramNodeStore.NodeLimitReached)
        {
            _operationCache.EnsureCapacity(Nodes.Count);
            _operationCache.Store(operation, left, right, result);
        }

        return result;
    }

    private int GetSetsWithVariable(int family, int level) =>
        Nodes.GetLevel(family) == level ? Nodes.GetHighChild(family) : NoSets;

    private int GetSetsWithoutVariable(int family, int level) =>
        Nodes.GetLevel(family) == level ? Nodes.GetLowChild(family) : family;

    private int GetMinSetSize(int node)
    {
        UpdateSetSizes();
        return _minSetSizes[node];
    }

    private int GetMaxSetSize(int node)
    {
        UpdateSetSizes();
        return _maxSetSizes[node];
    }

    // Computes the smallest and largest set size for the nodes added since the last call.
    private void UpdateSetSizes()
    {
        if (_measuredNodeCount == Nodes.Count)
        {
            return;
        }

        if (_minSetSizes.Length < Nodes.Count)
        {
            var size = Math.Max(Nodes.Count, 2 * _minSetSizes.Length);
            Array.Resize(ref _minSetSizes, size);
            Array.Resize(ref _maxSetSizes, size);
        }

        for (; _measuredNodeCount < Nodes.Count; _measuredNodeCount++)
        {
            var (level, high, low) = (
                Nodes.GetLevel(_measuredNodeCount),
                Nodes.GetHighChild(_measuredNodeCount),
                Nodes.GetLowChild(_measuredNodeCount)
            );
            _minSetSizes[_measuredNodeCount] = Math.Min(_minSetSizes[low], _minSetSizes[high] + _minEventsByLevel[level]);
            _maxSetSizes[_measuredNodeCount] = Math.Max(
                _maxSetSizes[low],
                Math.Min(UnlimitedOrder, _maxSetSizes[high] + _maxEventsByLevel[level])
            );
        }
    }
}
