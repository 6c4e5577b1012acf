using System.Globalization;

namespace Spof.Manifests.Proxies.Nginx;

/// <summary>How long nginx waits for an upstream, and to how many of its servers it passes one request (ngx_http_proxy_module and its siblings).</summary>
internal static class NginxLimits
{
    /// <summary>Default of <c>proxy_read_timeout</c>: the time until an answer begins, and between two pieces of it.</summary>
    private const double DefaultSeconds = 60;

    /// <param name="pass">The directive that passes the request on.</param>
    /// <param name="scopes">The blocks around it, innermost first: a directive of an inner one replaces that of an outer one.</param>
    /// <param name="servers">Servers of the upstream; none of them is asked twice for one request.</param>
    public static Resilience LimitsOfPass(NginxDirective pass, IReadOnlyList<IReadOnlyList<NginxDirective>> scopes, int servers)
    {
        var module = pass.Name[..^"_pass".Length];
        var wait = Find("read_timeout");
        var next = Find("next_upstream");
        var tries = Find("next_upstream_tries");
        var isOff = next?.First == "off";
        var most =
            int.TryParse(tries?.First, NumberStyles.None, CultureInfo.InvariantCulture, out var stated) && stated > 0
                ? stated
                : servers;
        return Forwarding.ResilienceOfProxy(
            wait is null ? DefaultSeconds : DurationText.Seconds(wait.First),
            isOff ? 1 : Math.Max(1, Math.Min(servers, most)),
            wait is null ? $"nginx {module}_read_timeout" : null,
            new[] { wait, next, tries }
                .OfType<NginxDirective>()
                .Select(d => Forwarding.At(d.At, $"{d.Name} {string.Join(' ', d.Arguments)}"))
        );

        NginxDirective? Find(string setting) => Setting(pass, scopes, setting);
    }

    /// <summary>Without active checks nginx learns of a loss by the requests that fail. A POST that has reached a server goes to no other one unless it is told so.</summary>
    public static Weakness? FailoverOfPass(
        NginxDirective pass,
        IReadOnlyList<IReadOnlyList<NginxDirective>> scopes,
        NginxDirective? upstream
    )
    {
        var next = Setting(pass, scopes, "next_upstream")?.Arguments ?? [];
        var module = pass.Name[..^"_pass".Length];
        return scopes[0].Any(d => d.Name == "health_check") ? null
            : next.Contains("off")
            && upstream?.Block!.Where(d => d.Name == "server").All(d => d.Arguments.Contains("max_fails=0")) == true
                ? BackendFailover.None(
                    "nginx",
                    new(
                        $"Remove '{module}_next_upstream off' or 'max_fails=0'.",
                        "Without 'off', a GET request may reach two backends."
                    )
                )
            : BackendFailover.Partial(
                "nginx",
                Setting(pass, scopes, "read_timeout") is { } wait && DurationText.Seconds(wait.First) <= BackendFailover.Patience,
                next.Contains("http_503"),
                new(
                    $"Set '{module}_read_timeout' to a few seconds and '{module}_next_upstream error timeout http_503'.",
                    "Slower responses then fail."
                )
            )
                ?? (
                    next.Contains("non_idempotent")
                        ? null
                        : new Weakness(
                            WeaknessKind.PartialFailover,
                            "nginx does not retry a POST on another backend after an error response.",
                            new($"Add 'non_idempotent' to '{module}_next_upstream' if a POST can safely run twice.")
                        )
                );
    }

    private static NginxDirective? Setting(
        NginxDirective pass,
        IReadOnlyList<IReadOnlyList<NginxDirective>> scopes,
        string setting
    ) =>
        scopes
            .Select(s => s.LastOrDefault(d => d.Name == pass.Name[..^"pass".Length] + setting))
            .FirstOrDefault(d => d is not null);
}
