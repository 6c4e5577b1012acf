namespace Spof.Analysis.CutSets;

/// <summary>Sorts cut sets for output: by size, then by failure class and node.</summary>
internal sealed class CutSetComparer : IComparer<CutSet>
{
    public static CutSetComparer Instance { get; } = new();

    public static int Compare(FailureEvent a, FailureEvent b)
    {
        if (a.Class != b.Class)
        {
            return a.Class.CompareTo(b.Class);
        }

        var byNode = string.CompareOrdinal(a.NodeId, b.NodeId);
        if (byNode != 0)
        {
            return byNode;
        }
        // The primary sorts before its replicas.
        var byRole = (a.Role is null).CompareTo(b.Role is null);
        return byRole != 0 ? byRole : a.Count.CompareTo(b.Count);
    }

    public int Compare(CutSet? x, CutSet? y)
    {
        if (x is null)
        {
            return y is null ? 0 : -1;
        }

        if (y is null)
        {
            return 1;
        }

        if (x.Order != y.Order)
        {
            return x.Order.CompareTo(y.Order);
        }

        for (var i = 0; i < Math.Min(x.Events.Length, y.Events.Length); i++)
        {
            var byEvent = Compare(x.Events[i], y.Events[i]);
            if (byEvent != 0)
            {
                return byEvent;
            }
        }

        return x.Events.Length.CompareTo(y.Events.Length);
    }
}
