namespace Spof.Analysis.Calls;

/// <summary>
/// Compares, at each component of a request, how long its callers wait for it with how long it may wait itself. Waiting must get shorter from the
/// outside to the inside, or the work of the inner one is for nobody.
/// </summary>
internal static class TimeoutOrder
{
    /// <param name="Outer">The caller that gives up first.</param>
    /// <param name="Seconds">How long it waits for one answer.</param>
    /// <param name="Inner">Calls of the component that may take longer, the longest first.</param>
    internal sealed record Conflict(ComponentCall Outer, double Seconds, IReadOnlyList<ComponentCall> Inner)
    {
        /// <summary>True when both times are written by someone, and no default of a library takes part.</summary>
        public bool IsStated => Outer.Client?.DefaultLimit is null && Inner[0].Client?.DefaultLimit is null;
    }

    /// <summary>At most one for each component, in the order of the components.</summary>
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
    /// The hop of the caller that gives up first. One that has several clients for the component waits as long as the most patient of them, for
    /// which of them takes which path is not known; and one whose time is not known is left out. A stated time goes before a default.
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
