using Spof.Tool.Scanning;

namespace Spof.Tool.Tests.Scanning;

public sealed class TimeLimitTests
{
    private static async Task<int> WaitForeverAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(Timeout.Infinite, cancellationToken);
        return 1;
    }

    [Fact]
    public async Task Work_that_does_not_finish_is_canceled_and_reports_the_timeout()
    {
        var given = await Assert.ThrowsAsync<CommandTimeoutException>(() =>
            TimeoutRunner.RunAsync(1, WaitForeverAsync, TestContext.Current.CancellationToken)
        );

        Assert.Equal("The command timed out after 1 s (--time-limit). Nothing was written.", given.Message);
    }

    [Fact]
    public async Task Cancellation_by_the_user_is_not_a_timeout()
    {
        using var stopped = new CancellationTokenSource();
        await stopped.CancelAsync();

        Assert.IsNotType<CommandTimeoutException>(
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
                TimeoutRunner.RunAsync(600, WaitForeverAsync, stopped.Token)
            )
        );
    }

    [Fact]
    public async Task Work_that_ignores_cancellation_is_ended_with_the_process()
    {
        var ended = new TaskCompletionSource<CommandTimeoutException>();

        // This work never checks its token. Ending it simulates the end of the process.
        var work = TimeoutRunner.RunAsync(
            1,
            _ => Block(ended.Task),
            TestContext.Current.CancellationToken,
            ended.SetResult,
            gracePeriod: TimeSpan.Zero
        );

        Assert.Equal("The command timed out after 1 s (--time-limit). Nothing was written.", (await ended.Task).Message);
        await work;

        static Task<int> Block(Task end)
        {
            end.Wait(CancellationToken.None);
            return Task.FromResult(1);
        }
    }

    [Theory]
    [InlineData("scan")]
    [InlineData("fail", "a")]
    [InlineData("advise")]
    [InlineData("explain", "SPOF7001")]
    [InlineData("doctor")]
    public void Every_command_that_reads_files_accepts_a_timeout(params string[] args) =>
        Assert.Empty(
            CommandLine.CreateRootCommand(TextWriter.Null, TextWriter.Null).Parse([.. args, "--time-limit", "5"]).Errors
        );

    [Theory]
    [InlineData(null)]
    [InlineData(600)]
    public async Task Work_that_finishes_in_time_returns_its_result(int? seconds) =>
        Assert.Equal(7, await TimeoutRunner.RunAsync(seconds, _ => Task.FromResult(7), TestContext.Current.CancellationToken));

    [Theory]
    [InlineData("0")]
    [InlineData("-5")]
    [InlineData("soon")]
    [InlineData("86401")]
    public async Task A_timeout_that_is_not_a_positive_number_is_rejected(string limit)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();

        Assert.Equal(
            2,
            await CommandLine.RunAsync(["scan", "--time-limit", limit], output, error, TestContext.Current.CancellationToken)
        );
    }
}
