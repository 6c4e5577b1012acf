using Spof.Analysis.Ranking;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Settings;

namespace Spof.Tool.Tests.Joins;

/// <summary>Redundancy counts only if the failover works.</summary>
public sealed class FailoverTests
{
    private const string WriteHelpers = """
        public static class Writes
        {
            public static WriteConcern Create(string mode) => new(mode);
            public static IMongoCollection<string> Acknowledge(this IMongoCollection<string> items, string mode = "majority")
            {
                var chosen = mode;
                return items.WithWriteConcern(Create(chosen));
            }
        }
        """;

    private const string Call = """new HttpClient().GetStringAsync("https://api.stripe.com/v1")""";
    private const string Home = """app.MapGet("/", () => 1);""";
    private const string GatewayApi = "gateway.networking.k8s.io/v1";

    [Theory]
    [InlineData("maxReplicas: 5", 1)]
    [InlineData("minReplicas: 2, maxReplicas: 5", 2)]
    public async Task The_autoscaler_of_a_Gateway_overrides_its_replica_count(string autoscaler, int replicas)
    {
        var system = CreateGateway("istio", "infrastructure: { parametersRef: { kind: ConfigMap, name: scaled } }")
            .AddObject(
                "v1",
                "ConfigMap",
                "scaled",
                $"data: {{ deployment: 'spec: {{ replicas: 3 }}', horizontalPodAutoscaler: 'spec: {{ {autoscaler} }}' }}"
            );

        var target = (await system.ScanAsync()).System.Targets[0];

        Assert.Equal(replicas, target.Components.Single(c => c.Name == "door-istio").Instances.Min);
    }

    [Fact]
    public async Task A_wrong_port_of_an_ingress_is_one_finding_for_all_routes()
    {
        var system = new SmallSystem()
            .AddProgram("web", "", Home + $"""app.MapGet("/pay", () => {Call});""")
            .Deploy("web", 2)
            .AddObject(
                "networking.k8s.io/v1",
                "Ingress",
                "door",
                "spec: { rules: [{ http: { paths: [{ path: /, backend: { service: { name: web, port: { number: 81 } } } }] } }] }"
            );

        Assert.Single((await system.ScanAsync()).Findings, finding => finding.RuleId == "SPOF7017");
    }

    [Fact]
    public async Task A_handler_around_the_declaration_of_an_async_void_lambda_does_not_catch_its_exception()
    {
        const string Worker = $$"""
            class Worker : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken token)
                {
                    try { Action send = async () => await {{Call}}; send(); } catch { }
                }
            }
            """;
        var system = new SmallSystem().AddProgram("desk", "builder.Services.AddHostedService<Worker>();", Home, Worker);

        var uses = (await system.ScanAsync()).System.Projects[0].Entries.SelectMany(entry => entry.Needs);

        Assert.True(Assert.Single(uses).EndsProcess);
    }

