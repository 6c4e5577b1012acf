using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// Reports components whose instances are all replaced at once during a deployment (SPOF7007). A default strategy is not
/// reported; the manifest must specify it.
/// </summary>
internal sealed class UpdateFindings(TargetAnalysis analysis)
{
    private readonly DeploymentTarget _target = analysis.Index.Target;
    private readonly AffectedEntryPoints _affected = new(analysis);

    public IEnumerable<Finding> All()
    {
        for (var c = 0; c < analysis.Index.Components.Length; c++)
        {
            var component = analysis.Index.Components[c];
            if (
                component is { Update: UpdateStyle.AllAtOnce, UpdateAt: { } at, Instances.Min: > 1, CanFail: true }
                && _affected.WhereDown([c], Verdict.Certain, Modes.Serving) is { EntryPoints.IsEmpty: false } stopped
            )
            {
                yield return FromUpdateStyle(
                    component,
                    at,
                    stopped.Modes,
                    [.. stopped.EntryPoints.Select(e => _target.EntryPoints[e])],
                    _affected.WhereDown([c], Verdict.Possible, Modes.Serving).EntryPoints
                );
            }
        }
    }

    private Finding FromUpdateStyle(
        Component component,
        Evidence at,
        ImmutableArray<Mode> modes,
        EntryPoint[] stopped,
        ImmutableArray<int> hit
    ) =>
        new FindingDraft
        {
            RuleId = "SPOF7007",
            Level = stopped.Any(e => e.Tier <= Levels.LeastCritical)
                ? JudgedLevel.Warning("each deployment takes down an entry point of tier 0 or 1")
                : JudgedLevel.Note("it takes down no entry point of tier 0 or 1"),
            Message =
                $"All {component.Instances} instances of '{component.Name}' are updated at once. Each deployment takes down {analysis.Index.Services.Describe(stopped.Select(e => e.Id), most: 2)}.",
            NodeId = component.Id,
            NodeName = component.Name,
            Modes = modes,
            EntryPoints = stopped,
            Hit = hit,
            Chain = [.. component.Evidence.Take(1).Append(at).Distinct()],
            Witness = [component.Id],
            Confidence = Confidence.VeryHigh,
            Fix = Fixes.RollingUpdate.ToString(),
            Properties = ImmutableSortedDictionary<string, string>.Empty.Add("class", "badDeployment"),
        }.In(analysis);
}
