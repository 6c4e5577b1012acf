using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>
/// Verifies that the proxy configuration determines whether the backends "a" and "b" are fully, partly or not redundant.
/// </summary>
public sealed class ProxyFailoverTests
{
    private const string Partly = "in part";

    private static SmallSystem CreateSystemBehindProxy(string image, string path, string text) =>
        new SmallSystem()
            .AddFile("proxy.conf", text)
            .AddFile(
                "compose.yaml",
                $$"""
                services:
                  door: { image: {{image}}, ports: ['80:80'], volumes: ['./proxy.conf:{{path}}'] }
                  a: { image: acme/a }
                  b: { image: acme/b }
                """
            );

    /// <summary>Returns the backends that are individually required.</summary>
    private static async Task<string> GetRequiredBackendsAsync(SmallSystem system)
    {
        var assessment = await system.ScanAsync();
        var findings = assessment.Findings;
        var needed = findings
            .Where(f => f is { RuleId: "SPOF7001", Verdict: OutageCertainty.Certain, NodeName: "a" or "b" })
            .ToArray();
        Assert.All(needed, f => Assert.DoesNotContain("instances", f.Fix, StringComparison.Ordinal));
        Assert.Equal(
            needed.Select(f => f.NodeId).Order(),
            assessment.Targets[0].Advice.SingleOrDefault(a => a.Kind == FixKind.Setting)?.Effect.Removes ?? []
        );
        return string.Join(
            ' ',
            needed.Select(f => f.NodeName).Order().Concat(findings.Where(f => f.RuleId == "SPOF7012").Select(_ => Partly))
        );
    }

    [Fact]
    public async Task Advice_for_backends_on_one_host_changes_the_proxy_and_then_separates_them()
    {
        var scan = await CreateSystemBehindProxy("caddy", "/etc/caddy/Caddyfile", ":80 {\n reverse_proxy a:80 b:80\n}\n")
            .ScanAsync();

        Assert.Matches(
            @"^Add 'health_uri'.*\. Then move the backends to separate hosts",
            scan.Targets[0].Advice.Single(a => a.Kind == FixKind.Setting).Text
        );
    }

