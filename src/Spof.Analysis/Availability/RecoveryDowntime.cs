using Spof.Analysis.Calls;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Availability;

/// <summary>Adds the time that clients take to recover to the downtime that a fault tree gives for their servers.</summary>
internal sealed class RecoveryDowntime(TargetIndex index, AvailabilityDefaults defaults)
{
    private readonly HashSet<SlowRecovery> _counted = [];

    /// <summary>Gets the figures of the recoveries that an estimate includes.</summary>
    public IEnumerable<AvailabilityFigure> UsedFigures =>
        index
            .SlowRecoveries.Where(_counted.Contains)
            .Select(r => GetAvailability(r).ReportedFigure with { NodeIds = [r.CallerId] });

    public EntryPointAvailability AddTo(EntryPointAvailability estimate, EntryPoint entryPoint)
    {
        var component = index.IndexOf(entryPoint.ComponentId);
        return index
            .SlowRecoveries.Where(recovery => recovery.PossiblyDownComponents.Contains(component))
            .Aggregate(estimate, Add);
    }

    private EntryPointAvailability Add(EntryPointAvailability estimate, SlowRecovery recovery)
    {
        _counted.Add(recovery);
        var unavailability = GetAvailability(recovery).Unavailability;
        var widened = estimate with { LowestPercent = Reduce(estimate.LowestPercent, unavailability.Worst), IsStated = false };
        if (!recovery.Delay.IsCertain || estimate.Percent is not { } percent)
        {
            return widened;
        }

        // The recovery is an independent cause that alone takes the entry point down.
        var (before, added) = (1 - (percent / 100), unavailability.Expected);
        var total = before + added - (before * added);
        var share = new AvailabilityShare(
            FailureClass.Instance,
            recovery.CallerId,
            MinutesPerYear: (total - before) * EntryPointAvailability.MinutesInYear,
            Birnbaum: 1 - before,
            Criticality: (total - before) / total,
            FussellVesely: added / total,
            RiskAchievementWorth: 1 / total,
            RiskReductionWorth: before > 0 ? total / before : null
        );
        return widened with
        {
            Percent = Reduce(percent, added),
            HighestPercent = Reduce(estimate.HighestPercent, unavailability.Best),
            Shares =
            [
                .. estimate.Shares.Select(s => Rescale(s, before / total)).Append(share).OrderByDescending(s => s.MinutesPerYear),
            ],
        };
    }

    private static AvailabilityShare Rescale(AvailabilityShare share, double factor) =>
        share with
        {
            Criticality = share.Criticality * factor,
            FussellVesely = share.FussellVesely * factor,
            RiskAchievementWorth = share.RiskAchievementWorth * factor,
            RiskReductionWorth = 1 / (1 - (share.Criticality * factor)),
        };

    private static double? Reduce(double? percent, double unavailability) =>
        percent is { } value ? AvailabilityAnalysis.ToAvailabilityPercent(1 - (value / 100 * (1 - unavailability))) : null;

    private DefaultAvailability GetAvailability(SlowRecovery recovery) =>
        DefaultAvailability.FromOutages(
            $"the recovery of a client of {recovery.Server.Name}",
            defaults.Outages.GetRecoveryOutage(recovery.Delay)
        );
}
