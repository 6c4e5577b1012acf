using System.IO.Compression;
using Spof.Model;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Fleets;

/// <summary>
/// Verifies that a dependency of one repository is linked to its provider in another if the match is certain, and is listed
/// otherwise.
/// </summary>
public sealed class MergeTests
{
    private const string Client =
        """builder.Services.AddHttpClient<Till>(c => c.BaseAddress = new Uri(builder.Configuration["Till"]!));""";
    private const string Till =
        """class Till(HttpClient http) { public Task<string> PayAsync() => http.GetStringAsync("pay"); }""";
    private const string Pay = """app.MapGet("/", (Till till) => till.PayAsync());""";
    private const string Hours = """app.MapGet("/hours", () => 9);""";

    /// <summary>Creates two instances of a public program that calls one address.</summary>
    private static SmallSystem CreateDesk(string address) =>
        new SmallSystem().AddProgram("Desk", Client, Pay, Till).Deploy("desk", 2, FormatVariable("Till", address));

    /// <summary>Creates the same deployment without source code.</summary>
    private static SmallSystem CreateDeskWithoutCode(string address) =>
        new SmallSystem().Deploy("desk", 2, FormatVariable("TILL_URL", address));

    private static SmallSystem CreateSingleInstance(string name, string container = "", string? image = null) =>
        new SmallSystem().Deploy(name, 1, container, image: image);

    private static SmallSystem AddIngress(SmallSystem system, string service, string path) =>
        system.AddObject(
            "networking.k8s.io/v1",
            "Ingress",
            service,
            $"spec: {{ rules: [{{ host: api.acme.com, http: {{ paths: [{{ path: {path}, pathType: Prefix, backend: {{ service: {{ name: {service}, port: {{ number: 80 }} }} }} }}] }} }}] }}"
        );

    [Fact]
    public async Task The_sample_reports_a_route_failure_across_three_repositories_with_the_owner_of_each_hop()
    {
        using var folder = new TemporaryFolder();
        var sample = Checkout.GetPath("samples", "Company");
        foreach (var name in await File.ReadAllLinesAsync(Path.Join(sample, "repos.txt"), TestContext.Current.CancellationToken))
        {
            await ShopFixture.RunAsync(
                "fragment",
                Path.Join(sample, name),
                "--root",
                Path.Join(sample, name),
                "-o",
                folder[name + ".spof.gz"]
            );
        }

        var (code, text, _) = await ShopFixture.RunAsync(
            "merge",
            folder.Root,
            "--org",
            Path.Join(sample, "org.yml"),
            "-o",
            folder["org.json"],
            "-v",
            "normal"
        );

        Assert.Equal(1, code);
        Assert.Matches(@"\n +webshop +2 routes +1 route requires databases/ledger\r?\n", text);
        var (_, failure, _) = await ShopFixture.RunAsync("fail", "ledger", "--from", folder["org.json"]);
        Assert.Contains("Without databases/ledger [databases, dba], 2 of 2 services", failure, StringComparison.Ordinal);
        Assert.Matches(@"down +webshop +POST /checkout +through payments", failure);
        Assert.Matches(@"up +webshop +GET /catalogue", failure);
        Assert.Matches(
            @"(?s)webshop/Program\.cs:6 .*\[webshop, @company/shop\].*payments/Program\.cs:12 .*\[payments, team-payments\].*databases/ledger\.yaml:8 .*\[databases, dba\]",
            text
        );

        Assert.Contains(
            "databases/ledger: Add a standby with automatic failover.",
            (await ShopFixture.RunAsync("advise", "--from", folder["org.json"])).Out,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "[payments, team-payments]",
            (await ShopFixture.RunAsync("explain", "ledger", "--from", folder["org.json"])).Out,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("http://till", "desk: pay/till")]
    [InlineData("http://till.default.svc.cluster.local", "desk: pay/till")]
    [InlineData("http://till.default", "desk: pay/till")]
    [InlineData("http://till.other.svc", "desk: (till.other)\npay/till: pay/till")]
    [InlineData("http://tills.default", "desk: (tills.default)\npay/till: pay/till")]
    [InlineData("https://api.stripe.com", "desk: api.stripe.com\npay/till: pay/till")]
    public async Task Matching_names_are_linked_and_the_called_service_is_no_longer_an_entry_point(string address, string stops)
    {
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDesk(address))
            .AddRepository("pay", CreateSingleInstance("till"));

        Assert.Equal(stops, RepositorySet.DescribeSinglePoints(await company.MergeAsync()));
    }

