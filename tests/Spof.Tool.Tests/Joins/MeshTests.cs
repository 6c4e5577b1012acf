namespace Spof.Tool.Tests.Joins;

/// <summary>A desk calls the Service "loans", behind which run three old instances and one new.</summary>
public sealed class MeshTests
{
    private const string Istio = "networking.istio.io/v1";
    private const string Old = "destination: { host: loans, subset: old }";
    private const string New = "destination: { host: loans.default.svc.cluster.local, subset: new }";

    private readonly SmallSystem _system = new SmallSystem()
        .Program("desk", "", """app.MapGet("/", () => new HttpClient().GetStringAsync("http://loans/due"));""")
        .Deploy("desk", 2)
        .Object("v1", "Service", "loans", "spec: { selector: { app: loans }, ports: [{ port: 80 }] }")
        .Object(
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
                .Object("v1", "Service", age, $$"""spec: { selector: { age: {{age}} }, ports: [{ port: 80 }] }""")
                .Object(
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
    public async Task A_call_needs_the_subsets_that_its_route_leads_to(string rules, string points) =>
        Assert.Equal(
            points,
            await PointsAsync(_system.Object(Istio, "VirtualService", "loans", $"spec: {{ hosts: [loans], http: [{rules}] }}"))
        );

    [Theory]
    [InlineData("", "new")]
    [InlineData("failover.linkerd.io/controlled-by: linkerd-failover", "")]
    public async Task A_split_fails_over_only_where_something_moves_its_weights(string labels, string points) =>
        Assert.Equal(
            points,
            await PointsAsync(
                _system.Object(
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
    public async Task A_route_of_the_Gateway_API_takes_the_calls_of_the_Service_that_is_its_parent(
        string parent,
        string points
    ) =>
        Assert.Equal(
            points,
            await PointsAsync(
                _system.Object(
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
            .Object(
                Istio,
                "VirtualService",
                "door",
                "spec: { hosts: ['*'], gateways: [door], http: [{ retries: { attempts: 3 }, route: [{ destination: { host: desk } }] }] }"
            )
            .Object(
                Istio,
                "VirtualService",
                "loans",
                $$"""spec: { hosts: [loans], http: [{ retries: { attempts: {{retries}} }, route: [{ {{Old}} }] }] }"""
            );
        Assert.Equal(isStorm, await _system.FindingAsync("SPOF7020") is not null);
    }

    [Theory]
    [InlineData(10, "new")]
    [InlineData(0, "")]
    public async Task A_profile_of_Linkerd_splits_calls(int weight, string points) =>
        Assert.Equal(
            points,
            await PointsAsync(
                _system.Object(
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
    public async Task Retries_of_a_profile_multiply_as_far_as_their_budget_lets_them(string ratio, bool isStorm)
    {
        _system
            .Object(
                Istio,
                "VirtualService",
                "door",
                "spec: { hosts: ['*'], gateways: [door], http: [{ retries: { attempts: 3 }, route: [{ destination: { host: desk } }] }] }"
            )
            .Object(
                "linkerd.io/v1alpha2",
                "ServiceProfile",
                "loans.default.svc.cluster.local",
                $$"""spec: { retryBudget: { retryRatio: {{ratio}} }, routes: [{ condition: { pathRegex: '/due.*' }, isRetryable: true }] }"""
            );
        Assert.Equal(isStorm, await _system.FindingAsync("SPOF7020") is not null);
    }

    private static async Task<string> PointsAsync(SmallSystem system) =>
        string.Join(' ', (await system.SinglePointsAsync()).Select(f => f.NodeName));
}
