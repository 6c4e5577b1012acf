using System.Collections.Concurrent;

namespace Spof.Manifests.Scanning;

/// <summary>Keeps the last parsed version of each YAML file, so that a later scan parses only the files that have changed.</summary>
/// <remarks>This type is thread-safe.</remarks>
public sealed class ParsedYamlCache
{
    private readonly ConcurrentDictionary<string, (string Text, YamlFile Yaml)> _filesByPath = new(StringComparer.Ordinal);

    /// <summary>Returns the earlier result for the same path and text, or else that of <paramref name="parse"/>.</summary>
    internal YamlFile GetOrParse(string path, string text, Func<YamlFile> parse)
    {
        if (_filesByPath.TryGetValue(path, out var earlier) && earlier.Text == text)
        {
            return earlier.Yaml;
        }

        var yaml = parse();
        _filesByPath[path] = (text, yaml);
        return yaml;
    }
}
