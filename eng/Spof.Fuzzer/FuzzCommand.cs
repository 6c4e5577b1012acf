using System.CommandLine;

namespace Spof.Fuzzer;

/// <summary>The long run. It prints one line for each reader, saves the first input of each fault, and exits with code 1 if there is a fault.</summary>
internal static class FuzzCommand
{
    private static readonly Option<int> Seed = new("--seed") { Description = "Selects the inputs.", Required = true };
    private static readonly Option<int> Count = new("--count")
    {
        Description = "Inputs for each reader.",
        DefaultValueFactory = _ => 20_000,
    };
    private static readonly Option<int> First = new("--first") { Description = "Number of the first input." };
    private static readonly Option<string[]> Readers = new Option<string[]>("--reader")
    {
        Description = "Run only these readers.",
        AllowMultipleArgumentsPerToken = true,
    }.AcceptOnlyFromAmong([.. FuzzedReader.All.Select(reader => reader.Name)]);
    private static readonly Option<string?> Corpus = new("--corpus")
    {
        Description = "A folder whose subfolders are more seeds.",
    };
    private static readonly Option<string> Failures = new("--failures")
    {
        Description = "The folder for failing inputs.",
        DefaultValueFactory = _ => Path.Join(Path.GetTempPath(), "spof-fuzz-failures"),
    };

    private static Task<int> Main(string[] args)
    {
        var command = new RootCommand("Runs spof on mutated inputs and reports internal errors.")
        {
            Seed,
            Count,
            First,
            Readers,
            Corpus,
            Failures,
        };
        command.SetAction((parsed, _) => RunAsync(parsed));
        return command.Parse(args).InvokeAsync(new() { ProcessTerminationTimeout = null });
    }

    private static async Task<int> RunAsync(ParseResult parsed)
    {
        var corpus = parsed.GetValue(Corpus) is { } folder ? Seeds.ReadCorpus(folder) : [];
        var names = parsed.GetValue(Readers) ?? [];
        var readers = FuzzedReader.All.Where(reader => names.Length == 0 || names.Contains(reader.Name)).ToList();
        using var monitor = new InputMonitor();
        var faults = new Dictionary<string, int>();
        Console.WriteLine($"{"reader", -16} {"inputs", 8} {"with components", 16} {"failures", 9} {"CPU s", 8}");
        foreach (var reader in readers)
        {
            await RunReaderAsync(reader, parsed, corpus, monitor, faults);
        }

        Console.WriteLine(
            $"{readers.Count * parsed.GetValue(Count)} inputs, {faults.Values.Sum()} failures, {faults.Count} distinct faults, {Environment.CpuUsage.TotalTime.TotalSeconds:0} CPU s"
        );
        return faults.Count == 0 ? 0 : 1;
    }

    private static async Task RunReaderAsync(
        FuzzedReader reader,
        ParseResult parsed,
        List<FileTree> corpus,
        InputMonitor monitor,
        Dictionary<string, int> faults
    )
    {
        var (seed, first, count) = (parsed.GetValue(Seed), parsed.GetValue(First), parsed.GetValue(Count));
        var start = Environment.CpuUsage.TotalTime;
        var failures = 0;
        using var run = new FuzzRun(reader, seed);
        await run.LoadSeedsAsync(corpus);
        foreach (var index in Enumerable.Range(first, count))
        {
            var arguments = $"--reader {reader.Name} --seed {seed} --first {index} --count 1";
            if (await run.RunInputAsync(index, monitor.StartInput(arguments)) is not { } failure)
            {
                continue;
            }

            failures++;
            var cause = monitor.FindCause(failure);
            var fault = InputMonitor.DescribeFault(cause);
            faults[fault] = faults.GetValueOrDefault(fault) + 1;
            if (faults[fault] == 1)
            {
                var saved = Path.Join(parsed.GetValue(Failures), $"{reader.Name}-{seed}-{index}");
                FuzzRun.WriteFiles(saved, failure.Files);
                await File.WriteAllTextAsync(saved + ".txt", $"{arguments}\n{failure.Fault}\n{cause}\n");
                await Console.Error.WriteLineAsync($"{saved}: {fault}");
            }
        }

        var seconds = (Environment.CpuUsage.TotalTime - start).TotalSeconds;
        Console.WriteLine(
            $"{reader.Name, -16} {count, 8} {100.0 * run.Productive / count, 15:0}% {failures, 9} {seconds, 8:0.0}"
        );
    }
}
