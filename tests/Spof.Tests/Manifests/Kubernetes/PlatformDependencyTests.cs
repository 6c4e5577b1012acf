using Spof.Model;
using static Spof.Manifests.Tests.Kubernetes.KubernetesText;

namespace Spof.Manifests.Tests.Kubernetes;

/// <summary>Tests the dependencies that the cluster adds to workloads and routes.</summary>
public sealed class PlatformDependencyTests
{
    [Theory]
    [InlineData("pods", "", "required")]
    [InlineData("pods", "failurePolicy: Ignore", "optional")]
    [InlineData("pods", "matchConditions: [{ name: a, expression: b }]", "unknown")]
    [InlineData("pods", "objectSelector: { matchLabels: { app: other } }", "none")]
    [InlineData("pods", "namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: other } }", "none")]
    [InlineData("ingresses", "", "none")]
    public void A_webhook_is_required_if_it_admits_the_pod_and_fails_closed(string resource, string setting, string expected)
    {
        var webhook = $$"""
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: { name: policy }
            webhooks:
            - name: policy.acme.io
              clientConfig: { service: { name: policy, namespace: system } }
              rules: [{ operations: [CREATE], apiGroups: [""], resources: [{{resource}}] }]
              {{setting}}
            """;

        Assert.Equal(expected, Describe(ReadWorkload(CreateDeployment(), webhook).PlatformDependencies));
    }

    [Theory]
    [InlineData("configmaps", "orders", "", true)]
    [InlineData("pods", "orders", "objectSelector: { matchLabels: { app: other } }", true)]
    [InlineData("pods", "orders", "namespaceSelector: { matchLabels: { injection: enabled } }", false)]
    [InlineData("configmaps", "other", "", false)]
    public void The_callers_of_a_webhook_are_known_unless_namespace_labels_select_them(
        string resource,
        string app,
        string setting,
        bool isKnown
    )
    {
        var webhook = $$"""
            apiVersion: v1
            kind: Service
            metadata: { name: policy, namespace: shop }
            spec: { selector: { app: {{app}} }, ports: [{ port: 443 }] }
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: { name: policy }
            webhooks:
            - name: policy.acme.io
              clientConfig: { service: { name: policy, namespace: shop } }
              rules: [{ operations: [CREATE], apiGroups: [""], resources: [{{resource}}] }]
              {{setting}}
            """;

        Assert.Equal(isKnown, ReadWorkload(CreateDeployment(), webhook).ServesKnownWebhooks);
    }

    [Theory]
    [InlineData("until nc -z db 5432; do sleep 1; done", "required")]
    [InlineData("while ! curl -f http://db/ready; do sleep 1; done", "required")]
    [InlineData("pg_isready -h db", "required")]
    [InlineData("for i in 1 2 3; do nc -z db 5432 && break; sleep 1; done", "optional")]
    [InlineData("nc -z db 5432 || true", "optional")]
    [InlineData("until nslookup db; do sleep 1; done", "none")]
    [InlineData("echo http://db", "none")]
    [InlineData("./wait-for-it.sh db:5432", "required")]
    [InlineData("./wait-for-it.sh -t 60 db:5432", "required")]
    [InlineData("./wait-for-it.sh -h db -p 5432", "required")]
    [InlineData("./wait-for-it.sh db:5432 --strict -- echo http://other", "required")]
    [InlineData("./wait-for-it.sh db:5432 -- echo started", "none")]
    [InlineData("./wait-for db:5432 -- echo started", "required")]
    public void An_init_container_requires_the_server_without_which_it_does_not_succeed(string script, string expected)
    {
        var pod = $$"""      initContainers: [{ name: wait, image: busybox, command: [sh, -c, "{{script}}"] }]""";

        Assert.Equal(expected, Describe(ReadWorkload(CreateDeployment(pod: pod)).PlatformDependencies));
    }

