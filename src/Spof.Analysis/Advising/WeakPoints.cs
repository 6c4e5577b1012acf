using Spof.Analysis.CutSets;

namespace Spof.Analysis.Advising;

/// <summary>The certain single points of failure and double failures of a target, as cut sets without explanations.</summary>
internal sealed class WeakPoints
{
    /// <summary>The IDs of the components and domains whose failure takes down an entry point.</summary>
    public HashSet<string> Singles { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// The sorted ID pairs whose joint failure takes down an entry point. Two instances of one component have the same ID twice.
    /// </summary>
    public HashSet<(string First, string Second)> Pairs { get; } = [];

    public void AddCuts(CutFamily family, Func<int, FailureEvent> eventOf)
    {
        Singles.UnionWith(family.Singles.Select(e => eventOf(e).NodeId));
        Pairs.UnionWith(family.Pairs.Select(p => Pair(eventOf(CutFamily.First(p)).NodeId, eventOf(CutFamily.Second(p)).NodeId)));
    }

    public void Merge(WeakPoints other)
    {
        Singles.UnionWith(other.Singles);
        Pairs.UnionWith(other.Pairs);
    }

    private static (string, string) Pair(string a, string b) => string.CompareOrdinal(a, b) <= 0 ? (a, b) : (b, a);
}
