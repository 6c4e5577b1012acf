using System.Xml.Linq;
using Markdig;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Risks;

public sealed class RiskCommandTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private Task<(int Code, string Out, string Error)> RunRiskCommandAsync(params string[] args) =>
        _shop.RunOnFolderAsync(["risk", .. args, "--now", "2027-01-15"]);

    private Task<(int Code, string Out, string Error)> AcceptAsync(string name, params string[] more) =>
        RunRiskCommandAsync([
            "accept",
            name,
            "--owner",
            "team x",
            "--reason",
            "it's: #later",
            .. more.Contains("--until") ? [] : new[] { "--until", "2027-01-20" },
            .. more,
        ]);

    [Theory]
    [InlineData("file", ".spof/risks.yml")]
    [InlineData("inline", "deploy/app.yaml")]
    public async Task A_risk_is_accepted_listed_renewed_and_pruned_in_the_file_that_declares_it(string where, string file)
    {
        Assert.Equal(0, (await AcceptAsync("web", "--where", where, "--ticket", "OPS-1")).Code);
        Assert.Equal(0, (await AcceptAsync("orders-db", "--where", where)).Code);
        Assert.Equal(0, (await _shop.ScanAsync("--now", "2027-01-20", "--strict")).Code);
        Assert.Contains(
            $"web,SPOF7001,team x,2027-01-20,expires soon,\"it's: #later OPS-1\",{file}:",
            (await RunRiskCommandAsync("list", "--format", "csv")).Out,
            StringComparison.Ordinal
        );

        await RunRiskCommandAsync("renew", "orders-db", "--until", "2027-06-30");
        Assert.Equal(
            ["what", "web"],
            (await RunRiskCommandAsync("list", "--expiring", "30"))
                .Out.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => line.Split(' ')[0])
        );

        _shop.Write("spof.yml", "nodes: [{ match: web, replicas: 2 }]");
        await RunRiskCommandAsync("prune");
        var left = await File.ReadAllTextAsync(_shop.GetPath(file));
        Assert.DoesNotContain("2027-01-20", left, StringComparison.Ordinal);
        Assert.DoesNotContain("OPS-1", left, StringComparison.Ordinal);
        Assert.Equal(0, (await _shop.ScanAsync("--now", "2027-06-30", "--strict")).Code);
    }

    [Theory]
    [InlineData("more than 365 days", "--until", "2030-01-01")]
    [InlineData("more than 365 days", "--until", "366d")]
    [InlineData("is not a date", "--until", "90")]
    [InlineData("is not a date", "--until", "3m")]
    [InlineData("is not a date", "--until", "99999999999d")]
    [InlineData("is in the past", "--until", "2027-01-14")]
    [InlineData("also affects entry points", "--entry-point", "admin")]
    public async Task An_acceptance_that_a_scan_would_reject_is_not_written(string said, params string[] options)
    {
        var (code, _, error) = await AcceptAsync("web", options);
        Assert.Equal(2, code);
        Assert.Contains(said, error, StringComparison.Ordinal);
        Assert.False(File.Exists(_shop.GetPath(".spof/risks.yml")));
    }

    [Theory]
    [InlineData("90d", "2027-04-15")]
    [InlineData("2w", "2027-01-29")]
    [InlineData("365d", "2028-01-15")]
    public async Task A_period_is_written_as_a_date(string period, string date)
    {
        Assert.Equal(0, (await AcceptAsync("web", "--until", period)).Code);
        Assert.Contains(
            $"until: {date}\n",
            await File.ReadAllTextAsync(_shop.GetPath(".spof/risks.yml")),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_renew_and_list_commands_accept_a_period()
    {
        await AcceptAsync("web");
        Assert.Contains(
            "expires on 2027-02-14",
            (await RunRiskCommandAsync("renew", "web", "--until", "30d")).Out,
            StringComparison.Ordinal
        );
        Assert.Contains("web", (await RunRiskCommandAsync("list", "--expiring", "30d")).Out, StringComparison.Ordinal);
        Assert.DoesNotContain("web", (await RunRiskCommandAsync("list", "--expiring", "4w")).Out, StringComparison.Ordinal);
        Assert.Equal(2, (await RunRiskCommandAsync("list", "--expiring", "soon")).Code);
    }

    [Theory]
    [InlineData("risks.yml", "[]")]
    [InlineData("risks.yml", "# kept\r\n[ ]\r\n")]
    [InlineData("risks.yml", "\uFEFF--- [] # kept\n")]
    [InlineData("risks.yml", "# kept\n---\n")]
    [InlineData("risks.yml", "null # kept\n")]
    [InlineData("risks.yml", "# kept\n\n  - ENTRY\n")]
    [InlineData("risks.yml", "---\n - ENTRY\n...\n# kept\n")]
    [InlineData("risks.yml", "[\n  ENTRY # kept\n]\n")]
    [InlineData("risks.yml", "[ # kept\n]\n")]
    [InlineData("risks.yaml", "- ENTRY")]
    public async Task An_entry_is_added_to_any_form_of_the_list(string name, string text)
    {
        const string Entry = "{ rule: SPOF7001, node: orders-db, owner: earlier, reason: later, until: 2027-02-01 }";
        _shop.Write($".spof/{name}", text.Replace("ENTRY", Entry, StringComparison.Ordinal));

        var (code, _, error) = await AcceptAsync("web");

        Assert.True(code == 0, error);
        var (list, edited) = ((await RunRiskCommandAsync("list")).Out, File.ReadAllText(_shop.GetPath($".spof/{name}")));
        Assert.Contains("team x", list, StringComparison.Ordinal);
        Assert.Equal(text.Contains("ENTRY", StringComparison.Ordinal), list.Contains("earlier", StringComparison.Ordinal));
        Assert.Equal(text.Contains("# kept", StringComparison.Ordinal), edited.Contains("# kept", StringComparison.Ordinal));
        Assert.Single(Directory.GetFiles(_shop.GetPath(".spof")));
    }

    [Fact]
    public async Task A_dry_run_writes_nothing()
    {
        Assert.Contains("rule: SPOF7001", (await AcceptAsync("web", "-n")).Out, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_shop.GetPath(".spof")));
    }

    [Fact]
    public async Task Nothing_is_pruned_while_a_file_is_malformed()
    {
        await AcceptAsync("web");
        _shop.Write("deploy/app.yaml", "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: [");
        Assert.Equal(2, (await RunRiskCommandAsync("prune")).Code);
        Assert.Contains("team x", await File.ReadAllTextAsync(_shop.GetPath(".spof/risks.yml")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pruning_removes_only_comments_from_a_manifest_and_nothing_when_another_deployment_is_scanned()
    {
        var manifest = ShopFixture.Manifest.Replace(
            "- name: web",
            "- name: web # spof:accept SPOF7004 until=2027-03-31 owner=me -- gone",
            StringComparison.Ordinal
        );
        _shop.Write("deploy/app.yaml", manifest);
        Assert.Contains("Remove it by hand", (await RunRiskCommandAsync("prune")).Out, StringComparison.Ordinal);
        Assert.Equal(manifest, await File.ReadAllTextAsync(_shop.GetPath("deploy/app.yaml")));
        Assert.Contains(
            "Omit --environment",
            (await RunRiskCommandAsync("prune", "--environment", "Staging")).Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_Markdown_list_has_one_escaped_row_for_each_accepted_risk()
    {
        await RunRiskCommandAsync("accept", "web", "--owner", "shop", "--reason", "a | <b>", "--until", "2027-06-30");

        var (_, markdown, _) = await RunRiskCommandAsync("list", "--format", "md");

        var table = XElement.Parse(Markdown.ToHtml(markdown, new MarkdownPipelineBuilder().UsePipeTables().Build()));
        var cells = Assert.Single(table.Elements("tbody").Elements()).Elements().Select(cell => cell.Value);
        Assert.Equal(["web", "SPOF7001", "shop", "2027-06-30", "accepted", "a | <b>"], cells.SkipLast(1));
    }

    [Fact]
    public async Task Nothing_is_written_through_a_link_that_leaves_the_repository()
    {
        using var outside = new TemporaryFolder();
        SymbolicLinks.CreateToFolder(_shop.GetPath(".spof"), outside.Root);
        Assert.Equal(2, (await AcceptAsync("web")).Code);
        Assert.Empty(outside.TakeSnapshot());
    }
}