    [Theory]
    [InlineData("image: busybox, command: [nc, -z, db, '5432']", "required")]
    [InlineData("image: acme/wait4x, args: [http, 'http://db:5432']", "required")]
    [InlineData("image: busybox, command: [echo, 'http://db:5432']", "none")]
    public void An_init_container_can_wait_without_a_shell(string container, string expected)
    {
        var pod = $$"""      initContainers: [{ name: wait, {{container}} }]""";

        Assert.Equal(expected, Describe(ReadWorkload(CreateDeployment(pod: pod)).PlatformDependencies));
    }

    [Theory]
    [InlineData("registry.shop.svc:5000/orders:latest", "required")]
    [InlineData("registry.shop.svc:5000/orders:1", "unknown")]
    [InlineData("registry.acme.io/orders:latest", "none")]
    public void A_registry_in_the_cluster_is_required_if_the_image_is_always_pulled(string image, string expected)
    {
        const string Registry = """
            apiVersion: v1
            kind: Service
            metadata: { name: registry, namespace: shop }
            spec: { selector: { app: registry }, ports: [{ port: 5000 }] }
            """;

        Assert.Equal(expected, Describe(ReadWorkload(CreateDeployment(image: image), Registry).PlatformDependencies));
    }

    [Theory]
    [InlineData("", "required")]
    [InlineData("      dnsPolicy: Default", "none")]
    [InlineData("      hostNetwork: true", "none")]
    public void A_pod_requires_the_declared_cluster_DNS_if_it_uses_it(string pod, string expected)
    {
        var target = Read(CreateDeployment(pod: pod), CreateDeployment("coredns", "kube-system"));

        Assert.Equal(expected, Describe(target.Workloads.Single(w => w.Name == "orders").PlatformDependencies));
    }

    [Theory]
    [InlineData("auth-url", "required")]
    [InlineData("auth-signin", "none")]
    public void An_ingress_requires_the_server_that_authorizes_its_requests(string annotation, string expected)
    {
        var ingress = $$"""
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata:
              name: shop
              namespace: shop
              annotations: { nginx.ingress.kubernetes.io/{{annotation}}: "http://login.shop.svc/check" }
            spec: { defaultBackend: { service: { name: orders, port: { number: 80 } } } }
            """;

        Assert.Equal(expected, Describe(Assert.Single(Read(CreateDeployment(), ingress).Routes).Authorizers));
    }

    [Theory]
    [InlineData("", "None", true)]
    [InlineData("", "ClientIP", true)]
    [InlineData("nginx.ingress.kubernetes.io/affinity: cookie", "None", false)]
    [InlineData("nginx.ingress.kubernetes.io/upstream-hash-by: $remote_addr", "None", false)]
    public void Only_an_annotation_gives_affinity_to_ingress_nginx(string annotation, string serviceAffinity, bool lacksAffinity)
    {
        var objects = $$"""
            apiVersion: v1
            kind: Service
            metadata: { name: orders, namespace: shop }
            spec: { selector: { app: orders }, ports: [{ port: 80 }], sessionAffinity: {{serviceAffinity}} }
            ---
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: { name: shop, namespace: shop, annotations: { {{annotation}} } }
            spec: { ingressClassName: nginx, defaultBackend: { service: { name: orders, port: { number: 80 } } } }
            """;

        Assert.Equal(lacksAffinity, ReadWorkload(CreateDeployment(), objects).BalancerWithoutAffinity is not null);
    }

    [Theory]
    [InlineData("wait --for=condition=Available deployment/db", "k8s:shop/Deployment/db")]
    [InlineData("rollout status sts/bus", "k8s:shop/StatefulSet/bus")]
    [InlineData("rollout status -n shop sts/bus", "k8s:shop/StatefulSet/bus")]
    [InlineData("rollout status --namespace=other sts/bus", null)]
    [InlineData("wait --for=delete deployment/db", null)]
    [InlineData("get deployment/db", null)]
    public void An_init_container_requires_the_workload_that_kubectl_waits_for(string arguments, string? serverId)
    {
        var pod = $$"""      initContainers: [{ name: wait, image: kubectl, command: [sh, -c, "kubectl {{arguments}}"] }]""";

        var target = Read(CreateDeployment(pod: pod), CreateDeployment("db"), CreateDeployment("bus", kind: "StatefulSet"));

        Assert.Equal(serverId, target.Workloads.Single(w => w.Name == "orders").PlatformDependencies.SingleOrDefault()?.ServerId);
    }

