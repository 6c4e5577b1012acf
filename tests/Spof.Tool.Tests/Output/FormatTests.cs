using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Xml.Linq;
using Markdig;
using Spof.Analysis.Changes;
using Spof.Manifests.Yaml;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Tests.Samples;
using Shop = Spof.Tool.Tests.Commands.Shop;

namespace Spof.Tool.Tests.Output;

/// <summary>Each format is read as those read it whom it is for, also where a name is written to hurt them.</summary>
public sealed class FormatTests : IDisposable
{
    /// <summary>Markup, a link, a mention, a formula and commands of two pipelines.</summary>
    public const string HostileName = "=<img src=x> [a](http://evil.example) @all | `b` \" ${HOME} ##vso[task.debug]x ::debug::y";

    private readonly Shop _shop = new();

    public void Dispose() => _shop.Dispose();

    public static string Hostile(string manifest) =>
        manifest.Replace(
            "kind: StatefulSet\nmetadata: { name: orders-db,",
            $"kind: StatefulSet\nmetadata: {{ name: '{HostileName}',",
            StringComparison.Ordinal
        );

    private async Task<string> HostileAsync(params string[] command)
    {
        _shop.Write("deploy/app.yaml", Hostile(Shop.Manifest));
        var (_, text, error) = command[0] == "scan" ? await _shop.ScanAsync(command[1..]) : await _shop.AskAsync(command);
        Assert.True(text.Contains("evil.example", StringComparison.Ordinal), text + error);
        return text;
    }

