using Spof.Analysis.Graphs;
using Spof.Text;

namespace Spof.Analysis.CutSets;

/// <summary>
/// The subgraph of a target that a change can affect: the changed components, those whose dependencies changed, and all their
/// dependents. Their other direct dependencies are included as boundary components, whose cut sets are already known.
/// </summary>
internal sealed class ChangedPart
{
    private readonly Dictionary<Mode, FunctionGraph> _graphs = [];

    private ChangedPart(TargetIndex index, int[] endBefore, int[] entryPoints)
    {
        Index = index;
        EndBefore = endBefore;
        EntryPoints = entryPoints;
        Events = EventTable.All(index);
    }

    /// <summary>The subgraph as a target of its own. Domains keep their original indexes.</summary>
    public TargetIndex Index { get; }

    /// <summary>For each component, its index in the original target if it is a boundary component; otherwise, -1.</summary>
    public int[] EndBefore { get; }

    /// <summary>For each entry point of the subgraph, its index in the original target.</summary>
    public int[] EntryPoints { get; }

    /// <summary>The event table for each <see cref="Universe"/>.</summary>
    public EventTable[] Events { get; }

    /// <summary>Returns the function graph of the subgraph for one mode, with optimistic assumptions about unknowns.</summary>
    public FunctionGraph Graph(Mode mode) =>
        _graphs.GetOrAdd(mode, _ => FunctionGraphBuilder.Build(Index, mode, Reading.Favourable));

    /// <summary>Determines the subgraph that a change affects.</summary>
    /// <param name="before">The original target.</param>
    /// <param name="changed">The changed target. Components and dependencies are compared by reference.</param>
    /// <returns>
    /// Null when the change may affect everything, because the components, IDs, domains or entry points differ.
    /// </returns>
    public static ChangedPart? Between(NeedIndex before, DeploymentTarget changed)
    {
        var index = before.Index;
        if (
            changed.Domains != index.Target.Domains
            || changed.EntryPoints != index.Target.EntryPoints
            || ChangedComponents(index, changed) is not { } components
        )
        {
            return null;
        }

        var dependencies = Differences(index.Target.Dependencies, changed.Dependencies);
        var touched = Touched(
            before,
            components
                .Keys.Concat(dependencies.Where(d => d < index.Target.Dependencies.Length).Select(index.Dependencies.From))
                .Concat(
                    dependencies
                        .Where(d => d < changed.Dependencies.Length)
                        .Select(d => index.IndexOf(changed.Dependencies[d].From))
                )
        );

        ImmutableArray<Dependency> needs =
        [
            .. touched
                .SelectMany(c => before.DependenciesOf(c).ToArray())
                .Union(dependencies)
                .Where(d => d < changed.Dependencies.Length)
                .Order()
                .Select(d => changed.Dependencies[d]),
        ];
        var ends = needs.SelectMany(d => d.Targets).Select(index.IndexOf).Where(c => c >= 0).Except(touched).ToHashSet();
        int[] entryPoints = [.. touched.SelectMany(c => before.EntryPoints[c]).Order()];
        var part = new TargetIndex(
            changed with
            {
                Components = [.. touched.Concat(ends).Select(c => components.GetValueOrDefault(c) ?? index.Components[c])],
                Dependencies = needs,
                EntryPoints = [.. entryPoints.Select(e => changed.EntryPoints[e])],
            },
            index.Domains
        );
        return new ChangedPart(
            part,
            [.. part.Components.Select(c => index.IndexOf(c.Id) is var number && ends.Contains(number) ? number : -1)],
            entryPoints
        );
    }

    /// <summary>
    /// Returns the changed components by index, or null if IDs changed or a component is placed in a new domain.
    /// </summary>
    private static Dictionary<int, Component>? ChangedComponents(TargetIndex index, DeploymentTarget changed)
    {
        var before = index.Target.Components;
        if (changed.Components.Length != before.Length)
        {
            return null;
        }

        var components = new Dictionary<int, Component>();
        foreach (var c in Differences(before, changed.Components))
        {
            var component = changed.Components[c];
            if (
                component.Id != before[c].Id
                || !component.Aliases.AsSpan().SequenceEqual(before[c].Aliases.AsSpan())
                || component.Placements.Any(p => p.Shares.Any(s => index.Domains.IndexOf(s.DomainId) < 0))
            )
            {
                return null;
            }

            components.Add(index.IndexOf(component.Id), component);
        }

        return components;
    }

    /// <summary>Returns the indexes at which the arrays do not contain the same object.</summary>
    private static List<int> Differences<T>(ImmutableArray<T> before, ImmutableArray<T> after)
        where T : class
    {
        var differences = new List<int>();
        for (var i = 0; before != after && i < Math.Max(before.Length, after.Length); i++)
        {
            if (i >= before.Length || i >= after.Length || !ReferenceEquals(before[i], after[i]))
            {
                differences.Add(i);
            }
        }

        return differences;
    }

    /// <summary>
    /// Returns the changed components and all their transitive dependents. The original graph is sufficient, because a component
    /// with a new dependency is already among the changed ones.
    /// </summary>
    private static HashSet<int> Touched(NeedIndex before, IEnumerable<int> changed)
    {
        var touched = changed.Where(c => c >= 0).ToHashSet();
        var open = new Stack<int>(touched);
        while (open.TryPop(out var component))
        {
            foreach (var user in before.UsersOf(component))
            {
                if (touched.Add(user))
                {
                    open.Push(user);
                }
            }
        }

        return touched;
    }
}
