using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Recommendations;

/// <summary>Evaluates the candidate fixes for one target: their effect, their cost and the risks that remain.</summary>
internal sealed class FixAdvisor
{
    /// <summary>The maximum number of single points of failure that get advice. Those with the highest rank are chosen.</summary>
    private const int MaxAdvisedNodes = 25;

    private readonly DeploymentTarget _target;
    private readonly PriceList _prices;
    private readonly Lazy<TargetEvaluation> _baseline;
    private readonly SideEffectCheck _sideEffects;
    private readonly Dictionary<string, CandidateFix> _fixes;

    /// <summary>The fixable findings, by node ID.</summary>
    private readonly ILookup<string, Finding> _findingsByNode;

    /// <summary>Collects the candidate fixes for the most urgent findings of one deployment.</summary>
    /// <param name="index">The deployment to analyze.</param>
    /// <param name="system">The system that contains it.</param>
    /// <param name="findings">All findings, the most urgent first.</param>
    /// <param name="prices">The prices of changes.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public FixAdvisor(
        TargetIndex index,
        SystemModel system,
        IEnumerable<Finding> findings,
        PriceList prices,
        CancellationToken cancellation
    )
    {
        _target = index.Target;
        _prices = prices;
        var idsOnSingleHost = findings
            .Where(f => f.TargetId == _target.Id && f.Class == FailureClass.Host)
            .SelectMany(f => f.Nodes)
            .ToHashSet();
        var catalog = new FixCatalog(index, system);
        var hardDependencies = new HardDependencyAnalysis(index);
        _findingsByNode = findings
            .Where(f => f.TargetId == _target.Id && IsFixable(f) && !idsOnSingleHost.Contains(f.NodeId))
            .ToLookup(f => f.NodeId, StringComparer.Ordinal);
        var nodeIdsByConfirmation = _findingsByNode
            .Select(l => l.Key)
            .ToLookup(id => index.IndexOf(id) is var c && (c < 0 || hardDependencies.IsConfirmedDependency(c)));
        string[] nodes = [.. nodeIdsByConfirmation[true]];
        OmittedNodeCount = Math.Max(0, nodes.Length - MaxAdvisedNodes);
        UnconfirmedDependencyNames = [.. nodeIdsByConfirmation[false].Select(id => index.Components[index.IndexOf(id)].Name)];
        _fixes = nodes
            .Take(MaxAdvisedNodes)
            .SelectMany(catalog.GetFixes)
            .DistinctBy(f => f.Id)
            .ToDictionary(f => f.Id, StringComparer.Ordinal);
        _sideEffects = new SideEffectCheck(index.Target, new ScaleOutObstacles(system), cancellation);
        _baseline = new Lazy<TargetEvaluation>(() => TargetEvaluation.CreateBaseline(index, cancellation));
    }

    /// <summary>The number of single points of failure that get no advice because others are more urgent.</summary>
    public int OmittedNodeCount { get; }

    /// <summary>
    /// The names of the single points of failure that get no advice because a configured address is the only evidence that
    /// anything depends on them.
    /// </summary>
    public ImmutableArray<string> UnconfirmedDependencyNames { get; }

    /// <summary>Returns true if the finding reports a certain single point of failure that a fix may remove.</summary>
    public static bool IsFixable(Finding finding) =>
        finding.Verdict == OutageCertainty.Certain && (finding.Class is not null || finding.RuleId == RuleIds.Overload);

    /// <summary>
    /// Returns every fix that resolves a finding and raises no new error or warning. Fixes that resolve an error or warning come
    /// first, in the order of the findings. The rest are ordered by benefit per cost.
    /// </summary>
    /// <param name="existingAdvice">
    /// Advice already computed for this target, possibly with other prices, or null to compute it now.
    /// </param>
    public ImmutableArray<Advice> GetAdvice(IEnumerable<Advice>? existingAdvice = null)
    {
        var advice = existingAdvice is null
            ? _fixes.Values.Select(EvaluateFix).OfType<Advice>()
            : existingAdvice.Where(a => _fixes.ContainsKey(a.Id)).Select(RecalculateCost);
        return
        [
            .. advice
                .OrderBy(GetPositionOfResolvedFinding)
                .ThenByDescending(a => a.Effect.BenefitPerCost)
                .ThenBy(a => a.Effect.Cost)
                .ThenByDescending(a => a.Effect.Removes.Length)
                .ThenBy(a => a.Id, StringComparer.Ordinal),
        ];
    }

    /// <summary>Chooses the fixes to make within a budget.</summary>
    /// <remarks>
    /// Runs two greedy selections, one by added benefit per cost and one by added benefit alone, and returns the better plan.
    /// Neither has an approximation guarantee alone, but the better of the two does, provided that no fix depends on another
    /// (J. Leskovec et al., Cost-effective outbreak detection in networks, KDD 2007).
    /// </remarks>
    public AdvicePlan CreatePlan(double budget, IReadOnlyCollection<Advice> advice)
    {
        var (planByBenefitPerCost, planByBenefit) = (
            ChooseGreedily(budget, advice, cost => Math.Max(cost, 0.01)),
            ChooseGreedily(budget, advice, _ => 1)
        );
        return planByBenefit.Effect.Worth > planByBenefitPerCost.Effect.Worth ? planByBenefit : planByBenefitPerCost;
    }

    private int GetPositionOfResolvedFinding(Advice advice) =>
        _findingsByNode
            .Where(findings => findings.Any(f => f.Level >= FindingLevel.Warning))
            .TakeWhile(findings => findings.Key != advice.NodeId)
            .Count();

    private AdvicePlan ChooseGreedily(double budget, IReadOnlyCollection<Advice> advice, Func<double, double> getCostDivisor)
    {
        var chosen = new List<string>();
        var (target, effect) = (_target, new ChangeEffect());
        var remainingIds = advice.Select(a => a.Id).ToList();
        while (remainingIds.Count > 0)
        {
            var next = remainingIds
                .Select(EvaluateFix)
                .Where(t => t.Effect.Cost <= budget && IsImprovement(t.Effect, effect))
                .OrderByDescending(t => GetAddedBenefitPerCost(t.Effect))
                .ThenByDescending(t => t.Effect.Removes.Length)
                .FirstOrDefault();
            if (next.Id is null)
            {
                break;
            }

            chosen.Add(next.Id);
            remainingIds.Remove(next.Id);
            (target, effect) = (next.Target, next.Effect);
        }

        return new AdvicePlan
        {
            Budget = budget,
            Chosen = [.. chosen],
            Effect = effect,
        };

        (string Id, DeploymentTarget Target, ChangeEffect Effect) EvaluateFix(string id)
        {
            var fixedTarget = _fixes[id].Apply(target);
            var totalEffect =
                chosen.Count == 0 ? advice.First(a => a.Id == id).Effect : ComputeEffect(fixedTarget, [.. chosen, id]);
            return (id, fixedTarget, totalEffect);
        }

        double GetAddedBenefitPerCost(ChangeEffect candidate) =>
            (candidate.Worth - effect.Worth) / getCostDivisor(candidate.Cost - effect.Cost);
    }

    /// <summary>
    /// Applies a fix to the model. Returns null when the fix does not resolve its finding, or raises a new one.
    /// </summary>
    private Advice? EvaluateFix(CandidateFix fix)
    {
        var changed = fix.Apply(_target);
        var effect = ComputeEffect(changed, [fix.Id]);
        if (!effect.Removes.Contains(fix.NodeId) || _sideEffects.HasNewFinding(changed))
        {
            return null;
        }

        Finding[] outages = [.. _findingsByNode[fix.NodeId].Where(f => f.Modes is not [OperationMode.Start])];
        var downEntryPointIds = outages.SelectMany(f => f.Stops).ToHashSet(StringComparer.Ordinal);
        return new()
        {
            Id = fix.Id,
            Kind = fix.Kind,
            NodeId = fix.NodeId,
            Text = fix.Remedy.Change,
            MovesState = fix.StatefulComponentIds.Length > 0,
            Caution = fix.Remedy.Caution ?? "",
            Keeps = [.. _target.EntryPoints.Where(e => downEntryPointIds.Contains(e.Id)).OrderBy(e => e.Tier).Select(e => e.Id)],
            Services = [.. outages.SelectMany(f => f.Services).DistinctBy(s => s.ServiceId)],
            Effect = effect,
        };
    }

    private Advice RecalculateCost(Advice advice) =>
        advice with
        {
            Effect = advice.Effect with { Cost = ComputeCost(_fixes[advice.Id].Apply(_target), [advice.Id]) },
        };

    private static bool IsImprovement(ChangeEffect effect, ChangeEffect before) =>
        effect.Worth > before.Worth || effect.Removes.Length > before.Removes.Length;

    private ChangeEffect ComputeEffect(DeploymentTarget changed, IEnumerable<string> fixes) =>
        _baseline.Value.EvaluateChange(changed).CompareWithBaseline(_baseline.Value) with
        {
            Cost = ComputeCost(changed, fixes),
        };

    private double ComputeCost(DeploymentTarget changed, IEnumerable<string> fixes) =>
        _prices.ComputeChangeCost(_target, changed)
        + (_prices.ChangePrice * fixes.Sum(id => _fixes[id].StatefulComponentIds.Length));
}
