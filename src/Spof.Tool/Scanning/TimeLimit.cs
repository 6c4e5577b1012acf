namespace Spof.Tool.Scanning;

/// <summary>Runs an operation with a timeout. If the operation ignores the cancellation, the process is terminated.</summary>
internal static class TimeLimit
{
    /// <summary>The time that a canceled operation has to stop its child processes and delete its files.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    /// <param name="seconds">The timeout in seconds; null for none.</param>
    /// <param name="work">The operation. It must not write output that would be corrupt if the process is terminated.</param>
    /// <param name="cancellationToken">The token that is canceled when the user interrupts the command.</param>
    /// <param name="end">Called if the operation does not stop within the grace period; null to terminate the process.</param>
    /// <param name="grace">The time that the operation has to stop after the timeout; null for two seconds.</param>
    /// <exception cref="TimeLimitReached">The operation timed out.</exception>
    /// <exception cref="OperationCanceledException">The user canceled the operation.</exception>
    public static async Task<T> RunAsync<T>(
        int? seconds,
        Func<CancellationToken, Task<T>> work,
        CancellationToken cancellationToken,
        Action<TimeLimitReached>? end = null,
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
        Watch(isDone, TimeSpan.FromSeconds(limit) + (grace ?? Grace), () => (end ?? EndProcess)(new TimeLimitReached(limit)));
        try
        {
            return await Task.Run(() => work(limited.Token), limited.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeLimitReached(limit);
        }
        finally
        {
            isDone.Set();
        }
    }

    /// <summary>Starts a dedicated watchdog thread, because the operation may occupy all thread pool threads.</summary>
    private static void Watch(ManualResetEventSlim isDone, TimeSpan time, Action end)
    {
        var watch = new Thread(() =>
        {
            if (!isDone.Wait(time))
            {
                end();
            }
        });
        watch.IsBackground = true;
        watch.Name = "time limit";
        watch.Start();
    }

    private static void EndProcess(TimeLimitReached reached) => CurrentProcess.Exit(ExitCode.Cancelled, reached.Message);
}
