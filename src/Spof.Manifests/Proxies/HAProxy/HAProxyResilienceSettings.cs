using System.Globalization;

namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>
/// Holds the timeout, retry and failover settings of an HAProxy section and its <c>defaults</c>. By default, HAProxy retries
/// only failed connections, which never reach the server as requests; <c>retry-on</c> enables other retries.
/// </summary>
/// <param name="IsHttp">Whether the section is in HTTP mode. TCP mode has no concept of requests.</param>
/// <param name="ServerTimeoutLine">The <c>timeout server</c> line, or null if requests never time out.</param>
/// <param name="RetriesLine">The <c>retries</c> line, or null.</param>
/// <param name="RetryOnLine">The <c>retry-on</c> line, or null.</param>
internal sealed record HAProxyResilienceSettings(
    bool IsHttp,
    HAProxyLine? ServerTimeoutLine,
    HAProxyLine? RetriesLine,
    HAProxyLine? RetryOnLine
)
{
    private const int DefaultRetries = 3;

    /// <summary>HAProxy interprets a duration without a unit as milliseconds.</summary>
    private const double DefaultUnitSeconds = 0.001;

    public static HAProxyResilienceSettings Default { get; } =
        new(IsHttp: false, ServerTimeoutLine: null, RetriesLine: null, RetryOnLine: null);

    /// <summary>Gets whether <c>default-server</c> enables health checks for all servers.</summary>
    public bool HasDefaultHealthCheck { get; private init; }

    /// <summary>Gets whether a request is sent to another server when its server refuses the connection.</summary>
    public bool IsRedispatchEnabled { get; private init; }

    /// <summary>Gets whether health checks send a request instead of only opening a connection.</summary>
    public bool HasApplicationLevelCheck { get; private init; }

    /// <summary>Returns a copy with the setting of a line applied, or this instance if the line is unrelated.</summary>
    public HAProxyResilienceSettings WithLine(HAProxyLine line) =>
        line.Words switch
        {
            ["mode", var mode, ..] => this with { IsHttp = mode == "http" },
            ["timeout", "server", _, ..] => this with { ServerTimeoutLine = line },
            ["retries", _, ..] => this with { RetriesLine = line },
            ["retry-on", ..] => this with { RetryOnLine = line },
            ["option", "httpchk" or "tcp-check" or "external-check", ..] => this with { HasApplicationLevelCheck = true },
            ["option", "redispatch", ..] => this with { IsRedispatchEnabled = true },
            ["no", "option", "redispatch", ..] => this with { IsRedispatchEnabled = false },
            ["default-server", .. var options] => this with
            {
                HasDefaultHealthCheck = (HasDefaultHealthCheck || options.Contains("check")) && !options.Contains("no-check"),
            },
            _ => this,
        };

    public Resilience? ToResilience()
    {
        if (!IsHttp)
        {
            return null;
        }

        var retriesRequests = RetryOnLine?.Words.Skip(1).Any(e => e is not ("none" or "conn-failure")) == true;
        var timeoutSeconds = ServerTimeoutLine is null
            ? double.PositiveInfinity
            : ProxyDurationParser.ParseSeconds(ServerTimeoutLine.Words[2], DefaultUnitSeconds);
        var attempts = retriesRequests ? GetRetryCount() + 1 : 1;
        var evidence = new[] { ServerTimeoutLine, retriesRequests ? RetriesLine : null, RetryOnLine }
            .OfType<HAProxyLine>()
            .Select(l => ProxyResilience.CreateEvidence(l.At, string.Join(' ', l.Words)));
        return ProxyResilience.Create(timeoutSeconds, attempts, defaultTimeoutName: null, evidence);
    }

    private int? GetRetryCount()
    {
        if (RetriesLine is null)
        {
            return DefaultRetries;
        }

        return int.TryParse(RetriesLine.Words[1], NumberStyles.None, CultureInfo.InvariantCulture, out var count) ? count : null;
    }
}
