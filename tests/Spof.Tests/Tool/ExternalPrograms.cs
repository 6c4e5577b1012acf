using System.Diagnostics;

namespace Spof.Tool.Tests;

/// <summary>Runs the external programs that tests use.</summary>
internal static class ExternalPrograms
{
    /// <summary>Skips the test if any of the programs is missing.</summary>
    public static void Require(params string[] names) => Array.ForEach(names, name => ProgramLocator.Require(name));

    public static Task<(int Code, string Out, string Error)> RunAsync(
        string folder,
        string[] command,
        params (string Name, string Value)[] environment
    )
    {
        var start = new ProcessStartInfo(ProgramLocator.Require(command[0]), command[1..])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        Array.ForEach(environment, variable => start.Environment[variable.Name] = variable.Value);
        return SpofProcess.WaitForExitAsync(Process.Start(start)!);
    }

    /// <returns>The output of the command.</returns>
    public static async Task<string> RunGitAsync(string folder, params string[] arguments)
    {
        var (code, output, error) = await RunAsync(
            folder,
            ["git", "-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", .. arguments]
        );
        Assert.True(code == 0, error);
        return output.Trim();
    }

    /// <summary>Commits all files in a folder, and creates the repository if necessary.</summary>
    /// <returns>The commit hash.</returns>
    public static async Task<string> CommitAsync(string folder)
    {
        await RunGitAsync(folder, "init", "--quiet", "--initial-branch=main");
        await RunGitAsync(folder, "add", "--all");
        await RunGitAsync(folder, "commit", "--quiet", "--allow-empty", "--message=change");
        return await RunGitAsync(folder, "rev-parse", "--verify", "HEAD");
    }
}
