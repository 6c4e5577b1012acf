namespace Spof.Manifests.Proxies.Traefik;

/// <summary>Settings of Traefik as one tree whose keys have no case, from files, arguments and labels alike.</summary>
/// <param name="at">Where it is first named.</param>
internal sealed class TraefikSettings(SourcePosition at)
{
    public SourcePosition At { get; } = at;

    public string? Text { get; private set; }

    /// <summary>The items of a list have their number as key.</summary>
    public Dictionary<string, TraefikSettings> Parts { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Names from a list, or from a text with commas, each without the provider behind its <c>@</c>.</summary>
    public IEnumerable<string> Names =>
        (Text?.Split(',') ?? Parts.Values.Select(p => p.Text ?? "")).Select(name => name.Split('@')[0].Trim());

    /// <summary>What stands at a path with dots; null where nothing does.</summary>
    public TraefikSettings? this[string path] =>
        path.Split('.').Aggregate((TraefikSettings?)this, (node, key) => node?.Parts.GetValueOrDefault(key));

    public Dictionary<string, TraefikSettings> PartsOf(string path) => this[path]?.Parts ?? [];

    public void Set(string path, string? text, SourcePosition place) =>
        path.Split('.').Aggregate(this, (node, key) => node.Part(key, place)).Text = text;

    public void Include(YamlNode node, SourcePosition origin)
    {
        Text = node.Text;
        foreach (
            var (key, value) in node.Entries.Select(e => (e.Key, e.Value)).Concat(node.Items.Select((item, i) => ($"{i}", item)))
        )
        {
            Part(key, origin.Within(value.Line, value.Column)).Include(value, origin);
        }
    }

    private TraefikSettings Part(string key, SourcePosition place) =>
        Parts.TryGetValue(key, out var known) ? known : Parts[key] = new(place);
}
