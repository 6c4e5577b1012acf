using System.Diagnostics;
using Spof.Proving.Planning;
using Spof.Proving.Programs;

namespace Spof.Proving.Running;

/// <summary>Starts two copies of a program at once, before any other process of it has prepared its database.</summary>
internal sealed class SimultaneousStart(
    PlannedProgram program,
    ProgramImage image,
    TestBed testBed,
    CancellationToken cancellationToken
)
{
    /// <summary>How long the first connection of one copy waits for that of the other. It is shorter than common timeouts.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(2);

    /// <summary>The time after its start in which a copy may still fail in the work that it began.</summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(1);

    private readonly RunningProgram[] _copies = [testBed.CreateCopy(program, image), testBed.CreateCopy(program, image)];
    private Outcome[] _outcomes = [];

    /// <summary>Gets a value indicating whether both copies have started.</summary>
    public bool HasSucceeded => Array.TrueForAll(_outcomes, outcome => outcome.IsSuccess);

    /// <summary>Starts both copies, or starts them again. The first one serves the other programs.</summary>
    /// <remarks>The claim is about production, so it leaves out a migration that runs only in Development, if the copies can start then.</remarks>
    public async Task RunAsync()
    {
        testBed.ReplaceProcess(_copies[0]);
        _outcomes = [];
        if (program.Configuration.IsDevelopment)
        {
            await StartAsync(copy => copy.RestartOutsideDevelopmentAsync(ProofRunner.StartupLimit, cancellationToken));
        }

        if (!_outcomes.Any(outcome => outcome.IsSuccess))
        {
            await StartAsync(copy => copy.RestartAsync(ProofRunner.StartupLimit, cancellationToken));
        }
    }

    /// <summary>Stops the second copy, and returns the claim that a copy starts beside another one.</summary>
    /// <param name="migration">The work at startup for which the scan predicts a race; null for none.</param>
    public Claim Finish(LocalState? migration)
    {
        _copies[1].Dispose();
        var claim = new Claim(program.Name, program.Name, Claim.StartupSubject, ProofPhase.SecondInstance, Prediction.Works);
        return Array.FindAll(_outcomes, outcome => !outcome.IsSuccess) switch
        {
            [] => ClaimEvaluator.Evaluate(
                claim with
                {
                    Prediction = migration is null ? Prediction.Works : Prediction.Unknown,
                    Cause = migration,
                },
                _outcomes[0]
            ),
            [var failure, ..] when failure.Description.Contains("address already in use", StringComparison.OrdinalIgnoreCase) =>
                claim with
                {
                    Reason = "its code sets a port, which two copies on one machine cannot share",
                },
            [var failure] => ClaimEvaluator.Evaluate(
                claim with
                {
                    Prediction = migration is null ? Prediction.Works : Prediction.Fails,
                    Cause = migration,
                    At = migration?.At,
                },
                failure
            ),
            var failures => claim with { Reason = $"a copy of its build output {failures[0].Description}" },
        };
    }

    private async Task StartAsync(Converter<RunningProgram, Task<Outcome>> start)
    {
        // The relays hold back the first connections until both copies have made one, so that they meet at their servers.
        var relays = testBed.GetRelaysOf(program);
        relays.ForEach(relay => relay.Silence());
        var starts = Array.ConvertAll(_copies, start);
        var sinceFirst = new Stopwatch();
        while (sinceFirst.Elapsed < MaxWait && !starts.Any(task => task.IsCompleted) && !_copies.All(HasConnected))
        {
            if (_copies.Any(HasConnected))
            {
                sinceFirst.Start();
            }

            await Task.Delay(20, cancellationToken);
        }

        relays.ForEach(relay => relay.Restore());
        var outcomes = await Task.WhenAll(starts);
        await Task.Delay(SettlingTime, cancellationToken);
        _outcomes =
        [
            .. _copies.Zip(outcomes, (copy, outcome) =>
                outcome.IsSuccess && copy.HasExited ? copy.CreateExitOutcome(outcome.Seconds) : outcome
            ),
        ];

        bool HasConnected(RunningProgram copy) => relays.Exists(relay => copy.Destinations.Contains(relay.EndPoint));
    }
}
