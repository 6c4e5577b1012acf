using System.Collections.Concurrent;
using Spof.Code.Projects;

namespace Spof.Code.Sources;

/// <summary>
/// Reads and caches the <c>.editorconfig</c> and <c>.globalconfig</c> files between the sources of a project and the scan root.
/// Files above the root, or behind a symbolic link that leaves it, are not read.
/// </summary>
internal sealed class AnalyzerConfigFiles(ScanRoot root, Func<string, bool> isExcluded)
{
    private const int MaxWildcards = 5;

    private static readonly string[] ConfigFileNames = [".editorconfig", ".globalconfig"];

    private readonly ConcurrentDictionary<string, Lazy<ImmutableArray<AnalyzerConfigReadResult>>> _resultsByFolder = new(
        ScanRoot.PathComparer
    );

    public ProjectAnalyzerConfig ReadForProject(ProjectFile project)
    {
        var folders = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var path in project.Sources.Append(project.Path))
        {
            var folder = Path.GetDirectoryName(path);
            while (folder is not null && root.Contains(folder) && folders.Add(folder))
            {
                folder = Path.GetDirectoryName(folder);
            }
        }

        var readResults = folders
            .SelectMany(f =>
                _resultsByFolder.GetOrAdd(f, p => new Lazy<ImmutableArray<AnalyzerConfigReadResult>>(() => ReadFolder(p))).Value
            )
            .ToArray();
        return new ProjectAnalyzerConfig(
            new([.. readResults.Select(r => r.Config).OfType<AnalyzerConfig>()], path => ScanRoot.Combine(root.Folder, path))
            {
                IgnoresBulkWarnings = true,
            },
            [.. readResults.Select(r => r.Gap).OfType<Gap>()]
        )
        {
            // A section of a file above the scanned folder can match the name of that folder.
            Inputs = [Path.GetRelativePath(root.Path, root.Folder), .. readResults.Select(r => $"{r.File.Path}\0{r.File.Text}")],
        };
    }

    private ImmutableArray<AnalyzerConfigReadResult> ReadFolder(string folder) =>
        [.. ConfigFileNames.Select(n => Path.Combine(folder, n)).Where(p => File.Exists(p) && !isExcluded(p)).Select(ReadFile)];

    private AnalyzerConfigReadResult ReadFile(string path)
    {
        if (!root.Contains(path))
        {
            return new AnalyzerConfigReadResult(Config: null, root.CreateLinkGap(path));
        }

        try
        {
            var text = SourceFileReader.Read(path);
            foreach (var line in text.Lines)
            {
                // Matching a section name with many wildcards can backtrack for hours.
                var content = line.ToString().AsSpan().TrimStart();
                if (content.StartsWith("[") && content.Count('*') - content.Count("**") > MaxWildcards)
                {
                    return new AnalyzerConfigReadResult(
                        Config: null,
                        new Gap(
                            root.CreatePosition(path, line.LineNumber + 1),
                            $"A section name has more than {MaxWildcards} wildcards; the file is not read."
                        )
                    );
                }
            }

            return new AnalyzerConfigReadResult(AnalyzerConfig.Parse(text, path), Gap: null)
            {
                File = (root.GetRelativePath(path), text.ToString()),
            };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return new AnalyzerConfigReadResult(
                Config: null,
                new Gap(root.CreatePosition(path), $"File cannot be read: {FileReadErrors.Describe(e)}.", GapKind.Error)
            );
        }
    }

    private sealed record AnalyzerConfigReadResult(AnalyzerConfig? Config, Gap? Gap)
    {
        public (string Path, string Text) File { get; init; }
    }
}
