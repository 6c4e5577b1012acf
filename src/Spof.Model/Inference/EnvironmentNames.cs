namespace Spof.Model;

/// <summary>Recognizes environment names, such as "prod" or "staging", in file and folder names.</summary>
public static class EnvironmentNames
{
    private static readonly string[][] SynonymsByDistanceFromProduction =
    [
        ["production", "prod", "prd", "live"],
        ["staging", "stage", "stg", "preprod", "preproduction", "ppe", "nonprod", "nonproduction", "prodlike"],
        ["uat", "qa", "test", "int"],
        ["development", "dev", "develop", "local", "localdev", "minikube"],
    ];

    /// <summary>
    /// Returns 0 for production, 1 for staging, 2 for test and 3 for development, and the same for their synonyms. Returns -1
    /// for any other name.
    /// </summary>
    public static int GetDistanceFromProduction(string name) =>
        Array.FindIndex(SynonymsByDistanceFromProduction, n => n.Contains(name, StringComparer.OrdinalIgnoreCase));

    /// <summary>
    /// Returns the last word of a name or path that is a common environment name, such as "staging", or that is the requested
    /// environment; null if there is none.
    /// </summary>
    public static string? FindEnvironmentName(string text, string requestedEnvironment)
    {
        if (text.Equals(requestedEnvironment, StringComparison.OrdinalIgnoreCase))
        {
            return text;
        }

        if (requestedEnvironment.AsSpan().ContainsAny(".-_") && ContainsWholeWords(text, requestedEnvironment))
        {
            return requestedEnvironment;
        }

        return text.Replace('_', '-')
            .Replace("pre-prod", "preprod", StringComparison.OrdinalIgnoreCase)
            .Replace("non-prod", "nonprod", StringComparison.OrdinalIgnoreCase)
            .Replace("prod-like", "prodlike", StringComparison.OrdinalIgnoreCase)
            .Replace("production-like", "prodlike", StringComparison.OrdinalIgnoreCase)
            .Split('/', '.', '-', '_')
            .Select(word => AreEquivalent(word, requestedEnvironment) ? word : word.TrimEnd([.. "0123456789"]))
            .LastOrDefault(word => GetDistanceFromProduction(word) >= 0 || AreEquivalent(word, requestedEnvironment));
    }

    /// <summary>Returns whether the text contains the name as whole words.</summary>
    public static bool ContainsWholeWords(string text, string name) =>
        NormalizeWordSeparators(text).Contains(NormalizeWordSeparators(name), StringComparison.OrdinalIgnoreCase);

    private static string NormalizeWordSeparators(string text) =>
        $"/{string.Join('/', text.Split('/', '.', '-', '_', ':', '@'))}/";

    /// <summary>Removes the environment words that an overlay or a release has added to a name.</summary>
    public static string RemoveEnvironmentWords(string name) =>
        string.Join('-', name.Split('-').Where(word => GetDistanceFromProduction(word) < 0));

    /// <summary>Returns whether two names are equal or are synonyms for the same environment.</summary>
    public static bool AreEquivalent(string one, string other) =>
        one.Equals(other, StringComparison.OrdinalIgnoreCase)
        || (GetDistanceFromProduction(one) is >= 0 and var rank && rank == GetDistanceFromProduction(other));
}
