namespace Spof.Shared;

/// <summary>Recognizes secrets by their key names and value patterns, and masks them in text that is shown.</summary>
internal static class Redaction
{
    public const string Mask = "***";

    /// <summary>The minimum length of a word that is recognized as a key or token by its pattern.</summary>
    public const int MinSecretLength = 10;

    private static readonly HashSet<string> SecretWords = new(StringComparer.Ordinal)
    {
        "password",
        "passwords",
        "passwd",
        "passphrase",
        "pwd",
        "psw",
        "pass",
        "secret",
        "secrets",
        "token",
        "tokens",
        "apikey",
        "apikeys",
        "accesskey",
        "privatekey",
        "credential",
        "credentials",
        "sas",
        "sig",
        "signature",
        "pin",
        "jwt",
        "cert",
        "certificate",
        "salt",
        "dsn",
        "auth",
        "authorization",
        "bearer",
        "cookie",
        "requirepass",
        "masterauth",
        "rootpw",
    };

    /// <summary>
    /// Final words that mark a key as metadata about a secret, as in <c>TokenLifetime</c> or <c>SecretName</c>.
    /// </summary>
    private static readonly HashSet<string> NonSecretSuffixWords = new(StringComparer.Ordinal)
    {
        "url",
        "uri",
        "endpoint",
        "host",
        "port",
        "name",
        "lifetime",
        "expiry",
        "expiration",
        "minutes",
        "seconds",
        "hours",
        "days",
        "enabled",
        "version",
        "count",
        "length",
        "type",
        "required",
        "timeout",
        "issuer",
        "audience",
        "authority",
        "address",
        "server",
        "id",
        "provider",
        "mode",
    };

    /// <summary>The words that make a following "key" a secret, as in <c>ApiKey</c> or <c>SigningKey</c>.</summary>
    private static readonly HashSet<string> SecretKeyQualifiers = new(StringComparer.Ordinal)
    {
        "api",
        "access",
        "account",
        "private",
        "shared",
        "secret",
        "primary",
        "secondary",
        "signing",
        "encryption",
        "master",
        "subscription",
        "function",
        "instrumentation",
        "license",
        "auth",
        "client",
        "host",
        "storage",
        "cosmos",
        "symmetric",
        "public",
        "security",
        "system",
        "app",
    };

    /// <summary>The names of configuration sections that contain only secrets.</summary>
    private static readonly HashSet<string> SecretSectionNames = new(StringComparer.Ordinal)
    {
        "passwords",
        "secrets",
        "tokens",
        "apikeys",
        "credentials",
    };

    private static readonly string[] SecretValuePrefixes =
    [
        "eyJ",
        "AKIA",
        "ASIA",
        "ghp_",
        "gho_",
        "ghs_",
        "github_pat_",
        "glpat-",
        "sk_live_",
        "sk_test_",
        "rk_live_",
        "pk_live_",
        "whsec_",
        "sk-",
        "xoxb-",
        "xoxp-",
        "xoxa-",
        "xapp-",
        "SG.",
        "AIza",
        "ya29.",
        "npm_",
        "dop_v1_",
        "hvs.",
        "-----BEGIN",
    ];

