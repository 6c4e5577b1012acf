using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>
/// Tests requests that pass through an Ingress, load balancer or proxy, and then through the routes of another proxy.
/// </summary>
public sealed class ProxyChainTests
{
    private const string Ingress = "k8s:shop/Ingress/web";

    private readonly WorkloadDeclaration _gateway = TestModels.CreateWorkload("gw", 2);
    private readonly WorkloadDeclaration _tracking = TestModels.CreateWorkload("tracking");
    private readonly WorkloadDeclaration _orders = TestModels.CreateWorkload("orders");

    private static BackendDeclaration CreateBackend(string host, int? port = null) =>
        new(new EndpointAddress(host, port), "shop", false, TestModels.CreateEvidence("backend " + host));

    private static RouteDeclaration CreateOuterRoute(
        string path,
        string backend = "gw",
        string? host = "x.acme.io",
        int? port = null
    ) =>
        new()
        {
            Id = $"{Ingress}#{path}",
            Host = host,
            Path = path,
            IsPublic = true,
            Backends = [CreateBackend(backend, port)],
            At = TestModels.CreateEvidence("path: " + path),
        };

    private static RouteDeclaration CreateInnerRoute(
        WorkloadDeclaration proxy,
        string path,
        string backend,
        string? host = null,
        int? port = null
    ) =>
        new()
        {
            Id = $"{proxy.Id}#{host}{path}",
            ProxyWorkloadId = proxy.Id,
            Host = host,
            Path = path,
            ListenPort = port,
            Backends = [CreateBackend(backend)],
            At = TestModels.CreateEvidence("route " + path),
        };

    private DeploymentTarget Link(params RouteDeclaration[] routes) => Link([], routes);

