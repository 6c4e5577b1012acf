using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Detects domain failures whose effect is already reported for single instances. Treats every instance that is a single point of
/// failure as immune, and checks whether the domain failure still takes down the entry point.
/// </summary>
internal sealed class DuplicateImpactDetector(TargetAnalysis analysis)
{
    private readonly Dictionary<ModeSolution, FailurePropagation> _propagations = [];

    /// <summary>Returns true if single-instance failures already explain this impact of a domain failure.</summary>
    public bool IsAlreadyReported(EntryPointImpact impact)
    {
        var solution = analysis.Solutions[impact.Mode].GetSolution(impact.Cut.Verdict);
        var immune = solution.Families[(int)FailureScope.Instances][impact.EntryPoint];
        var entryFunction = solution.EntryFunctions[impact.EntryPoint];
        int[] failed = [.. GetFailedFunctions(solution.Graph, impact.Cut.Events[0], immune)];
        if (!failed.Any(solution.Graph.CanReachGate))
        {
            return solution.HardPaths.FindPath(failed, entryFunction) is null;
        }

        var propagation = _propagations.GetOrAdd(solution, _ => new FailurePropagation(solution.Graph, solution.Order));
        propagation.Run(failed);
        return !propagation.IsDown(entryFunction);
    }

    private IEnumerable<int> GetFailedFunctions(FunctionGraph graph, FailureEvent failure, CutSetFamily immune)
    {
        var index = graph.Index;
        var kind = FailureEventTable.GetDomainKind(failure.Class);
        var domain = index.Domains.IndexOf(failure.NodeId);
        foreach (var component in domain >= 0 ? index.GetComponentsInDomain(domain) : [index.IndexOf(failure.NodeId)])
        {
            var instances =
                domain >= 0
                    ? index.Distributions[component].CountFailedInstances(kind, domain, -1)
                    : LeafCutSets.CountInstancesInUnnamedDomain(graph, component, kind);
            if (
                LeafCutSets.CanMembersShareDomain(graph, component, kind)
                || IsDownWithoutImmuneInstances(graph, component, component, instances, immune)
            )
            {
                yield return component;
            }

            var primary = graph.PrimaryFunctionByComponent[component];
            if (primary != component && IsDownWithoutImmuneInstances(graph, primary, component, instances, immune))
            {
                yield return primary;
            }
        }
    }

    private bool IsDownWithoutImmuneInstances(
        FunctionGraph graph,
        int function,
        int component,
        int failedInstances,
        CutSetFamily immune
    )
    {
        var redundancy = graph.Redundancy[component];
        var instances = Math.Min(failedInstances, redundancy.Instances);
        var firstEvent = analysis.EventTables[(int)FailureScope.Instances].InstanceEventByComponent[component];
        var isPrimaryImmune = immune.HasSingle(firstEvent);
        if (graph.IsPrimary(function) && redundancy.IsPrimaryRequired)
        {
            return !isPrimaryImmune && instances > 0 && instances >= LeafCutSets.GetDomainThreshold(graph, function);
        }

        if (!redundancy.HasPrimary)
        {
            instances = isPrimaryImmune ? 0 : instances;
        }
        else if (immune.HasSingle(firstEvent + 1))
        {
            // The standbys are immune, so at most the primary fails.
            instances = isPrimaryImmune ? 0 : Math.Min(instances, 1);
        }
        else if (isPrimaryImmune)
        {
            instances = Math.Min(instances, redundancy.Instances - 1);
        }

        return instances > 0 && instances >= redundancy.Threshold;
    }
}
