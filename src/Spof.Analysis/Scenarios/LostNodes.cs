using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>What is gone.</summary>
/// <param name="Ids">Ids of the components and domains, in order.</param>
/// <param name="Components">Lost components, each with the number of instances that are gone.</param>
/// <param name="Domains">True for each lost domain.</param>
internal sealed record LostNodes(ImmutableArray<string> Ids, Dictionary<int, int> Components, bool[] Domains)
{
    /// <summary>What falls because the rest of it cannot carry the load.</summary>
    public OverloadsAfter Overloads { get; init; } = OverloadsAfter.None;

    /// <param name="index">The target, with all fixes made that are tried out.</param>
    /// <param name="nodes">What is lost.</param>
    /// <param name="today">The target as it is. What a fix adds to a component is not lost with it; null for no fixes.</param>
    /// <exception cref="ArgumentException">The target has no such component or domain.</exception>
    public static LostNodes FromNodes(TargetIndex index, IReadOnlyList<LostNode> nodes, TargetIndex? today = null)
    {
        var components = new Dictionary<int, int>();
        var domains = new List<int>();
        foreach (var (id, instances) in nodes)
        {
            if (index.IndexOf(id) is >= 0 and var component)
            {
                var lost = instances ?? InstancesOf(id, index.Components[component], today);
                components[component] = Math.Max(lost, components.GetValueOrDefault(component));
            }
            else if (index.Domains.IndexOf(id) is >= 0 and var domain)
            {
                domains.Add(domain);
            }
            else
            {
                throw new ArgumentException(
                    $"There is no component or domain '{id}' in target '{index.Target.Id}'.",
                    nameof(nodes)
                );
            }
        }

        return new(
            [
                .. components
                    .Keys.Select(c => index.Components[c].Id)
                    .Concat(domains.Select(index.Domains.IdOf))
                    .Distinct()
                    .Order(StringComparer.Ordinal),
            ],
            components,
            index.Domains.Within(domains)
        );
    }

    public IEnumerable<int> DownIn(FunctionGraph graph)
    {
        for (var f = 0; f < graph.FunctionCount; f++)
        {
            var component = graph.ComponentOf[f];
            var threshold = LeafFamilies.DomainThreshold(graph, f);
            if (
                Overloads.BringsDown(component, graph.Reading)
                || (Components.TryGetValue(component, out var instances) && instances >= threshold)
                || (threshold != Redundancy.Never && graph.Index.Shares[component].LostWith(Domains) >= threshold)
                || (graph.Reading == Reading.Unfavourable && MayGoWithAnInstance(graph.Index, graph.Index.Components[component]))
            )
            {
                yield return f;
            }
        }
    }

    /// <summary>The instances that go with a component as a whole.</summary>
    public static int InstancesOf(string id, Component changed, TargetIndex? today) =>
        today?.IndexOf(id) is >= 0 and var c && today.Components[c].Instances.Min is { } before && before < changed.Instances.Min
            ? before
            : Redundancy.Never;

    /// <summary>The components of which one instance holds a pod, queue or topic for which a caller has no other; none for any other part.</summary>
    public static IEnumerable<int> HoldersOf(TargetIndex index, Component part)
    {
        if (
            part.LivesOn is not { } whole
            || index.IndexOf(whole) < 0
            || !index.Target.Dependencies.Any(d => d.Targets is [var only] && only == part.Id)
        )
        {
            return [];
        }

        var members = index.Components[index.IndexOf(whole)].CanFail
            ? [whole]
            : index.Target.Dependencies.Where(d => d.From == whole && d.Targets.Length > 1).SelectMany(d => d.Targets);
        return members.Select(index.IndexOf).Where(c => c >= 0);
    }

    /// <summary>Nobody says which instances are gone, so that one of them may be the one that holds it.</summary>
    private bool MayGoWithAnInstance(TargetIndex index, Component part) =>
        HoldersOf(index, part).Any(c => Components.GetValueOrDefault(c) > 0 || index.Shares[c].LostWith(Domains) > 0);
}
