using System.Text;
using Spof.Files;
using Spof.Tool.Checkouts;
using static Spof.Tool.Git;

namespace Spof.Tool.Baselines;

/// <summary>
/// Copies the files of a commit to a temporary folder, each when it is first read. It reads the Git objects directly, because a
/// checkout would run the repository's hooks and filters, and an archive omits files that are marked <c>export-ignore</c>.
/// </summary>
internal sealed class GitCommitCopy : IDisposable
{
    /// <summary>The maximum size of a copied Git-ignored file, in bytes. No parser accepts a larger file.</summary>
    private const int MaxIgnoredFileSize = 10 * 1024 * 1024;

    /// <summary>The file mode with which Git marks a symbolic link in a tree.</summary>
    private const string SymbolicLinkMode = "120000";

    private const int FullHashLength = 40;
    private readonly ScratchFolder _temporary = new("spof-base-");
    private readonly List<(string Path, string Target)> _links = [];
    private readonly List<GitObjectReader> _readers = [];
    private readonly List<DeferredFile> _files = [];
    private readonly Dictionary<string, string> _emptySubmodules = [];
    private readonly CancellationToken _cancellationToken;
    private volatile string? _missingPath;

    private GitCommitCopy(string root, CancellationToken cancellationToken) =>
        (Root, _cancellationToken) = (
            Path.Join(SymbolicLinkResolver.Resolve(_temporary.Path), Path.GetFileName(root)),
            cancellationToken
        );

    /// <summary>The root of the copy. It keeps the original folder name, which names the system and Compose projects.</summary>
    public string Root { get; }

    /// <summary>The hash of the commit; null before the first commit of a repository.</summary>
    public string? Commit { get; private init; }

    /// <summary>Creates a temporary copy of a commit.</summary>
    /// <param name="root">A folder of a working tree.</param>
    /// <param name="reference">A branch, tag or commit.</param>
    /// <param name="fromMergeBase">True to copy the merge base with HEAD, so that later commits on the ref are ignored.</param>
    /// <param name="cancellationToken">Cancels the copy.</param>
    /// <exception cref="UserError">Git is not installed, or the repository or the commit does not exist.</exception>
    public static GitCommitCopy Create(string root, string reference, bool fromMergeBase, CancellationToken cancellationToken)
    {
        var commit = Run(root, "rev-parse", "--verify", "--quiet", "--end-of-options", reference + "^{commit}")?.Trim();
        if (commit is null && Run(root, out var refusal, "rev-parse", "--git-dir") is null)
        {
            throw new UserError(
                WorkingTree.FindRepository(root) is null
                    ? $"'{reference}' is not a file, and '{root}' is not a Git repository."
                    : $"Git refuses this checkout: {refusal}"
            );
        }

        // In a repository without commits, HEAD stands for an empty tree.
        var isUnborn = commit is null && reference == "HEAD";
        commit = fromMergeBase && commit is not null ? Run(root, "merge-base", commit, "HEAD")?.Trim() : commit;
        if (commit is null && !isUnborn)
        {
            throw new UserError(DescribeMissingCommit(root, reference));
        }

        var copy = new GitCommitCopy(root, cancellationToken) { Commit = commit };
        try
        {
            CreateFolder(copy.Root);
            if (commit is not null)
            {
                copy.CopyCommit(root, commit, copy.Root);
                copy.CopyIgnoredFiles(root);
                copy.CreateSymbolicLinks();
            }

            return copy;
        }
        catch
        {
            copy.Dispose();
            throw;
        }
    }

    /// <summary>Returns the submodules of the commit that the copy lacks, because they are not checked out.</summary>
    /// <param name="folder">The full path of the scanned folder in the copy.</param>
    public IEnumerable<MissingPath> ListEmptySubmodules(string folder) =>
        from submodule in _emptySubmodules
        where ScanRoot.IsSameOrUnder(folder, submodule.Key)
        let path = new ScanRoot(Root, folder).GetRelativePath(submodule.Key)
        select new MissingPath(path, submodule.Value, path);

    /// <summary>Writes all files now, for a program such as MSBuild that reads them directly.</summary>
    public void WriteAllFiles()
    {
        _files.ForEach(file => file.EnsureContent());
        ThrowIfIncomplete();
    }

    /// <exception cref="UserError">A file was read whose content the clone lacks.</exception>
    public void ThrowIfIncomplete()
    {
        if (_missingPath is { } path)
        {
            throw new UserError(
                $"The partial clone lacks an earlier version of '{path}'. To download it, run: git diff --shortstat {Commit}"
            );
        }
    }

    public void Dispose()
    {
        _files.ForEach(file => file.Dispose());
        _readers.ForEach(reader => reader.Dispose());
        _temporary.Dispose();
    }

