using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Advising;

/// <summary>Evaluates the candidate fixes for one target: their effect, their cost and the risks that remain.</summary>
internal sealed class Adviser
{
    /// <summary>The maximum number of single points of failure that get advice. Those with the highest rank are chosen.</summary>
    private const int MostNodes = 25;

    private readonly DeploymentTarget _target;
    private readonly PriceList _prices;
    private readonly Lazy<Trial> _today;
    private readonly SideEffectCheck _sideEffects;
    private readonly Dictionary<string, Fix> _fixes;

    /// <summary>The fixable findings, by node ID.</summary>
    private readonly ILookup<string, Finding> _losses;

    /// <param name="index">The target.</param>
    /// <param name="projects">All projects.</param>
    /// <param name="findings">All findings, the most urgent first.</param>
    /// <param name="prices">The prices of changes.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public Adviser(
        TargetIndex index,
        IEnumerable<CodeProject> projects,
        IEnumerable<Finding> findings,
        PriceList prices,
        CancellationToken cancellation
    )
    {
        _target = index.Target;
        _prices = prices;
        var catalogue = new FixCatalogue(index, projects);
        var needs = new Needs(index);
        _losses = findings.Where(f => f.TargetId == _target.Id && IsCurable(f)).ToLookup(f => f.NodeId, StringComparer.Ordinal);
        var needed = _losses.Select(l => l.Key).ToLookup(id => index.IndexOf(id) is var c && (c < 0 || needs.AreShown(c)));
        string[] nodes = [.. needed[true]];
        NodesLeftOut = Math.Max(0, nodes.Length - MostNodes);
        NotShownToBeNeeded = [.. needed[false].Select(id => index.Components[index.IndexOf(id)].Name)];
        _fixes = nodes
            .Take(MostNodes)
            .SelectMany(catalogue.For)
            .DistinctBy(f => f.Id)
            .ToDictionary(f => f.Id, StringComparer.Ordinal);
        _sideEffects = new SideEffectCheck(index.Target, new ProcessState(projects), cancellation);
        _today = new Lazy<Trial>(() => Trial.Today(index, cancellation));
    }

    /// <summary>The number of single points of failure that get no advice because others are more urgent.</summary>
    public int NodesLeftOut { get; }

    /// <summary>
    /// The names of the single points of failure that get no advice because a configured address is the only evidence that
    /// anything depends on them.
    /// </summary>
    public ImmutableArray<string> NotShownToBeNeeded { get; }

    /// <summary>Returns true if the finding reports a certain single point of failure that a fix may remove.</summary>
    public static bool IsCurable(Finding finding) =>
        finding.Verdict == Verdict.Certain
        && (finding.Class is not null || finding.RuleId == "SPOF7010")
        && finding.Nodes.IsEmpty;

    /// <summary>
    /// Returns every fix that resolves a finding and raises no new error or warning. Fixes that resolve an error or warning come
    /// first, in the order of the findings. The rest are ordered by benefit per cost.
    /// </summary>
    /// <param name="tried">
    /// Advice already computed for this target, possibly with other prices, or null to compute it now.
    /// </param>
    public ImmutableArray<Advice> All(IEnumerable<Advice>? tried = null)
    {
        var advice = tried is null
            ? _fixes.Values.Select(TryOut).OfType<Advice>()
            : tried.Where(a => _fixes.ContainsKey(a.Id)).Select(WithPrice);
        return
        [
            .. advice
                .OrderByDescending(GetRankOfResolvedFinding)
                .ThenByDescending(a => a.Effect.WorthForCost)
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
    public AdvicePlan Plan(double budget, IReadOnlyCollection<Advice> advice)
    {
        var (byPrice, byWorth) = (Choose(budget, advice, cost => Math.Max(cost, 0.01)), Choose(budget, advice, _ => 1));
        return byWorth.Effect.Worth > byPrice.Effect.Worth ? byWorth : byPrice;
    }

    private double GetRankOfResolvedFinding(Advice advice) =>
        _losses[advice.NodeId].Where(f => f.Level >= FindingLevel.Warning).Select(f => f.Rank).DefaultIfEmpty().Max();

    private AdvicePlan Choose(double budget, IReadOnlyCollection<Advice> advice, Func<double, double> priceOf)
    {
        var chosen = new List<string>();
        var (target, effect) = (_target, new ChangeEffect());
        var open = advice.Select(a => a.Id).ToList();
        while (open.Count > 0)
        {
            var next = open.Select(id => (Id: id, Target: _fixes[id].Apply(target)))
                .Select(t =>
                    (
                        t.Id,
                        t.Target,
                        Effect: chosen.Count == 0 ? advice.First(a => a.Id == t.Id).Effect : Try(t.Target, [.. chosen, t.Id])
                    )
                )
                .Where(t => t.Effect.Cost <= budget && IsBetter(t.Effect, effect))
                .OrderByDescending(t => (t.Effect.Worth - effect.Worth) / priceOf(t.Effect.Cost - effect.Cost))
                .ThenByDescending(t => t.Effect.Removes.Length)
                .FirstOrDefault();
            if (next.Id is null)
            {
                break;
            }

            chosen.Add(next.Id);
            open.Remove(next.Id);
            (target, effect) = (next.Target, next.Effect);
        }

        return new AdvicePlan
        {
            Budget = budget,
            Chosen = [.. chosen],
            Effect = effect,
        };
    }

    /// <summary>
    /// Applies a fix to the model. Returns null when the fix does not resolve its finding, or raises a new one.
    /// </summary>
    private Advice? TryOut(Fix fix)
    {
        var changed = fix.Apply(_target);
        var effect = Try(changed, [fix.Id]);
        if (!effect.Removes.Contains(fix.NodeId) || _sideEffects.RaisesNewFinding(changed, fix))
        {
            return null;
        }

        Finding[] outages = [.. _losses[fix.NodeId].Where(f => f.Modes is not [Mode.Start])];
        var stopped = outages.SelectMany(f => f.Stops).ToHashSet(StringComparer.Ordinal);
        return new()
        {
            Id = fix.Id,
            Kind = fix.Kind,
            NodeId = fix.NodeId,
            Text = fix.Remedy.Change,
            Caution = fix.Remedy.Caution ?? "",
            Keeps = [.. _target.EntryPoints.Where(e => stopped.Contains(e.Id)).OrderBy(e => e.Tier).Select(e => e.Id)],
            Services = [.. outages.SelectMany(f => f.Services).DistinctBy(s => s.ServiceId)],
            Effect = effect,
        };
    }

    private Advice WithPrice(Advice tried) =>
        tried with
        {
            Effect = tried.Effect with { Cost = CostOf(_fixes[tried.Id].Apply(_target), [tried.Id]) },
        };

    private static bool IsBetter(ChangeEffect effect, ChangeEffect before) =>
        effect.Worth > before.Worth || effect.Removes.Length > before.Removes.Length;

    private ChangeEffect Try(DeploymentTarget changed, IEnumerable<string> fixes) =>
        _today.Value.With(changed).Since(_today.Value) with
        {
            Cost = CostOf(changed, fixes),
        };

    private double CostOf(DeploymentTarget changed, IEnumerable<string> fixes) =>
        _prices.Between(_target, changed) + (_prices.Change * fixes.Sum(id => _fixes[id].StateMoves.Length));
}