    /// <summary>Returns true if the key name indicates that its value is a secret.</summary>
    public static bool IsSecretKey(string key)
    {
        var segments = key.Replace("__", ":").Split(':');
        for (var i = 0; i < segments.Length; i++)
        {
            var words = NameTokenizer.SplitIntoWords(segments[i]);
            var isLeaf = i == segments.Length - 1;
            if (words.Count == 0)
            {
                continue;
            }

            var indicatesSecret = isLeaf ? IsSecretName(words) : words.Count == 1 && SecretSectionNames.Contains(words[0]);
            if (indicatesSecret)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns true if the key name indicates that its value is a user name.</summary>
    public static bool IsUserKey(string key)
    {
        var words = NameTokenizer.SplitIntoWords(ConfigurationKey.GetLeafName(ConfigurationKey.Normalize(key)));
        if (words.Count == 0)
        {
            return false;
        }

        var lastWord = words[words.Count - 1];
        if (lastWord is "user" or "username" or "login" or "userid" or "uid")
        {
            return true;
        }

        return words.Count > 1 && words[words.Count - 2] == "user" && lastWord is "name" or "id";
    }

    /// <summary>Returns true if the value looks like a password, token or key, or contains one.</summary>
    public static bool IsLikelySecret(string value)
    {
        foreach (var prefix in SecretValuePrefixes)
        {
            // A short prefix can also start an ordinary word, so more characters must follow it.
            var minSuffixLength = prefix.Length <= 3 ? 16 : 6;
            if (
                value.Length >= MinSecretLength
                && value[0] == prefix[0]
                && value.Length >= prefix.Length + minSuffixLength
                && value.StartsWith(prefix, StringComparison.Ordinal)
            )
            {
                return true;
            }
        }

        return HasUserInfo(value) || IsMachineGenerated(value) || SecretPairScanner.ContainsSecretPair(value);
    }

    /// <summary>Returns the path of a URL or route without its query and with every secret replaced by <c>***</c>.</summary>
    public static string RedactPath(string path) => UrlPathRedactor.RedactPath(path);

    /// <summary>Returns the text with every secret replaced by <c>***</c>.</summary>
    public static string RedactText(string text) => TextRedactor.Redact(text);

    /// <summary>
    /// Returns a line of code with every secret replaced by <c>***</c>, including literals that reach a connection string on the
    /// same line through a variable.
    /// </summary>
    public static string RedactCodeLine(string line) => RedactText(CodeSecretScanner.MaskStandaloneLiterals(line));

    /// <summary>
    /// Returns true for a long word that looks machine-generated, such as a GUID, a hash, Base64 data or a generated key.
    /// </summary>
    public static bool IsMachineGenerated(string word)
    {
        if (word.Length < 16 || word.Length > 4096)
        {
            return false;
        }

        int digits = 0,
            lower = 0,
            upper = 0,
            symbols = 0,
            classChanges = 0;
        var previous = CharacterClass.Invalid;
        foreach (var c in word)
        {
            var current = c switch
            {
                >= '0' and <= '9' => CharacterClass.Digit,
                >= 'a' and <= 'z' => CharacterClass.Lowercase,
                >= 'A' and <= 'Z' => CharacterClass.Uppercase,
                '+' or '/' or '=' or '_' or '-' or '~' => CharacterClass.Symbol,
                _ => CharacterClass.Invalid,
            };
            switch (current)
            {
                case CharacterClass.Invalid:
                    return false;
                case CharacterClass.Digit:
                    digits++;
                    break;
                case CharacterClass.Lowercase:
                    lower++;
                    break;
                case CharacterClass.Uppercase:
                    upper++;
                    break;
                default:
                    symbols++;
                    break;
            }

            // An uppercase letter followed by a lowercase one starts an ordinary word, so it does not count as a change.
            var startsWord = previous == CharacterClass.Uppercase && current == CharacterClass.Lowercase;
            if (current != previous && !startsWord && current != CharacterClass.Symbol && previous != CharacterClass.Symbol)
            {
                classChanges++;
            }

            previous = current;
        }

        // Generated text switches between digits, lowercase and uppercase more often than words do: at least once in three
        // characters if it has only letters, and once in six if it also has digits.
        var letters = lower + upper;
        if (digits == 0)
        {
            return letters >= 32 && lower > 0 && upper > 0 && classChanges * 3 >= word.Length;
        }

        return letters > 0 && (symbols <= 8) && digits >= 3 && classChanges >= 5 && classChanges * 6 >= word.Length;
    }

    /// <summary>Returns true for <c>user:password@host</c>, with or without a scheme.</summary>
    private static bool HasUserInfo(string value)
    {
        var atSign = value.IndexOf('@');
        if (atSign <= 0)
        {
            return false;
        }

        var scheme = value.IndexOf("://", StringComparison.Ordinal);
        var start = scheme < 0 || scheme > atSign ? 0 : scheme + 3;
        var colon = value.IndexOf(':', start);
        return colon >= 0 && colon < atSign;
    }

    private static bool IsSecretName(List<string> words)
    {
        var last = words[words.Count - 1];
        if (words.Count > 1 && NonSecretSuffixWords.Contains(last))
        {
            return false;
        }

        foreach (var word in words)
        {
            if (SecretWords.Contains(string.Concat(word.TakeWhile(char.IsLetter))))
            {
                return true;
            }
        }

        var compact = string.Concat(words);
        if (
            compact.EndsWith("password", StringComparison.Ordinal)
            || compact.EndsWith("secret", StringComparison.Ordinal)
            || compact.EndsWith("pwd", StringComparison.Ordinal)
        )
        {
            return true;
        }

        // Matches "Jwt:Key", "AccountKey" and "SharedAccessKey", but not "RoutingKey" or "PartitionKey".
        return last is "key" or "keys" && (words.Count == 1 || SecretKeyQualifiers.Contains(words[words.Count - 2]));
    }

    private enum CharacterClass
    {
        Invalid,
        Digit,
        Lowercase,
        Uppercase,
        Symbol,
    }
}
