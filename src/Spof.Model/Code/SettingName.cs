using System.Collections.Concurrent;

namespace Spof.Model;

/// <summary>Describes what the key of a setting implies about its value.</summary>
/// <param name="IsSecret">True if the value is a secret.</param>
/// <param name="IsPassword">True if the whole value is a password, so it is never parsed as an endpoint.</param>
/// <param name="IsUser">True if the value is an account name.</param>
/// <param name="IsNeverEndpoint">True if the program does not call the value, even if it looks like an endpoint.</param>
/// <param name="SaysHost">True if a single word under this key is a host name.</param>
/// <param name="SpeaksOfVersion">True if the key names an image, tag or version, so "postgres:16" is not a host and port.</param>
internal sealed record SettingName(
    bool IsSecret,
    bool IsPassword,
    bool IsUser,
    bool IsNeverEndpoint,
    bool SaysHost,
    bool SpeaksOfVersion
)
{
    private static readonly string[] PasswordWords = ["password", "passwd", "pwd", "passphrase", "pass", "pin"];

    /// <summary>Caches the result for each key, because thousands of workloads use the same few keys.</summary>
    private static readonly ConcurrentDictionary<string, SettingName> Known = new(StringComparer.Ordinal);

    /// <summary>Classifies a configuration key with ':' separators, or the name of an environment variable.</summary>
    public static SettingName Read(string key) => Known.GetOrAdd(key, static key =>
        {
            var isSecret = Redaction.IsSecretKey(key);
            var words = KeyWords.SplitIntoWords(ConfigurationKey.Leaf(ConfigurationKey.Normalize(key)));
            return new SettingName(
                isSecret,
                isSecret && words.Count > 0 && PasswordWords.Any(w => words[^1].EndsWith(w, StringComparison.Ordinal)),
                Redaction.IsUserKey(key),
                ConfigurationKey.IsNeverEndpoint(key),
                ConfigurationKey.SaysHost(key),
                KeyWords.SplitIntoWords(ConfigurationKey.Leaf(key)) is [.., "image" or "tag" or "version"]
            );
        });
}
