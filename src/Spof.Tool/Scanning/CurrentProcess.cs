using Spof.Files;

namespace Spof.Tool.Scanning;

/// <summary>Lets a scan budget measure the resource use of the current process and terminate it.</summary>
internal sealed class CurrentProcess : IMonitoredProcess
{
    /// <summary>
    /// The process to monitor, set by the tool's entry point. It stays null if commands run inside another program, such as a
    /// test runner, whose CPU time and memory are not those of a scan.
    /// </summary>
    public static CurrentProcess? MonitoredInstance { get; set; }

    /// <summary>Returns a sentence about the longest phases of this command; empty if it is not monitored or was short.</summary>
    public static string DescribeTime() => MonitoredInstance is null ? "" : PhaseTimer.Process.DescribeLongest();

    /// <summary>Writes one line to standard error and ends the process. Handlers of process exit still run.</summary>
    public static void Exit(ExitCode code, string message)
    {
        var clearProgress = Console.IsErrorRedirected ? "" : "\r\u001b[K";
        Console.Error.WriteLine($"{clearProgress}spof: {SafeText.MakeSafe(message, 2000)}");
        Environment.Exit((int)code);
    }

    public ResourceUsage Measure() => new(Environment.CpuUsage.TotalTime.TotalSeconds, Environment.WorkingSet);

    public void Terminate(string message) => Exit(ExitCode.Failure, message);
}
