using Spof.Shared;

namespace Spof.Manifests.Proxies;

/// <summary>
/// Parses proxy addresses: <c>host</c>, <c>host:port</c>, <c>[ipv6]:port</c> and <c>scheme://host:port/path</c>.
/// </summary>
internal static class ProxyAddressParser
{
    /// <summary>Parses a backend address. Returns null for a socket file, an unresolved variable or an empty string.</summary>
    public static EndpointAddress? Parse(string text)
    {
        var rest = text.AsSpan().Trim();
        string? scheme = null;
        var separator = rest.IndexOf("://");
        if (separator > 0)
        {
            scheme = rest[..separator].ToString().ToLowerInvariant();
            rest = rest[(separator + 3)..];
        }

        if (rest.StartsWith("unix:") || rest.StartsWith("/"))
        {
            return null;
        }

        rest = rest[UriEndpointParser.SkipUserInfo(rest.ToString(), 0, rest.Length, isWeb: true)..];
        var slash = rest.IndexOf('/');
        var path = slash < 0 || slash == rest.Length - 1 ? null : rest[slash..].ToString();
        var authority = slash < 0 ? rest : rest[..slash];
        var (host, port) = SplitHostAndPort(authority);
        var name = host.ToString().TrimEnd('.').ToLowerInvariant();
        if (name.Length == 0 || name.AsSpan().IndexOfAny("${}<>* ") >= 0)
        {
            return null;
        }

        return new EndpointAddress(name, port, scheme, path is null || path.Contains('$') ? null : Redaction.RedactPath(path));
    }

    /// <summary>Returns the port of a listen address such as <c>80</c>, <c>*:80</c> or <c>[::]:80</c>, or null.</summary>
    public static int? ParseListenPort(string text)
    {
        var colon = text.LastIndexOf(':');
        var digits = text.AsSpan(colon + 1);
        var dash = digits.IndexOf('-');
        return ParsePort(dash > 0 ? digits[..dash] : digits);
    }

    private static (string Host, int? Port) SplitHostAndPort(ReadOnlySpan<char> authority)
    {
        if (authority.StartsWith("[") && authority.IndexOf(']') is > 0 and var close)
        {
            var port = close + 2 < authority.Length ? ParsePort(authority[(close + 2)..]) : null;
            return (authority[1..close].ToString(), port);
        }

        var colon = authority.LastIndexOf(':');
        var hasSingleColon = colon >= 0 && authority.IndexOf(':') == colon;
        if (!hasSingleColon)
        {
            return (authority.ToString(), null);
        }

        return (authority[..colon].ToString(), ParsePort(authority[(colon + 1)..]));
    }

    private static int? ParsePort(ReadOnlySpan<char> digits) => HostPortParser.ParsePort(digits.ToString());
}
