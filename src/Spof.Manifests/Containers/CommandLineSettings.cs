namespace Spof.Manifests.Containers;

/// <summary>
/// Parses command-line configuration as the .NET host does: <c>--Key=Value</c>, <c>--Key Value</c>, <c>/Key=Value</c> and
/// <c>Key=Value</c>. These settings override environment variables.
/// </summary>
internal static class CommandLineSettings
{
    /// <summary>The settings of the .NET host itself, which never reference a dependency.</summary>
    private static readonly string[] DotnetHostKeys =
    [
        "urls",
        "http_ports",
        "https_ports",
        "environment",
        "contentRoot",
        "applicationName",
        "webroot",
    ];

    /// <summary>Returns the key and value of each setting, with the index of the word that contains the key.</summary>
    /// <param name="words">The command and its arguments.</param>
    public static IEnumerable<(string Key, string Value, int Index)> ParseSettings(IReadOnlyList<string> words)
    {
        var isDotnet = IsDotnetCommand(words);
        for (var i = 0; i < words.Count; i++)
        {
            var word = words[i];
            var prefixLength = word switch
            {
                ['-', '-', ..] => 2,
                ['/', ..] => 1,
                _ => 0,
            };
            var equals = word.IndexOf('=', StringComparison.Ordinal);
            var key = equals < 0 ? word[prefixLength..] : word[prefixLength..equals];
            if (!IsConfigurationKey(key, isDotnet && prefixLength == 2))
            {
                continue;
            }

            if (equals >= 0)
            {
                yield return (key, word[(equals + 1)..], i);
            }
            else if (prefixLength > 0 && i + 1 < words.Count && !words[i + 1].StartsWith("--", StringComparison.Ordinal))
            {
                yield return (key, words[++i], i - 1);
            }
        }
    }

    private static bool IsDotnetCommand(IReadOnlyList<string> words) =>
        words.Any(w => w.EndsWith(".dll", StringComparison.OrdinalIgnoreCase))
        && words.Any(w => RepositoryPath.GetFileName(w) == "dotnet");

    private static bool IsConfigurationKey(string key, bool isDotnetOption)
    {
        if (key.Length == 0 || !char.IsAsciiLetter(key[0]))
        {
            return false;
        }

        if (!key.All(c => char.IsAsciiLetterOrDigit(c) || c is ':' or '_' or '.' or '-'))
        {
            return false;
        }

        // Unless the program is known to be .NET, accept only keys with a .NET section separator.
        var hasSectionSeparator =
            key.Trim(':').Contains(':', StringComparison.Ordinal) || key.Contains("__", StringComparison.Ordinal);
        return hasSectionSeparator || (isDotnetOption && !DotnetHostKeys.Contains(key, StringComparer.OrdinalIgnoreCase));
    }
}
