using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>Keeps one value for each key, until its inputs change or the key is collected. This type is thread-safe.</summary>
internal sealed class LastValueCache<TKey, TValue>
    where TKey : class
{
    private readonly ConditionalWeakTable<TKey, StrongBox<Entry?>> _entries = new();

    /// <summary>Returns the last value of a key if it was created from equal inputs, and otherwise a new one.</summary>
    public TValue Get(TKey key, IReadOnlyList<object> inputs, Func<TValue> create)
    {
        var last = _entries.GetValue(key, _ => new());
        if (last.Value is not { } entry || !entry.Inputs.SequenceEqual(inputs))
        {
            entry = new(inputs, create());
            last.Value = entry;
        }

        return entry.Value;
    }

    private sealed record Entry(IReadOnlyList<object> Inputs, TValue Value);
}
