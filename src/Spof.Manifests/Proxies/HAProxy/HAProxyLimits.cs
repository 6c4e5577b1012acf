using System.Globalization;

namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// Holds the timeout, retry and failover settings of an HAProxy section and its <c>defaults</c>. By default, HAProxy retries
/// only failed connections, which never reach the server as requests; <c>retry-on</c> enables other retries.
/// </summary>
/// <param name="IsHttp">Whether the section is in HTTP mode. TCP mode has no concept of requests.</param>
/// <param name="Server">The <c>timeout server</c> line, or null if requests never time out.</param>
/// <param name="Retries">The <c>retries</c> line, or null.</param>
/// <param name="RetryOn">The <c>retry-on</c> line, or null.</param>
internal sealed record HAProxyLimits(bool IsHttp, HAProxyLine? Server, HAProxyLine? Retries, HAProxyLine? RetryOn)
{
    private const int DefaultRetries = 3;

    /// <summary>HAProxy interprets a duration without a unit as milliseconds.</summary>
    private const double Unit = 0.001;

    public static HAProxyLimits None { get; } = new(false, null, null, null);

    /// <summary>Gets whether <c>default-server</c> enables health checks for all servers.</summary>
    public bool ChecksServers { get; private init; }

    /// <summary>Gets whether a request is sent to another server when its server refuses the connection.</summary>
    public bool Redispatches { get; private init; }

    /// <summary>Gets whether health checks send a request instead of only opening a connection.</summary>
    public bool ChecksPages { get; private init; }

    /// <summary>Returns a copy with the setting of a line applied, or this instance if the line is unrelated.</summary>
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

        var repeats = RetryOn?.Words.Skip(1).Any(e => e is not ("none" or "conn-failure")) == true;
        var timeoutSeconds = Server is null ? double.PositiveInfinity : DurationText.Seconds(Server.Words[2], Unit);
        var attempts = repeats ? GetRetryCount() + 1 : 1;
        var evidence = new[] { Server, repeats ? Retries : null, RetryOn }
            .OfType<HAProxyLine>()
            .Select(l => Forwarding.At(l.At, string.Join(' ', l.Words)));
        return Forwarding.ResilienceOfProxy(timeoutSeconds, attempts, null, evidence);
    }

    private int? GetRetryCount()
    {
        if (Retries is null)
        {
            return DefaultRetries;
        }

        return int.TryParse(Retries.Words[1], NumberStyles.None, CultureInfo.InvariantCulture, out var count) ? count : null;
    }
}
