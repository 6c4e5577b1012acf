namespace Spof.Linking;

/// <summary>Finds the routes that a call may mean: the address before its path can add to the start, so that the ends are compared.</summary>
internal static class CalledRoute
{
    /// <summary>The groups that hold the routes which fit a call best; none where no route fits.</summary>
    /// <param name="groups">All routes of the called program.</param>
    /// <param name="called">Method and path as the caller writes them; null where its code does not show them.</param>
    public static ImmutableArray<RouteGroup> GroupsFor(IEnumerable<RouteGroup> groups, string? called) => GroupsFor(groups, g => g.Routes, called);

    /// <summary>The same for any groups of routes.</summary>
    public static ImmutableArray<T> GroupsFor<T>(IEnumerable<T> groups, Func<T, ImmutableArray<string>> routesOf, string? called)
    {
        var fitting = called is null ? [] : groups.SelectMany(g => routesOf(g), (g, r) => (Group: g, Fit: FitOf(called, r))).Where(f => f.Fit > 0).ToArray();
        return [.. fitting.Where(f => f.Fit == fitting.Max(o => o.Fit)).Select(f => f.Group).Distinct()];
    }

    /// <summary>How many words agree; 0 for another route.</summary>
    private static int FitOf(string called, string route)
    {
        var (wantedMethod, wanted) = Split(called);
        var (method, path) = Split(route);
        if ((method != "ANY" && method != wantedMethod) || path.Length < wanted.Length)
        {
            return 0;
        }

        var words = 0;
        for (var i = 1; i <= wanted.Length; i++)
        {
            var isHole = path[^i].Contains('{', StringComparison.Ordinal);
            if (!isHole && !string.Equals(path[^i], wanted[^i], StringComparison.OrdinalIgnoreCase))
            {
                return 0;
            }

            words += isHole ? 0 : 1;
        }

        return words;
    }

    private static (string Method, string[] Path) Split(string route)
    {
        var parts = route.Split(' ', 2);
        return (parts[0], parts.Length == 1 ? [] : parts[1].Split('/', StringSplitOptions.RemoveEmptyEntries));
    }
}
