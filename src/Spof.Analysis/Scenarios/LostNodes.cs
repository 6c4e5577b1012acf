using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>Represents the components and domains that fail in a simulation.</summary>
/// <param name="Ids">The sorted ids of the components and domains.</param>
/// <param name="Components">The number of failed instances, by component index.</param>
/// <param name="Domains">A flag for each domain that is true if the domain fails.</param>
internal sealed record LostNodes(ImmutableArray<string> Ids, Dictionary<int, int> Components, bool[] Domains)
{
    /// <summary>The components that go down because their remaining instances cannot carry the load.</summary>
    public OverloadsAfter Overloads { get; init; } = OverloadsAfter.None;

    /// <param name="index">The target, with all simulated fixes applied.</param>
    /// <param name="nodes">The components and domains that fail.</param>
    /// <param name="today">The target without fixes; null if there are none. Instances that a fix adds do not fail.</param>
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

    /// <summary>Returns the number of instances that fail with a whole component, excluding those that a fix added.</summary>
    public static int InstancesOf(string id, Component changed, TargetIndex? today) =>
        today?.IndexOf(id) is >= 0 and var c && today.Components[c].Instances.Min is { } before && before < changed.Instances.Min
            ? before
            : Redundancy.Never;

    /// <summary>
    /// Returns the components of which one instance hosts a pod, queue or topic that a caller requires without an alternative.
    /// The result is empty for any other component.
    /// </summary>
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

    /// <summary>Returns true if a hosting component loses any instance, because that one might host the component.</summary>
    private bool MayGoWithAnInstance(TargetIndex index, Component part) =>
        HoldersOf(index, part).Any(c => Components.GetValueOrDefault(c) > 0 || index.Shares[c].LostWith(Domains) > 0);
}
