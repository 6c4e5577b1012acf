using System.Text;

namespace Spof.Shared;

/// <summary>Redacts string literals for display by keeping hosts and names and masking everything else.</summary>
internal static class LiteralRedactor
{
    /// <summary>
    /// Connection string keywords that describe the server's location and protocol, and whose values are safe to show.
    /// </summary>
    private static readonly HashSet<string> LocationKeywords = new(StringComparer.Ordinal)
    {
        "host",
        "hostname",
        "server",
        "servers",
        "datasource",
        "addr",
        "address",
        "networkaddress",
        "port",
        "database",
        "initialcatalog",
        "endpoint",
        "accountendpoint",
        "defaultdatabase",
        "virtualhost",
        "vhost",
        "bootstrapservers",
        "failoverpartner",
        "endpointsuffix",
        "defaultendpointsprotocol",
        "targetsessionattributes",
        "sslmode",
    };

    /// <summary>Returns the literal with everything masked except hosts and names.</summary>
    /// <param name="text">The value of a string literal.</param>
    /// <param name="isName">True if the literal's context shows that it is a name.</param>
    public static string RedactLiteral(string text, bool isName)
    {
        if (text.Length == 0)
        {
            return text;
        }

        if (UriEndpointParser.GetSchemePrefixLength(text, 0) > 0)
        {
            return Redaction.RedactText(text);
        }

        var address = EndpointParser.Parse(text);
        return address.Form switch
        {
            AddressForm.ConnectionString => RedactConnectionString(text, ';'),
            AddressForm.RedisConfiguration => RedactConnectionString(text, ','),
            AddressForm.HostAndPort when text.Split(',').All(IsHostOrDatabaseName) => text,
            AddressForm.Word when TopLevelDomains.HasPublicTopLevelDomain(text) && UrlPathRedactor.IsReadableName(text) => text,
            _ => isName ? RedactNameOrPath(text) : Redaction.Mask,
        };
    }

    private static string RedactNameOrPath(string text)
    {
        if (text.IndexOf('/') < 0)
        {
            return UrlPathRedactor.IsReadableName(text) ? text : Redaction.Mask;
        }

        return text[0] == '/' ? UrlPathRedactor.RedactPath(text) : UrlPathRedactor.RedactPath("/" + text).Substring(1);
    }

    /// <summary>
    /// Redacts the leading text of an interpolated or concatenated string. An incomplete URI authority is masked if it may be
    /// user information whose <c>@</c> comes later.
    /// </summary>
    /// <param name="text">The constant text at the start of the string.</param>
    /// <param name="isEntireString">True if the text is the entire string, so that nothing follows it.</param>
    /// <param name="isName">True if the surrounding code shows that the string is a name, such as that of a queue.</param>
    public static string RedactLeadingText(string text, bool isEntireString, bool isName)
    {
        var schemeLength = UriEndpointParser.GetSchemePrefixLength(text, 0);
        if (isEntireString || schemeLength == 0)
        {
            if (text.IndexOf('=') <= 0)
            {
                return RedactLiteral(text, isName);
            }

            // The text may end in the middle of a pair, as in "Host=db;Password={pw}".
            var separator = text.IndexOf(';') >= 0 || text.IndexOf(',') < 0 ? ';' : ',';
            return RedactConnectionString(text, separator);
        }

        return MayEndInUserInfo(text, schemeLength)
            ? text.Substring(0, schemeLength) + Redaction.Mask
            : Redaction.RedactText(text);
    }

    private static bool MayEndInUserInfo(string text, int authorityStart)
    {
        if (authorityStart == text.Length)
        {
            return false;
        }

        var isAuthorityComplete =
            HostPortParser.IndexOfAnyOutsidePlaceholders(text, authorityStart, text.Length, '/', '?', '#') >= 0;
        return !isAuthorityComplete
            && HostPortParser.IndexOfAnyOutsidePlaceholders(text, authorityStart, text.Length, ':', '@', '%') >= 0;
    }

    /// <summary>Redacts an MSBuild expression. Keeps names, functions and versions, and masks password-like words.</summary>
    public static string RedactMSBuildExpression(string text)
    {
        var redacted = new StringBuilder(text.Length);
        for (var position = 0; position < text.Length; )
        {
            var end = position;
            while (end < text.Length && IsMSBuildWordCharacter(text[end]))
            {
                end++;
            }

            var word = text.Substring(position, Math.Max(end, position + 1) - position);
            var isSeparator = end == position;
            var canShow =
                isSeparator || UrlPathRedactor.IsReadableName(word) || word.StartsWith("net", StringComparison.OrdinalIgnoreCase);
            redacted.Append(canShow ? word : Redaction.Mask);
            position += word.Length;
        }

        return Redaction.RedactText(redacted.ToString());
    }

    private static bool IsMSBuildWordCharacter(char c) => char.IsLetterOrDigit(c) || c is '!' or '#' or '&' or '~' or '_' or '-';

    private static string RedactConnectionString(string text, char separator)
    {
        var redacted = new StringBuilder(text.Length);
        foreach (var piece in SplitPairs(text, separator))
        {
            redacted.Append(redacted.Length == 0 ? "" : separator.ToString());
            var equals = piece.IndexOf('=');
            var value = piece.Substring(equals + 1).Trim();
            if (equals < 0)
            {
                redacted.Append(value.Length == 0 || IsHostOrDatabaseName(value) ? piece : Redaction.Mask);
            }
            else
            {
                var keyword = NameTokenizer.ToLowerAlphanumeric(piece.Substring(0, equals));
                var isSafeToShow =
                    value.Length == 0
                    || IsBooleanOrSmallNumber(value)
                    || (LocationKeywords.Contains(keyword) && IsHostOrDatabaseName(value));
                redacted.Append(piece, 0, equals + 1).Append(isSafeToShow ? Redaction.RedactText(value) : Redaction.Mask);
            }
        }

        return redacted.ToString();
    }

    /// <summary>Splits a connection string into its pairs. A value in quotes or braces can contain the separator.</summary>
    private static IEnumerable<string> SplitPairs(string text, char separator)
    {
        var start = 0;
        for (var index = 0; index < text.Length; index++)
        {
            if (text[index] == separator)
            {
                yield return text.Substring(start, index - start);
                start = index + 1;
            }
            else if (text[index] is '\'' or '"' or '{')
            {
                var close = text.IndexOf(text[index] == '{' ? '}' : text[index], index + 1);
                index = close < 0 ? text.Length : close;
            }
        }

        yield return text.Substring(start);
    }

    private static bool IsBooleanOrSmallNumber(string value) =>
        value.ToLowerInvariant() is "true" or "false" or "yes" or "no" or "on" or "off"
        || (value.Length <= 3 && value.All(char.IsDigit));

    /// <summary>Returns true for a host with an optional scheme and port, a database name, or a list of these.</summary>
    private static bool IsHostOrDatabaseName(string value) =>
        UriEndpointParser.GetSchemePrefixLength(value, 0) > 0
        || (
            value.All(c =>
                char.IsLetterOrDigit(c) || c is '.' or '-' or '_' or ':' or ',' or '\\' or '/' or '[' or ']' or '(' or ')'
            ) && !Redaction.IsLikelySecret(value)
        );
}
