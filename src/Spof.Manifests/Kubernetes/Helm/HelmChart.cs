using System.Formats.Tar;
using System.IO.Compression;
using Spof.Files;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>Provides the files of a Helm chart from a folder or an archive.</summary>
/// <remarks>For an archive, the path of the archive is used as the folder of its files.</remarks>
internal sealed class HelmChart
{
    public const string FileName = "Chart.yaml";

    private const int MaxUnpackedBytes = 64 * 1024 * 1024;

    private readonly RenderContext _rendering;

    /// <summary>The content of an archive, by path; null for a folder.</summary>
    private readonly Dictionary<string, byte[]>? _archiveFiles;

    public HelmChart(string folder, RenderContext rendering, Dictionary<string, byte[]>? archiveFiles = null)
    {
        (Folder, _rendering, _archiveFiles) = (folder, rendering, archiveFiles);
        if (archiveFiles is null && IsArchive(folder, rendering.Files))
        {
            _archiveFiles = Unpack(folder);
            rendering.RecordInput(folder);
        }

        var prefix = RepositoryPath.Join(folder, "");
        var paths = _archiveFiles?.Keys.Where(p => p.StartsWith(prefix, StringComparison.Ordinal))
            ?? rendering.Files.GetPathsFollowingLinks(folder);
        RelativePaths = [.. paths.Select(p => p[prefix.Length..]).Order(StringComparer.Ordinal)];
        rendering.Budget.Spend(1000 + RelativePaths.Length);
        string[] ignorePatterns =
        [
            .. (Open(".helmignore")?.Text.Split('\n') ?? [])
                .Select(line => line.Trim().TrimEnd('/'))
                .Where(line => line is [not ('#' or '!'), ..]),
        ];
        rendering.Budget.Spend((long)ignorePatterns.Length * RelativePaths.Length / 10);
        RelativePaths = Array.FindAll(RelativePaths, name =>
            !name.StartsWith("templates/", StringComparison.Ordinal)
            || !ignorePatterns.Any(pattern => MatchesIgnorePattern(pattern, name))
        );
        Metadata = ReadYamlMap(FileName, isHelm: false);
    }

    public string Folder { get; }

    /// <summary>Gets the paths of the chart's files, relative to its folder.</summary>
    public string[] RelativePaths { get; }

    public Value Metadata { get; }

    public string Name => Metadata["name"].Text ?? RepositoryPath.GetFileName(Folder);

    public bool IsLibrary => Metadata["type"].Text == "library";

    public List<Value> Dependencies =>
        Metadata["dependencies"].DefaultIfNull(ReadYamlMap("requirements.yaml", isHelm: false)["dependencies"]).Items;

    public static bool IsChartFolder(string? folder, ScannedFiles files) =>
        folder is not null && files.Contains(RepositoryPath.Join(folder, FileName));

    /// <summary>Returns a gap for each file of a chart that Helm ignores on every system, because its name is in another case.</summary>
    public static IEnumerable<Gap> FindMisnamedFiles(ScannedFiles files) =>
        from path in files.Paths
        from name in (string[])[FileName, "values.yaml"]
        where RepositoryPath.GetFileName(path).Equals(name, StringComparison.OrdinalIgnoreCase)
        let folder = RepositoryPath.GetFolder(path)
        where
            !files.Contains(RepositoryPath.Join(folder, name))
            && files.GetPathsInFolder(RepositoryPath.Join(folder, "templates")).Any()
        select new Gap(new(path, 1), $"Helm: the name differs only in case from '{name}', so Helm ignores the file; rename it.");

    /// <summary>Returns whether a path is the folder or the archive of a chart.</summary>
    public static bool IsChart(string? path, ScannedFiles files) => IsChartFolder(path, files) || IsArchive(path, files);

    public static bool IsArchive(string? path, ScannedFiles files) =>
        path?.EndsWith(".tgz", StringComparison.Ordinal) == true && files.Contains(path);

    /// <summary>Returns the start of the file that stands for a chart: its <c>Chart.yaml</c> or its archive.</summary>
    public static SourcePosition GetStart(string chart) =>
        new(chart.EndsWith(".tgz", StringComparison.Ordinal) ? chart : RepositoryPath.Join(chart, FileName), 1);

    /// <summary>Returns the folders of all charts that are not subcharts.</summary>
    public static string[] FindRootChartFolders(ScannedFiles files) =>
        [
            .. files
                .Paths.Where(p => p.EndsWith(FileName, StringComparison.Ordinal))
                .Where(p => RepositoryPath.GetFileName(p) == FileName && !IsChartInternalFile(p, files))
                .Select(RepositoryPath.GetFolder),
        ];

    /// <summary>
    /// Returns whether a file is in a chart's top-level <c>test</c> folder. Elsewhere, that name is an environment.
    /// </summary>
    public static bool IsChartTestFile(string path, ScannedFiles files) =>
        NonProductFolders.GetPurpose(path) == FolderPurpose.Product
        && RepositoryPath
            .GetAncestorFolders(path)
            .Any(folder =>
                RepositoryPath.GetFileName(folder) == "test" && IsChartFolder(RepositoryPath.GetFolder(folder), files)
            );

    /// <summary>Returns the paths that are inside the specified chart or outside all charts.</summary>
    public static IEnumerable<string> ExcludeFilesOfOtherCharts(string chart, IEnumerable<string> paths, ScannedFiles files) =>
        paths.Where(path =>
            (RepositoryPath.GetAncestorFolders(path).LastOrDefault(folder => IsChartFolder(folder, files)) ?? chart) == chart
        );

