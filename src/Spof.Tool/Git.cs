using System.ComponentModel;
using System.Diagnostics;
using System.Text;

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
        var git = StartProcess(folder, arguments);
        git.BeginErrorReadLine();
        return git;
    }

    private static Process StartProcess(string folder, string[] arguments)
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
            return Process.Start(startInfo)!;
        }
        catch (Win32Exception)
        {
            throw new UserError("Git is not installed. Install it, or compare with the spof.json of an earlier scan.");
        }
    }

    /// <summary>Runs Git and returns its standard output, or null if the exit code is not zero.</summary>
    /// <inheritdoc cref="Start"/>
    public static string? Run(string folder, params string[] arguments) => Run(folder, out _, arguments);

    /// <summary>Like <see cref="Run(string, string[])"/>, and also returns what Git writes to standard error, as one line.</summary>
    public static string? Run(string folder, out string error, params string[] arguments)
    {
        using var git = StartProcess(folder, arguments);
        var (output, message) = git.ReadAllText();
        git.WaitForExit();
        error = string.Join(' ', message.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        return git.ExitCode == 0 ? output : null;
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
