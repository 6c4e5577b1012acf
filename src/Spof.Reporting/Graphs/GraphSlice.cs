namespace Spof.Reporting;

/// <summary>Represents a node of an exported graph.</summary>
/// <param name="Key">A unique name that consists of letters, digits, hyphens and underscores.</param>
/// <param name="Component">The component that the node represents.</param>
/// <param name="IsSinglePoint">True if the failure of this component alone takes down an entry point.</param>
internal sealed record GraphNode(string Key, Component Component, bool IsSinglePoint);

/// <summary>Represents a subset of a target's components and the dependencies among them.</summary>
internal sealed class GraphSlice
{
    /// <summary>The maximum length of a key without its suffix. Backstage limits names to 63 characters.</summary>
    private const int MaxKeyLength = 50;

    public GraphSlice(Assessment assessment, DeploymentTarget target, ComponentMap map, IEnumerable<int> componentIndexes)
    {
        var singlePointIds = assessment
            .Findings.Where(f => f.TargetId == target.Id && f.IsCertainSingleFailure)
            .Select(f => f.NodeId)
            .ToHashSet(StringComparer.Ordinal);
        var nodes = new Dictionary<int, GraphNode>();
        var indexesByKey = componentIndexes.Order().GroupBy(position => CreateKey(map.Components[position].Name));
        foreach (var sameKey in indexesByKey)
        {
            foreach (var (ordinal, position) in sameKey.Index())
            {
                var component = map.Components[position];
                var key = ordinal == 0 ? sameKey.Key : $"{sameKey.Key}_{ordinal + 1}";
                nodes.Add(position, new GraphNode(key, component, singlePointIds.Contains(component.Id)));
            }
        }
        Name = assessment.System.Name;
        Nodes = [.. nodes.Values];
        Edges =
        [
            .. map
                .Edges.Where(e => nodes.ContainsKey(e.From) && nodes.ContainsKey(e.To))
                .Select(e => (nodes[e.From], nodes[e.To], e.Strength)),
        ];
    }

    /// <summary>The name of the system.</summary>
    public string Name { get; }

    public GraphNode[] Nodes { get; }

    public (GraphNode From, GraphNode To, DependencyStrength Strength)[] Edges { get; }

    /// <summary>Converts a name to lowercase ASCII words that are joined by hyphens.</summary>
    public static string CreateKey(string name)
    {
        var characters = name.Take(MaxKeyLength).Select(c => char.IsAsciiLetterOrDigit(c) ? char.ToLowerInvariant(c) : ' ');
        var words = string.Concat(characters).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return words.Length > 0 ? string.Join('-', words) : "part";
    }
}
