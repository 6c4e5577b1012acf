using Spof.Manifests;
using Spof.Model;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>Verifies that a path in another letter case gives the same result as the exact one.</summary>
public sealed class PathCaseTests
{
    private const string Reference = "@PATH@";

    private const string Bicep = """
        param instances int = 1
        resource plan 'Microsoft.Web/serverfarms@2023-01-01' = {
          name: 'shop-plan'
          sku: { name: 'P1v3', capacity: instances }
        }
        resource web 'Microsoft.Web/sites@2023-01-01' = {
          name: 'shop-web'
          properties: { serverFarmId: plan.id }
        }
        """;

    private const string Terraform = """
        variable "multi_az" { default = true }
        resource "aws_db_instance" "orders" {
          identifier = "orders"
          engine     = "postgres"
          multi_az   = var.multi_az
        }
        """;

    private const string Compose = """
        services:
          web: { image: shop/web, ports: ["80:80"], restart: always }
        """;

    private const string ComposeWithDatabase = Compose + "\n  db: { image: postgres, restart: always }";

    private static readonly (string, string)[] Chart =
    [
        ("chart/Chart.yaml", "{ apiVersion: v2, name: web, version: 1.0.0 }"),
        ("chart/values.yaml", "replicas: 1"),
        (
            "chart/templates/all.yaml",
            ShopFixture.Manifest.Replace("replicas: 1", "replicas: {{ .Values.replicas }}", StringComparison.Ordinal)
        ),
        ("settings/large.yaml", "replicas: 3"),
    ];

    /// <summary>The systems by name. The first file has the reference.</summary>
    private static readonly Dictionary<string, (string Path, string Text)[]> Systems = new()
    {
        ["Bicep using"] = [("main.prod.bicepparam", $"using '{Reference}'\nparam instances = 3"), ("main.bicep", Bicep)],
        ["Bicep extends"] =
        [
            ("main.prod.bicepparam", $"using 'main.bicep'\nextends '{Reference}'"),
            ("shared.bicepparam", "using none\nparam instances = 3"),
            ("main.bicep", Bicep),
        ],
        ["Bicep module"] =
        [
            ("main.bicep", $"module app '{Reference}' = {{ name: 'app', params: {{ instances: 3 }} }}"),
            ("app.bicep", Bicep),
        ],
        ["Terraform module"] =
        [
            ("main.tf", $"module \"db\" {{\n source = \"{Reference}\"\n multi_az = false\n}}"),
            ("db/main.tf", Terraform),
        ],
        ["Kustomize base"] =
        [
            ("prod/kustomization.yaml", $"resources: [{Reference}]\nreplicas: [{{ name: web, count: 3 }}]"),
            ("base/kustomization.yaml", "resources: [app.yaml]"),
            ("base/app.yaml", ShopFixture.Manifest),
        ],
        ["Kustomize patch"] =
        [
            ("kustomization.yaml", $"resources: [app.yaml]\npatches: [{{ path: {Reference} }}]"),
            (
                "scale.yaml",
                "{ apiVersion: apps/v1, kind: Deployment, metadata: { name: web, namespace: shop }, spec: { replicas: 3 } }"
            ),
            ("app.yaml", ShopFixture.Manifest),
        ],
        ["Compose include"] = [("compose.yaml", $"include: [{Reference}]"), ("parts/web.yaml", Compose)],
        ["Compose extends"] =
        [
            ("compose.yaml", $"services:\n  api:\n    extends: {{ file: {Reference}, service: web }}"),
            ("parts/web.yaml", Compose),
        ],
        ["Compose env_file"] =
        [
            (
                "compose.yaml",
                ComposeWithDatabase.Replace("shop/web", $"shop/web, env_file: {Reference}", StringComparison.Ordinal)
            ),
            ("web.env", "DB=postgres://db/orders"),
        ],
        ["Helmfile values"] =
        [
            ("helmfile.yaml", $"releases: [{{ name: web, chart: ./chart, values: [{Reference}] }}]"),
            .. Chart,
        ],
        ["Helmfile chart"] =
        [
            ("helmfile.yaml", $"releases: [{{ name: web, chart: {Reference}, values: [settings/large.yaml] }}]"),
            .. Chart,
        ],
    };

    [Theory]
    [InlineData("Bicep using", "./main.bicep", "./Main.bicep")]
    [InlineData("Bicep extends", "shared.bicepparam", "Shared.bicepparam")]
    [InlineData("Bicep module", "app.bicep", "App.bicep")]
    [InlineData("Terraform module", "./db", "./DB")]
    [InlineData("Kustomize base", "../base", "../Base")]
    [InlineData("Kustomize patch", "scale.yaml", "Scale.yaml")]
    [InlineData("Compose include", "parts/web.yaml", "Parts/Web.yaml")]
    [InlineData("Compose extends", "parts/web.yaml", "Parts/web.yaml")]
    [InlineData("Compose env_file", "web.env", "Web.env")]
    [InlineData("Helmfile values", "settings/large.yaml", "Settings/large.yaml")]
    [InlineData("Helmfile chart", "./chart", "./Chart")]
    public async Task A_reference_in_another_case_is_followed_with_a_note(string system, string exact, string otherCase)
    {
        using var folder = new TemporaryFolder();

        var expected = await ScanAsync(exact);
        Assert.Empty(FindCaseNotes(folder));
        Assert.NotEqual(expected, await ScanAsync(otherCase + "x"));
        Assert.Empty(FindCaseNotes(folder));

        Assert.Equal(expected, await ScanAsync(otherCase));
        Assert.Equal(Systems[system][0].Path, Assert.Single(FindCaseNotes(folder)).At.Path);

        Task<(int, string, string)> ScanAsync(string reference)
        {
            foreach (var (path, text) in Systems[system])
            {
                folder.WithFile(path, text.Replace(Reference, reference, StringComparison.Ordinal));
            }

            return ShopFixture.RunAsync("scan", folder.Root);
        }
    }

