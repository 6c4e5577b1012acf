using Spof.Files;
using Spof.Manifests.Containers;
using Spof.Manifests.Values;
using Spof.Text;

namespace Spof.Manifests.Scanning;

/// <summary>The files of the scanned tree; a file is read when first opened.</summary>
internal sealed class FileSet
{
    private readonly string _root;
    private readonly long _maxFileSize;
    private readonly HashSet<string> _known;
    private readonly Dictionary<string, ManifestFile?> _opened = new(StringComparer.Ordinal);
    private readonly HashSet<string> _counted = new(StringComparer.Ordinal);
    private readonly List<Gap> _gaps = [];
    private readonly Dictionary<string, Suppression[]> _suppressions = new(StringComparer.Ordinal);

    public FileSet(string root, IReadOnlyList<string> paths, long maxFileSize)
    {
        _root = Path.GetFullPath(root);
        _maxFileSize = maxFileSize;
        Paths = paths;
        _known = new HashSet<string>(paths, StringComparer.Ordinal);
    }

    /// <summary>All paths, relative to the root, in ordinal order.</summary>
    public IReadOnlyList<string> Paths { get; }

    /// <summary>The links to folders of the tree, with where each leads. No path goes through one.</summary>
    public IReadOnlyDictionary<string, string> Links { get; init; } = new Dictionary<string, string>();

    /// <summary>The budget of the scan. Each file that is opened raises it.</summary>
    public ManifestBudget Budget { get; init; } = new(new());

    /// <summary>What could not be opened so far.</summary>
    public IEnumerable<Gap> Gaps => _gaps;

    /// <summary>What a file that was opened tells scanners to pass over.</summary>
    public Suppression[] SuppressionsIn(string path) => _suppressions.GetValueOrDefault(path, []);

    public bool Contains(string path) => _known.Contains(path);

    /// <summary>The paths that start so, such as those of a folder when the text ends with a slash.</summary>
    public IEnumerable<string> Below(string prefix)
    {
        var (low, high) = (0, Paths.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = string.CompareOrdinal(Paths[middle], prefix) < 0 ? (middle + 1, high) : (low, middle);
        }

        return Paths.Skip(low).TakeWhile(p => p.StartsWith(prefix, StringComparison.Ordinal));
    }

    /// <summary>Opens a file of the tree; null when it is not in the tree or cannot be read as text (then a gap says why).</summary>
    public ManifestFile? Open(string path) => _known.Contains(path) ? _opened.GetOrAdd(path, Load) : null;

    /// <summary>Opens a file of the tree that is no text.</summary>
    /// <exception cref="IOException">It cannot be opened.</exception>
    public Stream OpenBytes(string path) =>
        CountInput(RegularFile.OpenRead(Path.Combine(_root, _known.Contains(path) ? path : throw new FileNotFoundException())));

    /// <summary>The paths in a folder and below it.</summary>
    public IEnumerable<string> In(string folder) => Below(folder.Length == 0 ? "" : folder + "/");

    /// <summary>The same as a program sees them that follows the links in the folder; not those behind a link.</summary>
    public IEnumerable<string> ThroughLinks(string folder) =>
        In(folder)
            .Concat(
                from link in Links
                where link.Key.StartsWith(folder.Length == 0 ? "" : folder + "/", StringComparison.Ordinal)
                from path in In(link.Value)
                select link.Key + path[link.Value.Length..]
            );

    /// <summary>Where a file or folder lies whose path may go through a link.</summary>
    public string Real(string path) =>
        Links.Count > 0 && RootedPath.FoldersAround(path + "/").FirstOrDefault(Links.ContainsKey) is { } link
            ? Links[link] + path[link.Length..]
            : path;

    private ManifestFile? Load(string path)
    {
        try
        {
            using var stream = RegularFile.OpenRead(Path.Combine(_root, path));
            if (stream.Length > _maxFileSize)
            {
                return Refuse(path, $"The file is larger than {_maxFileSize} bytes and is not read.", GapKind.Unread);
            }

            var text = RegularFile.ReadText(CountInput(stream));
            _suppressions.GetOrAdd(path, _ => SuppressionReader.Read(path, text));
            return text.Contains('\0', StringComparison.Ordinal)
                ? Refuse(path, "The file is not text and is not read.", GapKind.Unread)
                : new ManifestFile(path, text, () => Load(path)?.Text ?? "", Budget.Open(new(path, 1), "YAML"));
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return Refuse(path, "File cannot be read: it cannot be opened.", GapKind.Error);
        }
    }

    /// <summary>Raises the budget once for each file, however many links lead to it.</summary>
    private FileStream CountInput(FileStream file)
    {
        var path = new FileInfo(file.Name).LinkTarget is null ? file.Name : RealPath.Resolve(file.Name);
        if (path is not null && _counted.Add(path))
        {
            Budget.Scan.AddInput(path, file.Length);
            Budget.Scan.AddSteps(file.Length);
        }

        return file;
    }

    private ManifestFile? Refuse(string path, string reason, GapKind kind)
    {
        _gaps.Add(new Gap(new SourcePosition(path, 1), reason, kind));
        return null;
    }
}
