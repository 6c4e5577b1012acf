using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;

namespace Spof.Tool.Tests;

/// <summary>Runs the built <c>spof</c> as a separate process, as a user does.</summary>
internal static class SpofProcess
{
    private static readonly string Executable = OperatingSystem.IsWindows() ? "spof.exe" : "spof";

    /// <param name="arguments">The arguments for spof.</param>
    /// <param name="environment">Variables to add to those of the test.</param>
    /// <param name="wrapper">A command that launches spof, or null for none.</param>
    /// <param name="directory">The folder that contains the tool, or null for its build output folder.</param>
    /// <param name="workingDirectory">The working directory of the process, or null for that of the test.</param>
    public static Process Start(
        IEnumerable<string> arguments,
        IReadOnlyDictionary<string, string>? environment = null,
        string[]? wrapper = null,
        string? directory = null,
        string? workingDirectory = null
    )
    {
        EndToEndAttribute.AssertApplied();
        string[] command = [.. wrapper ?? [], Path.Combine(directory ?? AppContext.BaseDirectory, Executable), .. arguments];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = workingDirectory,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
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
        return await WaitForExitAsync(process);
    }

    /// <summary>Waits for the process to exit. A process that does not exit is killed when the test ends.</summary>
    /// <remarks>The error output lacks progress lines, because they depend on the speed of the machine.</remarks>
    public static async Task<(int Code, string Out, string Error)> WaitForExitAsync(Process process)
    {
        try
        {
            var error = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
            var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);
            return (process.ExitCode, output, Regex.Replace(await error, @"(?m)^\d+ s  .*\n", ""));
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
