using System.IO.Enumeration;

namespace Spof.Linking;

/// <summary>Matches ids against user-written patterns, in which '*' matches any sequence of characters.</summary>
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
