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
    private const int MaxChains = 64;

    public static IEnumerable<Dependency> MergeFallbacks(IReadOnlyList<LinkedDependency> linked)
    {
        if (linked.All(l => l.Code.AlternativeTo.IsEmpty))
        {
            return linked.Select(l => l.Edge).OfType<Dependency>();
        }

        var byId = new Dictionary<string, LinkedDependency>(StringComparer.Ordinal);
        foreach (var entry in linked)
        {
            byId.TryAdd(entry.Code.Id, entry);
        }

        var mergedEdgesByLastFallback = new Dictionary<LinkedDependency, List<Dependency>>(ReferenceEqualityComparer.Instance);
        var chainMembers = new HashSet<LinkedDependency>(ReferenceEqualityComparer.Instance);
        var seenTargetSets = new HashSet<string>(StringComparer.Ordinal);
        foreach (var last in linked.Where(l => IsLastFallback(l)))
        {
            mergedEdgesByLastFallback.Add(last, MergeChainsEndingAt(last, byId, chainMembers, seenTargetSets));
        }

        return linked.SelectMany(GetEdges);

        IEnumerable<Dependency> GetEdges(LinkedDependency dependency)
        {
            if (mergedEdgesByLastFallback.TryGetValue(dependency, out var edges))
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
        foreach (var chain in GetFallbackChains(last, byId))
        {
            if (chain.Length == 1 || chain.Any(p => p.Edge is null))
            {
                var unresolvedName = chain.FirstOrDefault(p => p.Edge is null)?.Code.Name ?? last.Code.AlternativeTo[0];
                unknown ??= new UnknownFact(
                    UnknownFact.StrengthSubject,
                    $"'{last.Code.Name}' is the fallback for '{unresolvedName}', whose address is unresolved",
                    last.Edge!.Evidence.FirstOrDefault()?.At
                );
                continue;
            }

            if (chain.Any(p => p.Edge!.Strength == DependencyStrength.Hard && p.Code.AlternativeTo.IsEmpty))
            {
                continue; // The chain contains a dependency that the caller requires regardless of the fallback.
            }

            chainMembers.UnionWith(chain);
            var edge = CombineEdges(last.Edge!, [.. chain.Select(p => p.Edge!)]);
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
        for (var chainCount = 0; chainCount < MaxChains && pending.TryPop(out var chain); )
        {
            var predecessors = chain[0]
                .Code.AlternativeTo.Select(id => byId.GetValueOrDefault(id))
                .OfType<LinkedDependency>()
                .Where(b => !chain.Contains(b))
                .ToArray();
            if (predecessors.Length == 0)
            {
                chainCount++;
                yield return chain;
                continue;
            }

            foreach (var predecessor in predecessors.Reverse())
            {
                pending.Push(chain.Insert(0, predecessor));
            }
        }
    }

    private static Dependency CombineEdges(Dependency last, ImmutableArray<Dependency> chain) =>
        last with
        {
            Targets = [.. chain.SelectMany(p => p.Targets).Distinct(StringComparer.Ordinal)],
            Needed = 1,
            CodeDependencyIds = [.. chain.SelectMany(p => p.CodeDependencyIds)],
            Reaches = chain.All(p => p.Reaches == last.Reaches) ? last.Reaches : AccessModes.Both,
            Evidence = [.. chain.SelectMany(p => p.Evidence).Distinct().OrderBy(e => e.Layer)],
        };
}
