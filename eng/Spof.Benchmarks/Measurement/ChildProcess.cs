using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace Spof.Benchmarks.Measurement;

/// <summary>
/// Runs a program and measures its resource use. Run one at a time, because the operating system reports only the total of all
/// child processes.
/// </summary>
internal static partial class ChildProcess
{
    private const int Children = -1;
    private static readonly TimeSpan SampleEvery = TimeSpan.FromMilliseconds(10);

    /// <summary>The benchmark executable, regardless of how this run was started.</summary>
    public static string ThisProgram { get; } =
        Path.Join(AppContext.BaseDirectory, "Spof.Benchmarks" + (OperatingSystem.IsWindows() ? ".exe" : ""));

    /// <param name="program">The executable.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <param name="folder">Working folder.</param>
    /// <param name="environment">Variables to set; null removes one.</param>
    public static async Task<ProcessMeasurement> RunAsync(
        string program,
        IReadOnlyList<string> arguments,
        string folder,
        IReadOnlyDictionary<string, string?>? environment = null
    )
    {
        var (measured, text) = await RunAsync(program, arguments, folder, environment, Timeout.InfiniteTimeSpan);
        return measured.ExitCode <= 1
            ? measured
            : throw new InvalidOperationException(
                $"'{program} {string.Join(' ', arguments)}' ended with {measured.ExitCode}:\n{text}"
            );
    }

    /// <summary>
    /// Like <see cref="RunAsync(string, IReadOnlyList{string}, string, IReadOnlyDictionary{string, string})"/>, for a program
    /// that may fail or hang.
    /// </summary>
    /// <returns>Null if the program fails or times out.</returns>
    public static async Task<ProcessMeasurement?> TryRunAsync(
        string program,
        IReadOnlyList<string> arguments,
        string folder,
        TimeSpan limit
    )
    {
        var (measured, _) = await RunAsync(program, arguments, folder, null, limit);
        return measured.ExitCode == 0 ? measured : null;
    }

    private static async Task<(ProcessMeasurement Measured, string Text)> RunAsync(
        string program,
        IReadOnlyList<string> arguments,
        string folder,
        IReadOnlyDictionary<string, string?>? environment,
        TimeSpan limit
    )
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in environment ?? new Dictionary<string, string?>())
        {
            start.Environment[name] = value;
        }

        var before = GetChildCpuSeconds();
        var clock = Stopwatch.StartNew();
        using var process = Process.Start(start) ?? throw new InvalidOperationException($"'{program}' does not start.");
        var output = process.StandardOutput.ReadToEndAsync();
        var errors = process.StandardError.ReadToEndAsync();
        double? peak = null;
        var own = 0.0;
        while (!process.WaitForExit(SampleEvery))
        {
            peak = GetPeakMemory(process.Id) ?? peak;
            own = GetOwnCpuSeconds(process) ?? own;
            if (limit != Timeout.InfiniteTimeSpan && clock.Elapsed > limit)
            {
                process.Kill();
            }
        }

        clock.Stop();
        var text = await output + await errors;
        var cpu = OperatingSystem.IsWindows() ? process.TotalProcessorTime.TotalSeconds : GetChildCpuSeconds() - before;
        return (new ProcessMeasurement(cpu, clock.Elapsed.TotalSeconds, peak, process.ExitCode) { OwnCpuSeconds = own }, text);
    }

    /// <summary>Returns the CPU seconds of the process without its children, or null if it has just exited.</summary>
    private static double? GetOwnCpuSeconds(Process process)
    {
        try
        {
            return process.TotalProcessorTime.TotalSeconds;
        }
        catch (Exception e) when (e is InvalidOperationException or System.ComponentModel.Win32Exception)
        {
            return null;
        }
    }

    /// <summary>Returns the peak resident memory in megabytes.</summary>
    private static double? GetPeakMemory(int process)
    {
        try
        {
            foreach (var line in File.ReadLines($"/proc/{process}/status"))
            {
                if (line.StartsWith("VmHWM:", StringComparison.Ordinal))
                {
                    return double.Parse(
                            line.AsSpan("VmHWM:".Length, line.Length - "VmHWM:".Length - "kB".Length).Trim(),
                            CultureInfo.InvariantCulture
                        ) / 1024;
                }
            }
        }
        catch (IOException)
        {
            // The process has just exited, or the operating system has no such file. Keep the last sample.
        }

        return null;
    }

    private static double GetChildCpuSeconds()
    {
        if (OperatingSystem.IsWindows())
        {
            return 0;
        }

        if (GetResourceUsage(Children, out var usage) != 0)
        {
            throw new InvalidOperationException("The system does not tell what the child processes used.");
        }

        return usage.UserSeconds + usage.SystemSeconds + ((usage.UserMicroseconds + usage.SystemMicroseconds) / 1e6);
    }

    [LibraryImport("libc", EntryPoint = "getrusage")]
    private static partial int GetResourceUsage(int who, out ResourceUsage usage);

    /// <summary>The first fields of <c>struct rusage</c> on 64-bit systems, followed by padding for the unused fields.</summary>
    [StructLayout(LayoutKind.Sequential, Size = 256)]
    private struct ResourceUsage
    {
        public long UserSeconds;
        public long UserMicroseconds;
        public long SystemSeconds;
        public long SystemMicroseconds;
    }
}
