using System.Diagnostics;
using Spof.Proving.Planning;
using Spof.Proving.Programs;
using Spof.Proving.Requests;

namespace Spof.Proving.Running;

/// <summary>A request with its behavior while all dependencies are available.</summary>
internal sealed record TracedRequest(PlannedRequest Request, Outcome Outcome, Dictionary<PlannedDependency, CallFrequency> Calls)
{
    /// <summary>True if the user wrote it, and it fails. A setup request does not count, because it may work only once.</summary>
    public bool IsBroken => Request is { IsDefault: false, Definition.IsSetup: false } && !Outcome.IsSuccess;
}

/// <summary>Sends one request at a time, so that the traffic of the relays shows what it calls.</summary>
internal sealed class RequestTracer(TestBed testBed, RequestSender sender, CancellationToken cancellationToken)
{
    private static readonly TimeSpan ResponseLimit = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan FetchLimit = TimeSpan.FromSeconds(15);

    /// <summary>The time after the start in which requests are retried, because a migration may still be running.</summary>
    private static readonly TimeSpan WarmUpTime = TimeSpan.FromSeconds(10);

    /// <summary>The time that a line of a program's output may take to arrive.</summary>
    private static readonly TimeSpan OutputDelay = TimeSpan.FromMilliseconds(30);

    /// <summary>The headers of a browser that opens a page. Many programs redirect only such a request to their sign-in.</summary>
    private static readonly ImmutableArray<(string, string)> NavigationHeaders =
    [
        ("Accept", "text/html"),
        ("Sec-Fetch-Dest", "document"),
        ("Sec-Fetch-Mode", "navigate"),
    ];

    private readonly Stopwatch _sinceStart = Stopwatch.StartNew();
    private readonly HashSet<PlannedProgram> _signedIn = [];

    /// <summary>Gets the last exception of a program during its sign-in, without secrets; null if there was none.</summary>
    public string? SignInException { get; private set; }

    /// <summary>Sends default requests until each program with a sign-in cookie has redirected one to the test issuer.</summary>
    public async Task SignInAsync(IEnumerable<PlannedRequest> requests)
    {
        foreach (var request in requests.Where(request => request.IsDefault && !request.Target.Contains('{')))
        {
            await TrySignInAsync(request);
        }
    }

    /// <summary>Sends a request until its program has warmed up, and follows a redirect to the test issuer.</summary>
    public async Task<(Outcome Outcome, string Body, HashSet<PlannedDependency> Called)> FetchAsync(PlannedRequest request)
    {
        SavedResponse? response = null;
        var (outcome, called) = await testBed.TraceAsync(() => AddExceptionAsync(request, SendOnceAsync));
        return await WaitIfWarmingUpAsync(outcome) ? await FetchAsync(request) : (outcome, response?.Body ?? "", called);

        async Task<Outcome> SendOnceAsync()
        {
            (var fetched, response) = await sender.FetchAsync(request, Authorize, FetchLimit, cancellationToken);
            return fetched;
        }

        string? Authorize(string location)
        {
            var callback = _signedIn.Contains(request.Program) ? null : testBed.Issuer?.Authorize(location);
            _signedIn.UnionWith(callback is null ? [] : [request.Program]);
            return callback;
        }
    }

    /// <summary>Sends a request several times, or once if it is a setup request. It must succeed each time.</summary>
    public async Task<TracedRequest> TraceAsync(PlannedRequest request, int repetitionCount = 3)
    {
        var first = await SendAsync(request, ResponseLimit);
        while (await WaitIfWarmingUpAsync(first.Outcome) || (IsChallenge(first.Outcome) && await TrySignInAsync(request)))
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

    /// <summary>Sends a request once, and returns the dependencies that received data meanwhile.</summary>
    public async Task<(Outcome Outcome, HashSet<PlannedDependency> Called)> SendAsync(PlannedRequest request, TimeSpan limit)
    {
        var send = await sender.PrepareAsync(request, cancellationToken);
        return await testBed.TraceAsync(() => AddExceptionAsync(request, () => send(limit)));
    }

    private static bool IsChallenge(Outcome outcome) => outcome is { IsSuccess: false, Status: 302 or 401 };

    /// <summary>Sends a request as a browser does, unless its program needs no sign-in. Returns true if that has led to the sign-in.</summary>
    private async Task<bool> TrySignInAsync(PlannedRequest request)
    {
        if (_signedIn.Contains(request.Program) || !request.Program.Connections.Exists(c => c.Dependency.IsIssuer))
        {
            return false;
        }

        var headers = NavigationHeaders.AddRange(request.Definition.Headers);
        await FetchAsync(request with { Definition = request.Definition with { Headers = headers } });
        if (!_signedIn.Contains(request.Program))
        {
            return false;
        }

        // A program usually answers a failed sign-in with a redirect, as it does a successful one.
        SignInException = await TakeExceptionAsync(request.Program) ?? SignInException;
        return true;
    }

    /// <summary>Waits and returns true if a request should be repeated, because its program may still be starting.</summary>
    private async Task<bool> WaitIfWarmingUpAsync(Outcome outcome)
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

    /// <summary>Sends a request, and adds to a server error the last exception of that request.</summary>
    private async Task<Outcome> AddExceptionAsync(PlannedRequest request, Func<Task<Outcome>> send)
    {
        testBed.GetProcess(request.Program).TakeRequestException([]);
        var outcome = await send();
        return outcome is { IsSuccess: false, Status: >= 500 }
            ? outcome with
            {
                Exception = await TakeExceptionAsync(request.Program),
            }
            : outcome;
    }

    private async Task<string?> TakeExceptionAsync(PlannedProgram program)
    {
        await Task.Delay(OutputDelay, cancellationToken);
        return testBed.GetProcess(program).TakeRequestException(sender.Secrets);
    }
}
