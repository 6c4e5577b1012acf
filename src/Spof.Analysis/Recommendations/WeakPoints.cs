using Spof.Analysis.CutSets;

namespace Spof.Analysis.Recommendations;

/// <summary>The certain single points of failure and double failures of a target, as cut sets without explanations.</summary>
internal sealed class WeakPoints
{
    /// <summary>The IDs of the components and domains whose failure takes down an entry point.</summary>
    public HashSet<string> SingleFailures { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// The sorted ID pairs whose joint failure takes down an entry point. Two instances of one component have the same ID twice.
    /// </summary>
    public HashSet<(string First, string Second)> DoubleFailures { get; } = [];

    public void AddCutSets(CutSetFamily family, Func<int, FailureEvent> getEvent)
    {
        SingleFailures.UnionWith(family.Singles.Select(e => getEvent(e).NodeId));
        DoubleFailures.UnionWith(
            family.Pairs.Select(p =>
                CreateSortedPair(getEvent(CutSetFamily.GetFirstEvent(p)).NodeId, getEvent(CutSetFamily.GetSecondEvent(p)).NodeId)
            )
        );
    }

    public void Merge(WeakPoints other)
    {
        SingleFailures.UnionWith(other.SingleFailures);
        DoubleFailures.UnionWith(other.DoubleFailures);
    }

    private static (string, string) CreateSortedPair(string a, string b) => string.CompareOrdinal(a, b) <= 0 ? (a, b) : (b, a);
}
