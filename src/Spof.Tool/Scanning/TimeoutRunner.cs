namespace Spof.Tool.Scanning;

/// <summary>Runs an operation with a timeout. If the operation ignores the cancellation, the process is terminated.</summary>
internal static class TimeoutRunner
{
    /// <summary>The time that a canceled operation has to stop its child processes and delete its files.</summary>
    private static readonly TimeSpan DefaultGracePeriod = TimeSpan.FromSeconds(2);

    /// <summary>Runs an operation on the thread pool and cancels it when the timeout expires.</summary>
    /// <param name="seconds">The timeout in seconds; null for none.</param>
    /// <param name="work">The operation. It must not write output that would be corrupt if the process is terminated.</param>
    /// <param name="cancellationToken">The token that is canceled when the user interrupts the command.</param>
    /// <param name="end">Called if the operation does not stop within the grace period; null to terminate the process.</param>
    /// <param name="grace">The time that the operation has to stop after the timeout; null for two seconds.</param>
    /// <exception cref="CommandTimeoutException">The operation timed out.</exception>
    /// <exception cref="OperationCanceledException">The user canceled the operation.</exception>
    public static async Task<T> RunAsync<T>(
        int? seconds,
        Func<CancellationToken, Task<T>> work,
        CancellationToken cancellationToken,
        Action<CommandTimeoutException>? end = null,
        TimeSpan? grace = null
    )
    {
        // The operation runs on the thread pool, so that Ctrl+C is handled while it computes.
        if (seconds is not { } limit)
        {
            return await Task.Run(() => work(cancellationToken), cancellationToken);
        }

        using var limited = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limited.CancelAfter(TimeSpan.FromSeconds(limit));
        var isDone = new ManualResetEventSlim();
        var watchdogTimeout = TimeSpan.FromSeconds(limit) + (grace ?? DefaultGracePeriod);
        var terminate = end ?? TerminateProcess;
        StartWatchdog(isDone, watchdogTimeout, () => terminate(new CommandTimeoutException(limit)));
        try
        {
            return await Task.Run(() => work(limited.Token), limited.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new CommandTimeoutException(limit);
        }
        finally
        {
            isDone.Set();
        }
    }

    /// <summary>Starts a dedicated watchdog thread, because the operation may occupy all thread pool threads.</summary>
    private static void StartWatchdog(ManualResetEventSlim isDone, TimeSpan timeout, Action onTimeout)
    {
        var watch = new Thread(() =>
        {
            if (!isDone.Wait(timeout))
            {
                onTimeout();
            }
        });
        watch.IsBackground = true;
        watch.Name = "time limit";
        watch.Start();
    }

    private static void TerminateProcess(CommandTimeoutException reached) =>
        CurrentProcess.Exit(ExitCode.Cancelled, reached.Message);
}
