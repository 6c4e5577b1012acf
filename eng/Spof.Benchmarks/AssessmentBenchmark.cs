using System.Globalization;
using Spof.Analysis;
using Spof.Analysis.Availability;
using Spof.Analysis.Graphs;
using Spof.Benchmarks.Systems;
using Spof.Model.Json;

namespace Spof.Benchmarks;

/// <summary>
/// Measures the full assessment of large systems, in CPU seconds of one run: cut sets with their explanations and findings, the
/// availability of every entry point, and <c>spof.json</c>.
/// </summary>
internal sealed class AssessmentBenchmark(TextWriter output)
{
    private static readonly SystemShape[] Shapes =
    [
        new("M1", Ports: 48, Services: 10_000, Entries: 10_000),
        new("M2", Ports: 64, Services: 5_000, Entries: 5_000),
        new("M3 large", Ports: 48, Services: 10_000, Entries: 50, HasDependencies: true),
    ];

    public void Run(string? only)
    {
        output.WriteLine("| model | components | entry points | findings | analysis | availability | exact | spof.json | MB |");
        output.WriteLine("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
        foreach (var shape in Shapes.Where(s => only is null || s.Name == only))
        {
            var system = SystemGenerator.Create(shape);
            var target = system.Targets[0];
            var (analysis, assessment) = Measure(() =>
                SystemAnalyzer.Analyze(
                    system,
                    new AnalysisOptions { ShouldEstimateAvailability = false, ShouldRecommendFixes = false },
                    CancellationToken.None
                )
            );
            var (estimating, availability) = Measure(() =>
                AvailabilityAnalysis.Estimate(new TargetIndex(target), AvailabilityDefaults.Default)
            );
            var (writing, length) = Measure(() =>
            {
                using var file = new MemoryStream();
                SpofJson.Write(file, assessment with { Targets = [assessment.Targets[0] with { Availability = availability }] });
                return file.Length;
            });
            output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {shape.Name} | {target.Components.Length} | {target.EntryPoints.Length} | {assessment.Findings.Length} | {analysis:F1} | {estimating:F1} "
                        + $"| {availability.EntryPoints.Count(e => e.InexactReason is null)} of {availability.EntryPoints.Length} | {writing:F1} | {length / 1e6:F0} |"
                )
            );
        }
    }

    private static (double Seconds, T Answer) Measure<T>(Func<T> ask)
    {
        // Measure the whole process, because deep trees are solved on separate threads.
        var start = Environment.CpuUsage.TotalTime;
        var answer = ask();
        return ((Environment.CpuUsage.TotalTime - start).TotalSeconds, answer);
    }
}
