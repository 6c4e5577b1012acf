using System.Text.Json;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Changes;

/// <summary>
/// The gate fails for a change that breaks the system, makes it unknown or removes redundancy, and passes harmless ones.
/// </summary>
[EndToEnd]
public sealed class ChangeGateTests : IDisposable
{
    private const string AntiAffinity = """
        affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }] } }
        """;

    private const string Ingress = """
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: { name: shop }
        spec:
          rules:
            - http:
                paths:
                  - { path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }
                  - { path: /blog, pathType: Prefix, backend: { service: { name: blog, port: { number: 80 } } } }
        """;

    private const string BlogRoute =
        "- { path: /blog, pathType: Prefix, backend: { service: { name: blog, port: { number: 80 } } } }";

    private const string Database = """
        apiVersion: postgresql.cnpg.io/v1
        kind: Cluster
        metadata: { name: orders-db }
        spec: { instances: 3 }
        """;

    private const string Secrets = """
        apiVersion: v1
        kind: Secret
        metadata: { name: keys }
        stringData: { signing: not-a-real-key }
        """;

    private const string Variables = """
        { name: DB, value: "postgres://orders-db-rw/orders" }, { name: KEY, valueFrom: { secretKeyRef: { name: keys, key: signing } } }
        """;

    private readonly ShopFixture _shop = new();

    public ChangeGateTests()
    {
        File.Delete(_shop.GetPath("deploy/app.yaml"));
        _shop.Write("deploy/web.yaml", CreateDeployment("web", Variables, AntiAffinity));
        _shop.Write("deploy/web-service.yaml", CreateService("web"));
        _shop.Write("deploy/blog.yaml", CreateDeployment("blog"));
        _shop.Write("deploy/blog-service.yaml", CreateService("blog"));
        _shop.Write("deploy/ingress.yaml", Ingress);
        _shop.Write("deploy/database.yaml", Database);
        _shop.Write("deploy/secrets.yaml", Secrets);
    }

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task Stopping_the_only_workload_fails()
    {
        Directory.Delete(_shop.GetPath("deploy"), recursive: true);
        _shop.Write("deploy/web.yaml", CreateDeployment("web"));
        _shop.Write("deploy/web-service.yaml", CreateService("web"));
        await ExternalPrograms.CommitAsync(_shop.Folder);
        Replace("web.yaml", "replicas: 2", "replicas: 0");

        Assert.Equal(1, (await _shop.ScanAsync("--since", "HEAD")).Code);
    }

    [Theory]
    [InlineData(false, 4)]
    [InlineData(true, 0)]
    public async Task An_invalid_manifest_can_be_repaired_but_its_deletion_is_inconclusive(bool isRepaired, int exitCode)
    {
        _shop.Write("deploy/shop.yaml", CreateDeployment("shop").Replace("replicas: 2", "replicas: [2"));
        await ExternalPrograms.CommitAsync(_shop.Folder);
        File.Delete(_shop.GetPath("deploy/shop.yaml"));
        if (isRepaired)
        {
            _shop.Write("deploy/shop.yaml", CreateDeployment("shop"));
        }

        Assert.Equal(exitCode, (await _shop.ScanAsync("--since", "HEAD")).Code);
    }

