using Spof.Files;
using Spof.Manifests.Containers;
using Spof.Manifests.Values;
using Spof.Shared;

namespace Spof.Manifests.Scanning;

/// <summary>The files of the scanned tree; a file is read when first opened.</summary>
internal sealed class ScannedFiles
{
    private const int MaxToolFolderFiles = 100_000;

    private readonly string _root;
    private readonly Dictionary<string, List<string>> _toolFilesByFolder = new(StringComparer.Ordinal);
    private readonly long _maxFileSize;
    private readonly HashSet<string> _pathSet;
    private readonly Dictionary<string, ManifestFile?> _opened = new(StringComparer.Ordinal);
    private readonly HashSet<string> _pathsAddedToBudget = new(StringComparer.Ordinal);
    private readonly HashSet<Gap> _gaps = [];
    private readonly Dictionary<string, Suppression[]> _suppressions = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SourcePosition> _conflictMarkers = new(StringComparer.Ordinal);

    public ScannedFiles(string root, IReadOnlyList<string> paths, long maxFileSize)
    {
        _root = Path.GetFullPath(root);
        _maxFileSize = maxFileSize;
        Paths = paths;
        _pathSet = new HashSet<string>(paths, StringComparer.Ordinal);
    }

    /// <summary>Gets all paths, relative to the root, in ordinal order.</summary>
    public IReadOnlyList<string> Paths { get; }

    /// <summary>
    /// Gets the target of each symbolic link to a scanned folder. No entry of <see cref="Paths"/> contains a link.
    /// </summary>
    public IReadOnlyDictionary<string, string> FolderLinks { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets the work budget of the scan, which grows with each file that is opened.</summary>
    public ManifestBudget Budget { get; init; } = new(new());

    /// <inheritdoc cref="ManifestSources.ParsedYaml"/>
    public ParsedYamlCache? ParsedYaml { get; init; }

    /// <summary>Gets a gap for each file that could not be opened so far, and a note for each reference whose case differs.</summary>
    public IEnumerable<Gap> Gaps => _gaps;

    /// <summary>Gets the first merge conflict marker of each opened file that has one, by the path of the file.</summary>
    public IReadOnlyDictionary<string, SourcePosition> ConflictMarkers => _conflictMarkers;

    private ILookup<string, string> CaseIndex =>
        field ??= PathCase.CreateIndex(
            Paths.Concat(FolderLinks.Keys).SelectMany(path => RepositoryPath.GetAncestorFolders(path).Append(path))
        );

    /// <summary>Returns the suppressions in a file, or none if the file has not been opened.</summary>
    public Suppression[] GetSuppressions(string path) => _suppressions.GetValueOrDefault(path, []);

    public bool Contains(string path) => _pathSet.Contains(path);

    /// <summary>
    /// Resolves a reference to a file or folder like <see cref="RepositoryPath.Resolve"/>, with the case of the scanned path.
    /// </summary>
    /// <param name="folder">The folder that the reference is relative to.</param>
    /// <param name="reference">The path as written.</param>
    /// <param name="at">The position of the reference, which gets a note if the case differs; null for no note.</param>
    public string? Resolve(string folder, string reference, SourcePosition? at = null)
    {
        if (RepositoryPath.Resolve(folder, reference) is not { } written)
        {
            return null;
        }

        var existing = MatchCase(written);
        if (existing != written && at is not null)
        {
            _gaps.Add(PathCase.CreateNote(new(at.Path, at.Line), existing));
        }

        return existing;
    }

    /// <summary>Returns the only scanned file or folder whose path is equal apart from case, or else the path itself.</summary>
    public string MatchCase(string path) => Contains(path) ? path : PathCase.Match(CaseIndex, path);

    /// <summary>Returns the paths that start with a prefix, such as a folder path that ends with a slash.</summary>
    public IEnumerable<string> GetPathsWithPrefix(string prefix)
    {
        var (low, high) = (0, Paths.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = string.CompareOrdinal(Paths[middle], prefix) < 0 ? (middle + 1, high) : (low, middle);
        }

        return Paths.Skip(low).TakeWhile(p => p.StartsWith(prefix, StringComparison.Ordinal));
    }

    /// <summary>
    /// Opens a text file. Returns null if it was not scanned or is unreadable; the latter is recorded as a gap.
    /// </summary>
    public ManifestFile? Open(string path) => _pathSet.Contains(path) ? _opened.GetOrAdd(path, Load) : null;

    /// <summary>
    /// Lets <see cref="Open"/> read a folder that the scan skips as tool output, such as downloaded modules. Links are not
    /// followed, and <see cref="Paths"/> does not change.
    /// </summary>
    public void IncludeToolFolder(string folder)
    {
        var folders = RepositoryPath
            .GetAncestorFolders(folder + "/")
            .Skip(1)
            .Select(f => new DirectoryInfo(Path.Combine(_root, f)));
        if (!folders.All(info => info is { Exists: true, LinkTarget: null }))
        {
            return;
        }

        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            AttributesToSkip = FileAttributes.ReparsePoint | FileAttributes.Hidden,
        };
        var paths = Directory
            .EnumerateFiles(Path.Combine(_root, folder), "*", options)
            .Take(MaxToolFolderFiles)
            .Select(path => Path.GetRelativePath(_root, path).Replace('\\', '/'))
            .Order(StringComparer.Ordinal);
        foreach (var path in paths.Where(_pathSet.Add))
        {
            _toolFilesByFolder.GetOrAdd(RepositoryPath.GetFolder(path), _ => []).Add(path);
        }
    }

