using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Requests that pass an Ingress, a load balancer or a proxy, and then the routes of another proxy.</summary>
public sealed class ProxyChainTests
{
    private const string Ingress = "k8s:shop/Ingress/web";

    private readonly WorkloadDeclaration _gateway = Given.Workload("gw", 2);
    private readonly WorkloadDeclaration _tracking = Given.Workload("tracking");
    private readonly WorkloadDeclaration _orders = Given.Workload("orders");

    private static BackendDeclaration To(string host, int? port = null) =>
        new(new EndpointAddress(host, port), "shop", false, Given.At("backend " + host));

    private static RouteDeclaration Outer(string path, string backend = "gw", string? host = "x.acme.io", int? port = null) =>
        new()
        {
            Id = $"{Ingress}#{path}",
            Host = host,
            Path = path,
            IsPublic = true,
            Backends = [To(backend, port)],
            At = Given.At("path: " + path),
        };

    private static RouteDeclaration Inner(
        WorkloadDeclaration proxy,
        string path,
        string backend,
        string? host = null,
        int? port = null
    ) =>
        new()
        {
            Id = $"{proxy.Id}#{host}{path}",
            ViaWorkloadId = proxy.Id,
            Host = host,
            Path = path,
            ListenPort = port,
            Backends = [To(backend)],
            At = Given.At("route " + path),
        };

    private DeploymentTarget Link(params RouteDeclaration[] routes) => Link([], routes);

    private DeploymentTarget Link(WorkloadDeclaration[] more, params RouteDeclaration[] routes)
    {
        WorkloadDeclaration[] workloads = [_gateway, _tracking, _orders, .. more];
        return Given.Link(
            Given.Cluster(workloads, workloads.Select(w => Given.Service(w.Name, w))) with
            {
                Routes = [.. routes],
                Exposures =
                [
                    .. routes
                        .Where(r => r.IsPublic)
                        .Select(r => new ExposureDeclaration(r.Id, ExposureKind.Ingress, r.Id, null, r.At)),
                ],
            }
        );
    }

    private static string[] Names(DeploymentTarget target) =>
        [.. target.EntryPoints.Select(e => e.Name).Order(StringComparer.Ordinal)];

    [Fact]
    public void An_Ingress_leads_on_to_each_route_of_the_gateway_behind_it()
    {
        var target = Link(
            Outer("/"),
            Inner(_gateway, "/track/{**rest}", "tracking"),
            Inner(_gateway, "/orders/{**rest}", "orders")
        );

        Assert.Equal(["web x.acme.io/orders/{**rest}", "web x.acme.io/track/{**rest}"], Names(target));
        Assert.Equal([Ingress + "#/orders/{**rest}", Ingress + "#/track/{**rest}"], target.EntryPoints.Select(e => e.Id));
        Assert.All(target.EntryPoints, e => Assert.Equal(EntryPointKind.Ingress, e.Kind));
        var on = Assert.Single(target.From(target.EntryPoints[1].ComponentId));
        Assert.Equal([_gateway.Id + "#/track/{**rest}"], on.Targets);
        Assert.Empty(target.Unreached);
    }

    [Theory]
    [InlineData("/", "{**catch-all}", "web x.acme.io/{**catch-all}")]
    [InlineData("/track", "{**catch-all}", "web x.acme.io/track")]
    [InlineData("/track", "/track/{**rest}", "web x.acme.io/track/{**rest}")]
    [InlineData("/track(/|$)(.*)", "/track", "web x.acme.io/track")]
    [InlineData("/", "~ ^/track/(.*)$", "web x.acme.io~ ^/track/(.*)$")]
    [InlineData("/api/*", "/api/v1/track", "web x.acme.io/api/v1/track")]
    public void The_narrower_of_two_paths_names_what_passes_both(string outer, string inner, string name)
    {
        var target = Link(Outer(outer), Inner(_gateway, inner, "tracking"));

        Assert.Equal([name], Names(target));
        Assert.DoesNotContain(_tracking.Id, target.Unreached);
    }

    [Theory]
    [InlineData("/orders", "/track")]
    [InlineData("/track", "/tracking")]
    [InlineData("/tracking", "/track")]
    public void A_route_that_the_outer_path_cannot_reach_is_not_led_to(string outer, string inner)
    {
        var target = Link(Outer(outer), Inner(_gateway, inner, "tracking"));

        Assert.Equal(["web x.acme.io" + outer], Names(target));
        Assert.Contains(_tracking.Id, target.Unreached);
    }

    [Fact]
    public void What_a_longer_path_takes_does_not_reach_the_shorter_one()
    {
        var inside = Link(Outer("/track"), Inner(_gateway, "/", "orders"), Inner(_gateway, "/track", "tracking"));
        Assert.Equal(
            [_gateway.Id + "#/track"],
            inside.From(Assert.Single(inside.EntryPoints).ComponentId).SelectMany(d => d.Targets)
        );

        var outside = Link(
            Outer("/"),
            Outer("/track", "tracking"),
            Inner(_gateway, "/orders", "orders"),
            Inner(_gateway, "/track/old", "orders")
        );
        Assert.Equal(["web x.acme.io/orders", "web x.acme.io/track"], Names(outside));
    }

