using Spof.Shared;

namespace Spof.Manifests.Containers;

/// <summary>
/// Redacts passwords and user names in command lines, whether written as a pair, as the next word or attached to an option.
/// </summary>
internal static class CommandLineRedactor
{
    /// <summary>The short options that take a password or user name in database clients, cache clients and <c>curl</c>.</summary>
    private static readonly string[] SecretShortOptions = ["-p", "-a", "-u"];

    public static ImmutableArray<string> RedactArguments(IReadOnlyList<string> words)
    {
        var redacted = ImmutableArray.CreateBuilder<string>(words.Count);
        for (var i = 0; i < words.Count; i++)
        {
            redacted.Add(RedactWord(words[i], i > 0 ? words[i - 1] : ""));
        }

        return redacted.MoveToImmutable();
    }

    private static string RedactWord(string word, string previous)
    {
        if (!word.StartsWith('-') && IsSecretOption(previous))
        {
            return Redaction.Mask;
        }

        if (word.AsSpan().IndexOfAny(' ', '\n') >= 0)
        {
            // In "sh -c 'server --requirepass x'", the options are inside a single word.
            return string.Join(' ', RedactArguments(CommandLineTokenizer.Split(Redaction.RedactText(word))));
        }

        // MySQL tools accept the password attached to the option, as in "-psecret".
        var hasAttachedPassword = word.Length > 2 && word[2] != '=' && word.StartsWith("-p", StringComparison.Ordinal);
        return hasAttachedPassword ? "-p" + Redaction.Mask : Redaction.RedactText(word);
    }

    private static bool IsSecretOption(string word)
    {
        var name = word.AsSpan().TrimStart('-');
        var isOptionWithoutValue = word.StartsWith('-') && name.IndexOfAny('=', ' ') < 0;
        if (!isOptionWithoutValue)
        {
            return false;
        }

        return SecretShortOptions.Contains(word)
            || Redaction.IsSecretKey(name.ToString())
            || Redaction.IsUserKey(name.ToString());
    }
}
