using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using Spof.Files;

namespace Spof.Tool;

/// <summary>
/// Runs Git on a local repository, without network access and without running commands that the repository's own
/// configuration names.
/// </summary>
internal static class Git
{
    /// <summary>Starts Git in a folder, with redirected standard streams.</summary>
    /// <exception cref="UserError">Git is not installed.</exception>
    public static Process Start(string folder, params string[] arguments)
    {
        var startInfo = new ProcessStartInfo("git", ["-C", folder, "-c", "core.fsmonitor=false", .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            Environment =
            {
                ["GIT_NO_LAZY_FETCH"] = "1",
                ["GIT_ALLOW_PROTOCOL"] = "none",
                ["GIT_OPTIONAL_LOCKS"] = "0",
            },
        };
        try
        {
            startInfo.FileName = ExecutableLocator.Find(startInfo.FileName);
            var git = Process.Start(startInfo)!;
            git.BeginErrorReadLine();
            return git;
        }
        catch (Win32Exception)
        {
            throw new UserError("Git is not installed. Install it, or compare with the spof.json of an earlier scan.");
        }
    }

    /// <summary>Runs Git and returns its standard output, or null if the exit code is not zero.</summary>
    /// <inheritdoc cref="Start"/>
    public static string? Run(string folder, params string[] arguments)
    {
        using var git = Start(folder, arguments);
        var output = git.StandardOutput.ReadToEnd();
        git.WaitForExit();
        return git.ExitCode == 0 ? output : null;
    }

    /// <summary>
    /// Returns the ignored files of a working tree; none for any other folder, or if Git is not installed. An ignored folder that
    /// holds the scanned one is left out, because the user has chosen it.
    /// </summary>
    /// <param name="root">The full path of the repository root.</param>
    /// <param name="folder">The full path of the scanned folder.</param>
    public static IgnoredFiles ListIgnoredFiles(string root, string folder)
    {
        var listed = RunInWorkingTree(root, "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory") ?? "";
        return new(
            from entry in listed.Split('\0', StringSplitOptions.RemoveEmptyEntries)
            let path = Path.GetFullPath(entry.TrimEnd('/'), root)
            where !ScanRoot.IsSameOrUnder(path, folder)
            select Path.GetRelativePath(folder, path).Replace(Path.DirectorySeparatorChar, '/')
        );
    }

    /// <summary>True if the name is a ref of the repository.</summary>
    public static bool IsCommitName(string root, string name)
    {
        try
        {
            return Run(root, "rev-parse", "--verify", "--quiet", "--end-of-options", name + "^{commit}") is not null;
        }
        catch (UserError)
        {
            return false;
        }
    }

    /// <summary>
    /// Returns the HEAD commit of a working tree's root; null for any other folder, or if Git is not installed.
    /// </summary>
    public static string? GetHeadCommit(string root) =>
        RunInWorkingTree(root, "rev-parse", "--verify", "--quiet", "HEAD")?.Trim();

    private static string? RunInWorkingTree(string root, params string[] arguments)
    {
        try
        {
            return Path.Exists(Path.Join(root, ".git")) ? Run(root, arguments) : null;
        }
        catch (UserError)
        {
            return null;
        }
    }
}
