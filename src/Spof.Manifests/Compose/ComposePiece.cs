namespace Spof.Manifests.Compose;

/// <summary>A Compose file, with what overrides it, that could be started by itself.</summary>
internal sealed class ComposePiece
{
    private static readonly char[] Separators = ['/', '@', ',', ';', ':', '=', '{', '}', '?', ' ', '\t', '\n', '"', '\''];

    /// <summary>Words in the names of settings whose whole value is a host.</summary>
    private static readonly string[] HostWords =
    [
        "host",
        "server",
        "addr",
        "source",
        "endpoint",
        "url",
        "uri",
        "broker",
        "connection",
        "seed",
        "node",
    ];

    private readonly HashSet<string> _services;
    private readonly HashSet<string> _needs;
    private readonly HashSet<string> _ownNetworks;
    private readonly HashSet<string> _sharedNetworks;

    public ComposePiece(ComposeFileName name, IReadOnlyList<string> files, ComposeDocument document)
    {
        (Name, Files, IsComplete) = (name, files, !document.Incomplete().Any());
        _services = [.. document.Services.Select(s => s.Key)];
        _needs = [.. document.Undefined(), .. document.Services.SelectMany(s => HostsIn(s.Value["environment"]))];
        _needs.ExceptWith(_services);
        _ownNetworks = Networks(document, isExternal: false);
        _sharedNetworks = Networks(document, isExternal: true);
    }

    public ComposeFileName Name { get; }

    public IReadOnlyList<string> Files { get; }

    /// <summary>True when it lacks nothing but services that other files may define.</summary>
    public bool IsComplete { get; }

    /// <summary>True when both define a service of one name: one is the alternative of the other.</summary>
    public bool IsAlternativeOf(ComposePiece other) => _services.Overlaps(other._services);

    /// <summary>True when a service here calls one of the other file, or waits in a network that the other file makes.</summary>
    public bool Needs(ComposePiece other) => _needs.Overlaps(other._services) || _sharedNetworks.Overlaps(other._ownNetworks);

    private static HashSet<string> Networks(ComposeDocument document, bool isExternal) =>
        [
            .. from network in document.Root["networks"]?.Entries ?? []
            where (network.Value["external"] is { } external && external.Boolean != false) == isExternal
            select network.Value["name"]?.Text ?? network.Value.Find("external", "name")?.Text ?? network.Key,
        ];

    private static IEnumerable<string> HostsIn(YamlNode? environment)
    {
        var settings = environment is YamlSequence list
            ? list.Items.Select(i => (i.Text ?? "").Split('=', 2)).Select(p => (Key: p[0], Value: p.Length > 1 ? p[1] : ""))
            : environment?.Entries.Select(e => (e.Key, Value: e.Value.Text ?? "")) ?? [];
        return settings.SelectMany(s => HostsIn(s.Key, s.Value));
    }

    /// <summary>Words where a host may stand: in an address, or after the name of a setting that takes one.</summary>
    private static IEnumerable<string> HostsIn(string key, string value)
    {
        var name = key;
        for (var at = 0; at < value.Length; )
        {
            var end = value.IndexOfAny(Separators, at);
            end = end < 0 ? value.Length : end;
            var word = value[at..end].TrimStart('-');
            var isValue = at == 0 || value[at - 1] == '=';
            var isWhole = end == value.Length || value[end] is ';' or ',';
            if (
                word.Length > 0
                && (!(isValue && isWhole) || Array.Exists(HostWords, w => name.Contains(w, StringComparison.OrdinalIgnoreCase)))
            )
            {
                yield return word;
            }

            name =
                end < value.Length && value[end] == '=' ? word
                : isValue ? key
                : name;
            at = end + 1;
        }
    }
}
