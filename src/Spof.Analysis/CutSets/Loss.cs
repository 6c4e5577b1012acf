namespace Spof.Analysis.CutSets;

/// <summary>One or two events of the same failure scope that occur together.</summary>
/// <param name="First">The smaller event number.</param>
/// <param name="Second">The other event, or -1 for a single failure. Equals the first for two interchangeable instances.</param>
internal readonly record struct Loss(int First, int Second = -1) : IComparable<Loss>
{
    public bool IsSingle => Second < 0;

    public static Loss LossOfPair(long pair) => new(CutFamily.First(pair), CutFamily.Second(pair));

    /// <summary>Returns true when this failure contains one of the family's cut sets.</summary>
    public bool Cuts(CutFamily family) => IsSingle ? family.HasSingle(First) : family.IsCutBy(CutFamily.Pair(First, Second));

    public int CompareTo(Loss other) => First != other.First ? First.CompareTo(other.First) : Second.CompareTo(other.Second);
}
