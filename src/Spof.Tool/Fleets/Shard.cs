using System.Globalization;

namespace Spof.Tool.Fleets;

/// <summary>One of several workers that each take their part of the same list, without talking to each other.</summary>
/// <param name="Number">From 1.</param>
/// <param name="Count">How many there are.</param>
internal sealed record Shard(int Number, int Count)
{
    private const int Most = 100_000;

    /// <summary>The variables by which engines tell a worker which one it is, what the first one is told, and how many there are.</summary>
    private static readonly (string Index, string First, string? Count)[] Engines =
    [
        ("SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_MIN", "SLURM_ARRAY_TASK_COUNT"),
        ("CI_NODE_INDEX", "1", "CI_NODE_TOTAL"),
        ("SYSTEM_JOBPOSITIONINPHASE", "1", "SYSTEM_TOTALJOBSINPHASE"),
        ("JOB_COMPLETION_INDEX", "0", null),
        ("AWS_BATCH_JOB_ARRAY_INDEX", "0", null),
    ];

    /// <param name="text"><c>i/n</c> or <c>auto</c>; null for the only one.</param>
    /// <param name="count">How many there are, for an engine that does not say.</param>
    /// <param name="variable">Gives a variable of the environment.</param>
    /// <exception cref="UserError">It is wrong, or no engine says which one this is: a worker that took all would look like success.</exception>
    public static Shard Parse(string? text, int? count, Func<string, string?> variable)
    {
        var engine = text == "auto" ? Array.Find(Engines, e => !string.IsNullOrEmpty(variable(e.Index))) : default;
        var (number, of) = text switch
        {
            null => (1, 1),
            "auto" when engine.Index is null => throw new UserError(
                $"--shard auto: No scheduler was detected. None of these variables is set: {string.Join(", ", Engines.Select(e => e.Index))}."
            ),
            "auto" => (
                Whole(variable(engine.Index)) - (Whole(engine.First) ?? Whole(variable(engine.First))) + 1,
                count
                    ?? Whole(engine.Count is null ? null : variable(engine.Count))
                    ?? throw new UserError(
                        $"--shard auto: The scheduler sets {engine.Index}, but not the number of shards. Add --shards."
                    )
            ),
            _ => text.Split('/') is [var i, var n] ? (Whole(i), Whole(n) ?? 0) : (null, 0),
        };
        return number >= 1 && number <= of && of <= Most && (count ?? of) == of
            ? new(number.Value, of)
            : throw new UserError(
                text == "auto"
                    ? $"--shard auto: {engine.Index} is out of range for {of} shards."
                    : $"--shard must be auto, or i/n with 1 <= i <= n <= {Most}, such as 2/8. Use --shards only with auto."
            );
    }

    /// <summary>Its repositories, the largest first: each goes to the shard that has least so far, whatever the order of the list.</summary>
    public IEnumerable<ListedRepository> PartOf(IEnumerable<ListedRepository> all)
    {
        var emptiest = new PriorityQueue<int, (long Load, int Number)>(
            Enumerable.Range(1, Count).Select(number => (number, (0L, number)))
        );
        foreach (var repository in all.OrderByDescending(r => r.Size).ThenBy(r => r.Name, StringComparer.Ordinal))
        {
            emptiest.TryDequeue(out var number, out var had);
            emptiest.Enqueue(number, (had.Load + repository.Size, number));
            if (number == Number)
            {
                yield return repository;
            }
        }
    }

    private static int? Whole(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
