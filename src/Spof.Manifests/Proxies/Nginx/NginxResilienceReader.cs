using System.Globalization;

namespace Spof.Manifests.Proxies.Nginx;

/// <summary>Reads nginx's upstream timeout, retry and failover settings (ngx_http_proxy_module and similar modules).</summary>
internal static class NginxResilienceReader
{
    /// <summary>The default <c>proxy_read_timeout</c>, which applies before a response and between two reads.</summary>
    private const double DefaultReadTimeoutSeconds = 60;

    /// <summary>Reads the timeout and the number of attempts that apply to a forwarded request.</summary>
    /// <param name="pass">The directive that forwards the request, such as <c>proxy_pass</c>.</param>
    /// <param name="scopes">The enclosing blocks, innermost first. Inner directives override outer ones.</param>
    /// <param name="serverCount">The number of upstream servers. Each is tried at most once per request.</param>
    public static Resilience ReadResilience(
        NginxDirective pass,
        IReadOnlyList<IReadOnlyList<NginxDirective>> scopes,
        int serverCount
    )
    {
        var module = pass.Name[..^"_pass".Length];
        var readTimeout = Find("read_timeout");
        var nextUpstream = Find("next_upstream");
        var tries = Find("next_upstream_tries");
        var isRetryDisabled = nextUpstream?.FirstArgument == "off";
        var maxTries =
            int.TryParse(tries?.FirstArgument, NumberStyles.None, CultureInfo.InvariantCulture, out var configuredTries)
            && configuredTries > 0
                ? configuredTries
                : serverCount;
        var timeoutSeconds = readTimeout is null
            ? DefaultReadTimeoutSeconds
            : ProxyDurationParser.ParseSeconds(readTimeout.FirstArgument);
        var attempts = isRetryDisabled ? 1 : Math.Max(1, Math.Min(serverCount, maxTries));
        var defaultTimeoutName = readTimeout is null ? $"nginx {module}_read_timeout" : null;
        var evidence = new[] { readTimeout, nextUpstream, tries }
            .OfType<NginxDirective>()
            .Select(d => ProxyResilience.CreateEvidence(d.At, $"{d.Name} {string.Join(' ', d.Arguments)}"));
        return ProxyResilience.Create(timeoutSeconds, attempts, defaultTimeoutName, evidence);

        NginxDirective? Find(string setting) => FindModuleSetting(pass, scopes, setting);
    }

    /// <summary>Returns the failover weakness of a pass directive, or null if it has none.</summary>
    /// <remarks>
    /// Without active health checks, nginx detects failures only through failed requests. By default, it does not retry a POST
    /// that has reached a server.
    /// </remarks>
    public static Weakness? FindFailoverWeakness(
        NginxDirective pass,
        IReadOnlyList<IReadOnlyList<NginxDirective>> scopes,
        NginxDirective? upstream
    )
    {
        var nextUpstreamConditions = FindModuleSetting(pass, scopes, "next_upstream")?.Arguments ?? [];
        var module = pass.Name[..^"_pass".Length];
        if (scopes[0].Any(d => d.Name == "health_check"))
        {
            return null;
        }

        if (
            nextUpstreamConditions.Contains("off")
            && upstream?.Block!.Where(d => d.Name == "server").All(d => d.Arguments.Contains("max_fails=0")) == true
        )
        {
            return BackendFailover.CreateNoFailoverWeakness(
                "nginx",
                new(
                    $"Remove '{module}_next_upstream off' or 'max_fails=0'.",
                    "Without 'off', a GET request may reach two backends."
                )
            );
        }

        var detectsHangs =
            FindModuleSetting(pass, scopes, "read_timeout") is { } readTimeout
            && ProxyDurationParser.ParseSeconds(readTimeout.FirstArgument) <= BackendFailover.TypicalClientTimeoutSeconds;
        var partialFailover = BackendFailover.CreatePartialFailoverWeakness(
            "nginx",
            detectsHangs,
            detectsErrors: nextUpstreamConditions.Contains("http_503"),
            new(
                $"Set '{module}_read_timeout' to a few seconds and '{module}_next_upstream error timeout http_503'.",
                "Slower responses then fail."
            )
        );
        if (partialFailover is not null || nextUpstreamConditions.Contains("non_idempotent"))
        {
            return partialFailover;
        }

        return new Weakness(
            WeaknessKind.PartialFailover,
            "nginx does not retry a POST on another backend after an error response.",
            new($"Add 'non_idempotent' to '{module}_next_upstream' if a POST can safely run twice.")
        );
    }

    private static NginxDirective? FindModuleSetting(
        NginxDirective pass,
        IReadOnlyList<IReadOnlyList<NginxDirective>> scopes,
        string setting
    ) =>
        scopes
            .Select(s => s.LastOrDefault(d => d.Name == pass.Name[..^"pass".Length] + setting))
            .FirstOrDefault(d => d is not null);
}
