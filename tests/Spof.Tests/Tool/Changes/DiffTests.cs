using System.Text.Json;
using Spof.Tool.Baselines;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Changes;

/// <summary>Tests the detection of regressions against real commits, result files and baselines.</summary>
[EndToEnd]
public sealed class DiffTests : IDisposable
{
    private const string App = "deploy/app.yaml";

    private const string Blog = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: blog, namespace: shop }
        spec:
          replicas: 2
          selector: { matchLabels: { app: blog } }
          template:
            metadata: { labels: { app: blog } }
            spec: { containers: [{ name: blog, image: "registry.example.com/blog:1", env: [] }] }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: blog, namespace: shop }
        spec: { type: LoadBalancer, selector: { app: blog }, ports: [{ port: 80 }] }
        """;

    private static readonly string BlogWithDatabase = Blog.Replace(
        "env: []",
        "env: [{ name: DB, value: \"postgres://orders-db/blog\" }]",
        StringComparison.Ordinal
    );

    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private async Task<string[]> GetChangesAsync(params string[] sides)
    {
        var (code, json, error) = await _shop.RunOnFolderAsync(["diff", .. sides, "--format", "json"]);
        Assert.True(code == 0, error);
        return
        [
            .. JsonElement
                .Parse(json)
                .GetProperty("findings")
                .EnumerateArray()
                .Where(f => f.GetProperty("level").GetString() != "note")
                .Select(f => $"{f.GetProperty("change")} {f.GetProperty("nodeName")}"),
        ];
    }

    [Fact]
    public async Task A_lower_replica_count_adds_a_finding_and_a_higher_count_resolves_it()
    {
        _shop.Write(App, ShopFixture.CreateManifestWithWebReplicas(2));
        var two = await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write(App, ShopFixture.Manifest);

        Assert.Equal(["new web"], await GetChangesAsync("HEAD"));
        Assert.Equal(["gone web"], await GetChangesAsync(await ExternalPrograms.CommitAsync(_shop.Folder), two));
        var (code, text, error) = await _shop.ScanAsync("--since", two);
        Assert.Equal((1, "gate: 1 new error (fail-on error); 1 open question\n"), (code, error));
        Assert.Contains("new       web  error SPOF7001  deploy/app.yaml:5", text, StringComparison.Ordinal);
        Assert.DoesNotContain("orders-db", text, StringComparison.Ordinal);

        // The message and the fix both have the action, and only the fix has the caveat.
        var words = string.Join(' ', text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
        Assert.Contains("is down. Run two instances on different hosts. Check that timers", words, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Moved_lines_moved_files_and_renamed_variables_cause_no_new_finding_or_comment()
    {
        static string Program(string name) =>
            $"var {name} = new HttpClient(); var app = WebApplication.Create(); app.MapGet(\"/\", () => {name}.GetStringAsync(\"https://api.stripe.com/v1\")); app.Run();";
        _shop.Write(
            "web/web.csproj",
            """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
        );
        _shop.Write("web/Program.cs", Program("http"));
        await ExternalPrograms.CommitAsync(_shop.Folder);
        File.Delete(_shop.GetPath(App));
        _shop.Write("ops/k8s/all.yaml", new string('\n', 100) + ShopFixture.Manifest);
        _shop.Write("web/Program.cs", new string('\n', 100) + Program("client"));

        var (code, comment, _) = await _shop.ScanAsync("--baseline", "HEAD", "--fail-on", "note", "--format", "comment");

        Assert.Equal((0, ""), (code, comment));
        Assert.Equal(["moved web"], await GetChangesAsync("HEAD"));
    }

    [Fact]
    public async Task A_known_single_point_of_failure_is_worse_if_it_affects_a_previously_unaffected_entry_point()
    {
        _shop.Write("deploy/blog.yaml", Blog);
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write("deploy/blog.yaml", BlogWithDatabase);

        var (code, comment, _) = await _shop.ScanAsync("--baseline", "HEAD", "--fail-on", "warning", "--format", "comment");

        Assert.Equal(1, code);
        Assert.Contains("| worse warning | **orders-db** | It now also takes down blog.", comment, StringComparison.Ordinal);
        var (_, summary, _) = await _shop.ScanAsync("--baseline", "HEAD", "--format", "md");
        Assert.Matches(@"\| blog \| [a-z0-9 ]+ a year \| about [a-z0-9 ]+ a year \|", summary);
        Assert.Contains("n_blog --> n_orders_db", summary, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_entry_point_does_not_make_a_known_single_point_of_failure_worse()
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write("deploy/blog.yaml", BlogWithDatabase);
        Assert.Empty(await GetChangesAsync("HEAD"));
    }

    [Fact]
    public async Task A_finding_that_disappears_because_a_file_is_broken_is_not_reported_as_fixed()
    {
        _shop.Write("deploy/blog.yaml", Blog);
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write(App, "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: [");

        var (_, comment, _) = await _shop.RunOnFolderAsync("diff", "HEAD", "--format", "md", "--comment-when", "worse");

        Assert.Contains("a resolved finding may only be hidden", comment, StringComparison.Ordinal);
        Assert.Equal(4, (await _shop.ScanAsync("--since", "HEAD")).Code);
        await ExternalPrograms.CommitAsync(_shop.Folder);
        Assert.Equal(0, (await _shop.ScanAsync("--since", "HEAD")).Code);
    }

    [Fact]
    public async Task A_finding_that_becomes_unknown_is_not_reported_as_fixed()
    {
        const string Stack =
            "services:\n  web: { image: registry.example.com/web, ports: ['80'], deploy: { replicas: COUNT } }\n";
        File.Delete(_shop.GetPath(App));
        _shop.Write("compose.yaml", Stack.Replace("COUNT", "1", StringComparison.Ordinal));
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write("compose.yaml", Stack.Replace("COUNT", "'${COUNT}'", StringComparison.Ordinal));
        var comment = (await _shop.RunOnFolderAsync("diff", "HEAD", "--format", "md")).Out;
        Assert.Contains("! **The replica count of", comment, StringComparison.Ordinal);
        Assert.DoesNotContain("resolved", comment, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fewer_instances_of_an_overloaded_component_make_its_finding_worse()
    {
        _shop.Write("spof.yml", "nodes: [{ match: web, capacity: { max: 100, load: 350 } }]");
        _shop.Write(App, ShopFixture.CreateManifestWithWebReplicas(4));
        await _shop.RunOnFolderAsync("baseline", "create");
        _shop.Write(App, ShopFixture.CreateManifestWithWebReplicas(3));
        Assert.Contains("worse web", await GetChangesAsync(_shop.GetPath(".spof/baseline.json")));
    }

    [Fact]
    public async Task A_namespace_change_adds_no_finding_and_hides_no_regression()
    {
        _shop.Write("deploy/blog.yaml", Blog);
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write(App, ShopFixture.Manifest.Replace("namespace: shop", "namespace: store", StringComparison.Ordinal));
        _shop.Write(
            "deploy/blog.yaml",
            BlogWithDatabase.Replace("namespace: shop", "namespace: store", StringComparison.Ordinal)
        );
        Assert.Equal(["worse orders-db"], await GetChangesAsync("HEAD"));
    }

    [Fact]
    public async Task A_change_that_fixes_the_settings_can_pass()
    {
        _shop.Write("spof.yml", "gaet: {}");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write("spof.yml", "gate: {}");
        Assert.Equal(0, (await _shop.ScanAsync("--since", "HEAD")).Code);
    }

    [Theory]
    [InlineData(1, "changed", false)]
    [InlineData(1, "always", true)]
    [InlineData(2, "changed", true)]
    [InlineData(2, "worse", false)]
    public async Task The_comment_is_written_when_requested(int replicas, string when, bool isWritten)
    {
        await _shop.ScanAsync("-o", _shop.GetPath("base.json"));
        _shop.Write(App, ShopFixture.CreateManifestWithWebReplicas(replicas));
        var (_, comment, _) = await _shop.RunOnFolderAsync(
            "diff",
            _shop.GetPath("base.json"),
            "--format",
            "md",
            "--comment-when",
            when
        );
        Assert.Equal(isWritten, comment.StartsWith("<!-- spof:system -->\n", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_since_option_ignores_later_commits_on_the_base_branch()
    {
        var start = await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write(App, ShopFixture.CreateManifestWithWebReplicas(2));
        await ExternalPrograms.CommitAsync(_shop.Folder);
        await ExternalPrograms.RunGitAsync(_shop.Folder, "checkout", "--quiet", start);

        Assert.Equal(0, (await _shop.ScanAsync("--since", "main")).Code);
        Assert.Equal(1, (await _shop.ScanAsync("--since", "git:main")).Code);
    }

    [Fact]
    public async Task A_commit_is_read_fully_with_current_local_variables_without_build_output_and_without_running_its_code()
    {
        _shop.Write(".gitattributes", "deploy export-ignore\n*.yaml filter=trap\n");
        _shop.Write(".gitignore", "rendered/\n.env\n");
        _shop.Write("deploy/rendered/blog.yaml", Blog.Replace("replicas: 2", "replicas: 1", StringComparison.Ordinal));
        _shop.Write(
            "wiki/compose.yaml",
            "services:\n  wiki: { image: registry.example.com/wiki, ports: ['80'], deploy: { replicas: '${COUNT:-2}' } }\n"
        );
        _shop.Write("wiki/.env", "COUNT=1\n");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        foreach (var setting in new[] { "filter.trap.smudge", "core.fsmonitor" })
        {
            await ExternalPrograms.RunGitAsync(_shop.Folder, "config", setting, $"touch '{_shop.GetPath("mark")}'");
        }

        Assert.Equal(["new blog"], await GetChangesAsync("HEAD"));
        Assert.Empty(await GetChangesAsync("HEAD", "--target", "compose:wiki"));
        Assert.False(File.Exists(_shop.GetPath("mark")));
    }

    [Theory]
    [InlineData("origin/main", "Git cannot find")]
    [InlineData("gone.json", "'gone.json' does not exist")]
    public async Task An_unavailable_baseline_is_a_failure(string name, string said)
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        var (code, _, error) = await _shop.ScanAsync("--baseline", name);
        Assert.Equal(2, code);
        Assert.Contains(said, error, StringComparison.Ordinal);
    }

    private static string RemoveDatabase(string manifest) =>
        manifest[..manifest.IndexOf("---\napiVersion: apps/v1\nkind: StatefulSet", StringComparison.Ordinal)];

    [Theory]
    [InlineData("orders.example.com", "", 4)]
    [InlineData("other-db", "", 4)]
    [InlineData(
        "orders-db",
        "links: [{ from: web, to: 'host:orders-db', strength: hard }]\nnodes: [{ match: 'host:orders-db', sla: 99.99 }]",
        1
    )]
    [InlineData(
        "orders-db",
        "links: [{ from: web, to: 'host:orders-db', strength: hard }]\nnodes: [{ match: 'host:*', ignore: true }]",
        1
    )]
    public async Task A_store_that_is_removed_with_its_address_or_moved_to_a_configured_host_is_analyzed(
        string host,
        string settings,
        int code
    )
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write("spof.yml", "gate: { coverage: 0 }\n" + settings);
        _shop.Write(App, RemoveDatabase(ShopFixture.Manifest).Replace("//orders-db/", $"//{host}/", StringComparison.Ordinal));

        // With --strict, a setting that does not apply would also make the result inconclusive.
        Assert.Equal(code, (await _shop.ScanAsync("--since", "HEAD", "--strict")).Code);
    }

    [Fact]
    public async Task A_baseline_suppresses_its_findings_until_they_are_pruned()
    {
        await _shop.RunOnFolderAsync("baseline", "create");
        _shop.Write("spof.yml", "gate: { baseline: .spof/baseline.json }");
        var (code, text, error) = await _shop.ScanAsync();
        Assert.Equal((0, "gate: passed (fail-on error) compared with the baseline; 1 open question\n"), (code, error));
        Assert.Contains("= 'PostgreSQL (orders-db)'", text, StringComparison.Ordinal);
        Assert.Equal(1, (await _shop.ScanAsync("--ignore-baseline")).Code);

        _shop.Write(App, ShopFixture.CreateManifestWithWebReplicas(2));
        Assert.Contains("1 removed", (await _shop.RunOnFolderAsync("baseline", "prune")).Out, StringComparison.Ordinal);
        _shop.Write(App, ShopFixture.Manifest);

        Assert.Equal("gate: 1 new error (fail-on error); 1 open question\n", (await _shop.ScanAsync()).Error);
    }

    [Fact]
    public async Task A_baseline_applies_in_a_checkout_with_a_different_name()
    {
        using var folder = new TemporaryFolder().WithFile(
            "mine/compose.yaml",
            "services:\n  web: { image: registry.example.com/web, ports: ['80:80'] }\n"
        );
        Assert.Equal(1, (await ShopFixture.RunAsync("scan", folder["mine"], "--fail-on", "warning")).Code);
        await ShopFixture.RunAsync("baseline", "create", "--path", folder["mine"]);
        Directory.Move(folder["mine"], folder["agent"]);
        Assert.Equal(
            0,
            (
                await ShopFixture.RunAsync(
                    "scan",
                    folder["agent"],
                    "--baseline",
                    folder["agent/.spof/baseline.json"],
                    "--fail-on",
                    "warning"
                )
            ).Code
        );
    }

    [Fact]
    public async Task An_acceptance_is_a_change_and_an_expired_one_fails_regardless_of_the_baseline()
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write(".spof/risks.yml", "- { rule: SPOF7001, node: web, owner: me, reason: later, until: 2027-01-10 }");
        Assert.Equal(["accepted web"], await GetChangesAsync("HEAD", "--now", "2027-01-01"));
        await ExternalPrograms.CommitAsync(_shop.Folder);

        Assert.Equal(0, (await _shop.ScanAsync("--since", "HEAD", "--now", "2027-01-10")).Code);
        var (code, text, _) = await _shop.ScanAsync("--since", "HEAD", "--now", "2027-03-01", "--quiet");
        Assert.Equal(1, code);
        Assert.Contains("because the acceptance expired: web", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Removing_the_ingress_controller_is_an_outage_unless_another_replaces_it(bool isReplaced)
    {
        const string Image = "registry.k8s.io/ingress-nginx/controller:v1.12.0";
        const string Ingress = """
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: { name: web, namespace: shop }
            spec:
              ingressClassName: nginx
              defaultBackend: { service: { name: web, port: { number: 80 } } }
            """;
        var controller = Blog.Replace("registry.example.com/blog:1", Image).Replace("blog", "ingress-nginx");
        _shop.Write(App, ShopFixture.Manifest.Replace("LoadBalancer", "ClusterIP"));
        _shop.Write("deploy/ingress.yaml", Ingress);
        _shop.Write("deploy/proxy.yaml", controller);
        await _shop.RunOnFolderAsync("baseline", "create");
        var replacement = controller.Replace(Image, "traefik:3").Replace("ingress-nginx", "traefik");
        _shop.Write("deploy/proxy.yaml", isReplaced ? replacement : "");
        _shop.Write("deploy/ingress.yaml", isReplaced ? Ingress.Replace("nginx", "traefik") : Ingress);

        var (_, json, _) = await _shop.RunOnFolderAsync("diff", _shop.GetPath(".spof/baseline.json"), "--format", "json");

        Assert.True(isReplaced != json.Contains("still needs a proxy", StringComparison.Ordinal), json);
    }

    [Fact]
    public async Task Removing_the_manifest_of_a_program_names_the_programs_that_still_call_it()
    {
        File.Delete(_shop.GetPath(App));
        new SmallSystem()
            .AddProgram("desk", "", """app.MapGet("/", () => new HttpClient().GetStringAsync("http://stock"));""")
            .AddProgram("stock", "", """app.MapGet("/", () => 1);""")
            .Deploy("desk", 2)
            .Deploy("stock", 2)
            .WriteTo(_shop.Write);
        await _shop.RunOnFolderAsync("baseline", "create");
        File.Delete(_shop.GetPath("k8s/stock.yaml"));

        var (_, json, _) = await _shop.RunOnFolderAsync("diff", _shop.GetPath(".spof/baseline.json"), "--format", "json");

        Assert.Contains("'stock' was removed, but 'desk' still depends on it", json, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Other_programs_can_read_the_committed_content_from_a_full_copy_of_a_commit()
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        _shop.Write(App, Blog);
        using var copy = GitCommitCopy.Create(_shop.Folder, "HEAD", fromMergeBase: false, TestContext.Current.CancellationToken);

        copy.WriteAllFiles();

        Assert.Equal(ShopFixture.Manifest, File.ReadAllText(Path.Join(copy.Root, App)));
    }

    [Fact]
    public async Task A_baseline_named_in_the_settings_must_be_inside_the_repository()
    {
        _shop.Write("spof.yml", "gate: { baseline: ../elsewhere.json }");
        var (code, _, error) = await _shop.RunOnFolderAsync("baseline", "create");
        Assert.Equal(2, code);
        Assert.Contains("is outside the repository root", error, StringComparison.Ordinal);
    }
}
