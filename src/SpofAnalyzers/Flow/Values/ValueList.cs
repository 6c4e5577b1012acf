namespace SpofAnalyzers.Flow;

/// <summary>Combines hash codes. .NET Standard 2.0 has no <c>HashCode</c> type.</summary>
internal static class Hash
{
    public static int Combine(int first, int second)
    {
        var hash = (first + second) * -1521134295;
        return (hash ^ (hash >> 15)) + first;
    }
}

/// <summary>An immutable list that equals any list with equal items, for use as a member of a record.</summary>
internal sealed class ValueList<T>(IEnumerable<T> items) : IReadOnlyList<T>, IEquatable<ValueList<T>>
    where T : notnull
{
    private readonly T[] _items = [.. items];
    private int _hash;

    public static ValueList<T> Empty { get; } = new([]);

    public int Count => _items.Length;

    public T this[int index] => _items[index];

    public bool Equals(ValueList<T>? other) =>
        ReferenceEquals(this, other)
        || (other is not null && GetHashCode() == other.GetHashCode() && _items.SequenceEqual(other._items));

    public override bool Equals(object? obj) => Equals(obj as ValueList<T>);

    public override int GetHashCode()
    {
        if (_hash == 0)
        {
            _hash = _items.Aggregate(1, static (hash, item) => Hash.Combine(hash, item.GetHashCode()));
        }

        return _hash;
    }

    public IEnumerator<T> GetEnumerator() => ((IEnumerable<T>)_items).GetEnumerator();

    System.Collections.IEnumerator System.Collections.IEnumerable.GetEnumerator() => _items.GetEnumerator();
}
