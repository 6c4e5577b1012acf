namespace Spof.Text;

/// <summary>Finds secrets in a line of code that have no key name, such as credential arguments and header values.</summary>
internal static class CodeSecrets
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
    private static readonly string[] NamingCalls =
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

    private static readonly string[] Schemes = ["Bearer ", "Basic ", "Token ", "ApiKey ", "Digest ", "Negotiate "];

    /// <summary>
    /// Returns the range of the argument list that opens at <paramref name="parenthesis"/> if the called name suggests
    /// credentials, as in <c>new NetworkCredential("joe", "x")</c>. Otherwise, returns null.
    /// </summary>
    public static (int Start, int End)? Arguments(string text, int parenthesis) =>
        text[parenthesis] == '(' && TakesCredentials(NameBefore(text, parenthesis))
            ? (parenthesis + 1, Close(text, parenthesis))
            : null;

    /// <summary>Returns true if the name of a method or type suggests that it takes credentials.</summary>
    public static bool TakesCredentials(string name) => KeyWords.SplitIntoWords(name).Any(CredentialWords.Contains);

    /// <summary>
    /// Returns the range of the token in an <c>Authorization</c> value, such as <c>Bearer eyJ…</c>, whose scheme starts at the
    /// index. Returns null if there is none.
    /// </summary>
    public static (int Start, int End)? Header(string text, int at)
    {
        foreach (var scheme in Schemes)
        {
            if (
                text[at] == scheme[0]
                && string.CompareOrdinal(text, at, scheme, 0, scheme.Length) == 0
                && (at == 0 || !char.IsLetterOrDigit(text[at - 1]))
            )
            {
                var end = at + scheme.Length;
                while (
                    end < text.Length
                    && !char.IsWhiteSpace(text[end])
                    && text[end] is not ('"' or '\'' or '`' or ',' or ';' or ')')
                )
                {
                    end++;
                }

                return end > at + scheme.Length ? (at + scheme.Length, end) : null;
            }
        }

        return null;
    }

    /// <summary>Returns true if a string literal starts at the index and is not a URI. URIs are redacted separately.</summary>
    public static bool IsLiteral(string text, int at) => text[at] == '"' && UriText.SchemeLength(text, at + 1) == 0;

    /// <summary>Returns the index just after the string literal that starts at the given index.</summary>
    public static int LiteralEnd(string text, int at)
    {
        var close = at + 1;
        while (close < text.Length && text[close] != text[at])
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
    public static string WithoutBareLiterals(string line)
    {
        var holdsKey = NamesSecretAddress(line) || NamesAccessKey(line);
        if (!holdsKey && !SecretPairs.Any(line))
        {
            return line;
        }

        // "cancellationToken: ct" is not a secret. If it is the only match, broker names are shown and other literals stay
        // masked.
        var showsNames = !holdsKey && !SecretPairs.Any(line.Replace("cancellationToken:", "cancel:"));
        var result = new System.Text.StringBuilder(line.Length);
        var calls = new Stack<string>();
        for (var i = 0; i < line.Length; )
        {
            if (line[i] == '(')
            {
                calls.Push(NameBefore(line, i));
            }
            else if (line[i] == ')' && calls.Count > 0)
            {
                calls.Pop();
            }

            var end = line[i] == '"' ? LiteralEnd(line, i) : i + 1;
            var isBare =
                line[i] == '"'
                && end - i > 2
                && IsLiteral(line, i)
                && (i == 0 || line[i - 1] is not ('[' or '$'))
                && line.Substring(i, end - i).TrimEnd('"', '=').IndexOf('=') < 0;
            var isName =
                showsNames && calls.Count > 0 && NamingCalls.Any(name => calls.Peek().StartsWith(name, StringComparison.Ordinal));
            result.Append(isBare && !isName ? "\"" + Redaction.Mask + "\"" : line.Substring(i, end - i));
            i = end;
        }

        return result.ToString();
    }

    /// <summary>Returns the method or type name before an opening parenthesis, or an empty string if there is none.</summary>
    private static string NameBefore(string text, int parenthesis)
    {
        var start = parenthesis;
        while (start > 0 && (char.IsLetterOrDigit(text[start - 1]) || text[start - 1] == '_'))
        {
            start--;
        }

        return text.Substring(start, parenthesis - start);
    }

    /// <summary>Returns true if the line contains an AWS access key ID, which usually appears next to the secret key.</summary>
    private static bool NamesAccessKey(string line) => line.Contains("\"AKIA") || line.Contains("\"ASIA");

    /// <summary>Returns true if the line contains a URL of a host that identifies its callers by a secret path.</summary>
    private static bool NamesSecretAddress(string line)
    {
        for (
            var at = line.IndexOf("://", StringComparison.Ordinal);
            at >= 0;
            at = line.IndexOf("://", at + 3, StringComparison.Ordinal)
        )
        {
            var end = at + 3;
            while (end < line.Length && (char.IsLetterOrDigit(line[end]) || line[end] is '.' or '-'))
            {
                end++;
            }

            if (PathText.HoldsSecretAddresses(line.Substring(at + 3, end - at - 3).ToLowerInvariant()))
            {
                return true;
            }
        }

        return false;
    }

    private static int Close(string text, int parenthesis)
    {
        var depth = 0;
        for (var i = parenthesis; i < text.Length; i++)
        {
            if (text[i] == '"')
            {
                i = LiteralEnd(text, i) - 1;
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
