using System.Formats.Tar;
using System.IO.Compression;
using System.Text.RegularExpressions;
using Spof.Files;
using Spof.Manifests.Expressions;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;
using Spof.Model;

namespace Spof.Manifests.Tests.Scanning;

/// <summary>Verifies that all evaluators share one step budget. The tests use small inputs and a small budget.</summary>
public sealed class BudgetTests
{
    /// <summary>Allows 400,000 steps for the scan, and therefore 100,000 for the first unit.</summary>
    private const double Small = 0.01;

    private const string Deployment = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec: { replicas: 1, template: { spec: { containers: [{ name: web, image: web }] } } }
        """;

    /// <summary>About 40,000 steps.</summary>
    private const string Loop = "{{ range 40000 }}{{ end }}";

    private const string LongLoop = "{{ range 400000 }}{{ end }}";

    private static readonly SourcePosition Unit = new("unit.yaml", 1);

    [Theory]
    [InlineData("contains $part $text")]
    [InlineData("replace $part `` $text")]
    [InlineData("splitList $part $text")]
    [InlineData("trimAll $part $text")]
    public void A_search_costs_the_text_length_times_the_pattern_length(string call)
    {
        AssertStoppedOnlyAt(100, 10_000, length =>
            CreateChart("a", "{{ $text := repeat 20000 `a` }}{{ $part := repeat " + length + " `b` }}{{ $_ := " + call + " }}")
        );
    }

    [Fact]
    public void A_replacement_costs_the_length_of_its_result() =>
        AssertStoppedOnlyAt(10, 1000, length =>
            CreateChart("a", "{{ $_ := regexReplaceAll `a` (repeat 2000 `a`) (repeat " + length + " `b`) }}")
        );

    [Theory]
    [InlineData("b32enc")]
    [InlineData("nospace")]
    [InlineData("quote")]
    [InlineData("toJson")]
    public void A_character_by_character_function_is_charged_per_character(string function) =>
        AssertStoppedOnlyAt(1000, 250_000, length =>
            CreateChart("a", "{{ $_ := repeat " + length + " `a` | " + function + " }}")
        );

    [Fact]
    public void A_variable_lookup_is_charged_for_each_variable_that_it_scans() =>
        AssertStoppedOnlyAt(1, 1000, count =>
            CreateChart(
                "a",
                "{{ $first := 1 }}" + Repeat(count, i => "{{ $v" + i + " := 1 }}") + "{{ range 2000 }}{{ $_ := $first }}{{ end }}"
            )
        );

    [Fact]
    public void The_templates_of_a_chart_share_its_steps() =>
        AssertStoppedOnlyAt(2, 3, count => CreateChart("a", [.. Enumerable.Repeat(Loop, count)]));

    [Fact]
    public void Templates_that_resume_after_a_stop_leave_steps_for_other_charts()
    {
        var model = Read(
            Small,
            [
                .. CreateChart("a", [.. Enumerable.Repeat(LongLoop, 50)]),
                .. CreateChart("b", "{{ range 10000 }}{{ end }}" + Deployment),
            ]
        );

        Assert.All(model.Gaps, gap => Assert.StartsWith("a/", gap.At.Path, StringComparison.Ordinal));
        Assert.Contains(model.Gaps, gap => gap.IsOverLimit);
        Assert.Single(model.Targets.SelectMany(target => target.Workloads));
    }

    [Fact]
    public void All_charts_share_the_steps_of_the_scan() =>
        AssertStoppedOnlyAt(5, 8, count => Enumerable.Range(0, count).SelectMany(i => CreateChart($"c{i}", Loop)));

    [Fact]
    public void Many_charts_at_the_limit_leave_steps_for_a_small_chart()
    {
        var expensive = Enumerable.Range(0, 12).SelectMany(i => CreateChart($"c{i}", LongLoop));

        var model = Read(Small, [.. expensive, .. CreateChart("z", Deployment)]);

        Assert.Equal(12, model.Gaps.Count(gap => gap.IsOverLimit));
        Assert.Equal("web", Assert.Single(model.Targets.SelectMany(target => target.Workloads)).Name);
    }

    [Fact]
    public void A_variant_that_is_stopped_is_a_gap_of_the_scan()
    {
        var model = Read(
            Small,
            [
                .. CreateChart("a", Deployment, "{{ if .Values.loops }}" + LongLoop + "{{ end }}"),
                ("a/values-dev.yaml", "loops: true"),
            ]
        );

        Assert.Equal("a/values-dev.yaml", Assert.Single(model.Gaps, gap => gap.IsOverLimit).At.Path);
    }

    [Fact]
    public void Each_rendered_object_is_charged_for_its_analysis() =>
        AssertStoppedOnlyAt(100, 400, count =>
            CreateChart(
                "a",
                "{{ range " + count + " }}\n---\napiVersion: v1\nkind: Service\nmetadata:\n  name: s{{ . }}\n{{ end }}"
            )
        );

    [Fact]
    public void A_packaged_chart_is_charged_for_its_unpacked_size()
    {
        using var tree = new TempTree([.. CreateChart("a", Deployment), ("a/charts/sub.tgz", "")]);
        using (
            var archive = new TarWriter(
                new GZipStream(File.Create(Path.Join(tree.Root, "a/charts/sub.tgz")), CompressionLevel.Optimal)
            )
        )
        {
            archive.WriteEntry(
                new PaxTarEntry(TarEntryType.RegularFile, "sub/Chart.yaml")
                {
                    DataStream = new MemoryStream("name: sub"u8.ToArray()),
                }
            );
            archive.WriteEntry(
                new PaxTarEntry(TarEntryType.RegularFile, "sub/data") { DataStream = new MemoryStream(new byte[2_000_000]) }
            );
        }

        Assert.Contains(tree.Read(options => options with { Budget = new(Small) }).Gaps, gap => gap.IsOverLimit);
        Assert.Empty(tree.Read().Gaps);
    }

    [Fact]
    public void A_rename_is_charged_for_every_object_and_its_earlier_names() =>
        AssertStoppedOnlyAt(5, 100, count =>
            CreateOverlay(20, "transformers:\n" + Repeat(count, _ => "- |\n  kind: PrefixTransformer\n  prefix: x\n"))
        );

    [Theory]
    [InlineData(249, false)]
    [InlineData(1000, true)]
    public void A_rename_cannot_create_an_arbitrarily_long_name(int length, bool isRefused)
    {
        var model = Read(1, [.. CreateOverlay(1, "nameSuffix: " + new string('x', length))]);

        Assert.Equal(
            isRefused,
            model.Gaps.Any(gap => gap.IsError && gap.Reason.Contains("name is longer", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void Stacks_read_after_the_budget_is_exhausted_are_gaps_and_not_internal_errors()
    {
        const string Stack = "AWSTemplateFormatVersion: '2010-09-09'\nResources: { Queue: { Type: AWS::SQS::Queue } }";

        var model = Read(1e-9, [("a/stack.yaml", Stack), ("b/stack.yaml", Stack)]);

        Assert.Equal(["a/stack.yaml", "b/stack.yaml"], model.Gaps.Select(gap => gap.At.Path).Distinct());
        Assert.All(model.Gaps, gap => Assert.True(gap.IsOverLimit));
    }

    [Fact]
    public void A_selector_is_charged_for_each_pattern() =>
        AssertStoppedOnlyAt(2, 20, count =>
            CreateOverlay(
                1,
                "replacements:\n- sourceValue: x\n  targets:\n" + Repeat(count, i => $"  - select: {{ name: 'n{i}.*' }}\n")
            )
        );

    [Fact]
    public void A_patch_is_charged_for_the_data_that_it_copies() =>
        AssertStoppedOnlyAt(5, 12, count =>
            CreateOverlay(
                1,
                "patches:\n- target: { kind: Deployment }\n  patch: |\n"
                    + Repeat(count, i => $"    - {{ op: copy, from: /spec, path: /spec/x{i} }}\n")
            )
        );

    [Fact]
    public void CloudFormation_loops_are_charged_for_each_entry() => AssertStoppedOnlyAt(5, 30, count =>
        {
            var items = string.Join(", ", Enumerable.Range(0, count).Select(i => $"n{i}"));
            var template = $$"""
                AWSTemplateFormatVersion: "2010-09-09"
                Transform: AWS::LanguageExtensions
                Resources:
                  Fn::ForEach::Outer:
                    - A
                    - [{{items}}]
                    - Fn::ForEach::Inner:
                        - B
                        - [{{items}}]
                        - Queue${A}${B}: { Type: AWS::SQS::Queue }
                """;
            return [("stack.yaml", template)];
        });

    [Fact]
    public void Terraform_modules_and_charts_share_the_steps_of_the_scan()
    {
        const string Module = """
            provider "aws" {}
            locals { cells = [for a in range(1000) : [for b in range(1000) : a]] }
            resource "aws_db_instance" "db" { count = length(local.cells) }
            """;
        var chart = CreateChart("a", Loop, Loop).ToArray();

        Assert.Empty(Read(Small, chart).Gaps);
        Assert.Contains(Read(Small, [.. chart, ("infra/main.tf", Module)]).Gaps, gap =>
            gap.IsOverLimit && gap.At.Path.StartsWith("a/", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void YAML_aliases_are_charged_for_their_expanded_text() =>
        AssertStoppedOnlyAt(10, 200, count =>
            [
                (
                    "compose.yaml",
                    $"x-text: &text {new string('a', 10_000)}\nservices:\n  web:\n    image: web\n    command: [{Repeat(count, _ => "*text, ")}]"
                ),
            ]
        );

    [Fact]
    public void The_budget_grows_with_the_input_but_not_with_symbolic_links_to_it()
    {
        using var tree = new TempTree([
            .. CreateChart("a", Loop, Loop, Loop),
            ("data/first.yaml", "text: " + new string('x', 100_000)),
        ]);
        bool IsStopped() => tree.Read(options => options with { Budget = new(Small) }).Gaps.Any(gap => gap.IsOverLimit);
        var (original, others) = (
            Path.Join(tree.Root, "data/first.yaml"),
            Enumerable.Range(0, 4).Select(i => Path.Join(tree.Root, $"data/{i}.yaml")).ToList()
        );

        others.ForEach(path => SymbolicLinks.CreateToFile(path, original));
        Assert.True(IsStopped());

        others.ForEach(File.Delete);
        others.ForEach(path => File.Copy(original, path));
        Assert.False(IsStopped());
    }

    [Fact]
    public void A_rejected_charge_is_not_deducted_from_the_scan_budget()
    {
        var scan = new ScanBudget(Small);
        var before = scan.StepsLeft;
        var unit = new ManifestBudget(scan, cancellation: TestContext.Current.CancellationToken).CreateUnitBudget(Unit, "test");

        Assert.True(Assert.Throws<EvaluationException>(() => unit.Spend(long.MaxValue)).IsFatal);
        Assert.Throws<EvaluationException>(() => unit.Spend());
        Assert.Equal(before, scan.StepsLeft);
    }

    [Fact]
    public void The_monitor_stops_only_the_unit_that_is_running()
    {
        var scan = new ScanBudget();
        using var work = scan.StartMonitoring("reading");
        var shared = new ManifestBudget(scan, work, TestContext.Current.CancellationToken);
        var (first, second) = (shared.CreateUnitBudget(Unit, "test"), shared.CreateUnitBudget(new("other.yaml", 1), "test"));

        first.Spend();
        work.Stop("memory");

        Assert.Throws<EvaluationException>(() => first.Spend());
        second.Spend();
        var gap = Assert.Single(shared.ListMissingGaps([]));
        Assert.Equal(Unit, gap.At);
        Assert.Contains("limit on memory", gap.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_search_that_times_out_stops_its_unit()
    {
        var reading = new ManifestScanContext(new ScannedFiles(".", [], 0), "Production");

        new RenderContext(reading, "Helm", Unit).RunStep(Unit, () => throw new RegexMatchTimeoutException());
        new EvaluationContext(reading, new(), "Terraform", new("main.tf", 1)).RunIsolated(null, () =>
            throw new RegexMatchTimeoutException()
        );

        var gaps = reading.ToModel().Gaps;
        Assert.Equal(["main.tf", Unit.Path], gaps.Select(gap => gap.At.Path));
        Assert.All(gaps, gap => Assert.True(gap is { IsOverLimit: true, IsInternalError: false }));
    }

    [Theory]
    [InlineData(100, false)]
    [InlineData(3000, true)]
    public void The_depth_of_a_pipeline_is_counted(int stages, bool isTooDeep)
    {
        var model = Read(1, [.. CreateChart("a", "{{ $_ := true" + Repeat(stages, _ => " | not") + " }}")]);

        Assert.Equal(isTooDeep, model.Gaps.Any(gap => gap.Reason.Contains("nests deeper", StringComparison.Ordinal)));
    }

    /// <summary>The small input fits the small budget. The large one needs the default budget.</summary>
    private static void AssertStoppedOnlyAt(int small, int large, Func<int, IEnumerable<(string, string)>> createFiles)
    {
        Assert.DoesNotContain(Read(Small, [.. createFiles(small)]).Gaps, gap => gap.IsError);
        Assert.Contains(Read(Small, [.. createFiles(large)]).Gaps, gap => gap is { IsOverLimit: true, IsError: true });
        Assert.DoesNotContain(Read(1, [.. createFiles(large)]).Gaps, gap => gap.IsError);
    }

    private static ManifestModel Read(double factor, (string, string)[] files)
    {
        using var tree = new TempTree(files);
        return tree.Read(options => options with { Budget = new(factor) });
    }

    private static IEnumerable<(string, string)> CreateChart(string name, params string[] templates) =>
        templates.Select((text, i) => ($"{name}/templates/t{i}.yaml", text)).Append(($"{name}/Chart.yaml", $"name: {name}"));

    private static IEnumerable<(string, string)> CreateOverlay(int objects, string fields) =>
        [
            ("kustomization.yaml", "resources: [objects.yaml]\n" + fields),
            (
                "objects.yaml",
                Repeat(objects, i =>
                    Deployment.Replace("{ name: web }", $"{{ name: web{i} }}", StringComparison.Ordinal) + "\n---\n"
                )
            ),
        ];

    private static string Repeat(int count, Func<int, string> createPart) =>
        string.Concat(Enumerable.Range(0, count).Select(createPart));
}
