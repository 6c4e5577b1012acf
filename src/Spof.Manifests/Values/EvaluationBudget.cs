using Spof.Files;

namespace Spof.Manifests.Values;

/// <summary>Represents the part of the <see cref="Files.ScanBudget"/> that the single-threaded manifest reader uses.</summary>
/// <param name="scan">The budget of the scan.</param>
/// <param name="work">The reader's entry in the CPU time and memory monitor; null if it is not monitored.</param>
/// <param name="cancellation">Cancels the scan.</param>
internal sealed class ManifestBudget(ScanBudget scan, MonitoredWork? work = null, CancellationToken cancellation = default)
{
    public ScanBudget ScanBudget => scan;

    public MonitoredWork? Work => work;

    public CancellationToken Cancellation => cancellation;

    /// <summary>The budgets of the charts, overlays and modules whose evaluation stopped because it exceeded a limit.</summary>
    public List<EvaluationBudget> StoppedUnits { get; } = [];

    /// <summary>
    /// Returns a gap (a report of unread input) for each of the <see cref="StoppedUnits"/> that <paramref name="gaps"/> does
    /// not cover. A gap can be missing because only one variant of a deployment, such as one of several overlays, is analyzed
    /// and reports gaps. The others still matter: their unread content could have changed which variant is chosen.
    /// </summary>
    public IEnumerable<Gap> ListMissingGaps(IEnumerable<Gap> gaps)
    {
        var reportedPositions = gaps.Where(gap => gap is { IsOverLimit: true, IsError: true }).Select(gap => gap.At).ToHashSet();
        return StoppedUnits
            .Where(unit => unit.ReportedGapPosition is null || !reportedPositions.Contains(unit.ReportedGapPosition))
            .Select(unit => unit.LimitExceededGap!);
    }

    /// <summary>Creates the budget for one unit, such as a chart, overlay or module.</summary>
    /// <param name="at">The file that defines the unit.</param>
    /// <param name="format">The name of the unit's format, for messages.</param>
    public EvaluationBudget CreateUnitBudget(SourcePosition at, string format) => new(this, at, format);
}

/// <summary>
/// Limits the work for one unit, such as a chart, overlay or module. A unit gets a quarter of the steps that the scan has left.
/// Each stopped unit lowers the share of later units, to a seventh, a tenth, and so on, so that many expensive units still
/// leave steps for the cheap ones. A step is about a quarter of a microsecond of work, or 32 bytes of a result.
/// </summary>
internal sealed class EvaluationBudget(ManifestBudget shared, SourcePosition at, string format)
{
    public const int MaxDepth = 200;

    /// <summary>The cost of creating one value, including its position and its entry in a list or map.</summary>
    public const int StepsPerValue = 4;

    public const int CharactersPerStep = 16;

    private const int MaxTextLength = 32 * 1024 * 1024;
    private const int ComparisonsPerStep = 1024;
    private const string StepLimitName = "evaluation steps";

    private double _spentSteps;

    /// <summary>
    /// The number of steps that must remain in the scan's budget for each step that this unit uses. The initial value of 3
    /// limits the unit to a quarter of the budget. Each call of <see cref="Resume"/> raises it.
    /// </summary>
    private double _reserveFactor = 3;
    private string? _exceededLimit;

    /// <summary>The gap that reports the whole unit as stopped; null unless the unit exceeded a limit.</summary>
    public Gap? LimitExceededGap { get; private set; }

    /// <summary>
    /// The position of the gap that the evaluator itself reported for the exceeded limit, which is more precise than
    /// <see cref="LimitExceededGap"/>; null if it reported none.
    /// </summary>
    public SourcePosition? ReportedGapPosition { get; private set; }

    /// <summary>The regular expressions whose compilation has already been charged to this unit.</summary>
    public HashSet<string> ChargedPatterns => field ??= [];

    /// <summary>Grants a smaller allowance after a limit was exceeded, so that the rest of the unit can be evaluated.</summary>
    public void Resume()
    {
        if (_exceededLimit is not null)
        {
            (_exceededLimit, _spentSteps, _reserveFactor) = (null, 0, _reserveFactor * 4);
        }
    }

