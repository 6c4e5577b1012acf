using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Commands;

public sealed class FailTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private Task<(int Code, string Out, string Error)> RunFailAsync(params string[] args) =>
        ShopFixture.RunAsync(["fail", .. args, "--path", _shop.Folder]);

    [Fact]
    public async Task A_service_that_requires_the_failed_component_is_down()
    {
        var (code, text, _) = await RunFailAsync("orders-db");
        Assert.Equal(0, code);
        Assert.Equal(
            """
            Without orders-db, 1 of 1 service is affected.

              down  web

            This assumes that 'web' requires 'orders-db'.

            """,
            text
        );
    }

    [Fact]
    public async Task Routes_are_named_only_if_a_part_of_the_service_is_down()
    {
        var (_, text, _) = await ShopFixture.RunAsync(
            "fail",
            "inventory",
            "catalogue-db",
            "--path",
            Checkout.GetSamplePath("FragileShop")
        );
        Assert.Matches(@"\n  down +orders +GET /orders/\{id:guid}, POST /orders\n", text);
        Assert.Matches(@"\n  up +orders +GET /orders\n", text);
        Assert.Matches(@"\n  down +inventory +all 3 routes\n", text);
        Assert.Matches(@"\n  down +catalogue +both routes\n", text);
    }

    [Fact]
    public async Task A_service_survives_the_failure_of_one_of_several_instances()
    {
        _shop.Write(
            "spof.yml",
            """nodes: [{ match: "k8s:shop/Deployment/web", replicas: 3, capacity: { max: 100, load: 150 } }]"""
        );
        var (_, text, _) = await RunFailAsync("web=1");
        Assert.Equal(
            """
            Without 1 of 3 instances of web, no service is affected.

              up    web

            Remaining instances
              web: 2 instances at 75% load


            """,
            text
        );
    }

    [Fact]
    public async Task A_service_with_an_unresolved_address_is_unknown_and_not_up()
    {
        _shop.Write(
            "deploy/help.yaml",
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: help, namespace: shop }
            spec:
              selector: { matchLabels: { app: help } }
              template:
                metadata: { labels: { app: help } }
                spec: { containers: [{ name: help, image: "acme/help:1", env: [{ name: DESK_URL, value: "http://desk" }] }] }
            ---
            apiVersion: v1
            kind: Service
            metadata: { name: help, namespace: shop }
            spec: { type: LoadBalancer, selector: { app: help }, ports: [{ port: 80 }] }
            """
        );
        Assert.Equal(
            """
            Without orders-db, 1 of 2 services is affected, and 1 more may be.

              down     web
              unknown  help  desk is unresolved

            Unresolved addresses that may lead to it
              desk in help: no component of this target has this host name (deploy/help.yaml:8)

            This assumes that 'web' requires 'orders-db'.

            """,
            (await RunFailAsync("orders-db")).Out
        );

        _shop.Write("spof.yml", """links: [{ from: help, to: "host:desk.acme.io", strength: hard }]""");
        Assert.Contains("  up    help\n", (await RunFailAsync("orders-db")).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_service_with_a_possible_startup_dependency_may_not_restart()
    {
        using var shop = new ShopFixture();
        File.Delete(shop.GetPath("deploy/app.yaml"));
        shop.Write(
            "compose.yaml",
            """
            name: dev
            services:
              web: { image: "acme/web:1", ports: ["80:80"], depends_on: [cache] }
              cache: { image: "redis:7" }
            """
        );
        Assert.Equal(
            """
            Without cache, 1 of 1 service may be affected.

              may not restart  web  if web requires cache


            """,
            (await ShopFixture.RunAsync("fail", "cache", "--path", shop.Folder)).Out
        );
    }

    [Theory]
    [InlineData("webb=1", "No component is named 'webb'; did you mean 'k8s:shop/Deployment/web'?")]
    [InlineData("webb=x", "No component is named 'webb'; did you mean 'k8s:shop/Deployment/web'?")]
    [InlineData("web=0", "'web' has 1 instance. Write web=1.\n")]
    [InlineData("domain:zone/eu-west-1a=1", "'domain:zone/eu-west-1a' is a failure domain and can only fail as a whole")]
    public async Task The_instance_option_requires_a_whole_number_and_a_component(string lost, string message)
    {
        _shop.Write(
            "deploy/app.yaml",
            ShopFixture.Manifest.Replace(
                "containers: [{",
                "nodeSelector: { topology.kubernetes.io/zone: eu-west-1a }, containers: [{",
                StringComparison.Ordinal
            )
        );
        var (code, _, error) = await RunFailAsync(lost);
        Assert.Equal(2, code);
        Assert.Contains(message, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("web=5")]
    [InlineData("web=4")]
    [InlineData("web=0")]
    [InlineData("web=-1")]
    [InlineData("web=x")]
    [InlineData("web=")]
    [InlineData("web=99999999999")]
    public async Task An_instance_count_out_of_range_shows_the_valid_range(string lost)
    {
        _shop.Write("spof.yml", """nodes: [{ match: "k8s:shop/Deployment/web", replicas: 3 }]""");
        Assert.Equal((2, "", "spof: 'web' has 3 instances. Write web=1 to web=3.\n"), await RunFailAsync(lost));
    }

    [Fact]
    public async Task An_autoscaled_component_uses_its_minimum_instance_count()
    {
        _shop.Write(
            "deploy/scale.yaml",
            """
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: { name: web, namespace: shop }
            spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, minReplicas: 2, maxReplicas: 10 }
            """
        );
        Assert.Equal(
            "spof: 'web' has 2 to 10 instances, of which 2 always run. Write web=1 to web=2.\n",
            (await RunFailAsync("web=5")).Error
        );
        Assert.Equal(0, (await RunFailAsync("web=2")).Code);
    }

    [Fact]
    public async Task A_third_party_fails_as_a_whole()
    {
        _shop.Write(
            "deploy/app.yaml",
            ShopFixture.Manifest.Replace("postgres://orders-db/orders", "https://api.stripe.com/v1", StringComparison.Ordinal)
        );
        Assert.Equal(
            "spof: 'api.stripe.com' can only fail as a whole. Write api.stripe.com.\n",
            (await RunFailAsync("api.stripe.com=1")).Error
        );
        Assert.Equal(0, (await RunFailAsync("api.stripe.com")).Code);
    }

    [Fact]
    public async Task Failing_all_instances_by_count_fails_the_whole_component()
    {
        _shop.Write("spof.yml", """nodes: [{ match: "k8s:shop/Deployment/web", replicas: 3 }]""");
        Assert.Equal(await RunFailAsync("web"), await RunFailAsync("web=3"));
    }

    [Fact]
    public async Task Instances_that_a_change_adds_can_also_fail()
    {
        Assert.Equal(2, (await RunFailAsync("web=2")).Code);
        Assert.Contains(
            "  down  web\n",
            (await RunFailAsync("web=2", "--with-fix", "replica:web")).Out,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "'web' has 2 instances. Write web=1 to web=2",
            (await RunFailAsync("web=3", "--with-fix", "replica:web")).Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_target_with_too_few_instances_does_not_block_the_result_for_another_target()
    {
        _shop.Write("spof.yml", """nodes: [{ match: "k8s:shop/Deployment/web", replicas: 3 }]""");
        _shop.Write("compose.yaml", "name: dev\nservices: { web: { image: \"acme/web:1\", ports: [\"80:80\"] } }");
        var (code, text, error) = await RunFailAsync("web=2");
        Assert.Equal((0, "spof: Skipped compose:dev: 'web' has 1 instance. Write web=1.\n"), (code, error));
        Assert.Contains("Without 2 of 3 instances of web", text, StringComparison.Ordinal);
        Assert.DoesNotContain("compose:dev", text, StringComparison.Ordinal);

        _shop.Write("spof.yml", """nodes: [{ match: "compose:dev/web", replicas: 3 }]""");
        Assert.Equal((2, "", "spof: 'web' has 1 instance. Write web=1.\n"), await RunFailAsync("web=2", "--expect", "survive"));
    }

    [Theory]
    [InlineData("survive", 1)]
    [InlineData(null, 0)]
    public async Task A_down_entry_point_exits_with_1_only_if_it_is_expected_to_survive(string? expect, int expected) =>
        Assert.Equal(expected, (await RunFailAsync(expect is null ? ["orders-db"] : ["orders-db", "--expect", expect])).Code);

    [Theory]
    [InlineData("ordes-db", "No component is named 'ordes-db'; did you mean 'k8s:shop/StatefulSet/orders-db'?")]
    [InlineData("eu-west-1", "No component is named 'eu-west-1'; did you mean 'domain:zone/eu-west-1a'?")]
    public async Task A_misspelled_component_or_domain_name_gets_a_suggestion(string name, string message)
    {
        _shop.Write(
            "deploy/app.yaml",
            ShopFixture.Manifest.Replace(
                "containers: [{",
                "nodeSelector: { topology.kubernetes.io/zone: eu-west-1a }, containers: [{",
                StringComparison.Ordinal
            )
        );
        var (code, text, error) = await RunFailAsync(name);
        Assert.Equal((2, ""), (code, text));
        Assert.Contains(message, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Suggestions_for_several_names_are_combined_into_one_question()
    {
        var (_, _, error) = await RunFailAsync("ordes-db", "webb");
        Assert.Equal(
            "spof: No component is named 'ordes-db', 'webb'; did you mean 'k8s:shop/StatefulSet/orders-db', and 'k8s:shop/Deployment/web'?\n",
            error
        );
    }

    [Fact]
    public async Task Only_the_unknown_one_of_several_names_is_reported_as_unknown()
    {
        var (_, _, error) = await RunFailAsync("orders-db", "payments");
        Assert.Equal("spof: No component is named 'payments'.\n", error);
    }

    [Fact]
    public async Task Names_from_two_targets_cannot_fail_together()
    {
        _shop.Write("compose.yaml", "name: dev\nservices: { cache: { image: \"redis:7\" } }");
        var (code, _, error) = await RunFailAsync("orders-db", "cache");
        Assert.Equal((2, "spof: No single target contains all of 'orders-db', 'cache'.\n"), (code, error));
    }

    [Fact]
    public async Task A_saved_result_gives_the_same_output_as_a_new_scan_and_other_files_are_rejected()
    {
        await _shop.ScanInFullAsync("-o", _shop.GetPath("spof.json"));
        var result = await ShopFixture.RunAsync("fail", "orders-db", "--from", _shop.GetPath("spof.json"));
        Assert.Equal((await RunFailAsync("orders-db")).Out, result.Out);

        _shop.Write("other.json", "[]");
        var (code, _, error) = await ShopFixture.RunAsync("fail", "orders-db", "--from", _shop.GetPath("other.json"));
        Assert.Equal(2, code);
        Assert.Contains("is not a result of 'spof scan'", error, StringComparison.Ordinal);
    }

    /// <summary>Two web instances run in two zones. Either one alone would be at 120% load.</summary>
    [Fact]
    public async Task An_overloaded_component_also_fails_but_survives_at_a_lower_load()
    {
        _shop.Write(
            "deploy/app.yaml",
            ShopFixture.Manifest.Replace(
                "replicas: 1\n  selector: { matchLabels: { app: web }",
                "replicas: 2\n  selector: { matchLabels: { app: web }",
                StringComparison.Ordinal
            )
        );
        _shop.Write(
            "spof.yml",
            """
            nodes:
              - { match: "k8s:shop/Deployment/web", domains: { zone: [a, b] }, capacity: { max: 100, load: 120 } }
              - { match: "k8s:shop/StatefulSet/orders-db", domains: { zone: [b] } }
            """
        );

        var (_, full, _) = await RunFailAsync("domain:zone/a");
        Assert.Contains("Overloaded, in this order\n  web: 120% on 1 instance\n", full, StringComparison.Ordinal);
        Assert.Contains("  down  web\n", full, StringComparison.Ordinal);

        var (_, less, _) = await RunFailAsync("domain:zone/a", "--load", "0.8");
        Assert.Contains("no service is affected", less, StringComparison.Ordinal);
        Assert.DoesNotContain("Overloaded", less, StringComparison.Ordinal);

        Assert.Equal(2, (await RunFailAsync("domain:zone/a", "--load", "80%")).Code);
    }

    [Theory]
    [InlineData(5, 0)]
    [InlineData(90, 1)]
    public async Task A_route_with_a_fallback_survives_a_silent_server_only_with_a_short_timeout(int seconds, int exitCode)
    {
        const string Client = """
            class Rates(HttpClient http)
            {
                public async Task<string> GetAsync()
                {
                    try { return await http.GetStringAsync("http://rates"); }
                    catch (Exception) { return "1"; }
                }
            }
            """;
        new SmallSystem()
            .AddProgram(
                "desk",
                $"builder.Services.AddHttpClient<Rates>(http => http.Timeout = TimeSpan.FromSeconds({seconds}));",
                """app.MapGet("/", (Rates rates) => rates.GetAsync());""",
                Client
            )
            .Deploy("desk", 2)
            .Deploy("rates", 1)
            .WriteTo(_shop.Write);
        File.Delete(_shop.GetPath("deploy/app.yaml"));

        Assert.Equal(exitCode, (await RunFailAsync("rates", "--silent", "--expect", "survive")).Code);
    }

    [Fact]
    public async Task A_scan_shows_the_utilization_of_the_remaining_instances_after_a_failure()
    {
        _shop.Write(
            "deploy/app.yaml",
            ShopFixture.Manifest.Replace(
                "replicas: 1\n  selector: { matchLabels: { app: web }",
                "replicas: 2\n  selector: { matchLabels: { app: web }",
                StringComparison.Ordinal
            )
        );
        _shop.Write(
            "spof.yml",
            """nodes: [{ match: "k8s:shop/Deployment/web", domains: { zone: [a, b] }, capacity: { max: 100, load: 120 } }]"""
        );

        var (_, text, _) = await _shop.ScanInFullAsync();
        Assert.Contains("SPOF7010", text, StringComparison.Ordinal);
        Assert.Contains(
            """
            Load on the remaining instances after one failure
                                       n  before  instance   host   zone   spare
              web                      2     60%      120%   120%   120%    -17%  overloaded

            """.ReplaceLineEndings("\n"),
            text,
            StringComparison.Ordinal
        );

        var (_, less, _) = await _shop.ScanInFullAsync("--load", "0.8");
        Assert.DoesNotContain("SPOF7010", less, StringComparison.Ordinal);
        Assert.Contains("Load on the remaining instances after one failure, at 80% of the load", less, StringComparison.Ordinal);
    }
}
