namespace Spof.Reporting;

/// <summary>Describes the effect of a change.</summary>
internal sealed class ChangeEffectText(DeploymentTarget target)
{
    private readonly Dictionary<string, string> _names = NamedNode
        .GetAllInTarget(target)
        .DistinctBy(n => n.Id)
        .ToDictionary(n => n.Id, n => n.Name, StringComparer.Ordinal);
    private readonly Dictionary<string, EntryPoint> _entryPoints = target
        .EntryPoints.DistinctBy(e => e.Id)
        .ToDictionary(e => e.Id, StringComparer.Ordinal);
    private readonly ServiceMap _services = new(target);

    /// <summary>Returns a text such as "7 services survive its failure"; null when the change only affects startup.</summary>
    public static string? DescribeSurvivors(Advice advice)
    {
        return advice.Services switch
        {
            [] => null,
            [{ Backends: [_, ..] backends } gateway] when gateway.ServiceId == advice.NodeId =>
                $"the routes to {Phrases.FormatCount(backends.Length, "service", "services")} survive its failure",
            [var only] when only.ServiceId == advice.NodeId => "it stays up when one instance fails",
            [var only] => $"{only.Name} survives its failure",
            var services => $"{services.Length} services survive its failure",
        };
    }

    /// <summary>Returns the name of a component or domain.</summary>
    public string GetName(string id) => _names.GetValueOrDefault(id, id);

    /// <summary>
    /// Returns the saved downtime by service, the largest first, such as "about 40 minutes a year for checkout, home". Measured
    /// figures also give the availability: "39 hours a year for checkout (99.5 → 99.95%)". Empty when nothing is saved.
    /// </summary>
    public string DescribeSavings(ChangeEffect effect, int maxItems)
    {
        var savings =
            from gains in effect.Gains.GroupBy(gain => _services.GetLabel(_entryPoints[gain.EntryPointId]))
            let best = gains.MaxBy(gain => gain.MinutesPerYear)!
            orderby best.MinutesPerYear descending
            let percent = best.IsStated
                ? $" ({DisplayText.FormatAvailability(best.FromPercent)} → {DisplayText.FormatAvailability(best.ToPercent)}%)"
                : ""
            group gains.Key by (Time: DowntimeFormatter.Format(best.MinutesPerYear, best.IsStated), Percent: percent) into same
            select $"{same.Key.Time} a year for {Phrases.FormatList(same, 4)}{same.Key.Percent}";
        return string.Join("; ", savings.Take(maxItems));
    }
}
