namespace Spof.Reporting;

/// <summary>Writes the estimated availability of each service. Detailed output also lists the underlying figures.</summary>
internal sealed class AvailabilityTable(TextWriter output, Assessment assessment, TextDetail detail, NextCommands commands)
{
    private const int EntryPointsShown = 10;
    private const int NameWidth = 24;

    public void Write()
    {
        var targets = assessment
            .System.JudgedTargets.Join(
                assessment.Targets,
                t => t.Id,
                a => a.TargetId,
                (t, a) => (Target: t, Answer: a.Availability)
            )
            .Where(t => t.Answer?.EntryPoints.Any(e => e.Percent is not null || e.HighestPercent is not null) == true)
            .ToArray();
        foreach (var (target, answer) in targets)
        {
            Write(target, answer!, targets.Length > 1);
        }
    }

    private void Write(DeploymentTarget target, AvailabilityAssessment answer, bool isNamed)
    {
        var isDetailed = detail >= TextDetail.Detailed;
        output.WriteLine(
            $"Availability{(isNamed ? " in " + SafeText.MakeSafe(target.Id) : "")}, estimated for the worst route of each service (component failures only)"
        );
        var rows = WorstEstimates.Find(target, answer);
        foreach (var row in rows.Take(isDetailed ? int.MaxValue : EntryPointsShown))
        {
            foreach (var estimate in Rows(row.Modes, isDetailed))
            {
                WriteRow(target, row, estimate);
            }
        }

        if (!isDetailed && rows.Length > EntryPointsShown)
        {
            output.WriteLine($"  and {rows.Length - EntryPointsShown} more");
        }

        WriteFigures(answer);
        output.WriteLine();
    }

    /// <summary>Selects the worse of the read and write estimates. Detailed output gets both if they differ.</summary>
    private static IEnumerable<(EntryPointAvailability Estimate, bool IsOneOfTwo)> Rows(
        EntryPointAvailability[] modes,
        bool isDetailed
    )
    {
        var differ = modes.Select(m => (m.Percent, m.LowestPercent, m.HighestPercent)).Distinct().Count() > 1;
        return (differ && isDetailed ? modes : modes.OrderBy(m => m.Percent ?? 0).Take(1)).Select(m => (m, differ));
    }

    private void WriteRow(
        DeploymentTarget target,
        ServiceEstimate service,
        (EntryPointAvailability Estimate, bool IsOneOfTwo) row
    )
    {
        const int SharesNamed = 3;
        var (estimate, isOneOfTwo) = row;
        var name = SafeText.MakeSafe(service.Name) + (isOneOfTwo ? $" ({Words.Describe(estimate.Mode)})" : "");
        if (estimate.Percent is not { } percent)
        {
            var bound = estimate.HighestPercent is { } highest ? $"at most {Words.Percent(highest)}%" : "not computed";
            output.WriteLine($"  {name, -NameWidth} {bound}: {SafeText.MakeSafe(estimate.WhyNotExact ?? "", 200)}");
            return;
        }

        if (percent >= 100)
        {
            // No real service is always up, so 100% means that its components were not found.
            output.WriteLine($"  {name, -NameWidth} not computed: none of its dependencies is known");
            return;
        }

        var isDetailed = detail >= TextDetail.Detailed;
        var percents = isDetailed || estimate.IsStated ? $"{Words.Percent(percent)}%" : "";
        var range = isDetailed
            ? $"({Words.Percent(estimate.LowestPercent ?? 0)} to {Words.Percent(estimate.HighestPercent ?? 100)})"
            : "";
        var downtime = $"down {Downtime.Text(EntryPointAvailability.MinutesPerYear(percent), estimate.IsStated)} a year";
        var goal = DescribeSlo(service.EntryPoint.TargetOf(estimate.Mode), percent);
        var largest = !isDetailed && !estimate.Shares.IsEmpty ? $", mostly {NameOf(target, estimate.Shares[0])}" : "";
        var shortNumbers = percents.Length > 0 ? percents + ", " : "";
        var numbers = isDetailed ? $"{percents, 9}  {range, -18}  " : shortNumbers;
        output.WriteLine($"  {name, -NameWidth} {numbers}{downtime}{largest}{goal}");
        if (!isDetailed)
        {
            return;
        }

        var shares = estimate
            .Shares.Take(SharesNamed)
            .Select(s => $"{NameOf(target, s)} {Downtime.Text(s.MinutesPerYear, estimate.IsStated)}")
            .ToArray();
        if (shares.Length > 0)
        {
            output.WriteWrapped("mostly ", string.Join(", ", shares));
        }

        if (estimate.WhyNotExact is { } why)
        {
            output.WriteWrapped("bounds ", why);
        }
    }

    private static string DescribeSlo(double? sloPercent, double estimatedPercent)
    {
        if (sloPercent is not { } slo)
        {
            return "";
        }

        return $"; SLO {Words.Percent(slo)}%{(estimatedPercent < slo ? " missed" : "")}";
    }

    /// <summary>Returns a name such as "orders-db" or "zone a", or "host of orders" for a domain that no input names.</summary>
    private static string NameOf(DeploymentTarget target, AvailabilityShare share)
    {
        var component = target.Components.FirstOrDefault(c => c.Id == share.NodeId)?.Name;
        var name = component ?? target.Domains.FirstOrDefault(d => d.Id == share.NodeId)?.Name ?? share.NodeId;
        if (share.Class is FailureClass.Instance or FailureClass.ThirdParty)
        {
            return name;
        }

        return $"{Words.Describe(share.Class)} {(component is null ? "" : "of ")}{name}";
    }

    private void WriteFigures(AvailabilityAssessment answer)
    {
        if (detail < TextDetail.Detailed)
        {
            var stated = answer.Figures.Count(f => f.Grade == FigureGrade.Stated);
            var assumed = answer.Figures.Count(f => f.Grade == FigureGrade.Assumed);
            output.WriteLine(
                $"  Figures: {stated} from spof.yml, {answer.Figures.Length - stated - assumed} published, {assumed} assumed: {SafeText.MakeSafe(commands.Scan("-v", "detailed"))}"
            );
            return;
        }

        output.WriteLine("  Published figures are SLAs, not measurements. Set measured figures under 'nodes' in spof.yml.");
        foreach (var figure in answer.Figures)
        {
            var range =
                figure.LowestPercent < figure.HighestPercent
                    ? $" ({Words.Percent(figure.LowestPercent)} to {Words.Percent(figure.HighestPercent)})"
                    : "";
            output.WriteWrapped(
                $"{Words.Describe(figure.Grade), -10}",
                $"{figure.What}: {Words.Percent(figure.Percent)}%{range}; {figure.Source}"
                    + (figure.NodeIds.IsEmpty ? "" : $"; for {Phrases.List(figure.NodeIds, 4)}")
            );
        }
    }
}
