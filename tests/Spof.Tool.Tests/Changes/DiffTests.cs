using System.Text.Json;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Changes;

/// <summary>What does this change make worse? Asked of real commits, of results and of baselines.</summary>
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

    private readonly Shop _shop = new();

    public void Dispose() => _shop.Dispose();

    private async Task<string[]> ChangesAsync(params string[] sides)
    {
        var (code, json, error) = await _shop.AskAsync(["diff", .. sides, "--format", "json"]);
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
    public async Task A_count_that_falls_is_new_and_one_that_rises_is_gone()
    {
        _shop.Write(App, Shop.WithWeb(2));
        var two = await Programs.CommitAsync(_shop.Folder);
        _shop.Write(App, Shop.Manifest);

        Assert.Equal(["new web"], await ChangesAsync("HEAD"));
        Assert.Equal(["gone web"], await ChangesAsync(await Programs.CommitAsync(_shop.Folder), two));
        var (code, text, error) = await _shop.ScanAsync("--since", two);
        Assert.Equal((1, "gate: 1 new error (fail-on error)\n"), (code, error));
        Assert.Contains("new       web  error SPOF7001  deploy/app.yaml:5", text, StringComparison.Ordinal);
        Assert.DoesNotContain("orders-db", text, StringComparison.Ordinal);

        // The message and the fix both have the action, and only the fix has the caveat.
        var words = string.Join(' ', text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
        Assert.Contains("is down. Run two instances on different hosts. Check that timers", words, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Moved_lines_and_files_and_renamed_variables_make_nothing_new_and_no_comment()
    {
        static string Program(string name) =>
            $"var {name} = new HttpClient(); var app = WebApplication.Create(); app.MapGet(\"/\", () => {name}.GetStringAsync(\"https://api.stripe.com/v1\")); app.Run();";
        _shop.Write(
            "web/web.csproj",
            """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net10.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
        );
        _shop.Write("web/Program.cs", Program("http"));
        await Programs.CommitAsync(_shop.Folder);
        File.Delete(_shop.Path(App));
        _shop.Write("ops/k8s/all.yaml", new string('\n', 100) + Shop.Manifest);
        _shop.Write("web/Program.cs", new string('\n', 100) + Program("client"));

        var (code, comment, _) = await _shop.ScanAsync("--baseline", "HEAD", "--fail-on", "note", "--format", "comment");

        Assert.Equal((0, ""), (code, comment));
        Assert.Equal(["moved web"], await ChangesAsync("HEAD"));
    }

    [Fact]
    public async Task A_known_single_point_is_worse_where_it_stops_an_entry_point_that_went_on()
    {
        _shop.Write("deploy/blog.yaml", Blog);
        await Programs.CommitAsync(_shop.Folder);
        _shop.Write("deploy/blog.yaml", BlogWithDatabase);

        var (code, comment, _) = await _shop.ScanAsync("--baseline", "HEAD", "--fail-on", "warning", "--format", "comment");

        Assert.Equal(1, code);
        Assert.Contains("| worse warning | **orders-db** | It now also takes down blog.", comment, StringComparison.Ordinal);
        Assert.Matches(@"\| blog \| [a-z0-9 ]+ a year \| about [a-z0-9 ]+ a year \|", comment);
        Assert.Contains("n_blog --> n_orders_db", comment, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_entry_point_on_a_known_single_point_makes_it_no_worse()
    {
        await Programs.CommitAsync(_shop.Folder);
        _shop.Write("deploy/blog.yaml", BlogWithDatabase);
        Assert.Empty(await ChangesAsync("HEAD"));
    }

    [Fact]
    public async Task What_is_gone_because_a_file_broke_is_not_called_a_cure()
    {
        _shop.Write("deploy/blog.yaml", Blog);
        await Programs.CommitAsync(_shop.Folder);
        _shop.Write(App, "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: [");

        var (_, comment, _) = await _shop.AskAsync("diff", "HEAD", "--format", "md", "--comment-when", "worse");

        Assert.Contains("a resolved finding may only be hidden", comment, StringComparison.Ordinal);
        Assert.Equal(4, (await _shop.ScanAsync("--since", "HEAD")).Code);
        await Programs.CommitAsync(_shop.Folder);
        Assert.Equal(0, (await _shop.ScanAsync("--since", "HEAD")).Code);
    }

    [Fact]
    public async Task Neither_is_what_is_no_longer_known()
    {
        const string Stack =
            "services:\n  web: { image: registry.example.com/web, ports: ['80'], deploy: { replicas: COUNT } }\n";
        File.Delete(_shop.Path(App));
        _shop.Write("compose.yaml", Stack.Replace("COUNT", "1", StringComparison.Ordinal));
        await Programs.CommitAsync(_shop.Folder);
        _shop.Write("compose.yaml", Stack.Replace("COUNT", "'${COUNT}'", StringComparison.Ordinal));
        var comment = (await _shop.AskAsync("diff", "HEAD", "--format", "md")).Out;
        Assert.Contains("| new warning | **web** | The replica count of", comment, StringComparison.Ordinal);
        Assert.DoesNotContain("resolved", comment, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Fewer_instances_of_what_cannot_carry_its_load_are_worse()
    {
        _shop.Write("spof.yml", "nodes: [{ match: web, capacity: { max: 100, load: 350 } }]");
        _shop.Write(App, Shop.WithWeb(4));
        await _shop.AskAsync("baseline", "create");
        _shop.Write(App, Shop.WithWeb(3));
        Assert.Contains("worse web", await ChangesAsync(_shop.Path(".spof/baseline.json")));
    }

    [Fact]
    public async Task Another_namespace_makes_nothing_new_and_hides_nothing_that_is_worse()
    {
        _shop.Write("deploy/blog.yaml", Blog);
        await Programs.CommitAsync(_shop.Folder);
        _shop.Write(App, Shop.Manifest.Replace("namespace: shop", "namespace: store", StringComparison.Ordinal));
        _shop.Write(
            "deploy/blog.yaml",
            BlogWithDatabase.Replace("namespace: shop", "namespace: store", StringComparison.Ordinal)
        );
        Assert.Equal(["worse orders-db"], await ChangesAsync("HEAD"));
    }

    [Fact]
    public async Task A_change_that_mends_the_settings_can_pass()
    {
        _shop.Write("spof.yml", "gaet: {}");
        await Programs.CommitAsync(_shop.Folder);
        _shop.Write("spof.yml", "gate: {}");
        Assert.Equal(0, (await _shop.ScanAsync("--since", "HEAD")).Code);
    }

    [Theory]
    [InlineData(1, "changed", false)]
    [InlineData(1, "always", true)]
    [InlineData(2, "changed", true)]
    [InlineData(2, "worse", false)]
    public async Task The_comment_is_written_when_it_is_wanted(int replicas, string when, bool isWritten)
    {
        await _shop.ScanAsync("-o", _shop.Path("base.json"));
        _shop.Write(App, Shop.WithWeb(replicas));
        var (_, comment, _) = await _shop.AskAsync("diff", _shop.Path("base.json"), "--format", "md", "--comment-when", when);
        Assert.Equal(isWritten, comment.StartsWith("<!-- spof:system -->\n", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Since_a_branch_leaves_out_what_others_have_done_there()
    {
        var start = await Programs.CommitAsync(_shop.Folder);
        _shop.Write(App, Shop.WithWeb(2));
        await Programs.CommitAsync(_shop.Folder);
        await Programs.GitAsync(_shop.Folder, "checkout", "--quiet", start);

        Assert.Equal(0, (await _shop.ScanAsync("--since", "main")).Code);
        Assert.Equal(1, (await _shop.ScanAsync("--baseline", "main")).Code);
    }

    [Fact]
    public async Task A_commit_is_read_whole_with_the_local_variables_of_today_without_what_a_build_has_rendered_and_nothing_of_the_repository_runs()
    {
        _shop.Write(".gitattributes", "deploy export-ignore\n*.yaml filter=trap\n");
        _shop.Write(".gitignore", "rendered/\n.env\n");
        _shop.Write("deploy/rendered/blog.yaml", Blog.Replace("replicas: 2", "replicas: 1", StringComparison.Ordinal));
        _shop.Write(
            "wiki/compose.yaml",
            "services:\n  wiki: { image: registry.example.com/wiki, ports: ['80'], deploy: { replicas: '${COUNT:-2}' } }\n"
        );
        _shop.Write("wiki/.env", "COUNT=1\n");
        await Programs.CommitAsync(_shop.Folder);
        foreach (var setting in new[] { "filter.trap.smudge", "core.fsmonitor" })
        {
            await Programs.GitAsync(_shop.Folder, "config", setting, $"touch '{_shop.Path("mark")}'");
        }

        Assert.Equal(["new blog"], await ChangesAsync("HEAD"));
        Assert.Empty(await ChangesAsync("HEAD", "--target", "compose:wiki"));
        Assert.False(File.Exists(_shop.Path("mark")));
    }

    [Theory]
    [InlineData("origin/main", "fetch-depth: 0")]
    [InlineData("gone.json", "'gone.json' does not exist")]
    public async Task A_baseline_that_cannot_be_had_is_a_failure_and_no_pass(string name, string said)
    {
        await Programs.CommitAsync(_shop.Folder);
        var (code, _, error) = await _shop.ScanAsync("--baseline", name);
        Assert.Equal(2, code);
        Assert.Contains(said, error, StringComparison.Ordinal);
    }

    private static string WithoutDatabase(string manifest) =>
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
    public async Task A_store_that_goes_with_its_address_or_to_a_place_that_is_stated_is_judged(
        string host,
        string settings,
        int code
    )
    {
        await Programs.CommitAsync(_shop.Folder);
        _shop.Write("spof.yml", "gate: { coverage: 0 }\n" + settings);
        _shop.Write(App, WithoutDatabase(Shop.Manifest).Replace("//orders-db/", $"//{host}/", StringComparison.Ordinal));

        // With --strict, a statement that does not apply would leave no verdict either.
        Assert.Equal(code, (await _shop.ScanAsync("--since", "HEAD", "--strict")).Code);
    }

    [Fact]
    public async Task A_baseline_passes_what_it_has_until_that_is_pruned()
    {
        await _shop.AskAsync("baseline", "create");
        _shop.Write("spof.yml", "gate: { baseline: .spof/baseline.json }");
        var (code, text, error) = await _shop.ScanAsync();
        Assert.Equal((0, "gate: passed (fail-on error) compared with the baseline\n"), (code, error));
        Assert.Contains("= orders-db", text, StringComparison.Ordinal);
        Assert.Equal(1, (await _shop.ScanAsync("--ignore-baseline")).Code);

        _shop.Write(App, Shop.WithWeb(2));
        Assert.Contains("1 removed", (await _shop.AskAsync("baseline", "prune")).Out, StringComparison.Ordinal);
        _shop.Write(App, Shop.Manifest);

        Assert.Equal("gate: 1 new error (fail-on error)\n", (await _shop.ScanAsync()).Error);
    }

    [Fact]
    public async Task A_baseline_holds_where_the_checkout_has_another_name()
    {
        using var folder = new TemporaryFolder().With(
            "mine/compose.yaml",
            "services:\n  web: { image: registry.example.com/web, ports: ['80:80'] }\n"
        );
        Assert.Equal(1, (await Shop.RunAsync("scan", folder["mine"], "--fail-on", "warning")).Code);
        await Shop.RunAsync("baseline", "create", "--path", folder["mine"]);
        Directory.Move(folder["mine"], folder["agent"]);
        Assert.Equal(0, (await Shop.RunAsync("scan", folder["agent"], "--new-only", "--fail-on", "warning")).Code);
    }

    [Fact]
    public async Task An_acceptance_is_a_change_and_one_that_has_ended_fails_whatever_the_baseline_has()
    {
        await Programs.CommitAsync(_shop.Folder);
        _shop.Write(".spof/risks.yml", "- { rule: SPOF7001, node: web, owner: me, reason: later, until: 2027-01-10 }");
        Assert.Equal(["accepted web"], await ChangesAsync("HEAD", "--now", "2027-01-01"));
        await Programs.CommitAsync(_shop.Folder);

        Assert.Equal(0, (await _shop.ScanAsync("--since", "HEAD", "--now", "2027-01-10")).Code);
        var (code, text, _) = await _shop.ScanAsync("--since", "HEAD", "--now", "2027-03-01", "--quiet");
        Assert.Equal(1, code);
        Assert.Contains("because the acceptance expired: web", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_baseline_of_the_settings_lies_in_the_repository()
    {
        _shop.Write("spof.yml", "gate: { baseline: ../elsewhere.json }");
        var (code, _, error) = await _shop.AskAsync("baseline", "create");
        Assert.Equal(2, code);
        Assert.Contains("is outside the repository root", error, StringComparison.Ordinal);
    }
}
