using System.Xml.Linq;
using Microsoft.CodeAnalysis;
using Spof.Code;
using Spof.Model;
using SpofAnalyzers.Corpus.PublicExamples;
using SpofAnalyzers.Projects;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Corpus.Layers;

/// <summary>Moving code to another project of the same application changes no diagnostic.</summary>
public sealed class LayoutLawTests
{
    private const int SampleInterval = 24;

    public static TheoryData<Layout> Layouts => [.. Enum.GetValues<Layout>()];

    [Theory]
    [MemberData(nameof(Layouts))]
    public Task A_build_of_a_divided_program_has_the_diagnostics_of_the_single_project(Layout layout) =>
        CompareAsync(layout, async application => Describe(await application.BuildAsync(ProgramSplitter.Host)));

    [Theory]
    [MemberData(nameof(Layouts))]
    public Task A_scan_of_a_divided_program_has_the_warnings_of_the_single_project(Layout layout) =>
        CompareAsync(layout, ScanAsync);

    /// <summary>Each layout gets its own sample of the examples. A long run tries all of them.</summary>
    private static async Task CompareAsync(Layout layout, Func<ApplicationTest, Task<string[]>> analyze)
    {
        var examples = PublicExampleRunner
            .All.Where((_, index) => RandomCases.IsLongRun || index % SampleInterval == (int)layout)
            .ToList();
        var comparedCount = 0;
        var differences = new List<string>();
        foreach (var example in examples)
        {
            using var divided = new ApplicationTest();
            ProgramSplitter.Split(example, layout, divided);
            if (divided.GetErrors().Count > 0)
            {
                continue;
            }

            using var single = new ApplicationTest();
            single.Add(
                ProgramSplitter.Host,
                ProjectRole.Host,
                example.Source,
                [.. example.Settings, ("Shared.cs", example.Shared)]
            );
            var expected = await analyze(single);
            var actual = await analyze(divided);
            comparedCount++;
            if (!expected.SequenceEqual(actual))
            {
                differences.Add(
                    $"{example.Rule} {example.Title}: lacks [{string.Join(", ", expected.Except(actual))}], adds [{string.Join(", ", actual.Except(expected))}]"
                );
            }
        }

        Assert.True(differences.Count == 0, $"{differences.Count} of {comparedCount} differ:\n{string.Join("\n", differences)}");
        Assert.InRange(comparedCount, examples.Count / 2, examples.Count);
    }

    private static async Task<string[]> ScanAsync(ApplicationTest application)
    {
        var packageList = Path.Combine(
            Checkout.GetPath("src", "Spof.ReferenceAssemblies.Packages"),
            "Spof.ReferenceAssemblies.Packages.csproj"
        );
        var packages = XElement.Load(packageList).Element("ItemGroup");
        foreach (var project in application.Projects)
        {
            var sdk = project.Role == ProjectRole.Host ? "Microsoft.NET.Sdk.Web" : "Microsoft.NET.Sdk";
            var references = project
                .References.Where(reference => reference.IsProject)
                .Select(reference => Path.GetFileNameWithoutExtension(reference.Path))
                .Select(name => $"""<ProjectReference Include="../{name}/{name}.csproj" />""");
            await File.WriteAllTextAsync(
                project.ProjectPath,
                $"""
                <Project Sdk="{sdk}">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
                  <ItemGroup>{string.Concat(references)}</ItemGroup>
                  {packages}
                </Project>
                """
            );
        }

        var options = new CodeReaderOptions { RootPath = application.Root, ShouldSkipEntryPoints = true };
        var model = await new CodeReader().ReadAsync(options, progress: null, CancellationToken.None);
        return
        [
            .. model.Findings.Where(f => f.Level == FindingLevel.Warning).Select(f => f.RuleId).Order(StringComparer.Ordinal),
        ];
    }

    private static string[] Describe(Diagnostic[] diagnostics) =>
        [.. diagnostics.Select(d => $"{d.Id} {d.Severity} {GetText(d.Location)}").Order(StringComparer.Ordinal)];

    private static string GetText(Location location) =>
        File.ReadAllText(location.GetLineSpan().Path).Substring(location.SourceSpan.Start, location.SourceSpan.Length);
}
