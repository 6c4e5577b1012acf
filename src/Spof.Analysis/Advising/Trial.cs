using Spof.Analysis.Availability;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Advising;

/// <summary>The single points of failure, double failures and availability of a target, before or after a fix.</summary>
internal sealed class Trial
{
    /// <summary>The smallest reduction in downtime that is reported. Anything less is treated as a rounding error.</summary>
    private const double LeastMinutes = 0.1;

    private readonly DeploymentTarget _target;
    private readonly WeakPointSearch _search;
    private readonly KeptEstimates _estimates;
    private readonly WeakPoints _points;
    private readonly Dictionary<(string, Mode), double> _percent;
    private ServiceMap? _services;

    private Trial(
        DeploymentTarget target,
        WeakPointSearch search,
        KeptEstimates estimates,
        WeakPoints points,
        Dictionary<(string, Mode), double> percent
    ) => (_target, _search, _estimates, _points, _percent) = (target, search, estimates, points, percent);

    public static Trial Today(TargetIndex index, CancellationToken cancellation)
    {
        var search = new WeakPointSearch(index, cancellation);
        var estimates = new KeptEstimates(index, AvailabilityFigures.Default, cancellation);
        return new(index.Target, search, estimates, search.Today, estimates.Today);
    }

    /// <summary>Evaluates a changed version of the target, reusing the baseline results that the change cannot affect.</summary>
    public Trial With(DeploymentTarget changed) =>
        new(changed, _search, _estimates, _search.After(changed), _estimates.After(changed));

    /// <summary>Returns the effect of the change that turned the baseline target into this one.</summary>
    public ChangeEffect Since(Trial today)
    {
        var names = NamedNode
            .AllInTarget(_target)
            .DistinctBy(n => n.Id)
            .ToDictionary(n => n.Id, n => n.Name, StringComparer.Ordinal);
        var gains = Gains(today);
        return new ChangeEffect
        {
            Removes = [.. today._points.Singles.Except(_points.Singles).Order(StringComparer.Ordinal)],
            LeavesPairs =
            [
                .. _points
                    .Pairs.Except(today._points.Pairs)
                    .Where(p => today._points.Singles.Contains(p.First) || today._points.Singles.Contains(p.Second))
                    .OrderBy(p => p.First, StringComparer.Ordinal)
                    .ThenBy(p => p.Second, StringComparer.Ordinal)
                    .Select(p =>
                        ImmutableArray.Create(
                            names.GetValueOrDefault(p.First, p.First),
                            names.GetValueOrDefault(p.Second, p.Second)
                        )
                    ),
            ],
            Gains = gains,
            Worth = Math.Round(today.GetWorth(gains), 1),
        };
    }

    private ImmutableArray<AvailabilityGain> Gains(Trial today) =>
        [
            .. from entryPoint in _target.EntryPoints
            from mode in Modes.Serving
            let key = (entryPoint.Id, mode)
            where _percent.ContainsKey(key) && today._percent.ContainsKey(key)
            let gain = new AvailabilityGain(entryPoint.Id, mode, today._percent[key], _percent[key], _estimates.IsStated(key))
            where gain.MinutesPerYear >= LeastMinutes
            select gain,
        ];

    /// <summary>
    /// Returns the saved downtime, weighted by tier. Each service counts once, using the entry point that gains most. The
    /// routes of a gateway count as the services behind them.
    /// </summary>
    private double GetWorth(IEnumerable<AvailabilityGain> gains)
    {
        var services = _services ??= new ServiceMap(_target);
        var entryPoints = _target.EntryPoints.ToDictionary(e => e.Id, StringComparer.Ordinal);
        return gains
            .Select(gain => (EntryPoint: entryPoints[gain.EntryPointId], gain.MinutesPerYear))
            .GroupBy(gain => services.GetBackendId(gain.EntryPoint))
            .Sum(service => service.Max(gain => gain.MinutesPerYear * (4 - Math.Clamp(gain.EntryPoint.Tier, 0, 3))));
    }
}