    [Theory]
    [InlineData("", Partly)]
    [InlineData("proxy_read_timeout 3s; proxy_next_upstream error timeout http_503;", Partly)]
    [InlineData("proxy_read_timeout 3s; proxy_next_upstream error timeout http_503 non_idempotent;", "")]
    public async Task Nginx(string settings, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                CreateSystemBehindProxy(
                    "nginx",
                    "/etc/nginx/conf.d/site.conf",
                    $"upstream both {{ server a; server b; }}\nserver {{ listen 80; location / {{ proxy_pass http://both; {settings} }} }}"
                )
            )
        );

    [Theory]
    [InlineData("", "", "", "a b")]
    [InlineData("option httpchk", "", "", "a b")]
    [InlineData("option redispatch", "", "backup check", "a")]
    [InlineData("option redispatch", "", "", Partly)]
    [InlineData("", "check", "", "b")]
    [InlineData("", "check", "check", Partly)]
    [InlineData("option httpchk", "check", "backup", "")]
    public async Task HAProxy(string option, string a, string b, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                CreateSystemBehindProxy(
                    "haproxy",
                    "/usr/local/etc/haproxy/haproxy.cfg",
                    $"listen web\n mode http\n bind :80\n {option}\n server a a:80 {a}\n server b b:80 {b}\n"
                )
            )
        );

    [Theory]
    [InlineData("", "a b")]
    [InlineData("lb_try_duration 4s", Partly)]
    [InlineData("lb_try_duration 4s\nlb_policy first", "a")]
    [InlineData("lb_policy cookie\nlb_retries 2", "a b")]
    [InlineData("lb_retries 1", "a b")]
    [InlineData("lb_retries 1\nlb_policy round_robin", Partly)]
    [InlineData("health_uri /well", "")]
    public async Task Caddy(string settings, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                CreateSystemBehindProxy(
                    "caddy",
                    "/etc/caddy/Caddyfile",
                    $":80 {{\nreverse_proxy a:80 b:80 {{\n{settings}\n}}\n}}\n"
                )
            )
        );

    [Theory]
    [InlineData("", "a b")]
    [InlineData("""  "HealthCheck": { "Passive": { "Enabled": true } },""", Partly)]
    [InlineData("""  "HealthCheck": { "Active": { "Enabled": "True" } },""", "")]
    [InlineData(
        """  "HealthCheck": { "Active": { "Enabled": true } }, "SessionAffinity": { "Enabled": true, "FailurePolicy": "Return503Error" },""",
        "a b"
    )]
    public async Task Yarp(string settings, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                CreateSystemBehindProxy("acme/door", "/unused", "")
                    .AddProgram(
                        "door",
                        """builder.Services.AddReverseProxy().LoadFromConfig(builder.Configuration.GetSection("ReverseProxy"));""",
                        "app.MapReverseProxy();",
                        "",
                        "Yarp.ReverseProxy"
                    )
                    .AddFile(
                        "door/appsettings.json",
                        $$"""
                        { "ReverseProxy": {
                          "Routes": { "all": { "ClusterId": "both", "Match": { "Path": "/" } } },
                          "Clusters": { "both": { {{settings}} "Destinations": { "a": { "Address": "http://a" }, "b": { "Address": "http://b" } } } } } }
                        """
                    )
            )
        );

    [Theory]
    [InlineData("proxy_pass http://a;", true)]
    [InlineData("resolver 127.0.0.11; set $to a; proxy_pass http://$to;", false)]
    public async Task Nginx_requires_the_names_that_it_resolves_at_startup(string pass, bool isNeeded)
    {
        var assessment = await CreateSystemBehindProxy(
                "nginx",
                "/etc/nginx/conf.d/site.conf",
                $"server {{ listen 80; location / {{ {pass} }} }}"
            )
            .ScanAsync();
        Assert.Equal(isNeeded, assessment.System.Targets[0].Dependencies.Any(d => d.Phase == UsagePhases.Startup));
    }

    [Theory]
    [InlineData("Production", "")]
    [InlineData("Staging", "a b")]
    public async Task Yarp_uses_the_health_checks_of_its_environment(string environment, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                new SmallSystem()
                    .Deploy("desk", 2)
                    .Deploy("a", 1)
                    .Deploy("b", 1)
                    .AddProgram("desk", "builder.Services.AddReverseProxy();", "app.MapReverseProxy();", "", "Yarp.ReverseProxy")
                    .AddFile(
                        $"desk/appsettings.{environment}.json",
                        """{ "ReverseProxy": { "Clusters": { "both": { "HealthCheck": { "Active": { "Enabled": true } } } } } }"""
                    )
                    .AddFile(
                        "desk/appsettings.json",
                        """
                        { "ReverseProxy": {
                          "Routes": { "all": { "ClusterId": "both", "Match": { "Path": "/" } } },
                          "Clusters": { "both": { "Destinations": { "a": { "Address": "http://a" }, "b": { "Address": "http://b" } } } } } }
                        """
                    )
            )
        );

    [Theory]
    [InlineData("max_fails=0", "a b")]
    [InlineData("", Partly)]
    public async Task Nginx_without_retries_or_failure_counting_requires_every_backend(string server, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                new SmallSystem()
                    .AddFile(
                        "compose.yaml",
                        "services:\n  door: { build: ., ports: ['80:80'] }\n  a: { image: acme/a }\n  b: { image: acme/b }"
                    )
                    .AddFile("Dockerfile", "FROM nginx\nCOPY sites/*.conf /etc/nginx/conf.d/")
                    .AddFile(
                        "sites/one.conf",
                        $"upstream both {{ server a {server}; server b {server}; }}\nserver {{ listen 80; location / {{ proxy_pass http://both; proxy_next_upstream off; }} }}"
                    )
            )
        );

    [Theory]
    [InlineData("loadBalancer: { servers: *both }", "", "a b")]
    [InlineData("loadBalancer: { servers: *both }", "again", Partly)]
    [InlineData("loadBalancer: { servers: *both, sticky: { cookie: {} } }", "again", "a b")]
    [InlineData("loadBalancer: { servers: *both, healthCheck: { path: /well } }", "", "")]
    [InlineData("weighted: { services: [{ name: one }, { name: two }] }", "", "a b")]
    [InlineData("weighted: { healthCheck: {}, services: [{ name: one }, { name: two }] }", "", "")]
    [InlineData("failover: { service: one, fallback: two }", "", "")]
    public async Task Traefik(string service, string middleware, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                CreateSystemBehindProxy(
                    "traefik",
                    "/etc/traefik/routes.yml",
                    $$"""
                    http:
                      routers: { all: { rule: 'PathPrefix(`/`)', service: shop, middlewares: [{{middleware}}] } }
                      middlewares: { again: { retry: { attempts: 2 } } }
                      services:
                        unused: { loadBalancer: { servers: &both [{ url: 'http://a' }, { url: 'http://b' }] } }
                        one: { loadBalancer: { servers: [{ url: 'http://a' }], healthCheck: { path: / } } }
                        two: { loadBalancer: { servers: [{ url: 'http://b' }], healthCheck: { path: / } } }
                        shop: { {{service}} }
                    """
                )
            )
        );

    [Theory]
    [InlineData("true", "door")]
    [InlineData("false", "a door")]
    public async Task Containers_labeled_with_the_same_Traefik_service_are_redundant(string isEnabled, string needed)
    {
        var found = await new SmallSystem()
            .AddFile(
                "compose.yaml",
                $$"""
                services:
                  door: { image: traefik, ports: ['80:80'], command: [--providers.docker] }
                  a: { image: acme/a, labels: ['traefik.http.routers.shop.rule=Host(`shop.test`)', traefik.http.services.shop.loadbalancer.server.port=80] }
                  b: { image: acme/b, labels: { traefik.enable: '{{isEnabled}}', traefik.http.services.shop.loadbalancer.server.port: 80 } }
                """
            )
            .GetSinglePointsAsync();

        Assert.Equal(needed, string.Join(' ', found.Select(f => f.NodeName)));
    }

    [Theory]
    [InlineData("", 0, "a b")]
    [InlineData("", 1, "a")]
    [InlineData("outlier_detection: {}", 1, "")]
    public async Task Envoy(string setting, int priority, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                CreateSystemBehindProxy(
                    "envoyproxy/envoy",
                    "/etc/envoy/envoy.yaml",
                    $$"""
                    static_resources:
                      listeners: [{ address: { socket_address: { port_value: 80 } }, filter_chains: [{ filters: [{ typed_config: { cluster: both } }] }] }]
                      clusters:
                      - name: both
                        {{setting}}
                        load_assignment:
                          endpoints:
                          - { lb_endpoints: [{ endpoint: { address: { socket_address: { address: a } } } }] }
                          - { priority: {{priority}}, lb_endpoints: [{ endpoint: { address: { socket_address: { address: b } } } }] }
                    """
                )
            )
        );

    [Theory]
    [InlineData("", Partly)]
    [InlineData("hcmethod=GET", "")]
    public async Task Apache(string setting, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                CreateSystemBehindProxy(
                    "httpd",
                    "/usr/local/apache2/conf/httpd.conf",
                    $"<Proxy \"balancer://both\">\nBalancerMember http://a {setting}\nBalancerMember http://b {setting}\n</Proxy>\nProxyPass / balancer://both/"
                )
            )
        );

    [Theory]
    [InlineData("round_robin", "", "a b")]
    [InlineData("fallback", "", "a")]
    [InlineData("round_robin", ".probe = well;", "")]
    public async Task Varnish(string director, string probe, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                CreateSystemBehindProxy(
                    "varnish",
                    "/etc/varnish/default.vcl",
                    $$"""
                    backend one { .host = "a"; .port = "80"; {{probe}} } # .probe comes later
                    backend two { .host = "b"; {{probe}} }
                    sub vcl_init { new both = directors.{{director}}(); both.add_backend(one); both.add_backend(two); }
                    sub vcl_recv { set req.backend_hint = both.backend(); }
                    """
                )
            )
        );

    [Fact]
    public async Task A_PgBouncer_host_list_does_not_provide_failover() =>
        Assert.Equal(
            Partly,
            await GetRequiredBackendsAsync(
                CreateSystemBehindProxy(
                    "pgbouncer",
                    "/etc/pgbouncer/pgbouncer.ini",
                    "[databases]\nshop = host=a,b password=x\n[pgbouncer]\nlisten_port = 80"
                )
            )
        );

    [Fact]
    public async Task A_configuration_that_passes_through_a_build_stage_is_read() =>
        Assert.Contains(
            await new SmallSystem()
                .AddFile("compose.yaml", "services: { door: { build: door, ports: ['80:80'] }, desk: { image: acme/desk } }")
                .AddFile(
                    "door/Dockerfile",
                    "FROM node AS pages\nWORKDIR /src\nCOPY . .\nFROM nginx\nCOPY --from=pages /src/site.conf /etc/nginx/conf.d/"
                )
                .AddFile("door/site.conf", "server { listen 80; location / { proxy_pass http://desk; } }")
                .GetSinglePointsAsync(),
            f => f.NodeName == "desk"
        );

    [Theory]
    [InlineData(2, "", Partly)]
    [InlineData(2, "healthcheck: { test: [CMD, well] }", "")]
    [InlineData(1, "", "a")]
    public async Task Traefik_chooses_among_the_replicas_of_one_service(int replicas, string check, string verdict)
    {
        var scan = await new SmallSystem()
            .AddFile(
                "compose.yaml",
                $$"""
                services:
                  door: { image: traefik, ports: ['80:80'], command: [--providers.docker] }
                  a: { image: acme/a, deploy: { replicas: {{replicas}} }, labels: ['traefik.http.routers.shop.rule=Host(`shop.test`)'], {{check}} }
                """
            )
            .ScanAsync();
        Assert.Equal(
            verdict,
            string.Concat(
                scan.Findings.Select(f =>
                    f.RuleId == "SPOF7012" ? Partly
                    : f is { RuleId: "SPOF7001", NodeName: "a" } ? "a"
                    : ""
                )
            )
        );
    }

    [Theory]
    [InlineData("", Partly)]
    [InlineData("health_checks: [{}],", "")]
    public async Task Envoy_chooses_among_the_replicas_of_one_service(string check, string verdict) =>
        Assert.Equal(
            verdict,
            await GetRequiredBackendsAsync(
                new SmallSystem()
                    .AddFile(
                        "compose.yaml",
                        "services:\n  door: { image: envoyproxy/envoy, ports: ['80:80'], volumes: ['./proxy.conf:/etc/envoy/envoy.yaml'] }\n  a: { image: acme/a, deploy: { replicas: 2 } }"
                    )
                    .AddFile(
                        "proxy.conf",
                        $$"""
                        static_resources:
                          listeners: [{ address: { socket_address: { port_value: 80 } }, filter_chains: [{ filters: [{ typed_config: { cluster: all } }] }] }]
                          clusters: [{ name: all, {{check}} load_assignment: { endpoints: [{ lb_endpoints: [{ endpoint: { address: { socket_address: { address: a } } } }] }] } }]
                        """
                    )
            )
        );
}
