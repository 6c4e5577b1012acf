using Spof.Analysis.Advising;
using Spof.Analysis.Calls;
using Spof.Analysis.Capacities;
using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis;

/// <summary>Simulates the failure of components and failure domains, and reports which entry points go down.</summary>
public static class WhatIf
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
    public static WhatIfResult Lose(
        SystemModel system,
        string targetId,
        IReadOnlyList<string> nodeOrDomainIds,
        params IReadOnlyList<string> fixIds
    ) => Lose(system, targetId, [.. nodeOrDomainIds.Select(id => new LostNode(id))], fixIds);

    /// <summary>
    /// Simulates a failure that may affect only some instances of a component. The surviving instances take over its load, up to
    /// their capacity.
    /// </summary>
    /// <inheritdoc cref="Lose(SystemModel, string, IReadOnlyList{string}, IReadOnlyList{string})"/>
    public static WhatIfResult Lose(
        SystemModel system,
        string targetId,
        IReadOnlyList<LostNode> nodes,
        params IReadOnlyList<string> fixIds
    )
    {
        var target = system.Targets.FirstOrDefault(t => t.Id == targetId)
            ?? throw new ArgumentException($"There is no target '{targetId}'.", nameof(targetId));
        var today = new TargetIndex(target);
        var index = fixIds.Count == 0 ? today : new TargetIndex(Change(system, today, fixIds));
        var lost = LostNodes.FromNodes(index, nodes, today);
        lost = lost with { Overloads = OverloadsAfter.AfterLoss(index, lost) };
        var scenarios = Modes.All.ToDictionary(m => m, m => new Scenario(index, m));
        foreach (var scenario in scenarios.Values)
        {
            scenario.Lose(lost.DownIn);
        }

        var entryPoints = target.EntryPoints;
        var openLosses = new OpenLosses(index);
        var open = openLosses.After(lost.DownIn);
        var isOpen = open.Select(o => o.EntryPointId).ToHashSet(StringComparer.Ordinal);

        // A deployed component presumably has a caller. If none was found, any entry point may depend on it.
        var unreached = lost.Ids.Where(target.Unreached.Contains).Select(index.Services.GetName).FirstOrDefault();
        var leadsUnseen = unreached is not null;
        var outcomes = entryPoints
            .SelectMany(e =>
                Modes.All.Select(m => new EntryPointOutcome(
                    e.Id,
                    m,
                    WithOpen(scenarios[m].StateOfEntry(e), leadsUnseen || isOpen.Contains(e.Id))
                ))
            )
            .ToImmutableArray();
        var worst = outcomes
            .Where(o => o.Mode != Mode.Start)
            .GroupBy(o => o.EntryPointId)
            .Select(g => (Id: g.Key, State: g.Max(o => o.State)))
            .ToArray();
        return new WhatIfResult
        {
            TargetId = targetId,
            Lost = lost.Ids,
            Partly =
            [
                .. lost
                    .Components.OrderBy(l => index.Components[l.Key].Id, StringComparer.Ordinal)
                    .Select(l => Partly(index, l.Key, l.Value))
                    .OfType<PartialLoss>(),
            ],
            Services = new ServiceOutcomes(index, scenarios, openLosses.FindUnknownComponents(lost.DownIn), unreached).Create(),
            Outcomes = outcomes,
            Steps = Steps(index, scenarios),
            Overloads = lost.Overloads.Steps,
            Stops = [.. worst.Where(w => w.State == EntryPointState.Stopped).Select(w => w.Id)],
            Survives = [.. worst.Where(w => w.State < EntryPointState.NotKnown).Select(w => w.Id)],
            NotKnown = open,
        };
    }

    private static EntryPointState WithOpen(EntryPointState known, bool isOpen) =>
        isOpen && known < EntryPointState.NotKnown ? EntryPointState.NotKnown : known;

    /// <summary>Returns the target with the given fixes applied.</summary>
    /// <exception cref="ArgumentException">There is no such fix.</exception>
    public static DeploymentTarget Change(SystemModel system, DeploymentTarget target, IReadOnlyList<string> fixIds) =>
        fixIds.Count == 0 ? target : Change(system, new TargetIndex(target), fixIds);

    /// <summary>Returns the IDs of the fixes that can be simulated for the given components and domains.</summary>
    public static ImmutableArray<string> FixesFor(
        SystemModel system,
        DeploymentTarget target,
        IEnumerable<string> nodeOrDomainIds
    ) => [.. nodeOrDomainIds.SelectMany(new FixCatalogue(new TargetIndex(target), system.Projects).For).Select(f => f.Id)];

    /// <summary>
    /// Returns true if all advice in a stored result can be simulated. A damaged result, or one written by another version, can
    /// refer to unknown fixes.
    /// </summary>
    public static bool CanTryAllAdvice(Assessment assessment) =>
        assessment
            .Targets.Where(answer => !answer.Advice.IsEmpty)
            .All(answer =>
            {
                var target = assessment.System.Targets.First(t => t.Id == answer.TargetId);
                var fixes = FixesFor(assessment.System, target, NamedNode.AllInTarget(target).Select(node => node.Id));
                return !answer.Advice.Select(advice => advice.Id).Except(fixes).Any();
            });

    /// <summary>Returns the IDs of the components and domains that match the text. See <see cref="NodeNames.Find"/>.</summary>
    public static ImmutableArray<string> Find(DeploymentTarget target, string text) =>
        NodeNames.Find([.. NamedNode.AllInTarget(target)], text);

    private static DeploymentTarget Change(SystemModel system, TargetIndex today, IReadOnlyList<string> fixIds)
    {
        var catalogue = new FixCatalogue(today, system.Projects);
        return fixIds.Aggregate(today.Target, (changed, id) => catalogue.Find(id).Apply(changed));
    }

    private static PartialLoss? Partly(TargetIndex index, int number, int lost)
    {
        var component = index.Components[number];
        var instances = component.Instances;
        if (
            !component.CanFail
            || Redundancy.IsThirdParty(component)
            || lost >= (instances.Min ?? instances.Max ?? Redundancy.Many)
        )
        {
            return null;
        }

        var load = SurvivorLoads.After(component, lost);
        return new(component.Id, lost, instances, load, load is null ? SurvivorLoads.WhyNotKnown(component) : load.Reason);
    }

    private static ImmutableArray<WhatIfStep> Steps(TargetIndex index, Dictionary<Mode, Scenario> scenarios)
    {
        var steps = new List<WhatIfStep>();
        for (var c = 0; c < index.Components.Length; c++)
        {
            var falls = Modes
                .Serving.Select(m => (Mode: m, Fall: scenarios[m].FallOf(c)))
                .Where(f => f.Fall.State != EntryPointState.Up)
                .ToArray();
            if (falls.Length == 0)
            {
                continue;
            }

            var state = falls.Max(f => f.Fall.State);
            var worst = falls.Where(f => f.Fall.State == state).ToArray();
            var first = worst.MinBy(f => f.Fall.Round);
            steps.Add(
                new WhatIfStep(
                    first.Fall.Round,
                    index.Components[c].Id,
                    state,
                    [.. worst.Select(f => f.Mode)],
                    first.Fall.Cause < 0 ? null : index.Components[first.Fall.Cause].Id
                )
            );
        }

        return [.. steps.OrderBy(s => s.Round).ThenByDescending(s => s.State).ThenBy(s => s.ComponentId, StringComparer.Ordinal)];
    }
}
