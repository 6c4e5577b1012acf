using System.Globalization;

namespace Spof.Tool.Fleets;

/// <summary>Identifies one of several workers that split the same repository list without communicating.</summary>
/// <param name="Number">The one-based index of this shard.</param>
/// <param name="Count">The total number of shards.</param>
internal sealed record Shard(int Number, int Count)
{
    private const int MaxShardCount = 100_000;

    /// <summary>
    /// The environment variables of each job scheduler: the worker's index, the first index (a variable name or a literal
    /// number), and the number of workers.
    /// </summary>
    private static readonly (string Index, string First, string? Count)[] SchedulerVariables =
    [
        ("SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_MIN", "SLURM_ARRAY_TASK_COUNT"),
        ("CI_NODE_INDEX", "1", "CI_NODE_TOTAL"),
        ("SYSTEM_JOBPOSITIONINPHASE", "1", "SYSTEM_TOTALJOBSINPHASE"),
        ("JOB_COMPLETION_INDEX", "0", null),
        ("AWS_BATCH_JOB_ARRAY_INDEX", "0", null),
    ];

    /// <summary>Parses the value of <c>--shard</c>.</summary>
    /// <param name="text"><c>i/n</c> or <c>auto</c>; null for a single shard.</param>
    /// <param name="count">The number of shards, for a scheduler that does not provide it.</param>
    /// <param name="getVariable">Returns the value of an environment variable.</param>
    /// <exception cref="UserError">
    /// The value is invalid, or no scheduler is detected. Scanning the whole list instead would hide the misconfiguration.
    /// </exception>
    public static Shard Parse(string? text, int? count, Func<string, string?> getVariable)
    {
        var scheduler =
            text == "auto" ? Array.Find(SchedulerVariables, e => !string.IsNullOrEmpty(getVariable(e.Index))) : default;
        var (number, total) = text switch
        {
            null => (1, 1),
            "auto" when scheduler.Index is null => throw new UserError(
                $"--shard auto: No scheduler was detected. None of these variables is set: {string.Join(", ", SchedulerVariables.Select(e => e.Index))}."
            ),
            "auto" => (GetScheduledShardNumber(), GetScheduledShardCount()),
            _ => text.Split('/') is [var i, var n] ? (ParseNonNegativeInteger(i), ParseNonNegativeInteger(n) ?? 0) : (null, 0),
        };
        var agreesWithCount = count is null || count == total;
        if (number >= 1 && number <= total && total <= MaxShardCount && agreesWithCount)
        {
            return new(number.Value, total);
        }

        throw new UserError(
            text == "auto"
                ? $"--shard auto: {scheduler.Index} is out of range for {total} shards."
                : $"--shard must be auto, or i/n with 1 <= i <= n <= {MaxShardCount}, such as 2/8. Use --shards only with auto."
        );

        int? GetScheduledShardNumber()
        {
            var index = ParseNonNegativeInteger(getVariable(scheduler.Index));
            var firstIndex = ParseNonNegativeInteger(scheduler.First) ?? ParseNonNegativeInteger(getVariable(scheduler.First));
            return index - firstIndex + 1;
        }

        int GetScheduledShardCount() =>
            count
            ?? ParseNonNegativeInteger(scheduler.Count is null ? null : getVariable(scheduler.Count))
            ?? throw new UserError(
                $"--shard auto: The scheduler sets {scheduler.Index}, but not the number of shards. Add --shards."
            );
    }

    /// <summary>Returns the repositories of this shard, largest first.</summary>
    /// <remarks>
    /// Each repository is assigned to the least loaded shard. The order of the list does not affect the result.
    /// </remarks>
    public IEnumerable<ListedRepository> SelectRepositories(IEnumerable<ListedRepository> all)
    {
        var shardsByLoad = new PriorityQueue<int, (long Load, int Number)>(
            Enumerable.Range(1, Count).Select(number => (number, (0L, number)))
        );
        var largestFirst = all.OrderByDescending(r => r.Size).ThenBy(r => r.Name, StringComparer.Ordinal);
        foreach (var repository in largestFirst)
        {
            shardsByLoad.TryDequeue(out var number, out var priority);
            shardsByLoad.Enqueue(number, (priority.Load + repository.Size, number));
            if (number == Number)
            {
                yield return repository;
            }
        }
    }

    private static int? ParseNonNegativeInteger(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