    [Fact]
    public void Kubectl_may_name_the_namespace_of_a_manifest_that_has_none()
    {
        const string Pod =
            """      initContainers: [{ name: wait, image: k, command: [sh, -c, "kubectl wait -n live deploy/db"] }]""";
        const string Database = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: db }
            spec: { template: { spec: { containers: [{ name: db, image: postgres }] } } }
            """;

        var orders = Read(CreateDeployment(pod: Pod), Database).Workloads.Single(w => w.Name == "orders");

        Assert.Equal("k8s:default/Deployment/db", Assert.Single(orders.PlatformDependencies).ServerId);
    }

    [Theory]
    [InlineData("shop", "rules: [{}]", "required")]
    [InlineData("istio-system", "rules: [{}]", "required")]
    [InlineData("other", "rules: [{}]", "none")]
    [InlineData("shop", "rules: []", "none")]
    [InlineData("shop", "rules: [{}], selector: { matchLabels: { app: orders } }", "required")]
    [InlineData("shop", "rules: [{}], selector: { matchLabels: { app: other } }", "none")]
    [InlineData("shop", "rules: [{}], targetRefs: [{ kind: Gateway, name: door }]", "none")]
    [InlineData("shop", "rules: [{ to: [{ operation: { notPaths: [/health] } }] }]", "required")]
    [InlineData("shop", "rules: [{ to: [{ operation: { paths: [/admin/*] } }] }]", "unknown")]
    [InlineData("shop", "rules: [{ to: [{ operation: { methods: [POST] } }] }]", "unknown")]
    [InlineData("shop", "rules: [{ from: [{ source: { ipBlocks: [10.0.0.0/8] } }] }]", "unknown")]
    public void An_Istio_authorizer_is_required_if_it_checks_all_requests_of_a_workload(
        string ns,
        string spec,
        string expected
    ) => Assert.Equal(expected, Describe(ReadWorkload(CreateDeployment(), CreateIstioPolicy(ns, spec)).PlatformDependencies));

    [Theory]
    [InlineData("failOpen: false", "failOpen: true", "optional")]
    [InlineData("envoyExtAuthzHttp", "envoyExtAuthzGrpc", "required")]
    [InlineData("action: CUSTOM", "action: ALLOW", "none")]
    [InlineData("name: check", "name: check, annotations: { istio.io/dry-run: 'true' }", "none")]
    [InlineData("provider: { name: login }", "provider: { name: other }", "none")]
    public void An_Istio_authorizer_is_required_only_if_it_is_enforced(string written, string changed, string expected)
    {
        var policy = CreateIstioPolicy("shop", "rules: [{}]").Replace(written, changed);

        Assert.Equal(expected, Describe(ReadWorkload(CreateDeployment(), policy).PlatformDependencies));
    }

    [Theory]
    [InlineData("door", "istio: ingressgateway", "hosts: [shop.acme.io]", "required")]
    [InlineData("shop/door", "app: istio-ingressgateway", "hosts: ['*.acme.io']", "required")]
    [InlineData("door", "istio: ingressgateway", "paths: [/orders*]", "required")]
    [InlineData("door", "istio: ingressgateway", "paths: [/orders/admin/*]", "unknown")]
    [InlineData("door", "istio: ingressgateway", "notPaths: [/orders/health]", "required")]
    [InlineData("door", "istio: ingressgateway", "notPaths: [/orders*]", "none")]
    [InlineData("door", "istio: ingressgateway", "hosts: [admin.acme.io]", "none")]
    [InlineData("door", "istio: ingressgateway", "notHosts: [shop.*]", "none")]
    [InlineData("door", "istio: internal", "hosts: [shop.acme.io]", "none")]
    [InlineData("other/door", "istio: ingressgateway", "hosts: [shop.acme.io]", "none")]
    public void An_Istio_authorizer_of_a_gateway_applies_to_the_matching_routes(
        string gateway,
        string label,
        string operation,
        string expected
    )
    {
        var policy = CreateIstioPolicy(
            "istio-system",
            $$"""selector: { matchLabels: { {{label}} } }, rules: [{ to: [{ operation: { {{operation}} } }] }]"""
        );
        var routing = $$"""
            apiVersion: networking.istio.io/v1
            kind: Gateway
            metadata: { name: door, namespace: shop }
            spec: { selector: { istio: ingressgateway } }
            ---
            apiVersion: networking.istio.io/v1
            kind: VirtualService
            metadata: { name: orders, namespace: shop }
            spec:
              hosts: [shop.acme.io]
              gateways: [{{gateway}}]
              http:
              - match: [{ uri: { prefix: /orders } }]
                route: [{ destination: { host: orders } }]
            """;

        Assert.Equal(expected, Describe(Assert.Single(Read(CreateDeployment(), routing, policy).Routes).Authorizers));
    }

    [Theory]
    [InlineData("shop", "targetRefs: [{ kind: HTTPRoute, name: orders }]", "required")]
    [InlineData("edge", "targetRefs: [{ kind: HTTPRoute, name: orders }]", "none")]
    [InlineData("shop", "targetRefs: [{ kind: GRPCRoute, name: orders }]", "none")]
    [InlineData("shop", "targetSelectors: [{ kind: HTTPRoute, matchLabels: { access: staff } }]", "required")]
    [InlineData("shop", "targetSelectors: [{ kind: HTTPRoute, matchLabels: { access: all } }]", "none")]
    [InlineData("edge", "targetRef: { kind: Gateway, name: door }", "required")]
    [InlineData("edge", "targetRef: { kind: Gateway, name: other }", "none")]
    [InlineData("shop", "targetRef: { kind: Gateway, name: door }", "none")]
    public void A_security_policy_applies_if_it_targets_the_route_or_its_gateway(string ns, string target, string expected)
    {
        var objects = $$"""
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: { name: orders, namespace: shop, labels: { access: staff } }
            spec:
              parentRefs: [{ name: door, namespace: edge }]
              rules: [{ backendRefs: [{ name: orders, port: 80 }] }]
            ---
            apiVersion: gateway.envoyproxy.io/v1alpha1
            kind: SecurityPolicy
            metadata: { name: check, namespace: {{ns}} }
            spec:
              {{target}}
              extAuth: { http: { backendRefs: [{ name: login, port: 80 }] } }
            """;

        Assert.Equal(expected, Describe(Assert.Single(Read(CreateDeployment(), objects).Routes).Authorizers));
    }

    private static string CreateIstioPolicy(string ns, string spec) =>
        $$"""
            apiVersion: v1
            kind: ConfigMap
            metadata: { name: istio, namespace: istio-system }
            data:
              mesh: |
                extensionProviders:
                - name: login
                  envoyExtAuthzHttp: { service: login.auth.svc.cluster.local, port: 80, failOpen: false }
            ---
            apiVersion: security.istio.io/v1
            kind: AuthorizationPolicy
            metadata: { name: check, namespace: {{ns}} }
            spec: { action: CUSTOM, provider: { name: login }, {{spec}} }
            """;

    private static string Describe(IEnumerable<PlatformDependency> dependencies) =>
        dependencies.SingleOrDefault() switch
        {
            null => "none",
            { FailsOpen: true } => "optional",
            { UnknownReason: not null } => "unknown",
            _ => "required",
        };
}
