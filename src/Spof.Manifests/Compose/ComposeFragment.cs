namespace Spof.Manifests.Compose;

/// <summary>Represents a Compose file and its override, which may be started alone or together with other files.</summary>
internal sealed class ComposeFragment
{
    private static readonly char[] Separators = ['/', '@', ',', ';', ':', '=', '{', '}', '?', ' ', '\t', '\n', '"', '\''];

    /// <summary>Words in a setting name that indicate that its whole value is a host.</summary>
    private static readonly string[] HostSettingWords =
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

    private readonly HashSet<string> _serviceNames;
    private readonly HashSet<string> _referencedHosts;
    private readonly HashSet<string> _definedNetworks;
    private readonly HashSet<string> _externalNetworks;

    public ComposeFragment(ComposeFileName name, IReadOnlyList<string> files, ComposeDocument document)
    {
        (Name, Files, IsComplete) = (name, files, !document.GetIncompleteServices().Any());
        _serviceNames = [.. document.Services.Select(s => s.Key)];
        _referencedHosts =
        [
            .. document.GetUndefinedServices(),
            .. document.Services.SelectMany(s => FindHostCandidates(s.Value["environment"])),
        ];
        _referencedHosts.ExceptWith(_serviceNames);
        _definedNetworks = GetNetworkNames(document, isExternal: false);
        _externalNetworks = GetNetworkNames(document, isExternal: true);
    }

    public ComposeFileName Name { get; }

    public IReadOnlyList<string> Files { get; }

    /// <summary>Whether every service has an image or a build. Dependencies may still be defined in other files.</summary>
    public bool IsComplete { get; }

    /// <summary>Determines whether both files define a service with the same name, which makes them alternatives.</summary>
    public bool IsAlternativeOf(ComposeFragment other) => _serviceNames.Overlaps(other._serviceNames);

    /// <summary>Determines whether this file references a service or joins a network that the other file defines.</summary>
    public bool DependsOn(ComposeFragment other) =>
        _referencedHosts.Overlaps(other._serviceNames) || _externalNetworks.Overlaps(other._definedNetworks);

    private static HashSet<string> GetNetworkNames(ComposeDocument document, bool isExternal) =>
        [
            .. from network in document.Root["networks"]?.Entries ?? []
            where (network.Value["external"] is { } external && external.BooleanValue != false) == isExternal
            select network.Value["name"]?.Text ?? network.Value.Find("external", "name")?.Text ?? network.Key,
        ];

    private static IEnumerable<string> FindHostCandidates(YamlNode? environment)
    {
        if (environment is YamlSequence list)
        {
            return list
                .Items.Select(i => (i.Text ?? "").Split('=', 2))
                .SelectMany(p => FindHostCandidates(p[0], p.Length > 1 ? p[1] : ""));
        }

        return environment?.Entries.SelectMany(e => FindHostCandidates(e.Key, e.Value.Text ?? "")) ?? [];
    }

    /// <summary>Returns the words that may be hosts: parts of an address, or the whole value of a host setting.</summary>
    private static IEnumerable<string> FindHostCandidates(string key, string value)
    {
        // The name of the current setting: the variable, or a key inside its value, such as "Server" in "Server=db;User=sa".
        var settingName = key;
        for (var start = 0; start < value.Length; )
        {
            var end = value.IndexOfAny(Separators, start);
            end = end < 0 ? value.Length : end;
            var word = value[start..end].TrimStart('-');
            var startsValue = start == 0 || value[start - 1] == '=';
            var endsValue = end == value.Length || value[end] is ';' or ',';
            var isWholeValue = startsValue && endsValue;
            if (word.Length > 0 && (!isWholeValue || IsHostSettingName(settingName)))
            {
                yield return word;
            }

            if (end < value.Length && value[end] == '=')
            {
                settingName = word;
            }
            else if (startsValue)
            {
                settingName = key;
            }

            start = end + 1;
        }
    }

    private static bool IsHostSettingName(string name) =>
        Array.Exists(HostSettingWords, word => name.Contains(word, StringComparison.OrdinalIgnoreCase));
}
