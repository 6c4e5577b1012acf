using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Capacities;

/// <summary>Determines, for each single failure in a target, whether the surviving instances can handle the load.</summary>
internal static class CapacityAnalysis
{
    /// <summary>Computes the load of each component after single failures, and the overload cascades that follow.</summary>
    /// <param name="index">The target, with its loads already scaled.</param>
    /// <param name="loadFactor">The factor by which the loads were scaled.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    /// <returns>The assessment, or null when no load is declared or implied by an autoscaler.</returns>
    public static CapacityAssessment? AnalyzeCapacity(TargetIndex index, decimal loadFactor, CancellationToken cancellation)
    {
        var hasLoadInformation = Array.Exists(index.Components, c =>
            c.Capacity is not null || c.Unknowns.Any(u => u.What == UnknownFact.LoadSubject)
        );
        if (!hasLoadInformation)
        {
            return null;
        }

        var groups = Enumerable
            .Range(0, index.Components.Length)
            .Where(c => index.Components[c] is { Capacity: not null } or { CanFail: true, Instances.Max: null or > 1 });
        return new CapacityAssessment
        {
            LoadFactor = loadFactor,
            Groups = [.. groups.Select(c => SurvivorLoadCalculator.AnalyzeComponentLoad(index, c))],
            Cascades = [.. FindCascades(index, cancellation)],
        };
    }

    /// <summary>
    /// Returns the certain overload cascades, and those that occur only if instances run at their autoscaler's target.
    /// </summary>
    private static IEnumerable<CascadingFailure> FindCascades(TargetIndex index, CancellationToken cancellation)
    {
        var certain = new OverloadCascadeSimulator(index, AnalysisCase.BestCase);
        var possible = Array.Exists(index.Components, c => c.Capacity?.Source == LoadSource.Autoscaler)
            ? new OverloadCascadeSimulator(index, AnalysisCase.WorstCase)
            : null;
        int[] candidates = [.. certain.CandidateComponents.Concat(possible?.CandidateComponents ?? []).Distinct().Order()];
        foreach (var (failure, failedInstances) in EnumerateSingleFailures(index, candidates))
        {
            cancellation.ThrowIfCancellationRequested();
            var cascade = SimulateCascade(certain, failure, failedInstances, OutageCertainty.Certain);
            if (cascade is null && possible is not null)
            {
                cascade = SimulateCascade(possible, failure, failedInstances, OutageCertainty.Possible);
            }

            if (cascade is not null)
            {
                yield return cascade;
            }
        }

        CascadingFailure? SimulateCascade(
            OverloadCascadeSimulator simulator,
            FailureEvent failure,
            IReadOnlyDictionary<int, int> failedInstances,
            OutageCertainty certainty
        )
        {
            var (overloads, allOutages, overloadOutages) = simulator.Simulate(failedInstances);
            if (overloads.IsEmpty)
            {
                return null;
            }

            var entryPoints = index.Target.EntryPoints;
            var mostCriticalFirst = overloadOutages
                .OrderBy(outage => entryPoints[outage.EntryPoint].Tier)
                .ThenBy(outage => outage.EntryPoint)
                .ThenBy(outage => outage.Mode)
                .ToArray();
            return new CascadingFailure(
                failure,
                certainty,
                overloads,
                GetEntryPointIds(allOutages),
                GetEntryPointIds(overloadOutages),
                [.. overloadOutages.Select(outage => outage.Mode).Distinct().Order()],
                mostCriticalFirst is [var worst, ..] ? simulator.GetFailurePath(worst.Mode, worst.EntryPoint) : []
            );

            ImmutableArray<string> GetEntryPointIds(ImmutableArray<(OperationMode Mode, int EntryPoint)> outages) =>
                [.. outages.Select(outage => outage.EntryPoint).Distinct().Order().Select(e => entryPoints[e].Id)];
        }
    }

    /// <summary>Enumerates the failure of one instance of each candidate, then of each named host, zone and region.</summary>
    private static IEnumerable<(FailureEvent Failure, IReadOnlyDictionary<int, int> FailedInstances)> EnumerateSingleFailures(
        TargetIndex index,
        int[] candidates
    )
    {
        var candidateSet = candidates.ToHashSet();
        foreach (var c in candidates)
        {
            var failureClass = Redundancy.IsThirdParty(index.Components[c]) ? FailureClass.ThirdParty : FailureClass.Instance;
            yield return (new FailureEvent(failureClass, index.Components[c].Id), new Dictionary<int, int> { [c] = 1 });
        }

        foreach (var failureClass in new[] { FailureClass.Host, FailureClass.Zone, FailureClass.Region })
        {
            var kind = FailureEventTable.GetDomainKind(failureClass);
            foreach (var domain in Enumerable.Range(0, index.Domains.Count).Where(d => index.Domains.GetKind(d) == kind))
            {
                var failedInstances = index
                    .GetComponentsInDomain(domain)
                    .ToDictionary(c => c, c => index.Distributions[c].CountFailedInstances(kind, domain, -1));
                if (failedInstances.Keys.Any(candidateSet.Contains))
                {
                    yield return (new FailureEvent(failureClass, index.Domains.GetId(domain)), failedInstances);
                }
            }
        }
    }
}
