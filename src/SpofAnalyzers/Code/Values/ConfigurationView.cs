using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Code;

/// <summary>The value of a key in a configuration file.</summary>
/// <param name="Value">The raw value. It may be a secret and must not be displayed.</param>
/// <param name="Path">The path of the file.</param>
/// <param name="Environment">The environment that the file applies to; null for a base file.</param>
/// <param name="Location">The location of the value in the file.</param>
internal sealed record ConfigurationValue(string Value, string Path, string? Environment, Location Location);

/// <summary>Provides the values of a project's configuration files that may apply in production.</summary>
/// <remarks>
/// Each environment's file overrides the base file. Files of ignored environments and loopback addresses in the base file are
/// not used.
/// </remarks>
internal sealed class ConfigurationView
{
    public static ConfigurationView Empty { get; } = new([], []);

    private static readonly ConditionalWeakTable<SourceText, IReadOnlyDictionary<string, JsonSetting>> ParsedFileCache = new();

    private static readonly string[] ProductionNames = ["Production", "Prod", "Prd", "Live"];

    private readonly IReadOnlyList<IReadOnlyList<ParsedConfigurationFile>> _filesByFolder;
    private readonly HashSet<string> _ignoredEnvironments;
    private readonly List<List<ParsedConfigurationFile>> _filesByEnvironment;
    private readonly ConcurrentDictionary<string, IReadOnlyList<ConfigurationValue>> _valuesByKey = new();

    private ConfigurationView(
        IReadOnlyList<IReadOnlyList<ParsedConfigurationFile>> folders,
        IEnumerable<string> ignoredEnvironments
    )
    {
        _filesByFolder = folders;
        _ignoredEnvironments = new HashSet<string>(ignoredEnvironments, StringComparer.OrdinalIgnoreCase);
        _filesByEnvironment = [.. folders.SelectMany(ListFilesByEnvironment)];
    }

    /// <summary>Creates the view. Files that are not configuration files or are malformed are skipped.</summary>
    /// <param name="files">The paths and texts of the files.</param>
    /// <param name="ignoredEnvironments">The environments whose files do not apply in production.</param>
    public static ConfigurationView FromFiles(
        IEnumerable<(string Path, SourceText Text)> files,
        IEnumerable<string> ignoredEnvironments
    )
    {
        var folders = new List<IReadOnlyList<ParsedConfigurationFile>>();
        var configurationFiles = files
            .Select(f => (f.Path, f.Text, Name: ConfigurationFileName.Parse(f.Path)))
            .Where(f => f.Name is not null);
        var filesByFolder = configurationFiles.GroupBy(f => GetFolder(f.Path), StringComparer.Ordinal);
        foreach (var folder in filesByFolder.OrderBy(g => g.Key, StringComparer.Ordinal))
        {
            var parsedFiles = folder.Select(f => new ParsedConfigurationFile(
                f.Path,
                f.Name!,
                ParsedFileCache.GetValue(f.Text, ParseSettings)
            ));
            folders.Add([
                .. parsedFiles.OrderByDescending(f => f.Name.IsAppSpecific).ThenBy(f => f.Path, StringComparer.Ordinal),
            ]);
        }

        return folders.Count == 0 ? Empty : new ConfigurationView(folders, ignoredEnvironments);
    }

    /// <summary>Returns the distinct values of a key in all environments that are not ignored, that of production first.</summary>
    /// <param name="key">The key, which is normalized before the lookup.</param>
    public IReadOnlyList<ConfigurationValue> GetValues(string key) =>
        _filesByEnvironment.Count == 0
            ? []
            : _valuesByKey.GetOrAdd(ConfigurationKey.Normalize(key), normalized =>
                [
                    .. _filesByEnvironment
                        .Select(files => GetEffectiveValue(files, normalized))
                        .OfType<ConfigurationValue>()
                        .Distinct(),
                ]
            );

    /// <summary>Returns the keys and values of one file that may apply in production; none for an ignored environment.</summary>
    /// <param name="path">The path of the file, as passed to <see cref="FromFiles"/>.</param>
    public IEnumerable<(string Key, ConfigurationValue Value)> GetValuesInFile(string path)
    {
        var files = _filesByFolder.SelectMany(f => f).Where(f => f.Path == path && !IsIgnored(f));
        foreach (var file in files)
        {
            var isEnvironmentFile = file.Name.Environment is not null;
            var settings = file.Settings.Values.Where(s => MayApplyInProduction(s.Value, isEnvironmentFile));
            foreach (var setting in settings.OrderBy(s => s.ValuePosition.Offset))
            {
                yield return (setting.Key, CreateValue(file, setting));
            }
        }
    }

