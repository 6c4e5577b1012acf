using Spof.Manifests.Containers;
using Spof.Manifests.Values;

namespace Spof.Manifests.Scanning;

/// <summary>
/// Represents a scanned text file. Its YAML is parsed once, on first use, and the text is then released: few callers need both,
/// and keeping both would double the memory used for a large cluster.
/// </summary>
internal sealed class ManifestFile
{
    private readonly Func<string> _reloadText;
    private readonly Lazy<YamlFile> _yaml;
    private string? _text;

    /// <summary>Creates a file from text that has already been read.</summary>
    /// <param name="path">The path relative to the scanned root, with forward slashes.</param>
    /// <param name="text">The content of the file.</param>
    /// <param name="reloadText">A function that reads the content again.</param>
    /// <param name="budget">The work budget for expanding YAML aliases, or null if the text is not read as YAML.</param>
    /// <param name="cache">The results of earlier scans, or null.</param>
    public ManifestFile(
        string path,
        string text,
        Func<string> reloadText,
        EvaluationBudget? budget = null,
        ParsedYamlCache? cache = null
    )
    {
        Path = path;
        Name = RepositoryPath.GetFileName(path);
        Folder = RepositoryPath.GetFolder(path);
        _text = text;
        _reloadText = reloadText;
        _yaml = new Lazy<YamlFile>(() =>
        {
            var yaml = cache?.GetOrParse(path, Text, () => Parse(budget)) ?? Parse(budget);
            _text = null;
            return yaml;
        });
    }

    /// <summary>Gets the path relative to the scanned root, with forward slashes.</summary>
    public string Path { get; }

    /// <summary>Gets the last segment of the path.</summary>
    public string Name { get; }

    /// <summary>Gets the folder relative to the scanned root, without a trailing slash; empty for the root.</summary>
    public string Folder { get; }

    public string Text => _text ??= _reloadText();

    /// <summary>Gets the text parsed as YAML, which includes JSON.</summary>
    public YamlFile Yaml => _yaml.Value;

    /// <summary>Gets whether <see cref="Yaml"/> has been used, so that <see cref="Text"/> would read the file again.</summary>
    public bool IsYamlParsed => _yaml.IsValueCreated;

    /// <summary>Gets the position of the first line.</summary>
    public SourcePosition Start => new(Path, 1);

    private YamlFile Parse(EvaluationBudget? budget)
    {
        var yaml = YamlReader.Read(Path, Text, budget);
        // Argo CD fills the tokens of an ApplicationSet from its generators.
        return
            Text.Contains("apiVersion", StringComparison.Ordinal)
            && ReplacementTokens.ReplaceDoubleBraces(Text) is { } withTokens
            && !Text.Contains("ApplicationSet", StringComparison.Ordinal)
            && TemplateMarkup.IsUnrendered(yaml, Text)
            ? YamlReader.Read(Path, withTokens, budget)
            : yaml;
    }
}
