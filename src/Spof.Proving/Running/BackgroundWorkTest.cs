using System.Diagnostics;
using Spof.Proving.Network;
using Spof.Proving.Planning;
using Spof.Proving.Programs;
using Spof.Shared;

namespace Spof.Proving.Running;

/// <summary>
/// Tests whether the background work of a program outlasts an outage of one dependency. It sends no request, so all traffic on the
/// relays comes from that work.
/// </summary>
internal sealed class BackgroundWorkTest(
    PlannedDependency dependency,
    RunningProgram program,
    RunContext run,
    CancellationToken cancellationToken
)
{
    /// <summary>Traffic within this time belongs to one call, such as the handshake of a client that reconnects on its own.</summary>
    private static readonly TimeSpan CallDuration = TimeSpan.FromSeconds(0.5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>The longest period of work that is tested although the scan has no finding about it.</summary>
    private static readonly TimeSpan MaxPeriodWithoutFinding = TimeSpan.FromSeconds(2);

    private readonly List<Relay> _relays = run.TestBed.GetRelays(dependency, program.Plan);

    /// <summary>Returns the claim about the work; null if it has no finding, and does not call the dependency often enough.</summary>
    public async Task<Claim?> RunAsync(IEnumerable<CodeFinding> findings)
    {
        var calls = FindCalls(findings);
        if (calls.OrderBy(call => call.Finding is null).FirstOrDefault() is not { } work)
        {
            return null;
        }

        var prediction = work.Finding is null ? Prediction.Works : Prediction.Fails;
        var claim = new Claim(dependency.Name, program.Plan.Name, work.Name, ProofPhase.Recovery, prediction)
        {
            At = work.Finding?.Evidence[0].At ?? work.Need.Chain.LastOrDefault()?.At,
            IsOutOfScope = true,
        };
        if (work.Finding is not null)
        {
            // The outage of another dependency may have ended the work.
            await program.RestartAsync(ProofRunner.StartupLimit, cancellationToken);
        }

        var maxPeriod = work.Finding is null ? MaxPeriodWithoutFinding : run.Options.Patience;
        if (await MeasurePeriodAsync(callCount: 3, maxPeriod) is not { } period)
        {
            var reason = $"its work does not call it every {maxPeriod.TotalSeconds:0} s (--patience)";
            return work.Finding is null ? null : claim with { Reason = reason };
        }

        var limit = work.Finding is null ? run.Options.RecoveryLimit : run.Options.Patience + period;
        var outcome = await CauseOutageAsync(period, limit);
        var hasRetries = program.Plan.Project.Dependencies.Any(client =>
            client.Id == work.Need.Dependency && client.Resilience.HasRetry == true
        );
        return outcome.IsSuccess && hasRetries && work.Finding is not null
            ? claim with
            {
                Reason = "the retries of its client may have bridged the outage",
            }
            : ClaimEvaluator.Evaluate(claim, outcome);
    }

    /// <summary>A consumer is left out unless it has a finding, because it is silent until it gets a message.</summary>
    private IEnumerable<BackgroundCall> FindCalls(IEnumerable<CodeFinding> findings)
    {
        var endings = findings
            .Where(finding => finding is { RuleId: RuleIds.WorkerStopsHost or RuleIds.BackgroundWorkEnds, Caveat: null })
            .Where(finding => !finding.Properties.NeedsTimeout)
            .ToList();
        return from entry in program.Plan.Project.Entries
            from need in entry.Needs
            where program.Plan.DependenciesByClient.GetValueOrDefault(need.Dependency) == dependency
            let isBackground = entry.Kind == EntryKind.Background
            let finding = isBackground || entry.Kind == EntryKind.Startup ? endings.Find(ending => IsAbout(ending, need)) : null
            where finding is not null || (isBackground && !dependency.IsBroker)
            select new BackgroundCall(isBackground ? entry.Name : "background work", need, finding);
    }

    private static bool IsAbout(CodeFinding finding, ProgramEntryDependency need) =>
        finding.Evidence.Select(ScanPredictions.GetLine).Intersect(need.Chain.Select(ScanPredictions.GetLine)).Any();

    /// <summary>Refuses connections for two periods of the work. A program whose work has ended is restarted.</summary>
    private async Task<Outcome> CauseOutageAsync(TimeSpan period, TimeSpan limit)
    {
        run.ReportProgress($"{dependency.Name}: background work of {program.Plan.Name}");
        _relays.ForEach(relay => relay.Refuse());
        await Task.Delay((2 * period) + CallDuration, cancellationToken);
        _relays.ForEach(relay => relay.Restore());

        var watch = Stopwatch.StartNew();
        if (await MeasurePeriodAsync(callCount: 2, limit) is not null)
        {
            return new(OutcomeKind.Succeeded, "called it again", watch.Elapsed.TotalSeconds);
        }

        var outcome = program.HasExited
            ? program.CreateExitOutcome(watch.Elapsed.TotalSeconds)
            : new(OutcomeKind.NoResponse, $"did not call it again in {limit.TotalSeconds:0} s", watch.Elapsed.TotalSeconds);
        await program.RestartAsync(ProofRunner.StartupLimit, cancellationToken);
        return outcome;
    }

    /// <summary>Returns the longest wait for one of the next calls; null if one does not come within the limit.</summary>
    private async Task<TimeSpan?> MeasurePeriodAsync(int callCount, TimeSpan limit)
    {
        var longest = TimeSpan.Zero;
        for (var call = 0; call < callCount; call++)
        {
            var watch = Stopwatch.StartNew();
            await Task.Delay(call == 0 ? TimeSpan.Zero : CallDuration, cancellationToken);
            var sentBytes = CountSentBytes();
            while (CountSentBytes() == sentBytes)
            {
                if (watch.Elapsed > limit + CallDuration || program.HasExited)
                {
                    return null;
                }

                await Task.Delay(PollInterval, cancellationToken);
            }

            longest = watch.Elapsed > longest ? watch.Elapsed : longest;
        }

        return longest;
    }

    private long CountSentBytes() => _relays.Sum(relay => relay.SentBytes);

    /// <summary>A call of background work, with the finding that its failure ends the work or the process.</summary>
    private sealed record BackgroundCall(string Name, ProgramEntryDependency Need, CodeFinding? Finding);
}
