using System.Diagnostics;
using System.Text;

namespace Spof.EndToEnd.Tests.Packaging;

/// <param name="ExitCode">The exit code of the command.</param>
/// <param name="Output">The combined standard output and standard error.</param>
internal sealed record DotNetResult(int ExitCode, string Output);

/// <summary>
/// Runs the SDK as a user does, without the environment variables of the test run and with a separate package folder.
/// </summary>
internal static class DotNet
{
    public static Task<DotNetResult> RunAsync(string folder, string packages, params string[] arguments) =>
        RunAsync(CreateStartInfo(folder, packages, arguments));

    /// <summary>Runs a program that the SDK has installed.</summary>
    public static Task<DotNetResult> RunProgramAsync(string program, string folder, params string[] arguments)
    {
        var start = CreateStartInfo(folder, "", arguments);
        start.FileName = program;
        return RunAsync(start);
    }

    public static async Task<DotNetResult> RunAsync(ProcessStartInfo start)
    {
        EndToEndAttribute.AssertApplied();
        using var process = Process.Start(start)!;
        var output = new StringBuilder();
        process.OutputDataReceived += (_, line) => Append(line.Data);
        process.ErrorDataReceived += (_, line) => Append(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        process.StandardInput.Close();
        await process.WaitForExitAsync();
        return new DotNetResult(process.ExitCode, output.ToString());

        void Append(string? line)
        {
            lock (output)
            {
                output.AppendLine(line);
            }
        }
    }

    public static ProcessStartInfo CreateStartInfo(string folder, string packages, params string[] arguments)
    {
        var start = new ProcessStartInfo(
            Environment.ProcessPath is { } path && Path.GetFileNameWithoutExtension(path) == "dotnet" ? path : "dotnet",
            arguments
        )
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var name in start.Environment.Keys.Where(IsTestRunVariable).ToArray())
        {
            start.Environment.Remove(name);
        }

        start.Environment["NUGET_PACKAGES"] = packages;
        start.Environment["DOTNET_CLI_UI_LANGUAGE"] = "en";
        start.Environment["DOTNET_NOLOGO"] = "1";
        start.Environment["MSBUILDDISABLENODEREUSE"] = "1";
        return start;
    }

    private static bool IsTestRunVariable(string name) =>
        name.StartsWith("MSBUILD", StringComparison.OrdinalIgnoreCase)
        || name.StartsWith("DOTNET_CLI_TEST", StringComparison.OrdinalIgnoreCase)
        || name.StartsWith("TESTINGPLATFORM", StringComparison.OrdinalIgnoreCase);
}
