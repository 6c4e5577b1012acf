using System.Collections.Concurrent;

namespace Spof.Model;

/// <summary>What the name of a setting says about its value.</summary>
/// <param name="IsSecret">The value is a secret.</param>
/// <param name="IsPassword">It is a password and nothing else, so that no shape of it makes it an endpoint.</param>
/// <param name="IsUser">It names an account.</param>
/// <param name="IsNeverEndpoint">It may look like an endpoint that the program calls, and is none.</param>
/// <param name="SaysHost">A bare word is a host.</param>
/// <param name="SpeaksOfVersion">"postgres:16" is an image.</param>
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

    /// <summary>Thousands of workloads have settings of the same few names.</summary>
    private static readonly ConcurrentDictionary<string, SettingName> Known = new(StringComparer.Ordinal);

    /// <param name="key">Configuration key with ':' separators, or the environment variable's name.</param>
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
