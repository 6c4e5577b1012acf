using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests programs that access all dependencies through Dapr.</summary>
public sealed class DaprSystemTests
{
    private const string Read = """dapr.GetStateAsync<int>("loans", "k")""";
    private const string Store =
        "spec: { type: state.redis, metadata: [{ name: redisHost, value: 'hot:6379' }, { name: actorStateStore, value: 'true' }] }";

    [Theory]
    [InlineData(Read, "hot")]
    [InlineData("""dapr.GetStateAsync<int>(key: "k", storeName: app.Configuration["Store"] ?? "loans")""", "hot")]
    [InlineData("{ try { return " + Read + ".Result; } catch (Exception) { return 0; } }", "")]
    [InlineData("{ try { return " + Read + ".Result; } catch (HttpRequestException) { return 0; } }", "hot")]
    [InlineData("""dapr.InvokeMethodAsync<int>(HttpMethod.Get, "stock", "count")""", "hot stock")]
    [InlineData("""dapr.InvokeMethodAsync<int>(HttpMethod.Get, "stock", "hours")""", "stock")]
    [InlineData("""{ var http = DaprClient.CreateInvokeHttpClient("stock"); return http.GetStringAsync("/hours"); }""", "stock")]
    [InlineData("""new HttpClient().GetStringAsync("http://localhost:3500/v1.0/invoke/stock/method/count")""", "hot stock")]
    [InlineData(
        """new HttpClient().GetStringAsync($"http://localhost:{Environment.GetEnvironmentVariable("DAPR_HTTP_PORT")}/v1.0/state/loans/k")""",
        "hot"
    )]
    [InlineData("""new HttpClient().GetStringAsync("https://api.acme.io/v1.0/state/loans/k")""", "api.acme.io")]
    [InlineData(
        """{ var http = new HttpClient(); http.DefaultRequestHeaders.Add("dapr-app-id", "stock"); return http.GetStringAsync("http://localhost:3500/hours"); }""",
        "stock"
    )]
    [InlineData("""ActorProxy.Create<IShelf>(new("1"), "Shelf").Count()""", "dapr-placement hot stock")]
    public async Task A_call_requires_the_app_or_component_that_it_names(string call, string points)
    {
        var system = CreateCluster(call)
            .Deploy("dapr-placement", 1, image: "daprio/placement:1.18")
            .DeployWithDapr("stock", 1)
            .AddUsings("stock", "Dapr.Client")
            .AddProgram(
                "stock",
                "builder.Services.AddActors(o => o.Actors.RegisterActor<Shelf>());",
                $"""app.MapGet("/count", (DaprClient dapr) => {Read}); app.MapGet("/hours", () => 9);""",
                """class Shelf : Actor { public Task<int> Count() => StateManager.GetStateAsync<int>("n"); }""",
                "Dapr.AspNetCore"
            );

        Assert.Equal(points, await GetRuntimeSinglePointsAsync(system));
    }

    [Theory]
    [InlineData("stock", "stock")]
    [InlineData("other", "")]
    public async Task A_client_that_is_registered_with_the_header_calls_that_app_without_the_SDK(string client, string points) =>
        Assert.Equal(
            points,
            await GetRuntimeSinglePointsAsync(
                new SmallSystem()
                    .DeployWithDapr("desk", 2)
                    .DeployWithDapr("stock", 1)
                    .AddProgram(
                        "desk",
                        """
                        builder.Services.AddHttpClient("stock", c => { c.BaseAddress = new("http://localhost:3500"); c.DefaultRequestHeaders.Add("dapr-app-id", "stock"); });
                        builder.Services.AddHttpClient("other", c => c.BaseAddress = new("http://localhost:3500"));
                        """,
                        $"""app.MapGet("/", (IHttpClientFactory f) => f.CreateClient("{client}").GetStringAsync("/hours"));"""
                    )
            )
        );

    [Fact]
    public async Task The_sidecar_address_is_not_reported_as_unresolved() =>
        Assert.Empty(
            (await CreateCluster("""new HttpClient().GetStringAsync("http://localhost:3500/v1.0/state/loans/k")""").ScanAsync())
                .System
                .Targets[0]
                .Unlinked
        );

    [Fact]
    public async Task A_job_needs_the_scheduler_and_not_placement() =>
        Assert.Equal(
            "dapr-scheduler",
            await GetRuntimeSinglePointsAsync(
                CreateCluster("""dapr.ScheduleJobAsync("remind", null)""")
                    .Deploy("dapr-scheduler", 1, image: "daprio/scheduler:1.18")
                    .Deploy("dapr-placement", 1, image: "daprio/placement:1.18")
            )
        );

