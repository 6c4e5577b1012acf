using System.Data.Common;
using System.Net;
using System.Text.RegularExpressions;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>Replaces the server in a URL or connection string with a relay, and keeps everything else.</summary>
internal static partial class AddressRewriter
{
    [GeneratedRegex(@"(?<scheme>[a-z][a-z0-9+.-]*)://(?<user>[^/;]*@)?(?<authority>[^/?;]*)", RegexOptions.IgnoreCase)]
    private static partial Regex Url { get; }

    /// <summary>Rewrites a value.</summary>
    /// <param name="value">A URL, a connection string, or a list of hosts. A list becomes a single host.</param>
    /// <param name="provider">The format of the connection string.</param>
    /// <param name="relay">The relay.</param>
    /// <param name="timeouts">Options to set in a connection string, each as <c>name=value</c>.</param>
    /// <exception cref="ArgumentException">The connection string is malformed.</exception>
    public static string Rewrite(string value, ConnectionProvider provider, IPEndPoint relay, IEnumerable<string> timeouts)
    {
        var parsed = EndpointParser.Parse(value, provider);

        // A TLS certificate is checked against the host name.
        var host = parsed.Endpoints is [{ Host: "localhost" }, ..] ? "localhost" : relay.Address.ToString();
        var authority = $"{host}:{relay.Port}";
        if (parsed.Form == AddressForm.ConnectionString)
        {
            return RewriteConnectionString(value, parsed.Provider, host, relay.Port, timeouts);
        }

        if (parsed.Form == AddressForm.Uri)
        {
            return Url.Replace(value, "${scheme}://${user}" + authority, count: 1);
        }

        if (parsed.Form != AddressForm.RedisConfiguration)
        {
            return authority;
        }

        var options = value.Split(',').Where(item => item.Contains('=', StringComparison.Ordinal));
        return string.Join(',', [authority, .. options, .. timeouts]);
    }

    /// <summary>Replaces the user and the password in a URL or connection string. Any other value stays as it is.</summary>
    public static string ReplaceLogin(string value, ConnectionProvider provider, ServerLogin login)
    {
        switch (EndpointParser.Parse(value, provider).Form)
        {
            case AddressForm.Uri:
                return Url.Replace(value, $"${{scheme}}://{login.FormatUserInfo()}${{authority}}", count: 1);
            case AddressForm.RedisConfiguration:
                return string.Join(
                    ',',
                    value.Split(',').Where(item => item.Split('=') is not [var key, _, ..] || !IsLoginKey(key))
                );
            case AddressForm.ConnectionString:
                var builder = new DbConnectionStringBuilder { ConnectionString = value };
                builder.Keys.Cast<string>().Where(IsLoginKey).ToList().ForEach(key => builder.Remove(key));
                (builder["User ID"], builder["Password"]) = (login.User, login.Password);
                return builder.ConnectionString;
            default:
                return value;
        }

        static bool IsLoginKey(string key) => Redaction.IsUserKey(key) || Redaction.IsSecretKey(key);
    }

    /// <summary>Returns a URL for a program or stub, which serve plain HTTP. It keeps the path and query of a value.</summary>
    public static string RewriteAsHttp(string? value, IPEndPoint relay) => ReplaceOrigin(value, $"http://{relay}");

    /// <summary>Returns a URL for the test issuer. It uses HTTPS on Linux, where the programs trust its certificate.</summary>
    public static string RewriteAsAuthority(string? value, IPEndPoint relay) =>
        ReplaceOrigin(value, $"{(OperatingSystem.IsLinux() ? "https" : "http")}://localhost:{relay.Port}");

    private static string ReplaceOrigin(string? value, string origin) =>
        value is not null && Url.Match(value) is { Success: true } url
            ? $"{value[..url.Index]}{origin}{value[(url.Index + url.Length)..]}"
            : origin;

    private static string RewriteConnectionString(
        string value,
        ConnectionProvider provider,
        string host,
        int port,
        IEnumerable<string> timeouts
    )
    {
        var builder = new DbConnectionStringBuilder { ConnectionString = value };
        var serverKeys = builder.Keys.Cast<string>().Where(IsServerKey).ToList();
        if (serverKeys.Count == 0 || Url.IsMatch((string)builder[serverKeys[0]]))
        {
            // The address is a URL under a key such as Endpoint.
            return Url.Replace(value, $"${{scheme}}://${{user}}{host}:{port}");
        }

        if (provider == ConnectionProvider.SqlServer)
        {
            serverKeys.ForEach(key => builder[key] = $"tcp:{host},{port}");
        }
        else
        {
            serverKeys.ForEach(key => builder[key] = host);
            builder["Port"] = port;
        }

        foreach (var option in timeouts.Select(option => option.Split('=')))
        {
            builder[option[0]] = option[1];
        }

        return builder.ConnectionString;
    }

    private static bool IsServerKey(string key) =>
        ConnectionStringParser.ServerKeys.Contains(string.Concat(key.Where(char.IsLetter)), StringComparer.OrdinalIgnoreCase);
}
