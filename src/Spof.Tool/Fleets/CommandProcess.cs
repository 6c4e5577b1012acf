using System.Diagnostics;
using Spof.Files;

namespace Spof.Tool.Fleets;

/// <summary>A child process that runs commands of this tool in turn. Starting one takes longer than a small scan.</summary>
/// <remarks>The child reads arguments from standard input, and exits when that is closed, or after a failed or large command.</remarks>
internal sealed class CommandProcess : IDisposable
{
    /// <summary>The only argument of the child.</summary>
    public const string Directive = "[fleet-worker]";

    /// <summary>The line that the child writes to standard error when it waits for the next command.</summary>
    private const string ReadyLine = "\u0006";

    /// <summary>The memory that a child may keep after a command. It counts toward the limit of the next scan.</summary>
    private const long MaxIdleBytes = 256 * 1024 * 1024;

    /// <summary>The CPU time after which a child is replaced. A scan that abandons work at its time limit has used more.</summary>
    private static readonly TimeSpan MaxCpuTime = TimeSpan.FromSeconds(10);

    private readonly ScratchFolder _temporary = new("spof-fleet-");
    private readonly Process _process;
    private readonly ExitCleanup _cleanup;

    /// <inheritdoc cref="FleetProcesses.Start"/>
    public CommandProcess()
    {
        _process = FleetProcesses.Start([.. FleetProcesses.ToolCommand, Directive], _temporary);
        _cleanup = ExitCleanup.CreateForChild(_process);
    }

    /// <summary>True if the last command succeeded and left nothing that could affect the next one.</summary>
    public bool CanBeReused
    {
        get => field && !_process.HasExited;
        private set;
    }

    /// <summary>Runs the commands that the parent sends, and returns the exit code of the child.</summary>
    public static async Task<int> ServeAsync(TextReader input, TextWriter error)
    {
        while (await input.ReadLineAsync() is { } line)
        {
            var exitCode = await CommandLine.RunAsync(
                [.. line.Split(' ').Select(Uri.UnescapeDataString)],
                TextWriter.Null,
                error
            );
            if (exitCode != 0 || Environment.WorkingSet > MaxIdleBytes || Environment.CpuUsage.TotalTime > MaxCpuTime)
            {
                return exitCode;
            }

            await error.WriteLineAsync(ReadyLine);
        }

        return 0;
    }

    /// <summary>Runs one command, copies its standard error to a log, and returns its exit code.</summary>
    /// <exception cref="IOException">The child had already ended.</exception>
    public async Task<int> RunAsync(string[] arguments, TextWriter log, CancellationToken cancellationToken)
    {
        CanBeReused = false;
        await _process.StandardInput.WriteLineAsync(string.Join(' ', arguments.Select(Uri.EscapeDataString)));
        while (await _process.StandardError.ReadLineAsync(cancellationToken) is { } line)
        {
            if (line == ReadyLine)
            {
                CanBeReused = true;
                return 0;
            }

            await log.WriteLineAsync(line);
        }

        await _process.WaitForExitAsync(cancellationToken);
        return _process.ExitCode;
    }

    public void Dispose()
    {
        _cleanup.Dispose();
        _process.Dispose();
        _temporary.Dispose();
    }
}
