using System.Diagnostics;
using Spof.Proving.Planning;
using Spof.Proving.Programs;
using Spof.Proving.Requests;

namespace Spof.Proving.Running;

/// <summary>A request with its behavior while all dependencies are available.</summary>
internal sealed record TracedRequest(PlannedRequest Request, Outcome Outcome, Dictionary<PlannedDependency, CallFrequency> Calls);

/// <summary>Sends one request at a time, so that the traffic of the relays shows what it calls.</summary>
internal sealed class RequestTracer(TestBed testBed, RequestSender sender, CancellationToken cancellationToken)
{
    private static readonly TimeSpan ResponseLimit = TimeSpan.FromSeconds(30);

    /// <summary>The time after the start in which requests are retried, because a migration may still be running.</summary>
    private static readonly TimeSpan WarmUpTime = TimeSpan.FromSeconds(10);

    /// <summary>The time that a line of a program's output may take to arrive.</summary>
    private static readonly TimeSpan OutputDelay = TimeSpan.FromMilliseconds(30);

    private readonly Stopwatch _sinceStart = Stopwatch.StartNew();

    /// <summary>Sends a request several times, or once if it is a setup request. It must succeed each time.</summary>
    public async Task<TracedRequest> TraceAsync(PlannedRequest request, int repetitionCount = 3)
    {
        var first = await SendAsync(request, ResponseLimit);
        while (await WaitIfWarmingUpAsync(first.Outcome))
        {
            first = await SendAsync(request, ResponseLimit);
        }

        List<(Outcome Outcome, HashSet<PlannedDependency> Called)> repetitions = [first];
        while (repetitions.Count < repetitionCount && repetitions[^1].Outcome.IsSuccess && !request.Definition.IsSetup)
        {
            repetitions.Add(await SendAsync(request, ResponseLimit));
        }

        // Heartbeats and polling also cause traffic, but rarely during every repetition.
        var calls = repetitions
            .SelectMany(repetition => repetition.Called)
            .CountBy(dependency => dependency)
            .ToDictionary(
                item => item.Key,
                item => item.Value == repetitions.Count ? CallFrequency.Always : CallFrequency.Sometimes
            );
        // The error of a default request counts only if the request reaches a dependency each time.
        var outcome = repetitions[^1].Outcome;
        var isMereError =
            request is { IsDefault: true, Definition.ExpectedStatus: not null } && !calls.ContainsValue(CallFrequency.Always);
        return new(request, isMereError ? outcome with { Kind = OutcomeKind.Failed } : outcome, calls);
    }

    /// <summary>Waits and returns true if a request should be repeated, because its program may still be starting.</summary>
    public async Task<bool> WaitIfWarmingUpAsync(Outcome outcome)
    {
        if (
            outcome is not { Kind: OutcomeKind.Failed or OutcomeKind.NotSent, Status: null or >= 500 }
            || _sinceStart.Elapsed >= WarmUpTime
        )
        {
            return false;
        }

        await Task.Delay(TimeSpan.FromSeconds(1), cancellationToken);
        return true;
    }

    /// <summary>Sends a request once, and returns the dependencies that received data meanwhile.</summary>
    public async Task<(Outcome Outcome, HashSet<PlannedDependency> Called)> SendAsync(PlannedRequest request, TimeSpan limit)
    {
        var send = await sender.PrepareAsync(request, cancellationToken);
        return await testBed.TraceAsync(() => AddExceptionAsync(request, () => send(limit)));
    }

    /// <summary>Sends a request, and adds to a server error the last exception of that request.</summary>
    public async Task<Outcome> AddExceptionAsync(PlannedRequest request, Func<Task<Outcome>> send)
    {
        var process = testBed.GetProcess(request.Program);
        process.TakeRequestException([]);
        var outcome = await send();
        if (outcome is not { IsSuccess: false, Status: >= 500 })
        {
            return outcome;
        }

        await Task.Delay(OutputDelay, cancellationToken);
        return outcome with { Exception = process.TakeRequestException(sender.Secrets) };
    }
}
