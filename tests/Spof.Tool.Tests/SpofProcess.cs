using System.Diagnostics;

namespace Spof.Tool.Tests;

/// <summary>The built <c>spof</c> as a process of its own, as a user runs it.</summary>
internal static class SpofProcess
{
    private static readonly string Executable = OperatingSystem.IsWindows() ? "spof.exe" : "spof";

    /// <param name="arguments">Arguments of spof.</param>
    /// <param name="environment">Variables besides those of the test.</param>
    /// <param name="wrapper">A command that runs the command that follows it; null for none.</param>
    /// <param name="directory">Where the tool lies; null for the place that it was built to.</param>
    /// <param name="workingDirectory">The current folder of the process; null for that of the test.</param>
    public static Process Start(
        IEnumerable<string> arguments,
        IReadOnlyDictionary<string, string>? environment = null,
        string[]? wrapper = null,
        string? directory = null,
        string? workingDirectory = null
    )
    {
        string[] command = [.. wrapper ?? [], Path.Combine(directory ?? AppContext.BaseDirectory, Executable), .. arguments];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = workingDirectory,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in environment ?? new Dictionary<string, string>())
        {
            start.Environment[name] = value;
        }

        return Process.Start(start)!;
    }

    public static async Task<(int Code, string Out, string Error)> RunAsync(
        IEnumerable<string> arguments,
        IReadOnlyDictionary<string, string>? environment = null,
        string[]? wrapper = null,
        string? directory = null,
        string? workingDirectory = null
    )
    {
        using var process = Start(arguments, environment, wrapper, directory, workingDirectory);
        return await EndAsync(process);
    }

    /// <summary>Waits for the end; a process that does not end is ended with the test.</summary>
    public static async Task<(int Code, string Out, string Error)> EndAsync(Process process)
    {
        try
        {
            var error = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
            var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);
            return (process.ExitCode, output, await error);
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
    }
}
