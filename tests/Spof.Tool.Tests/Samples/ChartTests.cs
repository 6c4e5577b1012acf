using Spof.Model;

namespace Spof.Tool.Tests.Samples;

/// <summary>FragileShop as a Helm chart, and as an app host.</summary>
public sealed class ChartTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public ChartTests() => Copy("FragileShopChart", "chart");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task It_gives_the_findings_of_the_plain_manifests()
    {
        Copy("FragileShop", "");
        Directory.Delete(Path.Join(_folder.Root, "deploy", "k8s"), recursive: true);
        await File.AppendAllTextAsync(
            Path.Join(_folder.Root, "spof.yml"),
            "inputs: { manifests: { helm: [{ chart: chart, namespace: shop }] } }",
            TestContext.Current.CancellationToken
        );

        var ofChart = await Scanned.FolderAsync(_folder.Root);

        Assert.Empty(ofChart.System.Gaps);
        Assert.Equal(Verdicts(await Scanned.SampleAsync("FragileShop")), Verdicts(ofChart));

        static IEnumerable<string> Verdicts(Assessment assessment) =>
            assessment
                .Findings.Where(f => f.TargetRole == TargetRole.Judged)
                .Select(f =>
                    $"{f.RuleId} {f.Level} {f.Verdict} {f.NodeId} {f.Class} {string.Join(',', f.Modes)} {string.Join(',', f.Stops)}"
                )
                .Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task The_app_host_has_the_single_points_of_the_plain_manifests()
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
            Points(await Scanned.SampleAsync("FragileShop")),
            Points(await Tool.Scanning.Scan.RunAsync(request, null, TestContext.Current.CancellationToken))
        );

        static IEnumerable<string> Points(Assessment assessment) =>
            assessment
                .Findings.Where(f => f is { TargetRole: TargetRole.Judged, RuleId: "SPOF7001", Level: > FindingLevel.Note })
                .Select(f => $"{f.Level} {f.NodeName} {string.Join(',', f.Modes)}")
                .Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task Evidence_names_the_line_of_the_template_and_that_of_the_value()
    {
        var edge = (await Scanned.FolderAsync(_folder.Root)).Findings.Single(f => f is { RuleId: "SPOF7001", NodeName: "edge" });

        Assert.Equal(
            [("chart/templates/edge.yaml", "replicas: {{ .Values.edge.replicas }}"), ("chart/values.yaml", "replicas: 1")],
            edge.Chain.TakeLast(2)
                .Select(e => (e.At.Path, File.ReadAllLines(Path.Join(_folder.Root, e.At.Path))[e.At.Line - 1].Trim()))
        );
    }

    [Fact]
    public async Task The_first_screen_says_how_a_variant_differs() =>
        Assert.Matches(
            @"Also found: k8s@staging .*\ncatalogue-db has a replica count of 1 in staging and 3 in the analyzed target; 1 more workload\s+differs",
            await ScanAsync()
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
    public async Task The_user_says_which_values_count(string options, string release, bool isSingle)
    {
        _folder.With("spof.yml", $"inputs: {{ manifests: {{ helm: [{release}] }} }}");
        string[] arguments =
        [
            .. options
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(word => word.Contains('/') ? Path.Join(_folder.Root, word) : word),
        ];

        Assert.Equal(isSingle, await IsCatalogueDbSingleAsync(arguments));
    }

    [Fact]
    public async Task A_file_gives_a_value() =>
        Assert.True(
            await IsCatalogueDbSingleAsync("--set-file", "catalogueDb.replicas=" + _folder.With("count.txt", "1")["count.txt"])
        );

    [Fact]
    public async Task An_environment_that_nothing_is_named_after_is_refused()
    {
        var (code, _, error) = await Commands.Shop.RunAsync("scan", _folder.Root, "--environment", "stagin");

        Assert.Equal(2, code);
        Assert.Contains("'stagin' does not appear in the scanned files. Found: staging", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_first_screen_and_doctor_name_a_dependency_that_is_not_fetched()
    {
        _folder.With("chart/Chart.yaml", "name: shop\ndependencies: [{ name: search }]\nappVersion: v1");
        Assert.Contains("chart/Chart.yaml:2: Helm: the dependency 'search'", await ScanAsync(), StringComparison.Ordinal);
        Assert.Contains(
            "the dependency 'search'",
            (await Commands.Shop.RunAsync("doctor", "--path", _folder.Root)).Out,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("helm: [{ chart: chrat }]", "'chrat' contains no Chart.yaml")]
    [InlineData("helm: [{ chart: chart, values: [env/prod.yaml] }]", "'chart/env/prod.yaml'")]
    [InlineData("kustomize: [overlays/prod]", "'overlays/prod' contains no kustomization")]
    public async Task A_stated_path_that_leads_nowhere_does_not_pass(string stated, string reason)
    {
        var (code, output, _) = await Commands.Shop.RunAsync(
            "scan",
            _folder.With("spof.yml", $"inputs: {{ manifests: {{ {stated} }} }}").Root,
            "--set",
            "edge.replicas=2"
        );

        Assert.Equal(4, code);
        Assert.Contains(reason, output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_overlay_that_is_scanned_without_its_base_says_so_and_nothing_else()
    {
        _folder.With("eu/kustomization.yaml", "resources: [../base]\nreplicas: [{ name: api, count: 2 }]");

        Assert.Contains(
            "is outside the scanned folder",
            Assert.Single((await Scanned.FolderAsync(Path.Join(_folder.Root, "eu"))).System.Gaps).Reason,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("{{ .Values.none.deep }}", 4)]
    public async Task A_chart_of_which_a_template_fails_does_not_pass(string template, int code) =>
        Assert.Equal(
            code,
            (
                await Commands.Shop.RunAsync(
                    "scan",
                    _folder.With("chart/templates/more.yaml", template).Root,
                    "--set",
                    "edge.replicas=2"
                )
            ).Code
        );

    [Theory]
    [InlineData("text")]
    [InlineData("json")]
    [InlineData("sarif")]
    public async Task No_password_of_the_values_or_of_the_command_line_is_shown(string format)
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
                f is { RuleId: "SPOF7001", NodeName: "catalogue-db", TargetRole: TargetRole.Judged, StopsAlone: true }
            );
    }

    private async Task<string> ScanAsync(params string[] options)
    {
        var (code, output, _) = await Commands.Shop.RunAsync(["scan", _folder.Root, .. options]);
        Assert.Equal(1, code);
        return output;
    }

    private void Copy(string sample, string into)
    {
        var source = Repository.Sample(sample);
        var paths = Directory
            .EnumerateFiles(source, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(source, file));
        foreach (var path in paths.Where(p => !p.Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj")))
        {
            _folder.With(Path.Join(into, path), File.ReadAllText(Path.Join(source, path)));
        }
    }
}
