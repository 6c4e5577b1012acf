namespace Spof.Analysis.CutSets;

/// <summary>An append-only table in flat arrays. Each row holds one family of minimal cut sets of order 1 and 2.</summary>
internal sealed class FamilyTable
{
    // The end offsets of each row's singles and pairs. The offsets of row i are at index i + 1.
    private (int Singles, int Pairs)[] _ends = new (int, int)[64];
    private int[] _singles = new int[64];
    private long[] _pairs = new long[64];

    public int Count { get; private set; }

    public ReadOnlySpan<int> Singles(int row) => _singles.AsSpan(_ends[row].Singles.._ends[row + 1].Singles);

    public ReadOnlySpan<long> Pairs(int row) => _pairs.AsSpan(_ends[row].Pairs.._ends[row + 1].Pairs);

    public bool IsEmpty(int row) => _ends[row] == _ends[row + 1];

    public int Size(int row) => _ends[row + 1].Singles - _ends[row].Singles + _ends[row + 1].Pairs - _ends[row].Pairs;

    /// <returns>The index of the new row.</returns>
    public int AddFamily(ReadOnlySpan<int> singles, ReadOnlySpan<long> pairs)
    {
        var row = Count++;
        if (Count == _ends.Length)
        {
            Array.Resize(ref _ends, 2 * Count);
        }

        _ends[Count] = (Append(ref _singles, _ends[row].Singles, singles), Append(ref _pairs, _ends[row].Pairs, pairs));
        return row;
    }

    /// <summary>Returns true if the failure contains one of the row's cut sets. The row must be sorted.</summary>
    public bool IsCutBy(int row, Loss loss)
    {
        var singles = Singles(row);
        if (singles.BinarySearch(loss.First) >= 0)
        {
            return true;
        }

        if (loss.IsSingle)
        {
            return false;
        }

        return singles.BinarySearch(loss.Second) >= 0 || Pairs(row).BinarySearch(CutFamily.Pair(loss.First, loss.Second)) >= 0;
    }

    public bool HasSameRowsAs(FamilyTable other) =>
        Count == other.Count
        && _ends.AsSpan(0, Count + 1).SequenceEqual(other._ends.AsSpan(0, Count + 1))
        && _singles.AsSpan(0, _ends[Count].Singles).SequenceEqual(other._singles.AsSpan(0, _ends[Count].Singles))
        && _pairs.AsSpan(0, _ends[Count].Pairs).SequenceEqual(other._pairs.AsSpan(0, _ends[Count].Pairs));

    private static int Append<T>(ref T[] all, int at, ReadOnlySpan<T> added)
    {
        var end = at + added.Length;
        if (end > all.Length)
        {
            Array.Resize(ref all, Math.Max(2 * all.Length, end));
        }

        added.CopyTo(all.AsSpan(at));
        return end;
    }
}
