using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>What a scan cannot read is unknown. It is neither required nor absent, and affects only its own routes.</summary>
public sealed class MissingEvidenceTests
{
    private const string Plain = """app.MapGet("/plain", () => 1);""";
    private const string DevelopmentCompose =
        "services: { desk: { build: desk, environment: [ASPNETCORE_ENVIRONMENT=Development], ports: ['80:8080'] } }";
    private const string MailClient =
        """class Mail(HttpClient http) { public Task<string> SendAsync() => http.GetStringAsync("send"); }""";
    private const string MailRoute = """app.MapGet("/mail", (Mail mail) => mail.SendAsync());""";

    [Theory]
    [InlineData("Acme", """async (Graph graph) => await graph.Users["a"].Get()""", true)]
    [InlineData("Acme", "(ILedger ledger) => ledger.Count()", true)]
    [InlineData("Acme", """() => new Ledger(app.Configuration["Ledger"]).Count()""", true)]
    [InlineData("Acme", """() => Ledger.Connect("ledger:7000").Count()""", true)]
    [InlineData("Acme", "() => Ledger.Count()", true)]
    [InlineData("Acme", "(ILedger ledger) => ledger[1]", true)]
    [InlineData("Acme", "(ILedger ledger) => Task.WhenAll(new[] { 1 }.Select(ledger.GetAsync))", true)]
    [InlineData("Acme", "() => 1).AddEndpointFilter<TenantFilter>(", true)]
    [InlineData("Acme", "() => Legacy.Ledger.Count()", true)]
    [InlineData("Acme", "() => new Ledger().Count()", true)]
    [InlineData("System.Linq", "() => new Ledger().Rows.Where(row => row.IsOpen).AsAsyncEnumerable()", true)]
    [InlineData("MediatR", "(ISender sender, string text) => sender.Send(text.Adapt<Acme.GetOrders>())", true)]
    [InlineData("Acme", "() => new Money(1).Amount", false)]
    [InlineData("MediatR", "(ISender sender) => sender.Send(new Acme.GetOrders())", true)]
    [InlineData("Acme", "(IMapper mapper) => mapper.Map<string>(1)", false)]
    [InlineData("Sentry", "(IHub hub) => hub.FlushAsync()", false)]
    public async Task A_call_into_a_missing_package_is_unknown(string package, string handler, bool isUnknown)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "", $"""app.MapGet("/", {handler});""", "", package + "@0.0.1")
            .AddUsings("desk", package);

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("Acme", true)]
    [InlineData("Serilog", false)]
    public async Task The_setup_of_a_missing_package_may_add_startup_work_and_health_checks(string package, bool isUnknown)
    {
        var system = new SmallSystem()
            .AddProgram("desk", $"builder.Services.Add{package}();", Plain + """app.MapHealthChecks("/health");""")
            .AddUsings("desk", package);

        var entries = (await system.ScanAsync()).System.Projects[0].Entries.Where(entry => !entry.Unknowns.IsEmpty);

        Assert.Equal(isUnknown ? [EntryKind.Startup, EntryKind.Health] : [], entries.Select(entry => entry.Kind));
    }

    [Fact]
    public async Task A_missing_client_does_not_belong_to_another_vendor_of_its_file()
    {
        const string Route = """app.MapGet("/", (IVaultClient vault) => vault.Secrets.ReadAsync("door"));""";

        var route = await GetRootRouteAsync(
            new SmallSystem().AddProgram("desk", "", Route, "", "SendGrid").AddUsings("desk", "SendGrid", "Acme")
        );

        Assert.Equal((0, 1), (route.Needs.Length, route.Unknowns.Length));
    }

    [Theory]
    [InlineData("public IEnumerator<Task> GetEnumerator() { yield return mail.SendAsync(); }")]
    [InlineData(
        "public Task Current { get; set; } public Batch GetEnumerator() => this; public bool MoveNext() { Current = mail.SendAsync(); return Random.Shared.Next() > 1; }"
    )]
    public async Task A_task_that_passes_through_an_enumerator_is_not_optional(string members)
    {
        const string Route = """app.MapGet("/", async (Mail mail) => { foreach (var task in new Batch(mail)) await task; });""";
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHttpClient<Mail>();",
            Route,
            $"{MailClient} class Batch(Mail mail) {{ {members} }}"
        );

        Assert.Equal(DependencyStrength.Unknown, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Fact]
    public async Task A_task_that_is_stored_and_also_returned_is_required()
    {
        const string Route = """app.MapGet("/", (Mail mail) => new Receipt(mail).GetAsync());""";
        const string Receipt = "class Receipt(Mail mail) { Task _sent; public Task GetAsync() => _sent ??= mail.SendAsync(); }";
        var system = new SmallSystem().AddProgram("desk", "builder.Services.AddHttpClient<Mail>();", Route, MailClient + Receipt);

        Assert.Equal(DependencyStrength.Hard, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Theory]
    [InlineData("job.Status = TaskStatus.Faulted;", DependencyStrength.Unknown)]
    [InlineData("job.Status = TaskStatus.Faulted; throw;", DependencyStrength.Hard)]
    [InlineData("job.Note = \"none\";", DependencyStrength.Unknown)]
    [InlineData("job.Receipt = \"none\";", DependencyStrength.Soft)]
    public async Task A_handler_that_only_sets_a_status_is_no_fallback(string handler, DependencyStrength expected)
    {
        var route =
            $$"""app.MapGet("/", async (Mail mail, Job job) => { try { await mail.SendAsync(); } catch { {{handler}} } });""";
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHttpClient<Mail>();",
            route,
            MailClient
                + "class Job { public TaskStatus Status; public string Receipt, Note; static int Rate(Job job) => job.Note is null ? 200 : 500; }"
        );

        Assert.Equal(expected, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Theory]
    [InlineData(
        "if (context.Result is ObjectResult { Value: null }) context.Result = new StatusCodeResult(503);",
        DependencyStrength.Unknown
    )]
    [InlineData("Console.WriteLine(context.Result);", DependencyStrength.Soft)]
    public async Task A_result_filter_may_turn_a_fallback_into_an_error(string filter, DependencyStrength expected)
    {
        var types = $$"""
            public {{MailClient}}
            class Check : ResultFilterAttribute { public override void OnResultExecuting(ResultExecutingContext context) { {{filter}} } }
            public class Letters(Mail mail) : ControllerBase
            {
                [Check, HttpGet("/")] public async Task<string> Get() { try { return await mail.SendAsync(); } catch { return null; } }
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHttpClient<Mail>();", "app.MapControllers();", types)
            .AddUsings("desk", "Microsoft.AspNetCore.Mvc", "Microsoft.AspNetCore.Mvc.Filters");

        Assert.Equal(expected, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Theory]
    [InlineData("Letter", 1)]
    [InlineData("Folder", 1)]
    [InlineData("Stamp", 0)]
    public async Task A_mapping_may_call_the_resolvers_of_its_result(string result, int needs)
    {
        const string Types = """
            record Letter; record Stamp; record Folder(List<Letter> Letters);
            class Sender(Mail mail) : IValueResolver<int, Letter, string>
            {
                public string Resolve(int source, Letter letter, string member, ResolutionContext context) => mail.SendAsync().Result;
            }
            """;
        var route = $"""app.MapGet("/", (IMapper mapper) => mapper.Map<{result}>(1));""";
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHttpClient<Mail>();", route, MailClient + Types, "AutoMapper")
            .AddUsings("desk", "AutoMapper");

        Assert.Equal(needs, (await GetRootRouteAsync(system)).Needs.Count(need => need.Level == DependencyStrength.Unknown));
    }

    [Fact]
    public async Task Deeply_nested_delegates_are_not_lost_when_a_method_has_many_callers()
    {
        const string Plan =
            "new() { Next = new() { Next = new() { Next = new() { Next = new() { Steps = [() => mail.SendAsync()] } } } } }";
        const string Type = """
            class Plan
            {
                public Plan Next;
                public List<Func<Task>> Steps;
                public static async Task Run(Plan plan) { foreach (var step in plan.Next.Next.Next.Next.Steps) await step(); }
            }
            """;
        var routes = "a b c d e f g h ".Split(' ').Select(path => $"""app.MapGet("/{path}", (Mail mail) => Plan.Run({Plan}));""");
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHttpClient<Mail>();",
            string.Concat(routes),
            MailClient + Type
        );

        Assert.Equal(DependencyStrength.Unknown, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Theory]
    [InlineData("echo \"$SIZE\" > prod.tfvars; terraform apply -var-file prod.tfvars", null)]
    [InlineData("echo \"$SIZE\" | base64 -d > terraform.tfvars; terraform apply", null)]
    [InlineData("echo \"$SIZE\" > key.pem; terraform apply", 1)]
    public async Task A_parameter_file_from_a_secret_may_override_any_default(string script, int? replicas)
    {
        const string Module = """
            variable "size" { default = 1 }
            resource "aws_ecs_service" "desk" { desired_count = var.size }
            """;

        Assert.Equal(replicas, await GetReplicasAfterPipelineAsync(new SmallSystem().AddFile("main.tf", Module), script));
    }

    [Theory]
    [InlineData("SIZE", null)]
    [InlineData("COUNT", 1)]
    public async Task A_secret_of_the_pipeline_overrides_a_default_of_Compose(string variable, int? replicas)
    {
        var file = $$"""services: { desk: { image: desk, deploy: { replicas: "${{{variable}}:-1}" } } }""";

        Assert.Equal(
            replicas,
            await GetReplicasAfterPipelineAsync(new SmallSystem().AddFile("compose.yml", file), "docker compose up")
        );
    }

    [Theory]
    [InlineData("-f generated.yaml", null)]
    [InlineData("-f generated.yaml --set count=2", 2)]
    [InlineData("", 1)]
    public async Task A_missing_values_file_may_override_the_replicas_of_a_chart(string options, int? replicas)
    {
        const string Deployment = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: desk }
            spec:
              replicas: {{ .Values.count }}
              template: { spec: { containers: [{ name: main, image: desk }] } }
            """;
        var system = new SmallSystem()
            .AddFile("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0 }")
            .AddFile("chart/values.yaml", "count: 1")
            .AddFile("chart/templates/desk.yaml", Deployment);

        Assert.Equal(replicas, await GetReplicasAfterPipelineAsync(system, $"helm upgrade desk chart {options}"));
    }

    [Fact]
    public async Task A_package_can_bind_the_address_of_a_client_but_does_not_call_that_client()
    {
        const string Setup = """
            builder.Services.AddSettings<MailOptions>(builder.Configuration.GetSection("Post"));
            builder.Services.AddHttpClient<Mail>((services, http) => http.BaseAddress = new(services.GetRequiredService<MailOptions>().Url));
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Setup,
                MailRoute + """app.MapGet("/log", (ILog log) => log.WriteAsync());""",
                MailClient + "class MailOptions { public string Url { get; set; } }",
                "Acme"
            )
            .Deploy("desk", 2, SmallSystem.FormatVariable("Post__Url", "https://api.postmarkapp.com"));

        var vendor = Assert.Single(await system.GetSinglePointsAsync());

        Assert.Equal(["GET /mail"], vendor.Services.Single().Routes);
        Assert.Empty(vendor.MayBeDown);
    }

    [Theory]
    [InlineData("Post__Url", OutageCertainty.Possible)]
    [InlineData("Help__Link", null)]
    [InlineData("ContentSecurityPolicy__ConnectUrl", null)]
    public async Task A_variable_without_a_reader_is_not_required(string name, OutageCertainty? expected)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "", Plain, "", "Acme")
            .Deploy("desk", 2, SmallSystem.FormatVariable(name, "https://api.postmarkapp.com"));

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF7001"))?.Verdict);
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("""app.MapGet("/photo", (IMinioClient attic) => attic.StatObjectAsync(null));""", true)]
    public async Task A_store_is_required_by_its_calls_and_not_by_building_its_client(string route, bool isRequired)
    {
        const string Setup =
            """builder.Services.AddSingleton<IMinioClient>(new MinioClient().WithEndpoint("attic").WithSSL().Build());""";
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Plain + route, "", "Minio@0.0.1")
            .AddUsings("desk", "Minio")
            .Deploy("desk", 2)
            .Deploy("attic", 1, image: "minio/minio");

        var impacts = (await system.GetSinglePointsAsync()).SelectMany(finding => finding.Services);

        Assert.Equal(isRequired ? ["GET /photo"] : [], impacts.Select(impact => impact.Routes.SingleOrDefault()));
    }

    [Theory]
    [InlineData("options => Describe(options)")]
    [InlineData("Describe")]
    public async Task A_method_can_set_the_address_of_an_identity_provider(string callback)
    {
        const string Package = "Microsoft.AspNetCore.Authentication.OpenIdConnect";
        const string Method =
            """void Describe(OpenIdConnectOptions target) => target.Authority = builder.Configuration["Login"];""";
        var system = new SmallSystem()
            .AddProgram("desk", $"builder.Services.AddAuthentication().AddOpenIdConnect({callback});", Plain, Method, Package)
            .AddUsings("desk", Package);

        Assert.Equal("Login", Assert.Single((await system.ScanAsync()).System.Projects[0].Dependencies).Address.Key);
    }

    [Theory]
    [InlineData("replicas: 3", "affinity: {{- include \"common.affinity\" . | nindent 8 }}", 3, false)]
    [InlineData("replicas: 3", "  env: {{- include \"common.variables\" . | nindent 8 }}", 3, false)]
    [InlineData("replicas: {{ .Values.common.scale.count }}", "", null, false)]
    [InlineData("{{- include \"common.scale\" . | nindent 2 }}", "", null, true)]
    public async Task A_missing_chart_hides_only_its_own_fields(string spec, string pod, int? replicas, bool isIncomplete)
    {
        var template = $"""
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: desk
            spec:
              {spec}
              template:
                spec:
                  containers:
                  - name: main
                    image: desk
                  {pod}
            """;
        var assessment = await new SmallSystem()
            .AddFile("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0, dependencies: [{ name: common }] }")
            .AddFile("chart/values.yaml", "{ image: desk, replicaCount: 1 }")
            .AddFile("chart/templates/desk.yaml", template)
            .ScanAsync();

        Assert.Equal(replicas, Assert.Single(assessment.System.Targets[0].Components).Instances.Min);
        Assert.Equal(isIncomplete, assessment.System.Gaps.Any(gap => gap.IsError));
    }

    [Theory]
    [InlineData(5, 1, FindingLevel.Note)]
    [InlineData(5, 2, FindingLevel.Warning)]
    [InlineData(600, 1, FindingLevel.Error)]
    public async Task State_that_soon_expires_is_a_note_with_one_instance(int minutes, int replicas, FindingLevel expected)
    {
        var routes = $$"""
            app.MapPut("/", (IMemoryCache cache, string id, string text) => { cache.Set(id, text, TimeSpan.FromMinutes({{minutes}})); });
            app.MapGet("/", (IMemoryCache cache, string id) => cache.Get<string>(id));
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", routes)
            .AddUsings("desk", "Microsoft.Extensions.Caching.Memory")
            .Deploy("desk", replicas);

        Assert.Equal(
            expected,
            (await system.ScanAsync()).Findings.Single(finding => finding.Properties.ContainsKey("held")).Level
        );
    }

    [Theory]
    [InlineData("errors.Add(error);", DependencyStrength.Unknown)]
    [InlineData("Console.WriteLine(error);", DependencyStrength.Soft)]
    public async Task A_stored_exception_may_be_thrown_later(string handler, DependencyStrength expected)
    {
        var route = $$"""
            app.MapGet("/", async () =>
            {
                var errors = new List<Exception>();
                await SendAsync(errors);
                if (errors.Count > 0) throw new AggregateException(errors);
            });
            static async Task SendAsync(List<Exception> errors)
            {
                try { await new HttpClient().GetAsync("https://api.postmarkapp.com"); }
                catch (Exception error) { {{handler}} }
            }
            """;

        Assert.Equal(
            expected,
            (await GetRootRouteAsync(new SmallSystem().AddProgram("desk", "", route))).Needs.Max(need => need.Level)
        );
    }

    [Fact]
    public async Task A_worker_that_only_logs_the_failure_of_a_missing_package_may_require_its_server()
    {
        const string Worker = """
            class Grinder : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    try { await new Acme.Chute().ListenAsync(stop); } catch (Exception error) { Console.WriteLine(error); }
                }
            }
            """;
        var assessment = await new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHostedService<Grinder>();", Plain, Worker, "Acme")
            .ScanAsync();

        Assert.NotEmpty(assessment.System.Projects[0].Entries.Single(entry => entry.Kind == EntryKind.Background).Unknowns);
    }

    [Theory]
    [InlineData("value: 'http://stock-a'", true)]
    [InlineData("valueFrom: { secretKeyRef: { name: hosts, key: second } }", false)]
    public async Task An_unknown_entry_of_service_discovery_may_be_a_second_server(string second, bool isSinglePoint)
    {
        const string Setup = """
            builder.Services.AddServiceDiscovery();
            builder.Services.AddHttpClient("stock", http => http.BaseAddress = new Uri("http://stock")).AddServiceDiscovery();
            """;
        const string Route =
            """app.MapGet("/", (IHttpClientFactory clients) => clients.CreateClient("stock").GetStringAsync("/"));""";
        var variables =
            $$"""env: [{ name: services__stock__http__0, value: 'http://stock-a' }, { name: services__stock__http__1, {{second}} }]""";
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Route, "", "Microsoft.Extensions.ServiceDiscovery")
            .Deploy("desk", 2, variables)
            .Deploy("stock-a", 1);

        Assert.Equal(
            isSinglePoint,
            (await system.GetSinglePointsAsync()).Any(finding => finding.Services.Any(service => service.Name == "desk"))
        );
    }

    [Theory]
    [InlineData("app.UseTenants();", true)]
    [InlineData("app.UseSwaggerUI();", false)]
    public async Task The_middleware_of_a_missing_package_may_make_calls(string middleware, bool isUnknown)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "", middleware + """app.MapGet("/", () => 1);""")
            .AddUsings("desk", "Acme");

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Fact]
    public async Task A_returned_query_that_cannot_be_resolved_is_no_all_clear()
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddDbContext<Db>(o => o.UseNpgsql("Host=db"));""",
                """app.MapGet("/", (Db db) => Results.Ok(db.Rows.OrderBy(row => row.Id)));""",
                "record Row(int Id); class Db : DbContext { public DbSet<Row> Rows { get; set; } }",
                "Acme.Data"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore");

        Assert.Contains(
            "may run later",
            Assert.Single((await GetRootRouteAsync(system)).Unknowns).Reason,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("builder.Services.AddLedger();", "ILedger", true)]
    [InlineData("builder.Services.AddLedger();", "IMapper", false)]
    [InlineData("", "ILedger", false)]
    public async Task A_missing_package_may_make_calls_when_it_creates_a_service(string setup, string service, bool isUnknown)
    {
        var type = $$"""public class Desk({{service}} unused) : ControllerBase { [HttpGet("/")] public int Get() => 1; }""";
        var system = new SmallSystem()
            .AddProgram("desk", setup, "app.MapControllers();", type)
            .AddUsings("desk", "Acme", "Microsoft.AspNetCore.Mvc");

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("Acme", true)]
    [InlineData("Swashbuckle.AspNetCore.Annotations", false)]
    public async Task An_attribute_of_a_missing_package_may_be_a_filter(string package, bool isUnknown)
    {
        const string Type = """public class Desk : ControllerBase { [HttpGet("/"), Licensed] public int Get() => 1; }""";
        var system = new SmallSystem()
            .AddProgram("desk", "", "app.MapControllers();", Type)
            .AddUsings("desk", package, "Microsoft.AspNetCore.Mvc");

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("ledger:7000", true)]
    [InlineData("euro", false)]
    public async Task A_property_of_a_missing_client_with_an_address_is_unknown(string argument, bool isUnknown)
    {
        var system = new SmallSystem()
            .AddProgram("desk", $"""var ledger = Ledger.Open("{argument}");""", """app.MapGet("/", () => ledger.IsOpen);""")
            .AddUsings("desk", "Acme");

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("store.SaveAsync()", "", true)]
    [InlineData("store.Rows.Count()", "", true)]
    [InlineData(
        "store.SaveAsync()",
        "class Store : IStore { public IQueryable<int> Rows => null; public async Task SaveAsync() { } }",
        false
    )]
    public async Task An_interface_without_a_class_in_the_source_is_unknown(string call, string implementation, bool isUnknown)
    {
        var types = "interface IStore { IQueryable<int> Rows { get; } Task SaveAsync(); }" + implementation;
        var system = new SmallSystem().AddProgram("desk", "", $"""app.MapGet("/", (IStore store) => {call});""", types);

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("FireAndForget", DependencyStrength.Soft)]
    [InlineData("None", DependencyStrength.Hard)]
    public async Task The_flag_of_a_missing_client_package_still_counts(string flag, DependencyStrength expected)
    {
        const string Setup = """builder.Services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.Connect("cache"));""";
        var route =
            $"""app.MapGet("/", async (IConnectionMultiplexer r) => await r.GetDatabase().KeyDeleteAsync("a", CommandFlags.{flag}));""";
        var system = new SmallSystem().AddProgram("desk", Setup, route).AddUsings("desk", "StackExchange.Redis");

        Assert.Equal(expected, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Fact]
    public async Task A_stream_of_a_missing_package_is_not_optional()
    {
        const string Route =
            """app.MapGet("/", async (ILedger ledger) => { await foreach (var row in ledger.ReadAsync()) { } });""";

        var route = await GetRootRouteAsync(new SmallSystem().AddProgram("desk", "", Route).AddUsings("desk", "Acme"));

        Assert.NotEmpty(route.GetUnresolvedWork());
    }

    [Theory]
    [InlineData("Development", true)]
    [InlineData("Staging", false)]
    public async Task A_workload_in_Development_is_a_visible_assumption(string environment, bool isAssumed)
    {
        var assessment = await new SmallSystem()
            .AddProgram("desk", "", Plain)
            .Deploy("desk", 2, SmallSystem.FormatVariable("ASPNETCORE_ENVIRONMENT", environment))
            .ScanAsync();

        Assert.Equal(isAssumed, assessment.System.Assumptions.Any(assumption => assumption.CanClearFindings()));
    }

    [Theory]
    [InlineData("compose.dev.yml", false)]
    [InlineData("compose.yml", true)]
    public async Task A_Compose_file_for_developers_is_not_production(string file, bool isProduction)
    {
        var system = new SmallSystem().AddProgram("desk", "", Plain).AddFile(file, DevelopmentCompose);

        Assert.Equal(isProduction, (await system.ScanAsync()).System.HasProductionDeployment);
    }

    [Theory]
    [InlineData("-f compose.yml", true)]
    [InlineData("", false)]
    public async Task A_deployment_that_names_its_Compose_file_skips_the_override(string option, bool isProduction)
    {
        var workflow = $"on: push\njobs: {{ ship: {{ environment: prod, steps: [{{ run: docker compose {option} up }}] }} }}";
        var system = new SmallSystem()
            .AddProgram("desk", "", Plain)
            .AddFile("compose.yml", "services: { desk: { build: desk, ports: ['80:8080'] } }")
            .AddFile("compose.override.yml", "services: { blobs: { image: azurite } }")
            .AddFile(".github/workflows/ship.yml", workflow);

        Assert.Equal(isProduction, (await system.ScanAsync()).System.HasProductionDeployment);
    }

    [Fact]
    public async Task A_handled_call_into_a_missing_package_is_an_optional_unknown()
    {
        const string Route = """app.MapGet("/", async (ILedger ledger) => { try { await ledger.AddAsync(); } catch { } });""";

        var route = await GetRootRouteAsync(new SmallSystem().AddProgram("desk", "", Route).AddUsings("desk", "Acme"));

        Assert.Equal(UnknownFact.OptionalCallSubject, Assert.Single(route.Unknowns).What);
        Assert.Empty(route.GetUnresolvedWork());
    }

    [Theory]
    [InlineData("Guard.Create().RunAsync", DependencyStrength.Unknown)]
    [InlineData("Guard.Create().ExecuteAsync", DependencyStrength.Unknown)]
    [InlineData("Task.Run", DependencyStrength.Hard)]
    public async Task A_missing_package_may_handle_the_failure_of_its_callback(string method, DependencyStrength expected)
    {
        var route = $"""app.MapGet("/", async (Mail mail) => await {method}(() => mail.SendAsync()));""";
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHttpClient<Mail>();", route, MailClient)
            .AddUsings("desk", "Acme");

        Assert.Equal(expected, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Theory]
    [InlineData("volumeMounts: [{ name: data, mountPath: /data }]", FindingLevel.Note)]
    [InlineData("", FindingLevel.Warning)]
    public async Task A_database_file_with_an_unknown_path_may_be_on_the_volume(string mount, FindingLevel expected)
    {
        const string Variable = "env: [{ name: ConnectionStrings__Db, valueFrom: { secretKeyRef: { name: db, key: text } } }]";
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddDbContext<Db>(db => db.UseSqlite(builder.Configuration.GetConnectionString("Db")));""",
                """app.MapPost("/", (Db db) => db.SaveChangesAsync());""",
                "class Db : DbContext;",
                "Microsoft.EntityFrameworkCore.Sqlite"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .Deploy("desk", 1, $"{Variable}, {mount}", "volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]");

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF2005"))!.Level);
    }

    [Fact]
    public async Task A_consumer_with_unresolved_calls_is_not_down_with_the_routes()
    {
        const string Setup = """
            builder.Services.AddAcmeTransport();
            builder.Services.AddMassTransit(bus => bus.AddConsumer<Stamps>());
            builder.Services.AddHttpClient<Mail>(http => http.BaseAddress = new("https://api.postmarkapp.com"));
            """;
        const string Consumer =
            "record Letter; class Stamps : IConsumer<Letter> { public Task Consume(ConsumeContext<Letter> letter) => Task.CompletedTask; }";
        var assessment = await new SmallSystem()
            .AddProgram("desk", Setup, MailRoute, MailClient + Consumer, "MassTransit")
            .AddUsings("desk", "Acme", "MassTransit")
            .Deploy("desk", 2)
            .ScanAsync();

        var consumer = assessment.System.Projects[0].Entries.Single(entry => entry.Kind == EntryKind.Consumer);
        var vendor = assessment.Findings.Single(finding => finding is { RuleId: "SPOF7001", NodeName: "api.postmarkapp.com" });

        Assert.NotEmpty(consumer.Unknowns);
        Assert.Equal(["GET /mail"], vendor.Services.Single().Routes);
    }

    [Theory]
    [InlineData("module site 'br:example.com/site:1' = { name: 'site' }", FindingLevel.Note)]
    [InlineData("", FindingLevel.Warning)]
    public async Task A_missing_module_may_share_the_keys_of_a_program(string module, FindingLevel expected)
    {
        var template = $$"""
            resource cache 'Microsoft.Cache/redis@2023-08-01' = { name: 'cache', location: 'westeurope' }
            {{module}}
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddAuthentication().AddCookie();", Plain)
            .AddFile("infra/main.bicep", template);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4004"))!.Level);
    }

    [Fact]
    public async Task An_unread_resource_of_another_platform_does_not_share_the_keys()
    {
        const string Module = """
            resource "aws_sqs_queue" "letters" { name = "letters" }
            resource "cloudfoundry_app" "site" { name = "site" }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddAuthentication().AddCookie();", Plain)
            .AddFile("infra/main.tf", Module);

        Assert.Equal(FindingLevel.Warning, (await system.GetFindingAsync("SPOF4004"))!.Level);
    }

    [Theory]
    [InlineData("prod", "k6 run smoke.js", false)]
    [InlineData("prod", "docker compose up -d", true)]
    [InlineData("github-pages", "k6 run smoke.js", true)]
    public async Task A_job_in_production_shows_that_a_development_setup_is_not_it(string name, string command, bool isProduction)
    {
        var workflow = $"on: push\njobs: {{ check: {{ environment: {name}, steps: [{{ run: {command} }}] }} }}";
        var system = new SmallSystem()
            .AddProgram("desk", "", Plain)
            .AddFile("compose.yml", DevelopmentCompose)
            .AddFile(".github/workflows/check.yml", workflow);

        Assert.Equal(isProduction, (await system.ScanAsync()).System.HasProductionDeployment);
    }

    [Fact]
    public async Task A_missing_package_may_load_settings_at_startup()
    {
        var system = new SmallSystem().AddProgram("desk", "builder.Configuration.AddLedger();", Plain).AddUsings("desk", "Acme");

        var entries = (await system.ScanAsync()).System.Projects[0].Entries;

        Assert.Equal(EntryKind.Startup, Assert.Single(entries, entry => !entry.Unknowns.IsEmpty).Kind);
    }

    [Fact]
    public async Task The_middleware_of_a_missing_package_does_not_call_an_unused_client()
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddHttpClient<Mail>();",
                "app.UseTenants();" + Plain,
                MailClient + "class Unused(Mail mail) { Task Run() => mail.SendAsync(); }"
            )
            .AddUsings("desk", "Acme");

        Assert.Equal(FindingLevel.Note, (await system.GetFindingAsync("SPOF3001"))!.Level);
    }

    [Theory]
    [InlineData("", "3", 3)]
    [InlineData(", \"capacity\": 2", "3", 2)]
    public async Task A_plan_without_a_capacity_has_its_number_of_workers(string sku, string workers, int expected)
    {
        var template = $$"""
            {
              "$schema": "https://schema.management.azure.com/schemas/2019-04-01/deploymentTemplate.json#",
              "resources": [
                { "type": "Microsoft.Web/serverfarms", "name": "plan", "sku": { "name": "S1"{{sku}} }, "properties": { "numberOfWorkers": "{{workers}}" } },
                { "type": "Microsoft.Web/sites", "name": "desk", "properties": { "serverFarmId": "[resourceId('Microsoft.Web/serverfarms', 'plan')]" } }
              ]
            }
            """;
        var assessment = await new SmallSystem().AddFile("main.json", template).ScanAsync();

        Assert.Equal(expected, assessment.System.Targets[0].Components.Single(item => item.Name == "desk").Instances.Min);
    }

    [Theory]
    [InlineData("", "", false)]
    [InlineData("", "envFrom: [{ secretRef: { name: settings } }]", true)]
    [InlineData("", "envFrom: [{ secretRef: { name: settings } }], env: [{ name: HasMail, value: 'false' }]", false)]
    [InlineData("", "volumeMounts: [{ name: files, mountPath: /app/appsettings.Production.json, subPath: all }]", true)]
    [InlineData("", "volumeMounts: [{ name: files, mountPath: /app/tls.pem, subPath: all }]", false)]
    [InlineData("""builder.Configuration.AddAzureAppConfiguration(builder.Configuration["Store"]);""", "", true)]
    [InlineData("""builder.Configuration.AddAzureKeyVault(new Uri(builder.Configuration["Vault"]), null);""", "", true)]
    [InlineData(
        """if (builder.Configuration.GetValue<bool>("HasMail")) builder.Configuration.AddAzureKeyVault(new Uri("https://a"), null);""",
        "",
        false
    )]
    public async Task Unread_settings_may_turn_on_a_call_that_is_off_by_default(string setup, string container, bool mayNeedMail)
    {
        const string Route = """
            app.MapGet("/", async (IConfiguration settings) =>
                settings.GetValue<bool>("HasMail") ? await new HttpClient().GetStringAsync("https://api.postmarkapp.com") : "");
            """;
        var assessment = await new SmallSystem()
            .AddProgram("desk", setup, Route)
            .AddFile("desk/appsettings.json", """{ "HasMail": false }""")
            .Deploy("desk", 2, container, "volumes: [{ name: files, secret: { secretName: settings } }]")
            .ScanAsync();

        var findings = assessment.Findings.Where(finding => finding is { TargetId: not null, RuleId: "SPOF7001" or "SPOF7023" });

        Assert.Equal(mayNeedMail, findings.Any(finding => finding.Message.Contains("postmark", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("""{{ include "common.autoscaler" . }}""", null)]
    public async Task A_missing_template_may_be_the_autoscaler(string template, int? replicas)
    {
        const string Deployment = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: desk }
            spec: { template: { spec: { containers: [{ name: main, image: desk }] } } }
            """;
        var assessment = await new SmallSystem()
            .AddFile("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0, dependencies: [{ name: common }] }")
            .AddFile("chart/templates/desk.yaml", Deployment)
            .AddFile("chart/templates/scale.yaml", template)
            .ScanAsync();

        Assert.Equal(replicas, Assert.Single(assessment.System.Targets[0].Components).Instances.Min);
    }

    private static async Task<int?> GetReplicasAfterPipelineAsync(SmallSystem system, string script)
    {
        var workflow = $$$"""
            on: push
            jobs:
              production:
                steps:
                - run: {{{script}}}
                  env:
                    SIZE: ${{ secrets.SIZE }}
            """;
        var assessment = await system.AddFile(".github/workflows/release.yml", workflow).ScanAsync();
        return assessment.System.AnalyzedTargets.Single().Components.Single().Instances.Min;
    }

    private static async Task<ProgramEntry> GetRootRouteAsync(SmallSystem system) =>
        (await system.ScanAsync()).System.Projects[0].Entries.Single(entry => entry.Name == "GET /");
}
