using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>
/// Reports components whose instances are all replaced at once during a deployment (SPOF7007). A default strategy is not
/// reported; the manifest must specify it.
/// </summary>
internal sealed class AllAtOnceRolloutRule(TargetAnalysis analysis) : ISystemRule
{
    private readonly DeploymentTarget _target = analysis.Index.Target;
    private readonly OutageFinder _outages = new(analysis);

    public IEnumerable<SystemViolation> FindAll()
    {
        for (var c = 0; c < analysis.Index.Components.Length; c++)
        {
            var component = analysis.Index.Components[c];
            if (component is not { Update: UpdateStyle.AllAtOnce, UpdateAt: { } strategyEvidence, CanFail: true })
            {
                continue;
            }

            // A single instance with data must stop before its successor starts.
            if (
                component
                is not (
                    { Instances.Min: > 1 }
                    or { Instances.Min: 1, Kind: ComponentKind.Workload, HasPersistentVolume: not true }
                )
            )
            {
                continue;
            }

            var (modes, downIndexes) = _outages.FindDownEntryPoints([c], OutageCertainty.Certain, Modes.Serving);
            if (downIndexes.IsEmpty)
            {
                continue;
            }

            EntryPoint[] down = [.. downIndexes.Select(e => _target.EntryPoints[e])];
            var possiblyDown = _outages.FindDownEntryPoints([c], OutageCertainty.Possible, Modes.Serving).EntryPoints;
            yield return CreateViolation(component, strategyEvidence, modes, down, possiblyDown);
        }
    }

    private static string DescribeUpdate(Component component) =>
        component.Instances switch
        {
            { Max: 1 } => $"'{component.Name}' stops before its new version starts.",
            _ => $"'{component.Name}' runs {component.Instances} instances, but an update replaces all at once.",
        };

    private SystemViolation CreateViolation(
        Component component,
        Evidence strategyEvidence,
        ImmutableArray<OperationMode> modes,
        EntryPoint[] down,
        ImmutableArray<int> possiblyDown
    ) =>
        new SystemViolation(analysis)
        {
            RuleId = RuleIds.AllAtOnceRollout,
            Rule = new() { IsHarmful = true },
            Severity = new(FindingEffect.ReducedAvailability)
            {
                Mitigation = component.Instances.Min == 1 ? "it runs one instance, which another finding reports" : null,
            },
            Problem =
                $"{DescribeUpdate(component)} Each deployment takes down {analysis.Index.Services.Describe(down.Select(e => e.Id), maxNames: 2)}.",
            NodeId = component.Id,
            NodeName = component.Name,
            Modes = modes,
            EntryPoints = down,
            PossiblyDownEntryPoints = possiblyDown,
            Chain = [.. component.Evidence.Take(1).Append(strategyEvidence).Distinct()],
            KeyEvidence = [strategyEvidence, .. component.Evidence.Take(1)],
            Witness = [component.Id],
            Basis = PremiseBasis.Read,
            Fix = Fixes.GetRollingUpdateFix(component, _target.EffectivePlatform),
            Properties = ImmutableSortedDictionary<string, string>.Empty.Add("class", "badDeployment"),
        };
}
