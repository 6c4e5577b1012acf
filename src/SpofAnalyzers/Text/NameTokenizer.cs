namespace Spof.Text;

/// <summary>Splits names such as <c>DB_HOST</c>, <c>apiKey</c> or <c>Redis:EndPoint</c> into lower-case words.</summary>
internal static class NameTokenizer
{
    public static List<string> SplitIntoWords(string name)
    {
        var words = new List<string>();
        var start = -1;
        for (var i = 0; i < name.Length; i++)
        {
            var c = name[i];
            if (!char.IsLetterOrDigit(c))
            {
                AddWord(words, name, start, i);
                start = -1;
                continue;
            }

            var startsWord =
                start >= 0
                && char.IsUpper(c)
                && (!char.IsUpper(name[i - 1]) || (i + 1 < name.Length && char.IsLower(name[i + 1])));
            if (startsWord)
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
