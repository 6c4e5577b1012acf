using System.Diagnostics;
using System.Net;
using Spof.Files;
using Spof.Proving.Network;
using Spof.Proving.Planning;
using Spof.Shared;

namespace Spof.Proving.Programs;

/// <summary>The process of a program. It can be restarted on the same port.</summary>
/// <param name="plan">The program.</param>
/// <param name="command">The executable and its arguments.</param>
/// <param name="endPoint">The endpoint on which the program listens if it is a web server.</param>
/// <param name="variables">All its environment variables.</param>
internal sealed class RunningProgram(
    PlannedProgram plan,
    string[] command,
    IPEndPoint endPoint,
    Dictionary<string, string> variables
) : IDisposable
{
    private const string UnhandledExceptionPrefix = "Unhandled exception. ";

    /// <summary>The time after which a program without a listener counts as started.</summary>
    private static readonly TimeSpan WorkerStartupTime = TimeSpan.FromSeconds(5);

    private Process? _process;
    private ExitCleanup? _cleanup;
    private volatile string? _exitReason;

    public PlannedProgram Plan => plan;

    public IPEndPoint EndPoint => endPoint;

    public bool HasExited => _process?.HasExited ?? true;

    /// <summary>True if it has exited, unless it is a job, such as a migration, that has finished.</summary>
    public bool HasCrashed => HasExited && (Plan.IsWebServer || _process?.ExitCode != 0);

    /// <summary>Starts a new process, and waits until it listens, exits or exceeds a time limit.</summary>
    public async Task<Outcome> RestartAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        Dispose();
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = Path.GetDirectoryName(plan.ProjectFile),
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        _exitReason = null;
        (_process, _cleanup) = ChildProcess.Start(start);
        _process.ErrorDataReceived += (_, line) => RecordExitReason(line.Data ?? "");
        _process.BeginErrorReadLine();
        _process.BeginOutputReadLine();
        return await WaitUntilStartedAsync(limit, cancellationToken);
    }

    /// <summary>Describes the end of a process that has exited. Of its output, only the type of an exception is shown.</summary>
    public string DescribeExit() => _exitReason ?? $"exited with code {_process!.ExitCode}";

    public void Dispose()
    {
        _cleanup?.Dispose();
        _process?.Dispose();
        (_process, _cleanup) = (null, null);
    }

    private async Task<Outcome> WaitUntilStartedAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        var watch = Stopwatch.StartNew();
        while (watch.Elapsed < limit)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(200), cancellationToken);
            if (HasExited)
            {
                // The last lines of standard error may not have been read yet.
                await Task.WhenAny(_process!.WaitForExitAsync(cancellationToken), Task.Delay(1000, cancellationToken));
                return new(OutcomeKind.Failed, DescribeExit(), watch.Elapsed.TotalSeconds);
            }

            if (
                plan.IsWebServer ? await Loopback.CanConnectAsync(endPoint, cancellationToken) : watch.Elapsed > WorkerStartupTime
            )
            {
                return new(OutcomeKind.Succeeded, "started", watch.Elapsed.TotalSeconds);
            }
        }

        return new(OutcomeKind.NoResponse, $"not listening after {limit.TotalSeconds:0} s", limit.TotalSeconds);
    }

    private void RecordExitReason(string line)
    {
        if (line.StartsWith(GuardProtocol.StoppedPrefix, StringComparison.Ordinal))
        {
            var address = TextRedactor.Redact(line[GuardProtocol.StoppedPrefix.Length..]);
            _exitReason = $"was stopped before it connected to {address}, which is not loopback";
        }
        else if (line.StartsWith(UnhandledExceptionPrefix, StringComparison.Ordinal))
        {
            _exitReason = "crashed with " + line[UnhandledExceptionPrefix.Length..].Split(':', ' ')[0];
        }
    }
}
