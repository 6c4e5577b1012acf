namespace Spof.Model;

/// <summary>What folders and files call environments.</summary>
public static class EnvironmentNames
{
    private static readonly string[][] Names =
    [
        ["production", "prod", "prd", "live"],
        ["staging", "stage", "stg", "preprod", "nonprod"],
        ["uat", "qa", "test"],
        ["development", "dev", "local"],
    ];

    /// <summary>How far from production it is, the same for names that mean the same; -1 for what is no environment.</summary>
    public static int RankOf(string name) => Array.FindIndex(Names, n => n.Contains(name, StringComparer.OrdinalIgnoreCase));

    /// <summary>The last word of a name or path that is an environment, or the one that is asked about; null where there is none.</summary>
    public static string? NameIn(string text, string asked) =>
        text.Equals(asked, StringComparison.OrdinalIgnoreCase) ? text
        : asked.AsSpan().ContainsAny(".-_") && StandsIn(text, asked) ? asked
        : text.Replace("pre-prod", "preprod", StringComparison.Ordinal)
            .Replace("non-prod", "nonprod", StringComparison.Ordinal)
            .Split('/', '.', '-', '_')
            .Select(word => AreSame(word, asked) ? word : word.TrimEnd([.. "0123456789"]))
            .LastOrDefault(word => RankOf(word) >= 0 || AreSame(word, asked));

    /// <summary>True where a name stands in a name or path as whole words.</summary>
    public static bool StandsIn(string text, string name) =>
        Words(text).Contains(Words(name), StringComparison.OrdinalIgnoreCase);

    private static string Words(string text) => $"/{string.Join('/', text.Split('/', '.', '-', '_', ':', '@'))}/";

    /// <summary>A name without the environment that an overlay or a release has put into it.</summary>
    public static string Bare(string name) => string.Join('-', name.Split('-').Where(word => RankOf(word) < 0));

    /// <summary>True for one name, and for two that mean the same.</summary>
    public static bool AreSame(string one, string other) =>
        one.Equals(other, StringComparison.OrdinalIgnoreCase) || (RankOf(one) is >= 0 and var rank && rank == RankOf(other));
}
