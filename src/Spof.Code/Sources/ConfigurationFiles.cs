using Microsoft.CodeAnalysis.Text;
using Spof.Text;

namespace Spof.Code.Sources;

/// <summary>The configuration files of a project.</summary>
/// <param name="Files">The parsed files in .NET load order: base files before overlays, application-specific files last.</param>
/// <param name="Texts">The text of each file that .NET loads by default, for analyses that relate code to a setting.</param>
/// <param name="Gaps">Files that could not be read.</param>
internal sealed record ProjectConfiguration(
    ImmutableArray<ConfigurationFile> Files,
    ImmutableArray<(string Path, SourceText Text)> Texts,
    ImmutableArray<Gap> Gaps
);

/// <summary>
/// Reads <c>appsettings*.json</c> and <c>{App}.settings*.json</c> in a project folder, and the JSON files that the code adds.
/// Raw values are parsed for endpoints and then discarded.
/// </summary>
internal static class ConfigurationFiles
{
    /// <summary>Standard environment names. Any other suffix is an environment only if a file without it also exists.</summary>
    private static readonly string[] Environments = ["Development", "Staging", "Production"];

    public static ProjectConfiguration Read(
        ScanRoot root,
        string directory,
        string assemblyName,
        Func<string, bool> isExcluded,
        AddedConfiguration added
    )
    {
        var files = new List<ConfigurationFile>();
        var texts = ImmutableArray.CreateBuilder<(string, SourceText)>();
        var gaps = ImmutableArray.CreateBuilder<Gap>();
        foreach (var path in Candidates(root, directory, added).Where(p => !isExcluded(p)).Order(StringComparer.Ordinal))
        {
            var isOwn = Path.GetDirectoryName(path) == directory;
            var known = isOwn ? EnvironmentOf(Path.GetFileNameWithoutExtension(path), assemblyName) : null;
            if ((known ?? OfAdded(path, directory, added)) is not var (environment, isAppSpecific))
            {
                continue;
            }

            if (!root.Contains(path))
            {
                gaps.Add(root.CreateLinkGap(path));
                continue;
            }

            try
            {
                var text = SourceFile.Read(path);
                var result = JsonReader.Parse(text.ToString());
                if (result.Root is not { } json)
                {
                    gaps.Add(
                        new Gap(
                            root.At(path, result.Error!.At.Line, result.Error.At.Column),
                            $"Not valid JSON: {result.Error.Reason}.",
                            GapKind.Error
                        )
                    );
                    continue;
                }

                var relative = root.Relative(path);
                if (known is not null)
                {
                    texts.Add((relative, text));
                }

                files.Add(new ConfigurationFile(relative, environment, SettingsOf(json, relative), isAppSpecific));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
            {
                gaps.Add(new Gap(root.At(path), $"File cannot be read: {Reasons.ReasonOfException(e)}.", GapKind.Error));
            }
        }

        return new ProjectConfiguration(
            [
                .. files
                    .OrderBy(f => f.IsAppSpecific)
                    .ThenBy(f => f.Environment is not null)
                    .ThenBy(f => f.Environment, StringComparer.OrdinalIgnoreCase)
                    .ThenBy(f => f.Path, StringComparer.Ordinal),
            ],
            texts.ToImmutable(),
            gaps.ToImmutable()
        );
    }

    private static IEnumerable<string> Candidates(ScanRoot root, string directory, AddedConfiguration added)
    {
        var own = Directory.EnumerateFiles(directory, "*.json");
        return !added.HasFolders
            ? own
            : own.Concat(
                Directory
                    .EnumerateDirectories(directory)
                    .Where(d => Path.GetFileName(d) is not ("bin" or "obj" or "node_modules") && root.Contains(d))
                    .SelectMany(d => Directory.EnumerateFiles(d, "*.json"))
            );
    }

    /// <summary>
    /// Returns the environment of a file that the code adds, or null if the code does not add it. Such files are marked
    /// application-specific because they override the default files.
    /// </summary>
    private static (string? Environment, bool IsAppSpecific)? OfAdded(string path, string directory, AddedConfiguration added)
    {
        if (!added.Names(Path.GetRelativePath(directory, path).Replace(Path.DirectorySeparatorChar, '/')))
        {
            return null;
        }

        var name = Path.GetFileNameWithoutExtension(path);
        var dot = name.LastIndexOf('.');
        var isOverlay =
            dot > 0
            && (
                Environments.Contains(name[(dot + 1)..], StringComparer.OrdinalIgnoreCase)
                || File.Exists(Path.Join(Path.GetDirectoryName(path), name[..dot] + ".json"))
            );
        return (isOverlay ? name[(dot + 1)..] : null, true);
    }

    private static ImmutableArray<Setting> SettingsOf(JsonValue json, string path)
    {
        // For a duplicate key the last value wins, as in the configuration system.
        var settings = new Dictionary<string, Setting>(StringComparer.OrdinalIgnoreCase);
        foreach (var leaf in JsonSettings.Flatten(json).Where(l => l.Key.Length > 0))
        {
            var evidence = new Evidence(
                EvidenceLayer.Config,
                new SourcePosition(path, leaf.ValueAt.Line, leaf.ValueAt.Column),
                leaf.Key
            );
            settings[leaf.Key] = SettingFactory.Create(leaf.Key, leaf.Value ?? "", [evidence]);
        }

        return [.. settings.Values];
    }

    /// <summary>Returns the environment of a file that .NET loads by default, or null for any other file.</summary>
    private static (string? Environment, bool IsAppSpecific)? EnvironmentOf(string name, string assembly)
    {
        if (Overlay(name, "appsettings") is { } appSettings)
        {
            return (appSettings.Environment, false);
        }

        return Overlay(name, assembly + ".settings") is { } appSpecific ? (appSpecific.Environment, true) : null;
    }

    /// <summary>Matches <c>{stem}</c> or <c>{stem}.{Environment}</c>. Returns null for any other name.</summary>
    private static (string? Environment, bool IsOverlay)? Overlay(string name, string stem)
    {
        if (name.Equals(stem, StringComparison.OrdinalIgnoreCase))
        {
            return (null, false);
        }

        var hasEnvironmentSuffix =
            name.Length > stem.Length + 1
            && name.StartsWith(stem, StringComparison.OrdinalIgnoreCase)
            && name[stem.Length] == '.';
        return hasEnvironmentSuffix ? (name[(stem.Length + 1)..], true) : null;
    }
}
