namespace Spof.Shared;

/// <summary>Splits names such as <c>DB_HOST</c>, <c>apiKey</c> or <c>Redis:EndPoint</c> into lower-case words.</summary>
internal static class NameTokenizer
{
    private static readonly char[] ExpressionCharacters = ['(', ')', '{', '}', '[', ']', '?', '+', '"'];

    /// <summary>Returns true if the text is the source of an expression that computes a name, so it has no words to show.</summary>
    public static bool IsExpression(string text) => text.IndexOfAny(ExpressionCharacters) >= 0;

    public static List<string> SplitIntoWords(string name)
    {
        var words = new List<string>();
        var start = -1; // The start of the current word, or -1 between words.
        for (var i = 0; i < name.Length; i++)
        {
            var c = name[i];
            if (!char.IsLetterOrDigit(c))
            {
                AddWord(words, name, start, i);
                start = -1;
                continue;
            }

            if (start >= 0 && StartsCapitalizedWord(name, i))
            {
                AddWord(words, name, start, i);
                start = i;
            }
            else if (start < 0)
            {
                start = i;
            }
        }

        AddWord(words, name, start, name.Length);
        return words;
    }

    private static bool StartsCapitalizedWord(string name, int index)
    {
        if (!char.IsUpper(name[index]))
        {
            return false;
        }

        if (!char.IsUpper(name[index - 1]))
        {
            return true;
        }

        // After an acronym, the last capital letter starts the next word, as in "HTTPClient".
        return index + 1 < name.Length && char.IsLower(name[index + 1]);
    }

    /// <summary>
    /// Returns only the letters and digits of the name, in lowercase, so that <c>Data Source</c>, <c>DataSource</c> and
    /// <c>data_source</c> compare equal.
    /// </summary>
    public static string ToLowerAlphanumeric(string name)
    {
        var buffer = new char[name.Length];
        var length = 0;
        foreach (var c in name)
        {
            if (char.IsLetterOrDigit(c))
            {
                buffer[length++] = char.ToLowerInvariant(c);
            }
        }

        return new string(buffer, 0, length);
    }

    private static void AddWord(List<string> words, string name, int start, int end)
    {
        if (start >= 0 && end > start)
        {
            words.Add(name.Substring(start, end - start).ToLowerInvariant());
        }
    }
}
