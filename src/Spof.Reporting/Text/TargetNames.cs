namespace Spof.Reporting;

/// <summary>Provides short, unique names for the analyzed targets, such as "Monolith" for "k8s:src/Monolith".</summary>
internal sealed class TargetNames
{
    private readonly Dictionary<string, string> _names;

    public TargetNames(SystemModel system)
    {
        string[] ids = [.. system.AnalyzedTargets.Select(t => t.Id).Distinct()];
        HasMultipleTargets = ids.Length > 1;
        _names = ids.ToDictionary(
            id => id,
            id =>
                ids.Count(other => NodeNameResolver.GetLastSegment(other) == NodeNameResolver.GetLastSegment(id)) == 1
                    ? NodeNameResolver.GetLastSegment(id)
                    : id,
            StringComparer.Ordinal
        );
    }

    public bool HasMultipleTargets { get; }

    public string GetShortName(string id) => SafeText.MakeSafe(_names.GetValueOrDefault(id, id));
}
