namespace Spof.Analysis.CutSets;

/// <summary>
/// The minimal cut sets of one node ("function") of the dependency graph: the single failures and pairs of failures that take it
/// down. A failure event is an integer. A pair packs two events into a long, with the smaller one in the high half. An event
/// paired with itself means that two interchangeable instances fail.
/// </summary>
/// <param name="Singles">The cut sets of order 1, in ascending order.</param>
/// <param name="Pairs">The cut sets of order 2, in ascending order. None contains an event of <paramref name="Singles"/>.</param>
internal sealed record CutSetFamily(int[] Singles, long[] Pairs)
{
    public static CutSetFamily Empty { get; } = new([], []);

    public static long PackPair(int a, int b) => a <= b ? ((long)a << 32) | (uint)b : ((long)b << 32) | (uint)a;

    public static int GetFirstEvent(long pair) => (int)(pair >> 32);

    public static int GetSecondEvent(long pair) => (int)pair;

    public bool HasSingle(int e) => Array.BinarySearch(Singles, e) >= 0;

    public bool HasPair(long pair) => Array.BinarySearch(Pairs, pair) >= 0;

    /// <summary>Returns true if the pair, or either of its events alone, takes the function down.</summary>
    public bool IsTakenDownBy(long pair) => HasSingle(GetFirstEvent(pair)) || HasSingle(GetSecondEvent(pair)) || HasPair(pair);
}
