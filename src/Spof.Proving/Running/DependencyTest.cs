using System.Collections.Concurrent;
using System.Diagnostics;
using Spof.Proving.Network;
using Spof.Proving.Planning;
using Spof.Proving.Programs;
using Spof.Proving.Requests;

namespace Spof.Proving.Running;

/// <summary>The parts of a run that the tests of all dependencies share.</summary>
/// <param name="Options">The options.</param>
/// <param name="TestBed">The running programs.</param>
/// <param name="Sender">The sender of requests.</param>
/// <param name="Tracer">The sender of single, traced requests.</param>
/// <param name="Requests">The requests that succeed. A request that stops working for good is removed.</param>
/// <param name="ReportProgress">Shows a step to the user.</param>
internal sealed record RunContext(
    ProofOptions Options,
    TestBed TestBed,
    RequestSender Sender,
    RequestTracer Tracer,
    List<TracedRequest> Requests,
    Action<string> ReportProgress
);

/// <summary>Makes one dependency unavailable in each way, sends the requests, and restores it.</summary>
internal sealed class DependencyTest(
    PlannedDependency dependency,
    ScanPredictions predictions,
    RunContext run,
    CancellationToken cancellationToken
)
{
    /// <summary>The longest wait for a route that should work. The scan reports a route that waits longer as hanging.</summary>
    private const double MaxWaitSeconds = 60;

    /// <summary>The number of requests that can all start at the beginning of one short outage.</summary>
    private const int MaxRequestsInShortOutage = 32;

    private static readonly TimeSpan ShortOutage = TimeSpan.FromSeconds(ProofResult.ShortOutageSeconds);

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>The shortest time for which running programs are left in an outage, so that their own work meets it too.</summary>
    private static readonly TimeSpan MinOutage = TimeSpan.FromSeconds(2);

    /// <summary>The time between the starts of two requests. A burst would starve the thread pool of a program.</summary>
    private static readonly TimeSpan RequestSpacing = TimeSpan.FromMilliseconds(40);

    private readonly List<Relay> _relays = run.TestBed.GetRelays(dependency);
    private readonly List<RunningProgram> _programs =
    [
        .. run.TestBed.Programs.Where(p => !p.HasExited && p.Plan != dependency.Program),
    ];
    private readonly List<Claim> _claims = [];

    /// <summary>The worst recovery of each program that calls the dependency or exited.</summary>
    private readonly Dictionary<RunningProgram, Outcome> _recoveries = [];

    /// <summary>The programs that unexpectedly start during the outage. Outside Development, they may fail for any reason.</summary>
    private readonly ConcurrentBag<RunningProgram> _startingOnlyInDevelopment = [];

    /// <summary>Completes when the next short outage can begin. A client that limits its retries must not take two for one.</summary>
    private Task _afterShortOutage = Task.CompletedTask;

    private List<TracedRequest> Requests => run.Requests.FindAll(traced => traced.Request.Program != dependency.Program);

    /// <summary>Runs all phases.</summary>
    /// <param name="isLastUse">True if no later test needs the running programs.</param>
    public async Task<List<Claim>> RunAsync(bool isLastUse)
    {
        await TestShortOutagesAsync();

        // Silence comes before the long refusal, because it should meet connections that are intact.
        List<ProofPhase> phases = [ProofPhase.Silent, ProofPhase.Refused, ProofPhase.RefusedAtStartup];
        phases.AddRange(run.Options.TestsSilentStartup ? [ProofPhase.SilentAtStartup] : []);
        foreach (var phase in phases)
        {
            var consumers = _programs.FindAll(IsConnectedConsumer);
            await TestOutageAsync(phase);
            if (!isLastUse || phase != phases[^1])
            {
                await RecoverAsync(consumers, recordsResults: !IsStartup(phase));
            }
        }

        foreach (var (program, outcome) in _recoveries)
        {
            var (prediction, at) = predictions.PredictRecovery(program.Plan);
            var claim = new Claim(dependency.Name, program.Plan.Name, Claim.ProcessSubject, ProofPhase.Recovery, prediction)
            {
                At = at,
            };
            _claims.Add(ClaimEvaluator.Evaluate(claim, outcome));
        }

        return _claims;
    }

    private static bool IsSilent(ProofPhase phase) => phase is ProofPhase.Silent or ProofPhase.SilentAtStartup;

    private static bool IsStartup(ProofPhase phase) => phase is ProofPhase.RefusedAtStartup or ProofPhase.SilentAtStartup;

    /// <summary>Tests the routes that call the dependency. An outcome that contradicts the scan must occur twice.</summary>
    private async Task TestShortOutagesAsync()
    {
        var requests = Requests.FindAll(traced =>
            traced.Request.Probe == ProbeKind.None && traced.Calls.GetValueOrDefault(dependency) == CallFrequency.Always
        );
        var first = await SendInShortOutagesAsync(requests);
        var second = await SendInShortOutagesAsync(
            requests.FindAll(traced => Evaluate(traced, first[traced]).Verdict == ClaimVerdict.Refuted)
        );
        _claims.AddRange(requests.Select(traced => Evaluate(traced, second.GetValueOrDefault(traced) ?? first[traced])));

        Claim Evaluate(TracedRequest traced, Outcome last)
        {
            var route = predictions.PredictShortOutage(traced.Request.Program, traced.Request.Entry);
            var claim = CreateClaim(traced, ProofPhase.ShortOutage, route);
            return ClaimEvaluator.EvaluateRequest(claim, route.IsDependent, [first[traced], last], isMachineBusy: false);
        }
    }

    private async Task<Dictionary<TracedRequest, Outcome>> SendInShortOutagesAsync(List<TracedRequest> requests)
    {
        var outcomes = new Dictionary<TracedRequest, Outcome>();
        foreach (var batch in requests.Chunk(run.Options.IsSequential ? 1 : MaxRequestsInShortOutage))
        {
            await _afterShortOutage;
            run.ReportProgress($"{dependency.Name}: {ProofPhase.ShortOutage.Describe()}");
            var consumers = _programs.FindAll(IsConnectedConsumer);
            var prepared = new List<Func<TimeSpan, Task<Outcome>>>();
            foreach (var traced in batch)
            {
                prepared.Add(await run.Sender.PrepareAsync(traced.Request, cancellationToken));
            }

            _relays.ForEach(relay => relay.Refuse());
            var responses = Task.WhenAll(
                batch.Select(
                    async (traced, index) =>
                    {
                        await Task.Delay(index * RequestSpacing / 2, cancellationToken);
                        return await prepared[index](ShortOutage + GetTimeLimit(traced, ProofPhase.ShortOutage));
                    }
                )
            );
            await Task.Delay(ShortOutage, cancellationToken);
            _relays.ForEach(relay => relay.Restore());
            foreach (var (traced, outcome) in batch.Zip(await responses))
            {
                outcomes[traced] = outcome;
            }

            _afterShortOutage = Task.Delay(ShortOutage + Pause, cancellationToken);
            await RecoverAsync(consumers, recordsResults: true);
        }

        return outcomes;
    }

    private async Task TestOutageAsync(ProofPhase phase)
    {
        run.ReportProgress($"{dependency.Name}: {phase.Describe()}");
        var restarted = _programs.FindAll(program => IsStartup(phase) && program.Plan.Calls(dependency));
        var requests = Requests.FindAll(traced => !IsStartup(phase) || CanTestAtStartup(traced.Request));
        var repetitions = new Dictionary<TracedRequest, RepeatedRequest>();
        foreach (var traced in requests)
        {
            repetitions[traced] = await RepeatedRequest.PrepareAsync(traced.Request, run, cancellationToken);
        }

        _relays.ForEach(IsSilent(phase) ? relay => relay.Silence() : relay => relay.Refuse());
        var startups = await Task.WhenAll(restarted.Select(RestartDuringOutageAsync));
        var notStarted = restarted
            .Where((program, index) => !startups[index].IsSuccess || program.HasExited)
            .Select(program => program.Plan)
            .ToList();
        requests.RemoveAll(traced => notStarted.Any(program => IsServedBy(traced, program)));
        var isObserved = !IsStartup(phase) || notStarted.Count < restarted.Count;
        var minOutage = Task.Delay(isObserved ? MinOutage : TimeSpan.Zero, cancellationToken);
        var outcomes = await SendAllAsync(requests, repetitions, phase);
        await minOutage;
        _relays.ForEach(relay => relay.Restore());

        var exited = _programs.FindAll(program => program.HasExited);
        var isMachineBusy = requests.Exists(traced =>
            IsControl(traced)
            && !exited.Exists(program => IsServedBy(traced, program.Plan))
            && outcomes[traced].DistinctBy(o => o.IsSuccess).Count() > 1
        );
        _claims.AddRange(requests.Select(traced => EvaluateRequest(traced, phase, outcomes[traced], isMachineBusy)));
        _claims.AddRange(restarted.Select((program, index) => EvaluateStartup(program, phase, startups[index])).ToList());
    }

    /// <summary>The claim is about production, so code that runs only in Development, or only outside it, does not refute it.</summary>
    private async Task<Outcome> RestartDuringOutageAsync(RunningProgram program)
    {
        var startup = await program.RestartAsync(run.Options.RecoveryLimit, cancellationToken);
        var shouldFail = predictions.PredictStartup(program.Plan).Prediction == Prediction.Fails;
        if (startup.IsSuccess != shouldFail || !program.Plan.Configuration.IsDevelopment)
        {
            return startup;
        }

        var second = await program.RestartOutsideDevelopmentAsync(run.Options.RecoveryLimit, cancellationToken);
        program.Dispose();
        if (!startup.IsSuccess)
        {
            return second.IsSuccess ? second with { Description = "started, but only outside Development" } : startup;
        }

        if (!second.IsSuccess)
        {
            _startingOnlyInDevelopment.Add(program);
        }

        return await program.RestartAsync(run.Options.RecoveryLimit, cancellationToken);
    }

    private async Task<IReadOnlyDictionary<TracedRequest, List<Outcome>>> SendAllAsync(
        List<TracedRequest> requests,
        Dictionary<TracedRequest, RepeatedRequest> repetitions,
        ProofPhase phase
    )
    {
        var outcomes = new ConcurrentDictionary<TracedRequest, List<Outcome>>();
        var parallelism = new ParallelOptions
        {
            MaxDegreeOfParallelism = run.Options.IsSequential ? 1 : 64,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(requests.Index(), parallelism, async (item, _) =>
        {
            var traced = item.Item;
            var prediction = Predict(traced, IsSilent(phase)).Prediction;
            await Task.Delay(run.Options.IsSequential ? TimeSpan.Zero : item.Index * RequestSpacing, cancellationToken);
            outcomes[traced] = await repetitions[traced]
                .SendAsync(GetTimeLimit(traced, phase), prediction, IsControl(traced), cancellationToken);
        });
        return outcomes;
    }

    /// <summary>
    /// Returns the patience, plus the time for which the scan predicts that a working route waits, or that refused calls are retried.
    /// </summary>
    private TimeSpan GetTimeLimit(TracedRequest traced, ProofPhase phase)
    {
        var route = Predict(traced, IsSilent(phase));
        var wait = route.Prediction switch
        {
            Prediction.Fails when !IsSilent(phase) && predictions.MayRetry(traced.Request.Program, traced.Request.Entry) =>
                MaxWaitSeconds,
            Prediction.Fails => 0,
            _ => Math.Min(route.WaitSeconds ?? MaxWaitSeconds, MaxWaitSeconds),
        };
        return run.Options.Patience + TimeSpan.FromSeconds(Math.Ceiling(wait));
    }

    private RoutePrediction Predict(TracedRequest traced, bool isSilent) =>
        predictions.PredictRoute(traced.Request.Program, traced.Request.Entry, isSilent);

    /// <summary>Determines whether neither the scan nor the trace connects a request with the dependency.</summary>
    private bool IsControl(TracedRequest traced) =>
        !traced.Calls.ContainsKey(dependency) && !Predict(traced, isSilent: false).IsDependent;

    private static bool IsServedBy(TracedRequest traced, PlannedProgram program) =>
        traced.Request.Program == program || traced.Calls.Keys.Any(called => called.Program == program);

    /// <summary>A restart may lose what the <c>@before</c> requests have prepared.</summary>
    private bool CanTestAtStartup(PlannedRequest request) => request.Program.Calls(dependency) && request.Before.Count == 0;

    private bool IsConnectedConsumer(RunningProgram program) =>
        dependency.IsBroker
        && run.TestBed.GetRelays(dependency, program.Plan).Exists(relay => relay.HasClients)
        && program.Plan.Project.Entries.Any(entry => entry.Kind.IsBackground())
        && program.Plan.Project.Messages.Any(message => !message.IsSent);

    private Claim EvaluateRequest(TracedRequest traced, ProofPhase phase, List<Outcome> outcomes, bool isMachineBusy)
    {
        var (request, route) = (traced.Request, Predict(traced, IsSilent(phase)));

        // The scan does not tell which routes of a program fail if its startup requires the dependency.
        var dependsOnStartup = IsStartup(phase) && predictions.PredictStartup(request.Program).Prediction != Prediction.Works;
        var prediction = dependsOnStartup && route.Prediction == Prediction.Works ? Prediction.Unknown : route.Prediction;
        var claim = CreateClaim(traced, phase, route with { Prediction = prediction });
        return ClaimEvaluator.EvaluateRequest(claim, route.IsDependent, outcomes, isMachineBusy);
    }

    private Claim CreateClaim(TracedRequest traced, ProofPhase phase, RoutePrediction route) =>
        new(dependency.Name, traced.Request.Program.Name, traced.Request.RouteName, phase, route.Prediction)
        {
            Calls = traced.Calls.GetValueOrDefault(dependency),
            Probe = traced.Request.Probe,
            At = route.At,
            RequestAt = traced.Request.Definition.At,
        };

    /// <summary>
    /// A new instance works if it starts, and serves the requests that a running instance served during the outage.
    /// </summary>
    private Claim EvaluateStartup(RunningProgram program, ProofPhase phase, Outcome startup)
    {
        var runningPhase = IsSilent(phase) ? ProofPhase.Silent : ProofPhase.Refused;
        var claims = _claims.FindAll(claim => claim.Program == program.Plan.Name);

        // A health check that calls the dependency can still have answered from its last result.
        var worked = claims
            .Where(c => c.Phase == runningPhase && c.Outcome!.IsSuccess)
            .Where(c => c.Probe == ProbeKind.None || c.Prediction == Prediction.Works)
            .Select(c => (c.Subject, c.RequestAt))
            .ToList();
        var broken = claims.Find(c => c.Phase == phase && !c.Outcome!.IsSuccess && worked.Contains((c.Subject, c.RequestAt)));
        if (startup.IsSuccess && program is { HasCrashed: true, IsStopped: false })
        {
            startup = program.CreateExitOutcome(startup.Seconds);
        }
        else if (broken is { Verdict: not ClaimVerdict.NotTested })
        {
            var problem = broken.Outcome!.Kind == OutcomeKind.NoResponse ? "does not respond" : "fails";
            startup = startup with { Kind = broken.Outcome.Kind, Description = $"started, but {broken.Subject} {problem}" };
        }

        var (prediction, at) = predictions.PredictStartup(program.Plan);
        var claim = new Claim(dependency.Name, program.Plan.Name, Claim.StartupSubject, phase, prediction) { At = at };
        return startup.IsSuccess && _startingOnlyInDevelopment.Contains(program)
            ? claim with
            {
                Reason = "it starts in Development, but not under another environment name",
            }
            : ClaimEvaluator.Evaluate(claim, startup);
    }

    /// <summary>
    /// Waits until all programs work as before, and restarts those that do not, so that the next outage starts clean.
    /// </summary>
    private async Task RecoverAsync(List<RunningProgram> consumers, bool recordsResults)
    {
        var watch = Stopwatch.StartNew();

        // A program that is called by others recovers first, so that its callers are not blamed.
        foreach (var program in _programs.OrderBy(CountCalledPrograms))
        {
            var outcome = await WaitForRecoveryAsync(program, consumers.Contains(program), watch);
            var isAffected = program.Plan.Calls(dependency) || !outcome.IsSuccess;
            var earlier = _recoveries.GetValueOrDefault(program);
            var isWorse = earlier is null || (earlier.IsSuccess && (!outcome.IsSuccess || outcome.Seconds > earlier.Seconds));
            if (recordsResults && isAffected && isWorse)
            {
                _recoveries[program] = outcome;
            }

            if (!outcome.IsSuccess)
            {
                run.ReportProgress($"Restarting {program.Plan.Name}");
                await program.RestartAsync(ProofRunner.StartupLimit, cancellationToken);
                await RemoveBrokenRequestsAsync(program);
                watch.Restart();
            }
        }
    }

    private int CountCalledPrograms(RunningProgram program) =>
        Requests
            .Where(traced => traced.Request.Program == program.Plan)
            .SelectMany(traced => traced.Calls.Keys)
            .Where(called => called.Program is not null)
            .Distinct()
            .Count();

    private async Task<Outcome> WaitForRecoveryAsync(RunningProgram program, bool isConsumer, Stopwatch watch)
    {
        var pending = new Queue<TracedRequest>(Requests.Where(traced => traced.Request.Program == program.Plan));
        while (!program.HasExited)
        {
            while (pending.TryPeek(out var traced) && await WorksAgainAsync(traced))
            {
                pending.Dequeue();
            }

            var isConnected = !isConsumer || IsConnectedConsumer(program);
            if (pending.Count == 0 && isConnected)
            {
                return new(OutcomeKind.Succeeded, "recovered", watch.Elapsed.TotalSeconds);
            }

            if (watch.Elapsed > run.Options.RecoveryLimit)
            {
                var problem = isConnected ? $"{pending.Peek().Request.RouteName} did not recover" : "did not reconnect";
                return new(
                    OutcomeKind.NoResponse,
                    $"{problem} in {run.Options.RecoveryLimit.TotalSeconds:0} s",
                    watch.Elapsed.TotalSeconds
                );
            }

            await Task.Delay(Pause / 2, cancellationToken);
        }

        return program.CreateExitOutcome(watch.Elapsed.TotalSeconds);
    }

    /// <summary>
    /// A request that still answers from its fallback, for example behind an open circuit breaker, has not recovered.
    /// </summary>
    private async Task<bool> WorksAgainAsync(TracedRequest traced)
    {
        var (outcome, called) = await run.Tracer.SendAsync(traced.Request, run.Options.Patience);
        var usesFallback = traced.Calls.GetValueOrDefault(dependency) == CallFrequency.Always && !called.Contains(dependency);
        return outcome.IsRateLimited || (outcome.IsSuccess && !usesFallback);
    }

    /// <summary>
    /// Removes the requests that fail even after a restart. Their failures in later outages would prove nothing.
    /// </summary>
    private async Task RemoveBrokenRequestsAsync(RunningProgram program)
    {
        foreach (var traced in run.Requests.FindAll(traced => traced.Request.Program == program.Plan))
        {
            if ((await run.Tracer.TraceAsync(traced.Request)).Outcome is { IsSuccess: false, IsRateLimited: false })
            {
                run.Requests.Remove(traced);
            }
        }
    }
}
