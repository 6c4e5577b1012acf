using System.Diagnostics;
using System.Net;
using Spof.Files;
using Spof.Proving.Network;
using Spof.Proving.Planning;

namespace Spof.Proving.Programs;

/// <summary>The process of a program. It can be restarted on the same port.</summary>
/// <param name="plan">The program.</param>
/// <param name="command">The executable and its arguments.</param>
/// <param name="endPoint">The endpoint that its configuration assigns to a web server.</param>
/// <param name="variables">All its environment variables.</param>
internal sealed class RunningProgram(
    PlannedProgram plan,
    string[] command,
    IPEndPoint endPoint,
    Dictionary<string, string> variables
) : IDisposable
{
    /// <summary>The time after which a program without a listener counts as started.</summary>
    private static readonly TimeSpan WorkerStartupTime = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private Process? _process;
    private ExitCleanup? _cleanup;
    private bool _hasStarted;
    private ProgramOutput _output = new(plan.Configuration);

    public PlannedProgram Plan => plan;

    /// <summary>Gets the folder in which it runs. By default, that is the folder of its project.</summary>
    public string? WorkingFolder { get; init; } = Path.GetDirectoryName(plan.ProjectFile);

    /// <summary>Gets the endpoint on which it listens. That is the assigned one, unless its code sets another.</summary>
    public IPEndPoint EndPoint { get; private set; } = endPoint;

    /// <inheritdoc cref="ProgramOutput.Destinations"/>
    public ImmutableHashSet<IPEndPoint> Destinations => _output.Destinations;

    /// <summary>True if the tool has ended the process, or has not started one.</summary>
    public bool IsStopped => _process is null;

    public bool HasExited => _process?.HasExited ?? true;

    /// <summary>True if it has exited, unless it is a job, such as a migration, that has finished.</summary>
    public bool HasCrashed => HasExited && (Plan.IsWebServer || _process?.ExitCode != 0);

    /// <summary>Starts a new process, and waits until it listens, exits or exceeds a time limit.</summary>
    public Task<Outcome> RestartAsync(TimeSpan limit, CancellationToken cancellationToken) =>
        StartAsync(variables, limit, cancellationToken);

    /// <summary>Like <see cref="RestartAsync"/>, but skips the code that runs only in Development. The settings stay the same.</summary>
    public Task<Outcome> RestartOutsideDevelopmentAsync(TimeSpan limit, CancellationToken cancellationToken) =>
        StartAsync(ProgramEnvironment.LeaveDevelopment(variables, plan.Configuration), limit, cancellationToken);

    /// <summary>Waits until the process has ended and its output has been read, or until a time limit.</summary>
    public async Task WaitForExitAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        await Task.WhenAny(_process!.WaitForExitAsync(cancellationToken), Task.Delay(limit, cancellationToken));
        cancellationToken.ThrowIfCancellationRequested();
    }

    /// <summary>Describes the end of a process that has exited.</summary>
    public string DescribeExit() => _process is null ? "was stopped" : _output.DescribeExit(_process.ExitCode, _hasStarted);

    /// <inheritdoc cref="ProgramOutput.TakeRequestException"/>
    public string? TakeRequestException(IEnumerable<string> secrets) => _output.TakeRequestException(secrets);

    /// <summary>Returns the outcome of a step in which the process has exited.</summary>
    public Outcome CreateExitOutcome(double seconds) => new(OutcomeKind.Failed, DescribeExit(), seconds) { HasExited = true };

    public void Dispose()
    {
        _cleanup?.Dispose();
        _process?.Dispose();
        (_process, _cleanup) = (null, null);
    }

    private async Task<Outcome> StartAsync(
        Dictionary<string, string> environment,
        TimeSpan limit,
        CancellationToken cancellationToken
    )
    {
        Dispose();
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = WorkingFolder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        var output = _output = new(plan.Configuration);
        (_process, _cleanup) = ChildProcess.Start(start);
        _process.ErrorDataReceived += (_, line) => output.Read(line.Data ?? "", isError: true);
        _process.OutputDataReceived += (_, line) => output.Read(line.Data ?? "", isError: false);
        _process.BeginErrorReadLine();
        _process.BeginOutputReadLine();
        _hasStarted = false;
        var outcome = await WaitUntilStartedAsync(limit, cancellationToken);
        _hasStarted = !outcome.HasExited;
        return outcome;
    }

    private async Task<Outcome> WaitUntilStartedAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        var watch = Stopwatch.StartNew();
        while (watch.Elapsed < limit)
        {
            await Task.Delay(PollInterval, cancellationToken);
            if (HasExited)
            {
                // The last lines of standard error may not have been read yet.
                await WaitForExitAsync(TimeSpan.FromSeconds(1), cancellationToken);
                return CreateExitOutcome(watch.Elapsed.TotalSeconds);
            }

            if (plan.IsWebServer ? await IsListeningAsync(cancellationToken) : watch.Elapsed > WorkerStartupTime)
            {
                return new(OutcomeKind.Succeeded, "started", watch.Elapsed.TotalSeconds);
            }
        }

        return new(OutcomeKind.NoResponse, $"did not listen within {limit.TotalSeconds:0} s", limit.TotalSeconds);
    }

    private async Task<bool> IsListeningAsync(CancellationToken cancellationToken)
    {
        // The port is read first, so that a server that starts meanwhile keeps its assigned endpoint.
        var ownPort = _output.Port;
        if (await Loopback.CanConnectAsync(EndPoint, cancellationToken))
        {
            return true;
        }

        if (ownPort is not null)
        {
            EndPoint = new(IPAddress.Loopback, ownPort.Value);
        }

        return false;
    }
}
