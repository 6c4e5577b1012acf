using System.Text.RegularExpressions;

namespace Spof.Shared;

/// <summary>Redacts the path of a URL or route by masking tokens in its segments and removing the query.</summary>
internal static class UrlPathRedactor
{
    private const int MinGeneratedKeyLength = 20;

    /// <summary>The host of the Telegram Bot API, whose paths begin with the bot's token.</summary>
    private const string TelegramBotHost = "api.telegram.org";

    private static readonly Regex NumberedNamePattern = new(
        @"^(?<word>[A-Za-z_-]{0,40}[a-z]{3})(?!(19|20)[0-9]{2}|0?123|4?321|(?<digit>[0-9])\k<digit>{2})[0-9]{3,4}([._-][A-Za-z]{1,20}|[A-Z][a-z]{1,20}){0,3}\z",
        RegexOptions.CultureInvariant
    );

    private static readonly char[] Separators = ['/', '?'];

    /// <summary>Webhook services whose URLs are secrets, each with the fixed path prefix that is safe to show.</summary>
    private static readonly (string Host, string Start)[] SecretUrlPrefixes =
    [
        ("hooks.slack.com", "/services"),
        ("hooks.slack.com", "/workflows"),
        ("hooks.slack.com", "/triggers"),
        ("discord.com", "/api/webhooks"),
        ("discordapp.com", "/api/webhooks"),
        ("webhook.office.com", "/webhookb2"),
        ("outlook.office.com", "/webhook"),
        ("hooks.zapier.com", "/hooks"),
        ("maker.ifttt.com", "/trigger"),
    ];

    /// <summary>Path segments that are typically followed by a secret key.</summary>
    private static readonly HashSet<string> SegmentsPrecedingKeys = new(StringComparer.OrdinalIgnoreCase)
    {
        "hook",
        "hooks",
        "webhook",
        "webhooks",
        "callback",
        "token",
        "tokens",
        "key",
        "keys",
        "apikey",
        "secret",
        "secrets",
        "sig",
        "signature",
    };

    /// <summary>The first labels of host names that indicate a webhook receiver.</summary>
    private static readonly HashSet<string> WebhookHostLabels = new(StringComparer.OrdinalIgnoreCase)
    {
        "hook",
        "hooks",
        "webhook",
        "webhooks",
    };

    /// <summary>Returns the path without its query and with each possible secret replaced by <c>***</c>.</summary>
    /// <param name="path">The path, starting at its first slash.</param>
    /// <param name="host">The host in lowercase, or null if it is unknown.</param>
    public static string RedactPath(string path, string? host = null)
    {
        if (path.IndexOfAny(Separators) < 0)
        {
            return IsSecretSegment(path) ? Redaction.Mask : path;
        }

        var queryStart = FindQueryStart(path);
        var end = queryStart < 0 ? path.Length : queryStart;
        foreach (var (domain, prefix) in SecretUrlPrefixes)
        {
            if (
                IsHostInDomain(host, domain)
                && path.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)
                && end > prefix.Length + 1
            )
            {
                return path.Substring(0, prefix.Length) + "/" + Redaction.Mask;
            }
        }

        // A webhook's path is its secret, so only the first segment is shown.
        var isWebhook = host is not null && IsWebhookHost(host);

        // Callers pass arbitrary words too, so segments must look like names only if the text is certainly a path.
        // An nginx location starts with its match modifier, as in "~ ^/api".
        var isPath = host is not null || (path.Length > 0 && path[0] is '/' or '~' or '^' or '=');
        var segments = path.Substring(0, end).Split('/');
        var allowsNumbers = host is null || !HasSecretUrls(host);
        for (var i = 0; i < segments.Length; i++)
        {
            var mayBeKey = i > 0 && IsSegmentPrecedingKey(segments[i - 1]);
            allowsNumbers &= !mayBeKey;
            if (
                IsSecretSegment(segments[i])
                || (isPath && i > 0 && !IsReadablePathSegment(segments[i], mayBeKey, allowsNumbers))
                || (isWebhook && i > 1 && segments[i].Length > 0)
            )
            {
                segments[i] = Redaction.Mask;
            }
        }

