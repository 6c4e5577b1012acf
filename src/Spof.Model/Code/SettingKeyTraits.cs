using System.Collections.Concurrent;

namespace Spof.Model;

/// <summary>Describes what the key of a setting implies about its value.</summary>
/// <param name="IsSecret">True if the value is a secret.</param>
/// <param name="IsPassword">True if the whole value is a password, so it is never parsed as an endpoint.</param>
/// <param name="IsUser">True if the value is an account name.</param>
/// <param name="IsNeverEndpoint">True if the program does not call the value, even if it looks like an endpoint.</param>
/// <param name="IsHostKey">True if a single word under this key is a host name.</param>
/// <param name="IsVersionKey">True if the key names an image, tag or version, so "postgres:16" is not a host and port.</param>
internal sealed record SettingKeyTraits(
    bool IsSecret,
    bool IsPassword,
    bool IsUser,
    bool IsNeverEndpoint,
    bool IsHostKey,
    bool IsVersionKey
)
{
    private static readonly string[] PasswordWords = ["password", "passwd", "pwd", "passphrase", "pass", "pin"];

    /// <summary>Caches the result for each key, because thousands of workloads use the same few keys.</summary>
    private static readonly ConcurrentDictionary<string, SettingKeyTraits> TraitsByKey = new(StringComparer.Ordinal);

    /// <summary>Classifies a configuration key with ':' separators, or the name of an environment variable.</summary>
    public static SettingKeyTraits FromKey(string key) => TraitsByKey.GetOrAdd(key, static key =>
        {
            var isSecret = Redaction.IsSecretKey(key);
            var words = NameTokenizer.SplitIntoWords(ConfigurationKey.GetLeafName(ConfigurationKey.Normalize(key)));
            var endsWithPasswordWord = words.Count > 0 && PasswordWords.Any(w => words[^1].EndsWith(w, StringComparison.Ordinal));
            var originalLeafWords = NameTokenizer.SplitIntoWords(ConfigurationKey.GetLeafName(key));
            return new SettingKeyTraits(
                IsSecret: isSecret,
                IsPassword: isSecret && endsWithPasswordWord,
                IsUser: Redaction.IsUserKey(key),
                IsNeverEndpoint: ConfigurationKey.IsNonEndpointKey(key),
                IsHostKey: ConfigurationKey.IsHostKey(key),
                IsVersionKey: originalLeafWords is [.., "image" or "tag" or "version"]
            );
        });
}
