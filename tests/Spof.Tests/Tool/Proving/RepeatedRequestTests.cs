using Spof.Model;
using Spof.Proving.Running;

namespace Spof.Tool.Tests.Proving;

public sealed class RepeatedRequestTests
{
    [Theory]
    [InlineData(Prediction.Fails, OutcomeKind.NoResponse)]
    [InlineData(Prediction.Fails, OutcomeKind.Failed)]
    [InlineData(Prediction.Works, OutcomeKind.Succeeded)]
    [InlineData(Prediction.Unknown, OutcomeKind.NoResponse)]
    public async Task A_slow_request_is_repeated_while_it_waits(Prediction prediction, OutcomeKind kind)
    {
        var outcomes = await SendSlowFirstAsync(prediction, kind, kind);

        Assert.Equal(["0", "1"], outcomes.Select(outcome => outcome.Description));
    }

    /// <summary>The first failure may open a circuit, after which the fallback answers.</summary>
    [Theory]
    [InlineData(Prediction.Works)]
    [InlineData(Prediction.Unknown)]
    public async Task An_overlapping_repetition_does_not_count_unless_the_scan_expects_its_outcome(Prediction prediction)
    {
        var outcomes = await SendSlowFirstAsync(
            prediction,
            OutcomeKind.Failed,
            OutcomeKind.Failed,
            OutcomeKind.Succeeded,
            OutcomeKind.Succeeded
        );

        Assert.Equal(["0", "2", "3"], outcomes.Select(outcome => outcome.Description));
    }

    [Fact]
    public async Task Sequential_repetitions_never_overlap()
    {
        var first = Task.Delay(TimeSpan.FromSeconds(1.5), TestContext.Current.CancellationToken);
        var request = new RepeatedRequest(new([SendFirstAsync, SendSecondAsync]), mayOverlap: false);

        var outcomes = await request.SendAsync(
            default,
            Prediction.Fails,
            isControl: false,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(["first", "after"], outcomes.Select(outcome => outcome.Description));

        async Task<Outcome> SendFirstAsync(TimeSpan limit)
        {
            await first;
            return new(OutcomeKind.Failed, "first", 0);
        }

        Task<Outcome> SendSecondAsync(TimeSpan limit) =>
            Task.FromResult(new Outcome(OutcomeKind.Failed, first.IsCompleted ? "after" : "beside", 0));
    }

    /// <summary>The first repetition ends only when another one is sent. The description of an outcome is its number.</summary>
    private static Task<List<Outcome>> SendSlowFirstAsync(Prediction prediction, params OutcomeKind[] kinds)
    {
        var repeated = new TaskCompletionSource();
        var request = new RepeatedRequest(new(kinds.Select(Prepare)), mayOverlap: true);
        return request.SendAsync(default, prediction, isControl: false, TestContext.Current.CancellationToken);

        Func<TimeSpan, Task<Outcome>> Prepare(OutcomeKind kind, int index) =>
            async _ =>
            {
                if (index > 0)
                {
                    repeated.TrySetResult();
                }

                await repeated.Task.WaitAsync(TimeSpan.FromMinutes(1));
                return new(kind, $"{index}", 0);
            };
    }
}
