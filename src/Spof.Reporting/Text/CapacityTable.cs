namespace Spof.Reporting;

/// <summary>Writes the N-1 table: the utilization of the remaining instances after one instance, host or zone fails.</summary>
internal sealed class CapacityTable(TextWriter output, DeploymentTarget target, CapacityAssessment capacity)
{
    private const int NameWidth = 20;

    private readonly Dictionary<string, string> _names = target.Components.ToDictionary(
        c => c.Id,
        c => c.Name,
        StringComparer.Ordinal
    );

    /// <summary>
    /// Writes the table. With <paramref name="includeUnknown"/>, it also lists the components whose load is unknown, and why.
    /// </summary>
    public void Write(bool includeUnknown)
    {
        // Groups with no instance left are skipped, because the findings already describe their failure.
        var groupsWithKnownLoad = capacity.Groups.Where(g => g.Verdict is not null and not LoadOutcome.NoSurvivors).ToArray();
        if (groupsWithKnownLoad.Length > 0)
        {
            var loadFactorSuffix = capacity.LoadFactor == 1 ? "" : $", at {FormatUtilization(capacity.LoadFactor)} of the load";
            output.WriteLine($"Load on the remaining instances after one failure{loadFactorSuffix}");
            output.WriteLine($"  {"", -NameWidth} {"n", 5} {"before", 7} {"instance", 9} {"host", 6} {"zone", 6} {"spare", 7}");
            foreach (var group in groupsWithKnownLoad)
            {
                Write(group, includeUnknown);
            }
        }

        if (includeUnknown)
        {
            var groupsByReason = capacity.Groups.Where(g => g.UnknownReason is not null).GroupBy(g => g.UnknownReason);
            foreach (var groups in groupsByReason)
            {
                output.WriteWrapped("load unknown  ", $"{string.Join(", ", groups.Select(GetGroupName))}: {groups.Key}");
            }
        }

        if (groupsWithKnownLoad.Length > 0 || includeUnknown)
        {
            output.WriteLine();
        }
    }

    private void Write(ComponentLoad group, bool withReasons)
    {
        var name = GetGroupName(group);
        var spareCapacity = group.Margin is { } margin ? FormatSignedPercent(margin) : "";
        output.WriteLine(
            $"  {name, -NameWidth} {group.Instances, 5} {FormatUtilization(group.Utilisation!.Value), 7} {FormatLoadAfterFailure(FailureClass.Instance), 9} "
                + $"{FormatLoadAfterFailure(FailureClass.Host), 6} {FormatLoadAfterFailure(FailureClass.Zone), 6} {spareCapacity, 7}  {DescribeLoadResult(group.Verdict!.Value)}"
        );
        var explainedFailures = withReasons ? group.Losses.Where(l => l.Reason is not null) : [];
        foreach (var failure in explainedFailures)
        {
            output.WriteWrapped("", $"{name}, one {DisplayText.Describe(failure.Class)}: {failure.Reason}");
        }

        string FormatLoadAfterFailure(FailureClass failureClass) =>
            group.Losses.FirstOrDefault(l => l.Class == failureClass) switch
            {
                null => "?",
                { Utilisation: { } utilization } => FormatUtilization(utilization),
                _ => "none",
            };
    }

    private string GetGroupName(ComponentLoad group) =>
        SafeText.MakeSafe(_names.GetValueOrDefault(group.ComponentId, group.ComponentId));

    // Rounds up, so that 100.2% is not shown as 100%.
    internal static string FormatUtilization(decimal share) => $"{Math.Ceiling(share * 100):0}%";

    private static string FormatSignedPercent(decimal share) => $"{Math.Floor(share * 100):+0;-0;0}%";

    private static string DescribeLoadResult(LoadOutcome outcome) =>
        outcome switch
        {
            LoadOutcome.Carried => "sufficient",
            LoadOutcome.Overloaded => "overloaded",
            LoadOutcome.NoSurvivors => "none left",
            _ => "unknown",
        };
}
