namespace Spof.Analysis.CutSets;

/// <summary>An append-only table in flat arrays. Each row holds one family of minimal cut sets of order 1 and 2.</summary>
internal sealed class CutSetFamilyTable
{
    // The end offsets of each row's singles and pairs. The offsets of row i are at index i + 1.
    private (int Singles, int Pairs)[] _rowEnds = new (int, int)[64];
    private int[] _singles = new int[64];
    private long[] _pairs = new long[64];

    public int Count { get; private set; }

    public ReadOnlySpan<int> GetSingles(int row) => _singles.AsSpan(_rowEnds[row].Singles.._rowEnds[row + 1].Singles);

    public ReadOnlySpan<long> GetPairs(int row) => _pairs.AsSpan(_rowEnds[row].Pairs.._rowEnds[row + 1].Pairs);

    public int CountCutSets(int row) =>
        _rowEnds[row + 1].Singles - _rowEnds[row].Singles + _rowEnds[row + 1].Pairs - _rowEnds[row].Pairs;

    /// <summary>Appends a family and returns the index of its row.</summary>
    public int AddFamily(ReadOnlySpan<int> singles, ReadOnlySpan<long> pairs)
    {
        var row = Count++;
        if (Count == _rowEnds.Length)
        {
            Array.Resize(ref _rowEnds, 2 * Count);
        }

        _rowEnds[Count] = (Append(ref _singles, _rowEnds[row].Singles, singles), Append(ref _pairs, _rowEnds[row].Pairs, pairs));
        return row;
    }

    /// <summary>Returns true if the failure contains one of the row's cut sets. The row must be sorted.</summary>
    public bool IsTakenDownBy(int row, FailureCombination failure)
    {
        var singles = GetSingles(row);
        if (singles.BinarySearch(failure.FirstEvent) >= 0)
        {
            return true;
        }

        if (failure.IsSingle)
        {
            return false;
        }

        return singles.BinarySearch(failure.SecondEvent) >= 0
            || GetPairs(row).BinarySearch(CutSetFamily.PackPair(failure.FirstEvent, failure.SecondEvent)) >= 0;
    }

    public bool HasSameRowsAs(CutSetFamilyTable other)
    {
        if (Count != other.Count || !_rowEnds.AsSpan(0, Count + 1).SequenceEqual(other._rowEnds.AsSpan(0, Count + 1)))
        {
            return false;
        }

        var end = _rowEnds[Count];
        return _singles.AsSpan(0, end.Singles).SequenceEqual(other._singles.AsSpan(0, end.Singles))
            && _pairs.AsSpan(0, end.Pairs).SequenceEqual(other._pairs.AsSpan(0, end.Pairs));
    }

    private static int Append<T>(ref T[] buffer, int offset, ReadOnlySpan<T> added)
    {
        var end = offset + added.Length;
        if (end > buffer.Length)
        {
            Array.Resize(ref buffer, Math.Max(2 * buffer.Length, end));
        }

        added.CopyTo(buffer.AsSpan(offset));
        return end;
    }
}
