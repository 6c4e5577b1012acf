using System.IO.Compression;
using Spof.Model;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Fleets;

/// <summary>What one repository needs is joined with what another provides where that is certain, and is listed where it is not.</summary>
public sealed class MergeTests
{
    private const string Client =
        """builder.Services.AddHttpClient<Till>(c => c.BaseAddress = new Uri(builder.Configuration["Till"]!));""";
    private const string Till =
        """class Till(HttpClient http) { public Task<string> PayAsync() => http.GetStringAsync("pay"); }""";
    private const string Pay = """app.MapGet("/", (Till till) => till.PayAsync());""";
    private const string Hours = """app.MapGet("/hours", () => 9);""";

    /// <summary>Two instances of a public program that calls one address.</summary>
    private static SmallSystem Desk(string address) =>
        new SmallSystem().Program("Desk", Client, Pay, Till).Deploy("desk", 2, Variable("Till", address));

    /// <summary>The same without code.</summary>
    private static SmallSystem BareDesk(string address) => new SmallSystem().Deploy("desk", 2, Variable("TILL_URL", address));

    private static SmallSystem One(string name, string container = "", string? image = null) =>
        new SmallSystem().Deploy(name, 1, container, image: image);

    private static SmallSystem Ingress(SmallSystem system, string service, string path) =>
        system.Object(
            "networking.k8s.io/v1",
            "Ingress",
            service,
            $"spec: {{ rules: [{{ host: api.acme.com, http: {{ paths: [{{ path: {path}, pathType: Prefix, backend: {{ service: {{ name: {service}, port: {{ number: 80 }} }} }} }}] }} }}] }}"
        );