    private static string DescribeMissingCommit(string root, string reference)
    {
        if (Run(root, "rev-parse", "--is-shallow-repository")?.Trim() != "true")
        {
            return $"Git cannot find '{reference}', or it shares no history with HEAD.";
        }

        var name = reference.Split('^', '~')[0];
        var source = name.Split('/', 2) switch
        {
            _ when IsCommitName(root, name) => "",
            _ when name.All(char.IsAsciiHexDigit) => name.Length < FullHashLength ? "" : $" origin {name}",
            ["origin", var branch] => $" origin {branch}:refs/remotes/{name}",
            _ => $" origin {name}:{name}",
        };
        return $"Git cannot find the history of '{reference}' in this shallow clone. Run: git fetch --unshallow{source}";
    }

    /// <summary>Creates a folder unless the exit cleanup has run, so that the temporary folder is not recreated.</summary>
    private static void CreateFolder(string path) => ExitCleanup.RunUnlessExiting(() => Directory.CreateDirectory(path));

    /// <summary>Returns the full path of a file and creates its folder. Returns null if the path is outside the copy.</summary>
    private string? PrepareDestination(string folder, string relative)
    {
        _cancellationToken.ThrowIfCancellationRequested();
        var path = Path.GetFullPath(Path.Join(folder, relative));
        if (path == Root || !ScanRoot.IsSameOrUnder(Root, path))
        {
            return null;
        }

        CreateFolder(Path.GetDirectoryName(path)!);
        return path;
    }

    private byte[] RecordMissingFile(string path)
    {
        _missingPath ??= path;
        return [];
    }

    private void CopyCommit(string repository, string commit, string folder)
    {
        var entries = Run(repository, "ls-tree", "-r", "-z", commit)
            ?? throw new UserError(
                $"Git cannot list {commit}. In '{repository}', run: git fetch --refetch --no-filter origin {commit}"
            );
        var objects = new GitObjectReader(repository);
        _readers.Add(objects);
        var sizes = objects.GetSizes(commit);
        var trackedPaths = new Lazy<HashSet<string>>(() => [.. (Run(repository, "ls-files", "-z") ?? "").Split('\0')]);
        // Each entry has the form "<mode> <type> <object id>\t<path>". The type "commit" marks a submodule.
        var splitEntries = entries.Split('\0').Select(line => line.Split('\t', 2));
        foreach (var entry in splitEntries)
        {
            if (
                entry is not [var metadata, var relative]
                || metadata.Split(' ') is not [var mode, var type, var objectId]
                || PrepareDestination(folder, relative) is not { } path
            )
            {
                continue;
            }

            if (type == "commit")
            {
                if (WorkingTree.IsRepository(Path.Join(repository, relative)))
                {
                    CopyCommit(Path.Join(repository, relative), objectId, path);
                }
                else
                {
                    _emptySubmodules[path] = objectId;
                }

                continue;
            }

            if (!sizes.TryGetValue(objectId, out var size))
            {
                // A file that is tracked but not checked out is missing from both scans.
                if (Path.Exists(Path.Join(repository, relative)) || !trackedPaths.Value.Contains(relative))
                {
                    _files.Add(new DeferredFile(path, length: 1, () => RecordMissingFile(relative)));
                }
            }
            else if (mode == SymbolicLinkMode)
            {
                _links.Add((path, Encoding.UTF8.GetString(objects.Read(objectId))));
            }
            else
            {
                _files.Add(new DeferredFile(path, size, () => objects.Read(objectId)));
            }
        }
    }

    /// <summary>
    /// Copies the Git-ignored restore output, downloaded charts and local variable files, whose absence would cause spurious
    /// differences. Other ignored files are not copied, because manifests that a build has rendered would hide the change.
    /// </summary>
    private void CopyIgnoredFiles(string root)
    {
        var scanRoot = new ScanRoot(root);
        var listed = Run(
            root,
            "ls-files",
            "-z",
            "--others",
            "--ignored",
            "--exclude-standard",
            "--",
            ":(glob)**/obj/**",
            ":(glob)**/charts/*.tgz",
            ":(glob)**/*.env",
            ":(glob)**/*.tfvars"
        ) ?? "";
        var relativePaths = listed
            .Split('\0', StringSplitOptions.RemoveEmptyEntries)
            .Where(path => !path.Split('/').Any(ToolFolderClassifier.IsAlwaysIgnored));
        foreach (var relative in relativePaths)
        {
            var file = new FileInfo(Path.Join(root, relative));
            if (
                file is not { Exists: true, LinkTarget: null, Length: > 0 and <= MaxIgnoredFileSize }
                || !scanRoot.Contains(file.FullName)
            )
            {
                continue;
            }

            if (PrepareDestination(Root, relative) is { } path && !Path.Exists(path))
            {
                file.CopyTo(path);
            }
        }
    }

    /// <summary>
    /// Creates the symbolic links. This runs last, so that no file is written through a link. On Windows it writes plain files,
    /// as Git for Windows does.
    /// </summary>
    private void CreateSymbolicLinks()
    {
        foreach (var (path, target) in _links.Where(link => !Path.Exists(link.Path)))
        {
            if (OperatingSystem.IsWindows())
            {
                File.WriteAllText(path, target);
            }
            else
            {
                File.CreateSymbolicLink(path, target);
            }
        }
    }
}
