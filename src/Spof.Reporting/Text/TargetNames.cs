namespace Spof.Reporting;

/// <summary>Provides short, unique names for the analyzed targets, such as "Monolith" for "k8s:src/Monolith".</summary>
internal sealed class TargetNames
{
    private readonly Dictionary<string, string> _names;

    public TargetNames(SystemModel system)
    {
        string[] ids = [.. system.JudgedTargets.Select(t => t.Id).Distinct()];
        AreSeveral = ids.Length > 1;
        _names = ids.ToDictionary(
            id => id,
            id => ids.Count(other => NodeNames.Tail(other) == NodeNames.Tail(id)) == 1 ? NodeNames.Tail(id) : id,
            StringComparer.Ordinal
        );
    }

    public bool AreSeveral { get; }

    public string NameOfTarget(string id) => SafeText.MakeSafe(_names.GetValueOrDefault(id, id));
}