    [Theory]
    [InlineData(Store, true)]
    [InlineData(Store + "\nscopes: [other]", false)]
    [InlineData("spec: { type: state.redis, ignoreErrors: true, metadata: [{ name: redisHost, value: 'hot:6379' }] }", false)]
    public async Task A_sidecar_starts_only_with_the_components_in_its_scope(string component, bool isNeeded) =>
        Assert.Equal(
            isNeeded,
            (await CreateCluster("1", component).GetSinglePointsAsync()).Any(f =>
                f is { NodeName: "hot", Modes: [OperationMode.Start] } && f.Fix.Contains("'scopes'", StringComparison.Ordinal)
            )
        );

    [Theory]
    [InlineData("user=app host=hot password=walnut")]
    [InlineData("app:walnut@tcp(hot:3306)/loans")]
    [InlineData("hot.{namespace}.svc.cluster.local:6379")]
    public async Task Addresses_are_read_as_the_sidecar_reads_them(string address) =>
        Assert.Equal("hot", await GetRuntimeSinglePointsAsync(CreateCluster(Read, Store.Replace("hot:6379", address))));

    [Fact]
    public async Task A_component_out_of_scope_is_unresolved() =>
        Assert.Contains((await CreateCluster(Read, Store + "\nscopes: [other]").ScanAsync()).System.Targets[0].Unlinked, u =>
            u is { Text: "loans", IsSoft: false }
        );

    [Theory]
    [InlineData("""app.MapPost("/due", () => 1).WithTopic("events", "due");""", "other")]
    [InlineData("""app.MapPost("/due", [Dapr.Topic("events", "due")] () => 1);""", "other")]
    [InlineData("""app.MapPost("/due", () => 1);""", "mailer")]
    public async Task A_route_that_subscribes_to_a_topic_is_a_consumer_of_the_broker(string route, string subscriber)
    {
        var system = CreateCluster("1")
            .DeployWithDapr("mailer", 2)
            .AddProgram("mailer", "", route, "", "Dapr.AspNetCore")
            .Deploy("queue", 1, image: "rabbitmq:4")
            .AddObject("v1", "Secret", "queue", "stringData: { url: 'amqp://app:walnut@queue:5672' }")
            .AddObject(
                "dapr.io/v1alpha1",
                "Component",
                "events",
                "spec: { type: pubsub.rabbitmq, metadata: [{ name: connectionString, secretKeyRef: { name: queue, key: url } }] }\nscopes: [mailer]"
            )
            .AddObject(
                "dapr.io/v2alpha1",
                "Subscription",
                "due",
                $"spec: {{ pubsubname: events, topic: due, routes: {{ default: /due }} }}\nscopes: [{subscriber}]"
            );

        Assert.Equal("queue", await GetRuntimeSinglePointsAsync(system));
    }

