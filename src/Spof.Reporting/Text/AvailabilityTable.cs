namespace Spof.Reporting;

/// <summary>Writes the estimated availability of each service. Detailed output also lists the underlying figures.</summary>
internal sealed class AvailabilityTable(TextWriter output, Assessment assessment, TextDetail detail, FollowUpCommands commands)
{
    private const int MaxServicesShown = 10;
    private const int NameWidth = 24;

    public void Write()
    {
        var targets = assessment
            .System.AnalyzedTargets.Join(assessment.Targets, t => t.Id, a => a.TargetId, (t, a) => (Target: t, a.Availability))
            .Where(t => t.Availability?.EntryPoints.Any(e => e.Percent is not null || e.HighestPercent is not null) == true)
            .ToArray();
        foreach (var (target, availability) in targets)
        {
            Write(target, availability!, targets.Length > 1);
        }
    }

    private void Write(DeploymentTarget target, AvailabilityAssessment availability, bool showsTargetId)
    {
        var isDetailed = detail >= TextDetail.Detailed;
        var targetSuffix = showsTargetId ? " in " + SafeText.MakeSafe(target.Id) : "";
        output.WriteLine($"Availability{targetSuffix}, estimated for the worst route of each service (component failures only)");
        var rows = WorstCaseAvailability.EstimateByService(target, availability);
        var maxRows = isDetailed ? int.MaxValue : MaxServicesShown;
        foreach (var row in rows.Take(maxRows))
        {
            foreach (var estimate in SelectEstimates(row.Modes, isDetailed))
            {
                WriteRow(target, row, estimate);
            }
        }

        if (!isDetailed && rows.Length > MaxServicesShown)
        {
            output.WriteLine($"  and {rows.Length - MaxServicesShown} more");
        }

        WriteFigures(availability);
        output.WriteLine();
    }

    /// <summary>Selects the worse of the read and write estimates. Detailed output gets both if they differ.</summary>
    private static IEnumerable<(EntryPointAvailability Estimate, bool IsOneOfTwo)> SelectEstimates(
        EntryPointAvailability[] modes,
        bool isDetailed
    )
    {
        var differ = modes.Select(m => (m.Percent, m.LowestPercent, m.HighestPercent)).Distinct().Count() > 1;
        var selected = differ && isDetailed ? modes : modes.OrderBy(m => m.Percent ?? 0).Take(1);
        return selected.Select(m => (m, differ));
    }

    private void WriteRow(
        DeploymentTarget target,
        ServiceEstimate service,
        (EntryPointAvailability Estimate, bool IsOneOfTwo) row
    )
    {
        const int MaxContributorsShown = 3;
        var (estimate, isOneOfTwo) = row;
        var name = SafeText.MakeSafe(service.Name) + (isOneOfTwo ? $" ({DisplayText.Describe(estimate.Mode)})" : "");
        if (estimate.Percent is not { } percent)
        {
            var bound = estimate.HighestPercent is { } highest
                ? $"at most {DisplayText.FormatAvailability(highest)}%"
                : "not computed";
            output.WriteLine($"  {name, -NameWidth} {bound}: {SafeText.MakeSafe(estimate.InexactReason ?? "", 200)}");
            return;
        }

        if (percent >= 100)
        {
            // No real service is always up, so 100% means that its components were not found.
            output.WriteLine($"  {name, -NameWidth} not computed: none of its dependencies is known");
            return;
        }

        var isDetailed = detail >= TextDetail.Detailed;
        var percents = isDetailed || estimate.IsStated ? $"{DisplayText.FormatAvailability(percent)}%" : "";
        var range = isDetailed
            ? $"({DisplayText.FormatAvailability(estimate.LowestPercent ?? 0)} to {DisplayText.FormatAvailability(estimate.HighestPercent ?? 100)})"
            : "";
        var downtime =
            $"down {DowntimeFormatter.Format(EntryPointAvailability.GetDowntimeMinutesPerYear(percent), estimate.IsStated)} a year";
        var sloText = DescribeSlo(service.EntryPoint.GetSlo(estimate.Mode), percent);
        var mainCause =
            !isDetailed && !estimate.Shares.IsEmpty ? $", mostly {GetContributorName(target, estimate.Shares[0])}" : "";
        var shortNumbers = percents.Length > 0 ? percents + ", " : "";
        var numbers = isDetailed ? $"{percents, 9}  {range, -18}  " : shortNumbers;
        output.WriteLine($"  {name, -NameWidth} {numbers}{downtime}{mainCause}{sloText}");
        if (!isDetailed)
        {
            return;
        }

        var shares = estimate
            .Shares.Take(MaxContributorsShown)
            .Select(s => $"{GetContributorName(target, s)} {DowntimeFormatter.Format(s.MinutesPerYear, estimate.IsStated)}")
            .ToArray();
        if (shares.Length > 0)
        {
            output.WriteWrapped("mostly ", string.Join(", ", shares));
        }

        if (estimate.InexactReason is { } reason)
        {
            output.WriteWrapped("bounds ", reason);
        }
    }

    private static string DescribeSlo(double? sloPercent, double estimatedPercent)
    {
        if (sloPercent is not { } slo)
        {
            return "";
        }

        var missedSuffix = estimatedPercent < slo ? " missed" : "";
        return $"; SLO {DisplayText.FormatAvailability(slo)}%{missedSuffix}";
    }

    /// <summary>Returns a name such as "orders-db" or "zone a", or "host of orders" for a domain that no input names.</summary>
    private static string GetContributorName(DeploymentTarget target, AvailabilityShare share)
    {
        var componentName = target.Components.FirstOrDefault(c => c.Id == share.NodeId)?.Name;
        var name = componentName ?? target.Domains.FirstOrDefault(d => d.Id == share.NodeId)?.Name ?? share.NodeId;
        if (share.Class is FailureClass.Instance or FailureClass.ThirdParty)
        {
            return name;
        }

        var preposition = componentName is null ? "" : "of ";
        return $"{DisplayText.Describe(share.Class)} {preposition}{name}";
    }

    private void WriteFigures(AvailabilityAssessment availability)
    {
        if (detail < TextDetail.Detailed)
        {
            var userSpecifiedCount = availability.Figures.Count(f => f.Grade == FigureGrade.Stated);
            var assumedCount = availability.Figures.Count(f => f.Grade == FigureGrade.Assumed);
            output.WriteLine(
                $"  Figures: {userSpecifiedCount} from spof.yml, {availability.Figures.Length - userSpecifiedCount - assumedCount} published, {assumedCount} assumed: {SafeText.MakeSafe(commands.FormatScanCommand("-v", "detailed"))}"
            );
            return;
        }

        output.WriteLine("  Published figures are SLAs, not measurements. Set measured figures under 'nodes' in spof.yml.");
        foreach (var figure in availability.Figures)
        {
            var range =
                figure.LowestPercent < figure.HighestPercent
                    ? $" ({DisplayText.FormatAvailability(figure.LowestPercent)} to {DisplayText.FormatAvailability(figure.HighestPercent)})"
                    : "";
            output.WriteWrapped(
                $"{DisplayText.Describe(figure.Grade), -10}",
                $"{figure.What}: {DisplayText.FormatAvailability(figure.Percent)}%{range}; {figure.Source}"
                    + (figure.NodeIds.IsEmpty ? "" : $"; for {Phrases.FormatList(figure.NodeIds, 4)}")
            );
        }
    }
}
