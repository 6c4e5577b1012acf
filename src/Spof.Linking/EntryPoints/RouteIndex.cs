using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Finds the routes that a call may target. Paths are matched from the end, because the client's base address can add a prefix.
/// The cost of a lookup does not depend on the number of routes.
/// </summary>
/// <typeparam name="T">The type of a route group.</typeparam>
internal sealed class RouteIndex<T>
{
    private const string AnyMethod = "ANY";
    private const string ParameterPlaceholder = "{}";

    private readonly IReadOnlyList<T> _groups;
    private readonly PathSuffixNode _root = new();

    /// <summary>Builds the index.</summary>
    /// <param name="groups">The route groups of the called program.</param>
    /// <param name="getRoutes">Returns the routes of a group, each as "METHOD /path".</param>
    public RouteIndex(IReadOnlyList<T> groups, Func<T, ImmutableArray<string>> getRoutes)
    {
        _groups = groups;
        for (var i = 0; i < groups.Count; i++)
        {
            foreach (var (method, path) in getRoutes(groups[i]).Select(ParseRoute))
            {
                var node = _root;
                foreach (var segment in Enumerable.Reverse(path))
                {
                    node = node.Children.GetOrAddNew(
                        segment.Contains('{', StringComparison.Ordinal) ? ParameterPlaceholder : segment
                    );
                    node.Routes.Add((method, i));
                }
            }
        }
    }

    /// <summary>Returns the groups whose routes share the most literal segments with a call. Empty if no route matches.</summary>
    /// <param name="called">The method and path in the caller's code, or null if they are unknown.</param>
    public ImmutableArray<T> FindMatchingGroups(string? called)
    {
        var (method, path) = ParseRoute(called ?? "");

        // Each match is a path suffix that fits the call so far, with its number of literal (non-parameter) segments.
        List<(PathSuffixNode Ending, int Words)> matches = [(_root, 0)];
        foreach (var segment in Enumerable.Reverse(path))
        {
            matches =
            [
                .. matches.SelectMany(f =>
                    MatchPrecedingSegment(f.Ending, ParameterPlaceholder, f.Words)
                        .Concat(segment == ParameterPlaceholder ? [] : MatchPrecedingSegment(f.Ending, segment, f.Words + 1))
                ),
            ];
        }

        var groupsByLiteralCount =
            from match in matches
            where match.Words > 0
            from route in match.Ending.Routes
            where route.Method == AnyMethod || route.Method == method
            group route.Group by match.Words;
        var best = groupsByLiteralCount.MaxBy(grouping => grouping.Key);
        return best is null ? [] : [.. best.Distinct().Order().Select(i => _groups[i])];
    }

    private static IEnumerable<(PathSuffixNode, int)> MatchPrecedingSegment(
        PathSuffixNode node,
        string segment,
        int literalCount
    ) => node.Children.TryGetValue(segment, out var longer) ? [(longer, literalCount)] : [];

    private static (string Method, string[] Path) ParseRoute(string route)
    {
        var parts = route.Split(ProgramEntry.NumberPrefix)[0].Split(' ', 2);
        return (parts[0], parts.Length == 1 ? [] : parts[1].Split('/', StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Represents a path suffix in the trie of reversed paths.</summary>
    private sealed class PathSuffixNode
    {
        /// <summary>The longer suffixes, by the segment that precedes this suffix.</summary>
        public Dictionary<string, PathSuffixNode> Children { get; } = new(StringComparer.OrdinalIgnoreCase);

        /// <summary>The HTTP method and group index of each route that ends with this suffix.</summary>
        public HashSet<(string Method, int Group)> Routes { get; } = [];
    }
}
