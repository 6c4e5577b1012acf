using Spof.Model;

namespace Spof.Manifests.Tests.Kubernetes;

public sealed class RoutingTests
{
    private const string Service = """
        apiVersion: v1
        kind: Service
        metadata: { name: orders, namespace: shop }
        spec: { ports: [ { name: http, port: 8080 } ] }
        """;

    private const string NginxController = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
        spec:
          template:
            metadata: { labels: { app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/component: controller } }
            spec: { containers: [ { name: controller, image: registry.k8s.io/ingress-nginx/controller:v1.9, args: [ --controller-class=k8s.io/ingress-nginx ] } ] }
        """;

    private const string NginxClass = """
        apiVersion: networking.k8s.io/v1
        kind: IngressClass
        metadata: { name: web }
        spec: { controller: k8s.io/ingress-nginx }
        """;

    private static string CreateIngress(string spec, string annotations = "{ }") =>
        $"""
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {"{"} name: shop, namespace: shop, annotations: {annotations} {"}"}
            spec:
            {spec}
            """;

    private static string CreateRule(
        string path,
        string backend = "{ service: { name: orders, port: { number: 80 } } }",
        string host = ""
    ) => $"  - {(host == "" ? "" : $"host: {host}\n    ")}http: {{ paths: [ {{ path: {path}, backend: {backend} }} ] }}";

    [Fact]
    public void Each_path_is_a_public_route_to_a_Service()
    {
        var target = KubernetesText.Read(
            CreateIngress(
                "  rules:\n"
                    + CreateRule("/orders", host: "shop.test")
                    + "\n"
                    + CreateRule("/cart", "{ service: { name: cart, port: { name: http } } }", "shop.test")
            )
        );

        Assert.Equal(["k8s:shop/Ingress/shop#/cart", "k8s:shop/Ingress/shop#/orders"], target.Routes.Select(r => r.Id));
        var orders = target.Routes[1];
        Assert.Equal(("shop.test", "/orders", true), (orders.Host, orders.Path, orders.IsPublic));
        Assert.Equal((new EndpointAddress("orders", 80), "shop"), (orders.Backends[0].Address, orders.Backends[0].Scope));
        Assert.Null(orders.ProxyWorkloadId);
        Assert.Equal(target.Routes.Select(r => r.Id), target.Exposures.Select(e => e.TargetId));
        Assert.All(target.Exposures, e => Assert.Equal(e.TargetId, e.Id));
    }

    [Fact]
    public void Route_ids_include_the_host_if_there_are_several_hosts()
    {
        var target = KubernetesText.Read(
            CreateIngress("  rules:\n" + CreateRule("/", host: "a.test") + "\n" + CreateRule("/", host: "b.test"))
        );

        Assert.Equal(["k8s:shop/Ingress/shop#a.test/", "k8s:shop/Ingress/shop#b.test/"], target.Routes.Select(r => r.Id));
    }

    [Theory]
    [InlineData("extensions/v1beta1")]
    [InlineData("networking.k8s.io/v1beta1")]
    public void Older_versions_are_read_and_a_named_port_is_looked_up(string version)
    {
        var target = KubernetesText.Read(
            Service,
            CreateIngress("  rules:\n" + CreateRule("/", "{ serviceName: orders, servicePort: http }"))
                .Replace("networking.k8s.io/v1", version, StringComparison.Ordinal)
        );

        Assert.Equal(new EndpointAddress("orders", 8080), Assert.Single(target.Routes).Backends[0].Address);
        Assert.Equal("k8s:shop/Ingress/shop", Assert.Single(target.Exposures).Id);
    }

    [Fact]
    public void A_default_backend_without_rules_is_a_catch_all_route()
    {
        var route = Assert.Single(
            KubernetesText.Read(CreateIngress("  defaultBackend: { service: { name: web, port: { number: 80 } } }")).Routes
        );

        Assert.Equal(("k8s:shop/Ingress/shop#/", (string?)null), (route.Id, route.Path));
    }

    [Fact]
    public void A_default_backend_with_rules_is_an_additional_route() =>
        Assert.Equal(
            ["k8s:shop/Ingress/shop#*", "k8s:shop/Ingress/shop#/"],
            KubernetesText
                .Read(
                    CreateIngress(
                        "  defaultBackend: { service: { name: web, port: { number: 80 } } }\n  rules:\n" + CreateRule("/")
                    )
                )
                .Routes.Select(r => r.Id)
        );

    [Fact]
    public void A_backend_that_is_not_a_Service_is_a_gap()
    {
        var model = KubernetesText.ReadAll(
            CreateIngress("  rules:\n" + CreateRule("/", "{ resource: { kind: StorageBucket, name: static } }"))
        );

        Assert.Empty(model.Targets);
        Assert.Contains("not a Service", Assert.Single(model.Gaps).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void An_Ingress_class_resolves_to_the_declared_controller()
    {
        var target = KubernetesText.Read(
            NginxController,
            NginxClass,
            CreateIngress("  ingressClassName: web\n  rules:\n" + CreateRule("/"))
        );

        Assert.Equal("k8s:ingress-nginx/Deployment/ingress-nginx-controller", target.Routes[0].ProxyWorkloadId);
    }

    [Theory]
    [InlineData("{ kubernetes.io/ingress.class: nginx }", "  rules:")]
    [InlineData("{ }", "  ingressClassName: nginx\n  rules:")]
    public void A_well_known_class_resolves_to_the_controller_by_its_label(string annotations, string spec)
    {
        var target = KubernetesText.Read(
            NginxController.Replace("--controller-class", "--x", StringComparison.Ordinal),
            CreateIngress(spec + "\n" + CreateRule("/"), annotations)
        );

        Assert.NotNull(target.Routes[0].ProxyWorkloadId);
    }

    [Theory]
    [InlineData("traefik", "traefik:v3", "{ app.kubernetes.io/name: traefik }")]
    [InlineData("haproxy", "haproxytech/kubernetes-ingress:3.0", "{ run: haproxy-ingress }")]
    [InlineData("kong", "kong:3.6", "{ app: ingress-kong }")]
    public void Other_well_known_controllers_are_recognized_by_label_or_image(string className, string image, string labels)
    {
        var controller =
            $"apiVersion: apps/v1\nkind: Deployment\nmetadata: {{ name: edge }}\nspec: {{ template: {{ metadata: {{ labels: {labels} }}, spec: {{ containers: [ {{ name: c, image: '{image}' }} ] }} }} }}\n";

        Assert.Equal(
            "k8s:default/Deployment/edge",
            KubernetesText
                .Read(controller, CreateIngress($"  ingressClassName: {className}\n  rules:\n" + CreateRule("/")))
                .Routes[0]
                .ProxyWorkloadId
        );
    }

    [Fact]
    public void A_workload_is_not_recognized_as_a_controller_by_its_name_alone() =>
        Assert.Null(
            KubernetesText
                .Read(
                    KubernetesText.CreateDeployment("traefik-docs", image: "shop/traefik-docs:1"),
                    CreateIngress("  ingressClassName: traefik\n  rules:\n" + CreateRule("/"))
                )
                .Routes[0]
                .ProxyWorkloadId
        );

    [Fact]
    public void The_default_class_serves_an_Ingress_without_class()
    {
        var defaultClass = NginxClass.Replace(
            "name: web",
            "name: web, annotations: { ingressclass.kubernetes.io/is-default-class: 'true' }",
            StringComparison.Ordinal
        );

        Assert.NotNull(
            KubernetesText
                .Read(NginxController, defaultClass, CreateIngress("  rules:\n" + CreateRule("/")))
                .Routes[0]
                .ProxyWorkloadId
        );
        Assert.Null(
            KubernetesText
                .Read(NginxController, NginxClass, CreateIngress("  rules:\n" + CreateRule("/")))
                .Routes[0]
                .ProxyWorkloadId
        );
    }

    [Fact]
    public void Another_class_does_not_resolve_to_the_controller() =>
        Assert.Null(
            KubernetesText
                .Read(NginxController, NginxClass, CreateIngress("  ingressClassName: traefik\n  rules:\n" + CreateRule("/")))
                .Routes[0]
                .ProxyWorkloadId
        );

    [Fact]
    public void The_controller_is_unknown_if_there_are_two_candidates()
    {
        var second = NginxController.Replace("name: ingress-nginx-controller", "name: second", StringComparison.Ordinal);

        Assert.Null(
            KubernetesText
                .Read(NginxController, second, NginxClass, CreateIngress("  ingressClassName: web\n  rules:\n" + CreateRule("/")))
                .Routes[0]
                .ProxyWorkloadId
        );
    }

    [Fact]
    public void A_gateway_route_has_weighted_backends_and_weight_zero_receives_no_traffic()
    {
        var target = KubernetesText.Read(
            """
            apiVersion: gateway.networking.k8s.io/v1
            kind: Gateway
            metadata: { name: edge, namespace: infra }
            spec: { listeners: [ { name: web, port: 80 }, { name: tls, port: 443 } ] }
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: { name: shop, namespace: shop }
            spec:
              parentRefs: [ { name: edge, namespace: infra, sectionName: tls } ]
              hostnames: [ shop.test ]
              rules:
              - matches: [ { path: { value: /orders } } ]
                backendRefs: [ { name: orders, port: 80, weight: 90 }, { name: orders-v2, namespace: next, port: 80, weight: 10 }, { name: off, port: 80, weight: 0 } ]
            """
        );

        var route = Assert.Single(target.Routes);
        Assert.Equal(("k8s:shop/HTTPRoute/shop#/orders", "shop.test", 443), (route.Id, route.Host, route.ListenPort));
        Assert.True(route.IsSplit);
        Assert.Equal(["orders@shop", "orders-v2@next"], route.Backends.Select(b => $"{b.Address.Host}@{b.Scope}"));
        Assert.Equal(
            (ExposureKind.GatewayRoute, "k8s:shop/HTTPRoute/shop", 443),
            (target.Exposures[0].Kind, target.Exposures[0].Id, target.Exposures[0].Port)
        );
    }

    [Fact]
    public void GRPC_and_TCP_routes_are_read()
    {
        var target = KubernetesText.Read(
            """
            apiVersion: gateway.networking.k8s.io/v1
            kind: GRPCRoute
            metadata: { name: g }
            spec: { parentRefs: [ { name: edge } ], rules: [ { matches: [ { method: { service: shop.Orders, method: Get } } ], backendRefs: [ { name: orders, port: 5000 } ] } ] }
            ---
            apiVersion: gateway.networking.k8s.io/v1alpha2
            kind: TCPRoute
            metadata: { name: t }
            spec: { parentRefs: [ { name: edge, port: 5432 } ], rules: [ { backendRefs: [ { name: db, port: 5432 } ] } ] }
            """
        );

        Assert.Equal(["k8s:default/GRPCRoute/g#/shop.Orders/Get", "k8s:default/TCPRoute/t#*"], target.Routes.Select(r => r.Id));
        Assert.Equal(5432, target.Routes[1].ListenPort);
        Assert.All(target.Routes, r => Assert.False(r.IsSplit));
    }

    [Theory]
    [InlineData("true", 0)]
    [InlineData("false", 1)]
    public void A_canary_Ingress_is_listed_and_is_not_a_separate_route(string canary, int routes)
    {
        var target = KubernetesText.Read(
            KubernetesText.CreateDeployment(),
            $$"""
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata:
              name: next
              namespace: shop
              annotations: { nginx.ingress.kubernetes.io/canary: "{{canary}}", nginx.ingress.kubernetes.io/canary-weight: "10" }
            spec: { rules: [ { http: { paths: [ { path: /, backend: { service: { name: orders-next, port: { number: 80 } } } } ] } } ] }
            """
        );

        Assert.Equal(routes, target.Routes.Length);
        Assert.Equal(1 - routes, target.Unknowns.Count(u => u.What == "routes of k8s:shop/Ingress/next"));
    }

    [Fact]
    public void A_mesh_route_on_a_Service_is_not_public()
    {
        var target = KubernetesText.Read(
            """
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: { name: m }
            spec: { parentRefs: [ { kind: Service, group: "", name: orders } ], rules: [ { backendRefs: [ { name: orders, port: 80 } ] } ] }
            """
        );

        Assert.False(Assert.Single(target.Routes).IsPublic);
        Assert.Empty(target.Exposures);
    }

    [Fact]
    public void A_Traefik_rule_is_a_public_route_to_its_Services_that_have_weight()
    {
        const string Services =
            "{ name: orders, port: http }, { name: next, namespace: beta, port: 80 }, { name: old, port: 80, weight: 0 }";

        var route = Assert.Single(KubernetesText.Read(Service, CreateIngressRoute(Services)).Routes);

        Assert.Equal(("shop.acme.io", "/orders", true, true), (route.Host, route.Path, route.IsPublic, route.IsSplit));
        Assert.Equal(
            ["orders.shop:8080", "next.beta:80"],
            route.Backends.Select(b => $"{b.Address.Host}.{b.Scope}:{b.Address.Port}")
        );
    }

    [Fact]
    public void A_Traefik_rule_with_another_kind_of_backend_is_a_gap()
    {
        var model = KubernetesText.ReadAll(Service, CreateIngressRoute("{ name: orders, kind: TraefikService }"));

        Assert.Empty(model.Targets.SelectMany(t => t.Routes));
        Assert.Contains(model.Gaps, g => g.Reason.Contains("not a Service", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("{ name: login }", "login.acme.io", null)]
    [InlineData("{ name: secured }", "login.acme.io", null)]
    [InlineData("{ name: strip, namespace: edge }", null, "/")]
    [InlineData("{ name: login, namespace: edge }, { name: strip }", null, null)]
    public void A_Traefik_rule_uses_the_middlewares_that_it_refers_to(string references, string? authorizer, string? prefix)
    {
        const string Middlewares = """
            apiVersion: traefik.io/v1alpha1
            kind: Middleware
            metadata: { name: login, namespace: shop }
            spec: { forwardAuth: { address: "https://login.acme.io/check" } }
            ---
            apiVersion: traefik.io/v1alpha1
            kind: Middleware
            metadata: { name: secured, namespace: shop }
            spec: { chain: { middlewares: [{ name: login }] } }
            ---
            apiVersion: traefik.io/v1alpha1
            kind: Middleware
            metadata: { name: strip, namespace: edge }
            spec: { stripPrefix: { prefixes: [/orders] } }
            """;

        var target = KubernetesText.Read(Service, Middlewares, CreateIngressRoute("{ name: orders, port: http }", references));

        var route = Assert.Single(target.Routes);
        Assert.Equal((authorizer, prefix), (route.Authorizers.SingleOrDefault()?.Address?.Host, route.RewrittenPathPrefix));
    }

    private static string CreateIngressRoute(string services, string middlewares = "") =>
        $$"""
            apiVersion: traefik.io/v1alpha1
            kind: IngressRoute
            metadata: { name: shop, namespace: shop }
            spec:
              routes:
              - match: Host(`shop.acme.io`) && PathPrefix(`/orders`)
                services: [{{services}}]
                middlewares: [{{middlewares}}]
            """;
}
