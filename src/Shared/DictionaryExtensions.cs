namespace Spof.Shared;

/// <summary>Provides get-or-add operations for dictionaries.</summary>
internal static class DictionaryExtensions
{
    /// <summary>Returns the value of the key, adding a new instance first if the key is missing.</summary>
    public static TValue GetOrAddNew<TKey, TValue>(this Dictionary<TKey, TValue> map, TKey key)
        where TKey : notnull
        where TValue : new() => map.GetOrAdd(key, static _ => new TValue());

    /// <summary>Returns the value of the key, adding the result of <paramref name="valueFactory"/> first if the key is missing.</summary>
    public static TValue GetOrAdd<TKey, TValue>(this Dictionary<TKey, TValue> map, TKey key, Func<TKey, TValue> valueFactory)
        where TKey : notnull
    {
        if (!map.TryGetValue(key, out var value))
        {
            map[key] = value = valueFactory(key);
        }

        return value;
    }
}
