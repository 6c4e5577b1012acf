namespace Spof.Shared;

/// <summary>Finds secrets in a line of code that have no key name, such as credential arguments and header values.</summary>
internal static class CodeSecretScanner
{
    private static readonly HashSet<string> CredentialWords = new(StringComparer.Ordinal)
    {
        "credential",
        "credentials",
        "authentication",
        "password",
        "passwd",
        "pwd",
        "psw",
        "token",
        "apikey",
        "secret",
        "login",
        "auth",
        "authorization",
        "authenticate",
        "authenticator",
        "basic",
        "bearer",
    };

    /// <summary>Message broker methods whose string arguments are always queue, exchange or route names.</summary>
    private static readonly string[] BrokerTopologyMethodNames =
    [
        "QueueDeclare",
        "QueueBind",
        "QueueUnbind",
        "QueueDelete",
        "QueuePurge",
        "ExchangeDeclare",
        "ExchangeBind",
        "ExchangeUnbind",
        "ExchangeDelete",
    ];

    private static readonly string[] AuthorizationSchemes = ["Bearer ", "Basic ", "Token ", "ApiKey ", "Digest ", "Negotiate "];

    /// <summary>
    /// Returns the range of the argument list that opens at <paramref name="parenthesisIndex"/> if the called name suggests
    /// credentials, as in <c>new NetworkCredential("joe", "x")</c>. Otherwise, returns null.
    /// </summary>
    public static (int Start, int End)? FindCredentialArguments(string text, int parenthesisIndex) =>
        text[parenthesisIndex] == '(' && IsCredentialName(GetCalledName(text, parenthesisIndex))
            ? (parenthesisIndex + 1, FindClosingParenthesis(text, parenthesisIndex))
            : null;

    /// <summary>Returns true if the name of a method or type suggests that it takes credentials.</summary>
    public static bool IsCredentialName(string name) => NameTokenizer.SplitIntoWords(name).Any(CredentialWords.Contains);

    /// <summary>
    /// Returns the range of the token in an <c>Authorization</c> value, such as <c>Bearer eyJ…</c>, whose scheme starts at the
    /// index. Returns null if there is none.
    /// </summary>
    public static (int Start, int End)? FindAuthorizationToken(string text, int index)
    {
        foreach (var scheme in AuthorizationSchemes)
        {
            if (
                text[index] == scheme[0]
                && string.CompareOrdinal(text, index, scheme, 0, scheme.Length) == 0
                && (index == 0 || !char.IsLetterOrDigit(text[index - 1]))
            )
            {
                var end = index + scheme.Length;
                while (
                    end < text.Length
                    && !char.IsWhiteSpace(text[end])
                    && text[end] is not ('"' or '\'' or '`' or ',' or ';' or ')')
                )
                {
                    end++;
                }

                return end > index + scheme.Length ? (index + scheme.Length, end) : null;
            }
        }

        return null;
    }

    /// <summary>Returns true if a string literal starts at the index and is not a URI. URIs are redacted separately.</summary>
    public static bool IsNonUriLiteral(string text, int index) =>
        text[index] == '"' && UriEndpointParser.GetSchemePrefixLength(text, index + 1) == 0;

    /// <summary>Returns the index just after the string literal that starts at the given index.</summary>
    public static int FindLiteralEnd(string text, int index)
    {
        var close = index + 1;
        while (close < text.Length && text[close] != text[index])
        {
            close += text[close] == '\\' ? 2 : 1;
        }

        return Math.Min(close + 1, text.Length);
    }

