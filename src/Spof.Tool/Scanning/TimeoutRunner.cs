namespace Spof.Tool.Scanning;

/// <summary>Runs an operation with a timeout. If the operation ignores the cancellation, the process is terminated.</summary>
internal static class TimeoutRunner
{
    /// <summary>The time that a canceled operation has to stop its child processes and delete its files.</summary>
    private static readonly TimeSpan DefaultGracePeriod = TimeSpan.FromSeconds(2);

    /// <summary>Runs an operation on the thread pool and cancels it when the timeout expires.</summary>
    /// <param name="seconds">The timeout in seconds; null for none.</param>
    /// <param name="operation">The operation. It must not write output that would be corrupt if the process is terminated.</param>
    /// <param name="cancellationToken">The token that is canceled when the user interrupts the command.</param>
    /// <param name="onUnresponsive">Called if the operation does not stop within the grace period; null to terminate the process.</param>
    /// <param name="gracePeriod">The time that the operation has to stop after the timeout; null for two seconds.</param>
    /// <exception cref="CommandTimeoutException">The operation timed out.</exception>
    /// <exception cref="OperationCanceledException">The user canceled the operation.</exception>
    public static async Task<T> RunAsync<T>(
        int? seconds,
        Func<CancellationToken, Task<T>> operation,
        CancellationToken cancellationToken,
        Action<CommandTimeoutException>? onUnresponsive = null,
        TimeSpan? gracePeriod = null
    )
    {
        // The operation runs on the thread pool, so that Ctrl+C is handled while it computes.
        if (seconds is not { } limit)
        {
            return await Task.Run(() => operation(cancellationToken), cancellationToken);
        }

        using var timeoutSource = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeoutSource.CancelAfter(TimeSpan.FromSeconds(limit));
        var isDone = new ManualResetEventSlim();
        var watchdogTimeout = TimeSpan.FromSeconds(limit) + (gracePeriod ?? DefaultGracePeriod);
        var terminate = onUnresponsive ?? TerminateProcess;
        StartWatchdog(isDone, watchdogTimeout, () => terminate(new CommandTimeoutException(limit)));
        try
        {
            return await Task.Run(() => operation(timeoutSource.Token), timeoutSource.Token);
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
        var watchdog = new Thread(() =>
        {
            if (!isDone.Wait(timeout))
            {
                onTimeout();
            }
        });
        watchdog.IsBackground = true;
        watchdog.Name = "time limit";
        watchdog.Start();
    }

    private static void TerminateProcess(CommandTimeoutException timeout) =>
        CurrentProcess.Exit(ExitCode.Cancelled, timeout.Message);
}
