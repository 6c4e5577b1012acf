using System.Globalization;
using Spof.Benchmarks.Measurement;
using Spof.Benchmarks.Systems;
using Spof.Model;

namespace Spof.Benchmarks;

/// <summary>
/// Measures the cost of all minimal cut sets of order 1 and 2 for every entry point of generated data centers. It times the
/// analysis alone, warm and on one core, and a whole process from model file to results, including startup. The reference solver
/// is measured in the same run.
/// </summary>
/// <param name="scram">The reference solver, or null to skip it.</param>
/// <param name="output">Receives the result table.</param>
internal sealed class CutSetBenchmark(string? scram, TextWriter output)
{
    private const int Runs = 15;
    private const int Changes = 101;
    private const int RunsOfChange = 5;
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(5);

    private static readonly SystemShape[] Shapes =
    [
        new("M1", Ports: 48, Services: 10_000, Entries: 10_000),
        new("M2", Ports: 64, Services: 5_000, Entries: 5_000),
        new("M3 small", Ports: 16, Services: 1_000, Entries: 10, HasDependencies: true),
        new("M3 large", Ports: 48, Services: 10_000, Entries: 50, HasDependencies: true),
        new("M4", Ports: 64, Services: 67_760, Entries: 500, HasDependencies: true),
        new("M4, order 1", Ports: 64, Services: 67_760, Entries: 8_591, HasDependencies: true, MaxOrder: 1),
    ];

    /// <param name="folder">The folder to write the models to.</param>
    /// <param name="only">The name of the model to run, or null for all.</param>
    /// <param name="withFiles">False to measure only the analysis.</param>
    public async Task RunAsync(string folder, string? only, bool withFiles)
    {
        await output.WriteLineAsync(
            "| model | devices | services | entry points | order 1 | order 2 | analysis ms | MB | one change ms | slowest ms |"
                + (withFiles ? " file to answers CPU s | peak MB | SCRAM CPU s | peak MB |" : "")
        );
        await output.WriteLineAsync("| --- |" + string.Concat(Enumerable.Repeat(" ---: |", withFiles ? 13 : 9)));
        foreach (var shape in Shapes.Where(s => only is null || s.Name == only))
        {
            var system = SystemGenerator.Create(shape);
            await MeasureAnalysisAsync(shape, system);
            await MeasureChangesAsync(shape, system);
            if (withFiles)
            {
                await RunFilesAsync(shape, system, folder);
            }

            await output.WriteLineAsync();
        }
    }

    private async Task MeasureAnalysisAsync(SystemShape shape, SystemModel system)
    {
        var compiled = new BenchmarkSystemSolver(system, shape.MaxOrder);
        var before = GC.GetAllocatedBytesForCurrentThread();
        var families = compiled.Solve();
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;
        var best = double.MaxValue;
        for (var i = 0; i < Runs; i++)
        {
            var start = ThreadClock.Now;
            compiled.Solve();
            best = Math.Min(best, ThreadClock.Now - start);
        }

        await output.WriteAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {shape.Name} | {shape.Devices} | {shape.Services} | {shape.Entries} | {families.Sum(f => (long)f.Singles.Length)} | {families.Sum(f => (long)f.Pairs.Length)} | {best * 1000:F1} | {allocated / 1e6:F0} |"
            )
        );
    }

    /// <summary>
    /// Measures the median and maximum time from changed model to results, over random changes of one dependency.
    /// </summary>
    private async Task MeasureChangesAsync(SystemShape shape, SystemModel system)
    {
        if (shape.MaxOrder < 2)
        {
            await output.WriteAsync(" | |");
            return;
        }

        var kept = new IncrementalSystemSolver(system);
        var times = new double[Changes];
        var random = new Random(Changes);
        for (var i = 0; i < Changes; i++)
        {
            var changed = SystemGenerator.ChangeOneDependency(system.Targets[0], random);
            times[i] = double.MaxValue;
            for (var run = 0; run < RunsOfChange; run++)
            {
                var start = ThreadClock.Now;
                kept.SolveAfterChange(changed);
                times[i] = Math.Min(times[i], ThreadClock.Now - start);
            }
        }

        Array.Sort(times);
        await output.WriteAsync(
            string.Create(CultureInfo.InvariantCulture, $" {times[Changes / 2] * 1000:F2} | {times[^1] * 1000:F1} |")
        );
    }

    private async Task RunFilesAsync(SystemShape shape, SystemModel system, string folder)
    {
        var (model, tree) = (Path.Join(folder, "spof.json"), Path.Join(folder, "tree.xml"));
        ModelFile.Write(model, system);
        OpenPsaFile.Write(tree, system);
        Write(
            await ChildProcess.TryRunAsync(
                ChildProcess.ThisProgram,
                ["solve-model", model, Path.Join(folder, "answers.txt")],
                folder,
                TimeLimit
            )
        );
        Write(
            scram is null
                ? null
                : await ChildProcess.TryRunAsync(
                    scram,
                    ["--mocus", "-l", shape.MaxOrder.ToString(CultureInfo.InvariantCulture), tree, "-o", "/dev/null"],
                    folder,
                    TimeLimit
                )
        );
    }

    private void Write(ProcessMeasurement? run) =>
        output.Write(
            run is null
                ? " no answer | |"
                : string.Create(CultureInfo.InvariantCulture, $" {run.CpuSeconds:F2} | {run.PeakMegabytes:F0} |")
        );
}