    /// <summary>Returns all keys, regardless of their values. Files of ignored environments are skipped.</summary>
    public IEnumerable<string> GetKeys() =>
        _filesByFolder
            .SelectMany(f => f)
            .Where(f => !IsIgnored(f))
            .SelectMany(f => f.Settings.Keys)
            .Distinct(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns true if a file of any environment has a key that matches a predicate.</summary>
    public bool HasKey(Func<string, bool> predicate) =>
        _filesByFolder.SelectMany(f => f).SelectMany(f => f.Settings.Keys).Any(predicate);

    /// <summary>
    /// Returns a key's loopback addresses in any environment. Developers use them, and deployments replace them.
    /// </summary>
    public IEnumerable<string> GetLoopbackValues(string key) =>
        _filesByFolder
            .SelectMany(f => f)
            .Select(f => f.Settings.TryGetValue(ConfigurationKey.Normalize(key), out var setting) ? setting.Value : null)
            .OfType<string>()
            .Where(value => !string.IsNullOrWhiteSpace(value) && !MayApplyInProduction(value, isEnvironmentFile: false));

    /// <summary>Returns production first. Without a file of its own, it is null, which stands for the base file.</summary>
    private IEnumerable<string?> ListEnvironments(IReadOnlyList<ParsedConfigurationFile> folder)
    {
        var byIsProduction = folder
            .Where(file => file.Name.Environment is not null && !IsIgnored(file))
            .Select(file => file.Name.Environment)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .ToLookup(name => ProductionNames.Contains(name, StringComparer.OrdinalIgnoreCase));
        return byIsProduction[true].DefaultIfEmpty(null).Concat(byIsProduction[false]);
    }

    private bool IsIgnored(ParsedConfigurationFile file) =>
        file.Name.Environment is not null && _ignoredEnvironments.Contains(file.Name.Environment);

    /// <summary>Returns the files of each environment of a folder, those that take precedence first.</summary>
    /// <remarks>App-specific files override <c>appsettings</c>, and an environment's file overrides its base file.</remarks>
    private IEnumerable<List<ParsedConfigurationFile>> ListFilesByEnvironment(IReadOnlyList<ParsedConfigurationFile> folder)
    {
        var byEnvironment = folder.ToLookup(file => file.Name.Environment ?? "", StringComparer.OrdinalIgnoreCase);
        return ListEnvironments(folder)
            .Select(environment =>
                byEnvironment[environment ?? ""]
                    .Concat(byEnvironment[""])
                    .OrderByDescending(file => file.Name.IsAppSpecific)
                    .ToList()
            );
    }

    private static ConfigurationValue? GetEffectiveValue(List<ParsedConfigurationFile> files, string key) =>
        files.Find(candidate => candidate.Settings.ContainsKey(key)) is { } file
        && MayApplyInProduction(file.Settings[key].Value, isEnvironmentFile: file.Name.Environment is not null)
            ? CreateValue(file, file.Settings[key])
            : null;

    /// <summary>Returns false for an empty value, which is set elsewhere, and for a loopback address in a base file.</summary>
    private static bool MayApplyInProduction(string? value, bool isEnvironmentFile)
    {
        if (string.IsNullOrWhiteSpace(value))
        {
            return false;
        }

        if (isEnvironmentFile)
        {
            return true;
        }

        var endpoints = EndpointParser.Parse(value!).Endpoints;
        return endpoints.Count == 0
            || endpoints.Any(e => HostClassifier.Classify(e.Host, HostClassifierOptions.Empty).Class != HostClass.Loopback);
    }

    private static ConfigurationValue CreateValue(ParsedConfigurationFile file, JsonSetting setting)
    {
        var position = setting.ValuePosition;
        var span = new TextSpan(position.Offset, setting.ValueLength);
        var lines = new LinePositionSpan(
            new LinePosition(position.Line - 1, position.Column - 1),
            new LinePosition(position.Line - 1, position.Column - 1 + setting.ValueLength)
        );
        return new ConfigurationValue(setting.Value!, file.Path, file.Name.Environment, Location.Create(file.Path, span, lines));
    }

    private static IReadOnlyDictionary<string, JsonSetting> ParseSettings(SourceText text)
    {
        var settings = new Dictionary<string, JsonSetting>(StringComparer.OrdinalIgnoreCase);
        if (JsonReader.Parse(text.ToString()).Root is { } root)
        {
            foreach (var setting in JsonSettingsFlattener.Flatten(root))
            {
                settings[setting.Key] = setting;
            }
        }

        return settings;
    }

    private static string GetFolder(string path)
    {
        var slash = path.LastIndexOfAny(['/', '\\']);
        return slash < 0 ? "" : path.Substring(0, slash);
    }

    private sealed record ParsedConfigurationFile(
        string Path,
        ConfigurationFileName Name,
        IReadOnlyDictionary<string, JsonSetting> Settings
    );
}

/// <summary>The parsed name of a configuration file.</summary>
/// <param name="Environment">The environment that the file applies to; null for a base file.</param>
/// <param name="IsAppSpecific">True for <c>{App}.settings*.json</c>, which .NET 10 reads after <c>appsettings*.json</c>.</param>
internal sealed record ConfigurationFileName(string? Environment, bool IsAppSpecific)
{
    /// <summary>Parses a file name. Returns null for a file that .NET does not read as configuration.</summary>
    public static ConfigurationFileName? Parse(string path)
    {
        var name = path.Substring(path.LastIndexOfAny(['/', '\\']) + 1);
        if (!name.EndsWith(".json", StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        const string DefaultStem = "appsettings";
        const string AppSpecificMarker = ".settings";
        var stem = name.Substring(0, name.Length - ".json".Length);
        if (stem.StartsWith(DefaultStem, StringComparison.OrdinalIgnoreCase))
        {
            return ParseEnvironmentSuffix(stem.Substring(DefaultStem.Length), isAppSpecific: false);
        }

        var markerIndex = stem.IndexOf(AppSpecificMarker, StringComparison.OrdinalIgnoreCase);
        return markerIndex > 0
            ? ParseEnvironmentSuffix(stem.Substring(markerIndex + AppSpecificMarker.Length), isAppSpecific: true)
            : null;
    }

    /// <summary>Parses a suffix that is either empty or <c>.{Environment}</c>. Returns null for any other suffix.</summary>
    private static ConfigurationFileName? ParseEnvironmentSuffix(string suffix, bool isAppSpecific)
    {
        if (suffix.Length == 0)
        {
            return new(null, isAppSpecific);
        }

        return suffix[0] == '.' && suffix.Length > 1 ? new(suffix.Substring(1), isAppSpecific) : null;
    }
}
