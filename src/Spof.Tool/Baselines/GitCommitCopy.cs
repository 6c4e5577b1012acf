using System.Diagnostics;
using System.Globalization;
using System.Text;
using Spof.Files;
using static Spof.Tool.Git;

namespace Spof.Tool.Baselines;

/// <summary>
/// Copies the files of a commit to a temporary folder. It reads the Git objects directly, because a checkout would run the
/// repository's hooks and filters, and an archive omits files that are marked <c>export-ignore</c>.
/// </summary>
internal sealed class GitCommitCopy : IDisposable
{
    /// <summary>The maximum size of a copied Git-ignored file, in bytes. No parser accepts a larger file.</summary>
    private const int MaxIgnoredFileSize = 10 * 1024 * 1024;

    /// <summary>The file mode with which Git marks a symbolic link in a tree.</summary>
    private const string SymbolicLinkMode = "120000";
    private readonly ScratchFolder _temporary = new("spof-base-");
    private readonly List<(string Path, string Target)> _links = [];
    private readonly CancellationToken _cancellationToken;

    private GitCommitCopy(string root, CancellationToken cancellationToken) =>
        (Root, _cancellationToken) = (Path.Join(_temporary.Path, Path.GetFileName(root)), cancellationToken);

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
        if (commit is null && Run(root, "rev-parse", "--git-dir") is null)
        {
            throw new UserError($"'{reference}' is not a file, and '{root}' is not a Git repository.");
        }

        // In a repository without commits, HEAD stands for an empty tree.
        var isUnborn = commit is null && reference == "HEAD";
        commit = fromMergeBase && commit is not null ? Run(root, "merge-base", commit, "HEAD")?.Trim() : commit;
        if (commit is null && !isUnborn)
        {
            throw new UserError($"Git cannot find '{reference}'. In a shallow clone, fetch more history (fetch-depth: 0).");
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

    public void Dispose() => _temporary.Dispose();

    /// <summary>Creates a folder unless the exit cleanup has run, so that the temporary folder is not recreated.</summary>
    private static void CreateFolder(string path) => ExitCleanup.RunUnlessExiting(() => Directory.CreateDirectory(path));

    /// <summary>Reads an object from a <c>git cat-file --batch</c> process. Returns null if the object is missing.</summary>
    private static byte[]? ReadObject(Process git, string name)
    {
        git.StandardInput.Write(name + "\n");
        git.StandardInput.Flush();
        var (output, header) = (git.StandardOutput.BaseStream, new StringBuilder());
        while (output.ReadByte() is >= 0 and not '\n' and var nextByte)
        {
            header.Append((char)nextByte);
        }

        if (header.ToString().Split(' ') is not [_, _, var size])
        {
            return null;
        }

        var content = new byte[long.Parse(size, CultureInfo.InvariantCulture)];
        output.ReadExactly(content);
        output.ReadByte();
        return content;
    }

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

    private void CopyCommit(string repository, string commit, string folder)
    {
        var entries = Run(repository, "ls-tree", "-r", "-z", commit)
            ?? throw new UserError(
                $"Git cannot list {commit} in '{repository}'. In a shallow clone, fetch more history (fetch-depth: 0)."
            );
        using var objects = Start(repository, "cat-file", "--batch");
        using var input = objects.StandardInput;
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
                // A submodule that is not checked out is missing from both the copy and the working tree.
                if (Path.Exists(Path.Join(repository, relative, ".git")))
                {
                    CopyCommit(Path.Join(repository, relative), objectId, path);
                }

                continue;
            }

            var content = ReadObject(objects, objectId)
                ?? throw new UserError($"The clone does not contain '{relative}' of {commit}. Clone without a filter.");
            if (mode == SymbolicLinkMode)
            {
                _links.Add((path, Encoding.UTF8.GetString(content)));
            }
            else
            {
                File.WriteAllBytes(path, content);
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
