namespace Spof.Model;

/// <summary>Recognizes environment names, such as "prod" or "staging", in file and folder names.</summary>
public static class EnvironmentNames
{
    private static readonly string[][] Names =
    [
        ["production", "prod", "prd", "live"],
        ["staging", "stage", "stg", "preprod", "nonprod"],
        ["uat", "qa", "test"],
        ["development", "dev", "local"],
    ];

    /// <summary>Returns the distance from production, which is 0 for production and equal for synonyms; -1 if unknown.</summary>
    public static int RankOf(string name) => Array.FindIndex(Names, n => n.Contains(name, StringComparer.OrdinalIgnoreCase));

    /// <summary>
    /// Returns the last word of a name or path that is a known or the requested environment; null if there is none.
    /// </summary>
    public static string? NameIn(string text, string asked)
    {
        if (text.Equals(asked, StringComparison.OrdinalIgnoreCase))
        {
            return text;
        }

        if (asked.AsSpan().ContainsAny(".-_") && StandsIn(text, asked))
        {
            return asked;
        }

        return text.Replace("pre-prod", "preprod", StringComparison.Ordinal)
            .Replace("non-prod", "nonprod", StringComparison.Ordinal)
            .Split('/', '.', '-', '_')
            .Select(word => AreSame(word, asked) ? word : word.TrimEnd([.. "0123456789"]))
            .LastOrDefault(word => RankOf(word) >= 0 || AreSame(word, asked));
    }

    /// <summary>Returns whether the text contains the name as whole words.</summary>
    public static bool StandsIn(string text, string name) =>
        Words(text).Contains(Words(name), StringComparison.OrdinalIgnoreCase);

    private static string Words(string text) => $"/{string.Join('/', text.Split('/', '.', '-', '_', ':', '@'))}/";

    /// <summary>Removes the environment words that an overlay or a release has added to a name.</summary>
    public static string Bare(string name) => string.Join('-', name.Split('-').Where(word => RankOf(word) < 0));

    /// <summary>Returns whether two names are equal or are synonyms for the same environment.</summary>
    public static bool AreSame(string one, string other) =>
        one.Equals(other, StringComparison.OrdinalIgnoreCase) || (RankOf(one) is >= 0 and var rank && rank == RankOf(other));
}
