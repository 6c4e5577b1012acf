using Spof.Analysis.Calls;
using Spof.Analysis.Capacities;
using Spof.Analysis.Graphs;
using Spof.Analysis.Recommendations;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis;

/// <summary>Simulates the failure of components and failure domains, and reports which entry points go down.</summary>
public static class FailureSimulator
{
    /// <summary>
    /// Fails all instances of the given components and named domains, and propagates the failure. A soft dependency degrades its
    /// caller, and an outcome that depends on an unknown value is reported as possibly down.
    /// </summary>
    /// <param name="system">The system.</param>
    /// <param name="targetId">The ID of the deployment target.</param>
    /// <param name="nodeOrDomainIds">The IDs or aliases of components, and the IDs of domains.</param>
    /// <param name="fixIds">The IDs of fixes to apply first. Instances that a fix adds do not fail with their component.</param>
    /// <exception cref="ArgumentException">There is no such target, component, domain or fix.</exception>
    public static FailureSimulationResult SimulateFailure(
        SystemModel system,
        string targetId,
        IReadOnlyList<string> nodeOrDomainIds,
        params IReadOnlyList<string> fixIds
    ) => SimulateFailure(system, targetId, [.. nodeOrDomainIds.Select(id => new FailedNode(id))], fixIds);

    /// <summary>
    /// Simulates a failure that may affect only some instances of a component. The surviving instances take over its load, up to
    /// their capacity.
    /// </summary>
    /// <inheritdoc cref="SimulateFailure(SystemModel, string, IReadOnlyList{string}, IReadOnlyList{string})"/>
    public static FailureSimulationResult SimulateFailure(
        SystemModel system,
        string targetId,
        IReadOnlyList<FailedNode> nodes,
        params IReadOnlyList<string> fixIds
    ) => SimulateFailure(system, targetId, nodes, FailureMode.Refused, fixIds);

    /// <summary>Simulates a failure in which the components refuse connections, hang or fail over.</summary>
    /// <exception cref="ArgumentException">There is no such target, component, domain or fix.</exception>
    public static FailureSimulationResult SimulateFailure(
        SystemModel system,
        string targetId,
        IReadOnlyList<FailedNode> nodes,
        FailureMode failureMode,
        IReadOnlyList<string> fixIds
    )
    {
        var target = system.Targets.FirstOrDefault(t => t.Id == targetId)
            ?? throw new ArgumentException($"There is no target '{targetId}'.", nameof(targetId));
        var originalIndex = new TargetIndex(target);
        var index = fixIds.Count == 0 ? originalIndex : new TargetIndex(ApplyFixes(system, originalIndex, fixIds));
        IReadOnlyList<FailedNode> failing =
            failureMode == FailureMode.Failover ? [.. nodes.Select(n => n with { Instances = n.Instances ?? 1 })] : nodes;
        var failed = FailedNodeSet.FromNodes(index, failing, originalIndex);
        failed = failed with { Overloads = ResultingOverloads.Compute(index, failed) };
        var scenarios = Modes.All.ToDictionary(m => m, m => new ModeSimulation(index, m));
        foreach (var scenario in scenarios.Values)
        {
            scenario.Simulate(failed.GetFailedFunctions);
        }

        var entryPoints = target.EntryPoints;
        var unresolvedCallSimulator = new UnresolvedCallSimulator(index);
        var unresolvedCalls = unresolvedCallSimulator.FindUnknownEntryPoints(failed.GetFailedFunctions);
        var uncertainEntryPointIds = unresolvedCalls.Select(o => o.EntryPointId).ToHashSet(StringComparer.Ordinal);

        // A deployed component presumably has a caller. If none was found, any entry point may depend on it.
        var failedNodeWithoutCallers = failed
            .Ids.Where(target.Unreached.Contains)
            .Select(index.Services.GetName)
            .FirstOrDefault();
        var hasUnknownCallers = failedNodeWithoutCallers is not null;
        var outcomes = entryPoints.SelectMany(_ => Modes.All, GetOutcome).ToImmutableArray();
        var worstStates = outcomes
            .Where(o => o.Mode != OperationMode.Start)
            .GroupBy(o => o.EntryPointId)
            .Select(g => (Id: g.Key, State: g.Max(o => o.State)))
            .ToArray();
        var refused = new FailureSimulationResult
        {
            TargetId = targetId,
            FailedNodeIds = failed.Ids,
            PartialFailures =
            [
                .. failed
                    .Components.OrderBy(l => index.Components[l.Key].Id, StringComparer.Ordinal)
                    .Select(l => DescribePartialFailure(index, l.Key, l.Value))
                    .OfType<PartialFailure>(),
            ],
            Services = new ServiceOutcomeBuilder(
                index,
                failed,
                scenarios,
                unresolvedCallSimulator.FindUnknownComponents(failed.GetFailedFunctions),
                failedNodeWithoutCallers
            ).Create(),
            Outcomes = outcomes,
            Steps = CreatePropagationSteps(index, scenarios),
            Overloads = failed.Overloads.Steps,
            DownEntryPointIds = [.. worstStates.Where(w => w.State == EntryPointState.Down).Select(w => w.Id)],
            SurvivingEntryPointIds = [.. worstStates.Where(w => w.State < EntryPointState.Unknown).Select(w => w.Id)],
            UnknownEntryPoints = unresolvedCalls,
        };
        return new TimeOutcomes(index, failed, refused).Apply(failureMode);

        EntryPointOutcome GetOutcome(EntryPoint entryPoint, OperationMode mode)
        {
            var simulatedState = scenarios[mode].GetEntryPointState(entryPoint);
            var mayDependOnFailure = hasUnknownCallers || uncertainEntryPointIds.Contains(entryPoint.Id);
            return new(entryPoint.Id, mode, AdjustForUnresolvedCalls(simulatedState, mayDependOnFailure));
        }
    }

