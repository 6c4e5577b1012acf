namespace Spof.Tool.Tests.Joins;

/// <summary>The "desk" service calls the Service "loans", which is backed by three old instances and one new instance.</summary>
public sealed class MeshTests
{
    private const string Istio = "networking.istio.io/v1";
    private const string Old = "destination: { host: loans, subset: old }";
    private const string New = "destination: { host: loans.default.svc.cluster.local, subset: new }";

    private readonly SmallSystem _system = new SmallSystem()
        .AddProgram("desk", "", """app.MapGet("/", () => new HttpClient().GetStringAsync("http://loans/due"));""")
        .Deploy("desk", 2)
        .AddObject("v1", "Service", "loans", "spec: { selector: { app: loans }, ports: [{ port: 80 }] }")
        .AddObject(
            Istio,
            "DestinationRule",
            "loans",
            "spec: { host: loans, subsets: [{ name: old, labels: { age: old } }, { name: new, labels: { age: new } }] }"
        );

    public MeshTests()
    {
        foreach (var (age, count) in new[] { ("old", 3), ("new", 1) })
        {
            _system
                .AddObject("v1", "Service", age, $$"""spec: { selector: { age: {{age}} }, ports: [{ port: 80 }] }""")
                .AddObject(
                    "apps/v1",
                    "Deployment",
                    age,
                    $$"""
                    spec: { replicas: {{count}}, template: { metadata: { labels: { app: loans, age: {{age}} } }, spec: { containers: [{ name: main, image: acme/loans }] } } }
                    """
                );
        }
    }

    [Theory]
    [InlineData("{ route: [{ destination: { host: loans } }] }", "")]
    [InlineData($"{{ route: [{{ {Old} }}] }}", "")]
    [InlineData($"{{ route: [{{ {New} }}] }}", "new")]
    [InlineData($"{{ route: [{{ {Old}, weight: 90 }}, {{ {New}, weight: 10 }}] }}", "new")]
    [InlineData($"{{ route: [{{ {Old}, weight: 100 }}, {{ {New}, weight: 0 }}] }}", "")]
    [InlineData(
        $"{{ match: [{{ headers: {{ tester: {{ exact: me }} }} }}], route: [{{ {New} }}] }}, {{ route: [{{ {Old} }}] }}",
        ""
    )]
    [InlineData($"{{ match: [{{ uri: {{ prefix: /due }} }}], route: [{{ {New} }}] }}, {{ route: [{{ {Old} }}] }}", "new")]
    [InlineData($"{{ match: [{{ uri: {{ prefix: /paid }} }}], route: [{{ {New} }}] }}, {{ route: [{{ {Old} }}] }}", "")]
    public async Task A_call_requires_the_subsets_that_its_route_targets(string rules, string points) =>
        Assert.Equal(
            points,
            await GetSinglePointsAsync(
                _system.AddObject(Istio, "VirtualService", "loans", $"spec: {{ hosts: [loans], http: [{rules}] }}")
            )
        );

    [Theory]
    [InlineData("", "new")]
    [InlineData("failover.linkerd.io/controlled-by: linkerd-failover", "")]
    public async Task A_traffic_split_fails_over_only_if_a_controller_adjusts_its_weights(string labels, string points) =>
        Assert.Equal(
            points,
            await GetSinglePointsAsync(
                _system.AddObject(
                    "split.smi-spec.io/v1alpha2",
                    "TrafficSplit",
                    "loans",
                    "spec: { service: loans, backends: [{ service: new, weight: 1 }, { service: old, weight: 0 }] }",
                    labels
                )
            )
        );

    [Theory]
    [InlineData("loans", "new")]
    [InlineData("old", "")]
    public async Task A_Gateway_API_route_handles_the_calls_to_its_parent_Service(string parent, string points) =>
        Assert.Equal(
            points,
            await GetSinglePointsAsync(
                _system.AddObject(
                    "gateway.networking.k8s.io/v1",
                    "HTTPRoute",
                    "loans",
                    $$"""spec: { parentRefs: [{ group: "", kind: Service, name: {{parent}} }], rules: [{ backendRefs: [{ name: new, port: 80 }] }] }"""
                )
            )
        );

    [Theory]
    [InlineData(5, true)]
    [InlineData(0, false)]
    public async Task Retries_of_the_gateway_and_of_the_mesh_multiply(int retries, bool isStorm)
    {
        _system
            .AddObject(
                Istio,
                "VirtualService",
                "door",
                "spec: { hosts: ['*'], gateways: [door], http: [{ retries: { attempts: 3 }, route: [{ destination: { host: desk } }] }] }"
            )
            .AddObject(
                Istio,
                "VirtualService",
                "loans",
                $$"""spec: { hosts: [loans], http: [{ retries: { attempts: {{retries}} }, route: [{ {{Old}} }] }] }"""
            );
        Assert.Equal(isStorm, await _system.GetFindingAsync("SPOF7020") is not null);
    }

    [Theory]
    [InlineData(10, "new")]
    [InlineData(0, "")]
    public async Task A_Linkerd_profile_splits_calls(int weight, string points) =>
        Assert.Equal(
            points,
            await GetSinglePointsAsync(
                _system.AddObject(
                    "linkerd.io/v1alpha2",
                    "ServiceProfile",
                    "loans.default.svc.cluster.local",
                    $$"""spec: { dstOverrides: [{ authority: 'old.default.svc.cluster.local.:80', weight: 90 }, { authority: new.default.svc.cluster.local, weight: {{weight}} }] }"""
                )
            )
        );

    [Theory]
    [InlineData("5", true)]
    [InlineData("0.2", false)]
    public async Task Retries_of_a_profile_multiply_up_to_their_retry_budget(string ratio, bool isStorm)
    {
        _system
            .AddObject(
                Istio,
                "VirtualService",
                "door",
                "spec: { hosts: ['*'], gateways: [door], http: [{ retries: { attempts: 3 }, route: [{ destination: { host: desk } }] }] }"
            )
            .AddObject(
                "linkerd.io/v1alpha2",
                "ServiceProfile",
                "loans.default.svc.cluster.local",
                $$"""spec: { retryBudget: { retryRatio: {{ratio}} }, routes: [{ condition: { pathRegex: '/due.*' }, isRetryable: true }] }"""
            );
        Assert.Equal(isStorm, await _system.GetFindingAsync("SPOF7020") is not null);
    }

    private static async Task<string> GetSinglePointsAsync(SmallSystem system) =>
        string.Join(' ', (await system.GetSinglePointsAsync()).Select(f => f.NodeName));
}
