namespace Spof.Analysis.FaultTrees.Diagrams;

/// <summary>
/// Stores the unique (level, high, low) nodes of a decision diagram in arrays. Nodes 0 and 1 are the terminals. A child has a
/// lower number and a greater level than its parent.
/// </summary>
internal sealed class DiagramNodeStore
{
    /// <summary>The value returned instead of a node when the store is full. Every operation propagates it.</summary>
    public const int NodeLimitReached = -1;
    public const int TerminalLevel = int.MaxValue;
    private const int InitialCapacity = 1 << 5;
    private int[] _level = new int[InitialCapacity];
    private int[] _high = new int[InitialCapacity];
    private int[] _low = new int[InitialCapacity];
    private int[] _hashSlots = new int[2 * InitialCapacity];

    public DiagramNodeStore() => Reset(int.MaxValue);

    public int Count { get; private set; }

    /// <summary>The maximum number of nodes.</summary>
    public int NodeLimit { get; private set; }

    public int GetLevel(int node) => _level[node];

    public int GetHighChild(int node) => _high[node];

    public int GetLowChild(int node) => _low[node];

    public void Reset(int limit)
    {
        Array.Clear(_hashSlots);
        _level[0] = _level[1] = TerminalLevel;
        Count = 2;
        NodeLimit = limit;
    }

    /// <summary>Finds or adds the node that tests the variable at a level and continues with one of the two children.</summary>
    /// <returns>The existing or new node, or <see cref="NodeLimitReached"/>.</returns>
    public int GetOrAdd(int level, int high, int low)
    {
        var mask = _hashSlots.Length - 1;
        var slot = ComputeHash(level, high, low) & mask;
        for (; _hashSlots[slot] != 0; slot = (slot + 1) & mask)
        {
            var node = _hashSlots[slot];
            if (_low[node] == low && _high[node] == high && _level[node] == level)
            {
                return node;
            }
        }

        if (Count >= NodeLimit)
        {
            return NodeLimitReached;
        }

        if (Count == _level.Length)
        {
            Grow();
            mask = _hashSlots.Length - 1;
            slot = FindFreeSlot(level, high, low, mask);
        }

        _level[Count] = level;
        _high[Count] = high;
        _low[Count] = low;
        _hashSlots[slot] = Count;
        return Count++;
    }

    private void Grow()
    {
        var size = 2 * _level.Length;
        Array.Resize(ref _level, size);
        Array.Resize(ref _high, size);
        Array.Resize(ref _low, size);
        _hashSlots = new int[2 * size];
        for (var node = 2; node < Count; node++)
        {
            _hashSlots[FindFreeSlot(_level[node], _high[node], _low[node], _hashSlots.Length - 1)] = node;
        }
    }

    private int FindFreeSlot(int level, int high, int low, int mask)
    {
        var slot = ComputeHash(level, high, low) & mask;
        while (_hashSlots[slot] != 0)
        {
            slot = (slot + 1) & mask;
        }

        return slot;
    }

    private static int ComputeHash(int level, int high, int low)
    {
        var hash = ((uint)low * 0x9E3779B1u) ^ ((uint)high * 0x85EBCA77u) ^ ((uint)level * 0xC2B2AE3Du);
        hash ^= hash >> 15;
        hash *= 0x2C1B3C6Du;
        return (int)(hash ^ (hash >> 13));
    }
}
