namespace Spof.Reporting;

/// <summary>A box of an exported graph.</summary>
/// <param name="Key">A name of letters, digits, hyphens and underscores that no other one has.</param>
/// <param name="Component">What it stands for.</param>
/// <param name="IsSinglePoint">True where its loss alone stops an entry point.</param>
internal sealed record GraphNode(string Key, Component Component, bool IsSinglePoint);

/// <summary>Some parts of a target, and the needs among them.</summary>
internal sealed class GraphSlice
{
    /// <summary>Backstage takes names of 63 characters.</summary>
    private const int LongestKey = 50;

    public GraphSlice(Assessment assessment, DeploymentTarget target, ComponentMap map, IEnumerable<int> positions)
    {
        var points = assessment
            .Findings.Where(f => f.TargetId == target.Id && f.StopsAlone)
            .Select(f => f.NodeId)
            .ToHashSet(StringComparer.Ordinal);
        var nodes = positions
            .Order()
            .GroupBy(position => KeyOf(map.Parts[position].Name))
            .SelectMany(same =>
                same.Select(
                    (position, i) =>
                        (
                            position,
                            Node: new GraphNode(
                                i == 0 ? same.Key : $"{same.Key}_{i + 1}",
                                map.Parts[position],
                                points.Contains(map.Parts[position].Id)
                            )
                        )
                )
            )
            .ToDictionary();
        Name = assessment.System.Name;
        Nodes = [.. nodes.Values];
        Edges =
        [
            .. map
                .Edges.Where(e => nodes.ContainsKey(e.From) && nodes.ContainsKey(e.To))
                .Select(e => (nodes[e.From], nodes[e.To], e.Strength)),
        ];
    }

    /// <summary>Of the system.</summary>
    public string Name { get; }

    public GraphNode[] Nodes { get; }

    public (GraphNode From, GraphNode To, Strength Strength)[] Edges { get; }

    public static string KeyOf(string name) =>
        string.Join(
            '-',
            string.Concat(name.Take(LongestKey).Select(c => char.IsAsciiLetterOrDigit(c) ? char.ToLowerInvariant(c) : ' '))
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
        )
            is { Length: > 0 } key
            ? key
            : "part";
}