    [Theory]
    [InlineData("acid.zalan.do/v1", "postgresql", "numberOfInstances: 1, enableConnectionPooler: true", "db-pooler")]
    [InlineData(
        "postgres-operator.crunchydata.com/v1beta1",
        "PostgresCluster",
        "instances: [{ replicas: 1 }], proxy: { pgBouncer: { replicas: 2 } }",
        "db-pgbouncer"
    )]
    public async Task The_pooler_of_an_operator_requires_its_database(string version, string kind, string spec, string host)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2, SmallSystem.FormatVariable("DB", $"postgres://{host}/a"))
            .AddObject(version, kind, "db", $"spec: {{ {spec} }}");

        Assert.Equal("db", (await system.GetFindingAsync("SPOF7001"))?.NodeName);
    }

    [Fact]
    public async Task A_redirect_of_the_response_to_an_error_page_is_not_a_fallback()
    {
        const string Route =
            $$"""app.MapGet("/", async (HttpContext c) => { try { await {{Call}}; } catch { c.Response.Redirect("/Error"); } });""";

        Assert.Single(await new SmallSystem().AddProgram("desk", "", Route).Deploy("desk", 2).GetSinglePointsAsync());
    }

    [Theory]
    [InlineData("https://feeds.acme.io/news", 1)]
    [InlineData("news.xml", 0)]
    public async Task Loading_XML_from_a_URL_is_an_unknown_call(string address, int count)
    {
        var system = new SmallSystem().AddProgram(
            "desk",
            "",
            $"""app.MapGet("/", () => System.Xml.Linq.XDocument.Load("{address}"));"""
        );

        Assert.Equal(count, (await system.ScanAsync()).System.Projects[0].Entries.Sum(entry => entry.Unknowns.Length));
    }

    [Fact]
    public async Task A_route_reaches_its_Gateway_through_a_ListenerSet()
    {
        var system = CreateGateway("istio", "")
            .AddObject(GatewayApi, "ListenerSet", "more", "spec: { parentRef: { name: door } }")
            .AddObject(
                GatewayApi,
                "HTTPRoute",
                "all",
                "spec: { parentRefs: [{ kind: ListenerSet, name: more }], rules: [{ backendRefs: [{ name: web, port: 80 }] }] }"
            );

        Assert.Equal("door-istio", Assert.Single(await system.GetSinglePointsAsync()).NodeName);
    }

    [Theory]
    [InlineData(true, """StringSet("a", "b")""", "Nothing promotes a replica of 'left'")]
    [InlineData(true, """StringGet("a")""", null)]
    [InlineData(true, """StringGet("a", CommandFlags.DemandMaster)""", "Nothing promotes")]
    [InlineData(false, """LockTake("a", "b", default)""", "grant its locks again")]
    [InlineData(false, """StringSet("a", "b")""", null)]
    [InlineData(false, """StringSet("a", "b", null, When.NotExists)""", "grant its locks again")]
    [InlineData(false, """StringSet("a", "b", null, When.Exists)""", null)]
    [InlineData(false, """StringSet("a", "b", null, When.NotExists)""", null, "_ =")]
    [InlineData(false, """StringSet("a", "b", null, When.NotExists)""", null, "Save(); void Save() =>")]
    [InlineData(false, """StringSet("a", "b", null, When.NotExists)""", "grant its locks again", "return Take(); bool Take() =>")]
    [InlineData(false, """StringSetAsync("a", "b", null, When.NotExists).Wait()""", null, "")]
    [InlineData(false, """StringSetAsync("a", "b", null, When.NotExists).ConfigureAwait(false)""", null, "await")]
    public async Task A_second_Redis_server_helps_only_some_operations(
        bool isReplica,
        string call,
        string? message,
        string use = "return"
    )
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.Connect("left:80,right:80,abortConnect=false"));""",
                $$"""app.MapGet("/", async (IConnectionMultiplexer redis) => { {{use}} redis.GetDatabase().{{call}}; });""",
                "",
                "StackExchange.Redis"
            )
            .AddUsings("desk", "StackExchange.Redis")
            .Deploy("desk", 2)
            .Deploy("left", 1, image: "redis")
            .Deploy("right", 1, isReplica ? "args: [--replicaof, left, '80']" : "", image: "redis");

        AssertMessage(message, (await system.GetSinglePointsAsync()).SingleOrDefault());
    }

    [Theory]
    [InlineData("members: 2, arbiters: 1", "w=majority", "an arbiter holds no data")]
    [InlineData("members: 2, arbiters: 1", "w=1", null)]
    [InlineData("members: 4, arbiters: 1", "w=majority", null)]
    [InlineData("members: 3", "w=majority", null)]
    [InlineData("members: 3", "w=2", null)]
    [InlineData("members: 2, arbiters: 1", "w=1", "holds no data", """.Acknowledge("majority")""", WriteHelpers)]
    [InlineData("members: 2, arbiters: 1", "w=1", "holds no data", ".Acknowledge()", WriteHelpers)]
    [InlineData(
        "members: 2, arbiters: 1",
        "w=1",
        "holds no data",
        """.WithWriteConcern(Writes.Create("majority"))""",
        WriteHelpers
    )]
    [InlineData("members: 2, arbiters: 1", "w=1", null, """.Acknowledge("rack")""", WriteHelpers)]
    [InlineData("members: 2, arbiters: 1", "w=1", "holds no data", """.WithWriteConcern(new WriteConcern("major" + "ity"))""")]
    [InlineData(
        "members: 2, arbiters: 1",
        "w=1",
        "an arbiter holds no data",
        """.WithWriteConcern(new WriteConcern("majority"))"""
    )]
    [InlineData("members: 2, arbiters: 1", "w=1", null, """.Database.GetCollection<string>("majority")""")]
    [InlineData("members: 2, arbiters: 1", "w=1", "holds no data", """.WithWriteConcern(new("majority"))""")]
    [InlineData("members: 3", "w=3", "every data member")]
    [InlineData("members: 2, arbiters: 1", "w=2", "an arbiter holds no data")]
    public async Task An_arbiter_votes_but_acknowledges_no_write(
        string members,
        string option,
        string? message,
        string modifier = "",
        string helpers = ""
    )
    {
        var system = CreateReplicaSet(members, option, modifier, helpers);

        AssertMessage(message, (await system.GetSinglePointsAsync()).SingleOrDefault());
    }

    [Theory]
    [InlineData("members: 2, arbiters: 1", """.Acknowledge(app.Configuration["Mode"])""", OutageCertainty.Possible)]
    [InlineData("members: 3", """.Acknowledge(app.Configuration["Mode"])""", null)]
    [InlineData("members: 2, arbiters: 1", """.Acknowledge("rack")""", null)]
    public async Task An_unknown_write_concern_beside_an_arbiter_is_a_question(
        string members,
        string modifier,
        OutageCertainty? expected
    ) =>
        Assert.Equal(
            expected,
            (await CreateReplicaSet(members, "w=1", modifier, WriteHelpers).GetFindingAsync("SPOF7001"))?.Verdict
        );

    [Theory]
    [InlineData("pool-a", "", "08P01")]
    [InlineData("pool-a", """["08P01"]""", null)]
    [InlineData("a-rw", "", null)]
    public async Task The_error_of_a_pooler_must_be_added_to_the_retries(string host, string codes, string? message) =>
        AssertMessage(message, await CreatePooledSystem(host, codes).GetFindingAsync("SPOF7024"));

    [Fact]
    public async Task A_list_of_poolers_requires_the_server_behind_the_first() =>
        AssertMessage(
            "'pool-a' accepts logins",
            Assert.Single(await CreatePooledSystem("pool-a,pool-b", "").GetSinglePointsAsync())
        );

    [Fact]
    public async Task A_list_of_databases_without_known_promotion_is_a_question() =>
        Assert.Equal(OutageCertainty.Possible, (await CreatePooledSystem("a-rw,b-rw", "").GetFindingAsync("SPOF7001"))?.Verdict);

    [Theory]
    [InlineData("""["http://left", "http://right"]""", "opens the circuit breaker")]
    [InlineData("""["http://left"]""", null)]
    public async Task The_endpoints_of_service_discovery_share_a_circuit_breaker(string endpoints, string? message)
    {
        const string Setup = """
            builder.Services.AddServiceDiscovery();
            var client = builder.Services.AddHttpClient("stock", c => c.BaseAddress = new Uri("http://stock"));
            client.AddStandardResilienceHandler();
            client.AddServiceDiscovery();
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Setup,
                """app.MapGet("/", (IHttpClientFactory f) => f.CreateClient("stock").GetStringAsync("/"));""",
                "",
                "Microsoft.Extensions.Http.Resilience",
                "Microsoft.Extensions.ServiceDiscovery"
            )
            .AddFile("desk/appsettings.json", $$"""{ "Services": { "stock": { "http": {{endpoints}} } } }""")
            .Deploy("desk", 2)
            .Deploy("left", 1)
            .Deploy("right", 1);

        AssertMessage(message, await system.GetFindingAsync("SPOF7012"));
    }

    [Theory]
    [InlineData($"var timer = new Timer(async _ => await {Call}, null, 0, 1);", true)]
    [InlineData($"new Thread(() => {Call}.Wait()).Start();", true)]
    [InlineData($"try {{ Send(); }} catch {{ }} async void Send() => await {Call};", true)]
    [InlineData($"var timer = new Timer(async _ => {{ try {{ await {Call}; }} catch {{ }} }}, null, 0, 1);", false)]
    [InlineData($"var timer = new Timer(state => {{ _ = {Call}; }}, null, 0, 1);", false)]
    [InlineData($"new System.Timers.Timer().Elapsed += (_, _) => {Call}.Wait();", false)]
    [InlineData($"_ = Task.Run(async () => await {Call});", false)]
    [InlineData(
        $"var timer = new Timer(_ => {{ try {{ {Call}.Wait(); }} catch {{ Environment.Exit(1); }} }}, null, 0, 1);",
        true
    )]
    [InlineData($"try {{ {Call}.Wait(); }} catch {{ Environment.Exit(1); }}", false)]
    [InlineData(
        $"var timer = new Timer(_ => {{ try {{ new List<int> {{ 1 }}.ForEach(async i => await {Call}); }} catch {{ }} }}, null, 0, 1);",
        true
    )]
    public async Task An_unhandled_exception_takes_down_every_route(string code, bool endsProcess)
    {
        var findings = await new SmallSystem().AddProgram("desk", code, Home).Deploy("desk", 2).GetSinglePointsAsync();

        Assert.Equal(endsProcess, findings.Any(f => f.Message.Contains("ends the process", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("/later", true)]
    [InlineData("/thanks", false)]
    [InlineData("https://mirror.acme.io", false)]
    public async Task A_redirect_to_another_page_is_not_a_fallback(string page, bool mayBeRequired)
    {
        var route = $$"""
            app.MapGet("/", async () =>
            {
                try { await {{Call}}; return Results.Redirect("/thanks"); }
                catch { return Results.Redirect("{{page}}"); }
            });
            """;

        Assert.Equal(
            mayBeRequired,
            await new SmallSystem().AddProgram("desk", "", route).Deploy("desk", 2).GetFindingAsync("SPOF7001") is not null
        );
    }

    [Theory]
    [InlineData("RegionEndpoint.USEast1", true)]
    [InlineData("""RegionEndpoint.GetBySystemName("us-east-1")""", true)]
    [InlineData("RegionEndpoint.EUWest1", false)]
    [InlineData("", false)]
    public async Task A_constant_region_is_a_warning_if_the_program_runs_in_another(string region, bool isWarning)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "", $"""app.MapGet("/", () => new AmazonTranslateClient({region}).TranslateTextAsync(null));""")
            .Deploy("desk", 2, pod: "nodeSelector: { topology.kubernetes.io/region: eu-west-1 }");

        Assert.Equal(
            isWarning,
            (await system.ScanAsync()).Findings.Any(f => f is { RuleId: "SPOF7005", Level: FindingLevel.Warning })
        );
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("infrastructure: { parametersRef: { kind: ConfigMap, name: options } }", 3)]
    [InlineData("infrastructure: { parametersRef: { kind: ConfigMap, name: missing } }", null)]
    public async Task A_Gateway_runs_one_pod_unless_its_parameters_specify_more(string parameters, int? replicas)
    {
        var target = (await CreateGateway("istio", parameters).ScanAsync()).System.Targets[0];

        Assert.Equal(replicas, target.Components.Single(c => c.Name == "door-istio").Instances.Min);
        Assert.Null(target.UndeclaredIngress);
    }

    [Fact]
    public async Task An_undeclared_controller_is_a_question_that_a_setting_answers()
    {
        var system = CreateGateway("custom", "");
        var question = QuestionFinder.FindAll(await system.ScanAsync()).Single(q => q.Id == "ingress");

        var answered = await system.ScanAsync(
            SettingsReader.Read("spof.yml", SettingsEditor.Add("", question.Choices[0].Settings[0]))
        );

        Assert.Contains(answered.Findings, f => f is { NodeName: "ingress controller", Level: >= FindingLevel.Warning });
        Assert.DoesNotContain(QuestionFinder.FindAll(answered), q => q.Id == "ingress");
    }

    [Fact]
    public async Task A_global_proxy_is_a_note()
    {
        const string Distribution = """
            resource "aws_s3_bucket" "site" {}
            resource "aws_cloudfront_distribution" "edge" {
              origin {
                origin_id   = "site"
                domain_name = aws_s3_bucket.site.bucket_regional_domain_name
              }
              default_cache_behavior { target_origin_id = "site" }
            }
            """;

        var assessment = await new SmallSystem().AddFile("main.tf", Distribution).ScanAsync();

        Assert.Contains(assessment.Findings, f => f is { RuleId: "SPOF7005", NodeName: "edge", Level: FindingLevel.Note });
    }

    [Theory]
    [InlineData("Temporalio.Extensions.Hosting", """builder.Services.AddHostedTemporalWorker("store:80", "a", "b");""", true)]
    [InlineData("Temporalio.Extensions.Hosting", """builder.Services.AddTemporalClient("store:80");""", false)]
    [InlineData("WolverineFx.Kafka", """builder.Host.UseWolverine(o => o.UseKafka("store:80").AutoProvision());""", true)]
    [InlineData("WolverineFx.Kafka", """builder.Host.UseWolverine(o => o.UseKafka("store:80"));""", false)]
    [InlineData(
        "Rebus.PostgreSql",
        """builder.Services.AddRebus(r => r.Transport(t => t.UsePostgreSql("Host=store", "a", "b")));""",
        true
    )]
    [InlineData("DotNetCore.CAP.PostgreSql", """builder.Services.AddCap(o => o.UsePostgreSql("Host=store"));""", false)]
    public async Task The_model_of_a_library_decides_whether_startup_requires_its_server(
        string package,
        string setup,
        bool isRequired
    )
    {
        var target = (await CreateClient(package, setup).ScanAsync()).System.Targets[0];
        var calls = target.Dependencies.Where(d => d.Targets[0].EndsWith("/store", StringComparison.Ordinal)).ToList();

        Assert.NotEmpty(calls);
        Assert.Equal(
            isRequired,
            calls.Exists(d => d.Strength == DependencyStrength.Hard && d.Phase.HasFlag(UsagePhases.Startup))
        );
    }

    [Theory]
    [InlineData("NATS.Net", """new NatsClient("nats://store:80")""", "neither delivers")]
    [InlineData("dotnet-etcd", """new EtcdClient("http://store:80")""", "until that member returns")]
    [InlineData(
        "Paramore.Brighter.MessagingGateway.Postgres",
        """new PostgresChannelFactory(new PostgresMessagingGatewayConnection(new RelationalDatabaseConfiguration("Host=store")))""",
        "consumes no messages"
    )]
    public async Task A_slow_recovery_is_reported(string package, string client, string message) =>
        AssertMessage(
            message,
            await CreateClient(package, $"builder.Services.AddSingleton(_ => {client});").GetFindingAsync("SPOF7024")
        );

    private static void AssertMessage(string? expected, Finding? finding) =>
        Assert.Matches(expected ?? "^$", finding?.Message ?? "");

    private static SmallSystem CreateClient(string package, string setup) =>
        new SmallSystem()
            .AddProgram("desk", setup, Home, "", package)
            .AddUsings("desk", package.Replace("Fx", "").Replace('-', '_'))
            .Deploy("desk", 2)
            .Deploy("store", 1);

    private static SmallSystem CreateGateway(string className, string parameters) =>
        new SmallSystem()
            .Deploy("web", 2)
            .AddObject(GatewayApi, "Gateway", "door", $"spec: {{ gatewayClassName: {className}, {parameters} }}")
            .AddObject(
                GatewayApi,
                "HTTPRoute",
                "all",
                "spec: { parentRefs: [{ name: door }], rules: [{ backendRefs: [{ name: web, port: 80 }] }] }"
            )
            .AddObject("v1", "ConfigMap", "options", "data: { deployment: 'spec: { replicas: 3 }' }");

    private static SmallSystem CreatePooledSystem(string hosts, string errorCodes)
    {
        const string Operator = "postgresql.cnpg.io/v1";
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                $"""builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Db"], n => n.EnableRetryOnFailure({errorCodes})));""",
                """app.MapPost("/", (Db db) => db.SaveChangesAsync());""",
                "class Db : DbContext;",
                "Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .Deploy("desk", 2, SmallSystem.FormatVariable("Db", $"Host={hosts};Database=desk"));
        foreach (var name in "ab")
        {
            system.AddObject(Operator, "Cluster", $"{name}", "spec: { instances: 1 }");
            system.AddObject(Operator, "Pooler", $"pool-{name}", $"spec: {{ cluster: {{ name: {name} }}, instances: 2 }}");
        }

        return system;
    }

    private static SmallSystem CreateReplicaSet(string members, string option, string modifier, string helpers) =>
        new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddSingleton(new MongoClient(builder.Configuration["Db"]));""",
                $"""app.MapPost("/", (MongoClient db) => db.GetDatabase("a").GetCollection<string>("b"){modifier}.InsertOneAsync("c"));""",
                helpers,
                "MongoDB.Driver"
            )
            .AddUsings("desk", "MongoDB.Driver")
            .Deploy("desk", 2, SmallSystem.FormatVariable("Db", "mongodb://store-svc/?replicaSet=a&" + option))
            .AddObject("mongodbcommunity.mongodb.com/v1", "MongoDBCommunity", "store", $"spec: {{ {members} }}");
}
