using Microsoft.CodeAnalysis.Text;
using Spof.Shared;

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
internal static class AppSettingsFileReader
{
    /// <summary>
    /// Suffixes that always denote an environment, as in <c>ocelot.Production.json</c>. Any other suffix denotes one only if
    /// the file without the suffix (<c>ocelot.json</c>) also exists.
    /// </summary>
    private static readonly string[] StandardEnvironmentNames = ["Development", "Staging", "Production"];

    public static ProjectConfiguration Read(
        ScanRoot root,
        string directory,
        string assemblyName,
        Func<string, bool> isExcluded,
        AddedJsonFilePatterns added
    )
    {
        var files = new List<ConfigurationFile>();
        var texts = ImmutableArray.CreateBuilder<(string, SourceText)>();
        var gaps = ImmutableArray.CreateBuilder<Gap>();
        var candidatePaths = EnumerateCandidateFiles(root, directory, added)
            .Where(p => !isExcluded(p))
            .Order(StringComparer.Ordinal);
        foreach (var path in candidatePaths)
        {
            var isInProjectFolder = Path.GetDirectoryName(path) == directory;
            var defaultFile = isInProjectFolder
                ? ClassifyDefaultFile(Path.GetFileNameWithoutExtension(path), assemblyName)
                : null;
            if ((defaultFile ?? ClassifyAddedFile(path, directory, added)) is not var (environment, isAppSpecific))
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
                var text = SourceFileReader.Read(path);
                var result = JsonReader.Parse(text.ToString());
                if (result.Root is not { } json)
                {
                    var error = result.Error!;
                    var (at, reason) = MergeConflict.FindLine(text.ToString()) is { } markerLine
                        ? (root.CreatePosition(path, markerLine), MergeConflict.Description)
                        : (root.CreatePosition(path, error.Position.Line, error.Position.Column), error.Reason);
                    gaps.Add(new Gap(at, $"Not valid JSON: {reason}.", GapKind.Error));
                    continue;
                }

                var relative = root.GetRelativePath(path);
                if (defaultFile is not null)
                {
                    texts.Add((relative, text));
                }

                files.Add(new ConfigurationFile(relative, environment, ReadSettings(json, relative), isAppSpecific));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
            {
                gaps.Add(
                    new Gap(root.CreatePosition(path), $"File cannot be read: {FileReadErrors.Describe(e)}.", GapKind.Error)
                );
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

    private static IEnumerable<string> EnumerateCandidateFiles(ScanRoot root, string directory, AddedJsonFilePatterns added)
    {
        var projectFolderFiles = Directory.EnumerateFiles(directory, "*.json");
        return !added.HasSubfolderPatterns
            ? projectFolderFiles
            : projectFolderFiles.Concat(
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
    private static (string? Environment, bool IsAppSpecific)? ClassifyAddedFile(
        string path,
        string directory,
        AddedJsonFilePatterns added
    )
    {
        if (!added.IsMatch(Path.GetRelativePath(directory, path).Replace(Path.DirectorySeparatorChar, '/')))
        {
            return null;
        }

        var name = Path.GetFileNameWithoutExtension(path);
        var dot = name.LastIndexOf('.');
        var isOverlay =
            dot > 0
            && (
                StandardEnvironmentNames.Contains(name[(dot + 1)..], StringComparer.OrdinalIgnoreCase)
                || File.Exists(Path.Join(Path.GetDirectoryName(path), name[..dot] + ".json"))
            );
        return (Environment: isOverlay ? name[(dot + 1)..] : null, IsAppSpecific: true);
    }

    private static ImmutableArray<Setting> ReadSettings(JsonValue json, string path)
    {
        // For a duplicate key the last value wins, as in the configuration system.
        var settings = new Dictionary<string, Setting>(StringComparer.OrdinalIgnoreCase);
        foreach (var leaf in JsonSettingsFlattener.Flatten(json).Where(l => l.Key.Length > 0))
        {
            var evidence = new Evidence(
                EvidenceLayer.Config,
                new SourcePosition(path, leaf.ValuePosition.Line, leaf.ValuePosition.Column),
                leaf.Key
            );
            settings[leaf.Key] = SettingFactory.Create(leaf.Key, leaf.Value ?? "", [evidence]);
        }

        return [.. settings.Values];
    }

    /// <summary>Returns the environment of a file that .NET loads by default, or null for any other file.</summary>
    private static (string? Environment, bool IsAppSpecific)? ClassifyDefaultFile(string name, string assembly)
    {
        if (MatchSettingsFileName(name, "appsettings") is { } appSettings)
        {
            return (appSettings.Environment, false);
        }

        return MatchSettingsFileName(name, assembly + ".settings") is { } appSpecific ? (appSpecific.Environment, true) : null;
    }

    /// <summary>Matches <c>{stem}</c> or <c>{stem}.{Environment}</c>. Returns null for any other name.</summary>
    private static (string? Environment, bool IsOverlay)? MatchSettingsFileName(string name, string stem)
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
