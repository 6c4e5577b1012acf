namespace Spof.Reporting;

/// <summary>What a change does, in words.</summary>
internal sealed class EffectText(DeploymentTarget target)
{
    private readonly Dictionary<string, string> _names = NamedNode
        .AllInTarget(target)
        .DistinctBy(n => n.Id)
        .ToDictionary(n => n.Id, n => n.Name, StringComparer.Ordinal);
    private readonly KeyValuePair<string, string>[] _entryPoints =
    [
        .. target.EntryPoints.OrderBy(e => e.Tier).Select(e => KeyValuePair.Create(e.Id, e.Name)),
    ];

    /// <summary>Names of components and domains.</summary>
    public string Names(IEnumerable<string> ids) => Words.List(ids.Select(id => _names.GetValueOrDefault(id, id)));

    /// <summary>Such as "checkout, home, catalogue go on when an instance of 'edge' is lost"; empty where that cures no entry point.</summary>
    public string Keeps(Advice advice)
    {
        var lost = $"'{_names.GetValueOrDefault(advice.NodeId, advice.NodeId)}'";
        lost = advice.Kind is FixKind.Replica or FixKind.Standby or FixKind.Quorum ? $"an instance of {lost}" : lost;
        return advice.Keeps.IsEmpty
            ? ""
            : $"{EntryPoints(advice.Keeps)} {(advice.Keeps.Length == 1 ? "goes" : "go")} on when {lost} is lost";
    }

    /// <summary>
    /// Such as "about 40 minutes a year for checkout, home", or "39 hours a year for checkout (99.5 → 99.95 %)" from figures of the user; those that win
    /// most first; empty when none wins anything.
    /// </summary>
    public string Wins(ChangeEffect effect, int most) =>
        Words.List(
            effect
                .Gains.GroupBy(g => g.EntryPointId)
                .Select(g => g.MaxBy(gain => gain.MinutesPerYear)!)
                .OrderByDescending(g => g.MinutesPerYear)
                .GroupBy(g =>
                    (
                        Time: Downtime.Text(g.MinutesPerYear, g.IsStated),
                        Percent: g.IsStated ? $" ({Words.Percent(g.FromPercent)} → {Words.Percent(g.ToPercent)} %)" : ""
                    )
                )
                .Select(g => $"{g.Key.Time} a year for {EntryPoints(g.Select(gain => gain.EntryPointId))}{g.Key.Percent}"),
            most
        );

    /// <summary>Their names, the most critical first; of many or long ones the number.</summary>
    private string EntryPoints(IEnumerable<string> ids)
    {
        const int MostCharacters = 80;
        var wanted = ids.ToHashSet(StringComparer.Ordinal);
        string[] names = [.. _entryPoints.Where(e => wanted.Contains(e.Key)).Select(e => e.Value)];
        return names.Length > 1 && names.Sum(n => n.Length) > MostCharacters ? $"{names.Length} entry points" : Words.List(names);
    }
}
