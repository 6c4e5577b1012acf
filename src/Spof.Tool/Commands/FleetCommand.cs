using System.CommandLine;
using System.Globalization;
using Spof.Tool.Fleets;

namespace Spof.Tool.Commands;

/// <summary>Defines <c>spof fleet</c>, which scans a list of repositories in shards that any job scheduler can run.</summary>
internal static class FleetCommand
{
    private const int DefaultTimeoutSeconds = 1800;
    private const int SlowestRepositoriesShown = 5;

    public static Command Create(TextWriter stdout, TextWriter stderr) =>
        new("fleet", "Scan many repositories in parallel shards")
        {
            CreateScanCommand(stdout, stderr),
            CreateStatusCommand(stdout),
        };

    private static Command CreateScanCommand(TextWriter stdout, TextWriter stderr)
    {
        var list = new Option<string>("--repos")
        {
            Required = true,
            HelpName = "file",
            Description = "A file with one repository per line, as source[,name[,size]]. A source is a folder or a Git URL.",
        };
        var folder = new Option<string>("--work")
        {
            Required = true,
            HelpName = "folder",
            Description = "The folder for the fragments. All shards can share it.",
        };
        var shard = new Option<string?>("--shard")
        {
            HelpName = "i/n|auto",
            Description =
                "Scan only this shard of the list. 'auto' gets the shard from Slurm, Kubernetes, GitLab, Azure or AWS Batch.",
        };
        var shards = new Option<int?>("--shards")
        {
            HelpName = "n",
            Description = "The number of shards, if the scheduler does not provide it.",
        };
        var jobs = new Option<int>("--jobs")
        {
            HelpName = "n",
            Description = "The number of repositories to scan in parallel. Default: one per core.",
        };
        var resume = new Option<bool>("--resume")
        {
            Description = "Skip repositories whose files, options and spof version are unchanged.",
        };
        var (scan, limit) = (new ScanOptions(), TimeLimitOption.Create());
        limit.Description = $"The timeout for each repository, in seconds. Default: {DefaultTimeoutSeconds}.";
        var command = new Command("scan", "Write a fragment for each repository in a list")
        {
            list,
            folder,
            shard,
            shards,
            jobs,
            resume,
            scan.EnvironmentOption,
            scan.ResourceLimitFactorOption,
            limit,
        };
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                var currentShard = Shard.Parse(
                    parsed.GetValue(shard),
                    parsed.GetValue(shards),
                    Environment.GetEnvironmentVariable
                );
                var parallelism = parsed.GetResult(jobs) is null ? Environment.ProcessorCount : parsed.GetValue(jobs);
                if (parallelism <= 0)
                {
                    throw new UserError("--jobs must be a positive number.");
                }

                var repositories = RepositoryList.Read(parsed.GetValue(list)!);
                var workFolder = new FleetWorkFolder(parsed.GetValue(folder)!);
                workFolder.WriteRepositoryNames(repositories.Select(r => r.Name));
                var forwardedArguments = new[] { scan.EnvironmentOption, scan.ResourceLimitFactorOption }.SelectMany(option =>
                    parsed.GetValue(option) is { } value ? new[] { option.Name, value } : []
                );
                using var worker = new FleetWorker(
                    workFolder,
                    [.. forwardedArguments],
                    parsed.GetValue(limit) ?? DefaultTimeoutSeconds,
                    parsed.GetValue(resume)
                );
                var outcomes = new List<RepositoryScanOutcome>();
                await Parallel.ForEachAsync(
                    currentShard.SelectRepositories(repositories),
                    new ParallelOptions { MaxDegreeOfParallelism = parallelism, CancellationToken = cancellationToken },
                    async (repository, repositoryCancellation) =>
                    {
                        var (outcome, detail) = await worker.RunAsync(repository, repositoryCancellation);
                        lock (outcomes)
                        {
                            outcomes.Add(outcome);
                            stdout.WriteLine(
                                $"{FormatOutcome(outcome), -9}  {repository.Name}  {SafeText.MakeSafe(detail)}".TrimEnd()
                            );
                        }
                    }
                );
                var counts = outcomes
                    .CountBy(o => o)
                    .OrderBy(o => o.Key)
                    .Select(o => $"{o.Value} {FormatOutcome(o.Key)}")
                    .DefaultIfEmpty("nothing to do");
                await stderr.WriteLineAsync(
                    $"spof: shard {currentShard.Number}/{currentShard.Count}: {string.Join(", ", counts)}"
                );
                return (int)(outcomes.Contains(RepositoryScanOutcome.Lost) ? ExitCode.Failure : ExitCode.Passed);
            }
        );
        return command;

        static string FormatOutcome(RepositoryScanOutcome outcome) => outcome.ToString().ToLowerInvariant();
    }

    private static Command CreateStatusCommand(TextWriter stdout)
    {
        var folder = new Argument<string>("work") { Description = "The work folder of 'spof fleet scan'." };
        var command = new Command("status", "Show the progress, the failures and the slowest repositories") { folder };
        command.SetAction(parsed =>
        {
            var workFolder = new FleetWorkFolder(parsed.GetValue(folder)!);
            var names = workFolder.ReadRepositoryNames()
                ?? throw new UserError($"'{parsed.GetValue(folder)}' is not a work folder of 'spof fleet scan'.");
            var all = names.Select(name => (Name: name, Status: workFolder.ReadStatus(name))).ToArray();
            var succeeded = all.Where(r => r.Status is { Error: null }).OrderByDescending(r => r.Status!.Seconds).ToArray();
            var unscannedCount = all.Count(r => r.Status is null);
            stdout.WriteLine(
                $"{succeeded.Length} of {all.Length} done, {all.Length - succeeded.Length - unscannedCount} failed, {unscannedCount} not scanned"
            );
            var failedOrUnscanned = all.Where(r => r.Status is not { Error: null });
            foreach (var (name, status) in failedOrUnscanned)
            {
                var state = status is null ? "unscanned" : "failed";
                stdout.WriteLine($"{state, -9}  {name}  {SafeText.MakeSafe(status?.Error ?? "")}".TrimEnd());
            }

            foreach (var (name, status) in succeeded.Take(SlowestRepositoriesShown))
            {
                stdout.WriteLine(string.Create(CultureInfo.InvariantCulture, $"slowest    {name}  {status!.Seconds:0.0} s"));
            }

            return (int)(succeeded.Length == all.Length ? ExitCode.Passed : ExitCode.GateFailed);
        });
        return command;
    }
}
