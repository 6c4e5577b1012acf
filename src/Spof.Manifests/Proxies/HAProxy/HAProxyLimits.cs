using System.Globalization;

namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// How long HAProxy waits for a server, how often it sends a request and when it turns to another server, as a section and the <c>defaults</c> before it say. By itself it repeats
/// failed connections only, which the server never sees as requests; <c>retry-on</c> adds more.
/// </summary>
/// <param name="IsHttp">True in HTTP mode; a stream of bytes knows no requests.</param>
/// <param name="Server">The line <c>timeout server</c>; without it nothing ends a request.</param>
/// <param name="Retries">The line <c>retries</c>.</param>
/// <param name="RetryOn">The line <c>retry-on</c>.</param>
internal sealed record HAProxyLimits(bool IsHttp, HAProxyLine? Server, HAProxyLine? Retries, HAProxyLine? RetryOn)
{
    private const int DefaultRetries = 3;

    /// <summary>HAProxy counts milliseconds where no unit is written.</summary>
    private const double Unit = 0.001;

    public static HAProxyLimits None { get; } = new(false, null, null, null);

    /// <summary>True where each server is checked, whatever its own line says.</summary>
    public bool ChecksServers { get; private init; }

    /// <summary>True where a request whose server refuses goes to another one.</summary>
    public bool Redispatches { get; private init; }

    /// <summary>True where a check asks for a page, and not only for a connection.</summary>
    public bool ChecksPages { get; private init; }

    /// <summary>With what a line adds; the same where it speaks of something else.</summary>
    public HAProxyLimits With(HAProxyLine line) =>
        line.Words switch
        {
            ["mode", var mode, ..] => this with { IsHttp = mode == "http" },
            ["timeout", "server", _, ..] => this with { Server = line },
            ["retries", _, ..] => this with { Retries = line },
            ["retry-on", ..] => this with { RetryOn = line },
            ["option", "httpchk" or "tcp-check" or "external-check", ..] => this with { ChecksPages = true },
            ["option", "redispatch", ..] => this with { Redispatches = true },
            ["no", "option", "redispatch", ..] => this with { Redispatches = false },
            ["default-server", .. var options] => this with
            {
                ChecksServers = (ChecksServers || options.Contains("check")) && !options.Contains("no-check"),
            },
            _ => this,
        };

    public Resilience? ToClient()
    {
        if (!IsHttp)
        {
            return null;
        }

        var retries =
            Retries is null ? DefaultRetries
            : int.TryParse(Retries.Words[1], NumberStyles.None, CultureInfo.InvariantCulture, out var stated) ? stated
            : default(int?);
        var repeats = RetryOn?.Words.Skip(1).Any(e => e is not ("none" or "conn-failure")) == true;
        return Forwarding.ResilienceOfProxy(
            Server is null ? double.PositiveInfinity : DurationText.Seconds(Server.Words[2], Unit),
            repeats ? retries + 1 : 1,
            null,
            new[] { Server, repeats ? Retries : null, RetryOn }
                .OfType<HAProxyLine>()
                .Select(l => Forwarding.At(l.At, string.Join(' ', l.Words)))
        );
    }
}
