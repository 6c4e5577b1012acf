using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads the settings that a ConfigMap or Secret mounts into a container. The order is <c>appsettings.json</c>, the file for the
/// environment, and then the files that <c>AddKeyPerFile</c> reads. Keys that an environment variable overrides are omitted.
/// </summary>
internal static class MountedSettingsReader
{
    private static readonly HashSet<string> EnvironmentNames = new(StringComparer.OrdinalIgnoreCase)
    {
        "Development",
        "Dev",
        "Local",
        "Localhost",
        "Test",
        "Testing",
        "QA",
        "UAT",
        "Staging",
        "Production",
        "Prod",
    };

    /// <summary>Returns the effective settings, ordered by key.</summary>
    /// <param name="files">The mounted files.</param>
    /// <param name="variables">The container's environment variables.</param>
    /// <param name="environment">The name of the environment that the container runs in.</param>
    public static IEnumerable<Setting> Read(
        IReadOnlyList<MountedFile> files,
        IReadOnlyList<Setting> variables,
        string environment
    )
    {
        var settingsByKey = new Dictionary<string, Setting>(StringComparer.OrdinalIgnoreCase);
        // Ordering by name length puts appsettings.json before the files that override it.
        var appSettingsFiles = files
            .Where(f => IsAppSettingsForEnvironment(f.Name, environment))
            .OrderBy(f => f.Name.Length)
            .ThenBy(f => f.Path, StringComparer.Ordinal);
        foreach (var file in appSettingsFiles)
        {
            if (file.Value.Text is not { } text || JsonReader.Parse(text).Root is not { } root)
            {
                continue;
            }

            foreach (var leaf in JsonSettingsFlattener.Flatten(root))
            {
                if (leaf.Value is { } value)
                {
                    settingsByKey[leaf.Key] = SettingFactory.Create(
                        leaf.Key,
                        value,
                        [file.Value.Evidence, CreateSettingEvidence(file, leaf)],
                        file.Value.IsSecret
                    );
                }
            }
        }

        var keyPerFileFiles = files.Where(f => f.Value.Text is not null && f.Name.IndexOf("__", StringComparison.Ordinal) > 0);
        foreach (var file in keyPerFileFiles)
        {
            var key = ConfigurationKey.Normalize(file.Name);
            settingsByKey[key] = SettingFactory.Create(
                key,
                file.Value.Text!.TrimEnd('\n'),
                [file.Value.Evidence],
                file.Value.IsSecret
            );
        }

        var overriddenKeys = variables
            .Select(v => v.Key.Replace("__", ":", StringComparison.Ordinal))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        return settingsByKey
            .Values.Where(s => !overriddenKeys.Contains(s.Key))
            .OrderBy(s => s.Key, StringComparer.OrdinalIgnoreCase);
    }

    public static bool IsAppSettingsForEnvironment(string name, string environment)
    {
        const string Prefix = "appsettings";
        const string Extension = ".json";
        if (
            !name.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase)
            || !name.EndsWith(Extension, StringComparison.OrdinalIgnoreCase)
        )
        {
            return false;
        }

        var overlay = name[Prefix.Length..^Extension.Length].TrimStart('.');
        return overlay.Equals(environment, StringComparison.OrdinalIgnoreCase) || !EnvironmentNames.Contains(overlay);
    }

    // For plain text, point to the line of the setting. For base64, only the position of the whole value is known.
    private static Evidence CreateSettingEvidence(MountedFile file, JsonSetting leaf)
    {
        var position = file.Value.FirstLine is { } first
            ? first with
            {
                Line = first.Line + leaf.KeyPosition.Line - 1,
                Column = 1,
            }
            : file.Value.At;
        return new Evidence(EvidenceLayer.Config, position, $"{file.Name}, {leaf.Key}");
    }
}
