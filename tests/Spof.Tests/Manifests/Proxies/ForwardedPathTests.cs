using Spof.Manifests.Proxies.Envoy;
using Spof.Manifests.Proxies.Nginx;
using Spof.Manifests.Proxies.Yarp;
using Spof.Manifests.Tests.Kubernetes;

namespace Spof.Manifests.Tests.Proxies;

/// <summary>Tests how a proxy rewrites the prefix of a request path before it forwards the request.</summary>
public sealed class ForwardedPathTests
{
    [Theory]
    [InlineData("proxy_pass http://orders;", null)]
    [InlineData("proxy_pass http://orders/;", "/")]
    [InlineData("proxy_pass http://orders/v2/;", "/v2/")]
    [InlineData("rewrite ^/api/(.*)$ /$1 break; proxy_pass http://orders;", "/")]
    [InlineData("rewrite_log on; proxy_pass http://orders;", null)]
    public void Nginx_rewrites_the_path_with_a_backend_path_or_a_rewrite_directive(string location, string? sent) =>
        Assert.Equal(
            sent,
            Assert
                .Single(
                    ProxyText.Parse(new NginxConfigParser(), $"server {{ listen 80; location /api/ {{ {location} }} }}").Routes
                )
                .RewrittenPathPrefix
        );

    [Theory]
    [InlineData("", null)]
    [InlineData("{ \"RequestHeader\": \"X-Edge\", \"Set\": \"1\" }", null)]
    [InlineData("{ \"PathRemovePrefix\": \"/api\" }", "/track/")]
    [InlineData("{ \"PathRemovePrefix\": \"/api/track\" }", "/")]
    [InlineData("{ \"PathPattern\": \"/v2/{**rest}\" }", "/v2/")]
    [InlineData("{ \"PathPrefix\": \"/v2\" }", "/v2/api/track/")]
    public void Yarp_rewrites_the_path_with_transforms(string transform, string? sent)
    {
        var routes = ProxyText.Parse(
            new YarpConfigParser(),
            $$"""
            { "ReverseProxy": {
              "Routes": { "r": { "ClusterId": "c", "Match": { "Path": "/api/track/{**rest}" }, "Transforms": [ {{transform}} ] } },
              "Clusters": { "c": { "Destinations": { "d": { "Address": "http://tracking:8080/" } } } } } }
            """
        );

        Assert.Equal(sent, Assert.Single(routes.Routes).RewrittenPathPrefix);
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("prefix_rewrite: /v2, ", "/v2")]
    public void Envoy_rewrites_the_path_with_a_prefix_rewrite(string rewrite, string? sent)
    {
        var routes = ProxyText.Parse(
            new EnvoyConfigParser(),
            $$"""
            static_resources:
              listeners:
                - address: { socket_address: { address: 0.0.0.0, port_value: 80 } }
                  filter_chains:
                    - filters:
                        - name: envoy.filters.network.http_connection_manager
                          typed_config:
                            route_config:
                              virtual_hosts: [ { domains: ["*"], routes: [ { match: { prefix: /api }, route: { {{rewrite}}cluster: orders } } ] } ]
              clusters:
                - name: orders
                  load_assignment: { endpoints: [ { lb_endpoints: [ { endpoint: { address: { socket_address: { address: orders, port_value: 80 } } } } ] } ] }
            """
        );

        Assert.Equal(sent, Assert.Single(routes.Routes).RewrittenPathPrefix);
    }

    [Theory]
    [InlineData("{ }", null)]
    [InlineData("{ nginx.ingress.kubernetes.io/rewrite-target: /$2 }", "/")]
    [InlineData("{ nginx.ingress.kubernetes.io/rewrite-target: /v2/$2 }", "/v2/")]
    public void An_Ingress_rewrites_the_path_with_an_annotation(string annotations, string? sent) =>
        Assert.Equal(
            sent,
            Assert
                .Single(
                    KubernetesText
                        .Read(
                            $$"""
                            apiVersion: networking.k8s.io/v1
                            kind: Ingress
                            metadata: { name: shop, annotations: {{annotations}} }
                            spec: { rules: [ { http: { paths: [ { path: "/api(/|$)(.*)", backend: { service: { name: orders, port: { number: 80 } } } } ] } } ] }
                            """
                        )
                        .Routes
                )
                .RewrittenPathPrefix
        );

    [Theory]
    [InlineData("", null)]
    [InlineData(
        "filters: [ { type: URLRewrite, urlRewrite: { path: { type: ReplacePrefixMatch, replacePrefixMatch: / } } } ], ",
        "/"
    )]
    public void A_Gateway_API_route_rewrites_the_path_with_a_filter(string filters, string? sent) =>
        Assert.Equal(
            sent,
            Assert
                .Single(
                    KubernetesText
                        .Read(
                            $$"""
                            apiVersion: gateway.networking.k8s.io/v1
                            kind: HTTPRoute
                            metadata: { name: shop }
                            spec: { parentRefs: [ { name: public } ], rules: [ { {{filters}}matches: [ { path: { value: /api } } ], backendRefs: [ { name: orders, port: 80 } ] } ] }
                            """
                        )
                        .Routes
                )
                .RewrittenPathPrefix
        );
}