    /// <summary>Deducts steps from the scan budget. Call it before doing the work. If it throws, nothing is deducted.</summary>
    /// <exception cref="EvaluationException">The budget is exhausted.</exception>
    public void Spend(long steps = 1)
    {
        shared.Cancellation.ThrowIfCancellationRequested();
        if (shared.Work is { } work)
        {
            if (!ReferenceEquals(work.Position, at))
            {
                work.BeginUnit($"reading {format}", at);
            }
            else if (work.ExceededLimit is { } exceededLimit)
            {
                work.BeginUnit(work.Phase, at);
                throw Stop(exceededLimit);
            }
        }

        steps = Math.Max(steps, 0);
        var stepsLeft = shared.ScanBudget.StepsLeft - steps;
        var requiredReserve = (_spentSteps + steps) * _reserveFactor * (1 + shared.StoppedUnits.Count);
        if (_exceededLimit is not null || requiredReserve > stepsLeft)
        {
            throw Stop(_exceededLimit ?? StepLimitName);
        }

        (_spentSteps, shared.ScanBudget.StepsLeft) = (_spentSteps + steps, stepsLeft);
    }

    /// <summary>Stops the unit and records its gap.</summary>
    /// <param name="limit">The name of the limit, which completes the phrase "the limit on".</param>
    /// <returns>The exception that ends the evaluation.</returns>
    public EvaluationException Stop(string limit)
    {
        if (LimitExceededGap is null)
        {
            LimitExceededGap = ScanBudget.CreateGap(at, limit);
            shared.StoppedUnits.Add(this);
        }

        _exceededLimit = limit;
        return new($"it exceeds the limit on {limit}") { IsFatal = true };
    }

    /// <summary>Returns the evaluator's gap for a failure, marked as over the limit if this budget caused the failure.</summary>
    public Gap MarkIfStopped(Gap gap, EvaluationException failure)
    {
        if (!failure.IsFatal)
        {
            return gap;
        }

        ReportedGapPosition ??= gap.At;
        return gap with { IsOverLimit = true };
    }

    public void SpendOnText(double length)
    {
        var checkedLength =
            length <= MaxTextLength ? length : throw new EvaluationException("it exceeds the limit on output size");
        Spend((long)checkedLength / CharactersPerStep);
    }

    /// <summary>Charges for the worst case of a search, in which the substring almost matches at every position.</summary>
    public void SpendOnSearch(string text, string part) => Spend((long)text.Length * part.Length / ComparisonsPerStep);

    /// <summary>Charges for splitting a string into values. An empty separator splits it into characters.</summary>
    public void SpendOnSplit(string text, string separator)
    {
        SpendOnSearch(text, separator);
        Spend((long)StepsPerValue * (separator.Length == 0 ? text.Length : text.AsSpan().Count(separator)));
    }

    /// <summary>Charges for one traversal of a value and returns it. Throws if the value is cyclic or too deep.</summary>
    public Value SpendOnTraversal(Value value) => SpendOnTraversal(value, 1, 0);

    /// <summary>Charges for a deep copy of a value, and then creates the copy.</summary>
    public Value CreateDeepCopy(Value value) => SpendOnTraversal(value, StepsPerValue, 0).Copy();

    private Value SpendOnTraversal(Value value, int stepsPerValue, int depth)
    {
        if (depth > MaxDepth)
        {
            throw EvaluationException.CreateDepthLimitExceeded();
        }

        Spend(stepsPerValue + (value.Data is string text ? text.Length / CharactersPerStep : 0));
        if (value.Map is { } map)
        {
            foreach (var (key, entryValue) in map)
            {
                SpendOnText(key.Length + depth);
                SpendOnTraversal(entryValue, stepsPerValue, depth + 1);
            }
        }
        else if (value.Data is List<Value> items)
        {
            foreach (var item in items)
            {
                SpendOnTraversal(item, stepsPerValue, depth + 1);
            }
        }

        return value;
    }
}

/// <summary>The exception that is thrown when an evaluation fails. Its message never contains evaluated values.</summary>
internal sealed class EvaluationException(string message, SourcePosition? at = null) : Exception(message)
{
    /// <summary>The position of the failure; null if only the caller knows it.</summary>
    public SourcePosition? Position { get; } = at;

    /// <summary>True if the budget is exhausted, so that nothing else can be evaluated either.</summary>
    public bool IsFatal { get; init; }

    /// <summary>True if the input is valid, but needs a file that is usually kept out of Git.</summary>
    public bool IsSecretsFileMissing { get; init; }

    public static EvaluationException CreateDepthLimitExceeded(SourcePosition? at = null) =>
        new($"it nests deeper than {EvaluationBudget.MaxDepth} levels", at);
}
