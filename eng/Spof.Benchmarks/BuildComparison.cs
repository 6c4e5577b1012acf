using System.Globalization;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>
/// Compares the scan cost of two builds of the tool. The builds run alternately, so that background load affects both, and the
/// fastest run of each counts.
/// </summary>
/// <param name="oldTool">The executable of the baseline build.</param>
/// <param name="newTool">The executable of the measured build.</param>
/// <param name="output">Receives the result table.</param>
internal sealed class BuildComparison(string oldTool, string newTool, TextWriter output)
{
    public async Task RunAsync(string folder, string sample, int documents, int repetitions)
    {
        var one = SingleManifest.Write(folder, sample);
        var cluster = Path.Join(folder, "cluster");
        var written = ClusterDump.Write(cluster, documents);

        await output.WriteLineAsync("| work | CPU s | before | ratio | peak MB | before | ratio |");
        await output.WriteLineAsync("| --- | ---: | ---: | ---: | ---: | ---: | ---: |");
        await CompareAsync("a solution with its manifests", sample, repetitions, folder, ["--no-cache"]);
        await CompareAsync("the same again, nothing changed", sample, repetitions, folder, []);
        await CompareAsync("one manifest, no C#", one, repetitions, folder, ["--no-cache"]);
        await CompareAsync("the same again, nothing changed", one, repetitions, folder, []);
        await CompareAsync(
            string.Create(CultureInfo.InvariantCulture, $"{written:N0} documents, result to a file"),
            cluster,
            repetitions,
            folder,
            ["--no-cache", "-o", Path.Join(folder, "result.json")]
        );
    }

    private async Task CompareAsync(string work, string scanned, int repetitions, string folder, string[] options)
    {
        var (before, after) = (new BestMeasurement(), new BestMeasurement());

        // A scan that may use the cache is preceded by one that fills it.
        var first = options.Contains("--no-cache") ? 1 : 0;
        for (var i = first; i <= repetitions; i++)
        {
            foreach (var (tool, best) in new[] { (oldTool, before), (newTool, after) })
            {
                var run = await ChildProcess.RunAsync(
                    tool,
                    ["scan", scanned, "--fail-on", "none", .. options],
                    folder,
                    new Dictionary<string, string?> { ["SPOF_CACHE"] = Path.Join(folder, ".cache") }
                );
                if (i > 0)
                {
                    best.Add(run);
                }
            }
        }

        await output.WriteLineAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {work} | {after.Cpu:F2} | {before.Cpu:F2} | {after.Cpu / before.Cpu:F2} | {after.Memory:F0} | {before.Memory:F0} | {after.Memory / before.Memory:F2} |"
            )
        );
    }

    private sealed class BestMeasurement
    {
        public double Cpu { get; private set; } = double.PositiveInfinity;

        public double Memory { get; private set; } = double.PositiveInfinity;

        public void Add(ProcessMeasurement run)
        {
            Cpu = Math.Min(Cpu, run.CpuSeconds);
            Memory = Math.Min(Memory, run.PeakMegabytes ?? double.PositiveInfinity);
        }
    }
}
