using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Text;

namespace Spof.Analysis.Rules;

/// <summary>
/// Reports plausible double failures that take down an entry point (SPOF7002). <c>spof.json</c> lists every pair, but a finding
/// is created only if the outage is certain and one of these conditions holds:
/// <list type="bullet">
/// <item>Both are third parties, so the user cannot repair either of them.</item>
/// <item>One is a store without automatic failover, which has no redundancy until an operator acts.</item>
/// <item>They are two single-instance components that may share a host or zone.</item>
/// </list>
/// </summary>
internal sealed class DoubleFailureRule : ISystemRule
{
    private readonly TargetAnalysis _analysis;
    private readonly DeploymentTarget _target;
    private readonly TargetIndex _index;
    private readonly ImmutableArray<EntryPoint> _entryPoints;
    private readonly EvidenceChainBuilder _evidence;
    private readonly OutageFinder _outages;

    public DoubleFailureRule(TargetAnalysis analysis, EvidenceChainBuilder evidence)
    {
        _analysis = analysis;
        _index = analysis.Index;
        _target = analysis.Index.Target;
        _entryPoints = _target.EntryPoints;
        _evidence = evidence;
        _outages = new OutageFinder(analysis);
    }

    public IEnumerable<Finding> FindAll()
    {
        var servingImpacts = EntryPointImpact.FindAll(_analysis, order: 2).Where(i => i.Mode != OperationMode.Start).ToArray();
        var impactsByNodePair = servingImpacts.ToLookup(GetNodeIds);
        var singleFailureImpactsByNode = EntryPointImpact
            .FindAll(_analysis, order: 1)
            .Where(i => i.Mode != OperationMode.Start && i.Cut.Events[0].Class <= FailureClass.ThirdParty)
            .ToLookup(i => i.Cut.Events[0].NodeId, StringComparer.Ordinal);
        var plausibleImpacts = servingImpacts.Where(i => i.Cut.Verdict == OutageCertainty.Certain && IsPlausible(i.Cut));
        return plausibleImpacts.GroupBy(GetNodeIds).Select(CreateFindingForPair);

        Finding CreateFindingForPair(IGrouping<(string First, string Second), EntryPointImpact> triggeringImpacts)
        {
            var (first, second) = triggeringImpacts.Key;
            EntryPointImpact[] allImpacts =
            [
                .. impactsByNodePair[triggeringImpacts.Key],
                .. singleFailureImpactsByNode[first].Union(singleFailureImpactsByNode[second]),
            ];
            return CreateFinding(first, second, FailureImpacts.Create(_entryPoints, [.. triggeringImpacts], allImpacts));
        }

        static (string First, string Second) GetNodeIds(EntryPointImpact impact) =>
            (impact.Cut.Events[0].NodeId, impact.Cut.Events[^1].NodeId);
    }

    private bool IsPlausible(CutSet cut)
    {
        var (a, b) = (cut.Events[0], cut.Events[^1]);
        if (a.Class > FailureClass.ThirdParty)
        {
            return false;
        }

        if (a.Class == FailureClass.ThirdParty || b.Class == FailureClass.ThirdParty)
        {
            return a.Class == b.Class;
        }

        var (first, second) = (_evidence.FindComponent(a.NodeId)!, _evidence.FindComponent(b.NodeId)!);
        if (LacksAutomaticFailover(first) || LacksAutomaticFailover(second))
        {
            return true;
        }

        return first.Id != second.Id
            && first.Instances.Min == 1
            && second.Instances.Min == 1
            && !AreInSeparateDomains(first, second);
    }

    private static bool LacksAutomaticFailover(Component component) =>
        component.Replication == ReplicationStyle.PrimaryReplica
        && component.Failover.Kind is FailoverKind.None or FailoverKind.Manual;

    private bool AreInSeparateDomains(Component first, Component second)
    {
        var (a, b) = (_index.Distributions[_index.IndexOf(first.Id)], _index.Distributions[_index.IndexOf(second.Id)]);
        foreach (var kind in (ReadOnlySpan<FailureDomainKind>)[FailureDomainKind.Host, FailureDomainKind.Zone])
        {
            foreach (var layout in a.GetLayouts(kind))
            {
                foreach (var other in b.GetLayouts(kind))
                {
                    if (layout.IsComplete && other.IsComplete && !layout.Domains.Intersect(other.Domains).Any())
                    {
                        return true;
                    }
                }
            }
        }

        return false;
    }

    /// <summary>Returns the dependency graph nodes that the two failures of a cut set take down directly.</summary>
    private IEnumerable<int> GetFailedFunctions(FunctionGraph graph, CutSet cut)
    {
        foreach (var events in cut.Events.GroupBy(e => _index.IndexOf(e.NodeId)))
        {
            var isDown = events.Sum(e => e.Count) >= graph.Redundancy[events.Key].Threshold;
            if (isDown)
            {
                yield return events.Key;
            }

            if (isDown || events.Any(e => e.Role is not null))
            {
                yield return graph.PrimaryFunctionByComponent[events.Key];
            }
        }
    }

    private Finding CreateFinding(string first, string second, FailureImpacts impacts)
    {
        var (firstComponent, secondComponent) = (_evidence.FindComponent(first)!, _evidence.FindComponent(second)!);
        var failureClass = impacts.TriggeringImpacts[0].Cut.Events[0].Class;
        Evidence[] declarationEvidence = [.. firstComponent.Evidence.Take(1), .. secondComponent.Evidence.Take(1)];
        var (impact, severity) = impacts.FindMostSevere(i =>
            new(FindingEffect.DoubleFailure)
            {
                Confidence = _evidence.GetConfidence(i.Cut.Path, i.Mode, _entryPoints[i.EntryPoint], declarationEvidence),
            }
        );
        var problem =
            first == second
                ? $"'{firstComponent.Name}' does not survive the failure of two instances."
                : $"'{firstComponent.Name}' and '{secondComponent.Name}' can fail together.";
        var fix = (failureClass, LacksAutomaticFailover(firstComponent) || LacksAutomaticFailover(secondComponent)) switch
        {
            (FailureClass.ThirdParty, _) => Fixes.AddIndependentFallback,
            (_, true) => Fixes.EnableAutomaticFailover,
            _ => Fixes.SeparateHostsAndZones,
        };
        var (nodeId, nodeName) =
            first == second
                ? (first, firstComponent.Name)
                : ($"{first}+{second}", $"{firstComponent.Name} and {secondComponent.Name}");
        return new FindingDraft
        {
            RuleId = RuleIds.DoubleFailure,
            Severity = severity,
            Message = problem,
            NodeId = nodeId,
            NodeName = nodeName,
            Class = failureClass,
            Modes = impacts.Modes,
            Nodes = [first, second],
            EntryPoints = impacts.DownEntryPoints,
            DownComponents = _outages.FindDownComponents(
                graph => GetFailedFunctions(graph, impacts.TriggeringImpacts[0].Cut),
                OutageCertainty.Certain,
                impacts.Modes
            ),
            PossiblyDownEntryPoints = impacts.PossiblyDownEntryPointIndexes,
            Chain = _evidence.BuildChain(impact.Cut.Witness, impact.Mode, _entryPoints[impact.EntryPoint], declarationEvidence),
            Witness = impact.Cut.Witness,
            Confidence = severity.Confidence,
            Fix = fix.ToString(),
        }.ToFinding(_analysis);
    }
}
