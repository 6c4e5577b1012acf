using Spof.Manifests.Containers;
using Spof.Manifests.EnvFiles;
using Spof.Manifests.Scanning;
using Spof.Text;

namespace Spof.Manifests.Compose;

/// <summary>Holds the state shared while a Compose project is read: its name, variables, scanned files and gaps.</summary>
internal sealed class ComposeContext(ComposeGroup group, string project, ManifestReading reading)
{
    private readonly HashSet<string> _told = new(StringComparer.Ordinal);
    private readonly List<(SourcePosition At, string Path)> _missingDockerfiles = [];

    public string Project { get; } = project;

    public YamlNode Root { get; } = group.Document.Root;

    public ManifestReading Reading { get; } = reading;

    public string TargetId => $"compose:{Project}";

    public string Id(string service) => $"compose:{Project}/{service}";

    /// <summary>Returns a project variable as seen from the file at the given position, or null if it is not set.</summary>
    public Variable? Variable(string name, SourcePosition at) => group.Variables.Find(name, RootedPath.Folder(at.Path));

    /// <summary>Returns the text of a scalar with its variables expanded, or empty text for any other node.</summary>
    public InterpolatedText Expand(YamlNode? node) =>
        node?.Text is { } text ? Interpolation.Expand(text, name => Variable(name, node.At)) : InterpolatedText.Literal("");

    /// <summary>
    /// Resolves a path written in the node's file to a path relative to the scanned root. Returns null if it is outside the root.
    /// </summary>
    public static string? Path(YamlNode node, string text) => RootedPath.Resolve(RootedPath.Folder(node.At.Path), text);

    /// <summary>Reports a gap unless one with the same reason was already reported, for example for another service.</summary>
    public void GapOnce(SourcePosition at, string reason)
    {
        if (_told.Add(reason))
        {
            Gap(at, reason);
        }
    }

    /// <summary>Records a missing Dockerfile for <see cref="TellMissingDockerfiles"/>.</summary>
    public void MissingDockerfile(SourcePosition at, string path) => _missingDockerfiles.Add((at, path));

    /// <summary>Reports the recorded missing Dockerfiles, as one gap per Compose file.</summary>
    public void TellMissingDockerfiles()
    {
        foreach (var file in _missingDockerfiles.GroupBy(m => m.At.Path, StringComparer.Ordinal))
        {
            var paths = file.Select(m => $"'{m.Path}'").Distinct(StringComparer.Ordinal).ToList();
            Gap(
                file.First().At,
                paths.Count == 1
                    ? $"Dockerfile {paths[0]} is not in the scanned folder, so the image's program is unknown"
                    : $"{paths.Count} Dockerfiles are not in the scanned folder, so the images' programs are unknown: {string.Join(", ", paths)}"
            );
        }
    }

    public void Gap(SourcePosition at, string reason, GapKind kind = GapKind.Unread) =>
        Reading.AddGap(new Gap(at, "Compose: " + Redaction.Text(reason), kind));

    public static Evidence At(SourcePosition at, string text) => new(EvidenceLayer.Manifest, at, Redaction.Text(text));

    /// <summary>Returns the values of an attribute that accepts either a single value or a list.</summary>
    public static IEnumerable<YamlNode> Many(YamlNode? node) =>
        node switch
        {
            null => [],
            YamlSequence => node.Items,
            _ => [node],
        };
}
