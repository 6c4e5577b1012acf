using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>
/// Reports deployed components that keep critical state in memory (SPOF7060). If such a component runs one instance and is a
/// single point of failure, the two findings are merged.
/// </summary>
internal sealed class InMemoryStateRule : ISystemRule
{
    /// <summary>The finding property that names the state that is kept in memory.</summary>
    public const string HeldStateProperty = "held";

    /// <summary>The finding property that has the number of stores in memory.</summary>
    public const string StateCountProperty = "heldCount";

    private const string ShortLivedReason = "the state is short-lived, and no second instance is known";

    private readonly TargetAnalysis _analysis;
    private readonly DeploymentTarget _target;
    private readonly CriticalStateFinder _state;
    private readonly OutageFinder _outages;

    public InMemoryStateRule(TargetAnalysis analysis, CriticalStateFinder state)
    {
        _analysis = analysis;
        _target = analysis.Index.Target;
        _state = state;
        _outages = new OutageFinder(analysis);
    }

    public IEnumerable<Finding> FindAll()
    {
        for (var c = 0; c < _analysis.Index.Components.Length; c++)
        {
            var component = _analysis.Index.Components[c];
            var holders = _state.FindStateHolders(component);
            if (Array.Exists(holders, holder => !holder.IsAlternative))
            {
                holders = Array.FindAll(holders, holder => !holder.IsAlternative);
            }

            if (holders.Length > 0)
            {
                // The message describes the first one.
                yield return CreateFinding(c, component, [.. holders.OrderBy(holder => holder.IsShortLived)]);
            }
        }
    }

    /// <summary>Merges each single-instance finding with the finding about the state that prevents a second instance.</summary>
    /// <param name="findings">The findings of one target.</param>
    public static IEnumerable<Finding> MergeWithSingleInstanceFindings(IReadOnlyCollection<Finding> findings)
    {
        var stateFindingsByNode = findings
            .Where(f =>
                f.RuleId == RuleIds.StateBlocksScaleOut
                && f.Properties.Instances == "1"
                && f.Premises.IsEmpty
                && !f.LevelReasons.Contains(ShortLivedReason)
            )
            .ToDictionary(f => f.NodeId, StringComparer.Ordinal);
        var singleInstanceFindings = findings
            .Where(f =>
                f is { RuleId: RuleIds.SinglePointOfFailure, Class: FailureClass.Instance, Verdict: OutageCertainty.Certain }
                && stateFindingsByNode.ContainsKey(f.NodeId)
            )
            .ToHashSet();
        var mergedNodeIds = singleInstanceFindings.Select(f => f.NodeId).ToHashSet(StringComparer.Ordinal);
        return findings
            .Where(f => f.RuleId != RuleIds.StateBlocksScaleOut || !mergedNodeIds.Contains(f.NodeId))
            .Select(f => singleInstanceFindings.Contains(f) ? Merge(f, stateFindingsByNode[f.NodeId]) : f);
    }

    private static Finding Merge(Finding singleInstance, Finding state) =>
        singleInstance with
        {
            Message = $"'{singleInstance.NodeName}' runs 1 instance and keeps state in memory.",
            Chain = [.. state.Chain.Concat(singleInstance.Chain).Distinct().OrderBy(e => e.Layer)],
            KeyEvidence = [singleInstance.PrimaryEvidence ?? state.Chain[0], state.Chain[0]],
            Properties = singleInstance
                .Properties.SetItem(HeldStateProperty, state.Properties[HeldStateProperty])
                .SetItem(StateCountProperty, state.Properties[StateCountProperty]),
        };

    private static string DescribeProblem(Component component, StateHolder state, bool mayRunSeveralInstances)
    {
        if (state.IsAlternative)
        {
            return $"'{component.Name}' may keep state in memory, if production uses {state.Name}.";
        }

        var problem = mayRunSeveralInstances
            ? $"'{component.Name}' runs {component.Instances} instances, but each has its own {state.Name} in memory."
            : $"'{component.Name}' keeps {state.Name} in memory, so it cannot scale out.";
        var occasion = mayRunSeveralInstances ? "On another instance or after a restart" : "After a restart";
        return state is { Writer: { } writer, Reader: { } reader }
            ? $"{problem} {occasion}, {reader} misses what {writer} wrote."
            : $"{problem} {occasion}, its data is missing.";
    }

    private Finding CreateFinding(int componentIndex, Component component, StateHolder[] holders)
    {
        var (modes, downEntryPoints) = _outages.FindDownEntryPoints([componentIndex], OutageCertainty.Certain, Modes.Serving);
        var (_, possiblyDownEntryPoints) = _outages.FindDownEntryPoints(
            [componentIndex],
            OutageCertainty.Possible,
            Modes.Serving
        );
        var evidence = holders[0]
            .Evidence.Concat(holders.Skip(1).SelectMany(h => h.Evidence.Take(1)))
            .Concat(component.Evidence.Take(1))
            .OrderBy(e => e.Layer)
            .ToImmutableArray();
        var basis = evidence.GetBasis();
        var mayRunSeveralInstances = component.Instances.Min > 1 || component.Instances.Max > 1;
        var isLossSmall = !mayRunSeveralInstances && Array.TrueForAll(holders, holder => holder.IsShortLived);
        var names = Messages.FormatNames([.. holders.Select(h => h.Name)]);
        var mitigation = isLossSmall ? ShortLivedReason : null;
        return new FindingDraft
        {
            RuleId = RuleIds.StateBlocksScaleOut,
            Rule = new(RuleSubject.Memory, Cause: "state in memory", Action: "use a shared store"),
            SubjectId = component.Id,
            Severity = new(FindingEffect.LostWork) { Mitigation = mitigation },
            Message = DescribeProblem(component, holders[0], mayRunSeveralInstances),
            NodeId = component.Id,
            NodeName = component.Name,
            Modes = modes,
            EntryPoints = [.. downEntryPoints.Select(e => _target.EntryPoints[e])],
            PossiblyDownEntryPoints = possiblyDownEntryPoints,
            Chain = evidence,
            KeyEvidence = mayRunSeveralInstances ? [evidence[0], .. component.Evidence.Take(1)] : [],
            Witness = [component.Id],
            Basis = basis,
            Premise = holders[0].IsAlternative
                ? new(PremiseKind.Behavior, $"the settings of '{component.Name}' select {names}", PremiseBasis.Unknown)
                : null,
            Fix = new($"Move {names} to a shared store.", CriticalStateFinder.SharedStateCaution),
            Properties = ImmutableSortedDictionary<string, string>
                .Empty.Add("class", "dataLoss")
                .Add(HeldStateProperty, names)
                .Add(StateCountProperty, $"{holders.Length}")
                .Add(FindingKeys.Instances, component.Instances.ToString()),
        }.ToFinding(_analysis);
    }
}
