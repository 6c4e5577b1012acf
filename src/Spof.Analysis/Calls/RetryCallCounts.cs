namespace Spof.Analysis.Calls;

/// <summary>Computes how many calls each component receives for one request when that component is failing.</summary>
/// <remarks>
/// Let N be the number of calls to a component when everything is healthy, and F the number when it fails. A call from v to w
/// with a attempts adds N(v) to N(w). It adds a · F(v) to F(w) if v fails with w, because the callers of v then retry too,
/// and a · N(v) if v continues without w.
/// </remarks>
internal sealed class RetryCallCounts
{
    private readonly Dictionary<int, double> _callsWhenFailing = [];

    public RetryCallCounts(RequestPaths paths)
    {
        var callsWhenHealthy = new Dictionary<int, double> { [paths.EntryComponent] = 1 };
        _callsWhenFailing[paths.EntryComponent] = 1;
        foreach (var hop in paths.Calls)
        {
            callsWhenHealthy[hop.To] = callsWhenHealthy.GetValueOrDefault(hop.To) + callsWhenHealthy[hop.From];
            var callsToCaller = hop.IsFailurePropagated ? _callsWhenFailing[hop.From] : callsWhenHealthy[hop.From];
            _callsWhenFailing[hop.To] = _callsWhenFailing.GetValueOrDefault(hop.To) + (hop.Attempts * callsToCaller);
        }
    }

    /// <summary>The sum, over all paths to the component, of the product of the attempts. Values above 2⁵³ are rounded.</summary>
    public double this[int component] => _callsWhenFailing[component];
}
