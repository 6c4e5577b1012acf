using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// Reports deployed components that keep critical state in memory (SPOF7060). If such a component runs one instance and is a
/// single point of failure, the two findings are merged.
/// </summary>
internal sealed class StateFindings
{
    /// <summary>The finding property that names the state that is kept in memory.</summary>
    public const string Held = "held";

    private const string RuleId = "SPOF7060";
    private readonly TargetAnalysis _analysis;
    private readonly DeploymentTarget _target;
    private readonly ProcessState _state;
    private readonly AffectedEntryPoints _affected;

    public StateFindings(TargetAnalysis analysis, ProcessState state)
    {
        _analysis = analysis;
        _target = analysis.Index.Target;
        _state = state;
        _affected = new AffectedEntryPoints(analysis);
    }

    public IEnumerable<Finding> All()
    {
        for (var c = 0; c < _analysis.Index.Components.Length; c++)
        {
            var component = _analysis.Index.Components[c];
            if (_state.HoldersIn(component) is { Length: > 0 } holders)
            {
                yield return FromStateHolders(c, component, holders);
            }
        }
    }

    /// <summary>Merges each single-instance finding with the finding about the state that prevents a second instance.</summary>
    /// <param name="found">The findings of one target.</param>
    public static IEnumerable<Finding> JoinWithLoss(IReadOnlyCollection<Finding> found)
    {
        var state = found
            .Where(f => f.RuleId == RuleId && f.Properties["instances"] == "1")
            .ToDictionary(f => f.NodeId, StringComparer.Ordinal);
        var joined = found
            .Where(f =>
                f is { RuleId: "SPOF7001", Class: FailureClass.Instance, Verdict: Verdict.Certain } && state.ContainsKey(f.NodeId)
            )
            .ToHashSet();
        var said = joined.Select(f => f.NodeId).ToHashSet(StringComparer.Ordinal);
        return found
            .Where(f => f.RuleId != RuleId || !said.Contains(f.NodeId))
            .Select(f => joined.Contains(f) ? Join(f, state[f.NodeId]) : f);
    }

    private static Finding Join(Finding loss, Finding state) =>
        loss with
        {
            Message = $"'{loss.NodeName}' runs 1 instance and keeps state in memory.",
            Chain = [.. state.Chain.Concat(loss.Chain).Distinct().OrderBy(e => e.Layer)],
            Properties = loss.Properties.SetItem(Held, state.Properties[Held]),
        };

    private Finding FromStateHolders(int number, Component component, StateHolder[] holders)
    {
        var (modes, stopped) = _affected.WhereDown([number], Verdict.Certain, Modes.Serving);
        var (_, hit) = _affected.WhereDown([number], Verdict.Possible, Modes.Serving);
        var evidence = holders[0]
            .Evidence.Concat(holders.Skip(1).SelectMany(h => h.Evidence.Take(1)))
            .Concat(component.Evidence.Take(1))
            .OrderBy(e => e.Layer)
            .ToImmutableArray();
        var confidence = Confidences.WeakestHop(evidence);
        var level = ChooseSeverity(confidence, isRequired: stopped.Length > 0);
        var mayRunTwice = component.Instances.Min > 1 || component.Instances.Max > 1;
        var names = Messages.Names([.. holders.Select(h => h.Name)]);
        return new FindingDraft
        {
            RuleId = RuleId,
            Level = level,
            Message = mayRunTwice
                ? $"'{component.Name}' runs {component.Instances} instances with in-memory state. Their results differ, and a failure loses data."
                : $"'{component.Name}' keeps state in memory. It cannot scale out, and a restart loses the state.",
            NodeId = component.Id,
            NodeName = component.Name,
            Modes = modes,
            EntryPoints = [.. stopped.Select(e => _target.EntryPoints[e])],
            Hit = hit,
            Chain = evidence,
            Witness = [component.Id],
            Confidence = confidence,
            Fix = $"Move {names} to a shared store. {ProcessState.Caution}",
            Properties = ImmutableSortedDictionary<string, string>
                .Empty.Add("class", "dataLoss")
                .Add(Held, names)
                .Add("instances", component.Instances.ToString()),
        }.In(_analysis);
    }

    private static JudgedLevel ChooseSeverity(Confidence confidence, bool isRequired)
    {
        if (confidence < Confidence.Medium)
        {
            return JudgedLevel.Note(Levels.LowConfidence);
        }

        return isRequired
            ? JudgedLevel.Warning("an entry point requires the service that holds the state")
            : JudgedLevel.Note("no entry point is known to require the service that holds the state");
    }
}
