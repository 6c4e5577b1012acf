namespace Spof.Manifests.Values;

/// <summary>How much work one evaluation may do. It counts and asks no clock, so that the same input ends at the same place.</summary>
internal sealed class Budget(CancellationToken cancellation = default)
{
    public const int MaxDepth = 200;

    private const int MaxText = 32 * 1024 * 1024;
    private const int CharactersAStep = 16;

    private long _left = 10_000_000;

    /// <summary>Lets what follows a part that has used everything up do a little work.</summary>
    public void Resume() => _left = Math.Max(_left, 100_000);

    /// <exception cref="EvaluationException">It is used up.</exception>
    public void Spend(long steps = 1)
    {
        cancellation.ThrowIfCancellationRequested();
        if ((_left -= Math.Clamp(steps, 0, int.MaxValue)) < 0)
        {
            throw new EvaluationException("it exceeds the limit on evaluation steps") { IsFinal = true };
        }
    }

    public void SpendOnText(double length) =>
        Spend(
            length <= MaxText
                ? (long)length / CharactersAStep
                : throw new EvaluationException("it exceeds the limit on output size")
        );

    /// <summary>Pays for one walk through a value, which then is known to have an end.</summary>
    public Value Walk(Value value, int depth = 0)
    {
        Spend(
            depth > MaxDepth
                ? throw EvaluationException.TooDeep()
                : 1 + (value.Data is string text ? text.Length / CharactersAStep : 0)
        );
        if (value.Map is { } map)
        {
            foreach (var (key, part) in map)
            {
                SpendOnText(key.Length + depth);
                Walk(part, depth + 1);
            }
        }
        else if (value.Data is List<Value> items)
        {
            foreach (var item in items)
            {
                Walk(item, depth + 1);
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
