namespace Spof.Analysis.CutSets;

/// <summary>One or two events of the same failure scope that occur together.</summary>
/// <param name="FirstEvent">The smaller event number.</param>
/// <param name="SecondEvent">The other event, or -1 for a single failure. Equals the first for two interchangeable instances.</param>
internal readonly record struct FailureCombination(int FirstEvent, int SecondEvent = -1)
{
    public bool IsSingle => SecondEvent < 0;

    public static FailureCombination FromPackedPair(long pair) =>
        new(CutSetFamily.GetFirstEvent(pair), CutSetFamily.GetSecondEvent(pair));

    /// <summary>Returns true when this failure contains one of the family's cut sets.</summary>
    public bool ContainsCutSet(CutSetFamily family) =>
        IsSingle ? family.HasSingle(FirstEvent) : family.IsTakenDownBy(CutSetFamily.PackPair(FirstEvent, SecondEvent));
}
