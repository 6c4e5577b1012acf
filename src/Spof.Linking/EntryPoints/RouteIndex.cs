using Spof.Text;

namespace Spof.Linking;

/// <summary>
/// Finds the routes that a call may target. Paths are matched from the end, because the client's base address can add a prefix.
/// The cost of a lookup does not depend on the number of routes.
/// </summary>
/// <typeparam name="T">The type of a route group.</typeparam>
internal sealed class RouteIndex<T>
{
    private const string AnyMethod = "ANY";
    private const string Hole = "{}";

    private readonly IReadOnlyList<T> _groups;
    private readonly Ending _all = new();

    /// <summary>Builds the index.</summary>
    /// <param name="groups">The route groups of the called program.</param>
    /// <param name="routesOf">Returns the routes of a group, each as "METHOD /path".</param>
    public RouteIndex(IReadOnlyList<T> groups, Func<T, ImmutableArray<string>> routesOf)
    {
        _groups = groups;
        for (var i = 0; i < groups.Count; i++)
        {
            foreach (var (method, path) in routesOf(groups[i]).Select(Split))
            {
                var ending = _all;
                foreach (var segment in Enumerable.Reverse(path))
                {
                    ending = ending.Longer.GetOrNew(segment.Contains('{', StringComparison.Ordinal) ? Hole : segment);
                    ending.Routes.Add((method, i));
                }
            }
        }
    }

    /// <summary>Returns the groups whose routes share the most literal segments with a call. Empty if no route matches.</summary>
    /// <param name="called">The method and path in the caller's code, or null if they are unknown.</param>
    public ImmutableArray<T> GroupsFor(string? called)
    {
        var (method, path) = Split(called ?? "");
        List<(Ending Ending, int Words)> fitting = [(_all, 0)];
        foreach (var segment in Enumerable.Reverse(path))
        {
            fitting =
            [
                .. fitting.SelectMany(f =>
                    Longer(f.Ending, Hole, f.Words).Concat(segment == Hole ? [] : Longer(f.Ending, segment, f.Words + 1))
                ),
            ];
        }

        var best = (
            from one in fitting
            where one.Words > 0
            from route in one.Ending.Routes
            where route.Method == AnyMethod || route.Method == method
            group route.Group by one.Words
        ).MaxBy(same => same.Key);
        return best is null ? [] : [.. best.Distinct().Order().Select(i => _groups[i])];
    }

    private static IEnumerable<(Ending, int)> Longer(Ending ending, string segment, int words) =>
        ending.Longer.TryGetValue(segment, out var longer) ? [(longer, words)] : [];

    private static (string Method, string[] Path) Split(string route)
    {
        var parts = route.Split(' ', 2);
        return (parts[0], parts.Length == 1 ? [] : parts[1].Split('/', StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Represents a path suffix in the trie of reversed paths.</summary>
    private sealed class Ending
    {
        /// <summary>The longer suffixes, by the segment that precedes this suffix.</summary>
        public Dictionary<string, Ending> Longer { get; } = new(StringComparer.OrdinalIgnoreCase);

        /// <summary>The HTTP method and group index of each route that ends with this suffix.</summary>
        public HashSet<(string Method, int Group)> Routes { get; } = [];
    }
}
