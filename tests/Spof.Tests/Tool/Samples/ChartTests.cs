using Spof.Model;

namespace Spof.Tool.Tests.Samples;

/// <summary>Scans FragileShop as a Helm chart and as an AppHost.</summary>
public sealed class ChartTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public ChartTests() => Copy("FragileShopChart", "chart");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_chart_has_the_same_findings_as_the_plain_manifests()
    {
        Copy("FragileShop", "");
        Directory.Delete(Path.Join(_folder.Root, "deploy", "k8s"), recursive: true);
        await File.AppendAllTextAsync(
            Path.Join(_folder.Root, "spof.yml"),
            "inputs: { manifests: { helm: [{ chart: chart, namespace: shop }] } }",
            TestContext.Current.CancellationToken
        );

        var ofChart = await Scanned.ScanFolderAsync(_folder.Root);

        Assert.Empty(ofChart.System.Gaps);
        Assert.Equal(Verdicts(await Scanned.ScanSampleAsync("FragileShop")), Verdicts(ofChart));

        static IEnumerable<string> Verdicts(Assessment assessment) =>
            assessment
                .Findings.Where(f => f.TargetRole == TargetRole.Analyzed)
                .Select(f =>
                    $"{f.RuleId} {f.Level} {f.Verdict} {f.NodeId} {f.Class} {string.Join(',', f.Modes)} {string.Join(',', f.Stops)}"
                )
                .Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task The_AppHost_has_the_same_single_points_of_failure_as_the_plain_manifests()
    {
        Copy("FragileShop", "FragileShop");
        Copy("FragileShopAppHost", "AppHost");
        var request = new Tool.Scanning.ScanRequest
        {
            Folder = _folder["AppHost"],
            Root = _folder.Root,
            Settings = SpofSettings.Default,
        };

        Assert.Equal(
            Points(await Scanned.ScanSampleAsync("FragileShop")),
            Points(await Tool.Scanning.ScanPipeline.RunAsync(request, null, TestContext.Current.CancellationToken))
        );

        static IEnumerable<string> Points(Assessment assessment) =>
            assessment
                .Findings.Where(f => f is { TargetRole: TargetRole.Analyzed, RuleId: "SPOF7001", Level: > FindingLevel.Note })
                .Select(f => $"{f.Level} {f.NodeName} {string.Join(',', f.Modes)}")
                .Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task Evidence_includes_the_template_line_and_the_value_line()
    {
        var edge = (await Scanned.ScanFolderAsync(_folder.Root)).Findings.Single(f =>
            f is { RuleId: "SPOF7001", NodeName: "edge" }
        );

        Assert.Equal(
            [("chart/templates/edge.yaml", "replicas: {{ .Values.edge.replicas }}"), ("chart/values.yaml", "replicas: 1")],
            edge.Chain.TakeLast(2)
                .Select(e => (e.At.Path, File.ReadAllLines(Path.Join(_folder.Root, e.At.Path))[e.At.Line - 1].Trim()))
        );
    }

    [Fact]
    public async Task The_summary_shows_how_a_variant_differs() =>
        Assert.Matches(
            @"Also found: k8s@staging .*\ncatalogue-db has a replica count of 1 in staging and 3 in the analyzed target; 1 more workload\s+differs",
            await ScanAsync("-v", "normal")
        );

    [Theory]
    [InlineData("", "", false)]
    [InlineData("--environment staging", "", true)]
    [InlineData("--target k8s@staging", "", true)]
    [InlineData("--values chart/values-staging.yaml", "", true)]
    [InlineData("--values chart/values-staging.yaml --set catalogueDb.replicas=3", "", false)]
    [InlineData("--set queue.replicas=5,catalogueDb.replicas=1", "", true)]
    [InlineData("--set-json catalogueDb={\"replicas\":1}", "", true)]
    [InlineData("--set catalogueDb.replicas=3 --set-json catalogueDb.replicas=1", "", false)]
    [InlineData("--set-literal catalogueDb.replicas=1", "", true)]
    [InlineData("--set-literal note=a,catalogueDb.replicas=1", "", false)]
    [InlineData("", "{ chart: chart, values: [values-staging.yaml] }", true)]
    [InlineData("", "{ chart: chart, set: [catalogueDb.replicas=1] }", true)]
    public async Task The_user_can_select_the_chart_values(string options, string release, bool isSingle)
    {
        _folder.WithFile("spof.yml", $"inputs: {{ manifests: {{ helm: [{release}] }} }}");
        string[] arguments =
        [
            .. options
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(word => word.Contains('/') ? Path.Join(_folder.Root, word) : word),
        ];

        Assert.Equal(isSingle, await IsCatalogueDbSingleAsync(arguments));
    }

    [Fact]
    public async Task The_set_file_option_reads_a_value_from_a_file() =>
        Assert.True(
            await IsCatalogueDbSingleAsync(
                "--set-file",
                "catalogueDb.replicas=" + _folder.WithFile("count.txt", "1")["count.txt"]
            )
        );

    [Fact]
    public async Task An_unknown_environment_is_rejected()
    {
        var (code, _, error) = await Commands.ShopFixture.RunAsync("scan", _folder.Root, "--environment", "stagin");

        Assert.Equal(2, code);
        Assert.Contains("'stagin' does not appear in the scanned files. Found: staging", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_summary_and_doctor_name_a_chart_dependency_that_is_not_downloaded()
    {
        _folder.WithFile("chart/Chart.yaml", "name: shop\ndependencies: [{ name: search }]\nappVersion: v1");
        Assert.Contains("run 'helm dependency update chart'", await ScanAsync(), StringComparison.Ordinal);
        Assert.Contains(
            "the dependency 'search'",
            (await Commands.ShopFixture.RunAsync("doctor", "--path", _folder.Root)).Out,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("helm: [{ chart: chrat }]", "'chrat' contains no Chart.yaml")]
    [InlineData("helm: [{ chart: chart, values: [env/prod.yaml] }]", "'chart/env/prod.yaml'")]
    [InlineData("kustomize: [overlays/prod]", "'overlays/prod' contains no kustomization")]
    public async Task A_configured_path_that_does_not_exist_does_not_pass_the_scan(string stated, string reason)
    {
        var (code, output, _) = await Commands.ShopFixture.RunAsync(
            "scan",
            _folder.WithFile("spof.yml", $"inputs: {{ manifests: {{ {stated} }} }}").Root,
            "--set",
            "edge.replicas=2"
        );

        Assert.Equal(4, code);
        Assert.Contains(reason, output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_overlay_scanned_without_its_base_reports_only_the_missing_base()
    {
        _folder.WithFile("eu/kustomization.yaml", "resources: [../base]\nreplicas: [{ name: api, count: 2 }]");

        Assert.Contains(
            "is outside the scanned folder",
            Assert.Single((await Scanned.ScanFolderAsync(Path.Join(_folder.Root, "eu"))).System.Gaps).Reason,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("# {{ .Values.none.deep }}", 0)]
    [InlineData("{{ fail \"no\" }}", 4)]
    public async Task A_chart_that_refuses_to_render_does_not_pass_but_a_failing_expression_is_unknown(
        string template,
        int code
    ) =>
        Assert.Equal(
            code,
            (
                await Commands.ShopFixture.RunAsync(
                    "scan",
                    _folder.WithFile("chart/templates/more.yaml", template).Root,
                    "--set",
                    "edge.replicas=2"
                )
            ).Code
        );

    [Theory]
    [InlineData("text")]
    [InlineData("json")]
    [InlineData("sarif")]
    public async Task Passwords_from_values_or_the_command_line_are_not_shown(string format)
    {
        var text = await ScanAsync(
            "--format",
            format,
            "-v",
            "detailed",
            "--set",
            "ordersDb.password=not-a-real-one",
            "--set-json",
            """{"key":"not-a-real="}"""
        );

        Assert.Contains("orders-db", text, StringComparison.Ordinal);
        Assert.DoesNotContain("not-a-real", text, StringComparison.Ordinal);
    }

    private async Task<bool> IsCatalogueDbSingleAsync(params string[] options)
    {
        var json = await ScanAsync([.. options, "--format", "json"]);
        return Model
            .Json.SpofJson.Read(new MemoryStream(System.Text.Encoding.UTF8.GetBytes(json)))
            .Findings.Any(f =>
                f
                    is {
                        RuleId: "SPOF7001",
                        NodeName: "catalogue-db",
                        TargetRole: TargetRole.Analyzed,
                        IsCertainSingleFailure: true
                    }
            );
    }

    private async Task<string> ScanAsync(params string[] options)
    {
        var (code, output, _) = await Commands.ShopFixture.RunAsync(["scan", _folder.Root, .. options]);
        Assert.Equal(1, code);
        return output;
    }

    private void Copy(string sample, string into)
    {
        var source = Checkout.GetSamplePath(sample);
        var paths = Directory
            .EnumerateFiles(source, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(source, file));
        foreach (var path in paths.Where(p => !p.Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj")))
        {
            _folder.WithFile(Path.Join(into, path), File.ReadAllText(Path.Join(source, path)));
        }
    }
}
