namespace SpofAnalyzers.Interpreter;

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
/// <param name="items">The items. The array is not copied, and must not change afterwards.</param>
internal sealed class ValueList<T>(T[] items) : IReadOnlyList<T>, IEquatable<ValueList<T>>
    where T : notnull
{
    private readonly T[] _items = items;
    private int _hash;

    public ValueList(IEnumerable<T> items)
        : this(items.ToArray()) { }

    public static ValueList<T> Empty { get; } = new([]);

    public int Count => _items.Length;

    public T this[int index] => _items[index];

    public ValueList<T> Map(Converter<T, T> map) => Count == 0 ? this : new(Array.ConvertAll(_items, map));

    /// <summary>Returns true if an item matches. Unlike the LINQ method, it allocates no enumerator.</summary>
    public bool Any(Predicate<T> predicate) => Array.Exists(_items, predicate);

    /// <summary>Returns the largest size among the items; 0 for an empty list.</summary>
    public int GetMax(Func<T, int> getSize)
    {
        var max = 0;
        foreach (var item in _items)
        {
            max = Math.Max(max, getSize(item));
        }

        return max;
    }

    public bool Equals(ValueList<T>? other)
    {
        if (ReferenceEquals(this, other))
        {
            return true;
        }

        var areEqual = other?.Count == Count && GetHashCode() == other.GetHashCode();
        for (var index = 0; areEqual && index < Count; index++)
        {
            areEqual = EqualityComparer<T>.Default.Equals(_items[index], other!._items[index]);
        }

        return areEqual;
    }

    public override bool Equals(object? obj) => Equals(obj as ValueList<T>);

    public override int GetHashCode()
    {
        if (_hash == 0)
        {
            var hash = 1;
            foreach (var item in _items)
            {
                hash = Hash.Combine(hash, item.GetHashCode());
            }

            _hash = hash;
        }

        return _hash;
    }

    public ReadOnlySpan<T>.Enumerator GetEnumerator() => new ReadOnlySpan<T>(_items).GetEnumerator();

    IEnumerator<T> IEnumerable<T>.GetEnumerator() => ((IEnumerable<T>)_items).GetEnumerator();

    System.Collections.IEnumerator System.Collections.IEnumerable.GetEnumerator() => _items.GetEnumerator();
}
