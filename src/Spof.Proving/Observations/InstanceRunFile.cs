using System.IO.Enumeration;
using System.Text.Json;
using Spof.Files;
using Spof.Proving.Planning;

namespace Spof.Proving.Observations;

/// <summary>A run in which the copies of a program did not differ.</summary>
/// <param name="Run">What was tried.</param>
/// <param name="Fingerprint">The hash of the program's code and settings at that time.</param>
internal sealed record PassedRun(InstanceRun Run, string Fingerprint);

/// <summary>The content of <c>.spof/instances.json</c>: the programs that passed with a second instance and a restart.</summary>
/// <param name="Version">The version of the format.</param>
/// <param name="Passed">The runs, at most one for each project.</param>
internal sealed record InstanceRunFile(int Version, PassedRun[] Passed)
{
    public const string FileName = ProofSettings.Folder + "/instances.json";

    private const int CurrentVersion = 1;

    private static readonly string[] SourcePatterns =
    [
        "*.cs",
        "*.razor",
        "*.cshtml",
        "*.csproj",
        "*.props",
        "*.targets",
        "appsettings*.json",
    ];

    /// <summary>Returns the runs in a file; none if the text is null.</summary>
    /// <exception cref="SettingsException">The text is invalid, or has another version.</exception>
    public static PassedRun[] Parse(string? text)
    {
        try
        {
            var file = text is null
                ? new(CurrentVersion, [])
                : JsonSerializer.Deserialize(text, ObservationJson.Default.InstanceRunFile);
            return file?.Version == CurrentVersion && !file.Passed.Contains(null) ? file.Passed : throw new JsonException();
        }
        catch (JsonException error)
        {
            throw new SettingsException(
                new(FileName, (int)(error.LineNumber ?? 0) + 1),
                $"the file is not a list of runs of version {CurrentVersion}; delete it, and run 'spof prove' again"
            );
        }
    }

    public static string Format(IEnumerable<PassedRun> runs) =>
        JsonSerializer.Serialize(
            new(CurrentVersion, [.. runs.OrderBy(item => item.Run.Project, StringComparer.Ordinal)]),
            ObservationJson.Default.InstanceRunFile
        ) + "\n";

    /// <summary>Returns the hash of the sources of a project and of its references.</summary>
    public static string ComputeFingerprint(SystemModel system, string projectId, ScanRoot root) =>
        SourceFingerprint.Compute(ListSources(system, projectId, root).Select(RegularFile.ReadText));

    /// <summary>Returns the full paths of the code, project and settings files of a project and of its references, in a fixed order.</summary>
    public static IEnumerable<string> ListSources(SystemModel system, string projectId, ScanRoot root)
    {
        var graph = new ProjectReferenceGraph(system.Projects);
        var folders = system
            .Projects.Where(project => project.Id == projectId)
            .SelectMany(graph.GetProjectAndReferences)
            .Select(project => Path.GetDirectoryName(Path.GetFullPath(project.Path, root.Folder))!);
        var existing = folders.Where(Directory.Exists).ToList();
        var files = existing.SelectMany(folder => ListFiles(folder, isRecursive: true));
        var parents = existing.SelectMany(folder => ListParents(folder, root)).Append(root.Folder).Distinct();
        return files
            .Concat(parents.SelectMany(parent => ListFiles(parent, isRecursive: false)))
            .Distinct()
            .Order(StringComparer.Ordinal);
    }

    /// <summary>Returns the folders above a project within the repository, whose build files apply to it.</summary>
    private static IEnumerable<string> ListParents(string folder, ScanRoot root)
    {
        for (
            var parent = Path.GetDirectoryName(folder);
            parent is not null && root.Contains(parent);
            parent = Path.GetDirectoryName(parent)
        )
        {
            yield return parent;
        }
    }

    private static FileSystemEnumerable<string> ListFiles(string folder, bool isRecursive) =>
        new(
            folder,
            (ref entry) => entry.ToFullPath(),
            new() { RecurseSubdirectories = isRecursive, AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint }
        )
        {
            ShouldRecursePredicate = (ref entry) => entry.FileName is not ("bin" or "obj" or "node_modules"),
            ShouldIncludePredicate = (ref entry) => !entry.IsDirectory && IsSource(entry.FileName.ToString()),
        };

    private static bool IsSource(string name) =>
        SourcePatterns.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name));
}
