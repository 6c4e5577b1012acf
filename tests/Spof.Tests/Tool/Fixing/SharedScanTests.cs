using Spof.Code;
using Spof.Files;
using Spof.Fixing;
using Spof.Model;
using Spof.Tool.Scanning;
using static Spof.Tool.Tests.Fixing.FixFolder;

namespace Spof.Tool.Tests.Fixing;

/// <summary>Tests that edits which share a scan get the results that they would get alone.</summary>
public sealed class SharedScanTests
{
    private const string Properties =
        "<PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>";

    private const string SharedStandby = """
        resource "aws_db_instance" "db" {
          for_each   = toset(["orders", "users", "mail"])
          identifier = each.key
          engine     = "postgres"
          multi_az   = false
        }

        """;

    private static readonly FixOptions Options = new() { AllowsUnsafe = true, AllowsUnsafeNotes = true };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(3)]
    [InlineData(12)]
    public async Task Workloads_in_one_file_need_the_same_few_scans_however_many_they_are(int count)
    {
        var manifests = Enumerable
            .Range(0, count)
            .Select(index => $"{Deployment}---\n{FixFolder.Service}".Replace("web", $"web{index}"));
        using var folder = new FixFolder(("all.yaml", string.Join("---\n", manifests)));

        var (fixes, scanCount) = await CompareWithFixesAloneAsync(folder);
        await folder.WriteAsync("--unsafe");

        Assert.Equal((count, 2), (fixes.Count(fix => fix.Steps.Length == 2), scanCount));
        Assert.Equal(count, folder.Read("all.yaml").AsSpan().Count("replicas: 2"));
        Assert.Equal(count, folder.Read("all.yaml").AsSpan().Count("minDomains: 2"));
    }

    [Fact]
    public async Task A_value_that_two_databases_share_blocks_only_their_edits()
    {
        string[] values = ["false", "var.standby", "false", "var.standby", "false"];
        var databases = values.Select(
            (value, index) =>
                $"resource \"aws_db_instance\" \"db{index}\" {{\n  identifier = \"db{index}\"\n  engine = \"postgres\"\n  multi_az = {value}\n}}\n"
        );
        using var folder = new FixFolder(
            ("main.tf", "variable \"standby\" {\n  default = false\n}\n" + string.Concat(databases))
        );

        var (fixes, _) = await CompareWithFixesAloneAsync(folder);

        Assert.Equal(
            ["db0", "db2", "db4"],
            fixes.Where(fix => fix.Status == FixStatus.Fixable).Select(fix => fix.Finding.NodeName).Distinct().Order()
        );
    }

    [Theory]
    [InlineData("api.exchangerate.host", "api.taxjar.com")]
    [InlineData("api.taxjar.com", "api.exchangerate.host")]
    public async Task A_program_uses_the_package_and_the_helper_that_the_fix_of_its_library_adds(
        string libraryHost,
        string ownHost
    )
    {
        using var folder = new FixFolder(
            ("Rates/Rates.csproj", $"<Project Sdk='Microsoft.NET.Sdk'>{Properties}</Project>"),
            ("Rates/Clients/Rates.cs", CreateClient("Rates", libraryHost)),
            (
                "Web/Web.csproj",
                $"<Project Sdk='Microsoft.NET.Sdk.Web'>{Properties}<ItemGroup><ProjectReference Include='../Rates/Rates.csproj' /></ItemGroup></Project>"
            ),
            ("Web/Taxes/Taxes.cs", CreateClient("Taxes", ownHost)),
            ("Web/Program.cs", CreateProgram(["Taxes", "Rates"]))
        );

        await folder.WriteAsync("SPOF3001", "--unsafe");

        Assert.Equal(["Rates/Clients/Rates.cs", "Rates/Rates.csproj", "Web/Taxes/Taxes.cs"], folder.ChangedPaths);
        Assert.Single(Directory.GetFiles(folder.Root, "HttpRetries*.cs", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task A_program_does_not_use_the_internal_helper_of_a_program_that_it_references()
    {
        using var folder = new FixFolder(
            ("Rates/Rates.csproj", $"<Project Sdk='Microsoft.NET.Sdk.Web'>{Properties}</Project>"),
            ("Rates/Rates.cs", CreateClient("Rates", "api.exchangerate.host")),
            ("Rates/Program.cs", CreateProgram(["Rates"])),
            (
                "Web/Web.csproj",
                $"<Project Sdk='Microsoft.NET.Sdk.Web'>{Properties}<ItemGroup><ProjectReference Include='../Rates/Rates.csproj' /></ItemGroup></Project>"
            ),
            ("Web/Taxes.cs", CreateClient("Taxes", "api.taxjar.com")),
            ("Web/Program.cs", CreateProgram(["Taxes"]))
        );

        await folder.WriteAsync("SPOF3001", "--unsafe");

        Assert.Contains("internal static class HttpRetries", folder.Read("Rates/HttpRetries.cs"));
        Assert.Contains("internal static class HttpRetries2", folder.Read("Web/HttpRetries2.cs"));
        Assert.Contains("HttpRetries2.Wrap", folder.Read("Web/Taxes.cs"));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(6)]
    public async Task Code_fixes_in_one_project_share_a_scan_and_a_helper(int count)
    {
        string[] names = [.. Enumerable.Range(0, count).Select(index => $"Vendor{index}")];
        using var folder = CreateWebProject(names);

        var (fixes, scanCount) = await CompareWithFixesAloneAsync(folder, finding => finding.RuleId == "SPOF3001");
        await folder.WriteAsync("SPOF3001", "--unsafe");

        Assert.Equal((count, 1), (fixes.Count(fix => fix.Changes.Any(change => change.IsNewFile)), scanCount));
        Assert.Equal(count + 1, folder.ChangedPaths.Length);
        Assert.Single(Directory.GetFiles(folder.Root, "HttpRetries*.cs", SearchOption.AllDirectories));
        Assert.Equal(1, folder.Read("Web/Web.csproj").AsSpan().Count("<PackageReference"));
    }

    [Fact]
    public async Task A_patch_does_not_show_a_secret_next_to_the_import_of_a_shared_helper()
    {
        const string Secret = "static class Keys { public const string Db = \"Host=db;Password=not-a-real-password\"; }\n";
        using var folder = CreateWebProject(["Rates", "Taxes"]);
        foreach (var name in (string[])["Rates", "Taxes"])
        {
            var path = $"Web/{name}/Client.cs";
            folder.Add(path, folder.Read(path).Replace($"namespace {name};", $"namespace {name}; {Secret}"));
        }

        var patch = await folder.RunAsync("fix", "SPOF3001", "--unsafe", "--format", "diff");

        Assert.Contains("HttpRetries.Wrap", patch);
        Assert.DoesNotContain("not-a-real-password", patch);
    }

    [Fact]
    public async Task All_registrations_of_a_context_are_confirmed_by_one_scan()
    {
        const string Package = "<PackageReference Include='Microsoft.EntityFrameworkCore.SqlServer' Version='10.0.0' />";
        using var folder = new FixFolder(
            ("Web/Web.csproj", $"<Project Sdk='Microsoft.NET.Sdk.Web'>{Properties}<ItemGroup>{Package}</ItemGroup></Project>"),
            (
                "Web/Program.cs",
                """
                using Microsoft.EntityFrameworkCore;

                var builder = WebApplication.CreateBuilder(args);
                var connection = builder.Configuration.GetConnectionString("Shop");
                builder.Services.AddDbContext<Shop>(options => options.UseSqlServer(connection));
                builder.Services.AddDbContextFactory<Shop>(options => options.UseSqlServer(connection));
                var app = builder.Build();
                app.MapPost("/", (Shop shop) => shop.SaveChangesAsync());
                app.Run();

                class Shop(DbContextOptions<Shop> options) : DbContext(options);
                """
            )
        );

        var (fixes, scanCount) = await CompareWithFixesAloneAsync(folder, finding => finding.RuleId == "SPOF2003");
        await folder.WriteAsync("SPOF2003");

        Assert.Equal((1, 1), (fixes.Count, scanCount));
        Assert.Equal(2, folder.Read("Web/Program.cs").AsSpan().Count("new SqlRetryInterceptor()"));
    }

    [Fact]
    public async Task A_client_that_calls_two_servers_gets_one_handler()
    {
        using var folder = new FixFolder(
            ("Web/Web.csproj", $"<Project Sdk='Microsoft.NET.Sdk.Web'>{Properties}</Project>"),
            (
                "Web/Program.cs",
                """
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddHttpClient("shared");
                var app = builder.Build();
                app.MapGet("/rates", (Rates rates) => rates.GetAsync());
                app.MapPost("/taxes", (Taxes taxes) => taxes.PostAsync());
                app.Run();

                class Rates(IHttpClientFactory clients)
                {
                    public Task GetAsync() => clients.CreateClient("shared").GetAsync("https://api.exchangerate.host/v1");
                }

                class Taxes(IHttpClientFactory clients)
                {
                    public Task PostAsync() => clients.CreateClient("shared").PostAsync("https://api.taxjar.com/v2", null);
                }
                """
            )
        );

        await CompareWithFixesAloneAsync(folder, finding => finding.RuleId == "SPOF3001");
        await folder.WriteAsync("SPOF3001", "--unsafe");

        Assert.Equal(1, folder.Read("Web/Program.cs").AsSpan().Count("AddHttpRetries"));
    }

    [Fact]
    public async Task Findings_with_the_same_edit_share_its_scan_even_if_it_is_refused()
    {
        using var folder = new FixFolder(("main.tf", SharedStandby));

        var (fixes, scanCount) = await CompareWithFixesAloneAsync(folder);

        Assert.Equal((3, 1), (fixes.Count(fix => fix.Status == FixStatus.Blocked), scanCount));
    }

    [Theory]
    [InlineData("chart")]
    [InlineData("overlays")]
    [InlineData("roots")]
    public async Task Objects_that_share_a_template_or_a_name_need_no_more_scans_if_they_are_more(string shape)
    {
        using FixFolder few = CreateRepeatedObjects(shape, 2),
            many = CreateRepeatedObjects(shape, 5);

        await CompareWithFixesAloneAsync(few);
        var (_, scansForFew) = await CreatePlanAsync(few);
        var (plan, scansForMany) = await CreatePlanAsync(many);

        Assert.Equal(scansForFew, scansForMany);
        Assert.Single(plan.GetFixes(FixStatus.Fixable).Select(fix => fix.Summary).Distinct());
        Assert.Empty(plan.GetFixes(FixStatus.Blocked));
    }

    [Fact]
    public async Task A_refused_edit_is_not_scanned_again_after_fixes_in_other_files()
    {
        const string Other =
            "resource \"aws_db_instance\" \"other\" {\n  identifier = \"other\"\n  engine = \"postgres\"\n  multi_az = false\n}\n";
        using var alone = new FixFolder(("other.tf", Other));
        using var both = new FixFolder(("other.tf", Other), ("main.tf", SharedStandby));

        var (_, scansForFix) = await CreatePlanAsync(alone);
        var (plan, scanCount) = await CreatePlanAsync(both);

        Assert.Equal(["other.tf"], plan.Changes.Select(change => change.Path));
        Assert.Equal((3, scansForFix + 1), (plan.GetFixes(FixStatus.Blocked).Count(), scanCount));
    }

    [Theory]
    [InlineData("FragileShop")]
    [InlineData("FragileShopChart")]
    [InlineData("LendingCloud")]
    public async Task The_samples_get_the_same_edits(string sample)
    {
        using var folder = CopySample(sample);

        var (fixes, _) = await CompareWithFixesAloneAsync(folder);

        Assert.Contains(fixes, fix => !fix.Steps.IsEmpty);
    }

    [Theory]
    [InlineData("a\nB\nc\nd\n", "x\na\nb\nc\nd\n", "x\na\nB\nc\nd\n")]
    [InlineData("a\nB\nc\nd\n", "a\nb\nC\nd\n", "a\nB\nC\nd\n")]
    [InlineData("A\nb\nc\nd\ne\n", "a\nb\nd\n", "A\nb\nd\ne\n")]
    [InlineData("a\nB\nc\nd\n", "a\nB\nc\nd\n", null)]
    [InlineData("a\nb\nx\nc\nd\n", "a\nb\ny\nc\nd\n", null)]
    [InlineData("a\nb\nx\nc\nd\n", "a\nB\nc\nd\n", null)]
    public void An_edit_moves_to_another_version_unless_that_changes_the_same_place(
        string edited,
        string other,
        string? expected
    ) => Assert.Equal(expected, Spof.Reporting.TextHunk.Rebase(new("file", "a\nb\nc\nd\n", edited), other)?.After);

    /// <summary>Only the names tell the items apart, and the other version has already changed both neighbors.</summary>
    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public void An_edit_among_equal_lines_stays_with_its_item(string lineEnding)
    {
        string Render(Func<int, bool> isEdited) =>
            string.Concat(
                    Enumerable
                        .Range(0, 30)
                        .Select(index => $"s{index}:\n  replicas: {(isEdited(index) ? "2\n  spread: true" : "1")}\n  port: 80\n")
                )
                .ReplaceLineEndings(lineEnding);

        Assert.All(Enumerable.Range(0, 30), own =>
        {
            var change = new FileChange("values.yaml", Render(_ => false), Render(index => index == own));

            Assert.Equal(Render(_ => true), Spof.Reporting.TextHunk.Rebase(change, Render(index => index != own))?.After);
        });
    }

    [Theory]
    [InlineData("A\nb\nc\nd\ne\nf\n", new[] { 1 })]
    [InlineData("a\nb\nc\nD\ne\nf\n", new[] { 4 })]
    [InlineData("a\nb\nC\nd\nE\nf\n", new[] { 3, 5 })]
    [InlineData("a\nb\nc\nd\ne\nf\ng\n", new[] { 7 })]
    [InlineData("a\nb\nc\nd\ne\nf\n", new int[0])]
    public void A_hunk_has_its_line_in_the_whole_file(string edited, int[] lines) =>
        Assert.Equal(
            lines,
            Spof.Reporting.TextHunk.FromChange(new("file", "a\nb\nc\nd\ne\nf\n", edited)).Select(hunk => hunk.Line)
        );

    [Fact]
    public async Task A_confirming_scan_parses_only_the_edited_manifest()
    {
        var other = Deployment.Replace("web", "other");
        var edited = Deployment.Replace("replicas: 1", "replicas: 2");
        using var folder = new FixFolder(("web.yaml", Deployment), ("other.yaml", other));
        var request = CreateRequest(folder);
        var scan = await ScanPipeline.RunEditableAsync(request, request.CreateBudget(), null, Cancellation);
        var (webBefore, otherBefore) = (GetParsed(scan, "web.yaml", Deployment), GetParsed(scan, "other.yaml", other));

        var rescan = await new UnsavedFiles([new(Path.Combine(folder.Root, "web.yaml"), edited)]).RunAsync(() =>
            new Rescanner(request, scan).ScanAsync(scan.Code, includesAdvice: false, Cancellation)
        );

        Assert.Same(otherBefore, GetParsed(rescan, "other.yaml", other));
        Assert.NotSame(webBefore, GetParsed(rescan, "web.yaml", edited));

        static object GetParsed(EditableScan scan, string path, string text) =>
            scan.ParsedYaml.GetOrParse(path, text, () => throw new InvalidOperationException($"The scan did not parse {path}."));
    }

    private static FixFolder CreateRepeatedObjects(string shape, int count)
    {
        var workload = $"{Deployment}---\n{FixFolder.Service}";
        var indexes = Enumerable.Range(0, count);
        var template = workload.Replace("web", "{{ $name }}").Replace("replicas: 1", "replicas: {{ $service.replicas }}");
        const string Module = """
            variable "name" {}
            variable "standby" {}
            resource "aws_db_instance" "db" {
              identifier = var.name
              engine     = "postgres"
              multi_az   = var.standby
            }
            """;
        return shape switch
        {
            "chart" => new(
                ("chart/Chart.yaml", "apiVersion: v2\nname: all\nversion: 1.0.0\n"),
                ("chart/values.yaml", "services:\n" + string.Concat(indexes.Select(i => $"  s{i}:\n    replicas: 1\n"))),
                (
                    "chart/templates/all.yaml",
                    "{{- range $name, $service := .Values.services }}\n---\n" + template + "{{- end }}\n"
                )
            ),
            "overlays" => new([
                ("base/kustomization.yaml", "resources: [web.yaml, shop.yaml]\n"),
                ("base/web.yaml", workload),
                ("base/shop.yaml", workload.Replace("web", "shop")),
                .. indexes.Select(i =>
                    ($"overlays/customer{i}/kustomization.yaml", $"namespace: customer{i}\nresources:\n- ../../base\n")
                ),
            ]),
            _ => new([
                ("modules/db/main.tf", Module),
                .. indexes.Select(i =>
                    (
                        $"prod/team{i}/main.tf",
                        $"module \"db\" {{\n  source = \"../../modules/db\"\n  name = \"db{i}\"\n  standby = false\n}}\n"
                    )
                ),
            ]),
        };
    }

    private static string CreateClient(string name, string host) =>
        $"namespace {name};\npublic static class {name}Client\n{{\n    private static readonly HttpClient Http = new HttpClient();\n    public static Task<string> GetAsync() => Http.GetStringAsync(\"https://{host}/v1\");\n}}\n";

    private static string CreateProgram(string[] clients) =>
        "var app = WebApplication.Create(args);\n"
        + string.Concat(clients.Select(name => $"app.MapGet(\"/{name}\", () => {name}.{name}Client.GetAsync());\n"))
        + "app.Run();\n";

    private static FixFolder CreateWebProject(string[] clients) =>
        new([
            ("Web/Web.csproj", $"<Project Sdk='Microsoft.NET.Sdk.Web'>{Properties}</Project>"),
            ("Web/Program.cs", CreateProgram(clients)),
            .. clients.Select(name => ($"Web/{name}/Client.cs", CreateClient(name, $"api.{name.ToLowerInvariant()}.com"))),
        ]);

    private static bool IsWarningOrError(Finding finding) => finding.Level >= FindingLevel.Warning;

    private static async Task<(FixPlan Plan, int ScanCount)> CreatePlanAsync(FixFolder folder)
    {
        var (system, scanner) = await ScanAsync(folder);
        var plan = await new FixPlanner(system, Options, Cancellation).CreatePlanAsync(IsWarningOrError);
        return (plan, scanner.Count);
    }

    private static ScanRequest CreateRequest(FixFolder folder) =>
        new()
        {
            Folder = folder.Root,
            Root = folder.Root,
            Settings = SpofSettings.Default,
            Compilations = new(),
        };

    private static async Task<(EditedSystem System, CountingScanner Scanner)> ScanAsync(FixFolder folder)
    {
        var request = CreateRequest(folder);
        var scan = await ScanPipeline.RunEditableAsync(request, request.CreateBudget(), null, Cancellation);
        var scanner = new CountingScanner(new(request, scan));
        return (new(scanner, scan), scanner);
    }

    private static async Task<(List<FindingFix> Fixes, int ScanCount)> CompareWithFixesAloneAsync(
        FixFolder folder,
        Func<Finding, bool>? isSelected = null
    )
    {
        var (system, scanner) = await ScanAsync(folder);
        var findings = system.Selector.ListFindings().Where(isSelected ?? IsWarningOrError).ToList();

        var fixes = await new FixBatch(system, Options, Cancellation).FixEachAsync(findings);
        var scanCount = scanner.Count;

        foreach (var fix in fixes)
        {
            var alone = await new FindingFixer(system, fix.Finding, Options, Cancellation).FixAsync();
            Assert.Equal(Describe(alone.Fix), Describe(fix));
        }

        return (fixes, scanCount);
    }

    private static object?[] Describe(FindingFix fix) =>
        [
            fix.Status,
            fix.Summary,
            fix.Refusal?.Reason,
            .. fix.Cautions,
            .. fix.Changes,
            .. fix.Resolves.Select(finding => finding.Fingerprint),
        ];

    private sealed class CountingScanner(Rescanner inner) : IRescanner
    {
        public int Count { get; private set; }

        public ScanRoot Root => inner.Root;

        public IgnoredFiles IgnoredFiles => inner.IgnoredFiles;

        public CodeReaderOptions CreateCodeReaderOptions() => inner.CreateCodeReaderOptions();

        public Task<EditableScan> ScanAsync(CodeModel? code, bool includesAdvice, CancellationToken cancellationToken)
        {
            Count++;
            return inner.ScanAsync(code, includesAdvice, cancellationToken);
        }
    }
}
