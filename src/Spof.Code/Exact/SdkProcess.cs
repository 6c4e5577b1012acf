using System.Diagnostics;
using System.Text.RegularExpressions;
using Spof.Code.References;
using Spof.Shared;

namespace Spof.Code.Exact;

/// <summary>Represents the output of a <c>dotnet</c> process.</summary>
/// <param name="ExitCode">The exit code.</param>
/// <param name="Text">Standard output and standard error. Never display it, because it can contain feed passwords.</param>
internal sealed partial record SdkOutput(int ExitCode, string Text)
{
    /// <summary>
    /// True if no SDK is installed, or not the one that <c>global.json</c> requires. The <c>dotnet</c> host then exits with
    /// 0x80008091 or 0x8000809B. Only the low byte is compared, because Unix truncates exit codes to it.
    /// </summary>
    public bool IsSdkMissing => (ExitCode & 0xFF) is 0x91 or 0x9B;

    /// <summary>
    /// Returns the distinct error codes in output order, by the full path of the reported file and of its project.
    /// </summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> ParseErrorCodes()
    {
        var errors = new Dictionary<string, List<string>>(ScanRoot.PathComparer);
        foreach (Match line in GetErrorLineRegex().Matches(Text))
        {
            // If a referenced project cannot be opened, MSBuild prints it as the "file", and the project that references it as
            // the "project". The error is therefore recorded for both.
            var affectedFiles = new[] { line.Groups["file"].Value, line.Groups["project"].Value }
                .Where(Path.IsPathFullyQualified)
                .Select(Path.GetFullPath)
                .Distinct(ScanRoot.PathComparer);
            foreach (var file in affectedFiles)
            {
                var codes = errors.GetOrAddNew(file);
                if (!codes.Contains(line.Groups["code"].Value))
                {
                    codes.Add(line.Groups["code"].Value);
                }
            }
        }

        return errors.ToDictionary(e => e.Key, e => (IReadOnlyList<string>)e.Value, ScanRoot.PathComparer);
    }

    /// <summary>
    /// Matches "/full/file(1,2): error NETSDK1004: text [/full/path.csproj]". The message text is not captured, because the
    /// scanned repository can control it, so it is untrusted.
    /// </summary>
    [GeneratedRegex(
        @"^[ \t]*(?<file>[^\n]*?)(\(\d[\d,]*\))?\s?: error (?<code>[A-Za-z]+\d+):.*?(\[(?<project>[^\]\n]+?proj)(::[^\]\n]*)?\])?\r?$",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex GetErrorLineRegex();
}

/// <summary>Runs the user's <c>dotnet</c> executable as a child process that is terminated when the scan ends.</summary>
internal static class SdkProcess
{
    /// <summary>Runs <c>dotnet</c> and returns its exit code and output.</summary>
    /// <param name="workingFolder">The working directory. A <c>global.json</c> in or above it selects the SDK.</param>
    /// <param name="arguments">The command-line arguments.</param>
    /// <param name="cancellationToken">Terminates the process and its children.</param>
    /// <exception cref="System.ComponentModel.Win32Exception">The process could not be started.</exception>
    public static async Task<SdkOutput> RunAsync(
        string workingFolder,
        IEnumerable<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var start = new ProcessStartInfo(SdkLocation.GetDotnetHostPath())
        {
            WorkingDirectory = workingFolder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            RedirectStandardInput = true,
        };
        foreach (var argument in arguments)
        {
            start.ArgumentList.Add(argument);
        }

        start.Environment["DOTNET_CLI_TELEMETRY_OPTOUT"] = "1";
        start.Environment["DOTNET_NOLOGO"] = "1";
        start.Environment["MSBUILDDISABLENODEREUSE"] = "1";
        using var process = new Process { StartInfo = start };
        process.Start();
        using var child = ExitCleanup.CreateForChild(process);
        process.StandardInput.Close();
        var errors = process.StandardError.ReadToEndAsync(cancellationToken);
        var output = await process.StandardOutput.ReadToEndAsync(cancellationToken);
        await process.WaitForExitAsync(cancellationToken);
        return new SdkOutput(process.ExitCode, output + await errors);
    }
}
