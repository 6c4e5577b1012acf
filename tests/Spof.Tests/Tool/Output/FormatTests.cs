using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Xml.Linq;
using Markdig;
using Spof.Analysis.Changes;
using Spof.Manifests.Yaml;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Tests.Samples;
using ShopFixture = Spof.Tool.Tests.Commands.ShopFixture;

namespace Spof.Tool.Tests.Output;

/// <summary>Parses each output format as its consumers do, including with malicious names.</summary>
public sealed class FormatTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private async Task<string> RunWithMaliciousNameAsync(params string[] command)
    {
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithHostileName());
        var (_, text, error) = command[0] == "scan" ? await _shop.ScanAsync(command[1..]) : await _shop.RunOnFolderAsync(command);
        Assert.True(text.Contains("evil.example", StringComparison.Ordinal), text + error);
        return text;
    }

    [Theory]
    [InlineData("text")]
    [InlineData("msbuild")]
    [InlineData("github")]
    [InlineData("azure")]
    public async Task A_name_cannot_inject_a_pipeline_command(string format)
    {
        var text = await RunWithMaliciousNameAsync("scan", "--format", format, "-v", "detailed");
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
        var markdown = await RunWithMaliciousNameAsync("scan", "--format", "md", "--baseline", _shop.GetPath("empty.json"));
        var page = XElement.Parse(
            $"<body>{Markdig.Markdown.ToHtml(markdown, new MarkdownPipelineBuilder().UsePipeTables().UseAutoLinks().Build())}</body>"
        );

        Assert.Empty(page.Descendants("img"));
        Assert.All(page.Descendants("a"), link =>
            Assert.StartsWith(RuleBook.RepositoryUrl, link.Attribute("href")!.Value, StringComparison.Ordinal)
        );
        Assert.All(page.Descendants("tbody").Elements(), row => Assert.Equal(4, row.Elements().Count()));
        Assert.DoesNotContain(page.DescendantNodes().OfType<XText>(), text =>
            text.Parent!.Name != "code" && text.Value.Contains("@all", StringComparison.Ordinal)
        );
        Assert.DoesNotContain("<img", markdown.Split("```")[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_name_cannot_inject_a_spreadsheet_formula() =>
        Assert.Contains(
            ",SPOF7001,\"'=<img",
            await RunWithMaliciousNameAsync("scan", "--format", "csv"),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task JUnit_marks_findings_that_fail_the_gate_as_failed_and_the_rest_as_skipped()
    {
        var suite = XElement.Parse(await RunWithMaliciousNameAsync("scan", "--format", "junit")).Element("testsuite")!;
        Assert.Equal(
            ["spof gate", "SPOF7001.k8s web"],
            suite
                .Elements()
                .Where(c => c.Element("failure") is not null)
                .Select(c => $"{c.Attribute("classname")!.Value} {c.Attribute("name")!.Value}")
        );
        Assert.Empty(
            XElement
                .Parse(await RunWithMaliciousNameAsync("scan", "--format", "junit", "--fail-on", "none"))
                .Descendants("failure")
        );
    }

    [Fact]
    public async Task Lines_match_editor_problem_matchers_and_paths_start_at_the_root()
    {
        var (_, text, _) = await ShopFixture.RunAsync(
            "scan",
            _shop.GetPath("deploy"),
            "--root",
            _shop.Folder,
            "--format",
            "msbuild"
        );
        Assert.Contains(
            "deploy/app.yaml(5,13): error SPOF7001: 'web' runs 1 instance. If it fails, the service is down. Run two instances on different hosts. [deploy]",
            text.Split('\n')
        );
        Assert.All((await RunWithMaliciousNameAsync("scan", "--format", "msbuild")).TrimEnd().Split('\n'), line =>
            Assert.Matches(@"^\S[^(]*\(\d+,\d+\): (error|warning|info) SPOF\d{4}: [^\[]+ \[[^\]]+\]$", line)
        );
    }

    [Fact]
    public async Task The_GitLab_report_is_an_array_without_a_BOM_and_with_unique_fingerprints()
    {
        await _shop.ScanAsync("-o", "gitlab=" + _shop.GetPath("quality.json"));
        var bytes = await File.ReadAllBytesAsync(_shop.GetPath("quality.json"));
        JsonElement[] issues = [.. JsonElement.Parse(bytes).EnumerateArray()];
        Assert.Equal((byte)'[', bytes[0]);
        Assert.Distinct(issues.Select(i => i.GetProperty("fingerprint").GetString()));
        Assert.Equal(
            ("critical", "deploy/app.yaml"),
            (issues[0].GetProperty("severity").GetString(), issues[0].GetProperty("location").GetProperty("path").GetString())
        );
    }

    [Fact]
    public async Task A_SARIF_alert_can_be_titled_after_its_finding_and_has_a_baseline_state()
    {
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(2));
        await _shop.RunOnFolderAsync("baseline", "create");
        _shop.Write("deploy/app.yaml", ShopFixture.Manifest);
        var run = JsonElement
            .Parse(
                (
                    await _shop.ScanAsync(
                        "--format",
                        "sarif",
                        "--sarif-titles",
                        "finding",
                        "--baseline",
                        _shop.GetPath(".spof/baseline.json")
                    )
                ).Out
            )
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
        var sample = await Scanned.ScanSampleAsync("FragileShop");
        ImmutableArray<Finding> many =
        [
            .. Enumerable
                .Range(0, 5000)
                .Select(i => new Finding(sample.Findings[0])
                {
                    Level = FindingLevel.Error,
                    Fingerprint = $"{i:x16}",
                    Message = new string('語', 300),
                }),
        ];
        var assessment = BaselineComparison.Compare(sample with { Findings = many }, Baseline.Empty);
        using StringWriter comment = new(),
            summary = new(),
            annotations = new();

        new MarkdownReport(assessment, new("1.0")).WriteComment(comment, CommentWhen.Changed);
        new MarkdownReport(assessment, new("1.0")).WriteSummary(summary);
        LogAnnotationWriter.WriteGitHub(annotations, assessment, new("1.0"));

        Assert.InRange(comment.ToString().Length, 300, 60_000);
        Assert.InRange(Encoding.UTF8.GetByteCount(summary.ToString()), 60_000, 900 * 1024);
        Assert.Contains("The rest does not fit here", summary.ToString(), StringComparison.Ordinal);
        Assert.Equal("::error::4991 more in the summary", annotations.ToString().TrimEnd().Split('\n')[9..].Single());
    }

    [Theory]
    [EndToEnd]
    [InlineData("json")]
    [InlineData("html")]
    [InlineData("sarif")]
    public async Task The_same_files_give_the_same_bytes_in_another_folder(string format)
    {
        using var other = new TemporaryFolder()
            .WithFile("a/shop/app.yaml", ShopFixture.Manifest)
            .WithFile("b/c/shop/app.yaml", ShopFixture.Manifest);
        var here = await ShopFixture.RunAsync("scan", other["a/shop"], "--format", format);
        var there = await SpofProcess.RunAsync(
            ["scan", other["b/c/shop"], "--format", format],
            new Dictionary<string, string> { ["TZ"] = "Asia/Tokyo", ["LANG"] = "de_DE.UTF-8" }
        );
        Assert.Equal(here.Out, there.Out);
    }

    [Fact]
    public async Task A_saved_result_renders_the_same_as_the_original_scan()
    {
        // A saved result has no source text, and therefore no edits.
        var (_, page, _) = await _shop.ScanAsync("--format", "html", "--fixes", "none", "-o", _shop.GetPath("spof.json"));
        Assert.Equal(page, (await ShopFixture.RunAsync("scan", "--from", _shop.GetPath("spof.json"), "--format", "html")).Out);
    }

    [Fact]
    public async Task Graphviz_renders_the_graph_with_names_unchanged()
    {
        _shop.Write("graph.dot", await RunWithMaliciousNameAsync("graph", "--format", "dot"));
        var (code, json, error) = await ExternalPrograms.RunAsync(_shop.Folder, ["dot", "-Tjson", "graph.dot"]);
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
    public async Task GraphML_edges_and_Backstage_dependencies_reference_declared_nodes()
    {
        var graph = XElement
            .Parse(await RunWithMaliciousNameAsync("graph", "--format", "graphml"))
            .Elements()
            .Last()
            .Elements()
            .ToLookup(e => e.Name.LocalName);
        Assert.Contains(
            Assert.Single(graph["edge"]).Attribute("target")!.Value,
            graph["node"].Select(n => n.Attribute("id")!.Value)
        );

        var entities = YamlReader
            .Read("catalog.yaml", await RunWithMaliciousNameAsync("graph", "--format", "backstage"))
            .Documents.ToDictionary(d => d["kind"]!.Text!);
        Assert.All(entities.Values, entity => Assert.Matches("^[a-z0-9]+([-_][a-z0-9]+)*$", entity["metadata"]!["name"]!.Text));
        Assert.Equal(
            "resource:" + entities["Resource"]["metadata"]!["name"]!.Text,
            entities["Component"]["spec"]!["dependsOn"]!.Items[0].Text
        );
    }

    [Fact]
    public async Task A_name_cannot_end_a_Structurizr_string_or_reference_a_variable()
    {
        var text = await RunWithMaliciousNameAsync("graph", "--format", "structurizr");
        Assert.DoesNotContain("${", text, StringComparison.Ordinal);
        Assert.All(text.Split('\n').Where(line => line.Contains("= container", StringComparison.Ordinal)), line =>
            Assert.Equal(8, line.Count(c => c == '"'))
        );
    }

    [Fact]
    public async Task The_text_counts_cut_sets_by_size_if_the_order_is_above_two()
    {
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(3));

        Assert.Matches(@"by size\n +1 +2 +3\n.*web.*\(read\w*\) +1 +0 +1\n", (await _shop.ScanInFullAsync("--order", "3")).Out);
        Assert.DoesNotContain("by size", (await _shop.ScanInFullAsync()).Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3, 150, "web|50%|one instance: 1 of 3 instances|75%|carried")]
    [InlineData(2, 150, "web|75%|one instance: 1 of 2 instances|150%|overloaded")]
    [InlineData(1, 50, "web|50%|one instance: 1 of 1 instance||none is left")]
    public async Task The_page_shows_the_load_after_a_failure(int replicas, int load, string row)
    {
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(replicas));
        _shop.Write("spof.yml", $$"""nodes: [{ match: web, capacity: { max: 100, load: {{load}} } }]""");

        var sections = (await ReadPageDataAsync()).GetProperty("targets")[0].GetProperty("estimates").EnumerateArray();

        var table = sections.Single(s => s.GetProperty("title").ValueEquals("Load after a failure")).GetProperty("table");
        Assert.Equal(row, string.Join('|', table.GetProperty("rows")[0].EnumerateArray()));
    }

    [Fact]
    public async Task The_page_lists_an_outage_that_a_change_causes()
    {
        await _shop.RunOnFolderAsync("baseline", "create");
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(0));

        var page = await ReadPageDataAsync("--baseline", _shop.GetPath(".spof/baseline.json"));

        var risk = page.GetProperty("risks").GetProperty("items")[0].GetProperty("block");
        Assert.Equal("error", risk.GetProperty("level").GetString());
        Assert.EndsWith("so it is down.", risk.GetProperty("text").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 3)]
    [InlineData(9, 11)]
    public async Task The_focus_option_keeps_the_nodes_within_the_specified_distance(int depth, int parts)
    {
        var sample = await Scanned.ScanSampleAsync("FragileShop");
        var text = GraphExport.Export(
            sample,
            sample.System.AnalyzedTargets.Single(),
            GraphFormat.Mermaid,
            ["k8s:shop/StatefulSet/orders-db"],
            depth
        )!;
        Assert.Equal(parts, text.Split("<br>").Length - 1);
    }

    /// <summary>Returns the data that the HTML page embeds for its first target.</summary>
    private async Task<JsonElement> ReadPageDataAsync(params string[] options)
    {
        var (_, page, _) = await _shop.ScanAsync(["--format", "html", "--fixes", "none", .. options]);
        var packed = page.Split("""<script id="data" type="text/plain">""")[1].Split('<')[0];
        await using var json = new ZLibStream(new MemoryStream(Convert.FromBase64String(packed)), CompressionMode.Decompress);
        return JsonSerializer.Deserialize<JsonElement>(json);
    }
}
