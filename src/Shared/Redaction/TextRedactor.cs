using System.Text;

namespace Spof.Shared;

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
        var position = 0;
        var credentialsEnd = 0;
        var literalEnd = 0;
        var isConnectionString = text.IndexOf(';') >= 0;
        var lastQuote = text.LastIndexOf('"');
        while (position < text.Length)
        {
            if (position < lastQuote && CodeSecretScanner.FindCredentialArguments(text, position) is { } credentialArguments)
            {
                credentialsEnd = credentialArguments.End;
            }
            var opensLiteral = text[position] == '"' && position >= literalEnd;
            literalEnd = opensLiteral ? CodeSecretScanner.FindLiteralEnd(text, position) : literalEnd;
            if (opensLiteral && position < credentialsEnd && CodeSecretScanner.IsNonUriLiteral(text, position))
            {
                result.Append(Redaction.Mask);
                position = literalEnd;
            }
            else if (FindSecretValue(text, position, isConnectionString) is var (start, end))
            {
                result.Append(text, position, start - position).Append(Redaction.Mask);
                position = end;
            }
            else if (text[position] == '?' && UrlPathRedactor.IsQueryStart(text, position))
            {
                result.Append('?').Append(Redaction.Mask);
                position = FindQueryEnd(text, position);
            }
            else if (IsWordStart(text, position))
            {
                position = AppendRedactedWord(text, position, result);
            }
            else
            {
                result.Append(text[position++]);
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
    private static int AppendRedactedWord(string text, int wordStart, StringBuilder result)
    {
        var schemeLength = UriEndpointParser.GetSchemePrefixLength(text, wordStart);
        var end = FindWordEnd(text, wordStart + schemeLength, schemeLength > 0);
        if (end == wordStart)
        {
            result.Append(text[wordStart]);
            return wordStart + 1;
        }

        if (schemeLength > 0)
        {
            end = ExtendOverUserInfo(text, wordStart, wordStart + schemeLength, end);
            AppendRedactedUri(text, wordStart, wordStart + schemeLength, end, result);
            return end;
        }

        if (end - wordStart < Redaction.MinSecretLength && text.IndexOfAny(AddressCharacters, wordStart, end - wordStart) < 0)
        {
            result.Append(text, wordStart, end - wordStart);
            return end;
        }

        var word = text.Substring(wordStart, end - wordStart);
        var userEnd = FindUserInfoEnd(word, isValue: wordStart > 0 && text[wordStart - 1] is '=' or '"');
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

    /// <summary>Returns the end of a URI whose password may contain a character that ends a word, such as a space.</summary>
    private static int ExtendOverUserInfo(string text, int schemeStart, int start, int wordEnd)
    {
        var quote = schemeStart > 0 && text[schemeStart - 1] is '"' or '\'' ? text[schemeStart - 1] : '\n';
        var limit = wordEnd;
        while (limit < text.Length && text[limit] != quote && string.CompareOrdinal(text, limit, "://", 0, 3) != 0)
        {
            limit++;
        }

        var hostStart = UriEndpointParser.SkipUserInfo(text, start, limit, IsWebUri(text, schemeStart));
        var hasPassword = hostStart > wordEnd && text.IndexOf(':', start, hostStart - start) >= 0;
        return hasPassword ? FindWordEnd(text, hostStart, isUri: true) : wordEnd;
    }

    private static bool IsWebUri(string text, int schemeStart) =>
        string.Compare(text, schemeStart, "http", 0, 4, StringComparison.OrdinalIgnoreCase) == 0;

    private static int FindWordEnd(string text, int position, bool isUri)
    {
        while (
            position < text.Length
            && !char.IsWhiteSpace(text[position])
            && text[position] is not ('"' or '\'' or '`' or '<' or '>' or '(' or ')')
            && (isUri || text[position] is not (';' or ',' or '=' or '&' or '{' or '}' or '[' or ']' or '?'))
        )
        {
            position++;
        }

        return position;
    }

    /// <summary>
    /// Returns the index of the whitespace or quote that ends a query. The query may contain interpolated code.
    /// </summary>
    private static int FindQueryEnd(string text, int position)
    {
        while (position < text.Length && !char.IsWhiteSpace(text[position]) && text[position] is not ('"' or '\'' or '`'))
        {
            position++;
        }

        return position;
    }

    /// <summary>Appends a redacted URI, or list of URIs without spaces, whose scheme ends at <paramref name="start"/>.</summary>
    private static void AppendRedactedUri(string text, int schemeStart, int start, int end, StringBuilder result)
    {
        var hostStart = UriEndpointParser.SkipUserInfo(text, start, end, IsWebUri(text, schemeStart));
        result.Append(text, schemeStart, start - schemeStart).Append(hostStart > start ? Redaction.Mask + "@" : "");
        var hostEnd = HostPortParser.IndexOfAnyOutsidePlaceholders(text, hostStart, end, '/', '?', '#', ',', ';');
        hostEnd = hostEnd < 0 ? end : hostEnd;
        result.Append(text, hostStart, hostEnd - hostStart);
        if (hostEnd == end)
        {
            return;
        }

        // A comma or semicolon may begin the next host or the next keyword of a connection string.
        var next = text.IndexOfAny([',', ';'], hostEnd, end - hostEnd);
        var pathEnd = next < 0 ? end : next;
        var queryStart = text.IndexOfAny(['?', '#'], hostEnd, pathEnd - hostEnd);
        var hostAndPort = text.Substring(hostStart, hostEnd - hostStart);
        var colon = hostAndPort.IndexOf(':');
        var path = text.Substring(hostEnd, (queryStart < 0 ? pathEnd : queryStart) - hostEnd);
        var hostWithoutPort = colon < 0 ? hostAndPort : hostAndPort.Substring(0, colon);
        result.Append(UrlPathRedactor.RedactPath(path, hostWithoutPort.ToLowerInvariant()));
        if (queryStart >= 0 && queryStart + 1 < pathEnd)
        {
            result.Append(text[queryStart]).Append(Redaction.Mask);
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

    private static bool IsWordStart(string text, int index) =>
        text[index] != '-' && !char.IsWhiteSpace(text[index]) && (index == 0 || !char.IsLetterOrDigit(text[index - 1]));
}
