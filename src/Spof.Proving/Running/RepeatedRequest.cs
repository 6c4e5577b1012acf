using Spof.Proving.Requests;

namespace Spof.Proving.Running;

/// <summary>Sends one request during an outage, until two repetitions agree. The first one may only meet a stale connection.</summary>
/// <param name="prepared">Each function sends one repetition with a time limit.</param>
/// <param name="mayOverlap">True to send the second repetition while a slow first one still waits.</param>
internal sealed class RepeatedRequest(Queue<Func<TimeSpan, Task<Outcome>>> prepared, bool mayOverlap)
{
    /// <summary>
    /// A third repetition counts only if the first two disagree, or if the request fails although it should not call the dependency.
    /// </summary>
    private const int MaxRepetitions = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>Sends the <c>@before</c> requests of all repetitions. Call it before the outage begins.</summary>
    public static async Task<RepeatedRequest> PrepareAsync(
        PlannedRequest request,
        RunContext run,
        CancellationToken cancellationToken
    )
    {
        var mayOverlap = !run.Options.IsSequential;
        var prepared = new Queue<Func<TimeSpan, Task<Outcome>>>();
        while (prepared.Count < MaxRepetitions + (mayOverlap ? 1 : 0))
        {
            prepared.Enqueue(await run.Sender.PrepareAsync(request, cancellationToken));
        }

        return new(prepared, mayOverlap);
    }

    /// <summary>Returns the outcomes of two or three repetitions.</summary>
    /// <param name="limit">The time to wait for each response.</param>
    /// <param name="prediction">What the scan predicts for the route.</param>
    /// <param name="isControl">True if the request should not call the dependency.</param>
    /// <param name="cancellationToken">Cancels the pauses.</param>
    public async Task<List<Outcome>> SendAsync(
        TimeSpan limit,
        Prediction prediction,
        bool isControl,
        CancellationToken cancellationToken
    )
    {
        var first = prepared.Dequeue()(limit);
        if (mayOverlap && await Task.WhenAny(first, Task.Delay(Pause, cancellationToken)) != first)
        {
            // A repetition beside a slow one misses what that leaves behind, such as an open circuit. So it cannot refute the scan.
            var overlapping = await Task.WhenAll(first, prepared.Dequeue()(limit));
            if (Array.TrueForAll(overlapping, outcome => IsUnsurprising(outcome, prediction)))
            {
                return [.. overlapping];
            }
        }

        List<Outcome> outcomes = [await first];
        while (outcomes.Count < MaxRepetitions && !IsSettled(outcomes, isControl))
        {
            await Task.Delay(Pause, cancellationToken);
            outcomes.Add(await prepared.Dequeue()(limit));
        }

        return outcomes;
    }

    private static bool IsUnsurprising(Outcome outcome, Prediction prediction) =>
        prediction switch
        {
            Prediction.Works => outcome.IsSuccess,
            Prediction.Fails => !outcome.IsSuccess,
            _ => outcome.Kind == OutcomeKind.NoResponse,
        };

    private static bool IsSettled(List<Outcome> outcomes, bool isControl) =>
        outcomes is [.., var previous, var last] && previous.IsSuccess == last.IsSuccess && (last.IsSuccess || !isControl);
}
