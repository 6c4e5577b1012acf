namespace Spof.Tool.Scanning;

/// <summary>
/// Gives work up after a time. The work is asked to stop; where it does not hear, because it computes without looking at its token, the
/// process ends.
/// </summary>
internal static class TimeLimit
{
    /// <summary>How long work has for its end once it was asked to stop; it may have processes to end and files to remove.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    /// <param name="seconds">The time; null for none.</param>
    /// <param name="work">What to do; it stops when its token asks for it. It writes nothing that has to be whole.</param>
    /// <param name="cancellationToken">The user's own wish to stop.</param>
    /// <param name="end">Ends the process when the work does not stop; null for the real thing.</param>
    /// <param name="grace">How long the work has for its end; null for two seconds.</param>
    /// <exception cref="TimeLimitReached">The work was not done in time.</exception>
    /// <exception cref="OperationCanceledException">The user stopped it.</exception>
    public static async Task<T> RunAsync<T>(
        int? seconds,
        Func<CancellationToken, Task<T>> work,
        CancellationToken cancellationToken,
        Action<TimeLimitReached>? end = null,
        TimeSpan? grace = null
    )
    {
        // On a thread of the pool, so that an interrupt is answered while the work computes.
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

    /// <summary>A thread of its own: those of the pool may all be busy with what does not end.</summary>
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