        return string.Join("/", segments);
    }

    /// <summary>Returns one segment of a route that the program declares, or <c>***</c> if it may be a secret.</summary>
    /// <param name="segment">The segment, without slashes. A query is removed.</param>
    /// <param name="followsKeyWord">True if <see cref="IsSegmentPrecedingKey"/> holds for an earlier segment of the route.</param>
    public static string RedactRouteSegment(string segment, bool followsKeyWord)
    {
        // A single character, as in "/@{user}", separates parameters and cannot be a key.
        if (segment.Length == 1 && !char.IsLetterOrDigit(segment[0]))
        {
            return segment;
        }

        var redacted = RedactPath("/" + segment).Substring(1);
        return followsKeyWord && !ConsistsOfReadableNames(redacted, mayBeKey: false) ? Redaction.Mask : redacted;
    }

    /// <summary>
    /// Returns true for a segment such as <c>webhook</c> or <c>token</c>, after which a path often contains a key.
    /// </summary>
    public static bool IsSegmentPrecedingKey(string segment) => SegmentsPrecedingKeys.Contains(segment);

    /// <summary>Returns true for a host that has URLs which are themselves secrets.</summary>
    public static bool HasSecretUrls(string host) =>
        IsWebhookHost(host)
        || Array.Exists(SecretUrlPrefixes, a => IsHostInDomain(host, a.Host))
        || IsHostInDomain(host, TelegramBotHost);

    private static bool IsWebhookHost(string host) => host.IndexOf('.') > 0 && WebhookHostLabels.Contains(host.Split('.')[0]);

    /// <summary>
    /// Returns true if the segment contains a token, such as <c>bot123456:AAF…</c>, a GUID, a hash or a generated key.
    /// </summary>
    public static bool IsSecretSegment(string segment)
    {
        var text = segment.IndexOf('%') < 0 ? segment : Uri.UnescapeDataString(segment);
        return Redaction.IsLikelySecret(text) || IsTelegramBotToken(text) || HasLongAlphanumericRun(text);
    }

    /// <summary>
    /// Returns true for a human-chosen name: letters, with no more digits than a version or instance number has.
    /// </summary>
    public static bool IsReadableName(string word) =>
        word.Length <= 64 && !Redaction.IsLikelySecret(word) && ConsistsOfReadableNames(word, mayBeKey: false);

    /// <summary>
    /// Returns true if a segment of a path or path pattern consists of readable names. The check is conservative: it rejects
    /// password-like mixes of letters and digits, and characters that do not occur in names.
    /// </summary>
    /// <param name="segment">The segment, without slashes.</param>
    /// <param name="mayBeKey">True if the segment is in a position where keys occur. Digits and capitals are then rejected.</param>
    private static bool ConsistsOfReadableNames(string segment, bool mayBeKey)
    {
        if (segment.StartsWith("{", StringComparison.Ordinal) && segment.EndsWith("}", StringComparison.Ordinal))
        {
            return true;
        }

        var text = segment.IndexOf('%') < 0 ? segment : Uri.UnescapeDataString(segment);
        int letters = 0,
            digits = 0;
        for (var i = 0; i <= text.Length; i++)
        {
            if (i < text.Length && char.IsDigit(text[i]))
            {
                digits++;
            }
            else if (i < text.Length && char.IsLetter(text[i]))
            {
                letters++;
                if (mayBeKey && char.IsUpper(text[i]))
                {
                    return false;
                }
            }
            else
            {
                var maxDigits = letters > 0 ? 2 : 4;
                var hasTooManyDigits = digits > maxDigits || (mayBeKey && digits > 0);
                if (hasTooManyDigits || (i < text.Length && IsUnexpectedSymbol(text, i)))
                {
                    return false;
                }

                letters = digits = 0;
            }
        }

        return true;
    }

    private static bool IsUnexpectedSymbol(string text, int index) =>
        text[index] is '!' or '@' or '=' or '&' or '#' or '%' or ';' or '"' or '\'' or '`' or '<'
        && !IsRegexGroupSyntax(text, index);

    private static bool IsReadablePathSegment(string segment, bool mayBeKey, bool allowsNumbers) =>
        !HasRandomCasing(segment) && (ConsistsOfReadableNames(segment, mayBeKey) || (allowsNumbers && IsNumberedName(segment)));

    /// <summary>
    /// Returns true for words with one number, such as <c>invoice106</c> or <c>test500NoException</c>. A generated key has
    /// digits in several places. Returns false for typical passwords: a word with a year or with digits such as 123 or 111, or a
    /// word such as "secret".
    /// </summary>
    public static bool IsNumberedName(string segment)
    {
        var match = NumberedNamePattern.Match(segment);
        return match.Success
            && !Redaction.IsSecretKey(match.Groups["word"].Value)
            && !CodeSecretScanner.IsCredentialName(match.Groups["word"].Value);
    }

    /// <summary>
    /// Returns true for a long word with far more capitals than PascalCase has, which suggests a generated key.
    /// </summary>
    private static bool HasRandomCasing(string segment) =>
        segment.Length >= MinGeneratedKeyLength
        && segment.All(char.IsLetterOrDigit)
        && segment.Any(char.IsLower)
        && segment.Count(char.IsUpper) * 3 > segment.Length;

    /// <summary>
    /// Returns true if the character is part of a regex group opener: <c>(?&lt;id&gt;</c>, <c>(?!</c> or <c>(?=</c>.
    /// </summary>
    private static bool IsRegexGroupSyntax(string text, int index) =>
        index > 1
        && text[index] is '<' or '!' or '='
        && text[index - 1] is '?' or '<'
        && text.LastIndexOf("(?", index, StringComparison.Ordinal) >= index - 2;

    /// <summary>
    /// Returns the index of the question mark that starts the query, or -1. In a regex path such as <c>^/api/?$</c> or
    /// <c>(?&lt;id&gt;…)</c>, a question mark starts a query only if a name and an equals sign follow it.
    /// </summary>
    public static int FindQueryStart(string text)
    {
        for (var mark = text.IndexOf('?'); mark >= 0; mark = text.IndexOf('?', mark + 1))
        {
            if (IsQueryStart(text, mark) || (mark + 1 < text.Length && text.IndexOfAny(['(', '[', '^', '$', '*', '\\', '|']) < 0))
            {
                return mark;
            }
        }

        return -1;
    }

    /// <summary>Returns true if a name and an equals sign follow the question mark at the given index.</summary>
    public static bool IsQueryStart(string text, int questionMarkIndex)
    {
        var end = questionMarkIndex + 1;
        while (end < text.Length && (char.IsLetterOrDigit(text[end]) || text[end] is '_' or '-' or '.' or '$'))
        {
            end++;
        }

        return end > questionMarkIndex + 1
            && end < text.Length
            && text[end] == '='
            && (end + 1 == text.Length || text[end + 1] != '=');
    }

    private static bool IsHostInDomain(string? host, string domain) =>
        host is not null
        && host.EndsWith(domain, StringComparison.OrdinalIgnoreCase)
        && (host.Length == domain.Length || host[host.Length - domain.Length - 1] == '.');

    private static bool IsTelegramBotToken(string text)
    {
        var colon = text.IndexOf(':');
        return colon > 3
            && colon + 1 < text.Length
            && text.StartsWith("bot", StringComparison.OrdinalIgnoreCase)
            && char.IsDigit(text[colon - 1]);
    }

    private static bool HasLongAlphanumericRun(string text)
    {
        int runLength = 0,
            digits = 0;
        foreach (var c in text)
        {
            if (!char.IsLetterOrDigit(c))
            {
                runLength = digits = 0;
                continue;
            }

            runLength++;
            digits += char.IsDigit(c) ? 1 : 0;
            if (runLength >= MinGeneratedKeyLength && digits >= 2 && digits < runLength)
            {
                return true;
            }
        }

        return false;
    }
}