    [Fact]
    public void Routes_for_another_host_or_port_are_not_reached()
    {
        var hosts = Link(
            Outer("/"),
            Inner(_gateway, "/a", "tracking", "x.acme.io"),
            Inner(_gateway, "/b", "orders", "y.acme.io")
        );
        Assert.Equal(["web x.acme.io/a"], Names(hosts));

        var ports = Link(
            Outer("/", port: 80),
            Inner(_gateway, "/a", "tracking", port: 80),
            Inner(_gateway, "/b", "orders", port: 9000)
        );
        Assert.Equal(["web x.acme.io/a"], Names(ports));
    }

    [Theory]
    [InlineData("/api(/|$)(.*)", "/", "/track", "web x.acme.io/api/track")]
    [InlineData("/api/v1", "/v2", "/v2/track/{**rest}", "web x.acme.io/api/v1/track/{**rest}")]
    [InlineData("/api/v1", "/v2/", "/v2", "web x.acme.io/api/v1")]
    [InlineData("/api", "/", "{**catch-all}", "web x.acme.io/api/{**catch-all}")]
    [InlineData("/api", "/", "/api/track", "web x.acme.io/api/api/track")]
    public void A_path_that_is_changed_on_the_way_is_told_as_the_caller_writes_it(
        string outer,
        string sent,
        string inner,
        string name
    )
    {
        var target = Link(Outer(outer) with { SentPath = sent }, Inner(_gateway, inner, "tracking"));

        Assert.Equal([name], Names(target));
        Assert.DoesNotContain(_tracking.Id, target.Unreached);
    }

    [Fact]
    public void A_path_is_changed_for_its_own_requests_only()
    {
        var outer = Outer("/api") with { SentPath = "/" };
        var target = Link(
            outer,
            Outer("/api/orders", "orders") with
            {
                SentPath = "/",
            },
            Inner(_gateway, "/orders", "orders"),
            Inner(_gateway, "/track", "tracking")
        );
        Assert.Equal(["web x.acme.io/api/orders", "web x.acme.io/api/track"], Names(target));
        Assert.Equal([_orders.Id], target.From(target.EntryPoints[0].ComponentId).SelectMany(d => d.Targets));

        var other = Link(outer with { SentPath = "/v2" }, Inner(_gateway, "/api", "tracking"));
        Assert.Contains(_tracking.Id, other.Unreached);
    }

    [Fact]
    public void A_proxy_in_front_of_a_proxy_leads_on_too()
    {
        var edge = Given.Workload("edge", 2);
        var target = Link(
            [edge],
            Outer("/", "edge"),
            Inner(edge, "/api", "gw"),
            Inner(_gateway, "/api/track", "tracking"),
            Inner(_gateway, "/api/orders", "orders")
        );

        Assert.Equal(["web x.acme.io/api/orders", "web x.acme.io/api/track"], Names(target));
        Assert.Empty(target.Unreached);
    }

    [Fact]
    public void Proxies_that_forward_to_each_other_end_where_they_began()
    {
        var edge = Given.Workload("edge", 2);
        var target = Link([edge], Outer("/", "edge"), Inner(edge, "/", "gw"), Inner(_gateway, "/", "edge"));

        Assert.Equal(["web x.acme.io/"], Names(target));
    }

    [Fact]
    public void Routes_that_the_user_links_in_a_circle_end_where_they_began()
    {
        var (one, two) = (Inner(_gateway, "/one", "tracking"), Inner(_gateway, "/two", "orders"));
        var at = new SourcePosition("spof.yml", 2);
        var settings = new SpofSettings
        {
            Links =
            [
                new LinkSetting(one.Id, two.Id, Strength.Hard, null, at),
                new LinkSetting(two.Id, one.Id, Strength.Hard, null, at),
            ],
        };
        WorkloadDeclaration[] workloads = [_gateway, _tracking, _orders];
        var target = Given.Link(
            settings,
            Given.Cluster(workloads, workloads.Select(w => Given.Service(w.Name, w))) with
            {
                Routes = [Outer("/"), one, two],
                Exposures = [new ExposureDeclaration(Ingress + "#/", ExposureKind.Ingress, Ingress + "#/", null, Given.At())],
            }
        );

        Assert.Empty(target.Unreached);
    }

    [Fact]
    public void Two_gateways_behind_one_name_stand_in_for_each_other_on_the_paths_that_both_have()
    {
        var blue = Given.Workload("blue");
        var green = Given.Workload("green");
        WorkloadDeclaration[] workloads = [blue, green, _tracking, _orders];
        var target = Given.Link(
            Given.Cluster(
                workloads,
                [Given.Service("gw", blue, green), Given.Service("tracking", _tracking), Given.Service("orders", _orders)]
            ) with
            {
                Routes =
                [
                    Outer("/"),
                    Inner(blue, "/track", "tracking"),
                    Inner(green, "/track", "tracking"),
                    Inner(green, "/orders", "orders"),
                ],
                Exposures = [new ExposureDeclaration(Ingress + "#/", ExposureKind.Ingress, Ingress + "#/", null, Given.At())],
            }
        );

        Assert.Equal(["web x.acme.io/orders", "web x.acme.io/track"], Names(target));
        var track = target.From(target.EntryPoints[1].ComponentId).SelectMany(d => d.Targets).SelectMany(t => target.From(t));
        Assert.Equal([blue.Id + "#/track", green.Id + "#/track"], Assert.Single(track).Targets);
        var orders = target.From(target.EntryPoints[0].ComponentId).SelectMany(d => d.Targets).SelectMany(t => target.From(t));
        Assert.Equal([green.Id + "#/orders"], Assert.Single(orders).Targets);
    }
}
