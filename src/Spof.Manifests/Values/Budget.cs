using Spof.Files;

namespace Spof.Manifests.Values;

/// <summary>The part of the <see cref="ScanBudget"/> that the reader of manifests uses. The reader runs on one thread.</summary>
/// <param name="scan">The budget of the scan.</param>
/// <param name="work">The reader as the monitor of CPU time and memory sees it; null if it is not monitored.</param>
/// <param name="cancellation">Cancels the scan.</param>
internal sealed class ManifestBudget(ScanBudget scan, MonitoredWork? work = null, CancellationToken cancellation = default)
{
    public ScanBudget Scan => scan;

    public MonitoredWork? Work => work;

    public CancellationToken Cancellation => cancellation;

    /// <summary>The units that a limit stopped.</summary>
    public List<Budget> StoppedUnits { get; } = [];

    /// <summary>
    /// Returns a gap for each stopped unit that has none among the gaps of the scan. A variant that is not analyzed has none, but its
    /// missing part could have made it the one to analyze.
    /// </summary>
    public IEnumerable<Gap> ListMissingGaps(IEnumerable<Gap> gaps)
    {
        var listed = gaps.Where(gap => gap is { IsOverLimit: true, IsError: true }).Select(gap => gap.At).ToHashSet();
        return StoppedUnits
            .Where(unit => unit.ReportedAt is null || !listed.Contains(unit.ReportedAt))
            .Select(unit => unit.StopGap!);
    }

    /// <summary>Opens the account of one unit.</summary>
    /// <param name="at">The file that defines the unit.</param>
    /// <param name="format">The name of the unit's format, for messages.</param>
    public Budget Open(SourcePosition at, string format) => new(this, at, format);
}

/// <summary>
/// The account of one unit, such as a chart, overlay or module, in the budget of the scan. A unit gets a quarter of the steps that
/// the scan has left. Each unit that was stopped lowers the share of later ones, to a seventh, a tenth, and so on, so that many expensive
/// units leave steps for the cheap ones. A step is about a quarter of a microsecond of work, or 32 bytes of a result.
/// </summary>
internal sealed class Budget(ManifestBudget shared, SourcePosition at, string format)
{
    public const int MaxDepth = 200;

    /// <summary>The cost of creating one value, with its position and its place in a list or map.</summary>
    public const int StepsOfValue = 4;

    public const int CharactersAStep = 16;

    private const int MaxText = 32 * 1024 * 1024;
    private const int ComparisonsAStep = 1024;
    private const string Steps = "evaluation steps";

    private double _spent;

    /// <summary>The steps that the unit must leave to the scan for each step that it uses. It grows each time the unit resumes.</summary>
    private double _reserve = 3;
    private string? _exceededLimit;

    /// <summary>The gap for the unit as a whole; null unless a limit stopped it.</summary>
    public Gap? StopGap { get; private set; }

    /// <summary>The position of a more precise gap that the evaluator created for the stop; null for none.</summary>
    public SourcePosition? ReportedAt { get; private set; }

    /// <summary>The regular expressions that this unit has paid to compile.</summary>
    public HashSet<string> Patterns => field ??= [];

    /// <summary>Lets what follows a part that has used everything up do a little work.</summary>
    public void Resume()
    {
        if (_exceededLimit is not null)
        {
            (_exceededLimit, _spent, _reserve) = (null, 0, _reserve * 4);
        }
    }

    /// <summary>Takes steps from the budget of the scan. Call it before the work, because a refused amount is not taken.</summary>
    /// <exception cref="EvaluationException">It is used up.</exception>
    public void Spend(long steps = 1)
    {
        shared.Cancellation.ThrowIfCancellationRequested();
        if (shared.Work is { } work)
        {
            if (!ReferenceEquals(work.At, at))
            {
                work.BeginUnit($"reading {format}", at);
            }
            else if (work.ExceededLimit is { } measured)
            {
                work.BeginUnit(work.Phase, at);
                throw Stop(measured);
            }
        }

        steps = Math.Max(steps, 0);
        var left = shared.Scan.StepsLeft - steps;
        if (_exceededLimit is not null || (_spent + steps) * _reserve * (1 + shared.StoppedUnits.Count) > left)
        {
            throw Stop(_exceededLimit ?? Steps);
        }

        (_spent, shared.Scan.StepsLeft) = (_spent + steps, left);
    }

    /// <summary>Stops the unit and records its gap.</summary>
    /// <param name="limit">The limit, as it follows the words "the limit on".</param>
    /// <returns>The exception that ends the evaluation.</returns>
    public EvaluationException Stop(string limit)
    {
        if (StopGap is null)
        {
            StopGap = ScanBudget.CreateGap(at, limit);
            shared.StoppedUnits.Add(this);
        }

        _exceededLimit = limit;
        return new($"it exceeds the limit on {limit}") { IsFinal = true };
    }

    /// <summary>Returns the evaluator's gap for a failure, marked if the failure is a stop by this budget.</summary>
    public Gap MarkIfStopped(Gap gap, EvaluationException failure)
    {
        if (!failure.IsFinal)
        {
            return gap;
        }

        ReportedAt ??= gap.At;
        return gap with { IsOverLimit = true };
    }

    public void SpendOnText(double length) =>
        Spend(
            length <= MaxText
                ? (long)length / CharactersAStep
                : throw new EvaluationException("it exceeds the limit on output size")
        );

    /// <summary>Pays for the worst case of a search, in which the part almost matches at every position of the text.</summary>
    public void SpendOnSearch(string text, string part) => Spend((long)text.Length * part.Length / ComparisonsAStep);

    /// <summary>Pays for splitting a text into values. An empty separator splits it into characters.</summary>
    public void SpendOnSplit(string text, string separator)
    {
        SpendOnSearch(text, separator);
        Spend((long)StepsOfValue * (separator.Length == 0 ? text.Length : text.AsSpan().Count(separator)));
    }

    /// <summary>Pays for one walk through a value, which then is known to have an end.</summary>
    public Value Walk(Value value) => Walk(value, 1, 0);

    /// <summary>Pays for a deep copy of a value, and then creates it.</summary>
    public Value Copy(Value value) => Walk(value, StepsOfValue, 0).Copy();

    private Value Walk(Value value, int stepsOfEach, int depth)
    {
        Spend(
            depth > MaxDepth
                ? throw EvaluationException.TooDeep()
                : stepsOfEach + (value.Data is string text ? text.Length / CharactersAStep : 0)
        );
        if (value.Map is { } map)
        {
            foreach (var (key, part) in map)
            {
                SpendOnText(key.Length + depth);
                Walk(part, stepsOfEach, depth + 1);
            }
        }
        else if (value.Data is List<Value> items)
        {
            foreach (var item in items)
            {
                Walk(item, stepsOfEach, depth + 1);
            }
        }

        return value;
    }
}

/// <summary>An evaluation cannot go on. The message holds no value.</summary>
internal sealed class EvaluationException(string message, SourcePosition? at = null) : Exception(message)
{
    /// <summary>Null where only the caller knows it.</summary>
    public SourcePosition? At { get; } = at;

    /// <summary>True where nothing else can be evaluated either.</summary>
    public bool IsFinal { get; init; }

    public static EvaluationException TooDeep(SourcePosition? at = null) =>
        new($"it nests deeper than {Budget.MaxDepth} levels", at);
}
