using Spof.Analysis.Availability;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Recommendations;

/// <summary>The single points of failure, double failures and availability of a target, before or after a fix.</summary>
internal sealed class TargetEvaluation
{
    /// <summary>The smallest reduction in downtime that is reported. Anything less is treated as a rounding error.</summary>
    private const double MinGainMinutesPerYear = 0.1;

    private readonly DeploymentTarget _target;
    private readonly WeakPointSearch _search;
    private readonly AvailabilityEstimateCache _estimates;
    private readonly WeakPoints _weakPoints;
    private readonly Dictionary<(string, OperationMode), double> _availabilityPercent;
    private ServiceMap? _services;

    private TargetEvaluation(
        DeploymentTarget target,
        WeakPointSearch search,
        AvailabilityEstimateCache estimates,
        WeakPoints points,
        Dictionary<(string, OperationMode), double> percent
    ) => (_target, _search, _estimates, _weakPoints, _availabilityPercent) = (target, search, estimates, points, percent);

    public static TargetEvaluation CreateBaseline(TargetIndex index, CancellationToken cancellation)
    {
        var search = new WeakPointSearch(index, cancellation);
        var estimates = new AvailabilityEstimateCache(index, AvailabilityDefaults.Default, cancellation);
        return new(index.Target, search, estimates, search.BaselineWeakPoints, estimates.BaselinePercentages);
    }

    /// <summary>Evaluates a changed version of the target, reusing the baseline results that the change cannot affect.</summary>
    public TargetEvaluation EvaluateChange(DeploymentTarget changed) =>
        new(changed, _search, _estimates, _search.FindAfterChange(changed), _estimates.EstimateAfterChange(changed));

    /// <summary>Returns the effect of the change that turned the baseline target into this one.</summary>
    public ChangeEffect CompareWithBaseline(TargetEvaluation baseline)
    {
        var names = NamedNode
            .GetAllInTarget(_target)
            .DistinctBy(n => n.Id)
            .ToDictionary(n => n.Id, n => n.Name, StringComparer.Ordinal);
        var gains = GetAvailabilityGains(baseline);
        var formerSingleFailures = baseline._weakPoints.SingleFailures;
        var removedSingleFailures = formerSingleFailures.Except(_weakPoints.SingleFailures).Order(StringComparer.Ordinal);

        // A fix often turns a single point of failure into a double failure, such as that of a primary and its new standby.
        var remainingPairs = _weakPoints
            .DoubleFailures.Except(baseline._weakPoints.DoubleFailures)
            .Where(pair => formerSingleFailures.Contains(pair.First) || formerSingleFailures.Contains(pair.Second))
            .OrderBy(pair => pair.First, StringComparer.Ordinal)
            .ThenBy(pair => pair.Second, StringComparer.Ordinal);
        return new ChangeEffect
        {
            Removes = [.. removedSingleFailures],
            RemainingDoubleFailures =
            [
                .. remainingPairs.Select(pair => ImmutableArray.Create(GetName(pair.First), GetName(pair.Second))),
            ],
            Gains = gains,
            Worth = Math.Round(baseline.ComputeWeightedBenefit(gains), 1),
        };

        string GetName(string nodeId) => names.GetValueOrDefault(nodeId, nodeId);
    }

    private ImmutableArray<AvailabilityGain> GetAvailabilityGains(TargetEvaluation baseline) =>
        [
            .. from entryPoint in _target.EntryPoints
            from mode in Modes.Serving
            let key = (entryPoint.Id, mode)
            where _availabilityPercent.ContainsKey(key) && baseline._availabilityPercent.ContainsKey(key)
            let gain = new AvailabilityGain(
                entryPoint.Id,
                mode,
                baseline._availabilityPercent[key],
                _availabilityPercent[key],
                _estimates.IsBasedOnConfiguredValues(key)
            )
            where gain.MinutesPerYear >= MinGainMinutesPerYear
            select gain,
        ];

    /// <summary>
    /// Returns the saved downtime, weighted by tier. Each service counts once, using the entry point that gains most. The
    /// routes of a gateway count as the services behind them.
    /// </summary>
    private double ComputeWeightedBenefit(IEnumerable<AvailabilityGain> gains)
    {
        var services = _services ??= new ServiceMap(_target);
        var entryPoints = _target.EntryPoints.ToDictionary(e => e.Id, StringComparer.Ordinal);
        return gains
            .Select(gain => (EntryPoint: entryPoints[gain.EntryPointId], gain.MinutesPerYear))
            .GroupBy(gain => services.GetBackendId(gain.EntryPoint))
            .Sum(service => service.Max(gain => gain.MinutesPerYear * GetTierWeight(gain.EntryPoint.Tier)));

        // From 4 for the most critical tier (0) down to 1 for the least critical tier (3).
        static int GetTierWeight(int tier) => 4 - Math.Clamp(tier, 0, 3);
    }
}
