namespace Spof.Manifests.Scanning;

/// <summary>Searches the beginnings of lines. These cheap checks avoid parsing a file that cannot match a format.</summary>
internal static class TextLines
{
    /// <summary>Returns whether YAML text has the given top-level key, quoted or unquoted, in the first column.</summary>
    public static bool HasTopLevelKey(string text, string key)
    {
        for (
            var index = text.IndexOf(key, StringComparison.Ordinal);
            index >= 0;
            index = text.IndexOf(key, index + key.Length, StringComparison.Ordinal)
        )
        {
            var after = text.AsSpan(index + key.Length);
            var isQuoted = index > 0 && text[index - 1] is '"' or '\'' && after.StartsWith([text[index - 1]]);
            var quoteLength = isQuoted ? 1 : 0;
            if (IsLineStart(text, index - quoteLength) && after[quoteLength..].TrimStart(' ').StartsWith(':'))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns whether any line starts with the given prefix.</summary>
    public static bool HasLineStartingWith(string text, string prefix)
    {
        var index = text.IndexOf(prefix, StringComparison.Ordinal);
        while (index >= 0 && !IsLineStart(text, index))
        {
            index = text.IndexOf(prefix, index + prefix.Length, StringComparison.Ordinal);
        }

        return index >= 0;
    }

    private static bool IsLineStart(string text, int index) => index == 0 || text[index - 1] == '\n';
}
