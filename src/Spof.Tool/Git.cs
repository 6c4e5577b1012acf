using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace Spof.Tool;

/// <summary>Asks git about a repository on this machine, without the network and without what the repository would have it run.</summary>
internal static class Git
{
    /// <exception cref="UserError">There is no git.</exception>
    public static Process Start(string folder, params string[] arguments)
    {
        var start = new ProcessStartInfo("git", ["-C", folder, "-c", "core.fsmonitor=false", .. arguments])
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
            start.FileName = ProgramPath.Find(start.FileName);
            var git = Process.Start(start)!;
            git.BeginErrorReadLine();
            return git;
        }
        catch (Win32Exception)
        {
            throw new UserError("Git is not installed. Install it, or compare with the spof.json of an earlier scan.");
        }
    }

    /// <summary>Null where git fails.</summary>
    /// <inheritdoc cref="Start"/>
    public static string? Ask(string folder, params string[] arguments)
    {
        using var git = Start(folder, arguments);
        var answer = git.StandardOutput.ReadToEnd();
        git.WaitForExit();
        return git.ExitCode == 0 ? answer : null;
    }

    /// <summary>True if the name is a ref of the repository, or a full commit ID, which a shallow clone may not have.</summary>
    public static bool IsCommitName(string root, string name)
    {
        try
        {
            return (name.Length is 40 or 64 && name.All(char.IsAsciiHexDigit))
                || Ask(root, "rev-parse", "--verify", "--quiet", "--end-of-options", name + "^{commit}") is not null;
        }
        catch (UserError)
        {
            return false;
        }
    }

    /// <summary>The commit that is checked out in the root of a work tree; null for any other folder, and without git.</summary>
    public static string? CommitOf(string root)
    {
        try
        {
            return Path.Exists(Path.Join(root, ".git")) ? Ask(root, "rev-parse", "--verify", "--quiet", "HEAD")?.Trim() : null;
        }
        catch (UserError)
        {
            return null;
        }
    }
}
