namespace Spof.Linking;

/// <summary>Pairs a dependency found in code with the graph edge that it resolves to.</summary>
/// <param name="Code">The dependency found in code.</param>
/// <param name="Edge">The resolved edge, or null if the address is unresolved.</param>
internal sealed record LinkedDependency(CodeDependency Code, Dependency? Edge)
{
    /// <summary>The setting that holds the address, or null if the address is hard-coded.</summary>
    public Setting? Setting { get; init; }
}

/// <summary>
/// Merges a dependency and its fallbacks into one edge that any of them satisfies. A fallback is never a hard dependency on its
/// own, even if the dependency that it replaces is unresolved.
/// </summary>
internal static class FallbackEdgeMerger
{
    /// <summary>The maximum number of fallback chains to follow from one fallback. Real code has one or two.</summary>
    private const int MaxPaths = 64;

    public static IEnumerable<Dependency> MergeFallbacks(IReadOnlyList<LinkedDependency> linked)
    {
        if (linked.All(l => l.Code.AlternativeTo.IsEmpty))
        {
            return linked.Select(l => l.Edge).OfType<Dependency>();
        }

        var byId = new Dictionary<string, LinkedDependency>(StringComparer.Ordinal);
        foreach (var one in linked)
        {
            byId.TryAdd(one.Code.Id, one);
        }

        var joined = new Dictionary<LinkedDependency, List<Dependency>>(ReferenceEqualityComparer.Instance);
        var chainMembers = new HashSet<LinkedDependency>(ReferenceEqualityComparer.Instance);
        var seenTargetSets = new HashSet<string>(StringComparer.Ordinal);
        foreach (var last in linked.Where(l => IsLastFallback(l)))
        {
            joined.Add(last, MergeChainsEndingAt(last, byId, chainMembers, seenTargetSets));
        }

        return linked.SelectMany(GetEdges);

        IEnumerable<Dependency> GetEdges(LinkedDependency dependency)
        {
            if (joined.TryGetValue(dependency, out var edges))
            {
                return edges;
            }

            if (
                dependency.Edge is null
                || (dependency.Edge.Strength == DependencyStrength.Soft && chainMembers.Contains(dependency))
            )
            {
                return [];
            }

            return [dependency.Edge];
        }
    }

    /// <summary>
    /// Returns true for a fallback that has no further fallback. It is recognized by its hard strength: its failure reaches
    /// the caller.
    /// </summary>
    private static bool IsLastFallback(LinkedDependency linked) =>
        !linked.Code.AlternativeTo.IsEmpty && linked.Edge is { Strength: DependencyStrength.Hard };

    private static List<Dependency> MergeChainsEndingAt(
        LinkedDependency last,
        Dictionary<string, LinkedDependency> byId,
        HashSet<LinkedDependency> chainMembers,
        HashSet<string> seenTargetSets
    )
    {
        var edges = new List<Dependency>();
        var unknown = default(UnknownFact);
        foreach (var path in GetFallbackChains(last, byId))
        {
            if (path.Length == 1 || path.Any(p => p.Edge is null))
            {
                var missing = path.FirstOrDefault(p => p.Edge is null)?.Code.Name ?? last.Code.AlternativeTo[0];
                unknown ??= new UnknownFact(
                    UnknownFact.StrengthSubject,
                    $"'{last.Code.Name}' is the fallback for '{missing}', whose address is unresolved",
                    last.Edge!.Evidence.FirstOrDefault()?.At
                );
                continue;
            }

            if (path.Any(p => p.Edge!.Strength == DependencyStrength.Hard && p.Code.AlternativeTo.IsEmpty))
            {
                continue; // The chain contains a dependency that the caller requires regardless of the fallback.
            }

            chainMembers.UnionWith(path);
            var edge = CombineEdges(last.Edge!, [.. path.Select(p => p.Edge!)]);
            var edgeKey = string.Join('\n', edge.Targets.Order(StringComparer.Ordinal)) + edge.Access + edge.Phase;
            if (seenTargetSets.Add(edgeKey))
            {
                edges.Add(edge);
            }
        }

        if (edges.Count > 0 || chainMembers.Contains(last))
        {
            return edges;
        }

        // The fallback could not be merged. It is still called, but its failure alone breaks nothing.
        return unknown is null
            ? [last.Edge! with { Strength = DependencyStrength.Soft, Unknowns = [] }]
            : [last.Edge! with { Strength = DependencyStrength.Unknown, Unknowns = [unknown] }];
    }

    /// <summary>Returns each chain of dependencies that leads from a primary dependency to the given last fallback.</summary>
    private static IEnumerable<ImmutableArray<LinkedDependency>> GetFallbackChains(
        LinkedDependency last,
        Dictionary<string, LinkedDependency> byId
    )
    {
        var pending = new Stack<ImmutableArray<LinkedDependency>>();
        pending.Push([last]);
        for (var found = 0; found < MaxPaths && pending.TryPop(out var path); )
        {
            var before = path[0]
                .Code.AlternativeTo.Select(id => byId.GetValueOrDefault(id))
                .OfType<LinkedDependency>()
                .Where(b => !path.Contains(b))
                .ToArray();
            if (before.Length == 0)
            {
                found++;
                yield return path;
                continue;
            }

            foreach (var first in before.Reverse())
            {
                pending.Push(path.Insert(0, first));
            }
        }
    }

    private static Dependency CombineEdges(Dependency last, ImmutableArray<Dependency> path) =>
        last with
        {
            Targets = [.. path.SelectMany(p => p.Targets).Distinct(StringComparer.Ordinal)],
            Needed = 1,
            CodeDependencyIds = [.. path.SelectMany(p => p.CodeDependencyIds)],
            Reaches = path.All(p => p.Reaches == last.Reaches) ? last.Reaches : AccessModes.Both,
            Evidence = [.. path.SelectMany(p => p.Evidence).Distinct().OrderBy(e => e.Layer)],
        };
}