    /// <summary>
    /// Masks the standalone string literals in a line that has a secret key, an access key ID, or a host whose URLs are secrets.
    /// Any such literal may end up in <c>"Password=" + pw</c> or <c>"https://hook.acme.com/in/" + key</c>, whatever its variable
    /// is named. URIs, literals with key-value pairs, and indexer keys such as <c>["Db"]</c> are left for the later redaction
    /// steps.
    /// </summary>
    public static string MaskStandaloneLiterals(string line)
    {
        var hasSecretUrlOrAccessKey = ContainsSecretUrl(line) || ContainsAwsAccessKeyId(line);
        if (!hasSecretUrlOrAccessKey && !SecretPairScanner.ContainsSecretPair(line))
        {
            return line;
        }

        // "cancellationToken: ct" looks like a secret key but is not one. If nothing else in the line looks secret, queue and exchange
        // names stay visible. All other literals are still masked.
        var canShowBrokerNames =
            !hasSecretUrlOrAccessKey && !SecretPairScanner.ContainsSecretPair(line.Replace("cancellationToken:", "cancel:"));
        var result = new System.Text.StringBuilder(line.Length);
        var enclosingCallNames = new Stack<string>();
        for (var i = 0; i < line.Length; )
        {
            if (line[i] == '(')
            {
                enclosingCallNames.Push(GetCalledName(line, i));
            }
            else if (line[i] == ')' && enclosingCallNames.Count > 0)
            {
                enclosingCallNames.Pop();
            }

            var end = line[i] == '"' ? FindLiteralEnd(line, i) : i + 1;
            var isStandalone = IsStandaloneLiteral(line, i, end);
            var isBrokerName =
                canShowBrokerNames
                && enclosingCallNames.Count > 0
                && BrokerTopologyMethodNames.Any(name => enclosingCallNames.Peek().StartsWith(name, StringComparison.Ordinal));
            result.Append(isStandalone && !isBrokerName ? "\"" + Redaction.Mask + "\"" : line.Substring(i, end - i));
            i = end;
        }

        return result.ToString();
    }

    private static bool IsStandaloneLiteral(string line, int start, int end)
    {
        var isNonEmptyLiteral = line[start] == '"' && end - start > 2;
        if (!isNonEmptyLiteral || !IsNonUriLiteral(line, start))
        {
            return false;
        }

        var isIndexerKeyOrInterpolated = start > 0 && line[start - 1] is '[' or '$';
        if (isIndexerKeyOrInterpolated)
        {
            return false;
        }

        var hasKeyValuePair = line.Substring(start, end - start).TrimEnd('"', '=').IndexOf('=') >= 0;
        return !hasKeyValuePair;
    }

    /// <summary>Returns the method or type name before an opening parenthesis, or an empty string if there is none.</summary>
    private static string GetCalledName(string text, int parenthesisIndex)
    {
        var start = parenthesisIndex;
        while (start > 0 && (char.IsLetterOrDigit(text[start - 1]) || text[start - 1] == '_'))
        {
            start--;
        }

        return text.Substring(start, parenthesisIndex - start);
    }

    /// <summary>Returns true if the line contains an AWS access key ID, which usually appears next to the secret key.</summary>
    private static bool ContainsAwsAccessKeyId(string line) => line.Contains("\"AKIA") || line.Contains("\"ASIA");

    /// <summary>Returns true if the line contains a URL of a host that identifies its callers by a secret path.</summary>
    private static bool ContainsSecretUrl(string line)
    {
        for (
            var separatorIndex = line.IndexOf("://", StringComparison.Ordinal);
            separatorIndex >= 0;
            separatorIndex = line.IndexOf("://", separatorIndex + 3, StringComparison.Ordinal)
        )
        {
            var end = separatorIndex + 3;
            while (end < line.Length && (char.IsLetterOrDigit(line[end]) || line[end] is '.' or '-'))
            {
                end++;
            }

            if (UrlPathRedactor.HasSecretUrls(line.Substring(separatorIndex + 3, end - separatorIndex - 3).ToLowerInvariant()))
            {
                return true;
            }
        }

        return false;
    }

    private static int FindClosingParenthesis(string text, int parenthesisIndex)
    {
        var depth = 0;
        for (var i = parenthesisIndex; i < text.Length; i++)
        {
            if (text[i] == '"')
            {
                i = FindLiteralEnd(text, i) - 1;
            }
            else
            {
                depth += text[i] switch
                {
                    '(' => 1,
                    ')' => -1,
                    _ => 0,
                };
                if (depth == 0)
                {
                    return i;
                }
            }
        }

        return text.Length;
    }
}
