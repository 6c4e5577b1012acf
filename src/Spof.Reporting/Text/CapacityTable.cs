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

    /// <summary>Writes the table. <paramref name="withUnknown"/> adds the groups with an unknown load, and the reasons.</summary>
    public void Write(bool withUnknown)
    {
        // Groups with no instance left are skipped, because the findings already describe their failure.
        var known = capacity.Groups.Where(g => g.Verdict is not null and not LoadVerdict.NoneLeft).ToArray();
        if (known.Length > 0)
        {
            output.WriteLine(
                $"Load on the remaining instances after one failure{(capacity.LoadFactor == 1 ? "" : $", at {Percent(capacity.LoadFactor)} of the load")}"
            );
            output.WriteLine($"  {"", -NameWidth} {"n", 5} {"before", 7} {"instance", 9} {"host", 6} {"zone", 6} {"spare", 7}");
            foreach (var group in known)
            {
                Write(group, withUnknown);
            }
        }

        if (withUnknown)
        {
            foreach (var same in capacity.Groups.Where(g => g.UnknownReason is not null).GroupBy(g => g.UnknownReason))
            {
                output.WriteWrapped("load unknown  ", $"{string.Join(", ", same.Select(Name))}: {same.Key}");
            }
        }

        if (known.Length > 0 || withUnknown)
        {
            output.WriteLine();
        }
    }

    private void Write(GroupLoad group, bool withReasons)
    {
        var name = Name(group);

        output.WriteLine(
            $"  {name, -NameWidth} {group.Instances, 5} {Percent(group.Utilisation!.Value), 7} {After(FailureClass.Instance), 9} "
                + $"{After(FailureClass.Host), 6} {After(FailureClass.Zone), 6} {(group.Margin is { } margin ? Signed(margin) : ""), 7}  {Word(group.Verdict!.Value)}"
        );
        foreach (var loss in withReasons ? group.Losses.Where(l => l.Reason is not null) : [])
        {
            output.WriteWrapped("", $"{name}, one {Words.Describe(loss.Class)}: {loss.Reason}");
        }

        string After(FailureClass lost) =>
            group.Losses.FirstOrDefault(l => l.Class == lost) switch
            {
                null => "?",
                { Utilisation: { } utilization } => Percent(utilization),
                _ => "none",
            };
    }

    private string Name(GroupLoad group) => SafeText.MakeSafe(_names.GetValueOrDefault(group.ComponentId, group.ComponentId));

    // Rounds up, so that 100.2% is not shown as 100%.
    internal static string Percent(decimal share) => $"{Math.Ceiling(share * 100):0}%";

    private static string Signed(decimal share) => $"{Math.Floor(share * 100):+0;-0;0}%";

    private static string Word(LoadVerdict verdict) =>
        verdict switch
        {
            LoadVerdict.Carried => "sufficient",
            LoadVerdict.Overloaded => "overloaded",
            LoadVerdict.NoneLeft => "none left",
            _ => "unknown",
        };
}
