namespace Spof.Reporting;

/// <summary>Represents the failure mode analysis with which the first screen, the HTML report and the comment start.</summary>
internal sealed class FailureModeTable
{
    public static readonly string[] Headings = ["If this fails", "Users lose", "Redundancy", "Fix"];

    /// <summary>The number of digits to which weights are compared, so that equal losses tie however they were summed.</summary>
    private const int WeightDigits = 6;

    public FailureModeTable(Assessment assessment)
    {
        var functions = assessment
            .System.AnalyzedTargets.Select(target => (Target: target, Function: new PrimaryFunction(target)))
            .ToList();
        var rows = functions.SelectMany(f => new FailureModeBuilder(assessment, f.Target, f.Function).Build()).ToList();
        var rowsByName = rows.ToLookup(row => row.Name);
        var targets = new TargetNames(assessment.System);

        HasCallsIntoMissingPackages = functions.Exists(f =>
            MissingPackageCalls.AffectFunction(assessment.System, f.Target, f.Function)
        );
        ServedBy =
        [
            .. functions
                .OrderByDescending(f => f.Function.Routes.Count)
                .SelectMany(f => f.Function.DescribeServices())
                .Distinct(),
        ];
        Rows =
        [
            .. rows.OrderBy(row => row.Status == FailureModeStatus.Safe)
                .ThenByDescending(row => row.IsConfirmed && assessment.Changes is not null && !row.Finding!.IsInBaseline)
                .ThenByDescending(row =>
                    row.Status >= FailureModeStatus.Question && row.Finding?.Properties.GetValueOrDefault("tier") == "0"
                )
                .ThenByDescending(row => Math.Round(row.Loss.Weight * row.RankFactor, WeightDigits))
                .ThenByDescending(row => row.Status)
                .ThenByDescending(row => row.Finding?.Rank)
                .ThenBy(row => row.NodeId ?? row.Name, StringComparer.Ordinal)
                .Select(row => row with { Name = GetUniqueName(row) }),
        ];

        string GetUniqueName(FailureModeRow row)
        {
            var namesakes = rowsByName[row.Name];
            var name = namesakes.Count(other => other.TargetId == row.TargetId) > 1 ? row.NodeId ?? row.Name : row.Name;
            return namesakes.Any(other => other.TargetId != row.TargetId)
                ? $"{name} in {targets.GetShortName(row.TargetId)}"
                : name;
        }
    }

    /// <summary>The services that were taken to serve users, such as "web (212 routes)".</summary>
    public ImmutableArray<string> ServedBy { get; }

    /// <summary>The rows, the greatest loss first. What is safe comes last.</summary>
    public ImmutableArray<FailureModeRow> Rows { get; }

    /// <summary>True if a restore may add rows, because the primary function calls a package that was not found.</summary>
    public bool HasCallsIntoMissingPackages { get; }

    public int QuestionCount => Rows.Count(row => row.Status == FailureModeStatus.Question);

    /// <summary>Returns the first rows. They include the most severe finding and a safe component, wherever those rank.</summary>
    public List<FailureModeRow> SelectRows(int count)
    {
        const int MinCountWithSafeRow = 6;

        var mostSevere = Rows.Where(row => row.IsConfirmed).MaxBy(row => row.Status);
        var safe = count >= MinCountWithSafeRow ? Rows.FirstOrDefault(row => row.Status == FailureModeStatus.Safe) : null;
        var indexes = Enumerable
            .Range(0, Rows.Length)
            .OrderByDescending(i => ReferenceEquals(Rows[i], mostSevere) || ReferenceEquals(Rows[i], safe));
        return [.. indexes.Take(count).Order().Select(i => Rows[i])];
    }

    /// <summary>Counts the rows that are not shown, as in "7 more: 2 errors, 5 questions"; null if all are shown.</summary>
    public string? DescribeOmittedRows(List<FailureModeRow> shown)
    {
        var counts = Rows.Except<FailureModeRow>(shown, ReferenceEqualityComparer.Instance)
            .CountBy(row => row.Status)
            .OrderByDescending(count => count.Key);
        return shown.Count == Rows.Length
            ? null
            : $"{Rows.Length - shown.Count} more: {string.Join(", ", counts.Select(Describe))}";

        static string Describe(KeyValuePair<FailureModeStatus, int> count)
        {
            var noun = DisplayText.Describe(count.Key);
            return Phrases.FormatCount(count.Value, noun, count.Key >= FailureModeStatus.Note ? noun + "s" : noun);
        }
    }
}
