using Spof.Tool.LanguageServer;

namespace Spof.Tool.Tests.LanguageServer;

public sealed class ScanSchedulerTests
{
    [Theory]
    [InlineData(true, "first was canceled")]
    [InlineData(false, "first was not canceled")]
    public async Task Only_a_restart_cancels_the_running_scan_and_the_next_scan_runs_after_it(bool restarts, string expected)
    {
        var (firstStarted, firstMayEnd) = (new TaskCompletionSource(), new TaskCompletionSource());
        var events = new List<string>();
        using var scheduler = new ScanScheduler(async cancellationToken =>
        {
            if (!firstStarted.TrySetResult())
            {
                events.Add("second ran");
                return;
            }

            await firstMayEnd.Task;
            events.Add(cancellationToken.IsCancellationRequested ? "first was canceled" : "first was not canceled");
            throw new InvalidOperationException("A failed scan must not prevent the next one.");
        });
        Action request = restarts ? scheduler.Restart : scheduler.Enqueue;

        request();
        await firstStarted.Task;
        request();
        request();
        firstMayEnd.SetResult();
        await scheduler.WaitForLatestAsync(TestContext.Current.CancellationToken);

        Assert.Equal([expected, "second ran"], events);
    }
}
