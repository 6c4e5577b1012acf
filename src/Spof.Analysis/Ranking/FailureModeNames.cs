namespace Spof.Analysis.Ranking;

/// <summary>Names the rows of one deployment. A component has the name that all other outputs give it.</summary>
/// <param name="components">The components of the deployment, by ID.</param>
internal sealed class FailureModeNames(Dictionary<string, Component> components)
{
    private const int MaxNameLength = 30;

    /// <summary>Returns the name of a component, of the failure domain of a finding, or of an unresolved address.</summary>
    public string GetName(string key, Finding? failure, UnlinkedEndpoint? address)
    {
        if (components.TryGetValue(key, out var component))
        {
            return component.Name;
        }

        if (
            address is { IsNamedAfterClient: true, Key: null, Text: "Program" or "Startup" }
            && components.TryGetValue(address.From, out var caller)
        )
        {
            return key == address.Text ? $"a server of {caller.Name}" : key.Replace($"({address.Text})", $"of {caller.Name}");
        }

        return failure is null ? key : GetDomainName(failure);
    }

    /// <summary>Lists as many of the programs of one row as fit.</summary>
    public static string GetName(List<Component> programs) =>
        Phrases.FormatToFit(MaxNameLength, maxItems: 3, count =>
            Phrases.FormatList(programs.Select(program => program.Name), count)
        );

    /// <summary>Adds to equal names the parts of their IDs that differ.</summary>
    public static IEnumerable<FailureModeRow> MakeUnique(List<FailureModeRow> rows)
    {
        var rowsByName = rows.ToLookup(row => row.Name);
        return rows.Select(row => row with { Name = GetUniqueName(row, [.. rowsByName[row.Name]]) });
    }

    private static string GetUniqueName(FailureModeRow row, List<FailureModeRow> namesakes)
    {
        var ownParts = SplitId(row).Where(part => !namesakes.TrueForAll(other => SplitId(other).Contains(part))).ToList();
        return ownParts.Count == 0 ? row.Name : $"{row.Name} ({string.Join(' ', ownParts)})";

        static string[] SplitId(FailureModeRow row) => row.NodeId?.Split(':', '/')[1..] ?? [];
    }

    private string GetDomainName(Finding finding)
    {
        var name = $"{finding.Class?.ToString().ToLowerInvariant()} {finding.NodeName}".TrimStart();
        return finding switch
        {
            { Nodes.IsEmpty: false } => "Docker host",
            { Class: FailureClass.Zone or FailureClass.Host, Witness: [var causeId, ..] } =>
                $"{name} ({components[causeId].Name})",
            _ => name,
        };
    }
}
