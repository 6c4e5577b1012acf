using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// Reports plausible double failures that take down an entry point (SPOF7002). <c>spof.json</c> lists every pair, but a finding
/// is created only if the outage is certain and one of these conditions holds:
/// <list type="bullet">
/// <item>Both are third parties, so the user cannot repair either of them.</item>
/// <item>One is a store without automatic failover, which has no redundancy until an operator acts.</item>
/// <item>They are two single-instance components that may share a host or zone.</item>
/// </list>
/// </summary>
internal sealed class PairFindings
{
    private const string RuleId = "SPOF7002";
    private readonly TargetAnalysis _analysis;
    private readonly DeploymentTarget _target;
    private readonly TargetIndex _index;
    private readonly ImmutableArray<EntryPoint> _entryPoints;
    private readonly EvidenceChain _evidence;
    private readonly AffectedEntryPoints _affected;

    public PairFindings(TargetAnalysis analysis, EvidenceChain evidence)
    {
        _analysis = analysis;
        _index = analysis.Index;
        _target = analysis.Index.Target;
        _entryPoints = _target.EntryPoints;
        _evidence = evidence;
        _affected = new AffectedEntryPoints(analysis);
    }

    public IEnumerable<Finding> All()
    {
        var serving = Impact.All(_analysis, order: 2).Where(i => i.Mode != Mode.Start).ToArray();
        var pairs = serving.ToLookup(NodesOf);
        var singles = Impact
            .All(_analysis, order: 1)
            .Where(i => i.Mode != Mode.Start && i.Cut.Events[0].Class <= FailureClass.ThirdParty)
            .ToLookup(i => i.Cut.Events[0].NodeId, StringComparer.Ordinal);
        return serving
            .Where(i => i.Cut.Verdict == Verdict.Certain && IsPlausible(i.Cut))
            .GroupBy(NodesOf)
            .Select(own =>
                OfPair(
                    own.Key.First,
                    own.Key.Second,
                    Impacts.FromEntryPoints(
                        _entryPoints,
                        [.. own],
                        [.. pairs[own.Key], .. singles[own.Key.First].Union(singles[own.Key.Second])]
                    )
                )
            );

        static (string First, string Second) NodesOf(Impact impact) =>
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

        var (first, second) = (_evidence.ComponentOf(a.NodeId)!, _evidence.ComponentOf(b.NodeId)!);
        if (IsRepairedByHand(first) || IsRepairedByHand(second))
        {
            return true;
        }

        return first.Id != second.Id && first.Instances.Min == 1 && second.Instances.Min == 1 && !AreKeptApart(first, second);
    }

    private static bool IsRepairedByHand(Component component) =>
        component.Replication == ReplicationStyle.PrimaryReplica
        && component.Failover.Kind is FailoverKind.None or FailoverKind.Manual;

    private bool AreKeptApart(Component first, Component second)
    {
        var (a, b) = (_index.Shares[_index.IndexOf(first.Id)], _index.Shares[_index.IndexOf(second.Id)]);
        foreach (var kind in (ReadOnlySpan<DomainKind>)[DomainKind.Host, DomainKind.Zone])
        {
            foreach (var layout in a.Layouts(kind))
            {
                foreach (var other in b.Layouts(kind))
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

    /// <summary>Returns the functions that the two failures of a cut set take down by themselves.</summary>
    private IEnumerable<int> GetFunctions(FunctionGraph graph, CutSet cut)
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
                yield return graph.PrimaryOf[events.Key];
            }
        }
    }

    private Finding OfPair(string first, string second, Impacts impacts)
    {
        var (a, b) = (_evidence.ComponentOf(first)!, _evidence.ComponentOf(second)!);
        var failureClass = impacts.Own[0].Cut.Events[0].Class;
        Evidence[] declared = [.. a.Evidence.Take(1), .. b.Evidence.Take(1)];
        var (impact, level, confidence) = impacts.Leading(
            i => _evidence.ConfidenceOf(i.Cut.Witness, i.Mode, _entryPoints[i.EntryPoint], declared),
            (_, tier, c) => Levels.OfPair(tier, c)
        );
        var problem =
            first == second
                ? $"'{a.Name}' does not survive the failure of two instances."
                : $"'{a.Name}' and '{b.Name}' can fail together.";
        var fix = (failureClass, IsRepairedByHand(a) || IsRepairedByHand(b)) switch
        {
            (FailureClass.ThirdParty, _) => Fixes.PairOfThirdParties,
            (_, true) => Fixes.AutomaticFailover,
            _ => Fixes.Pair,
        };
        var (nodeId, nodeName) = first == second ? (first, a.Name) : ($"{first}+{second}", $"{a.Name} and {b.Name}");
        return new FindingDraft
        {
            RuleId = RuleId,
            Level = level,
            Message = problem,
            NodeId = nodeId,
            NodeName = nodeName,
            Class = failureClass,
            Modes = impacts.Modes,
            Nodes = [first, second],
            EntryPoints = impacts.StoppedEntryPoints,
            DownComponents = _affected.FindDownComponents(
                graph => GetFunctions(graph, impacts.Own[0].Cut),
                Verdict.Certain,
                impacts.Modes
            ),
            Hit = impacts.Hit,
            Chain = _evidence.ChainOfEvidence(impact.Cut.Witness, impact.Mode, _entryPoints[impact.EntryPoint], declared),
            Witness = impact.Cut.Witness,
            Confidence = confidence,
            Fix = fix.ToString(),
        }.In(_analysis);
    }
}
