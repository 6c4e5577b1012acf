namespace Spof.Analysis.Calls;

/// <summary>
/// Finds calls that can wait forever, because neither they nor any earlier call on the request path has a timeout.
/// </summary>
internal static class EndlessWaits
{
    /// <summary>Returns the calls that are known to have no timeout, in request order.</summary>
    public static IEnumerable<ComponentCall> CallsWithoutLimit(RequestPaths paths)
    {
        var waits = new HashSet<int> { paths.Entry };
        foreach (var hop in paths.Hops)
        {
            if (hop.Client is { IsUnlimited: true } && waits.Contains(hop.From))
            {
                waits.Add(hop.To);
                yield return hop;
            }
        }
    }
}
