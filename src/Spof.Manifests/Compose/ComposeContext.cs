using Spof.Manifests.Containers;
using Spof.Manifests.EnvFiles;
using Spof.Manifests.Scanning;
using Spof.Shared;

namespace Spof.Manifests.Compose;

/// <summary>Holds the state shared while a Compose project is read: its name, variables, scanned files and gaps.</summary>
internal sealed class ComposeContext(ComposeGroup group, string project, ManifestScanContext scanContext)
{
    private readonly HashSet<string> _reportedGapReasons = new(StringComparer.Ordinal);
    private readonly List<(SourcePosition At, string Path)> _missingDockerfiles = [];

    public string ProjectName { get; } = project;

    public YamlNode Root { get; } = group.Document.Root;

    public ManifestScanContext ScanContext { get; } = scanContext;

    public string TargetId => $"compose:{ProjectName}";

    public string GetServiceId(string service) => $"compose:{ProjectName}/{service}";

    /// <summary>Returns a project variable as seen from the file at the given position, or null if it is not set.</summary>
    public EnvVariable? FindVariable(string name, SourcePosition at) =>
        group.Variables.Find(name, RepositoryPath.GetFolder(at.Path));

    /// <summary>Returns the text of a scalar with its variables expanded, or empty text for any other node.</summary>
    public InterpolatedText Expand(YamlNode? node) =>
        node?.Text is { } text
            ? VariableInterpolator.Expand(text, name => FindVariable(name, node.At))
            : InterpolatedText.FromLiteral("");

    /// <summary>
    /// Resolves a path written in the node's file to a path relative to the scanned root. Returns null if it is outside the root.
    /// </summary>
    public string? ResolvePath(YamlNode node, string text) =>
        ScanContext.Files.Resolve(RepositoryPath.GetFolder(node.At.Path), text, node.At);

    /// <summary>Reports a gap unless one with the same reason was already reported, for example for another service.</summary>
    public void ReportGapOnce(SourcePosition at, string reason)
    {
        if (_reportedGapReasons.Add(reason))
        {
            ReportGap(at, reason);
        }
    }

    /// <summary>Records a missing Dockerfile for <see cref="ReportMissingDockerfiles"/>.</summary>
    public void AddMissingDockerfile(SourcePosition at, string path) => _missingDockerfiles.Add((at, path));

    /// <summary>Reports the recorded missing Dockerfiles, as one gap per Compose file.</summary>
    public void ReportMissingDockerfiles()
    {
        foreach (var file in _missingDockerfiles.GroupBy(m => m.At.Path, StringComparer.Ordinal))
        {
            var paths = file.Select(m => $"'{m.Path}'").Distinct(StringComparer.Ordinal).ToList();
            ReportGap(
                file.First().At,
                paths.Count == 1
                    ? $"Dockerfile {paths[0]} is not in the scanned folder, so the image's program is unknown"
                    : $"{paths.Count} Dockerfiles are not in the scanned folder, so the images' programs are unknown: {string.Join(", ", paths)}"
            );
        }
    }

    public void ReportGap(SourcePosition at, string reason, GapKind kind = GapKind.Unread) =>
        ScanContext.AddGap(new Gap(at, "Compose: " + Redaction.RedactText(reason), kind));

    public static Evidence CreateEvidence(SourcePosition at, string text) =>
        new(EvidenceLayer.Manifest, at, Redaction.RedactText(text));

    /// <summary>Returns the values of an attribute that accepts either a single value or a list.</summary>
    public static IEnumerable<YamlNode> GetItemsOrSelf(YamlNode? node) =>
        node switch
        {
            null => [],
            YamlSequence => node.Items,
            _ => [node],
        };
}
