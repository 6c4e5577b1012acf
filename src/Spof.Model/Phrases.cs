namespace Spof.Model;

/// <summary>Formats counts and lists for messages. Items that do not fit are counted; a name is never truncated.</summary>
public static class Phrases
{
    /// <summary>Returns a number with its noun, such as "1 route" or "3 routes".</summary>
    public static string FormatCount(int count, string singular, string plural) =>
        count == 1 ? $"1 {singular}" : $"{count} {plural}";

    /// <summary>Returns "a, b, c", or "a, b and 3 more" when there are more than <paramref name="maxShown"/> names.</summary>
    /// <param name="names">The names, the most important first.</param>
    /// <param name="maxShown">The number of names to show.</param>
    /// <param name="total">The total number of names, when <paramref name="names"/> holds only the first ones.</param>
    public static string FormatList(IEnumerable<string> names, int maxShown = 6, int total = 0)
    {
        var all = names as IReadOnlyCollection<string> ?? [.. names];
        var shown = Math.Min(maxShown, all.Count);
        var hidden = Math.Max(total, all.Count) - shown;
        var list = string.Join(", ", all.Take(shown));
        return hidden == 0 ? list : $"{list} and {hidden} more";
    }

    /// <summary>Returns all names as "a, b and c".</summary>
    public static string FormatAll(string[] names) =>
        names is [_, .., var last] ? $"{string.Join(", ", names[..^1])} and {last}" : string.Concat(names);

    /// <summary>Returns "a, b and c", or "a, b and 3 more" when there are more than <paramref name="maxShown"/> names.</summary>
    public static string FormatAll(string[] names, int maxShown) =>
        names.Length <= maxShown ? FormatAll(names) : FormatList(names, maxShown);

    /// <summary>Returns alternatives as "a, b or c".</summary>
    public static string FormatChoice(string[] names) =>
        names is [_, .., var last] ? $"{string.Join(", ", names[..^1])} or {last}" : string.Concat(names);

    /// <summary>Returns the most detailed form of a text that has at most <paramref name="maxLength"/> characters.</summary>
    /// <param name="maxLength">The number of characters available.</param>
    /// <param name="maxItems">The largest number of list items to try.</param>
    /// <param name="format">Builds the text with the given number of list items.</param>
    /// <returns>The form with one item when no form fits.</returns>
    public static string FormatToFit(int maxLength, int maxItems, Func<int, string> format)
    {
        for (var count = maxItems; count > 1; count--)
        {
            var text = format(count);
            if (text.Length <= maxLength)
            {
                return text;
            }
        }

        return format(1);
    }

    /// <summary>Returns the text with its first letter in upper case.</summary>
    public static string Capitalize(string text) => text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>Returns the text with its first letter in lower case, for a sentence that continues another.</summary>
    public static string Uncapitalize(string text) => text.Length == 0 ? text : char.ToLowerInvariant(text[0]) + text[1..];

    /// <summary>Returns the first sentence of the text, with its period.</summary>
    public static string GetFirstSentence(string text)
    {
        var end = text.IndexOf(". ", StringComparison.Ordinal);
        return end < 0 ? text : text[..(end + 1)];
    }
}
