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
    private static readonly FixOptions Options = new() { AllowsUnsafe = true };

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

    [Fact]
    public async Task A_program_uses_the_package_and_the_helper_that_the_fix_of_its_library_adds()
    {
        const string Properties =
            "<PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>";
        using var folder = new FixFolder(
            ("Rates/Rates.csproj", $"<Project Sdk='Microsoft.NET.Sdk'>{Properties}</Project>"),
            ("Rates/Clients/Rates.cs", CreateClient("Rates", "api.exchangerate.host")),
            (
                "Web/Web.csproj",
                $"<Project Sdk='Microsoft.NET.Sdk.Web'>{Properties}<ItemGroup><ProjectReference Include='../Rates/Rates.csproj' /></ItemGroup></Project>"
            ),
            ("Web/Taxes/Taxes.cs", CreateClient("Taxes", "api.taxjar.com")),
            (
                "Web/Program.cs",
                "var app = WebApplication.Create(args);\napp.MapGet(\"/rates\", () => Rates.Client.GetAsync());\napp.MapGet(\"/taxes\", () => Taxes.Client.GetAsync());\napp.Run();\n"
            )
        );

        await folder.WriteAsync("SPOF3001", "--unsafe");

        Assert.Equal(["Rates/Clients/Rates.cs", "Rates/Rates.csproj", "Web/Taxes/Taxes.cs"], folder.ChangedPaths);
        Assert.Single(Directory.GetFiles(folder.Root, "HttpRetries*.cs", SearchOption.AllDirectories));

        static string CreateClient(string name, string host) =>
            $"namespace {name};\npublic static class Client\n{{\n    private static readonly HttpClient Http = new HttpClient();\n    public static Task<string> GetAsync() => Http.GetStringAsync(\"https://{host}/v1\");\n}}\n";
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

    private static async Task<(List<FindingFix> Fixes, int ScanCount)> CompareWithFixesAloneAsync(FixFolder folder)
    {
        var request = new ScanRequest
        {
            Folder = folder.Root,
            Root = folder.Root,
            Settings = SpofSettings.Default,
            Compilations = new(),
        };
        var scanner = new CountingScanner(new(request));
        var system = new EditedSystem(
            scanner,
            await ScanPipeline.RunEditableAsync(request, request.CreateBudget(), null, Cancellation)
        );
        var findings = system.Selector.ListFindings().Where(finding => finding.Level >= FindingLevel.Warning).ToList();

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