    [Theory]
    [InlineData("web.yaml", "replicas: 2", "replicas: 0", "'web' has 0 replicas")]
    [InlineData(
        "database.yaml",
        "orders-db }",
        "orders-db, annotations: { cnpg.io/hibernation: 'on' } }",
        "'orders-db' is stopped by"
    )]
    [InlineData("database.yaml", Database, "", "'orders-db' was removed, but 'web' still depends on it")]
    [InlineData("web-service.yaml", "app: web", "app: wbe", "Requests no longer reach 'web': no workload")]
    [InlineData("web-service.yaml", "port: 80", "port: 81", "Requests no longer reach 'web': the Service 'web' has no port 80")]
    [InlineData(
        "web-service.yaml",
        "port: 80",
        "port: 80, targetPort: http",
        "Requests no longer reach 'web': its pods have no port named 'http'"
    )]
    [InlineData(
        "database.yaml",
        "orders-db }",
        "orders-db, annotations: { cnpg.io/fencedInstances: '[\"*\"]' } }",
        "'orders-db' is stopped by"
    )]
    [InlineData("web.yaml", "orders-db-rw", "order-db-rw", "'web' calls 'order-db-rw', which does not exist")]
    [InlineData("ingress.yaml", BlogRoute, "", "'blog' was public, and no route leads to it now")]
    [InlineData("secrets.yaml", "signing:", "token:", "'web' cannot start: Secret keys has no key 'signing'")]
    public async Task An_outage_is_an_error_and_resolves_nothing(string file, string before, string after, string message)
    {
        var findings = await ChangeAsync(1, () => Replace(file, before, after));

        // A wrong port is also reported for each caller.
        var outage = Assert.Single(findings, finding => !finding.StartsWith("new warning SPOF7017", StringComparison.Ordinal));
        Assert.StartsWith($"new error SPOF7070 {message}", outage, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("web.yaml", "replicas: 2", "replicas: ${COUNT}", "The replica count of 'web' is unknown")]
    [InlineData("web.yaml", "orders-db-rw", "10.1.2.3", "The replica count of '10.1.2.3' is unknown")]
    [InlineData("web.yaml", "orders-db-rw", "elsewhere", "'web' may require 'elsewhere'")]
    [InlineData("secrets.yaml", Secrets, "", "'web' cannot start without Secret keys")]
    [InlineData("web.yaml", "postgres://orders-db-rw/orders", "", "'orders-db' was required, and now no caller is found")]
    [InlineData("database.yaml", "postgresql.cnpg.io/v1", "databases.example.com/v1", "The state of 'orders-db' is now unknown")]
    public async Task A_fact_that_becomes_unknown_is_inconclusive(string file, string before, string after, string message)
    {
        var findings = await ChangeAsync(4, () => Replace(file, before, after));

        Assert.StartsWith($"new warning SPOF7071 {message}", Assert.Single(findings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("web.yaml", AntiAffinity, "nodeName: worker-1", "'web' now depends on a single host")]
    [InlineData("web.yaml", AntiAffinity, "", "'web' is no longer guaranteed to survive the failure of a host")]
    [InlineData("web.yaml", "podAntiAffinity", "podAffinity", "'web' now depends on a single host")]
    [InlineData("blog.yaml", "containers:", "nodeName: worker-1\n      containers:", "'blog' now depends on a single host")]
    [InlineData("database.yaml", "instances: 3", "instances: 1", "'orders-db' no longer survives the failure of an instance")]
    public async Task Lost_redundancy_fails_the_default_gate(string file, string before, string after, string message)
    {
        var findings = await ChangeAsync(1, () => Replace(file, before, after));

        Assert.StartsWith($"new error SPOF7072 {message}", findings[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("database.yaml", "instances: 3", "instances: 2")]
    [InlineData("web.yaml", "replicas: 2", "replicas: 4")]
    [InlineData("secrets.yaml", "v1\nkind: Secret", "external-secrets.io/v1\nkind: ExternalSecret")]
    [InlineData("database.yaml", "orders-db }", "orders-db, annotations: { cnpg.io/fencedInstances: '[\"orders-db-2\"]' } }")]
    [InlineData("web.yaml", "Deployment\nmetadata: { name: web }", "StatefulSet\nmetadata: { name: storefront }")]
    [InlineData("blog.yaml", "env: []", "env: [{ name: FEED_URL, valueFrom: { secretKeyRef: { name: from-vault, key: url } } }]")]
    [InlineData(
        "blog.yaml",
        "env: []",
        "env: [{ name: KEY, valueFrom: { secretKeyRef: { name: keys, key: other, optional: true } } }]"
    )]
    [InlineData("database.yaml", "orders-db }", "orders-db, annotations: { cnpg.io/hibernation: 'off' } }")]
    public async Task A_harmless_change_passes(string file, string before, string after) =>
        Assert.Empty(await ChangeAsync(0, () => Replace(file, before, after)));

    [Fact]
    public async Task A_service_that_is_removed_with_its_route_passes()
    {
        var findings = await ChangeAsync(0, () =>
        {
            Delete("blog.yaml", "blog-service.yaml");
            Replace("ingress.yaml", BlogRoute, "");
        });

        Assert.Empty(findings);
    }

    [Fact]
    public async Task An_unresolved_address_that_is_only_renamed_passes()
    {
        Replace(
            "ingress.yaml",
            BlogRoute,
            BlogRoute + "\n          " + BlogRoute.Replace("blog", "wiki", StringComparison.Ordinal)
        );

        Assert.Empty(await ChangeAsync(0, () => Replace("ingress.yaml", "name: wiki", "name: knowledge")));
    }

    [Theory]
    [InlineData("search.eu.prod.svc.cluster.local", 4)]
    [InlineData("index.eu.prod.svc.cluster.local", 0)]
    public async Task Removing_a_name_that_an_unresolved_address_may_mean_is_inconclusive(string host, int exitCode)
    {
        _shop.Write("deploy/search.yaml", CreateDeployment("search"));
        _shop.Write("deploy/search-service.yaml", CreateService("search"));
        Replace("blog.yaml", "env: []", $"env: [{{ name: SEARCH_URL, value: 'http://{host}' }}]");

        var findings = await ChangeAsync(exitCode, () => Delete("search-service.yaml"));

        Assert.Equal(
            exitCode == 4,
            findings.Any(f => f.Contains("no longer has the host name 'search'", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("{ name: DB_URL, valueFrom: { secretKeyRef: { name: from-vault, key: url } } }", 4)]
    [InlineData("", 0)]
    public async Task Removing_a_store_without_known_callers_passes_only_if_all_addresses_are_resolved(
        string variable,
        int exitCode
    )
    {
        _shop.Write("deploy/archive.yaml", Database.Replace("orders-db", "archive", StringComparison.Ordinal));
        Replace("blog.yaml", "env: []", $"env: [{variable}]");

        await ChangeAsync(exitCode, () => Delete("archive.yaml"));
    }

    [Fact]
    public async Task A_second_definition_does_not_hide_zero_replicas()
    {
        var findings = await ChangeAsync(4, () =>
        {
            _shop.Write("deploy/blog-copy.yaml", CreateDeployment("blog"));
            Replace("blog.yaml", "replicas: 2", "replicas: 0");
        });

        Assert.StartsWith(
            "new warning SPOF7071 It is unknown whether 'blog' runs",
            Assert.Single(findings),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(2, 0)]
    public async Task A_paused_autoscaler_keeps_its_replica_count(int replicas, int exitCode)
    {
        var scaler = $$"""
            apiVersion: keda.sh/v1alpha1
            kind: ScaledObject
            metadata: { name: blog, annotations: { autoscaling.keda.sh/paused-replicas: '{{replicas}}' } }
            spec: { scaleTargetRef: { name: blog }, minReplicaCount: 2 }
            """;

        await ChangeAsync(exitCode, () => _shop.Write("deploy/scaler.yaml", scaler));
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(1, 1)]
    public async Task A_renamed_store_is_compared_with_its_predecessor(int instances, int exitCode) =>
        await ChangeAsync(exitCode, () =>
        {
            Replace("web.yaml", "orders-db", "main");
            Replace("database.yaml", "orders-db", "main");
            Replace("database.yaml", "instances: 3", $"instances: {instances}");
        });

    [Fact]
    public async Task Declaring_a_replica_count_that_became_unknown_passes()
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        Replace("web.yaml", "replicas: 2", "replicas: ${COUNT}");
        _shop.Write("spof.yml", "nodes: [{ match: web, replicas: 2 }]");

        Assert.Equal(0, (await _shop.ScanAsync("--since", "HEAD")).Code);
    }

    [Fact]
    public async Task A_canary_behind_the_same_service_passes()
    {
        var canary = CreateDeployment("blog")
            .Replace("metadata: { name: blog }", "metadata: { name: canary }", StringComparison.Ordinal);

        Assert.Empty(
            await ChangeAsync(0, () =>
                _shop.Write("deploy/canary.yaml", canary.Replace("replicas: 2", "replicas: 1", StringComparison.Ordinal))
            )
        );
    }

    [Fact]
    public async Task Removing_the_route_of_a_named_entry_point_is_an_outage()
    {
        _shop.Write("spof.yml", "entryPoints: [{ name: news, match: { node: 'k8s:default/Ingress/shop', path: /news } }]");
        var route = BlogRoute.Replace("/blog", "/news", StringComparison.Ordinal);
        Replace("ingress.yaml", BlogRoute, $"{BlogRoute}\n          {route}");

        var findings = await ChangeAsync(1, () => Replace("ingress.yaml", route, ""));

        Assert.StartsWith(
            "new error SPOF7070 The entry point 'news' no longer exists",
            Assert.Single(findings),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Removing_the_last_service_is_an_outage()
    {
        var findings = await ChangeAsync(1, () =>
            Delete("web.yaml", "web-service.yaml", "blog.yaml", "blog-service.yaml", "ingress.yaml")
        );

        Assert.Contains(findings, f => f.Contains("'web' was removed, and no other service is left", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_service_that_was_already_down_is_not_a_new_outage()
    {
        Directory.Delete(_shop.GetPath("deploy"), recursive: true);
        _shop.Write(
            "compose.yaml",
            """
            services:
              web: { image: shop/web, ports: ['80'], depends_on: [mail], environment: { MAIL_URL: 'http://mail' } }
              mail: { image: shop/mail, deploy: { replicas: 0 } }
            """
        );

        Assert.Empty(await ChangeAsync(0, () => _shop.Write("notes.txt", "unrelated")));
    }

    [Fact]
    public async Task A_module_that_is_no_longer_referenced_is_not_deployed()
    {
        const string Module = """
            param name string
            resource db 'Microsoft.DBforPostgreSQL/flexibleServers@2024-08-01' = { name: name, location: 'westeurope' }
            """;
        _shop.Write("azure/modules/db/main.bicep", Module);
        _shop.Write("azure/shared/main.bicep", Module.Replace("name string", "name string = 'shared'", StringComparison.Ordinal));

        var (_, json, _) = await _shop.ScanAsync("--format", "json");

        var gaps = JsonElement.Parse(json).GetProperty("gaps").EnumerateArray();
        var unused = gaps.Where(g =>
            g.GetProperty("reason").GetString()!.Contains("no template references it", StringComparison.Ordinal)
        );
        Assert.Equal("azure/modules/db/main.bicep", Assert.Single(unused).GetProperty("at").GetProperty("path").GetString());
    }

    [Fact]
    public async Task An_edit_of_a_deployment_file_that_is_not_read_is_in_the_comment()
    {
        const string Functions =
            "service: reports\nprovider: { name: azure }\nfunctions: { export: { handler: Reports::Export, timeout: 10 } }\n";
        _shop.Write("serverless.yml", Functions);
        await ExternalPrograms.CommitAsync(_shop.Folder);
        Assert.Equal("", (await _shop.ScanAsync("--since", "HEAD", "--format", "comment")).Out);
        _shop.Write("serverless.yml", Functions.Replace("10", "20", StringComparison.Ordinal));

        var (code, comment, _) = await _shop.ScanAsync("--since", "HEAD", "--format", "comment");

        Assert.Equal(4, code);
        Assert.Contains("edits a part of serverless.yml that is not read", comment, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Deleting_the_production_manifests_fails_even_if_another_deployment_remains()
    {
        _shop.Write("compose.yaml", "services: { web: { image: shop/web, ports: ['80'], deploy: { replicas: 2 } } }");

        var findings = await ChangeAsync(1, () => Directory.Delete(_shop.GetPath("deploy"), recursive: true));

        Assert.StartsWith("new error SPOF7070 The deployment 'k8s' was removed", findings[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_second_replica_of_a_stock_database_is_an_error_and_not_a_fix()
    {
        _shop.Write("deploy/database.yaml", CreateDeployment("orders-db-rw") + "\n---\n" + CreateService("orders-db-rw"));
        Replace("database.yaml", "shop/orders-db-rw", "postgres:17");
        Replace("database.yaml", "replicas: 2", "replicas: 1");

        var findings = await ChangeAsync(1, () => Replace("database.yaml", "replicas: 1", "replicas: 2"));

        Assert.StartsWith(
            "new error SPOF7013 'orders-db-rw' runs 2 instances that do not replicate",
            Assert.Single(findings),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_single_pooler_in_front_of_a_replicated_database_is_a_single_point_of_failure()
    {
        var findings = await ChangeAsync(0, () =>
        {
            _shop.Write(
                "deploy/pooler.yaml",
                "{ apiVersion: postgresql.cnpg.io/v1, kind: Pooler, metadata: { name: pool }, spec: { cluster: { name: orders-db } } }"
            );
            Replace("web.yaml", "orders-db-rw", "pool");
        });

        Assert.Matches(
            "^new warning SPOF7001 'pool' runs 1 instance.* This assumes that 'web' requires 'pool'",
            Assert.Single(findings)
        );
        Assert.Matches(@"down\s+web", (await _shop.RunOnFolderAsync("fail", "orders-db")).Out);
    }

    [Fact]
    public async Task An_outage_is_certain_even_if_coverage_is_too_low()
    {
        _shop.Write("spof.yml", "gate: { coverage: 100 }");

        await ChangeAsync(1, () => Delete("database.yaml"));
    }

    [Fact]
    public async Task An_accepted_outage_passes_and_is_in_the_comment()
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        Replace("blog.yaml", "replicas: 2", "replicas: 0");
        var result = _shop.GetPath("spof.json");
        await _shop.ScanAsync("--since", "HEAD", "-o", result);

        var accepted = await _shop.RunOnFolderAsync(
            "risk",
            "accept",
            "blog",
            "--from",
            result,
            "--owner",
            "me",
            "--reason",
            "retired",
            "--until",
            "30d"
        );
        await _shop.RunOnFolderAsync("risk", "prune");
        var (code, comment, _) = await _shop.ScanAsync("--since", "HEAD", "--format", "comment");

        Assert.True(accepted.Code == 0, accepted.Error);
        Assert.Equal(0, code);
        Assert.Contains("| accepted error | **blog** |", comment, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("nodes: [{ match: blog, replicas: 2 }]", 0, "hides error SPOF7001")]
    [InlineData("rules: { 'SPOF7*': { level: none } }", 1, "SPOF7* is set to none")]
    [InlineData("gate: { failOn: none }", 1, "gate.failOn from error to none")]
    [InlineData("nodes: [{ match: blog, ignore: true }]", 1, "'blog' is ignored")]
    [InlineData("inputs: { manifests: { exclude: ['**/blog.yaml'] } }", 1, "is excluded")]
    [InlineData("targets: [none]", 1, "production is 'none'")]
    public async Task A_change_can_state_a_fact_but_not_relax_its_own_gate(string settings, int exitCode, string expected)
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        Replace("blog.yaml", "replicas: 2", "replicas: 1");
        _shop.Write("spof.yml", settings);

        var (code, comment, _) = await _shop.ScanAsync("--since", "HEAD", "--format", "comment", "--comment-when", "worse");

        Assert.Equal(exitCode, code);
        Assert.Contains(
            expected,
            System.Net.WebUtility.HtmlDecode(comment).Replace("\\", "", StringComparison.Ordinal),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_relaxed_gate_applies_once_the_base_has_it()
    {
        _shop.Write("spof.yml", "gate: { failOn: none }");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        Replace("blog.yaml", "replicas: 2", "replicas: 1");

        Assert.Equal(0, (await _shop.ScanAsync("--since", "HEAD")).Code);
    }

    [Fact]
    public async Task A_change_of_the_settings_that_hides_nothing_has_no_comment()
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write("spof.yml", "system: store\ngate: { failOn: warning }");

        var (code, comment, _) = await _shop.ScanAsync("--since", "HEAD", "--format", "comment");

        Assert.Equal((0, ""), (code, comment));
    }

    [Fact]
    public async Task The_annotation_is_on_the_changed_line_of_the_values_file()
    {
        Delete("blog.yaml");
        _shop.Write("deploy/chart/Chart.yaml", "{ apiVersion: v2, name: blog, version: 1.0.0 }");
        _shop.Write("deploy/chart/values.yaml", "title: Blog\nreplicas: 2\n");
        _shop.Write(
            "deploy/chart/templates/blog.yaml",
            CreateDeployment("blog").Replace("replicas: 2", "replicas: {{ .Values.replicas }}", StringComparison.Ordinal)
        );
        await ExternalPrograms.CommitAsync(_shop.Folder);
        Replace("chart/values.yaml", "replicas: 2", "replicas: 0");

        var (_, annotations, _) = await _shop.ScanAsync("--since", "HEAD", "--format", "github");

        Assert.StartsWith("::error file=deploy/chart/values.yaml,line=2,", annotations, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_annotation_of_a_known_component_moves_to_the_line_that_makes_it_worse()
    {
        Replace("database.yaml", "instances: 3", "instances: 1");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        Replace("blog.yaml", "env: []", "env: [{ name: DB, value: 'postgres://orders-db-rw/blog' }]");

        var (_, annotations, _) = await _shop.ScanAsync("--since", "HEAD", "--format", "github");

        Assert.StartsWith("::warning file=deploy/blog.yaml,line=11,", annotations, StringComparison.Ordinal);
    }

    private static string CreateDeployment(string name, string variables = "", string placement = "") =>
        $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: {{name}} }
            spec:
              replicas: 2
              selector: { matchLabels: { app: {{name}} } }
              template:
                metadata: { labels: { app: {{name}} } }
                spec:
                  {{placement}}
                  containers: [{ name: main, image: "shop/{{name}}", env: [{{variables}}] }]
            """;

    private static string CreateService(string name) =>
        $$"""
            apiVersion: v1
            kind: Service
            metadata: { name: {{name}} }
            spec: { selector: { app: {{name}} }, ports: [{ port: 80 }] }
            """;

    private void Replace(string file, string before, string after)
    {
        var text = File.ReadAllText(_shop.GetPath($"deploy/{file}"));
        Assert.Contains(before, text, StringComparison.Ordinal);
        _shop.Write($"deploy/{file}", text.Replace(before, after, StringComparison.Ordinal));
    }

    private void Delete(params string[] files) => Array.ForEach(files, file => File.Delete(_shop.GetPath($"deploy/{file}")));

    /// <summary>Makes a change and checks that a commit and a baseline file give the same exit code and findings.</summary>
    /// <returns>The changed errors and warnings, as "change severity rule message".</returns>
    private async Task<string[]> ChangeAsync(int exitCode, Action change)
    {
        await _shop.RunOnFolderAsync("baseline", "create");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        change();

        var results = new List<string[]>();
        foreach (var baseline in new[] { "HEAD", _shop.GetPath(".spof/baseline.json") })
        {
            var (code, text, error) = await _shop.ScanAsync("--baseline", baseline);
            Assert.True(code == exitCode, text + error);
            var changes = JsonElement
                .Parse((await _shop.RunOnFolderAsync("diff", baseline, "--format", "json")).Out)
                .GetProperty("findings");
            results.Add([
                .. changes
                    .EnumerateArray()
                    .Where(f => f.GetProperty("level").GetString() != "note")
                    .Select(f =>
                        $"{f.GetProperty("change")} {f.GetProperty("level")} {f.GetProperty("ruleId")} {f.GetProperty("text")}"
                    ),
            ]);
        }

        Assert.Equal(results[0], results[1]);
        return results[0];
    }
}
