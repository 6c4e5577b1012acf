using System.Globalization;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>
/// Measures the cost of per-route analysis by comparing a cold scan with and without it. Both scans run at the same time, because
/// on a shared machine consecutive scans differ by more than the analysis costs.
/// </summary>
/// <param name="tool">The spof executable.</param>
/// <param name="repetitions">The number of runs of each scan. The fastest counts.</param>
/// <param name="output">Receives the result table.</param>
internal sealed class RouteBenchmark(string tool, int repetitions, TextWriter output)
{
    public async Task RunAsync(string folder, int projects, int files, IEnumerable<DirectoryInfo> solutions)
    {
        await output.WriteLineAsync(
            "| solution | without routes, CPU s | with them | ratio | of all runs together | added to a run, CPU s |"
        );
        await output.WriteLineAsync("| --- | ---: | ---: | ---: | ---: | ---: |");
        var cache = Path.Join(folder, "cache");
        foreach (var times in new[] { 1, 2 })
        {
            var place = Path.Join(folder, times.ToString(CultureInfo.InvariantCulture));
            var solution = SolutionGenerator.Write(place, projects * times, files * times, 0);
            await CompareAsync(
                string.Create(CultureInfo.InvariantCulture, $"generated, {projects * times} projects, {solution.Lines:N0} lines"),
                place,
                cache
            );
        }

        foreach (var routes in new[] { 1_000, 2_000 })
        {
            var place = Path.Join(folder, $"calling-{routes}");
            RouteCallGenerator.Write(place, routes);
            await CompareAsync(
                string.Create(CultureInfo.InvariantCulture, $"generated, {routes:N0} routes in one file that call as many"),
                place,
                cache
            );
        }

        foreach (var solution in solutions)
        {
            await CompareAsync(solution.Name, solution.FullName, cache);
        }
    }

    private async Task CompareAsync(string name, string scanned, string cache)
    {
        var pairs = new List<(double With, double Without)>();
        for (var i = 0; i < repetitions; i++)
        {
            var both = await Task.WhenAll(Task.Run(() => ScanAsync("with")), Task.Run(() => ScanAsync("without", "--no-routes")));
            pairs.Add((both[0], both[1]));
            Directory.Delete(cache, recursive: true);
        }

        var (with, without) = (pairs.Min(p => p.With), pairs.Min(p => p.Without));
        var (together, added) = (pairs.Sum(p => p.With) / pairs.Sum(p => p.Without), pairs.Average(p => p.With - p.Without));
        await output.WriteLineAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {name} | {without:F2} | {with:F2} | {with / without:F2} | {together:F3} | {added:F2} |"
            )
        );

        async Task<double> ScanAsync(string folder, params string[] options) =>
            (
                await ChildProcess.RunAsync(
                    tool,
                    ["scan", "--root", scanned, "--fail-on", "none", .. options],
                    scanned,
                    new Dictionary<string, string?> { ["SPOF_CACHE"] = Path.Join(cache, folder) }
                )
            ).OwnCpuSeconds;
    }
}
