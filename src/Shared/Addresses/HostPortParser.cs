using System.Globalization;

namespace Spof.Shared;

/// <summary>
/// Parses <c>host</c>, <c>host:port</c> and <c>[IPv6]:port</c>. A placeholder such as <c>${DB_HOST:-db}</c> is treated as a
/// single opaque host.
/// </summary>
internal static class HostPortParser
{
    /// <summary>
    /// Returns the host and optional port, or null if the text is not a valid host. Invalid text is never returned, because it may
    /// be part of a secret.
    /// </summary>
    public static (string Host, int? Port)? ParseHostAndPort(string text)
    {
        text = text.Trim();
        if (text.Length is 0 or > 300)
        {
            return null;
        }

        if (text[0] == '[')
        {
            return ParseBracketedIPv6(text);
        }

        var colon = IndexOfAnyOutsidePlaceholders(text, 0, text.Length, ':');
        if (colon < 0)
        {
            return IsHost(text) ? (Normalize(text), null) : null;
        }

        var host = text.Substring(0, colon);
        var rest = text.Substring(colon + 1);
        if (!IsHost(host))
        {
            return null;
        }

        if (ParsePort(rest) is { } number)
        {
            return (Normalize(host), number);
        }

        return IsPlaceholder(rest) ? (Normalize(host), null) : null;
    }

    private static (string Host, int? Port)? ParseBracketedIPv6(string text)
    {
        var close = text.IndexOf(']');
        if (close < 0 || text.IndexOf(':') > close || text.IndexOf(':') < 0)
        {
            return null;
        }

        var address = HostClassifier.Normalize(text.Substring(0, close + 1));
        if (HostClassifier.ParseIpAddress(address) is null)
        {
            return null;
        }

        var suffix = text.Substring(close + 1);
        if (suffix.Length == 0)
        {
            return (address, null);
        }

        return suffix[0] == ':' && ParsePort(suffix.Substring(1)) is { } port ? (address, port) : null;
    }

    public static int? ParsePort(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port is > 0 and <= 65535
            ? port
            : null;

    /// <summary>Returns true if the text can be a host: it consists of letters, digits, '-', '.', '_' and placeholders.</summary>
    public static bool IsHost(string text)
    {
        if (text.Length is 0 or > 253)
        {
            return false;
        }

        if (text is "." or "*" or "+" or "(local)" or "(localdb)")
        {
            return true;
        }

        var depth = 0;
        foreach (var c in text)
        {
            switch (c)
            {
                case '{' or '<':
                    depth++;
                    break;
                case '}' or '>':
                    depth--;
                    break;
                case '$' or '#' or '%':
                    break;
                default:
                    if (depth == 0 && !char.IsLetterOrDigit(c) && c is not ('-' or '.' or '_'))
                    {
                        return false;
                    }

                    break;
            }
        }

        return depth == 0 && (text.Any(char.IsLetterOrDigit));
    }

    /// <summary>Returns the index of the first of the characters that is outside placeholder braces, or -1.</summary>
    public static int IndexOfAnyOutsidePlaceholders(string text, int start, int end, params char[] characters)
    {
        var depth = 0;
        for (var i = start; i < end; i++)
        {
            var c = text[i];
            if (c is '{' or '<')
            {
                depth++;
            }
            else if (c is '}' or '>' && depth > 0)
            {
                depth--;
            }
            else if (depth == 0 && Array.IndexOf(characters, c) >= 0)
            {
                return i;
            }
        }

        // An unclosed brace does not start a placeholder.
        return depth == 0 ? -1 : text.IndexOfAny(characters, start, end - start);
    }

    /// <summary>
    /// Splits the text at separators outside placeholder braces. Entries are trimmed and empty ones are skipped.
    /// </summary>
    public static IEnumerable<string> SplitOutsidePlaceholders(string text, params char[] separators)
    {
        var start = 0;
        while (start <= text.Length)
        {
            var end = IndexOfAnyOutsidePlaceholders(text, start, text.Length, separators);
            end = end < 0 ? text.Length : end;
            var piece = text.Substring(start, end - start).Trim();
            if (piece.Length > 0)
            {
                yield return piece;
            }

            start = end + 1;
        }
    }

    private static bool IsPlaceholder(string text) =>
        text.Length > 2 && (text[0] is '{' or '<' or '$' or '#' or '%') && text[text.Length - 1] is '}' or '>' or '%' or '#';

    /// <summary>Normalizes a host. The listener wildcards <c>*</c> and <c>+</c> become <c>0.0.0.0</c>.</summary>
    private static string Normalize(string host) => host is "*" or "+" ? "0.0.0.0" : HostClassifier.Normalize(host);

    /// <summary>Returns the service name from <c>_name.service</c>, the service discovery syntax for a named endpoint.</summary>
    public static string RemoveEndpointName(string host) =>
        host.StartsWith("_", StringComparison.Ordinal) && host.Split('.') is [_, var service] ? service : host;
}
