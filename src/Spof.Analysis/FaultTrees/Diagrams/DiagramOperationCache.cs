using System.Numerics;

namespace Spof.Analysis.FaultTrees.Diagrams;

/// <summary>A lossy cache of operations on pairs of nodes. A new result replaces an older one with the same hash.</summary>
internal sealed class DiagramOperationCache
{
    private const int MinCapacity = 1 << 5;
    private const int MaxCapacity = 1 << 21;
    private OperationCacheEntry[] _entries = new OperationCacheEntry[MinCapacity];

    public bool TryFind(int operation, int left, int right, out int result)
    {
        ref var entry = ref _entries[GetSlotIndex(operation, left, right)];
        result = entry.Result;
        return entry.Left == left && entry.Right == right && entry.Operation == operation;
    }

    public void Store(int operation, int left, int right, int result) =>
        _entries[GetSlotIndex(operation, left, right)] = new OperationCacheEntry
        {
            Left = left,
            Right = right,
            Operation = operation,
            Result = result,
        };

    /// <summary>Grows the cache to about the size of the diagram.</summary>
    public void EnsureCapacity(int nodeCount)
    {
        if (nodeCount <= _entries.Length)
        {
            return;
        }

        var size = Math.Clamp((int)BitOperations.RoundUpToPowerOf2((uint)nodeCount), MinCapacity, MaxCapacity);
        if (size > _entries.Length)
        {
            var old = _entries;
            _entries = new OperationCacheEntry[size];
            foreach (var entry in old)
            {
                if (entry.Operation != 0)
                {
                    _entries[GetSlotIndex(entry.Operation, entry.Left, entry.Right)] = entry;
                }
            }
        }
    }

    public void Clear() => Array.Clear(_entries);

    private int GetSlotIndex(int operation, int left, int right)
    {
        var hash = ((uint)left * 0x9E3779B1u) ^ ((uint)right * 0x85EBCA77u) ^ ((uint)operation * 0xC2B2AE3Du);
        hash ^= hash >> 15;
        hash *= 0x2C1B3C6Du;
        return (int)((hash ^ (hash >> 13)) & (uint)(_entries.Length - 1));
    }

    // Operation 0 marks an empty entry.
    private struct OperationCacheEntry
    {
        public int Left;
        public int Right;
        public int Operation;
        public int Result;
    }
}