    [Theory]
    [InlineData("text")]
    [InlineData("msbuild")]
    [InlineData("github")]
    [InlineData("azure")]
    public async Task A_name_gives_no_command_to_a_pipeline(string format)
    {
        var text = await HostileAsync("scan", "--format", format, "-v", "detailed");
        Assert.DoesNotContain("##vso[task.debug", text, StringComparison.Ordinal);
        Assert.DoesNotContain(" ::debug", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_name_stays_text_in_Markdown()
    {
        _shop.Write(
            "empty.json",
            """{ "baselineVersion": 2, "findings": [], "entryPoints": [], "targets": [], "components": [], "unresolved": [], "broken": [], "unread": [] }"""
        );
        var markdown = await HostileAsync("scan", "--format", "md", "--baseline", _shop.Path("empty.json"));
        var page = XElement.Parse(
            $"<body>{Markdown.ToHtml(markdown, new MarkdownPipelineBuilder().UsePipeTables().UseAutoLinks().Build())}</body>"
        );

        Assert.Empty(page.Descendants("img"));
        Assert.All(page.Descendants("a"), link =>
            Assert.StartsWith(RuleBook.Home, link.Attribute("href")!.Value, StringComparison.Ordinal)
        );
        Assert.All(page.Descendants("tbody").Elements(), row => Assert.Equal(4, row.Elements().Count()));
        Assert.DoesNotContain(page.DescendantNodes().OfType<XText>(), text =>
            text.Parent!.Name != "code" && text.Value.Contains("@all", StringComparison.Ordinal)
        );
        Assert.DoesNotContain("<img", markdown.Split("```")[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_name_is_no_formula_in_a_table() =>
        Assert.Contains(",SPOF7001,\"'=<img", await HostileAsync("scan", "--format", "csv"), StringComparison.Ordinal);

    [Fact]
    public async Task JUnit_fails_what_trips_the_gate_and_skips_the_rest()
    {
        var suite = XElement.Parse(await HostileAsync("scan", "--format", "junit")).Element("testsuite")!;
        Assert.Equal(
            ["spof gate", "SPOF7001.k8s web"],
            suite
                .Elements()
                .Where(c => c.Element("failure") is not null)
                .Select(c => $"{c.Attribute("classname")!.Value} {c.Attribute("name")!.Value}")
        );
        Assert.Empty(XElement.Parse(await HostileAsync("scan", "--format", "junit", "--fail-on", "none")).Descendants("failure"));
    }

    [Fact]
    public async Task Lines_fit_the_matchers_of_editors_and_start_at_the_root()
    {
        var (_, text, _) = await Shop.RunAsync("scan", _shop.Path("deploy"), "--root", _shop.Folder, "--format", "msbuild");
        Assert.Contains(
            "deploy/app.yaml(5,13): error SPOF7001: 'web' runs 1 instance. If it fails, the service is down. Run two instances on different hosts. [deploy]",
            text.Split('\n')
        );
        Assert.All((await HostileAsync("scan", "--format", "msbuild")).TrimEnd().Split('\n'), line =>
            Assert.Matches(@"^\S[^(]*\(\d+,\d+\): (error|warning|info) SPOF\d{4}: [^\[]+ \[[^\]]+\]$", line)
        );
    }

    [Fact]
    public async Task GitLab_gets_an_array_without_a_mark_and_with_fingerprints_that_differ()
    {
        await _shop.ScanAsync("-o", "gitlab=" + _shop.Path("quality.json"));
        var bytes = await File.ReadAllBytesAsync(_shop.Path("quality.json"));
        JsonElement[] issues = [.. JsonElement.Parse(bytes).EnumerateArray()];
        Assert.Equal((byte)'[', bytes[0]);
        Assert.Distinct(issues.Select(i => i.GetProperty("fingerprint").GetString()));
        Assert.Equal(
            ("critical", "deploy/app.yaml"),
            (issues[0].GetProperty("severity").GetString(), issues[0].GetProperty("location").GetProperty("path").GetString())
        );
    }

    [Fact]
    public async Task An_alert_can_be_called_after_what_stops_and_says_whether_it_is_new()
    {
        _shop.Write("deploy/app.yaml", Shop.WithWeb(2));
        await _shop.AskAsync("baseline", "create");
        _shop.Write("deploy/app.yaml", Shop.Manifest);
        var run = JsonElement
            .Parse((await _shop.ScanAsync("--format", "sarif", "--sarif-titles", "finding", "--new-only")).Out)
            .GetProperty("runs")[0];
        var alerts = run.GetProperty("results")
            .EnumerateArray()
            .Select(result =>
                $"{result.GetProperty("baselineState")} {result.GetProperty("ruleId")} {run.GetProperty("tool").GetProperty("driver").GetProperty("rules")[result.GetProperty("ruleIndex").GetInt32()].GetProperty("shortDescription").GetProperty("text")}"
            );
        Assert.Superset(
            new HashSet<string>
            {
                "unchanged SPOF7001/orders-db Single point of failure: orders-db takes down web.",
                "new SPOF7001/web Single point of failure: web.",
            },
            alerts.ToHashSet()
        );
    }

    [Fact]
    public async Task Comment_summary_and_annotations_keep_their_limits_with_five_thousand_findings()
    {
        var sample = await Scanned.SampleAsync("FragileShop");
        ImmutableArray<Finding> many =
        [
            .. Enumerable
                .Range(0, 5000)
                .Select(i => sample.Findings[0] with { Fingerprint = $"{i:x16}", Message = new string('語', 300) }),
        ];
        var assessment = Comparison.Compare(sample with { Findings = many }, Baseline.Empty);
        using StringWriter comment = new(),
            summary = new(),
            annotations = new();

        new MarkdownReport(assessment, new("1.0")).WriteComment(comment, CommentWhen.Changed);
        new MarkdownReport(assessment, new("1.0")).WriteSummary(summary);
        LogLines.WriteGitHub(annotations, assessment, new("1.0"));

        Assert.InRange(comment.ToString().Length, 30_000, 60_000);
        Assert.InRange(Encoding.UTF8.GetByteCount(summary.ToString()), 60_000, 900 * 1024);
        Assert.Contains("The rest does not fit here", comment.ToString(), StringComparison.Ordinal);
        Assert.Equal("::error::4991 more in the summary", annotations.ToString().TrimEnd().Split('\n')[9..].Single());
    }

    [Theory]
    [InlineData("json")]
    [InlineData("html")]
    [InlineData("sarif")]
    public async Task The_same_files_give_the_same_bytes_in_another_folder(string format)
    {
        using var other = new TemporaryFolder().With("a/shop/app.yaml", Shop.Manifest).With("b/c/shop/app.yaml", Shop.Manifest);
        var here = await Shop.RunAsync("scan", other["a/shop"], "--format", format);
        var there = await SpofProcess.RunAsync(
            ["scan", other["b/c/shop"], "--format", format],
            new Dictionary<string, string> { ["TZ"] = "Asia/Tokyo", ["LANG"] = "de_DE.UTF-8" }
        );
        Assert.Equal(here.Out, there.Out);
    }

    [Fact]
    public async Task A_result_is_drawn_again_as_the_scan_drew_it()
    {
        var (_, page, _) = await _shop.ScanAsync("--format", "html", "-o", _shop.Path("spof.json"));
        Assert.Equal(page, (await Shop.RunAsync("report", _shop.Path("spof.json"), "--format", "html")).Out);
    }

    [Fact]
    public async Task Graphviz_draws_the_graph_and_the_name_as_it_is()
    {
        _shop.Write("graph.dot", await HostileAsync("graph", "--format", "dot"));
        var (code, json, error) = await Programs.RunAsync(_shop.Folder, ["dot", "-Tjson", "graph.dot"]);
        Assert.True(code == 0, error);
        Assert.Equal(
            (2, 1),
            (
                JsonElement.Parse(json).GetProperty("objects").GetArrayLength(),
                JsonElement.Parse(json).GetProperty("edges").GetArrayLength()
            )
        );
    }

    [Fact]
    public async Task Edges_of_GraphML_and_needs_of_Backstage_lead_to_what_they_declare()
    {
        var graph = XElement
            .Parse(await HostileAsync("graph", "--format", "graphml"))
            .Elements()
            .Last()
            .Elements()
            .ToLookup(e => e.Name.LocalName);
        Assert.Contains(
            Assert.Single(graph["edge"]).Attribute("target")!.Value,
            graph["node"].Select(n => n.Attribute("id")!.Value)
        );

        var entities = YamlReader
            .Read("catalog.yaml", await HostileAsync("graph", "--format", "backstage"))
            .Documents.ToDictionary(d => d["kind"]!.Text!);
        Assert.All(entities.Values, entity => Assert.Matches("^[a-z0-9]+([-_][a-z0-9]+)*$", entity["metadata"]!["name"]!.Text));
        Assert.Equal(
            "resource:" + entities["Resource"]["metadata"]!["name"]!.Text,
            entities["Component"]["spec"]!["dependsOn"]!.Items[0].Text
        );
    }

    [Fact]
    public async Task A_name_ends_no_text_of_Structurizr_and_asks_for_no_variable()
    {
        var text = await HostileAsync("graph", "--format", "structurizr");
        Assert.DoesNotContain("${", text, StringComparison.Ordinal);
        Assert.All(text.Split('\n').Where(line => line.Contains("= container", StringComparison.Ordinal)), line =>
            Assert.Equal(8, line.Count(c => c == '"'))
        );
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 3)]
    [InlineData(9, 11)]
    public async Task A_focus_keeps_what_lies_within_so_many_links(int depth, int parts)
    {
        var sample = await Scanned.SampleAsync("FragileShop");
        var text = GraphExport.Text(
            sample,
            sample.System.JudgedTargets.Single(),
            GraphFormat.Mermaid,
            ["k8s:shop/StatefulSet/orders-db"],
            depth
        )!;
        Assert.Equal(parts, text.Split("<br>").Length - 1);
    }
}
