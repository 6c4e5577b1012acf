using System.IO.Enumeration;

namespace Spof.Linking;

/// <summary>Ids as users write them: exact, or with '*' for any run of characters.</summary>
internal static class IdPattern
{
    public static bool IsPattern(string text) => text.Contains('*', StringComparison.Ordinal);

    public static bool Matches(string pattern, string id) =>
        FileSystemName.MatchesSimpleExpression(
            pattern.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("?", @"\?", StringComparison.Ordinal),
            id,
            ignoreCase: false
        );
}
