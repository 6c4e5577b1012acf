namespace Spof.Manifests.Scanning;

/// <summary>Searches the beginnings of lines. These cheap checks avoid parsing a file that cannot match a format.</summary>
internal static class TextLines
{
    /// <summary>Returns whether YAML text has the given top-level key, quoted or unquoted, in the first column.</summary>
    public static bool HasKey(string text, string key)
    {
        for (
            var at = text.IndexOf(key, StringComparison.Ordinal);
            at >= 0;
            at = text.IndexOf(key, at + key.Length, StringComparison.Ordinal)
        )
        {
            var after = text.AsSpan(at + key.Length);
            var start = at > 0 && text[at - 1] is '"' or '\'' && after.StartsWith([text[at - 1]]) ? at - 1 : at;
            if (StartsLine(text, start) && after[(at - start)..].TrimStart(' ').StartsWith(':'))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns whether any line starts with the given prefix.</summary>
    public static bool HasStart(string text, string start)
    {
        var at = text.IndexOf(start, StringComparison.Ordinal);
        while (at >= 0 && !StartsLine(text, at))
        {
            at = text.IndexOf(start, at + start.Length, StringComparison.Ordinal);
        }

        return at >= 0;
    }

    private static bool StartsLine(string text, int at) => at == 0 || text[at - 1] == '\n';
}
