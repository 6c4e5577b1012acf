using System.Diagnostics;

namespace Spof.Tool.Tests;

/// <summary>Programs of others that tests run for real.</summary>
internal static class Programs
{
    /// <summary>The path of the first of these on the PATH or in SPOF_RENDERERS; null where there is none.</summary>
    public static string? Find(params string[] names) =>
        $"{Environment.GetEnvironmentVariable("SPOF_RENDERERS")}{Path.PathSeparator}{Environment.GetEnvironmentVariable("PATH")}"
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(folder => names.Select(name => Path.Join(folder, name + (OperatingSystem.IsWindows() ? ".exe" : ""))))
            .FirstOrDefault(File.Exists);

    /// <summary>Skips the test where one of them is missing.</summary>
    public static void Require(params string[] names) =>
        Array.ForEach(names, name => Assert.SkipWhen(Find(name) is null, $"{name} is not installed."));

    public static Task<(int Code, string Out, string Error)> RunAsync(
        string folder,
        string[] command,
        params (string Name, string Value)[] environment
    )
    {
        Require(command[0]);
        var start = new ProcessStartInfo(Find(command[0])!, command[1..])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        Array.ForEach(environment, variable => start.Environment[variable.Name] = variable.Value);
        return SpofProcess.EndAsync(Process.Start(start)!);
    }

    /// <returns>What it writes.</returns>
    public static async Task<string> GitAsync(string folder, params string[] arguments)
    {
        var (code, output, error) = await RunAsync(
            folder,
            ["git", "-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", .. arguments]
        );
        Assert.True(code == 0, error);
        return output.Trim();
    }

    /// <summary>Commits all that a folder holds, in a new repository where there is none.</summary>
    /// <returns>The commit.</returns>
    public static async Task<string> CommitAsync(string folder)
    {
        await GitAsync(folder, "init", "--quiet", "--initial-branch=main");
        await GitAsync(folder, "add", "--all");
        await GitAsync(folder, "commit", "--quiet", "--allow-empty", "--message=change");
        return await GitAsync(folder, "rev-parse", "--verify", "HEAD");
    }
}