    [Fact]
    public async Task The_sample_stops_one_route_across_three_repositories_and_names_the_owner_of_each_hop()
    {
        using var folder = new TemporaryFolder();
        var sample = Path.Join(Repository.Root, "samples", "Company");
        foreach (var name in await File.ReadAllLinesAsync(Path.Join(sample, "repos.txt"), TestContext.Current.CancellationToken))
        {
            await Shop.RunAsync(
                "fragment",
                Path.Join(sample, name),
                "--root",
                Path.Join(sample, name),
                "-o",
                folder[name + ".spof.gz"]
            );
        }

        var (code, text, _) = await Shop.RunAsync(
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
        var (_, failure, _) = await Shop.RunAsync("fail", "ledger", "--from", folder["org.json"]);
        Assert.Contains("Without databases/ledger [databases, dba], 2 of 2 services", failure, StringComparison.Ordinal);
        Assert.Matches(@"down +webshop +POST /checkout +through payments", failure);
        Assert.Matches(@"up +webshop +GET /catalogue", failure);
        Assert.Matches(
            @"(?s)webshop/Program\.cs:6 .*\[webshop, @company/shop\].*payments/Program\.cs:12 .*\[payments, team-payments\].*databases/ledger\.yaml:8 .*\[databases, dba\]",
            text
        );

        Assert.Contains(
            "databases/ledger: Add a standby with automatic failover.",
            (await Shop.RunAsync("advise", "--from", folder["org.json"])).Out,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "[payments, team-payments]",
            (await Shop.RunAsync("explain", "ledger", "--from", folder["org.json"])).Out,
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
    public async Task A_name_is_joined_where_it_is_the_same_and_what_is_called_is_no_entry_point_any_more(
        string address,
        string stops
    )
    {
        using var company = new Company().With("desk", Desk(address)).With("pay", One("till"));

        Assert.Equal(stops, Company.Stops(await company.MergeAsync()));
    }

    [Theory]
    [InlineData("", "desk: (till.default)", "it is ambiguous: pay, shop provide it")]
    [InlineData("joins: [{ need: till.default.svc.cluster.local, provider: shop }]", "desk: shop/till", null)]
    [InlineData("joins: [{ need: 'till.*', in: 'd*', provider: pay }]", "desk: pay/till", null)]
    [InlineData("joins: [{ need: 'till.*', in: other, provider: pay }]", "desk: (till.default)", "has no effect")]
    [InlineData("joins: [{ need: 'till.*', provider: pey }]", "desk: (till.default)", "there is no repository 'pey'")]
    [InlineData("repositories: [{ match: pay, namespace: money }]", "desk: shop/till", null)]
    public async Task A_name_that_several_provide_is_listed_until_a_rule_says_which(string rules, string stops, string? said)
    {
        using var company = new Company()
            .With("desk", BareDesk("http://till"))
            .With("pay", One("till"))
            .With("shop", One("till"))
            .Org(rules);

        var merged = await company.MergeAsync();

        Assert.StartsWith(stops + "\n", Company.Stops(merged), StringComparison.Ordinal);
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
    public async Task A_rule_joins_a_name_that_no_manifest_makes()
    {
        using var company = new Company()
            .With("desk", Desk("https://cash.acme.com"))
            .With("pay", One("till").Deploy("audit", 1))
            .Org("joins: [{ need: cash.acme.com, provider: pay, name: till }]");

        var merged = await company.MergeAsync();

        Assert.Equal("desk: pay/till\npay/audit: pay/audit", Company.Stops(merged));
        Assert.Contains(merged.Findings.First(f => f.NodeName == "pay/till").Chain, hop => hop.At.Path == "org.yml");
    }

    [Fact]
    public async Task Two_repositories_with_the_same_names_keep_each_its_own_and_share_a_third_party()
    {
        static SmallSystem Shop() => Desk("https://api.stripe.com").Deploy("desk", 1, Variable("Till", "https://api.stripe.com"));
        using var company = new Company().With("north", Shop()).With("south", Shop());

        var merged = await company.MergeAsync();

        Assert.Equal("north/desk: api.stripe.com, north/desk\nsouth/desk: api.stripe.com, south/desk", Company.Stops(merged));
        Assert.Equal(2, merged.Findings.Single(f => f is { RuleId: "SPOF7001", NodeName: "api.stripe.com" }).Stops.Length);
    }

    [Theory]
    [InlineData("https://api.acme.com/till/", "desk: pay/till")]
    [InlineData("https://api.acme.com/stock/", "desk: store/stock")]
    [InlineData("https://api.acme.com/other/", "desk: (api.acme.com)")]
    public async Task A_public_host_is_joined_by_the_path(string address, string stops)
    {
        using var company = new Company()
            .With("desk", Desk(address))
            .With("pay", Ingress(One("till"), "till", "/till"))
            .With("store", Ingress(One("stock"), "stock", "/stock"));

        Assert.StartsWith(stops + "\n", Company.Stops(await company.MergeAsync()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/till", "desk: pay/till")]
    [InlineData("/docs", "desk: (api.acme.com)")]
    public async Task The_only_route_of_a_host_answers_only_for_its_path(string path, string stops)
    {
        using var company = new Company()
            .With("desk", Desk("https://api.acme.com/till/"))
            .With("pay", Ingress(One("till"), "till", path));

        Assert.StartsWith(stops + "\n", Company.Stops(await company.MergeAsync()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http://till", "desk: shop/till")]
    [InlineData("http://till.default.svc", "desk: pay/till")]
    public async Task The_namespace_of_a_repository_changes_no_address_that_names_one(string address, string stops)
    {
        using var company = new Company()
            .With("desk", BareDesk(address))
            .With("pay", One("till"))
            .With("shop", One("till"))
            .Org("repositories: [{ match: desk, namespace: shop }, { match: shop, namespace: shop }]");

        Assert.StartsWith(stops + "\n", Company.Stops(await company.MergeAsync()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("true", "pay/till, platform/proxy")]
    [InlineData("false", "pay/till")]
    public async Task An_ingress_that_stands_alone_needs_its_backend_and_the_controller_of_its_class(
        string isDefault,
        string stops
    )
    {
        var platform = One("proxy", "args: [--ingress-class=edge]")
            .File(
                "k8s/class.yaml",
                $"{{ apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {{ name: edge, annotations: {{ ingressclass.kubernetes.io/is-default-class: '{isDefault}' }} }} }}"
            );
        using var company = new Company()
            .With("edge", Ingress(new(), "till", "/"))
            .With("pay", One("till"))
            .With("platform", platform);

        Assert.Contains($"api.acme.com/: {stops}\n", Company.Stops(await company.MergeAsync()) + "\n", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_list_of_variables_from_another_repository_is_told_as_not_known()
    {
        using var company = new Company()
            .With("desk", new SmallSystem().Deploy("desk", 2, "envFrom: [{ configMapRef: { name: shared } }]"))
            .With("ops", new SmallSystem().Object("v1", "ConfigMap", "shared", "data: { MODE: fast }"));

        Assert.Equal("desk: (desk's environment)", Company.Stops(await company.MergeAsync()));
    }

    [Theory]
    [InlineData(3, 1, "desk", "desk: desk", false)]
    [InlineData(3, 2, "desk", "desk:", false)]
    [InlineData(2, 2, "desk", "desk:", false)]
    [InlineData(3, 1, "other", "desk:", true)]
    [InlineData(1, 2, "desk", "desk: desk", true)]
    public async Task An_autoscaler_of_another_repository_takes_instances_away_or_is_named(
        int replicas,
        int least,
        string scaled,
        string stops,
        bool isNamed
    )
    {
        using var company = new Company()
            .With("desk", new SmallSystem().Deploy("desk", replicas))
            .With("ops", Autoscaler(scaled, least));

        var (_, text, _) = await Shop.RunAsync(["merge", .. await company.FragmentsAsync()]);

        Assert.Equal(stops, Company.Stops(await company.MergeAsync()));
        Assert.Equal(isNamed, System.Text.RegularExpressions.Regex.IsMatch(text, $@"scales\s+Deployment\s+'{scaled}'"));
    }

    [Fact]
    public async Task A_changed_autoscaler_is_judged_with_the_workload_that_it_scales()
    {
        using var company = new Company().With("desk", new SmallSystem().Deploy("desk", 3)).With("ops", Autoscaler("desk", 2));
        Autoscaler("desk", 1).WriteTo(company.Folder, "next/ops");
        await Shop.RunAsync("fragment", company.Folder["next/ops"], "-o", company.Folder["next.spof.gz"]);

        var merged = await company.MergeAsync([.. await company.FragmentsAsync(), "--changed", company.Folder["next.spof.gz"]]);

        Assert.Equal("desk: desk", Company.Stops(merged));
    }

    private static SmallSystem Autoscaler(string scaled, int least) =>
        new SmallSystem().Object(
            "autoscaling/v2",
            "HorizontalPodAutoscaler",
            "load",
            $"spec: {{ minReplicas: {least}, maxReplicas: 4, scaleTargetRef: {{ kind: Deployment, name: {scaled} }} }}"
        );

    [Theory]
    [InlineData("shared", "desk:")]
    [InlineData("other", "desk: (desk's environment)")]
    public async Task A_scan_alone_does_not_know_where_a_missing_list_of_variables_leads(string declared, string stops) =>
        Assert.Equal(
            stops,
            Company.Stops(
                await new SmallSystem()
                    .Deploy("desk", 2, "envFrom: [{ configMapRef: { name: shared } }]")
                    .Object("v1", "ConfigMap", declared, "data: { MODE: fast }")
                    .ScanAsync()
            )
        );

    [Fact]
    public async Task A_changed_fragment_that_gives_up_a_host_leaves_it_to_who_answers_for_the_domain()
    {
        var rest = One("rest")
            .Object(
                "networking.k8s.io/v1",
                "Ingress",
                "rest",
                "spec: { rules: [{ host: '*.acme.com', http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: rest, port: { number: 80 } } } }] } }] }"
            );
        using var company = new Company()
            .With("desk", Desk("https://api.acme.com/"))
            .With("pay", Ingress(One("till"), "till", "/"))
            .With("old", rest);
        One("till").WriteTo(company.Folder, "next/pay");
        await Shop.RunAsync("fragment", company.Folder["next/pay"], "-o", company.Folder["next.spof.gz"]);

        var merged = await company.MergeAsync([.. await company.FragmentsAsync(), "--changed", company.Folder["next.spof.gz"]]);

        Assert.StartsWith("desk: old/rest\n", Company.Stops(merged), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "(redis)")]
    [InlineData("joins: [{ need: redis, provider: other }]", "other/redis")]
    public async Task A_service_of_Compose_is_found_from_another_repository_only_by_a_rule(string rules, string stops)
    {
        using var company = new Company()
            .Org(rules)
            .With("other", new SmallSystem().File("compose.yaml", "services: { redis: { image: redis } }"))
            .With(
                "desk",
                new SmallSystem().File(
                    "compose.yaml",
                    "services: { desk: { image: acme/desk, ports: ['80:80'], environment: { REDIS_URL: 'redis://redis' } } }"
                )
            );

        Assert.StartsWith($"desk: desk, {stops}\n", Company.Stops(await company.MergeAsync()) + "\n", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_Compose_file_of_a_developer_does_not_keep_code_from_where_it_is_deployed()
    {
        var code = new SmallSystem()
            .Program("Desk", Client, Pay, Till)
            .File(
                "compose.yaml",
                "services: { desk: { image: acme/desk, environment: { ASPNETCORE_ENVIRONMENT: Development, Till: 'http://fake' } }, fake: { image: acme/fake } }"
            );
        using var company = new Company()
            .With("code", code)
            .With("pay", One("till"))
            .With("deploy", new SmallSystem().Deploy("desk", 2, Variable("Till", "http://till")));

        var merged = await company.MergeAsync();

        Assert.Equal(
            ["pay/till"],
            merged.Findings.Where(f => f is { RuleId: "SPOF7001", Level: >= FindingLevel.Warning }).Select(f => f.NodeName)
        );
        Assert.Contains(merged.System.Targets[0].Components, c => c is { Name: "deploy/desk", Projects.IsEmpty: false });
    }

    [Fact]
    public async Task A_changed_fragment_that_replaces_none_is_refused()
    {
        using var company = new Company().With("pay", One("till")).With("pay-pr", One("till"));
        var all = await company.FragmentsAsync();

        var (code, _, error) = await Shop.RunAsync("merge", all[0], "--changed", all[1]);

        Assert.Equal(2, code);
        Assert.Contains("No fragment is named 'pay-pr'", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_external_name_leads_on_into_a_third_repository()
    {
        using var company = new Company()
            .With("desk", BareDesk("http://cash"))
            .With("pay", One("till"))
            .With(
                "names",
                One("audit")
                    .Object("v1", "Service", "cash", "spec: { type: ExternalName, externalName: till.default.svc.cluster.local }")
            );

        Assert.StartsWith("desk: pay/till\n", Company.Stops(await company.MergeAsync()), StringComparison.Ordinal);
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
        using var company = new Company()
            .With("code", new SmallSystem().Program("Desk", Client, Pay, Till))
            .With("pay", One("till"))
            .With(
                "deploy",
                new SmallSystem().Deploy("desk", 2, Variable(key, key == "Till" ? "http://till" : "on"), image: image)
            );

        Assert.Equal(stops, Company.Stops(await company.MergeAsync()));
    }

    [Theory]
    [InlineData("Acme.Rates", "desk: api.stripe.com?")]
    [InlineData("Acme.Other", "desk:")]
    public async Task Who_references_a_package_perhaps_needs_what_its_code_calls(string package, string stops)
    {
        using var company = new Company()
            .With("rates", CreateRatesLibrary())
            .With(
                "desk",
                new SmallSystem().Program("Desk", "", """app.MapGet("/", () => 1);""", "", package + "@1.0.0").Deploy("desk", 2)
            );

        Assert.Equal(stops, Company.Stops(await company.MergeAsync()));
    }

    [Fact]
    public async Task Every_group_of_routes_may_need_what_a_package_calls()
    {
        using var company = new Company()
            .With("rates", CreateRatesLibrary())
            .With("desk", new SmallSystem().Program("Desk", Client, Pay + Hours, Till, "Acme.Rates@1.0.0").Deploy("desk", 2));

        Assert.Equal("desk: api.stripe.com?\ndesk: api.stripe.com?, (Till)", Company.Stops(await company.MergeAsync()));
    }

    private static SmallSystem CreateRatesLibrary() =>
        new SmallSystem()
            .File(
                "Acme.Rates.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            )
            .File(
                "Rates.cs",
                """public static class Rates { static readonly HttpClient Http = new(); public static Task<string> NowAsync() => Http.GetStringAsync("https://api.stripe.com/v1"); }"""
            );

    [Theory]
    [InlineData("")]
    [InlineData("http://nowhere")]
    public async Task An_unresolved_address_stays_with_the_route_that_uses_it(string address)
    {
        var desk = new SmallSystem()
            .Program("Desk", Client, Pay + Hours, Till)
            .Deploy("desk", 2, address.Length == 0 ? "" : Variable("Till", address));
        using var company = new Company().With("shop", desk).With("pay", One("till"));

        var merged = await company.MergeAsync();

        var open = Assert.Single(merged.Targets[0].OpenCalls);
        Assert.Equal(["GET /"], merged.System.Targets[0].EntryPoints.Single(e => e.Id == open.EntryPointId).Routes.ToArray());
        Assert.Equal(["GET /", "GET /hours"], FindService(merged, "shop/desk").Routes.Select(r => r.Name));
    }

    /// <summary>The merge replaces the groups of routes that used the address with the workload that runs the program.</summary>
    [Fact]
    public async Task A_program_that_another_repository_deploys_keeps_its_routes_and_its_unresolved_address()
    {
        using var company = new Company()
            .With("code", new SmallSystem().Program("Desk", Client, Pay + Hours, Till))
            .With("deploy", new SmallSystem().Deploy("desk", 2));

        var merged = await company.MergeAsync();

        Assert.Equal("deploy/desk: (Till)", Company.Stops(merged));
        Assert.Equal(["GET /", "GET /hours"], FindService(merged, "deploy/desk").Routes.Select(r => r.Name));
        Assert.Equal("Till", Assert.Single(merged.System.Targets[0].Unlinked).Key);
    }

    [Fact]
    public async Task A_proxy_is_the_gateway_for_a_service_of_another_repository()
    {
        var edge = new SmallSystem()
            .File("site.conf", "server { listen 80; location /pay { proxy_pass http://till.default.svc.cluster.local; } }")
            .File(
                "compose.yaml",
                "services: { door: { image: nginx, ports: ['80:80'], volumes: ['./site.conf:/etc/nginx/conf.d/site.conf'] } }"
            );
        using var company = new Company().With("edge", edge).With("pay", One("till"));

        var door = FindService(await company.MergeAsync(), "edge/door");

        Assert.Equal((ServiceRole.Gateway, "pay/till"), (door.Role, Assert.Single(door.Routes).Backend));
    }

    private static Service FindService(Assessment merged, string name) =>
        new ServiceMap(merged.System.Targets[0]).Services.Single(s => s.Name == name);

    [Theory]
    [InlineData("Paid", "rabbit", true)]
    [InlineData("Refunded", "rabbit", false)]
    [InlineData("Paid", "hare", false)]
    public async Task A_consumer_needs_who_sends_its_messages_through_the_same_broker(
        string taken,
        string broker,
        bool needsSender
    )
    {
        static string Bus(string host, string more = "") =>
            $$"""builder.Services.AddMassTransit(x => { {{more}} x.UsingRabbitMq((c, bus) => bus.Host("{{host}}")); });""";
        var sender = new SmallSystem()
            .Program(
                "Desk",
                Bus("rabbit"),
                """app.MapPost("/", (IPublishEndpoint bus) => bus.Publish(new Paid()));""",
                "record Paid;",
                "MassTransit.RabbitMQ@8.2.0"
            )
            .Imports("Desk", "MassTransit")
            .Deploy("desk", 1);
        var consumer = new SmallSystem()
            .Program(
                "Mail",
                Bus(broker, "x.AddConsumer<Mailer>();"),
                "",
                $$"""record {{taken}}; class Mailer : IConsumer<{{taken}}> { public Task Consume(ConsumeContext<{{taken}}> c) => Task.CompletedTask; }""",
                "MassTransit.RabbitMQ@8.2.0"
            )
            .Imports("Mail", "MassTransit")
            .Deploy("mail", 2);
        using var company = new Company()
            .With("desk", sender)
            .With("mail", consumer)
            .With("bus", One("rabbit", image: "rabbitmq:4").Deploy("hare", 1, image: "rabbitmq:4"));

        Assert.Contains(
            $"mail: bus/{broker}{(needsSender ? ", desk" : "")}\n",
            Company.Stops(await company.MergeAsync()) + "\n",
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("consumesApis: [cash]", "desk: pay/till?")]
    [InlineData("dependsOn: ['component:default/till']", "desk: pay/till?")]
    [InlineData("consumesApis: [other/cash]", "desk:\npay/till: pay/till")]
    public async Task What_a_catalog_says_that_one_uses_it_perhaps_needs(string uses, string stops)
    {
        static string Entity(string name, string spec) =>
            $"apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata: {{ name: {name} }}\nspec: {{ {spec} }}";
        using var company = new Company()
            .With("desk", new SmallSystem().Deploy("desk", 2).File("catalog-info.yaml", Entity("desk", uses)))
            .With("pay", One("till").File("catalog-info.yaml", Entity("till", "providesApis: [cash]")));

        Assert.Equal(stops, Company.Stops(await company.MergeAsync()));
    }

    [Theory]
    [InlineData("http://till", false)]
    [InlineData("http://other", true)]
    public async Task What_the_owners_of_a_repository_have_accepted_holds_only_while_it_stops_nothing_of_others(
        string address,
        bool isAccepted
    )
    {
        var pay = Ingress(One("till"), "till", "/")
            .File(
                ".spof/risks.yml",
                "- { rule: SPOF7001, node: 'k8s:default/Deployment/till', owner: ann, reason: moves soon, until: 2027-03-01 }"
            );
        using var company = new Company().With("desk", BareDesk(address)).With("pay", pay);

        var merged = await company.MergeAsync();

        Assert.Equal(isAccepted, merged.Findings.Single(f => f is { RuleId: "SPOF7001", NodeName: "pay/till" }).IsAccepted);
        Assert.Equal(
            !isAccepted,
            merged.System.Remarks.Any(r => r.Text.Contains("does not cover desk", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task What_stops_other_repositories_is_accepted_for_the_whole_system_and_is_not_stale_where_it_is_not_asked_about()
    {
        using var company = new Company()
            .With("desk", BareDesk("http://till"))
            .With("pay", One("till"))
            .With("mail", One("mail"));
        await company.MergeAsync();

        var (code, _, error) = await Shop.RunAsync(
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
            Company.Today
        );

        Assert.True(code == 0, error);
        Assert.Equal(["pay/till"], (await company.MergeAsync()).Findings.Where(f => f.IsAccepted).Select(f => f.NodeName));
        Assert.Empty(
            (await company.MergeAsync([.. await company.FragmentsAsync(), "--changed", company.FragmentOf("mail")]))
                .System.Remarks.Where(r => r.IsStale)
                .Select(r => r.Text)
        );
    }

    [Fact]
    public async Task A_broken_fragment_is_a_repository_that_was_not_read_and_weighs_as_much_as_another()
    {
        using var company = new Company()
            .With("desk", BareDesk("http://till"))
            .With("pay", One("till"))
            .With("mail", One("mail"));
        var all = await company.FragmentsAsync();
        Array.ForEach(all[1..], file => File.WriteAllBytes(file, File.ReadAllBytes(file)[..200]));

        var (code, text, _) = await Shop.RunAsync(["merge", .. all, "--org", company.Folder["org.yml"]]);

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
        using var company = new Company()
            .With("desk", new SmallSystem().Deploy("desk", 2, Calls).Deploy("books", 2))
            .With("pay", new SmallSystem().Deploy("till", 2))
            .With("mail", new SmallSystem().Deploy("mail", 2));
        var all = await company.FragmentsAsync();
        File.WriteAllBytes(company.FragmentOf(broken), File.ReadAllBytes(company.FragmentOf(broken))[..200]);

        var (code, text, error) = await Shop.RunAsync([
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
        using var folder = new TemporaryFolder().With("databases.spof.gz", "cut off");
        var sample = Repository.Sample("Company");
        foreach (var name in File.ReadAllLines(Path.Join(sample, "repos.txt")).Where(name => name != "databases"))
        {
            await Shop.RunAsync(
                "fragment",
                Path.Join(sample, name),
                "--root",
                Path.Join(sample, name),
                "-o",
                folder[name + ".spof.gz"]
            );
        }

        var (code, text, error) = await Shop.RunAsync("merge", folder.Root, "--org", Path.Join(sample, "org.yml"));

        Assert.Equal(4, code);
        Assert.Contains("may provide 'ledger", error, StringComparison.Ordinal);
        Assert.DoesNotContain("no single point of failure", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Two_different_fragments_of_one_name_are_refused()
    {
        using var company = new Company().With("pay", One("till")).With("other", One("audit"));
        await Shop.RunAsync("fragment", company.Folder["repos/other"], "--name", "pay", "-o", company.FragmentOf("other"));

        var (code, _, error) = await Shop.RunAsync(["merge", .. await company.FragmentsAsync()]);

        Assert.Equal(2, code);
        Assert.Contains("Two different fragments are named 'pay'", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_fragment_holds_no_secret_and_the_same_files_elsewhere_give_the_same_bytes()
    {
        static SmallSystem Secretive() =>
            Desk("https://ann:hunter2secret@till.acme.com/pay?key=hunter2secret")
                .File("Desk/appsettings.json", """{ "Mail": { "Password": "hunter2secret", "Note": "hunter2secret" } }""");
        using Company one = new Company().With("desk", Secretive()),
            other = new Company().With("desk", Secretive());

        var bytes = await File.ReadAllBytesAsync((await one.FragmentsAsync())[0], TestContext.Current.CancellationToken);

        using var text = new StreamReader(new GZipStream(new MemoryStream(bytes), CompressionMode.Decompress));
        var content = await text.ReadToEndAsync(TestContext.Current.CancellationToken);
        Assert.Contains("till.acme.com", content, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", content, StringComparison.Ordinal);
        Assert.Equal(
            bytes,
            await File.ReadAllBytesAsync((await other.FragmentsAsync())[0], TestContext.Current.CancellationToken)
        );
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Any_order_and_any_grouping_gives_the_same_bytes(int seed)
    {
        var random = new Random(seed);
        using var company = Tangle(random, out _, withNamesakes: true);
        var expected = await company.ResultAsync();
        for (var round = 0; round < 4; round++)
        {
            // Groups of groups, and one fragment twice.
            List<string> parts = [.. await company.FragmentsAsync()];
            parts.Add(parts[random.Next(parts.Count)]);
            while (parts.Count > round + 1)
            {
                random.Shuffle(System.Runtime.InteropServices.CollectionsMarshal.AsSpan(parts));
                var (taken, bundle) = (
                    Math.Min(parts.Count, random.Next(2, 5)),
                    company.Folder[$"{round}-{parts.Count}.spof.gz"]
                );
                Assert.Equal(0, (await Shop.RunAsync(["merge", .. parts[..taken], "--bundle", bundle])).Code);
                parts = [.. parts[taken..], bundle];
            }

            Assert.Equal(expected, await company.ResultAsync([.. parts]));
        }
    }

    /// <summary>The scan of all files as one repository is the judge.</summary>
    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    [InlineData(7)]
    public async Task A_system_in_many_repositories_stops_as_it_does_in_one(int seed)
    {
        using var company = Tangle(new Random(seed), out var whole, withNamesakes: false);

        var merged = System.Text.RegularExpressions.Regex.Replace(Company.Stops(await company.MergeAsync()), @"r\d+/", "");

        var expected = Company
            .Stops(await whole.ScanAsync())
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
    public async Task A_changed_fragment_gets_the_answers_of_a_whole_merge_for_every_entry_point_that_it_changes(int seed)
    {
        using var company = Tangle(new Random(seed), out _, withNamesakes: false).With("apart", One("apart"));
        var before = Company.Stops(await company.MergeAsync()).Split('\n');
        foreach (var name in new[] { "r1", "r3", "r5" })
        {
            // It no longer provides what it did.
            One("new" + name).WriteTo(company.Folder, "new/" + name);
            var file = company.Folder[$"new/{name}.spof.gz"];
            await Shop.RunAsync("fragment", company.Folder["new/" + name], "-o", file);
            var all = await company.FragmentsAsync();

            var around = Company.Stops(await company.MergeAsync([.. all, "--changed", file])).Split('\n').ToHashSet();

            var after = Company
                .Stops(await company.MergeAsync([.. all.Except([company.FragmentOf(name)]), file]))
                .Split('\n')
                .ToHashSet();
            Assert.Subset(after, around);
            Assert.Superset(after.Except(before).ToHashSet(), around);
            Assert.DoesNotContain(around, line => line.StartsWith("apart", StringComparison.Ordinal));
        }
    }

    /// <summary>Services that each call a service and a database further down, spread over six repositories.</summary>
    private static Company Tangle(Random random, out SmallSystem whole, bool withNamesakes)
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

        return repositories.Index().Aggregate(new Company(), (company, r) => company.With($"r{r.Index}", r.Item));
    }
}
