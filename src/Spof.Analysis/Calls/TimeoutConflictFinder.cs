namespace Spof.Analysis.Calls;

/// <summary>
/// Finds components that may wait longer for a dependency than their callers wait for them. Timeouts must decrease along a
/// request path, or inner calls keep working after the caller has given up.
/// </summary>
internal static class TimeoutConflictFinder
{
    /// <summary>A component whose caller times out while the component may still be waiting for its own dependencies.</summary>
    /// <param name="OuterCall">The incoming call that times out first.</param>
    /// <param name="OuterTimeoutSeconds">The per-attempt timeout of the incoming call.</param>
    /// <param name="InnerCalls">The outgoing calls that may take longer, the longest first.</param>
    internal sealed record TimeoutConflict(
        ComponentCall OuterCall,
        double OuterTimeoutSeconds,
        IReadOnlyList<ComponentCall> InnerCalls
    )
    {
        /// <summary>True when both timeouts are configured explicitly instead of being library defaults.</summary>
        public bool HasExplicitTimeouts =>
            OuterCall.ClientResilience?.DefaultLimit is null && InnerCalls[0].ClientResilience?.DefaultLimit is null;
    }

    /// <summary>Returns at most one conflict for each component, in component order.</summary>
    public static IEnumerable<TimeoutConflict> FindConflicts(RequestPaths paths)
    {
        var incomingCalls = paths.Calls.ToLookup(h => h.To);
        var outgoingCalls = paths.Calls.ToLookup(h => h.From);
        foreach (var component in paths.Components)
        {
            if (FindCallWithShortestTimeout(incomingCalls[component]) is not { } outer)
            {
                continue;
            }

            var seconds = outer.ClientResilience!.TimeoutSeconds!.Value;
            ComponentCall[] longer =
            [
                .. outgoingCalls[component]
                    .Where(h => h.MaxWaitSeconds > seconds && (h.Dependency.Access & outer.Dependency.Access) != 0)
                    .OrderByDescending(h => h.ClientResilience!.DefaultLimit is null)
                    .ThenByDescending(h => h.MaxWaitSeconds)
                    .ThenBy(h => h.To),
            ];
            if (longer.Length > 0)
            {
                yield return new TimeoutConflict(outer, seconds, longer);
            }
        }
    }

    /// <summary>
    /// Returns the incoming call that times out first, preferring explicit timeouts to defaults. A caller with several clients
    /// counts with its longest timeout, because it is unknown which client a request uses. Callers with an unknown timeout are
    /// skipped.
    /// </summary>
    private static ComponentCall? FindCallWithShortestTimeout(IEnumerable<ComponentCall> callers)
    {
        var longestCallPerCaller = callers
            .GroupBy(call => call.From)
            .Where(calls => calls.All(call => call.ClientResilience?.TimeoutSeconds is not null))
            .Select(calls => calls.MaxBy(call => call.ClientResilience!.TimeoutSeconds)!);
        return longestCallPerCaller
            .OrderByDescending(call => call.ClientResilience!.DefaultLimit is null)
            .ThenBy(call => call.ClientResilience!.TimeoutSeconds)
            .ThenBy(call => call.From)
            .FirstOrDefault();
    }
}
