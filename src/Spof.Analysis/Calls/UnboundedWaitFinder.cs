namespace Spof.Analysis.Calls;

/// <summary>
/// Finds calls that can wait forever, because neither they nor any earlier call on the request path has a timeout.
/// </summary>
internal static class UnboundedWaitFinder
{
    /// <summary>Returns the calls that are known to have no timeout, in request order.</summary>
    public static IEnumerable<ComponentCall> FindCallsWithoutTimeout(RequestPaths paths)
    {
        var waitingComponents = new HashSet<int> { paths.EntryComponent };
        foreach (var hop in paths.Calls)
        {
            if (hop.ClientResilience is { IsUnlimited: true } && waitingComponents.Contains(hop.From))
            {
                waitingComponents.Add(hop.To);
                yield return hop;
            }
        }
    }
}