    [Theory]
    [InlineData("""new[] { new { pubsubname = "events", topic = "due", route = "due" } }""", "/due", false)]
    [InlineData("""new[] { new { PubsubName = "events", Topic = "due", Routes = new { Default = "/due" } } }""", "/due", false)]
    [InlineData("""File.ReadAllText("topics.json")""", "/dapr/subscribe", true)]
    public async Task Manually_listed_subscriptions_are_read_or_reported_as_a_gap(string list, string consumer, bool isGap)
    {
        var scan = await new SmallSystem()
            .DeployWithDapr("desk", 2)
            .Deploy("queue", 1, image: "rabbitmq:4")
            .AddProgram(
                "desk",
                "",
                $"""app.MapGet("/", () => 1); app.MapPost("/due", () => 1); app.MapGet("/dapr/subscribe", () => {list});"""
            )
            .AddObject(
                "dapr.io/v1alpha1",
                "Component",
                "events",
                "spec: { type: pubsub.rabbitmq, metadata: [{ name: connectionString, value: 'amqp://queue:5672' }] }"
            )
            .ScanAsync();

        Assert.Contains(scan.Findings, f => f.NodeName == "queue" && f.Stops.Contains("code:desk#consume " + consumer));
        Assert.Equal(isGap, scan.System.Gaps.Any(g => g.Reason.Contains("/dapr/subscribe", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("loans", 4)]
    [InlineData("other", 1)]
    public async Task A_named_policy_overrides_the_default(string target, int retries)
    {
        var scan = await CreateCluster(Read)
            .AddObject(
                "dapr.io/v1alpha1",
                "Resiliency",
                "calls",
                $$"""
                spec:
                  policies: { timeouts: { DefaultTimeoutPolicy: 2s }, retries: { patient: { maxRetries: 4 }, DefaultComponentRetryPolicy: { maxRetries: 1 } } }
                  targets: { components: { {{target}}: { outbound: { retry: patient } } } }
                """
            )
            .ScanAsync();

        Assert.Contains(scan.System.Targets[0].Dependencies, d =>
            d.Phase == UsagePhases.Request && d.Client?.Retries == retries && d.Client.TimeoutSeconds == 2
        );
    }

    [Theory]
    [InlineData("", "dapr-placement hot")]
    [InlineData("global: { ha: { enabled: true } }", "hot")]
    public async Task The_Dapr_chart_values_determine_the_redundancy_of_the_control_plane(string values, string points) =>
        Assert.Equal(
            points,
            await GetRuntimeSinglePointsAsync(
                CreateCluster("""dapr.ScheduleNewWorkflowAsync("Lend")""")
                    .AddObject(
                        "helm.toolkit.fluxcd.io/v2",
                        "HelmRelease",
                        "dapr",
                        $"spec: {{ chart: {{ spec: {{ chart: dapr }} }}, values: {{ {values} }} }}"
                    )
            )
        );

    [Fact]
    public async Task In_Compose_the_sidecar_can_fail_independently() =>
        Assert.Equal(
            "desk hot side",
            await GetRuntimeSinglePointsAsync(
                AddDesk(new(), Read)
                    .AddObject("dapr.io/v1alpha1", "Component", "loans", Store)
                    .AddFile(
                        "compose.yaml",
                        """
                        services:
                          desk: { image: acme/desk, ports: ["80:8080"] }
                          side: { image: daprio/daprd, network_mode: "service:desk", command: ./daprd -app-id front --resources-path /parts, volumes: ["./k8s:/parts"] }
                          hot: { image: redis }
                        """
                    )
            )
        );

    [Fact]
    public async Task In_Container_Apps_components_belong_to_the_environment() =>
        Assert.Equal(
            "hot",
            await GetRuntimeSinglePointsAsync(
                AddDesk(new(), Read)
                    .AddFile(
                        "main.bicep",
                        """
                        resource spare 'Microsoft.Cache/redis@2024-03-01' = { name: 'spare', properties: { sku: { name: 'Basic' } } }
                        resource hot 'Microsoft.Cache/redis@2024-03-01' = { name: 'hot', properties: { sku: { name: 'Basic' } } }
                        resource env 'Microsoft.App/managedEnvironments@2024-03-01' = {
                          name: 'env'
                          resource loans 'daprComponents' = { name: 'loans', properties: { componentType: 'state.redis', metadata: [{ name: 'redisHost', value: '${hot.properties.hostName}:6380' }], scopes: ['front'] } }
                        }
                        resource desk 'Microsoft.App/containerApps@2024-03-01' = {
                          name: 'desk'
                          properties: { environmentId: env.id, configuration: { ingress: { external: true }, dapr: { enabled: true, appId: 'front' } }, template: { scale: { minReplicas: 2 } } }
                        }
                        """
                    )
            )
        );

    [Fact]
    public async Task Sidecars_and_components_are_read_from_an_AppHost() =>
        Assert.Equal(
            "hot",
            await GetRuntimeSinglePointsAsync(
                AddDesk(
                    AspireSystemTests.CreateAppHost(
                        """
                        var loans = b.AddDaprStateStore("loans").WithMetadata("redisHost", b.AddRedis("hot").GetEndpoint("tcp").Property(EndpointProperty.HostAndPort));
                        desk.WithDaprSidecar(side => side.WithReference(loans));
                        """
                    ),
                    Read
                )
            )
        );

    private static SmallSystem AddDesk(SmallSystem system, string call) =>
        system
            .AddUsings("desk", "Dapr.Client")
            .AddProgram(
                "desk",
                "",
                $"""app.MapGet("/", (DaprClient dapr) => {call}); app.MapGet("/about", () => 1);""",
                "",
                "Dapr.AspNetCore"
            );

    private static SmallSystem CreateCluster(string call, string component = Store) =>
        AddDesk(new(), call)
            .DeployWithDapr("desk", 2)
            .Deploy("hot", 1, image: "redis:7")
            .AddObject("dapr.io/v1alpha1", "Component", "loans", component);

    /// <summary>Returns the single points of failure of a running system.</summary>
    private static async Task<string> GetRuntimeSinglePointsAsync(SmallSystem system) =>
        string.Join(
            ' ',
            (await system.GetSinglePointsAsync()).Where(f => f.Modes is not [OperationMode.Start]).Select(f => f.NodeName)
        );
}