    private DeploymentTarget Link(WorkloadDeclaration[] more, params RouteDeclaration[] routes)
    {
        WorkloadDeclaration[] workloads = [_gateway, _tracking, _orders, .. more];
        return TestModels.Link(
            TestModels.CreateCluster(workloads, workloads.Select(w => TestModels.CreateService(w.Name, w))) with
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

    private static string[] GetEntryPointNames(DeploymentTarget target) =>
        [.. target.EntryPoints.Select(e => e.Name).Order(StringComparer.Ordinal)];

    [Fact]
    public void An_Ingress_reaches_each_route_of_the_gateway_behind_it()
    {
        var target = Link(
            CreateOuterRoute("/"),
            CreateInnerRoute(_gateway, "/track/{**rest}", "tracking"),
            CreateInnerRoute(_gateway, "/orders/{**rest}", "orders")
        );

        Assert.Equal(["web x.acme.io/orders/{**rest}", "web x.acme.io/track/{**rest}"], GetEntryPointNames(target));
        Assert.Equal([Ingress + "#/orders/{**rest}", Ingress + "#/track/{**rest}"], target.EntryPoints.Select(e => e.Id));
        Assert.All(target.EntryPoints, e => Assert.Equal(EntryPointKind.Ingress, e.Kind));
        var on = Assert.Single(target.GetDependenciesFrom(target.EntryPoints[1].ComponentId));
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
    public void A_chained_route_is_named_after_the_narrower_of_its_two_paths(string outer, string inner, string name)
    {
        var target = Link(CreateOuterRoute(outer), CreateInnerRoute(_gateway, inner, "tracking"));

        Assert.Equal([name], GetEntryPointNames(target));
        Assert.DoesNotContain(_tracking.Id, target.Unreached);
    }

    [Theory]
    [InlineData("/orders", "/track")]
    [InlineData("/track", "/tracking")]
    [InlineData("/tracking", "/track")]
    public void An_inner_route_outside_the_outer_path_is_not_reached(string outer, string inner)
    {
        var target = Link(CreateOuterRoute(outer), CreateInnerRoute(_gateway, inner, "tracking"));

        Assert.Equal(["web x.acme.io" + outer], GetEntryPointNames(target));
        Assert.Contains(_tracking.Id, target.Unreached);
    }

    [Fact]
    public void Requests_that_match_a_longer_path_do_not_reach_the_shorter_path()
    {
        var inside = Link(
            CreateOuterRoute("/track"),
            CreateInnerRoute(_gateway, "/", "orders"),
            CreateInnerRoute(_gateway, "/track", "tracking")
        );
        Assert.Equal(
            [_gateway.Id + "#/track"],
            inside.GetDependenciesFrom(Assert.Single(inside.EntryPoints).ComponentId).SelectMany(d => d.Targets)
        );

        var outside = Link(
            CreateOuterRoute("/"),
            CreateOuterRoute("/track", "tracking"),
            CreateInnerRoute(_gateway, "/orders", "orders"),
            CreateInnerRoute(_gateway, "/track/old", "orders")
        );
        Assert.Equal(["web x.acme.io/orders", "web x.acme.io/track"], GetEntryPointNames(outside));
    }

    [Fact]
    public void Routes_for_another_host_or_port_are_not_reached()
    {
        var hosts = Link(
            CreateOuterRoute("/"),
            CreateInnerRoute(_gateway, "/a", "tracking", "x.acme.io"),
            CreateInnerRoute(_gateway, "/b", "orders", "y.acme.io")
        );
        Assert.Equal(["web x.acme.io/a"], GetEntryPointNames(hosts));

        var ports = Link(
            CreateOuterRoute("/", port: 80),
            CreateInnerRoute(_gateway, "/a", "tracking", port: 80),
            CreateInnerRoute(_gateway, "/b", "orders", port: 9000)
        );
        Assert.Equal(["web x.acme.io/a"], GetEntryPointNames(ports));
    }

    [Theory]
    [InlineData("/api(/|$)(.*)", "/", "/track", "web x.acme.io/api/track")]
    [InlineData("/api/v1", "/v2", "/v2/track/{**rest}", "web x.acme.io/api/v1/track/{**rest}")]
    [InlineData("/api/v1", "/v2/", "/v2", "web x.acme.io/api/v1")]
    [InlineData("/api", "/", "{**catch-all}", "web x.acme.io/api/{**catch-all}")]
    [InlineData("/api", "/", "/api/track", "web x.acme.io/api/api/track")]
    public void A_rewritten_path_is_reported_as_the_caller_sends_it(string outer, string sent, string inner, string name)
    {
        var target = Link(
            CreateOuterRoute(outer) with
            {
                RewrittenPathPrefix = sent,
            },
            CreateInnerRoute(_gateway, inner, "tracking")
        );

        Assert.Equal([name], GetEntryPointNames(target));
        Assert.DoesNotContain(_tracking.Id, target.Unreached);
    }

    [Fact]
    public void A_path_rewrite_applies_only_to_the_requests_of_its_route()
    {
        var outer = CreateOuterRoute("/api") with { RewrittenPathPrefix = "/" };
        var target = Link(
            outer,
            CreateOuterRoute("/api/orders", "orders") with
            {
                RewrittenPathPrefix = "/",
            },
            CreateInnerRoute(_gateway, "/orders", "orders"),
            CreateInnerRoute(_gateway, "/track", "tracking")
        );
        Assert.Equal(["web x.acme.io/api/orders", "web x.acme.io/api/track"], GetEntryPointNames(target));
        Assert.Equal([_orders.Id], target.GetDependenciesFrom(target.EntryPoints[0].ComponentId).SelectMany(d => d.Targets));

        var other = Link(outer with { RewrittenPathPrefix = "/v2" }, CreateInnerRoute(_gateway, "/api", "tracking"));
        Assert.Contains(_tracking.Id, other.Unreached);
    }

    [Fact]
    public void Routes_are_followed_through_a_proxy_in_front_of_another_proxy()
    {
        var edge = TestModels.CreateWorkload("edge", 2);
        var target = Link(
            [edge],
            CreateOuterRoute("/", "edge"),
            CreateInnerRoute(edge, "/api", "gw"),
            CreateInnerRoute(_gateway, "/api/track", "tracking"),
            CreateInnerRoute(_gateway, "/api/orders", "orders")
        );

        Assert.Equal(["web x.acme.io/api/orders", "web x.acme.io/api/track"], GetEntryPointNames(target));
        Assert.Empty(target.Unreached);
    }

    [Fact]
    public void A_forwarding_cycle_between_proxies_terminates()
    {
        var edge = TestModels.CreateWorkload("edge", 2);
        var target = Link(
            [edge],
            CreateOuterRoute("/", "edge"),
            CreateInnerRoute(edge, "/", "gw"),
            CreateInnerRoute(_gateway, "/", "edge")
        );

        Assert.Equal(["web x.acme.io/"], GetEntryPointNames(target));
    }

    [Fact]
    public void A_cycle_of_configured_route_links_terminates()
    {
        var (one, two) = (CreateInnerRoute(_gateway, "/one", "tracking"), CreateInnerRoute(_gateway, "/two", "orders"));
        var at = new SourcePosition("spof.yml", 2);
        var settings = new SpofSettings
        {
            Links =
            [
                new LinkSetting(one.Id, two.Id, DependencyStrength.Hard, null, at),
                new LinkSetting(two.Id, one.Id, DependencyStrength.Hard, null, at),
            ],
        };
        WorkloadDeclaration[] workloads = [_gateway, _tracking, _orders];
        var target = TestModels.Link(
            settings,
            TestModels.CreateCluster(workloads, workloads.Select(w => TestModels.CreateService(w.Name, w))) with
            {
                Routes = [CreateOuterRoute("/"), one, two],
                Exposures =
                [
                    new ExposureDeclaration(
                        Ingress + "#/",
                        ExposureKind.Ingress,
                        Ingress + "#/",
                        null,
                        TestModels.CreateEvidence()
                    ),
                ],
            }
        );

        Assert.Empty(target.Unreached);
    }

    [Fact]
    public void Two_gateways_behind_one_name_are_redundant_on_their_common_paths()
    {
        var blue = TestModels.CreateWorkload("blue");
        var green = TestModels.CreateWorkload("green");
        WorkloadDeclaration[] workloads = [blue, green, _tracking, _orders];
        var target = TestModels.Link(
            TestModels.CreateCluster(
                workloads,
                [
                    TestModels.CreateService("gw", blue, green),
                    TestModels.CreateService("tracking", _tracking),
                    TestModels.CreateService("orders", _orders),
                ]
            ) with
            {
                Routes =
                [
                    CreateOuterRoute("/"),
                    CreateInnerRoute(blue, "/track", "tracking"),
                    CreateInnerRoute(green, "/track", "tracking"),
                    CreateInnerRoute(green, "/orders", "orders"),
                ],
                Exposures =
                [
                    new ExposureDeclaration(
                        Ingress + "#/",
                        ExposureKind.Ingress,
                        Ingress + "#/",
                        null,
                        TestModels.CreateEvidence()
                    ),
                ],
            }
        );

        Assert.Equal(["web x.acme.io/orders", "web x.acme.io/track"], GetEntryPointNames(target));
        var track = target
            .GetDependenciesFrom(target.EntryPoints[1].ComponentId)
            .SelectMany(d => d.Targets)
            .SelectMany(t => target.GetDependenciesFrom(t));
        Assert.Equal([blue.Id + "#/track", green.Id + "#/track"], Assert.Single(track).Targets);
        var orders = target
            .GetDependenciesFrom(target.EntryPoints[0].ComponentId)
            .SelectMany(d => d.Targets)
            .SelectMany(t => target.GetDependenciesFrom(t));
        Assert.Equal([green.Id + "#/orders"], Assert.Single(orders).Targets);
    }
}
