using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>Represents the components and domains that fail in a simulation.</summary>
/// <param name="Ids">The sorted ids of the components and domains.</param>
/// <param name="Components">The number of failed instances, by component index.</param>
/// <param name="Domains">A flag for each domain that is true if the domain fails.</param>
internal sealed record FailedNodeSet(ImmutableArray<string> Ids, Dictionary<int, int> Components, bool[] Domains)
{
    /// <summary>The components that go down because their remaining instances cannot carry the load.</summary>
    public ResultingOverloads Overloads { get; init; } = ResultingOverloads.None;

    /// <summary>The most instances that fail because their zone or region is unknown, by component index.</summary>
    public Dictionary<int, int> PossiblyFailed { get; private init; } = [];

    /// <summary>Resolves the IDs of failed components and domains to their indexes.</summary>
    /// <param name="index">The target, with all simulated fixes applied.</param>
    /// <param name="nodes">The components and domains that fail.</param>
    /// <param name="original">The target without fixes; null if there are none. Instances that a fix adds do not fail.</param>
    /// <exception cref="ArgumentException">The target has no such component or domain.</exception>
    public static FailedNodeSet FromNodes(TargetIndex index, IReadOnlyList<FailedNode> nodes, TargetIndex? original = null)
    {
        var components = new Dictionary<int, int>();
        var domains = new List<int>();
        foreach (var (id, instances) in nodes)
        {
            if (index.IndexOf(id) is >= 0 and var component)
            {
                var failedInstances = instances ?? GetFailedInstanceCount(id, index.Components[component], original);
                components[component] = Math.Max(failedInstances, components.GetValueOrDefault(component));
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

        var componentIds = components.Keys.Select(c => index.Components[c].Id);
        var ids = componentIds.Concat(domains.Select(index.Domains.GetId)).Distinct().Order(StringComparer.Ordinal);
        var failed = new FailedNodeSet([.. ids], components, index.Domains.MarkWithDescendants(domains));
        if (domains.Count == 0)
        {
            return failed;
        }

        foreach (var job in index.DomainExposure.FindFailedJobs(failed.Domains))
        {
            components[job] = Redundancy.UnreachableThreshold;
        }

        var includesZone = domains.Exists(domain => index.Domains.GetKind(domain) > FailureDomainKind.Host);
        return includesZone
            ? failed with
            {
                PossiblyFailed = index.DomainExposure.CountPossiblyFailedInstances(failed.Domains),
            }
            : failed;
    }

    public IEnumerable<int> GetFailedFunctions(FunctionGraph graph)
    {
        for (var f = 0; f < graph.FunctionCount; f++)
        {
            if (IsFunctionFailed(graph, f))
            {
                yield return f;
            }
        }
    }

    public bool IsFunctionFailed(FunctionGraph graph, int function)
    {
        var component = graph.ComponentByFunction[function];
        var threshold = LeafCutSets.GetDomainThreshold(graph, function);
        if (Overloads.IsOverloaded(component, graph.Case))
        {
            return true;
        }

        if (Components.TryGetValue(component, out var instances) && instances >= threshold)
        {
            return true;
        }

        var canFailWithDomains = threshold != Redundancy.UnreachableThreshold;
        if (canFailWithDomains && graph.Index.Distributions[component].CountFailedInstances(Domains) >= threshold)
        {
            return true;
        }

        return graph.Case == AnalysisCase.WorstCase
            && (
                (PossiblyFailed.TryGetValue(component, out var possible) && possible >= threshold)
                || CanFailWithHostInstance(graph.Index, graph.Index.Components[component])
            );
    }

    /// <summary>
    /// Returns the number of instances that fail with a whole component, excluding those that a fix added. If no fix added any,
    /// the result is <see cref="Redundancy.UnreachableThreshold"/>, which is larger than any count and so means all instances.
    /// </summary>
    public static int GetFailedInstanceCount(string id, Component changed, TargetIndex? original)
    {
        if (original?.IndexOf(id) is not (>= 0 and var component))
        {
            return Redundancy.UnreachableThreshold;
        }

        var before = original.Components[component].Instances.Min;
        return before < changed.Instances.Min ? before.Value : Redundancy.UnreachableThreshold;
    }

    /// <summary>
    /// For a pod, queue or topic that a caller requires without an alternative, returns the components that may host it, such as
    /// the members of its broker cluster. The result is empty for any other component.
    /// </summary>
    public static IEnumerable<int> FindHostingComponents(TargetIndex index, Component hosted)
    {
        if (
            hosted.HostedBy is not { } hostId
            || index.IndexOf(hostId) < 0
            || !index.Target.Dependencies.Any(d => d.Targets is [var only] && only == hosted.Id)
        )
        {
            return [];
        }

        var members = index.Components[index.IndexOf(hostId)].CanFail
            ? [hostId]
            : index.Target.Dependencies.Where(d => d.From == hostId && d.Targets.Length > 1).SelectMany(d => d.Targets);
        return members.Select(index.IndexOf).Where(c => c >= 0);
    }

    /// <summary>Returns true if a hosting component loses any instance, because that one might host the component.</summary>
    private bool CanFailWithHostInstance(TargetIndex index, Component hosted) =>
        FindHostingComponents(index, hosted)
            .Any(c =>
                Components.GetValueOrDefault(c) > 0
                || PossiblyFailed.ContainsKey(c)
                || index.Distributions[c].CountFailedInstances(Domains) > 0
            );
}
