using Spof.Text;

namespace Spof.Linking;

/// <summary>
/// Finds the routes that a call may mean: the address before its path can add to the start, so that the ends are compared. A call costs the same however many
/// routes there are.
/// </summary>
/// <typeparam name="T">A group of routes.</typeparam>
internal sealed class RouteIndex<T>
{
    private const string AnyMethod = "ANY";
    private const string Hole = "{}";

    private readonly IReadOnlyList<T> _groups;
    private readonly Ending _all = new();

    /// <param name="groups">All routes of the called program.</param>
    /// <param name="routesOf">Method and path of each route of a group.</param>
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

    /// <summary>The groups that hold the routes with which most words of a call agree; none where no route fits.</summary>
    /// <param name="called">Method and path as the caller writes them; null where its code does not show them.</param>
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

    /// <summary>The last segments of some paths.</summary>
    private sealed class Ending
    {
        /// <summary>By the segment before them.</summary>
        public Dictionary<string, Ending> Longer { get; } = new(StringComparer.OrdinalIgnoreCase);

        /// <summary>Of the routes that end so.</summary>
        public HashSet<(string Method, int Group)> Routes { get; } = [];
    }
}
