using Microsoft.OpenApi;
using Spof.Proving.Planning;
using Spof.Proving.Programs;
using Spof.Proving.Requests;

namespace Spof.Proving.Running;

/// <summary>Sends the user's writes to one copy of a program, and compares its answers with those of a second and a fresh copy.</summary>
/// <param name="program">The program.</param>
/// <param name="image">The files of its copies.</param>
/// <param name="plan">The plan.</param>
/// <param name="testBed">The running programs. A copy replaces the process of this one.</param>
/// <param name="sender">A sender that has no cookies or responses yet.</param>
/// <param name="cancellationToken">Cancels the test.</param>
internal sealed class InstanceTest(
    PlannedProgram program,
    ProgramImage image,
    ProofPlan plan,
    TestBed testBed,
    RequestSender sender,
    CancellationToken cancellationToken
)
{
    /// <summary>The number of times that differing answers are compared. A copy may still be warming up, or awaiting a message.</summary>
    private const int MaxAttempts = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly InstancePredictions _predictions = new(plan, program);
    private readonly List<RouteComparison> _comparisons = [];
    private readonly List<string> _writes = [];
    private readonly RunningProgram _second = testBed.CreateCopy(program, image);

    /// <summary>Gets the outcomes of the requests on the first copy.</summary>
    public List<TracedRequest> Traces { get; } = [];

    private RunningProgram First => testBed.GetProcess(program);

    /// <summary>Runs both phases.</summary>
    /// <param name="requests">The requests for all programs. Those of the user may depend on each other.</param>
    /// <param name="documents">The OpenAPI documents of the program.</param>
    public async Task<(List<Claim> Claims, InstanceRun Run)> RunAsync(
        IReadOnlyList<PlannedRequest> requests,
        List<OpenApiDocument> documents
    )
    {
        var claims = await StartFreshCopyAsync(ProofPhase.SecondInstance) ?? await StartAsync(_second, ProofPhase.SecondInstance);
        if (claims is null)
        {
            await SendAndCompareAsync(requests, documents);
            claims = Traces.Exists(traced => traced.IsBroken) ? [] : await RestartAsync(requests);
        }

        _second.Dispose();
        var compared = _comparisons
            .Where(comparison => comparison.IsCompared)
            .Select(c => c.Request.RouteName)
            .Distinct()
            .ToList();
        var routes = program.Project.Entries.Where(entry =>
            entry.Kind is EntryKind.Route or EntryKind.GrpcMethod or EntryKind.HubMethod
        );
        var untried = routes.Select(entry => entry.Name).Except([.. compared, .. _writes, .. GetProbeNames(requests)]);
        return (claims, new(program.Name, program.Project.Id, compared.Count, _writes.Distinct().Count(), untried.Count()));
    }

    private async Task<List<Claim>> RestartAsync(IReadOnlyList<PlannedRequest> requests)
    {
        foreach (var comparison in _comparisons)
        {
            await comparison.PrepareRestartAsync(First.EndPoint, _second.EndPoint);
        }

        return await StartFreshCopyAsync(ProofPhase.Restart) ?? await CompareAfterRestartAsync(requests);
    }

    private IEnumerable<string> GetProbeNames(IEnumerable<PlannedRequest> requests) =>
        requests
            .Where(request => request.Program == program && request.Probe != ProbeKind.None)
            .Select(request => request.RouteName);

    private Task<List<Claim>?> StartFreshCopyAsync(ProofPhase phase)
    {
        testBed.ReplaceProcess(testBed.CreateCopy(program, image));
        return StartAsync(First, phase);
    }

    /// <summary>Starts a copy. Returns null, or the claim about its failure. An earlier copy has started.</summary>
    private async Task<List<Claim>?> StartAsync(RunningProgram copy, ProofPhase phase)
    {
        var outcome = await copy.RestartAsync(ProofRunner.StartupLimit, cancellationToken);
        var cause = _predictions.Migration;
        var claim = new Claim(
            program.Name,
            program.Name,
            Claim.StartupSubject,
            phase,
            cause is null ? Prediction.Works : Prediction.Fails
        )
        {
            Cause = cause,
        };
        return outcome.IsSuccess ? null : [ClaimEvaluator.Evaluate(claim, outcome)];
    }

    /// <summary>Sends the user's requests in their order, and then the default requests, whose IDs can come from the written data.</summary>
    private async Task SendAndCompareAsync(IReadOnlyList<PlannedRequest> requests, List<OpenApiDocument> documents)
    {
        var tracer = new RequestTracer(testBed, sender, cancellationToken);
        var explorer = new RequestExplorer(program, tracer);
        List<PlannedRequest> defaults = [.. requests.Where(request => request.IsDefault && IsComparable(request))];
        var written = requests.Where(request => !request.IsDefault).ToList();
        var firstWrite = written.Find(request => request is { IsRead: false, Definition.IsSetup: false });
        await tracer.SignInAsync(requests);
        foreach (var request in written)
        {
            if (ReferenceEquals(request, firstWrite))
            {
                var reads = (await ExploreAsync()).Select(traced => traced.Request).Concat(written.Where(IsComparable));
                await FillCachesAsync(reads.Where(read => read.Before.Count == 0));
            }

            var traced = await tracer.TraceAsync(request, repetitionCount: 1);
            if (request.Program == program)
            {
                Traces.Add(traced);
                _writes.AddRange(traced.Outcome.IsSuccess && !request.IsRead ? [request.RouteName] : []);
                await CompareAsync(IsComparable(request) ? [traced] : []);
            }
        }

        var explored = await ExploreAsync();
        Traces.AddRange(explored);
        await CompareAsync(explored);

        Task<List<TracedRequest>> ExploreAsync() => explorer.TraceAsync(defaults, documents, plan.Settings.Parameters);
    }

    private bool IsComparable(PlannedRequest request) =>
        request.Program == program && request is { IsRead: true, Probe: ProbeKind.None, Definition.IsSetup: false };

    /// <summary>Lets both copies read before the writes, so that a cache that only one of them invalidates shows.</summary>
    private async Task FillCachesAsync(IEnumerable<PlannedRequest> reads)
    {
        foreach (var request in reads.Where(read => !read.IsDefault || !read.Target.Contains('{')))
        {
            var query = (await sender.PrepareQueryAsync(request, cancellationToken))!;
            await query(First.EndPoint);
            await query(_second.EndPoint);
        }
    }

    private async Task CompareAsync(List<TracedRequest> traces)
    {
        var comparisons = new List<RouteComparison>();
        foreach (var (request, _, _) in traces.Where(traced => traced.Outcome.IsSuccess))
        {
            if (await sender.PrepareQueryAsync(request, cancellationToken) is { } query)
            {
                comparisons.Add(new(request, query, FindWrite(request)));
            }
        }

        _comparisons.AddRange(comparisons);
        await RepeatWhileDifferentAsync(comparisons, comparison => comparison.CompareAsync(First.EndPoint, _second.EndPoint));
    }

    private string? FindWrite(PlannedRequest request) =>
        request.Before.FindLast(before => !before.IsRead)?.RouteName
        ?? _writes.FindLast(write => InstancePredictions.AreRelated(write, request.RouteName));

    private async Task<List<Claim>> CompareAfterRestartAsync(IReadOnlyList<PlannedRequest> requests)
    {
        await RepeatWhileDifferentAsync(_comparisons, comparison =>
            comparison.CompareAfterRestartAsync(First.EndPoint, _second.EndPoint)
        );
        List<Claim> claims = [.. _comparisons.SelectMany(comparison => comparison.Evaluate(_predictions))];
        var repeatable = _comparisons.Where(comparison => comparison.IsCompared).Select(comparison => comparison.Request);
        foreach (
            var request in requests.Where(request => request.Program == program && request.Before.Count > 0).Except(repeatable)
        )
        {
            claims.AddRange(await ContinueOnSecondCopyAsync(request));
        }

        return claims;
    }

    /// <summary>
    /// Tests a request that works only once after its <c>@before</c> requests, such as the post of a form. Those go to the first
    /// copy each time. This comes last, because it may write to the second copy.
    /// </summary>
    private async Task<Claim[]> ContinueOnSecondCopyAsync(PlannedRequest request)
    {
        Query afresh = async (copy, hasCookies) =>
            await sender.PrepareQueryAsync(request, cancellationToken) is { } query
                ? await query(copy, hasCookies) with
                {
                    Words = null,
                }
                : new(new(OutcomeKind.NotSent, "not sent", 0), Words: null);
        var comparison = new RouteComparison(request, afresh, FindWrite(request));

        // The cookies of the sign-in are those of the replaced copy, so the request may fail on both.
        await RepeatWhileDifferentAsync([comparison], only => only.CompareAsync(First.EndPoint, _second.EndPoint));
        return [comparison.Evaluate(_predictions).First()];
    }

    private async Task RepeatWhileDifferentAsync(List<RouteComparison> comparisons, Func<RouteComparison, Task<bool>> compare)
    {
        for (var attempt = 0; attempt < MaxAttempts && comparisons.Count > 0; attempt++)
        {
            await Task.Delay(attempt * Pause, cancellationToken);
            var different = new List<RouteComparison>();
            foreach (var comparison in comparisons)
            {
                different.AddRange(await compare(comparison) ? [] : [comparison]);
            }

            comparisons = different;
        }
    }
}