    [Theory]
    [InlineData("", "desk: (till.default)", "it is ambiguous: pay, shop provide it")]
    [InlineData("joins: [{ need: till.default.svc.cluster.local, provider: shop }]", "desk: shop/till", null)]
    [InlineData("joins: [{ need: 'till.*', in: 'd*', provider: pay }]", "desk: pay/till", null)]
    [InlineData("joins: [{ need: 'till.*', in: other, provider: pay }]", "desk: (till.default)", "has no effect")]
    [InlineData("joins: [{ need: 'till.*', provider: pey }]", "desk: (till.default)", "there is no repository 'pey'")]
    [InlineData("repositories: [{ match: pay, namespace: money }]", "desk: shop/till", null)]
    public async Task A_name_with_several_providers_is_listed_until_a_rule_selects_one(string rules, string stops, string? said)
    {
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDeskWithoutCode("http://till"))
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository("shop", CreateSingleInstance("till"))
            .WriteOrganizationSettings(rules);

        var merged = await company.MergeAsync();

        Assert.StartsWith(stops + "\n", RepositorySet.DescribeSinglePoints(merged), StringComparison.Ordinal);
        string[] texts =
        [
            .. merged.System.Remarks.Select(r => r.Text),
            .. merged.System.Targets[0].Unlinked.Select(u => u.Reason),
        ];
        Assert.True(
            said is null ? texts.Length == 0 : texts[0].Contains(said, StringComparison.Ordinal),
            string.Join('\n', texts)
        );
    }

    [Fact]
    public async Task A_rule_links_a_name_that_no_manifest_declares()
    {
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDesk("https://cash.acme.com"))
            .AddRepository("pay", CreateSingleInstance("till").Deploy("audit", 1))
            .WriteOrganizationSettings("joins: [{ need: cash.acme.com, provider: pay, name: till }]");

        var merged = await company.MergeAsync();

        Assert.Equal("desk: pay/till\npay/audit: pay/audit", RepositorySet.DescribeSinglePoints(merged));
        Assert.Contains(merged.Findings.First(f => f.NodeName == "pay/till").Chain, hop => hop.At.Path == "org.yml");
    }

    [Fact]
    public async Task Two_repositories_with_the_same_names_keep_separate_components_and_share_a_third_party()
    {
        static SmallSystem Shop() =>
            CreateDesk("https://api.stripe.com").Deploy("desk", 1, FormatVariable("Till", "https://api.stripe.com"));
        using var company = new RepositorySet().AddRepository("north", Shop()).AddRepository("south", Shop());

        var merged = await company.MergeAsync();

        Assert.Equal(
            "north/desk: api.stripe.com, north/desk\nsouth/desk: api.stripe.com, south/desk",
            RepositorySet.DescribeSinglePoints(merged)
        );
        Assert.Equal(2, merged.Findings.Single(f => f is { RuleId: "SPOF7001", NodeName: "api.stripe.com" }).Stops.Length);
    }

    [Theory]
    [InlineData("https://api.acme.com/till/", "desk: pay/till")]
    [InlineData("https://api.acme.com/stock/", "desk: store/stock")]
    [InlineData("https://api.acme.com/other/", "desk: (api.acme.com)")]
    public async Task A_public_host_is_linked_by_path(string address, string stops)
    {
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDesk(address))
            .AddRepository("pay", AddIngress(CreateSingleInstance("till"), "till", "/till"))
            .AddRepository("store", AddIngress(CreateSingleInstance("stock"), "stock", "/stock"));

        Assert.StartsWith(stops + "\n", RepositorySet.DescribeSinglePoints(await company.MergeAsync()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/till", "desk: pay/till")]
    [InlineData("/docs", "desk: (api.acme.com)")]
    public async Task The_only_route_of_a_host_matches_only_its_path(string path, string stops)
    {
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDesk("https://api.acme.com/till/"))
            .AddRepository("pay", AddIngress(CreateSingleInstance("till"), "till", path));

        Assert.StartsWith(stops + "\n", RepositorySet.DescribeSinglePoints(await company.MergeAsync()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http://till", "desk: shop/till")]
    [InlineData("http://till.default.svc", "desk: pay/till")]
    public async Task The_namespace_of_a_repository_does_not_change_a_namespace_qualified_address(string address, string stops)
    {
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDeskWithoutCode(address))
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository("shop", CreateSingleInstance("till"))
            .WriteOrganizationSettings("repositories: [{ match: desk, namespace: shop }, { match: shop, namespace: shop }]");

        Assert.StartsWith(stops + "\n", RepositorySet.DescribeSinglePoints(await company.MergeAsync()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("true", "pay/till, platform/proxy")]
    [InlineData("false", "pay/till")]
    public async Task A_standalone_Ingress_requires_its_backend_and_the_controller_of_its_class(string isDefault, string stops)
    {
        var platform = CreateSingleInstance("proxy", "args: [--ingress-class=edge]")
            .AddFile(
                "k8s/class.yaml",
                $"{{ apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {{ name: edge, annotations: {{ ingressclass.kubernetes.io/is-default-class: '{isDefault}' }} }} }}"
            );
        using var company = new RepositorySet()
            .AddRepository("edge", AddIngress(new(), "till", "/"))
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository("platform", platform);

        Assert.Contains(
            $"api.acme.com/: {stops}\n",
            RepositorySet.DescribeSinglePoints(await company.MergeAsync()) + "\n",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_variable_source_from_another_repository_is_reported_as_unknown()
    {
        using var company = new RepositorySet()
            .AddRepository("desk", new SmallSystem().Deploy("desk", 2, "envFrom: [{ configMapRef: { name: shared } }]"))
            .AddRepository("ops", new SmallSystem().AddObject("v1", "ConfigMap", "shared", "data: { MODE: fast }"));

        Assert.Equal("desk: (desk's environment)", RepositorySet.DescribeSinglePoints(await company.MergeAsync()));
    }

    [Theory]
    [InlineData(3, 1, "desk", "desk: desk", false)]
    [InlineData(3, 2, "desk", "desk:", false)]
    [InlineData(2, 2, "desk", "desk:", false)]
    [InlineData(3, 1, "other", "desk:", true)]
    [InlineData(1, 2, "desk", "desk: desk", true)]
    public async Task An_autoscaler_in_another_repository_lowers_the_instance_count_or_is_reported(
        int replicas,
        int least,
        string scaled,
        string stops,
        bool isNamed
    )
    {
        using var company = new RepositorySet()
            .AddRepository("desk", new SmallSystem().Deploy("desk", replicas))
            .AddRepository("ops", CreateAutoscaler(scaled, least));

        var (_, text, _) = await ShopFixture.RunAsync(["merge", "-v", "normal", .. await company.CreateFragmentsAsync()]);

        Assert.Equal(stops, RepositorySet.DescribeSinglePoints(await company.MergeAsync()));
        Assert.Equal(isNamed, System.Text.RegularExpressions.Regex.IsMatch(text, $@"scales\s+Deployment\s+'{scaled}'"));
    }

    [Fact]
    public async Task A_changed_autoscaler_is_analyzed_with_the_workload_that_it_scales()
    {
        using var company = new RepositorySet()
            .AddRepository("desk", new SmallSystem().Deploy("desk", 3))
            .AddRepository("ops", CreateAutoscaler("desk", 2));
        CreateAutoscaler("desk", 1).WriteTo(company.Folder, "next/ops");
        await ShopFixture.RunAsync("fragment", company.Folder["next/ops"], "-o", company.Folder["next.spof.gz"]);

        var merged = await company.MergeAsync([
            .. await company.CreateFragmentsAsync(),
            "--changed",
            company.Folder["next.spof.gz"],
        ]);

        Assert.Equal("desk: desk", RepositorySet.DescribeSinglePoints(merged));
    }

    private static SmallSystem CreateAutoscaler(string scaled, int least) =>
        new SmallSystem().AddObject(
            "autoscaling/v2",
            "HorizontalPodAutoscaler",
            "load",
            $"spec: {{ minReplicas: {least}, maxReplicas: 4, scaleTargetRef: {{ kind: Deployment, name: {scaled} }} }}"
        );

    [Theory]
    [InlineData("shared", "desk:")]
    [InlineData("other", "desk: (desk's environment)")]
    public async Task A_single_repository_scan_treats_the_targets_of_a_missing_variable_source_as_unknown(
        string declared,
        string stops
    ) =>
        Assert.Equal(
            stops,
            RepositorySet.DescribeSinglePoints(
                await new SmallSystem()
                    .Deploy("desk", 2, "envFrom: [{ configMapRef: { name: shared } }]")
                    .AddObject("v1", "ConfigMap", declared, "data: { MODE: fast }")
                    .ScanAsync()
            )
        );

    [Fact]
    public async Task A_host_that_a_changed_fragment_drops_resolves_to_the_provider_of_its_domain()
    {
        var rest = CreateSingleInstance("rest")
            .AddObject(
                "networking.k8s.io/v1",
                "Ingress",
                "rest",
                "spec: { rules: [{ host: '*.acme.com', http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: rest, port: { number: 80 } } } }] } }] }"
            );
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDesk("https://api.acme.com/"))
            .AddRepository("pay", AddIngress(CreateSingleInstance("till"), "till", "/"))
            .AddRepository("old", rest);
        CreateSingleInstance("till").WriteTo(company.Folder, "next/pay");
        await ShopFixture.RunAsync("fragment", company.Folder["next/pay"], "-o", company.Folder["next.spof.gz"]);

        var merged = await company.MergeAsync([
            .. await company.CreateFragmentsAsync(),
            "--changed",
            company.Folder["next.spof.gz"],
        ]);

        Assert.StartsWith("desk: old/rest\n", RepositorySet.DescribeSinglePoints(merged), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "(redis)")]
    [InlineData("joins: [{ need: redis, provider: other }]", "other/redis")]
    public async Task A_Compose_service_is_linked_from_another_repository_only_by_a_rule(string rules, string stops)
    {
        using var company = new RepositorySet()
            .WriteOrganizationSettings(rules)
            .AddRepository("other", new SmallSystem().AddFile("compose.yaml", "services: { redis: { image: redis } }"))
            .AddRepository(
                "desk",
                new SmallSystem().AddFile(
                    "compose.yaml",
                    "services: { desk: { image: acme/desk, ports: ['80:80'], environment: { REDIS_URL: 'redis://redis' } } }"
                )
            );

        Assert.StartsWith(
            $"desk: desk, {stops}\n",
            RepositorySet.DescribeSinglePoints(await company.MergeAsync()) + "\n",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_development_Compose_file_does_not_prevent_linking_code_to_its_deployment()
    {
        var code = new SmallSystem()
            .AddProgram("Desk", Client, Pay, Till)
            .AddFile(
                "compose.yaml",
                "services: { desk: { image: acme/desk, environment: { ASPNETCORE_ENVIRONMENT: Development, Till: 'http://fake' } }, fake: { image: acme/fake } }"
            );
        using var company = new RepositorySet()
            .AddRepository("code", code)
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository("deploy", new SmallSystem().Deploy("desk", 2, FormatVariable("Till", "http://till")));

        var merged = await company.MergeAsync();

        Assert.Equal(
            ["pay/till"],
            merged.Findings.Where(f => f is { RuleId: "SPOF7001", Level: >= FindingLevel.Warning }).Select(f => f.NodeName)
        );
        Assert.Contains(merged.System.Targets[0].Components, c => c is { Name: "deploy/desk", Projects.IsEmpty: false });
    }

    [Fact]
    public async Task A_changed_fragment_that_replaces_no_existing_fragment_is_rejected()
    {
        using var company = new RepositorySet()
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository("pay-pr", CreateSingleInstance("till"));
        var all = await company.CreateFragmentsAsync();

        var (code, _, error) = await ShopFixture.RunAsync("merge", all[0], "--changed", all[1]);

        Assert.Equal(2, code);
        Assert.Contains("No fragment is named 'pay-pr'", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_ExternalName_resolves_into_a_third_repository()
    {
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDeskWithoutCode("http://cash"))
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository(
                "names",
                CreateSingleInstance("audit")
                    .AddObject(
                        "v1",
                        "Service",
                        "cash",
                        "spec: { type: ExternalName, externalName: till.default.svc.cluster.local }"
                    )
            );

        Assert.StartsWith(
            "desk: pay/till\n",
            RepositorySet.DescribeSinglePoints(await company.MergeAsync()),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("acme/desk:1.2", "Till", "deploy/desk: pay/till")]
    [InlineData("acme/desk:1.2", "OTHER", "deploy/desk: (Till)\npay/till: pay/till")]
    [InlineData("acme/bureau:1.2", "OTHER", "code/Desk: code/Desk?, (Till)\ndeploy/desk:\npay/till: pay/till")]
    public async Task The_code_of_one_repository_runs_with_the_settings_of_another_that_deploys_its_image(
        string image,
        string key,
        string stops
    )
    {
        using var company = new RepositorySet()
            .AddRepository("code", new SmallSystem().AddProgram("Desk", Client, Pay, Till))
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository(
                "deploy",
                new SmallSystem().Deploy("desk", 2, FormatVariable(key, key == "Till" ? "http://till" : "on"), image: image)
            );

        Assert.Equal(stops, RepositorySet.DescribeSinglePoints(await company.MergeAsync()));
    }

    [Theory]
    [InlineData("Acme.Rates", "desk: api.stripe.com?")]
    [InlineData("Acme.Other", "desk:")]
    public async Task A_program_may_depend_on_the_services_that_a_referenced_package_calls(string package, string stops)
    {
        using var company = new RepositorySet()
            .AddRepository("rates", CreateRatesLibrary())
            .AddRepository(
                "desk",
                new SmallSystem()
                    .AddProgram("Desk", "", """app.MapGet("/", () => 1);""", "", package + "@1.0.0")
                    .Deploy("desk", 2)
            );

        Assert.Equal(stops, RepositorySet.DescribeSinglePoints(await company.MergeAsync()));
    }

    [Fact]
    public async Task Every_route_group_may_depend_on_the_services_that_a_package_calls()
    {
        using var company = new RepositorySet()
            .AddRepository("rates", CreateRatesLibrary())
            .AddRepository(
                "desk",
                new SmallSystem().AddProgram("Desk", Client, Pay + Hours, Till, "Acme.Rates@1.0.0").Deploy("desk", 2)
            );

        Assert.Equal(
            "desk: api.stripe.com?\ndesk: api.stripe.com?, (Till)",
            RepositorySet.DescribeSinglePoints(await company.MergeAsync())
        );
    }

    [Theory]
    [InlineData("front", false)]
    [InlineData("other", true)]
    public async Task A_denied_premise_applies_only_to_the_repository_that_denies_it(string denying, bool isReported)
    {
        const string Denial =
            "premises: [{ deny: 'desk runs a SignalR hub on 2 instances without session affinity, so connections fail with 404' }]";
        var front = AddIngress(new SmallSystem().Deploy("desk", 2), "desk", "/")
            .AddProgram(
                "desk",
                "builder.Services.AddSignalR();",
                """app.MapHub<Chat>("/chat");""",
                "class Chat : Microsoft.AspNetCore.SignalR.Hub;"
            );
        var other = CreateSingleInstance("till");
        (denying == "front" ? front : other).AddFile("spof.yml", Denial);
        using var repositories = new RepositorySet().AddRepository("front", front).AddRepository("other", other);

        var merged = await repositories.MergeAsync();

        Assert.Equal(
            isReported,
            merged.Findings.Any(finding => finding.Message.Contains("without session affinity", StringComparison.Ordinal))
        );
    }

    private static SmallSystem CreateRatesLibrary() =>
        new SmallSystem()
            .AddFile(
                "Acme.Rates.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            )
            .AddFile(
                "Rates.cs",
                """public static class Rates { static readonly HttpClient Http = new(); public static Task<string> NowAsync() => Http.GetStringAsync("https://api.stripe.com/v1"); }"""
            );

    [Theory]
    [InlineData("")]
    [InlineData("http://nowhere")]
    public async Task An_unresolved_address_stays_with_the_route_that_uses_it(string address)
    {
        var desk = new SmallSystem()
            .AddProgram("Desk", Client, Pay + Hours, Till)
            .Deploy("desk", 2, address.Length == 0 ? "" : FormatVariable("Till", address));
        using var company = new RepositorySet().AddRepository("shop", desk).AddRepository("pay", CreateSingleInstance("till"));

        var merged = await company.MergeAsync();

        var open = Assert.Single(merged.Targets[0].UnresolvedCalls);
        Assert.Equal(["GET /"], merged.System.Targets[0].EntryPoints.Single(e => e.Id == open.EntryPointId).Routes.ToArray());
        Assert.Equal(["GET /", "GET /hours"], FindService(merged, "shop/desk").Routes.Select(r => r.Name));
    }

    /// <summary>The merge replaces the groups of routes that used the address with the workload that runs the program.</summary>
    [Fact]
    public async Task A_program_that_another_repository_deploys_keeps_its_routes_and_its_unresolved_address()
    {
        using var company = new RepositorySet()
            .AddRepository("code", new SmallSystem().AddProgram("Desk", Client, Pay + Hours, Till))
            .AddRepository("deploy", new SmallSystem().Deploy("desk", 2));

        var merged = await company.MergeAsync();

        Assert.Equal("deploy/desk: (Till)", RepositorySet.DescribeSinglePoints(merged));
        Assert.Equal(["GET /", "GET /hours"], FindService(merged, "deploy/desk").Routes.Select(r => r.Name));
        Assert.Equal("Till", Assert.Single(merged.System.Targets[0].Unlinked).Key);
    }

    [Fact]
    public async Task A_proxy_is_the_gateway_for_a_service_of_another_repository()
    {
        var edge = new SmallSystem()
            .AddFile("site.conf", "server { listen 80; location /pay { proxy_pass http://till.default.svc.cluster.local; } }")
            .AddFile(
                "compose.yaml",
                "services: { door: { image: nginx, ports: ['80:80'], volumes: ['./site.conf:/etc/nginx/conf.d/site.conf'] } }"
            );
        using var company = new RepositorySet().AddRepository("edge", edge).AddRepository("pay", CreateSingleInstance("till"));

        var door = FindService(await company.MergeAsync(), "edge/door");

        Assert.Equal((ServiceRole.Gateway, "pay/till"), (door.Role, Assert.Single(door.Routes).Backend));
    }

    private static Service FindService(Assessment merged, string name) =>
        new ServiceMap(merged.System.Targets[0]).Services.Single(s => s.Name == name);

    [Theory]
    [InlineData("Paid", "rabbit", true)]
    [InlineData("Refunded", "rabbit", false)]
    [InlineData("Paid", "hare", false)]
    public async Task A_consumer_depends_on_the_producers_of_its_messages_on_the_same_broker(
        string taken,
        string broker,
        bool needsSender
    )
    {
        static string Bus(string host, string more = "") =>
            $$"""builder.Services.AddMassTransit(x => { {{more}} x.UsingRabbitMq((c, bus) => bus.Host("{{host}}")); });""";
        var sender = new SmallSystem()
            .AddProgram(
                "Desk",
                Bus("rabbit"),
                """app.MapPost("/", (IPublishEndpoint bus) => bus.Publish(new Paid()));""",
                "record Paid;",
                "MassTransit.RabbitMQ@8.2.0"
            )
            .AddUsings("Desk", "MassTransit")
            .Deploy("desk", 1);
        var consumer = new SmallSystem()
            .AddProgram(
                "Mail",
                Bus(broker, "x.AddConsumer<Mailer>();"),
                "",
                $$"""record {{taken}}; class Mailer : IConsumer<{{taken}}> { public Task Consume(ConsumeContext<{{taken}}> c) => Task.CompletedTask; }""",
                "MassTransit.RabbitMQ@8.2.0"
            )
            .AddUsings("Mail", "MassTransit")
            .Deploy("mail", 2);
        using var company = new RepositorySet()
            .AddRepository("desk", sender)
            .AddRepository("mail", consumer)
            .AddRepository("bus", CreateSingleInstance("rabbit", image: "rabbitmq:4").Deploy("hare", 1, image: "rabbitmq:4"));

        Assert.Contains(
            $"mail: bus/{broker}{(needsSender ? ", desk" : "")}\n",
            RepositorySet.DescribeSinglePoints(await company.MergeAsync()) + "\n",
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("consumesApis: [cash]", "desk: pay/till?")]
    [InlineData("dependsOn: ['component:default/till']", "desk: pay/till?")]
    [InlineData("consumesApis: [other/cash]", "desk:\npay/till: pay/till")]
    public async Task A_dependency_declared_in_a_catalog_is_a_possible_dependency(string uses, string stops)
    {
        static string Entity(string name, string spec) =>
            $"apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata: {{ name: {name} }}\nspec: {{ {spec} }}";
        using var company = new RepositorySet()
            .AddRepository("desk", new SmallSystem().Deploy("desk", 2).AddFile("catalog-info.yaml", Entity("desk", uses)))
            .AddRepository(
                "pay",
                CreateSingleInstance("till").AddFile("catalog-info.yaml", Entity("till", "providesApis: [cash]"))
            );

        Assert.Equal(stops, RepositorySet.DescribeSinglePoints(await company.MergeAsync()));
    }

    [Theory]
    [InlineData("http://till", false)]
    [InlineData("http://other", true)]
    public async Task A_risk_accepted_in_a_repository_applies_only_while_it_affects_no_other_repository(
        string address,
        bool isAccepted
    )
    {
        var pay = AddIngress(CreateSingleInstance("till"), "till", "/")
            .AddFile(
                ".spof/risks.yml",
                "- { rule: SPOF7001, node: 'k8s:default/Deployment/till', owner: ann, reason: moves soon, until: 2027-03-01 }"
            );
        using var company = new RepositorySet().AddRepository("desk", CreateDeskWithoutCode(address)).AddRepository("pay", pay);

        var merged = await company.MergeAsync();

        Assert.Equal(isAccepted, merged.Findings.Single(f => f is { RuleId: "SPOF7001", NodeName: "pay/till" }).IsAccepted);
        Assert.Equal(
            !isAccepted,
            merged.System.Remarks.Any(r => r.Text.Contains("does not cover desk", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_cross_repository_risk_is_accepted_system_wide_and_is_not_stale_where_it_is_not_analyzed()
    {
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDeskWithoutCode("http://till"))
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository("mail", CreateSingleInstance("mail"));
        await company.MergeAsync();

        var (code, _, error) = await ShopFixture.RunAsync(
            "risk",
            "accept",
            "pay/till",
            "--from",
            company.Folder["org.json"],
            "--path",
            company.Folder.Root,
            "--owner",
            "ann",
            "--reason",
            "moves soon",
            "--until",
            "2027-03-01",
            "--now",
            RepositorySet.Today
        );

        Assert.True(code == 0, error);
        Assert.Equal(["pay/till"], (await company.MergeAsync()).Findings.Where(f => f.IsAccepted).Select(f => f.NodeName));
        Assert.Empty(
            (await company.MergeAsync([.. await company.CreateFragmentsAsync(), "--changed", company.GetFragmentPath("mail")]))
                .System.Remarks.Where(r => r.IsStale)
                .Select(r => r.Text)
        );
    }

    [Fact]
    public async Task A_broken_fragment_counts_as_an_unread_repository_with_the_same_weight_as_the_others()
    {
        using var company = new RepositorySet()
            .AddRepository("desk", CreateDeskWithoutCode("http://till"))
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository("mail", CreateSingleInstance("mail"));
        var all = await company.CreateFragmentsAsync();
        Array.ForEach(all[1..], file => File.WriteAllBytes(file, File.ReadAllBytes(file)[..200]));

        var (code, text, _) = await ShopFixture.RunAsync(["merge", .. all, "--org", company.Folder["org.yml"]]);

        Assert.Equal(4, code);
        Assert.Contains("Not read: 2 of 3 repositories (mail, pay)", text, StringComparison.Ordinal);
        Assert.DoesNotContain("no single point of failure", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("pay", false, 4)]
    [InlineData("pay", true, 4)]
    [InlineData("mail", false, 0)]
    [InlineData("mail", true, 0)]
    public async Task A_merge_does_not_pass_if_an_unread_repository_may_provide_a_requirement(
        string broken,
        bool isChange,
        int expected
    )
    {
        const string Calls = "env: [{ name: TILL_URL, value: \"http://till\" }, { name: DB, value: \"postgres://books/books\" }]";
        using var company = new RepositorySet()
            .AddRepository("desk", new SmallSystem().Deploy("desk", 2, Calls).Deploy("books", 2))
            .AddRepository("pay", new SmallSystem().Deploy("till", 2))
            .AddRepository("mail", new SmallSystem().Deploy("mail", 2));
        var all = await company.CreateFragmentsAsync();
        File.WriteAllBytes(company.GetFragmentPath(broken), File.ReadAllBytes(company.GetFragmentPath(broken))[..200]);

        var (code, text, error) = await ShopFixture.RunAsync([
            "merge",
            .. all,
            .. isChange ? ["--changed", all[0]] : Array.Empty<string>(),
        ]);

        Assert.True(code == expected, text + error);
        Assert.Equal(expected == 4, error.Contains("a repository that was not read may provide 'till", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_sample_is_inconclusive_without_the_repository_of_its_database()
    {
        using var folder = new TemporaryFolder().WithFile("databases.spof.gz", "cut off");
        var sample = Checkout.GetSamplePath("Company");
        foreach (var name in File.ReadAllLines(Path.Join(sample, "repos.txt")).Where(name => name != "databases"))
        {
            await ShopFixture.RunAsync(
                "fragment",
                Path.Join(sample, name),
                "--root",
                Path.Join(sample, name),
                "-o",
                folder[name + ".spof.gz"]
            );
        }

        var (code, text, error) = await ShopFixture.RunAsync("merge", folder.Root, "--org", Path.Join(sample, "org.yml"));

        Assert.Equal(4, code);
        Assert.Contains("may provide 'ledger", error, StringComparison.Ordinal);
        Assert.DoesNotContain("no single point of failure", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_different_fragments_with_the_same_name_are_rejected()
    {
        using var company = new RepositorySet()
            .AddRepository("pay", CreateSingleInstance("till"))
            .AddRepository("other", CreateSingleInstance("audit"));
        await ShopFixture.RunAsync(
            "fragment",
            company.Folder["repos/other"],
            "--name",
            "pay",
            "-o",
            company.GetFragmentPath("other")
        );

        var (code, _, error) = await ShopFixture.RunAsync(["merge", .. await company.CreateFragmentsAsync()]);

        Assert.Equal(2, code);
        Assert.Contains("Two different fragments are named 'pay'", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_fragment_contains_no_secret_and_is_identical_for_the_same_files_in_another_folder()
    {
        static SmallSystem Secretive() =>
            CreateDesk("https://ann:hunter2secret@till.acme.com/pay?key=hunter2secret")
                .AddFile("Desk/appsettings.json", """{ "Mail": { "Password": "hunter2secret", "Note": "hunter2secret" } }""");
        using RepositorySet one = new RepositorySet().AddRepository("desk", Secretive()),
            other = new RepositorySet().AddRepository("desk", Secretive());

        var bytes = await File.ReadAllBytesAsync((await one.CreateFragmentsAsync())[0], TestContext.Current.CancellationToken);

        using var text = new StreamReader(new GZipStream(new MemoryStream(bytes), CompressionMode.Decompress));
        var content = await text.ReadToEndAsync(TestContext.Current.CancellationToken);
        Assert.Contains("till.acme.com", content, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", content, StringComparison.Ordinal);
        Assert.Equal(
            bytes,
            await File.ReadAllBytesAsync((await other.CreateFragmentsAsync())[0], TestContext.Current.CancellationToken)
        );
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task The_merge_output_is_identical_for_any_order_and_grouping(int seed)
    {
        var random = new Random(seed);
        using var company = CreateRandomRepositories(random, out _, withNamesakes: true);
        var expected = await company.MergeToBytesAsync();
        for (var round = 0; round < 4; round++)
        {
            // Merges nested groups, with one fragment included twice.
            List<string> parts = [.. await company.CreateFragmentsAsync()];
            parts.Add(parts[random.Next(parts.Count)]);
            while (parts.Count > round + 1)
            {
                random.Shuffle(System.Runtime.InteropServices.CollectionsMarshal.AsSpan(parts));
                var (taken, bundle) = (
                    Math.Min(parts.Count, random.Next(2, 5)),
                    company.Folder[$"{round}-{parts.Count}.spof.gz"]
                );
                Assert.Equal(0, (await ShopFixture.RunAsync(["merge", .. parts[..taken], "--bundle", bundle])).Code);
                parts = [.. parts[taken..], bundle];
            }

            Assert.Equal(expected, await company.MergeToBytesAsync([.. parts]));
        }
    }

    /// <summary>The reference result is a scan of all files as one repository.</summary>
    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    [InlineData(7)]
    public async Task A_system_has_the_same_failures_in_many_repositories_as_in_one(int seed)
    {
        using var company = CreateRandomRepositories(new Random(seed), out var whole, withNamesakes: false);

        var merged = System.Text.RegularExpressions.Regex.Replace(
            RepositorySet.DescribeSinglePoints(await company.MergeAsync()),
            @"r\d+/",
            ""
        );

        var expected = RepositorySet
            .DescribeSinglePoints(await whole.ScanAsync())
            .Split('\n')
            .Single(line => line.StartsWith("desk:", StringComparison.Ordinal));
        Assert.Contains(',', expected);
        Assert.Equal(
            expected.Split(' ', ',').Order(),
            merged.Split('\n').Single(line => line.StartsWith("desk:", StringComparison.Ordinal)).Split(' ', ',').Order()
        );
    }

    [Theory]
    [InlineData(8)]
    [InlineData(9)]
    public async Task Merging_a_changed_fragment_matches_a_full_merge_for_every_affected_entry_point(int seed)
    {
        using var company = CreateRandomRepositories(new Random(seed), out _, withNamesakes: false)
            .AddRepository("apart", CreateSingleInstance("apart"));
        var before = RepositorySet.DescribeSinglePoints(await company.MergeAsync()).Split('\n');
        foreach (var name in new[] { "r1", "r3", "r5" })
        {
            // The fragment no longer provides its previous names.
            CreateSingleInstance("new" + name).WriteTo(company.Folder, "new/" + name);
            var file = company.Folder[$"new/{name}.spof.gz"];
            await ShopFixture.RunAsync("fragment", company.Folder["new/" + name], "-o", file);
            var all = await company.CreateFragmentsAsync();

            var around = RepositorySet
                .DescribeSinglePoints(await company.MergeAsync([.. all, "--changed", file]))
                .Split('\n')
                .ToHashSet();

            var after = RepositorySet
                .DescribeSinglePoints(await company.MergeAsync([.. all.Except([company.GetFragmentPath(name)]), file]))
                .Split('\n')
                .ToHashSet();
            Assert.Subset(after, around);
            Assert.Superset(after.Except(before).ToHashSet(), around);
            Assert.DoesNotContain(around, line => line.StartsWith("apart", StringComparison.Ordinal));
        }
    }

    /// <summary>Creates services in six repositories. Each service calls a downstream service and database.</summary>
    private static RepositorySet CreateRandomRepositories(Random random, out SmallSystem whole, bool withNamesakes)
    {
        const int Services = 8;
        var repositories = Enumerable.Range(0, 6).Select(_ => new SmallSystem()).ToArray();
        whole = new();
        for (var i = 0; i < Services; i++)
        {
            var next =
                i + 1 < Services
                    ? $"{{ name: NEXT_URL, value: 'http://s{random.Next(i + 1, Math.Min(Services, i + 3))}{(random.Next(2) == 0 ? "" : ".default.svc")}' }},"
                    : "";
            var (name, replicas, env) = (
                i == 0 ? "desk" : $"s{i}",
                random.Next(1, 3),
                $"env: [{next} {{ name: DB_URL, value: 'postgres://db{random.Next(3)}/main' }}]"
            );
            foreach (
                var system in new[] { whole, repositories[i % repositories.Length] }.Concat(
                    withNamesakes && i == 4 ? [repositories[0]] : []
                )
            )
            {
                system.Deploy(name, replicas, env);
            }
        }

        for (var i = 0; i < 3; i++)
        {
            Array.ForEach([whole, repositories[random.Next(repositories.Length)]], system =>
                system.Deploy($"db{i}", 1, image: "postgres:17")
            );
        }

        return repositories.Index().Aggregate(new RepositorySet(), (company, r) => company.AddRepository($"r{r.Index}", r.Item));
    }
}
