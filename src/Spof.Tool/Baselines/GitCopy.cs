using System.Diagnostics;
using System.Globalization;
using System.Text;
using Spof.Files;
using static Spof.Tool.Git;

namespace Spof.Tool.Baselines;

/// <summary>
/// The files of a commit in a temporary folder. They are taken from the objects as they are stored: a checkout would run the hooks and filters that the repository names, and an
/// archive leaves out what it marks so.
/// </summary>
internal sealed class GitCopy : IDisposable
{
    /// <summary>In bytes; no reader takes a larger file.</summary>
    private const int LargestIgnored = 10 * 1024 * 1024;

    private readonly ScratchFolder _temporary = new("spof-base-");
    private readonly List<(string Path, string Target)> _links = [];
    private readonly CancellationToken _cancellationToken;

    private GitCopy(string root, CancellationToken cancellationToken) =>
        (Root, _cancellationToken) = (Path.Join(_temporary.Path, Path.GetFileName(root)), cancellationToken);

    /// <summary>It is called like the original, for systems and Compose projects take their names from folders.</summary>
    public string Root { get; }

    /// <summary>The hash of the commit; null before the first commit of a repository.</summary>
    public string? Commit { get; private init; }

    /// <param name="root">A folder of a work tree.</param>
    /// <param name="reference">A branch, tag or commit.</param>
    /// <param name="fromMergeBase">True for the last commit that it shares with the current one, so that what others have done since does not count.</param>
    /// <param name="cancellationToken">Stops it.</param>
    /// <exception cref="UserError">There is no git, no repository or no such commit.</exception>
    public static GitCopy Create(string root, string reference, bool fromMergeBase, CancellationToken cancellationToken)
    {
        var commit = Ask(root, "rev-parse", "--verify", "--quiet", "--end-of-options", reference + "^{commit}")?.Trim();
        if (commit is null && Ask(root, "rev-parse", "--git-dir") is null)
        {
            throw new UserError($"'{reference}' is not a file, and '{root}' is not a Git repository.");
        }

        // Before the first commit there was nothing.
        var isUnborn = commit is null && reference == "HEAD";
        commit = fromMergeBase && commit is not null ? Ask(root, "merge-base", commit, "HEAD")?.Trim() : commit;
        if (commit is null && !isUnborn)
        {
            throw new UserError($"Git cannot find '{reference}'. In a shallow clone, fetch more history (fetch-depth: 0).");
        }

        var copy = new GitCopy(root, cancellationToken) { Commit = commit };
        try
        {
            CreateFolder(copy.Root);
            if (commit is not null)
            {
                copy.CopyCommit(root, commit, copy.Root);
                copy.CopyIgnored(root);
                copy.MakeLinks();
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

    /// <summary>This would bring the temporary folder back if it ran after the cleanup at exit.</summary>
    private static void CreateFolder(string path) => ExitCleanup.RunBeforeExit(() => Directory.CreateDirectory(path));

    /// <summary>Null where git does not have it.</summary>
    private static byte[]? ReadObject(Process git, string name)
    {
        git.StandardInput.Write(name + "\n");
        git.StandardInput.Flush();
        var (output, header) = (git.StandardOutput.BaseStream, new StringBuilder());
        while (output.ReadByte() is >= 0 and not '\n' and var sign)
        {
            header.Append((char)sign);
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

    /// <summary>The full path, with its folder made; null for one that leads out of the copy.</summary>
    private string? PlaceFor(string folder, string relative)
    {
        _cancellationToken.ThrowIfCancellationRequested();
        var path = Path.GetFullPath(Path.Join(folder, relative));
        if (path == Root || !ScanRoot.IsBelow(Root, path))
        {
            return null;
        }

        CreateFolder(Path.GetDirectoryName(path)!);
        return path;
    }

    private void CopyCommit(string repository, string commit, string folder)
    {
        var entries = Ask(repository, "ls-tree", "-r", "-z", commit)
            ?? throw new UserError(
                $"Git cannot list {commit} in '{repository}'. In a shallow clone, fetch more history (fetch-depth: 0)."
            );
        using var objects = Start(repository, "cat-file", "--batch");
        using var input = objects.StandardInput;
        foreach (var entry in entries.Split('\0').Select(line => line.Split('\t', 2)))
        {
            if (
                entry is not [var head, var relative]
                || head.Split(' ') is not [var mode, var type, var name]
                || PlaceFor(folder, relative) is not { } path
            )
            {
                continue;
            }

            if (type == "commit")
            {
                // A submodule that is not checked out is missing on both sides.
                if (Path.Exists(Path.Join(repository, relative, ".git")))
                {
                    CopyCommit(Path.Join(repository, relative), name, path);
                }

                continue;
            }

            var content = ReadObject(objects, name)
                ?? throw new UserError($"The clone does not contain '{relative}' of {commit}. Clone without a filter.");
            if (mode == "120000")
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
    /// What a restore has written, charts that were fetched, local variables: without them on both sides, the two answers would differ for no change of anybody's. Nothing else that is
    /// ignored: manifests that a build has rendered would hide the very change that made them.
    /// </summary>
    private void CopyIgnored(string root)
    {
        var inside = new ScanRoot(root);
        var listed = Ask(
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
        foreach (
            var relative in listed
                .Split('\0', StringSplitOptions.RemoveEmptyEntries)
                .Where(path => !path.Split('/').Any(ToolFolders.IsOne))
        )
        {
            if (
                new FileInfo(Path.Join(root, relative))
                    is { Exists: true, LinkTarget: null, Length: > 0 and <= LargestIgnored } file
                && inside.Contains(file.FullName)
                && PlaceFor(Root, relative) is { } path
                && !Path.Exists(path)
            )
            {
                file.CopyTo(path);
            }
        }
    }

    /// <summary>Last, so that nothing is written through one. Git for Windows checks links out as files too.</summary>
    private void MakeLinks()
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
