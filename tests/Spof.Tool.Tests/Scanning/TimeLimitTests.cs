using Spof.Tool.Scanning;

namespace Spof.Tool.Tests.Scanning;

public sealed class TimeLimitTests
{
    private static async Task<int> NeverAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(Timeout.Infinite, cancellationToken);
        return 1;
    }

    [Fact]
    public async Task Work_that_does_not_end_is_given_up_and_says_so()
    {
        var given = await Assert.ThrowsAsync<TimeLimitReached>(() =>
            TimeLimit.RunAsync(1, NeverAsync, TestContext.Current.CancellationToken)
        );

        Assert.Equal("The command timed out after 1 s (--time-limit). Nothing was written.", given.Message);
    }

    [Fact]
    public async Task A_user_who_stops_the_work_reaches_no_limit()
    {
        using var stopped = new CancellationTokenSource();
        await stopped.CancelAsync();

        Assert.IsNotType<TimeLimitReached>(
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => TimeLimit.RunAsync(600, NeverAsync, stopped.Token))
        );
    }

    [Fact]
    public async Task Work_that_does_not_hear_that_it_shall_stop_ends_with_the_process()
    {
        var ended = new TaskCompletionSource<TimeLimitReached>();

        // A tight loop that never looks at its token; here its end takes the place of the end of the process.
        var work = TimeLimit.RunAsync(
            1,
            _ => Spin(ended.Task),
            TestContext.Current.CancellationToken,
            ended.SetResult,
            grace: TimeSpan.Zero
        );

        Assert.Equal("The command timed out after 1 s (--time-limit). Nothing was written.", (await ended.Task).Message);
        await work;

        static Task<int> Spin(Task end)
        {
            while (!end.IsCompleted) { }

            return Task.FromResult(1);
        }
    }

    [Theory]
    [InlineData("scan")]
    [InlineData("fail", "a")]
    [InlineData("advise")]
    [InlineData("explain", "SPOF7001")]
    [InlineData("doctor")]
    [InlineData("faulttree", "a.xml")]
    public void Every_command_that_reads_files_takes_a_limit(params string[] args) =>
        Assert.Empty(CommandLine.Create(TextWriter.Null, TextWriter.Null).Parse([.. args, "--time-limit", "5"]).Errors);

    [Theory]
    [InlineData(null)]
    [InlineData(600)]
    public async Task Work_that_ends_in_time_gives_its_result(int? seconds) =>
        Assert.Equal(7, await TimeLimit.RunAsync(seconds, _ => Task.FromResult(7), TestContext.Current.CancellationToken));

    [Theory]
    [InlineData("0")]
    [InlineData("-5")]
    [InlineData("soon")]
    [InlineData("86401")]
    public async Task A_limit_that_is_no_positive_number_is_a_wrong_option(string limit)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();

        Assert.Equal(
            2,
            await CommandLine.RunAsync(["scan", "--time-limit", limit], output, error, TestContext.Current.CancellationToken)
        );
    }
}
