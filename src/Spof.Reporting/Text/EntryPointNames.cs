namespace Spof.Reporting;

/// <summary>The entry points that findings name by their ids.</summary>
internal sealed class EntryPointNames(SystemModel system)
{
    private readonly Dictionary<(string? Target, string Id), EntryPoint> _entryPoints = system
        .Targets.SelectMany(t => t.EntryPoints, (t, e) => (Key: ((string?)t.Id, e.Id), e))
        .DistinctBy(e => e.Key)
        .ToDictionary();

    public string NameOf(Finding finding, string id) => _entryPoints.GetValueOrDefault((finding.TargetId, id))?.Name ?? id;

    public IEnumerable<string> StoppedBy(Finding finding) => finding.Stops.Select(id => NameOf(finding, id));

    public bool StopsTierZero(Finding finding) =>
        finding.Stops.Any(id => _entryPoints.GetValueOrDefault((finding.TargetId, id))?.Tier == 0);

    /// <summary>A title that reads by itself, such as "Single point of failure: orders-db stops checkout".</summary>
    public string TitleOf(Finding finding) =>
        SafeText.MakeSafe(
            finding.StopsAlone
                ? $"Single point of failure: {finding.NodeName} stops {Words.List(StoppedBy(finding), 2)}"
                : $"{RuleBook.Find(finding.RuleId)?.Title ?? finding.RuleId}: {finding.NodeName}"
        );
}