    /// <summary>Returns whether a file is a chart's template, CRD or subchart, and so is not a standalone manifest.</summary>
    public static bool IsChartInternalFile(string path, ScannedFiles files) =>
        RepositoryPath
            .GetAncestorFolders(path)
            .Any(folder =>
                RepositoryPath.GetFileName(folder) is "templates" or "charts" or "crds"
                && IsChartFolder(RepositoryPath.GetFolder(folder), files)
            );

    /// <summary>Opens a file by its chart-relative path. Returns null if the file does not exist.</summary>
    public ManifestFile? Open(string name)
    {
        var path = RepositoryPath.Join(Folder, name);
        if (_archiveFiles is null)
        {
            return _rendering.Open(_rendering.Files.ResolveLinks(path));
        }

        if (!_archiveFiles.TryGetValue(path, out var bytes))
        {
            return null;
        }

        var text = RegularFile.ReadText(new MemoryStream(bytes));
        return new(path, text, () => text, _rendering.Budget);
    }

    /// <summary>Returns a new copy of the map in a YAML file, or an empty map if the file does not exist.</summary>
    public Value ReadYamlMap(string name, bool isHelm = true) =>
        HelmValues.Merge(Open(name) is { } file ? _rendering.ReadDocuments(file, isHelm) : []);

    /// <summary>
    /// Returns the charts in the <c>charts</c> folder and the scanned charts that dependencies reference by path or by name.
    /// </summary>
    public List<HelmChart> LoadSubcharts()
    {
        var charts = new List<HelmChart>();
        foreach (var name in RelativePaths.Where(IsSubchartPath))
        {
            var path = _rendering.Files.ResolveLinks(RepositoryPath.Join(Folder, name));
            _rendering.RunStep(new(path, 1), () => charts.Add(LoadSubchart(name, path)));
        }

        var referencedCharts = Dependencies
            .Where(d => !charts.Exists(c => c.Name == d["name"].Text))
            .Select(FindDependency)
            .Distinct()
            .Where(folder => folder != Folder && IsChart(folder, _rendering.Files))
            .Select(folder => new HelmChart(folder!, _rendering));
        return [.. charts.Concat(referencedCharts).DistinctBy(c => c.Name)];
    }

    private string? FindDependency(Value dependency)
    {
        if (dependency["repository"].Text?.Split("file://") is ["", var path])
        {
            return _rendering.Files.Resolve(Folder, path, dependency["repository"].At);
        }

        // Many charts are named after a store, so a scanned chart of that name is probably a different one.
        var name = dependency["name"].Text ?? "";
        return Inference.StoreChart.Find(name) is null ? PublishedCharts.Find(name, _rendering.Files) : null;
    }

    /// <summary>Matches <c>charts/*.tgz</c> and <c>charts/*/Chart.yaml</c>, except in folders that start with _ or a dot.</summary>
    private static bool IsSubchartPath(string name) =>
        name.Split('/') is ["charts", [not ('_' or '.'), ..], FileName] or ["charts", [.., '.', 't', 'g', 'z']];

    private HelmChart LoadSubchart(string name, string path) =>
        RepositoryPath.GetFileName(name) == FileName
            ? new(RepositoryPath.GetFolder(path), _rendering, _archiveFiles)
            : new(path, _rendering, Unpack(path));

    /// <summary>Matches a <c>.helmignore</c> pattern: from the chart root if it has a slash, otherwise at any depth.</summary>
    private static bool MatchesIgnorePattern(string pattern, string name)
    {
        var relativePattern = pattern.TrimStart('/');
        var candidates = pattern.Contains('/')
            ? RepositoryPath.GetAncestorFolders(name).Append(name).Where(path => path.Count('/') == relativePattern.Count('/'))
            : name.Split('/');
        return candidates.Any(candidate =>
            System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(relativePattern, candidate, ignoreCase: false)
        );
    }

    /// <summary>Unpacks an archive in memory. Nothing is written to disk, so entry names cannot cause path traversal.</summary>
    private Dictionary<string, byte[]> Unpack(string path)
    {
        try
        {
            using var zipped = new GZipStream(
                _archiveFiles is null ? _rendering.Files.OpenBytes(path) : new MemoryStream(_archiveFiles[path]),
                CompressionMode.Decompress
            );
            using var unzipped = new MemoryStream();
            var buffer = new byte[65536];
            while (zipped.Read(buffer) is > 0 and var length)
            {
                // Charging the maximum exhausts the budget, which stops an archive that unpacks to an excessive size.
                _rendering.Budget.SpendOnText(unzipped.Length < MaxUnpackedBytes ? length : double.MaxValue);
                unzipped.Write(buffer, 0, length);
            }

            unzipped.Position = 0;
            using var archive = new TarReader(unzipped);
            var files = new Dictionary<string, byte[]>();
            while (archive.GetNextEntry() is { } entry)
            {
                if (
                    entry.DataStream is { } data
                    && entry.Name.Split('/', 2) is [_, var inner]
                    && RepositoryPath.Resolve("", inner) is { } name
                )
                {
                    var content = new byte[Math.Min(entry.Length, unzipped.Length)];
                    files[$"{path}/{name}"] = content;
                    data.ReadExactly(content);
                }
            }

            return files;
        }
        catch (Exception broken)
            when (broken
                    is IOException
                        or InvalidDataException
                        or UnauthorizedAccessException
                        or ArgumentException
                        or FormatException
                        or NotSupportedException
                        or OverflowException
                        or InvalidOperationException
            )
        {
            throw new EvaluationException("the archive cannot be read");
        }
    }
}
