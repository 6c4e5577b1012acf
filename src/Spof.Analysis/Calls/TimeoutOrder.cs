namespace Spof.Analysis.Calls;

/// <summary>
/// Finds components that may wait longer for a dependency than their callers wait for them. Timeouts must decrease along a
/// request path, or inner calls keep working after the caller has given up.
/// </summary>
internal static class TimeoutOrder
{
    /// <param name="Outer">The incoming call that times out first.</param>
    /// <param name="Seconds">The per-attempt timeout of the incoming call.</param>
    /// <param name="Inner">The outgoing calls that may take longer, the longest first.</param>
    internal sealed record Conflict(ComponentCall Outer, double Seconds, IReadOnlyList<ComponentCall> Inner)
    {
        /// <summary>True when both timeouts are configured explicitly instead of being library defaults.</summary>
        public bool IsStated => Outer.Client?.DefaultLimit is null && Inner[0].Client?.DefaultLimit is null;
    }

    /// <summary>Returns at most one conflict for each component, in component order.</summary>
    public static IEnumerable<Conflict> ConflictsIn(RequestPaths paths)
    {
        var callers = paths.Hops.ToLookup(h => h.To);
        var calls = paths.Hops.ToLookup(h => h.From);
        foreach (var component in paths.Components)
        {
            if (Shortest(callers[component]) is not { } outer)
            {
                continue;
            }

            var seconds = outer.Client!.TimeoutSeconds!.Value;
            ComponentCall[] longer =
            [
                .. calls[component]
                    .Where(h => h.Longest > seconds && (h.Dependency.Access & outer.Dependency.Access) != 0)
                    .OrderByDescending(h => h.Client!.DefaultLimit is null)
                    .ThenByDescending(h => h.Longest)
                    .ThenBy(h => h.To),
            ];
            if (longer.Length > 0)
            {
                yield return new Conflict(outer, seconds, longer);
            }
        }
    }

    /// <summary>
    /// Returns the incoming call that times out first, preferring explicit timeouts to defaults. A caller with several clients
    /// counts with its longest timeout, because it is unknown which client a request uses. Callers with an unknown timeout are
    /// skipped.
    /// </summary>
    private static ComponentCall? Shortest(IEnumerable<ComponentCall> callers) =>
        callers
            .GroupBy(h => h.From)
            .Where(g => g.All(h => h.Client?.TimeoutSeconds is not null))
            .Select(g => g.MaxBy(h => h.Client!.TimeoutSeconds)!)
            .OrderByDescending(h => h.Client!.DefaultLimit is null)
            .ThenBy(h => h.Client!.TimeoutSeconds)
            .ThenBy(h => h.From)
            .FirstOrDefault();
}
