namespace Spof.Text;

/// <summary>Looks a key up and fills it in where it is missing.</summary>
internal static class DictionaryExtensions
{
    /// <summary>The value of the key: a new one, which is kept, where there is none yet.</summary>
    public static TValue GetOrNew<TKey, TValue>(this Dictionary<TKey, TValue> map, TKey key)
        where TKey : notnull
        where TValue : new() => map.GetOrAdd(key, static _ => new TValue());

    /// <summary>The value of the key: what is made of it, and kept, where there is none yet.</summary>
    public static TValue GetOrAdd<TKey, TValue>(this Dictionary<TKey, TValue> map, TKey key, Func<TKey, TValue> make)
        where TKey : notnull
    {
        if (!map.TryGetValue(key, out var value))
        {
            map[key] = value = make(key);
        }

        return value;
    }
}
