using System.Globalization;
using Spof.Manifests.Proxies;
using Spof.Manifests.Proxies.Envoy;
using Spof.Manifests.Proxies.HAProxy;
using Spof.Manifests.Proxies.Nginx;
using Spof.Manifests.Proxies.Yarp;
using Spof.Manifests.Tests.Kubernetes;
using Spof.Model;

namespace Spof.Manifests.Tests.Proxies;

/// <summary>Tests the timeouts and retries of proxies.</summary>
public class ProxyLimitTests
{
    /// <summary>
    /// Formats the limits, for example "3 x 20 s in 30 s". Uses "(default)" for a timeout that is not configured and "?" for an
    /// unknown one.
    /// </summary>
    private static string FormatLimits(Resilience? client)
    {
        if (client is null)
        {
            return "?";
        }

        var attempts = client.HasRetry switch
        {
            true => client.Retries + 1,
            false => 1,
            null => null,
        };
        return $"{attempts?.ToString(CultureInfo.InvariantCulture) ?? "?"} x {Time(client.TimeoutSeconds)} in {(client.IsUnlimited ? "any time" : Time(client.TotalSeconds))}"
            + (client.DefaultLimit is null ? "" : " (default)");

        static string Time(double? seconds) => seconds is { } known ? known.ToString(CultureInfo.InvariantCulture) + " s" : "?";
    }

    private static string[] ParseLimits(IProxyConfigParser parser, string text) =>
        [.. ProxyText.Parse(parser, text).Routes.Select(r => FormatLimits(r.BackendResilience))];

    [Theory]
    [InlineData("30", 30d)]
    [InlineData("500ms", 0.5)]
    [InlineData("1m30s", 90d)]
    [InlineData("1.5s", 1.5)]
    [InlineData("soon", null)]
    [InlineData("", null)]
    public void Durations(string text, double? seconds) => Assert.Equal(seconds, ProxyDurationParser.ParseSeconds(text));

    [Fact]
    public void Nginx_inherits_from_outer_blocks_and_tries_each_server_once()
    {
        Assert.Equal(
            ["1 x 20 s in 20 s", "3 x 5 s in 15 s", "2 x 20 s in 40 s", "1 x 20 s in 20 s"],
            ParseLimits(
                new NginxConfigParser(),
                """
                http {
                  proxy_read_timeout 20s;
                  upstream three { server a; server b; server c; }
                  server {
                    listen 80;
                    location /one { proxy_pass http://api; }
                    location /three { proxy_read_timeout 5; proxy_pass http://three; }
                    location /two { proxy_next_upstream_tries 2; proxy_pass http://three; }
                    location /off { proxy_next_upstream off; proxy_pass http://three; }
                  }
                }
                """
            )
        );
        var silent = ProxyText
            .Parse(new NginxConfigParser(), "server { listen 80; location / { proxy_pass http://api; } }")
            .Routes[0]
            .BackendResilience;
        Assert.Equal(("1 x 60 s in 60 s (default)", 0), (FormatLimits(silent), silent!.Evidence.Length));
    }

    [Fact]
    public void An_nginx_stream_has_no_request_limits() =>
        Assert.Equal(["?"], ParseLimits(new NginxConfigParser(), "stream { server { listen 5432; proxy_pass db:5432; } }"));

    [Fact]
    public void HAProxy_inherits_timeouts_from_the_preceding_defaults_and_retries_only_if_configured()
    {
        const string Defaults = "defaults\n  mode http\n  timeout server 30s\n  retries 2\n";
        const string Listen = "listen web\n  bind :80\n  server a a:80\n";
        Assert.Equal(["1 x 30 s in 30 s"], ParseLimits(new HAProxyConfigParser(), Defaults + Listen));
        Assert.Equal(
            ["3 x 1.5 s in 4.5 s"],
            ParseLimits(
                new HAProxyConfigParser(),
                Defaults + Listen + "  timeout server 1500\n  retry-on conn-failure response-timeout\n"
            )
        );
        Assert.Equal(["1 x ? in any time"], ParseLimits(new HAProxyConfigParser(), "defaults\n  mode http\n" + Listen));
        Assert.Equal(["?"], ParseLimits(new HAProxyConfigParser(), Listen));
    }