    /// <summary>Returns the files directly in a folder that <see cref="IncludeToolFolder"/> has included.</summary>
    public IEnumerable<string> GetToolFiles(string folder) => _toolFilesByFolder.GetValueOrDefault(folder) ?? [];

    /// <summary>Opens a scanned binary file.</summary>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    public Stream OpenBytes(string path)
    {
        if (!_pathSet.Contains(path))
        {
            throw new FileNotFoundException();
        }

        return AddFileToBudget(path, RegularFile.OpenRead(Path.Combine(_root, path)));
    }

    /// <summary>Returns the paths in a folder and its subfolders.</summary>
    public IEnumerable<string> GetPathsInFolder(string folder) => GetPathsWithPrefix(folder.Length == 0 ? "" : folder + "/");

    /// <summary>Returns the paths in a folder and its subfolders, following one level of symbolic links.</summary>
    public IEnumerable<string> GetPathsFollowingLinks(string folder) =>
        GetPathsInFolder(folder)
            .Concat(
                from link in FolderLinks
                where link.Key.StartsWith(folder.Length == 0 ? "" : folder + "/", StringComparison.Ordinal)
                from path in GetPathsInFolder(link.Value)
                select link.Key + path[link.Value.Length..]
            );

    /// <summary>Returns the real location of a path that may contain a symbolic link to a folder.</summary>
    public string ResolveLinks(string path) =>
        FolderLinks.Count > 0 && RepositoryPath.GetAncestorFolders(path + "/").FirstOrDefault(FolderLinks.ContainsKey) is { } link
            ? FolderLinks[link] + path[link.Length..]
            : path;

    private ManifestFile? Load(string path)
    {
        try
        {
            using var stream = RegularFile.OpenRead(Path.Combine(_root, path));
            if (stream.Length > _maxFileSize)
            {
                return ReportUnreadable(path, $"The file is larger than {_maxFileSize} bytes and is not read.", GapKind.Unread);
            }

            var text = RegularFile.ReadText(AddFileToBudget(path, stream));
            _suppressions.GetOrAdd(path, _ => SuppressionReader.Read(path, text));
            if (MergeConflict.FindLine(text) is { } markerLine)
            {
                _conflictMarkers[path] = new(path, markerLine);
            }

            return text.Contains('\0', StringComparison.Ordinal)
                ? ReportUnreadable(path, "The file is not text and is not read.", GapKind.Unread)
                : new ManifestFile(
                    path,
                    text,
                    () => Load(path)?.Text ?? "",
                    Budget.CreateUnitBudget(new(path, 1), "YAML"),
                    ParsedYaml
                );
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return ReportUnreadable(path, "File cannot be read: it cannot be opened.", GapKind.Error);
        }
    }

    /// <summary>Increases the budget once per file, regardless of how many links refer to it.</summary>
    private Stream AddFileToBudget(string relativePath, Stream file)
    {
        var fullPath = Path.GetFullPath(relativePath, _root);
        var path = new FileInfo(fullPath).LinkTarget is null ? fullPath : SymbolicLinkResolver.Resolve(fullPath);
        if (path is not null && _pathsAddedToBudget.Add(path))
        {
            Budget.ScanBudget.AddInput(path, file.Length);
            Budget.ScanBudget.AddSteps(file.Length);
        }

        return file;
    }

    private ManifestFile? ReportUnreadable(string path, string reason, GapKind kind)
    {
        _gaps.Add(new Gap(new SourcePosition(path, 1), reason, kind));
        return null;
    }
}
