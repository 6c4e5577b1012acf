using Spof.Proving.Planning;
using Spof.Proving.Programs;

namespace Spof.Proving.Running;

/// <summary>Starts the programs of a test bed while all dependencies are available, and records those that fail.</summary>
internal sealed class ProgramStarter(
    ProofPlan plan,
    TestBed testBed,
    Action<string> reportProgress,
    CancellationToken cancellationToken
)
{
    /// <summary>Gets a sentence for each program that has crashed or does not listen, by its name.</summary>
    public Dictionary<string, string> Failures { get; } = [];

    /// <summary>Runs each job to its end, because it may create the database of the other programs.</summary>
    public async Task RunJobsAsync()
    {
        foreach (var job in testBed.Programs.Where(program => program.Plan.IsJob && !CallsProgram(program.Plan)))
        {
            reportProgress($"Running {job.Plan.Name}");
            await job.RestartAsync(ProofRunner.StartupLimit, cancellationToken);
            await job.WaitForExitAsync(ProofRunner.StartupLimit, cancellationToken);
        }

        RecordCrashes();
    }

    /// <summary>
    /// Starts the programs that do not run yet, all together. One that exits is started once more, because it may need another one.
    /// </summary>
    /// <param name="images">The programs of which two copies start instead.</param>
    /// <returns>The claims about the start of those copies.</returns>
    public async Task<List<Claim>> StartAsync(Dictionary<PlannedProgram, ProgramImage> images)
    {
        var single = testBed
            .Programs.Where(program => !images.ContainsKey(program.Plan) && (program.IsStopped || program.HasCrashed))
            .ToList();
        var pairs = images.ToDictionary(
            item => item.Key,
            item => new SimultaneousStart(item.Key, item.Value, testBed, cancellationToken)
        );
        if (single.Count + pairs.Count == 0)
        {
            return [];
        }

        reportProgress($"Starting {Phrases.FormatCount(single.Count + pairs.Count, "program", "programs")}");
        var starts = Task.WhenAll(single.Select(program => program.RestartAsync(ProofRunner.StartupLimit, cancellationToken)));
        await Task.WhenAll([starts, .. pairs.Values.Select(pair => pair.RunAsync())]);
        foreach (var (program, first) in single.Zip(await starts))
        {
            var outcome =
                program.HasExited && CallsProgram(program.Plan)
                    ? await program.RestartAsync(ProofRunner.StartupLimit, cancellationToken)
                    : first;
            if (outcome.Kind == OutcomeKind.NoResponse)
            {
                Failures[program.Plan.Name] = $"{program.Plan.Name} {outcome.Description}.";
            }
        }

        foreach (var (_, pair) in pairs.Where(item => !item.Value.HasSucceeded && CallsProgram(item.Key)))
        {
            await pair.RunAsync();
        }

        return [.. pairs.Select(item => item.Value.Finish(new InstancePredictions(plan, item.Key).Migration))];
    }

    /// <summary>Records the programs that have crashed since their start.</summary>
    public void RecordCrashes()
    {
        foreach (var program in testBed.Programs.Where(program => program is { IsStopped: false, HasCrashed: true }))
        {
            Failures[program.Plan.Name] =
                $"{program.Plan.Name} {program.DescribeExit()}, before any outage. To see its output, run it with 'dotnet run'.{DescribeMissingKeys(program.Plan)}";
        }
    }

    private static string DescribeMissingKeys(PlannedProgram program)
    {
        var keys = program.MissingKeys.Select(key =>
            UnsetKeyFinder.SuggestValue(key) is { } value ? $"{key} (use \"{value}\")" : key
        );
        return program.MissingKeys.Count == 0
            ? ""
            : $" It may need these keys under 'settings' in {ProofSettings.FileName}: {Phrases.FormatList(keys, 20)}";
    }

    private static bool CallsProgram(PlannedProgram program) => program.Connections.Exists(c => c.Dependency.Program is not null);
}