    [Theory]
    [InlineData("{ cluster: api }", "1 x 15 s in 15 s (default)")]
    [InlineData(
        "{ cluster: api, timeout: 30s, retry_policy: { retry_on: 5xx, num_retries: 3, per_try_timeout: 4s } }",
        "4 x 4 s in 16 s"
    )]
    [InlineData("{ cluster: api, timeout: 0s }", "1 x ? in any time")]
    public void Envoy_routes_have_a_timeout_unless_it_is_disabled(string route, string expected) =>
        Assert.Equal(
            [expected],
            ParseLimits(
                new EnvoyConfigParser(),
                $$"""
                static_resources:
                  listeners:
                  - filter_chains:
                    - filters:
                      - typed_config: { route_config: { virtual_hosts: [ { domains: ["*"], routes: [ { match: { prefix: / }, route: {{route}} } ] } ] } }
                  clusters:
                  - name: api
                    hosts: [ { socket_address: { address: api, port_value: 80 } } ]
                """
            )
        );

    [Theory]
    [InlineData("", "", "1 x 100 s in 100 s (default)")]
    [InlineData("", "\"HttpRequest\": { \"ActivityTimeout\": \"00:00:20\" },", "1 x 20 s in 20 s")]
    [InlineData("\"Timeout\": \"00:00:05\",", "\"HttpRequest\": { \"ActivityTimeout\": \"00:00:20\" },", "1 x 5 s in 5 s")]
    public void Yarp_uses_the_timeout_of_the_route_or_cluster(string route, string cluster, string expected) =>
        Assert.Equal(
            [expected],
            ParseLimits(
                new YarpConfigParser(),
                $$"""
                { "ReverseProxy": {
                  "Routes": { "r": { {{route}} "ClusterId": "c", "Match": { "Path": "/api" } } },
                  "Clusters": { "c": { {{cluster}} "Destinations": { "d": { "Address": "http://api" } } } } } }
                """
            )
        );

    [Theory]
    [InlineData("{ }", "?")]
    [InlineData("""{ nginx.ingress.kubernetes.io/proxy-read-timeout: "30" }""", "? x 30 s in ?")]
    [InlineData(
        """{ nginx.ingress.kubernetes.io/proxy-read-timeout: "10", nginx.ingress.kubernetes.io/proxy-next-upstream-tries: "3" }""",
        "3 x 10 s in 30 s"
    )]
    [InlineData("""{ nginx.ingress.kubernetes.io/proxy-next-upstream: "off" }""", "1 x ? in ?")]
    public void An_Ingress_takes_its_timeouts_and_retries_from_annotations(string annotations, string expected) =>
        Assert.Equal(
            expected,
            FormatLimits(
                KubernetesText
                    .Read(
                        $$"""
                        apiVersion: networking.k8s.io/v1
                        kind: Ingress
                        metadata: { name: shop, annotations: {{annotations}} }
                        spec: { rules: [ { http: { paths: [ { path: /, backend: { service: { name: api, port: { number: 80 } } } } ] } } ] }
                        """
                    )
                    .Routes[0]
                    .BackendResilience
            )
        );

    [Theory]
    [InlineData("", "?")]
    [InlineData("timeouts: { request: 10s, backendRequest: 3s }, retry: { attempts: 2 },", "3 x 3 s in 9 s")]
    [InlineData("timeouts: { request: 10s },", "? x 10 s in 10 s")]
    public void A_Gateway_API_rule_has_its_declared_timeouts_and_retries(string rule, string expected) =>
        Assert.Equal(
            expected,
            FormatLimits(
                KubernetesText
                    .Read(
                        $$"""
                        apiVersion: gateway.networking.k8s.io/v1
                        kind: HTTPRoute
                        metadata: { name: shop }
                        spec: { parentRefs: [ { name: web } ], rules: [ { {{rule}} backendRefs: [ { name: api, port: 80 } ] } ] }
                        """
                    )
                    .Routes[0]
                    .BackendResilience
            )
        );
}
