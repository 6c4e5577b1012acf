using System.Text.RegularExpressions;
using Spof.Files;

namespace Spof.Tool.Checkouts;

/// <summary>Reads the <see cref="WorkingTree"/> of a repository and its submodules.</summary>
internal sealed partial class WorkingTreeReader
{
    private readonly ScanRoot _root;
    private readonly CopyDetector _detector;
    private readonly List<string> _ignored = [];
    private readonly List<string> _copies = [];
    private readonly List<MissingPath> _missing = [];
    private string? _refusal;

    private WorkingTreeReader(ScanRoot root, SpofSettings settings) => (_root, _detector) = (root, new(root, settings));

    [GeneratedRegex("""^\s*path\s*=\s*"?(?<path>[^"\r\n]*[^"\s/])""", RegexOptions.Multiline)]
    private static partial Regex SubmodulePath { get; }

    /// <summary>Reads the repository that contains the root. If there is none, each repository directly in the root is read.</summary>
    /// <param name="root">The root and the scanned folder. That folder is read even if it is ignored or a copy.</param>
    /// <param name="settings">The settings, which can select files in a copy.</param>
    public static WorkingTree Read(ScanRoot root, SpofSettings settings)
    {
        var reader = new WorkingTreeReader(root, settings);
        var repositories = (WorkingTree.FindRepository(root.Path) ?? WorkingTree.FindRepository(root.Folder)) is { } enclosing
            ? [enclosing]
            : Directory
                .EnumerateDirectories(root.Path, "*", new EnumerationOptions { AttributesToSkip = FileAttributes.ReparsePoint })
                .Where(WorkingTree.IsRepository);
        foreach (var repository in repositories)
        {
            reader.ReadRepository(repository);
        }

        return new()
        {
            Ignored = new(reader._ignored.Select(reader.GetRelativePath)),
            Copies = [.. reader._copies.Select(reader.GetRelativePath).Distinct().Order(StringComparer.Ordinal)],
            Missing = [.. reader._missing],
            Refusal = reader._refusal,
        };
    }

    private static bool HasContent(string folder) =>
        Directory.Exists(folder)
        && Directory
            .EnumerateFileSystemEntries(folder, "*", new EnumerationOptions { AttributesToSkip = 0 })
            .Any(entry => Path.GetFileName(entry) != ".git");

    private string GetRelativePath(string path) =>
        Path.GetRelativePath(_root.Folder, path).Replace(Path.DirectorySeparatorChar, '/');

    private bool IsScanned(string path) => ScanRoot.IsSameOrUnder(_root.Folder, path) && _root.Contains(path);

    private bool HoldsScannedFolder(string path) => ScanRoot.IsSameOrUnder(path, _root.Folder);

    private void ReadRepository(string repository)
    {
        var listing = GitListing.Read(repository);
        _refusal ??= listing.Refusal;
        _ignored.AddRange(listing.Ignored.Where(path => !HoldsScannedFolder(path)));
        _missing.AddRange(
            from file in listing.SparseFiles
            where IsScanned(file)
            select new MissingPath(GetRelativePath(file), SubmoduleCommit: null, GetRelativePath(FindMissingFolder(file)))
        );

        var submodules = SubmodulePath
            .Matches(WorkingTree.ReadTextOrEmpty(Path.Join(repository, ".gitmodules")))
            .Select(match => Path.GetFullPath(Path.Join(repository, match.Groups["path"].Value.Replace('\0', ' '))))
            .Where(path => path.Length > repository.Length && ScanRoot.IsSameOrUnder(repository, path))
            .Where(path => Directory.Exists(path) && _root.Resolve(path) == path)
            .ToHashSet(ScanRoot.PathComparer);
        _missing.AddRange(
            from path in submodules.Union(listing.Gitlinks.Keys)
            where IsScanned(path) && !HasContent(path)
            select new MissingPath(GetRelativePath(path), listing.Gitlinks.GetValueOrDefault(path, ""), GetRelativePath(path))
        );

        _detector.AddOriginals(listing.Files);
        foreach (var submodule in submodules.Where(WorkingTree.IsRepository))
        {
            ReadRepository(submodule);
        }

        ReadUnlistedFolders(listing, submodules);

        static string FindMissingFolder(string path) =>
            Path.GetDirectoryName(path) is { } parent && !Path.Exists(parent) ? FindMissingFolder(parent) : path;
    }

    /// <summary>Finds the copies among the folders that Git does not look into.</summary>
    private void ReadUnlistedFolders(GitListing listing, HashSet<string> submodules)
    {
        var nested = listing.Gitlinks.Keys.Where(WorkingTree.IsRepository).ToHashSet(ScanRoot.PathComparer);
        _detector.AddOriginals(listing.UntrackedFolders.SelectMany(ListFiles).Where(file => !listing.Ignored.Contains(file)));

        // The readers recognize the output of a build in these folders themselves, and need some of it.
        var ignoredFolders = listing.Ignored.Where(path =>
            Path.GetFileName(path) is not ("bin" or "obj") && new DirectoryInfo(path) is { Exists: true, LinkTarget: null }
        );
        foreach (var folder in ignoredFolders)
        {
            List<string> files = [.. ListFiles(folder)];
            _copies.AddRange(HoldsScannedFolder(folder) ? [] : _detector.FindIgnoredCopies(folder, files));
        }

        foreach (var repository in nested.Except(submodules).Where(path => IsScanned(path) || HoldsScannedFolder(path)))
        {
            if (HoldsScannedFolder(repository) || _detector.IsDependency(repository))
            {
                ReadRepository(repository);
            }
            else
            {
                _copies.Add(repository);
            }
        }

        // Returns the scanned files of a folder, and collects the repositories in it.
        IEnumerable<string> ListFiles(string folder)
        {
            var start = HoldsScannedFolder(folder) ? _root.Folder : folder;
            if (!IsScanned(start) || ToolFolderClassifier.IsAlwaysIgnored(Path.GetFileName(start)) || IsNested(folder))
            {
                return [];
            }

            var walker = new FolderWalker(_root, gaps: new List<Gap>())
            {
                IncludeHiddenFolders = true,
                ShouldSkipFolder = path => IsNested(path) || listing.Ignored.Contains(path),
            };
            return walker.EnumerateFiles(start);
        }

        bool IsNested(string folder)
        {
            var isNested = folder != listing.Repository && WorkingTree.IsRepository(folder);
            if (isNested)
            {
                nested.Add(folder);
            }

            return isNested;
        }
    }
}