    [Theory]
    [InlineData("using './other.bicep'", 2)]
    [InlineData("using 'br/public:avm/res/web/site:0.1.0'", 2)]
    [InlineData("", 1)]
    public void A_parameter_file_without_a_template_is_a_gap(string statement, int line)
    {
        using var folder = new TemporaryFolder()
            .WithFile("main.bicep", Bicep)
            .WithFile("main.bicepparam", $"// Production\n{statement}\nparam instances = 3");

        var gap = Assert.Single(ReadManifests(folder).Gaps);

        Assert.Equal(("main.bicepparam", line, GapKind.Unread), (gap.At.Path, gap.At.Line, gap.Kind));
    }

    [Theory]
    [InlineData("web.env", false)]
    [InlineData("WEB.env", true)]
    public void Of_two_files_that_differ_in_case_only_the_exact_one_is_read(string reference, bool isMissing)
    {
        using var folder = new TemporaryFolder()
            .WithFile("compose.yaml", $"services:\n  web: {{ image: shop/web, env_file: {reference} }}")
            .WithFile("web.env", "A=1");
        Assert.SkipWhen(File.Exists(folder["Web.env"]), "The file system ignores case.");
        folder.WithFile("Web.env", "A=2");

        var model = ReadManifests(folder);

        Assert.Equal(isMissing, model.Gaps.Any(g => g.Reason.Contains("is not in the scanned", StringComparison.Ordinal)));
        Assert.DoesNotContain(model.Inputs, input => input.Path == "Web.env");
    }

    [Fact]
    public void A_writable_data_folder_is_not_taken_for_a_source_folder()
    {
        using var folder = new TemporaryFolder()
            .WithFile("compose.yaml", "services:\n  db: { image: postgres, volumes: ['./data:/var/lib/postgresql/data'] }")
            .WithFile("Data/Order.cs", "class Order;");

        Assert.Empty(FindCaseNotes(folder));
    }

    [Fact]
    public async Task A_kustomization_file_is_found_in_any_case()
    {
        using var shop = new ShopFixture();
        var plain = await shop.ScanAsync();

        shop.Write("deploy/Kustomization.yaml", "resources: [app.yaml]\nreplicas: [{ name: web, count: 3 }]");

        Assert.Contains("'web' runs 1 instance", plain.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("'web' runs 1 instance", (await shop.ScanAsync()).Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("chart/chart.yaml", true)]
    [InlineData("chart/Values.yaml", true)]
    [InlineData("chart/values.yaml", false)]
    [InlineData("other/Values.yaml", false)]
    public void A_file_that_Helm_ignores_because_of_its_case_is_a_gap(string path, bool isGap)
    {
        using var folder = new TemporaryFolder().WithFile("chart/templates/NOTES.txt", "").WithFile(path, "name: web");

        var gaps = ReadManifests(folder).Gaps.Where(g => g.Reason.Contains("only in case", StringComparison.Ordinal));

        Assert.Equal(isGap ? [path] : [], gaps.Select(g => g.At.Path));
    }

    [Theory]
    [InlineData("Spof.yml", 2)]
    [InlineData("SPOF.YAML", 2)]
    [InlineData(".Config/Spof.yml", 2)]
    [InlineData(".Spof/Risks.yml", 2)]
    [InlineData("Spoof.yml", 1)]
    public async Task A_settings_file_is_read_in_any_case(string path, int exitCode)
    {
        using var shop = new ShopFixture();
        shop.Write(path, "unknownKey: 1");

        Assert.Equal(exitCode, (await shop.ScanAsync()).Code);
    }

    [Fact]
    public async Task The_gate_of_a_settings_file_in_another_case_applies()
    {
        using var shop = new ShopFixture();
        shop.Write("Spof.yml", "version: 1\ngate: { failOn: none }");

        Assert.Equal(0, (await shop.ScanAsync()).Code);
    }

    private static ManifestModel ReadManifests(TemporaryFolder folder) =>
        ManifestReader.Read(new() { Root = folder.Root }, TestContext.Current.CancellationToken);

    private static IEnumerable<Gap> FindCaseNotes(TemporaryFolder folder) =>
        ReadManifests(folder)
            .Gaps.Where(g => g.Kind == GapKind.Note && g.Reason.Contains("only in case", StringComparison.Ordinal));
}
