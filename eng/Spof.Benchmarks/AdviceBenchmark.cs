using System.Globalization;
using Spof.Analysis;
using Spof.Analysis.Recommendations;
using Spof.Benchmarks.Systems;

namespace Spof.Benchmarks;

/// <summary>
/// Measures the warm cost of advice on generated data centers, in process CPU seconds, and compares it with the cost of the
/// assessment.
/// </summary>
internal sealed class AdviceBenchmark(TextWriter output)
{
    private const int Runs = 3;

    private static readonly SystemShape[] Shapes =
    [
        new("small", Ports: 16, Services: 1_000, Entries: 10, HasDependencies: true),
        new("large", Ports: 32, Services: 5_000, Entries: 20, HasDependencies: true),
    ];

    public void Run(string? only)
    {
        output.WriteLine("| system | components | entry points | assessment CPU s | changes | advice CPU s |");
        output.WriteLine("| --- | ---: | ---: | ---: | ---: | ---: |");
        foreach (var shape in Shapes.Where(s => only is null || s.Name == only))
        {
            var system = SystemGenerator.Create(shape);
            var target = system.Targets[0];
            var (analysis, assessment) = MeasureFastest(() =>
                SystemAnalyzer.Analyze(
                    system,
                    new AnalysisOptions { ShouldRecommendFixes = false, ShouldEstimateAvailability = false },
                    CancellationToken.None
                )
            );
            var (advising, advice) = MeasureFastest(() =>
                SystemAnalyzer
                    .RecommendFixes(assessment, target.Id, PriceList.Default, budget: null, CancellationToken.None)
                    .Advice
            );
            output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {shape.Name} | {target.Components.Length} | {target.EntryPoints.Length} | {analysis:F2} | {advice.Length} | {advising:F2} |"
                )
            );
        }
    }

    private static (double Seconds, T Answer) MeasureFastest<T>(Func<T> ask)
    {
        var answer = ask();
        var best = TimeSpan.MaxValue;
        for (var i = 0; i < Runs; i++)
        {
            var start = Environment.CpuUsage.TotalTime;
            answer = ask();
            var spent = Environment.CpuUsage.TotalTime - start;
            best = spent < best ? spent : best;
        }

        return (best.TotalSeconds, answer);
    }
}
