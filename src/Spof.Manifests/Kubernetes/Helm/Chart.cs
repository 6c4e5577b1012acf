using System.Formats.Tar;
using System.IO.Compression;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm;

/// <summary>Provides the files of a Helm chart from a folder or an archive.</summary>
/// <remarks>For an archive, the path of the archive is used as the folder of its files.</remarks>
internal sealed class Chart
{
    public const string FileName = "Chart.yaml";

    private const int MaxUnpacked = 64 * 1024 * 1024;

    private readonly Rendering _rendering;

    /// <summary>The content of an archive, by path; null for a folder.</summary>
    private readonly Dictionary<string, byte[]>? _packed;

    public Chart(string folder, Rendering rendering, Dictionary<string, byte[]>? packed = null)
    {
        (Folder, _rendering, _packed) = (folder, rendering, packed);
        var prefix = RootedPath.Join(folder, "");
        Names =
        [
            .. (packed?.Keys.Where(p => p.StartsWith(prefix, StringComparison.Ordinal)) ?? rendering.Files.ThroughLinks(folder))
                .Select(p => p[prefix.Length..])
                .Order(StringComparer.Ordinal),
        ];
        rendering.Budget.Spend(1000 + Names.Length);
        string[] ignored =
        [
            .. (Open(".helmignore")?.Text.Split('\n') ?? [])
                .Select(line => line.Trim().TrimEnd('/'))
                .Where(line => line is [not ('#' or '!'), ..]),
        ];
        rendering.Budget.Spend((long)ignored.Length * Names.Length / 10);
        Names = Array.FindAll(Names, name =>
            !name.StartsWith("templates/", StringComparison.Ordinal) || !ignored.Any(pattern => Matches(pattern, name))
        );
        Metadata = Read(FileName, isHelm: false);
    }

    public string Folder { get; }

    /// <summary>Gets the paths of the chart's files, relative to its folder.</summary>
    public string[] Names { get; }

    public Value Metadata { get; }

    public string Name => Metadata["name"].Text ?? RootedPath.FileName(Folder);

    public bool IsLibrary => Metadata["type"].Text == "library";

    public List<Value> Dependencies =>
        Metadata["dependencies"].Or(Read("requirements.yaml", isHelm: false)["dependencies"]).Items;

    public static bool IsAt(string? folder, FileSet files) =>
        folder is not null && files.Contains(RootedPath.Join(folder, FileName));

    /// <summary>Returns the folders of all charts that are not subcharts.</summary>
    public static string[] AllIn(FileSet files) =>
        [.. files.Paths.Where(p => RootedPath.FileName(p) == FileName && !IsPart(p, files)).Select(RootedPath.Folder)];

    /// <summary>
    /// Returns whether a file is in a chart's top-level <c>test</c> folder. Elsewhere, that name is an environment.
    /// </summary>
    public static bool IsTest(string path, FileSet files) =>
        SideFolders.PurposeOf(path) == Purpose.Product
        && RootedPath
            .FoldersAround(path)
            .Any(folder => RootedPath.FileName(folder) == "test" && IsAt(RootedPath.Folder(folder), files));

    /// <summary>Returns the paths that are inside the specified chart or outside all charts.</summary>
    public static IEnumerable<string> FilesFor(string chart, IEnumerable<string> paths, FileSet files) =>
        paths.Where(path => (RootedPath.FoldersAround(path).LastOrDefault(folder => IsAt(folder, files)) ?? chart) == chart);

    /// <summary>Returns whether a file is a chart's template, CRD or subchart, and so is not a standalone manifest.</summary>
    public static bool IsPart(string path, FileSet files) =>
        RootedPath
            .FoldersAround(path)
            .Any(folder =>
                RootedPath.FileName(folder) is "templates" or "charts" or "crds" && IsAt(RootedPath.Folder(folder), files)
            );

    /// <summary>Opens a file by its chart-relative path. Returns null if the file does not exist.</summary>
    public ManifestFile? Open(string name)
    {
        var path = RootedPath.Join(Folder, name);
        if (_packed is null)
        {
            return _rendering.Open(_rendering.Files.Real(path));
        }

        if (!_packed.TryGetValue(path, out var bytes))
        {
            return null;
        }

        var text = new StreamReader(new MemoryStream(bytes)).ReadToEnd();
        return new(path, text, () => text, _rendering.Budget);
    }

    /// <summary>Returns a new copy of the map in a YAML file, or an empty map if the file does not exist.</summary>
    public Value Read(string name, bool isHelm = true) =>
        HelmValues.Overlay(Open(name) is { } file ? _rendering.Documents(file, isHelm) : []);

    /// <summary>
    /// Returns the charts in the <c>charts</c> folder and the scanned charts that dependencies reference by path.
    /// </summary>
    public List<Chart> SubCharts()
    {
        var charts = new List<Chart>();
        foreach (
            var name in Names.Where(n =>
                n.Split('/') is ["charts", [not ('_' or '.'), ..], FileName] or ["charts", [.., '.', 't', 'g', 'z']]
            )
        )
        {
            var path = _rendering.Files.Real(RootedPath.Join(Folder, name));
            _rendering.Try(new(path, 1), () =>
                charts.Add(
                    RootedPath.FileName(name) == FileName
                        ? new(RootedPath.Folder(path), _rendering, _packed)
                        : new(path, _rendering, Unpack(path))
                )
            );
        }

        var local = Dependencies
            .Where(d => !charts.Exists(c => c.Name == d["name"].Text))
            .Select(d => d["repository"].Text?.Split("file://") is ["", var path] ? RootedPath.Resolve(Folder, path) : null);
        return
        [
            .. charts
                .Concat(
                    local
                        .Distinct()
                        .Where(folder => IsAt(folder, _rendering.Files))
                        .Select(folder => new Chart(folder!, _rendering))
                )
                .DistinctBy(c => c.Name),
        ];
    }

    /// <summary>Matches a <c>.helmignore</c> pattern: from the chart root if it has a slash, otherwise at any depth.</summary>
    private static bool Matches(string pattern, string name) =>
        (
            pattern.Contains('/')
                ? RootedPath.FoldersAround(name).Append(name).Where(p => p.Count('/') == pattern.TrimStart('/').Count('/'))
                : name.Split('/')
        ).Any(part =>
            System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(pattern.TrimStart('/'), part, ignoreCase: false)
        );

    /// <summary>Unpacks an archive in memory. Nothing is written to disk, so entry names cannot cause path traversal.</summary>
    private Dictionary<string, byte[]> Unpack(string path)
    {
        try
        {
            using var zipped = new GZipStream(
                _packed is null ? _rendering.Files.OpenBytes(path) : new MemoryStream(_packed[path]),
                CompressionMode.Decompress
            );
            using var unzipped = new MemoryStream();
            var buffer = new byte[65536];
            while (zipped.Read(buffer) is > 0 and var length)
            {
                _rendering.Budget.SpendOnText(unzipped.Length < MaxUnpacked ? length : double.MaxValue);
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
                    && RootedPath.Resolve("", inner) is { } name
                )
                {
                    data.ReadExactly(files[$"{path}/{name}"] = new byte[Math.Min(entry.Length, unzipped.Length)]);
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
