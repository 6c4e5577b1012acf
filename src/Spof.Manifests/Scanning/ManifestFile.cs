using Spof.Manifests.Containers;
using Spof.Manifests.Values;

namespace Spof.Manifests.Scanning;

/// <summary>
/// One text file of the scanned tree. Its YAML is parsed at most once, when first asked for. The text is not kept beside it: few ask for both, and the files of a
/// large cluster would fill the memory twice.
/// </summary>
internal sealed class ManifestFile
{
    private readonly Func<string> _read;
    private readonly Lazy<YamlFile> _yaml;
    private string? _text;

    /// <param name="path">Path relative to the scanned root, with forward slashes.</param>
    /// <param name="text">What stands in it.</param>
    /// <param name="read">Reads the same once more.</param>
    /// <param name="budget">Pays for the aliases of its YAML; null for a text that is not read as YAML.</param>
    public ManifestFile(string path, string text, Func<string> read, Budget? budget = null)
    {
        Path = path;
        Name = RootedPath.FileName(path);
        Folder = RootedPath.Folder(path);
        _text = text;
        _read = read;
        _yaml = new Lazy<YamlFile>(() =>
        {
            var yaml = YamlReader.Read(path, Text, budget);
            _text = null;
            return yaml;
        });
    }

    /// <summary>Path relative to the scanned root, with forward slashes.</summary>
    public string Path { get; }

    /// <summary>Last segment of the path.</summary>
    public string Name { get; }

    /// <summary>Folder relative to the scanned root, without a trailing slash; empty for the root.</summary>
    public string Folder { get; }

    public string Text => _text ??= _read();

    /// <summary>The text read as YAML (JSON is YAML).</summary>
    public YamlFile Yaml => _yaml.Value;

    /// <summary>Position of the first line.</summary>
    public SourcePosition Start => new(Path, 1);
}