    private static EntryPointState AdjustForUnresolvedCalls(EntryPointState simulatedState, bool mayDependOnFailure) =>
        mayDependOnFailure && simulatedState < EntryPointState.Unknown ? EntryPointState.Unknown : simulatedState;

    /// <summary>Returns the target with the given fixes applied.</summary>
    /// <exception cref="ArgumentException">There is no such fix.</exception>
    public static DeploymentTarget ApplyFixes(SystemModel system, DeploymentTarget target, IReadOnlyList<string> fixIds) =>
        fixIds.Count == 0 ? target : ApplyFixes(system, new TargetIndex(target), fixIds);

    /// <summary>Returns the IDs of the fixes that can be simulated for the given components and domains.</summary>
    public static ImmutableArray<string> GetFixIds(
        SystemModel system,
        DeploymentTarget target,
        IEnumerable<string> nodeOrDomainIds
    ) => [.. nodeOrDomainIds.SelectMany(new FixCatalog(new TargetIndex(target), system).GetFixes).Select(f => f.Id)];

    /// <summary>
    /// Returns true if all advice in a stored result can be simulated. A damaged result, or one written by another version, can
    /// refer to unknown fixes.
    /// </summary>
    public static bool CanSimulateAllAdvice(Assessment assessment) =>
        assessment
            .Targets.Where(targetAssessment => !targetAssessment.Advice.IsEmpty)
            .All(targetAssessment =>
            {
                var target = assessment.System.Targets.First(t => t.Id == targetAssessment.TargetId);
                var fixes = GetFixIds(assessment.System, target, NamedNode.GetAllInTarget(target).Select(node => node.Id));
                return !targetAssessment.Advice.Select(advice => advice.Id).Except(fixes).Any();
            });

    /// <summary>Returns the IDs of the components and domains that match the text. See <see cref="NodeNameResolver.FindMatchingIds"/>.</summary>
    public static ImmutableArray<string> FindNodeIds(DeploymentTarget target, string text) =>
        NodeNameResolver.FindMatchingIds([.. NamedNode.GetAllInTarget(target)], text);

    private static DeploymentTarget ApplyFixes(SystemModel system, TargetIndex originalIndex, IReadOnlyList<string> fixIds)
    {
        var catalog = new FixCatalog(originalIndex, system);
        return fixIds.Aggregate(originalIndex.Target, (changed, id) => catalog.GetFixById(id).Apply(changed));
    }

    private static PartialFailure? DescribePartialFailure(TargetIndex index, int componentIndex, int failedInstances)
    {
        var component = index.Components[componentIndex];
        var instances = component.Instances;
        if (
            !component.CanFail
            || Redundancy.IsThirdParty(component)
            || failedInstances >= (instances.Min ?? instances.Max ?? Redundancy.UnboundedInstances)
        )
        {
            return null;
        }

        var load = SurvivorLoadCalculator.ComputeLoadAfterFailure(component, failedInstances);
        return new(
            component.Id,
            failedInstances,
            instances,
            load,
            load is null ? SurvivorLoadCalculator.DescribeUnknownLoad(component) : load.Reason
        );
    }

    private static ImmutableArray<FailurePropagationStep> CreatePropagationSteps(
        TargetIndex index,
        Dictionary<OperationMode, ModeSimulation> scenarios
    )
    {
        var steps = new List<FailurePropagationStep>();
        for (var c = 0; c < index.Components.Length; c++)
        {
            var failures = Modes
                .Serving.Select(mode => scenarios[mode].GetComponentState(c))
                .Where(failure => failure.State != EntryPointState.Up)
                .ToArray();
            if (failures.Length == 0)
            {
                continue;
            }

            var worstState = failures.Max(failure => failure.State);
            var earliest = failures.Where(failure => failure.State == worstState).MinBy(failure => failure.Round);
            var causeId = earliest.Cause < 0 ? null : index.Components[earliest.Cause].Id;
            steps.Add(new FailurePropagationStep(earliest.Round, index.Components[c].Id, worstState, causeId));
        }

        return [.. steps.OrderBy(s => s.Round).ThenByDescending(s => s.State).ThenBy(s => s.ComponentId, StringComparer.Ordinal)];
    }
}
