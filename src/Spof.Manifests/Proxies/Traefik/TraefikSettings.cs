namespace Spof.Manifests.Proxies.Traefik;

/// <summary>Represents a node in the case-insensitive tree of Traefik settings from files, arguments and labels.</summary>
/// <param name="at">The location at which the node first appears.</param>
internal sealed class TraefikSettings(SourcePosition at)
{
    public SourcePosition At { get; } = at;

    public string? Text { get; private set; }

    /// <summary>Gets the child nodes by key. List items use their index as the key.</summary>
    public Dictionary<string, TraefikSettings> Children { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets the names in a list or comma-separated value, without their <c>@provider</c> suffix.</summary>
    public IEnumerable<string> ReferencedNames =>
        (Text?.Split(',') ?? Children.Values.Select(p => p.Text ?? "")).Select(name => name.Split('@')[0].Trim());

    /// <summary>Gets the node at a dotted path, or null if there is none.</summary>
    public TraefikSettings? this[string path] =>
        path.Split('.').Aggregate((TraefikSettings?)this, (node, key) => node?.Children.GetValueOrDefault(key));

    public Dictionary<string, TraefikSettings> GetChildren(string path) => this[path]?.Children ?? [];

    public void Set(string path, string? text, SourcePosition location) =>
        path.Split('.').Aggregate(this, (node, key) => node.GetOrAddChild(key, location)).Text = text;

    public void MergeYaml(YamlNode node, SourcePosition origin)
    {
        Text = node.Text;
        var mapEntries = node.Entries.Select(entry => (entry.Key, entry.Value));
        var listItems = node.Items.Select((item, index) => ($"{index}", item));
        foreach (var (key, value) in mapEntries.Concat(listItems))
        {
            GetOrAddChild(key, origin.OffsetBy(value.Line, value.Column)).MergeYaml(value, origin);
        }
    }

    private TraefikSettings GetOrAddChild(string key, SourcePosition location) =>
        Children.TryGetValue(key, out var child) ? child : Children[key] = new(location);
}
