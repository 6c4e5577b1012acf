namespace Spof.Manifests.Compose;

/// <summary>Represents one or more merged Compose files, with <c>include</c> and <c>extends</c> resolved.</summary>
/// <param name="Root">The merged document. Each node keeps the position in its original file.</param>
/// <param name="Files">The files that were used, in reading order.</param>
/// <param name="Definitions">The locations that define each service, by service name, in reading order.</param>
internal sealed record ComposeDocument(
    YamlNode Root,
    IReadOnlyList<string> Files,
    IReadOnlyDictionary<string, List<SourcePosition>> Definitions
)
{
    public IReadOnlyList<YamlEntry> Services => Root["services"]?.Entries ?? [];

    /// <summary>Returns the names of the services that Compose would reject for having neither an image nor a build.</summary>
    public IEnumerable<string> GetIncompleteServices() =>
        Services
            .Where(s => s.Value["image"] is null && s.Value["provider"] is null && !IsCompleteBuild(s.Value["build"]))
            .Select(s => s.Key);

    /// <summary>Returns the names of the services that other services require but that are not defined.</summary>
    public IEnumerable<string> GetUndefinedServices()
    {
        var names = Services.Select(s => s.Key).ToHashSet(StringComparer.Ordinal);
        return Services
            .SelectMany(s => GetRequiredServices(s.Value))
            .Where(n => !names.Contains(n))
            .Distinct(StringComparer.Ordinal);
    }

    /// <summary>Determines whether a build stands alone. A build with only arguments extends the build of another file.</summary>
    private static bool IsCompleteBuild(YamlNode? build) =>
        build is not null
        && (build is not YamlMapping || (build["context"] ?? build["dockerfile"] ?? build["dockerfile_inline"]) is not null);

    private static IEnumerable<string> GetRequiredServices(YamlNode service)
    {
        var dependencies = service["depends_on"] is { } dependsOn ? ComposeMerger.NormalizeNameList(dependsOn).Entries : [];
        foreach (var entry in dependencies)
        {
            if (entry.Value["required"]?.BooleanValue != false)
            {
                yield return entry.Key;
            }
        }

        foreach (var link in service["links"]?.Items ?? [])
        {
            if (link.Text is { } text)
            {
                yield return text.Split(':')[0];
            }
        }

        if (service["network_mode"]?.Text is { } mode && mode.StartsWith("service:", StringComparison.Ordinal))
        {
            yield return mode["service:".Length..];
        }
    }
}
