using System.Text;

namespace Spof.Text;

/// <summary>Masks the secrets in a line of code, configuration or a manifest so that it is safe to show.</summary>
internal static class TextRedactor
{
    private static readonly char[] AddressCharacters = ['/', ':', '@', '%'];

    public static string Redact(string text)
    {
        if (text.Length == 0)
        {
            return text;
        }

        var result = new StringBuilder(text.Length);
        var at = 0;
        var credentialsEnd = 0;
        var literalEnd = 0;
        var isConnectionString = text.IndexOf(';') >= 0;
        var lastQuote = text.LastIndexOf('"');
        while (at < text.Length)
        {
            if (at < lastQuote && CodeSecretScanner.FindCredentialArguments(text, at) is { } credentialArguments)
            {
                credentialsEnd = credentialArguments.End;
            }
            var opensLiteral = text[at] == '"' && at >= literalEnd;
            literalEnd = opensLiteral ? CodeSecretScanner.FindLiteralEnd(text, at) : literalEnd;
            if (opensLiteral && at < credentialsEnd && CodeSecretScanner.IsNonUriLiteral(text, at))
            {
                result.Append(Redaction.Mask);
                at = literalEnd;
            }
            else if (FindSecretValue(text, at, isConnectionString) is var (start, end))
            {
                result.Append(text, at, start - at).Append(Redaction.Mask);
                at = end;
            }
            else if (text[at] == '?' && UrlPathRedactor.IsQueryStart(text, at))
            {
                result.Append('?').Append(Redaction.Mask);
                at = FindQueryEnd(text, at);
            }
            else if (IsWordStart(text, at))
            {
                at = AppendRedactedWord(text, at, result);
            }
            else
            {
                result.Append(text[at++]);
            }
        }

        return result.ToString();
    }

    private static (int Start, int End)? FindSecretValue(string text, int position, bool isConnectionString) =>
        SecretPairScanner.FindSensitiveValue(text, position, isConnectionString)
        ?? CodeSecretScanner.FindAuthorizationToken(text, position);

    /// <summary>
    /// Appends one word with its user information and secret-like parts masked. Returns the index after the word.
    /// </summary>
    private static int AppendRedactedWord(string text, int at, StringBuilder result)
    {
        var scheme = UriEndpointParser.GetSchemePrefixLength(text, at);
        var end = FindWordEnd(text, at + scheme, scheme > 0);
        if (end == at)
        {
            result.Append(text[at]);
            return at + 1;
        }

        if (scheme > 0)
        {
            AppendRedactedUri(text, at, at + scheme, end, result);
            return end;
        }

        if (end - at < Redaction.MinSecretLength && text.IndexOfAny(AddressCharacters, at, end - at) < 0)
        {
            result.Append(text, at, end - at);
            return end;
        }

        var word = text.Substring(at, end - at);
        var userEnd = FindUserInfoEnd(word, isValue: at > 0 && text[at - 1] is '=' or '"');
        if (userEnd > 0)
        {
            result.Append(Redaction.Mask).Append(word, userEnd, word.Length - userEnd);
        }
        else
        {
            result.Append(word[0] != '/' && Redaction.IsLikelySecret(word) ? Redaction.Mask : UrlPathRedactor.RedactPath(word));
        }

        return end;
    }

    private static int FindWordEnd(string text, int at, bool isUri)
    {
        while (
            at < text.Length
            && !char.IsWhiteSpace(text[at])
            && text[at] is not ('"' or '\'' or '`' or '<' or '>' or '(' or ')')
            && (isUri || text[at] is not (';' or ',' or '=' or '&' or '{' or '}' or '[' or ']' or '?'))
        )
        {
            at++;
        }

        return at;
    }

    /// <summary>
    /// Returns the index of the whitespace or quote that ends a query. The query may contain interpolated code.
    /// </summary>
    private static int FindQueryEnd(string text, int at)
    {
        while (at < text.Length && !char.IsWhiteSpace(text[at]) && text[at] is not ('"' or '\'' or '`'))
        {
            at++;
        }

        return at;
    }

    /// <summary>Appends a redacted URI, or list of URIs without spaces, whose scheme ends at <paramref name="start"/>.</summary>
    private static void AppendRedactedUri(string text, int schemeStart, int start, int end, StringBuilder result)
    {
        var isWeb = string.Compare(text, schemeStart, "http", 0, 4, StringComparison.OrdinalIgnoreCase) == 0;
        var host = UriEndpointParser.SkipUserInfo(text, start, end, isWeb);
        result.Append(text, schemeStart, start - schemeStart).Append(host > start ? Redaction.Mask + "@" : "");
        var hostEnd = HostPortParser.IndexOfAnyOutsidePlaceholders(text, host, end, '/', '?', '#', ',', ';');
        hostEnd = hostEnd < 0 ? end : hostEnd;
        result.Append(text, host, hostEnd - host);
        if (hostEnd == end)
        {
            return;
        }

        // A comma or semicolon may begin the next host or the next keyword of a connection string.
        var next = text.IndexOfAny([',', ';'], hostEnd, end - hostEnd);
        var pathEnd = next < 0 ? end : next;
        var query = text.IndexOfAny(['?', '#'], hostEnd, pathEnd - hostEnd);
        var name = text.Substring(host, hostEnd - host);
        var colon = name.IndexOf(':');
        var path = text.Substring(hostEnd, (query < 0 ? pathEnd : query) - hostEnd);
        var hostWithoutPort = colon < 0 ? name : name.Substring(0, colon);
        result.Append(UrlPathRedactor.RedactPath(path, hostWithoutPort.ToLowerInvariant()));
        if (query >= 0 && query + 1 < pathEnd)
        {
            result.Append(text[query]).Append(Redaction.Mask);
        }

        if (pathEnd < end)
        {
            result.Append(text[pathEnd]).Append(Redact(text.Substring(pathEnd + 1, end - pathEnd - 1)));
        }
    }

    /// <summary>
    /// Returns the index of the <c>@</c> after <c>user:password</c>, or after <c>user/password</c> in the value of an Oracle
    /// connection string. Returns 0 if there is no user information.
    /// </summary>
    private static int FindUserInfoEnd(string word, bool isValue)
    {
        var atSign = word.LastIndexOf('@');
        if (atSign <= 0 || string.CompareOrdinal(word, atSign, "@sha256:", 0, 8) == 0)
        {
            return 0;
        }

        var colon = word.IndexOf(':');
        if (colon > 0 && colon < atSign)
        {
            return atSign;
        }

        var hasOracleCredentials = isValue && word.IndexOf('/', 0, atSign) > 0;
        return hasOracleCredentials ? atSign : 0;
    }

    private static bool IsWordStart(string text, int at) =>
        text[at] != '-' && !char.IsWhiteSpace(text[at]) && (at == 0 || !char.IsLetterOrDigit(text[at - 1]));
}
