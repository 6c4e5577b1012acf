using System.Text;

namespace Spof.Shared;

/// <summary>
/// Holds the keywords of an ADO.NET-style connection string. Lookups ignore case and spaces. The values of user names and secrets
/// are discarded.
/// </summary>
internal sealed class ConnectionKeywords
{
    private static readonly HashSet<string> UserKeys = new(StringComparer.Ordinal)
    {
        "user",
        "userid",
        "uid",
        "username",
        "login",
        "accountname",
    };

    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);
    private readonly HashSet<string> _redactedKeywords = new(StringComparer.Ordinal);

    /// <summary>
    /// The Azure Storage account name. Unlike other account names it is kept, because it is part of the host name.
    /// </summary>
    public string? StorageAccount { get; private set; }

    public int Count => _values.Count + _redactedKeywords.Count;

    /// <summary>Gets the value of a keyword, or null if the keyword is absent or its value was discarded as a secret.</summary>
    /// <param name="compactName">The keyword in lowercase, without spaces.</param>
    public string? this[string compactName] => _values.TryGetValue(compactName, out var value) ? value : null;

    public IEnumerable<KeyValuePair<string, string>> Pairs => _values;

    /// <summary>Returns true if the keyword is present, even if its value was discarded.</summary>
    public bool Has(string compactName) => _values.ContainsKey(compactName) || _redactedKeywords.Contains(compactName);

    public bool HasAny(params string[] compactNames) => Array.Exists(compactNames, Has);

    public string? GetFirstValue(params string[] compactNames)
    {
        foreach (var name in compactNames)
        {
            if (this[name] is { } value)
            {
                return value;
            }
        }

        return null;
    }

    public bool IsTrue(string compactName) => this[compactName]?.ToLowerInvariant() is "true" or "yes" or "1" or "on";

    /// <summary>
    /// Parses text such as <c>key=value;key='va;lue'</c>. Returns null if the text does not start with a keyword.
    /// </summary>
    public static ConnectionKeywords? Parse(string text)
    {
        ConnectionKeywords? keywords = null;
        var position = 0;
        while (position < text.Length)
        {
            var pair = ReadNextPair(text, ref position);
            if (pair is not var (key, value))
            {
                if (keywords is null && position < text.Length)
                {
                    return null;
                }

                continue;
            }

            keywords ??= new ConnectionKeywords();
            keywords.AddKeyword(NameTokenizer.ToLowerAlphanumeric(key), key, SecretPairScanner.RemoveTrailingCredentials(value));
        }

        return keywords;
    }

    private void AddKeyword(string compactName, string key, string value)
    {
        if (compactName == "accountname")
        {
            StorageAccount = value;
        }

        if (UserKeys.Contains(compactName) || Redaction.IsSecretKey(key))
        {
            _redactedKeywords.Add(compactName);
        }
        else
        {
            _values[compactName] = value;
        }
    }

    /// <summary>
    /// Reads the pair at <paramref name="position"/> and advances past its semicolon. Returns null if it is empty or malformed.
    /// </summary>
    internal static (string Key, string Value)? ReadNextPair(string text, ref int position)
    {
        var start = position;
        while (position < text.Length && text[position] is not ('=' or ';'))
        {
            position++;
        }

        var key = text.Substring(start, position - start).Trim();
        if (position >= text.Length || text[position] == ';' || !IsValidKeyword(key))
        {
            position = FindNextPairStart(text, position);
            return null;
        }

        position++;
        while (position < text.Length && text[position] == ' ')
        {
            position++;
        }

        var value = position < text.Length && text[position] is '"' or '\'' ? ReadQuotedValue(text, ref position) : null;
        if (value is null)
        {
            var end = text.IndexOf(';', position);
            end = end < 0 ? text.Length : end;
            value = text.Substring(position, end - position).Trim();
            position = end;
        }

        position = FindNextPairStart(text, position);
        return (key, value);
    }

    private static int FindNextPairStart(string text, int position)
    {
        var end = text.IndexOf(';', Math.Min(position, text.Length));
        return end < 0 ? text.Length : end + 1;
    }

    private static string? ReadQuotedValue(string text, ref int position)
    {
        var quote = text[position];
        var value = new StringBuilder();
        for (var i = position + 1; i < text.Length; i++)
        {
            if (text[i] != quote)
            {
                value.Append(text[i]);
            }
            else if (i + 1 < text.Length && text[i + 1] == quote)
            {
                value.Append(text[i++]);
            }
            else
            {
                position = i + 1;
                return value.ToString();
            }
        }

        return null;
    }

    private static bool IsValidKeyword(string key) =>
        key.Length is > 0 and <= 64
        && char.IsLetter(key[0])
        && key.All(c => char.IsLetterOrDigit(c) || c is ' ' or '_' or '-' or '.');
}
