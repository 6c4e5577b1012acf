using System.Globalization;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>
/// Measures the cost of scanning and merging the repositories of a generated company, how it scales, and the cost of one changed
/// repository compared with all.
/// </summary>
/// <param name="tool">The spof executable.</param>
/// <param name="output">Receives the result table.</param>
internal sealed class FleetBenchmark(string tool, TextWriter output)
{
    /// <summary>The number of repositories that are changed in turn, spread evenly. All others depend on the first.</summary>
    private const int Changes = 11;

    public async Task RunAsync(string folder, int repositories)
    {
        var names = CompanyGenerator.Write(folder, repositories);
        await File.WriteAllLinesAsync(Path.Join(folder, "repos.txt"), names);
        string[] scan = ["fleet", "scan", "--repos", "repos.txt", "--work", "work", "--resume"];
        var (first, again) = (await ChildProcess.RunAsync(tool, scan, folder), await ChildProcess.RunAsync(tool, scan, folder));
        var whole = await MergeAsync(names);
        await output.WriteLineAsync("| work | CPU s | peak MB | ratio to the whole merge |\n| --- | ---: | ---: | ---: |");
        await RowAsync($"fleet scan, {repositories} repositories", first);
        await RowAsync("the same, nothing changed", again);
        await RowAsync($"merge of all, result of {new FileInfo(Path.Join(folder, "org.json")).Length / 1_000_000} MB", whole);
        await RowAsync("merge of half", await MergeAsync(names[..(names.Length / 2)]));
        await RowAsync("merge of a quarter", await MergeAsync(names[..(names.Length / 4)]));
        var changes = new List<ProcessMeasurement>();
        for (var i = 0; i < Changes; i++)
        {
            changes.Add(await MergeAsync(names, "--changed", GetFragmentPath(names[i * (names.Length - 1) / (Changes - 1)])));
        }

        changes.Sort((a, b) => a.CpuSeconds.CompareTo(b.CpuSeconds));
        await RowAsync($"one changed, median of {Changes}", changes[Changes / 2]);
        await RowAsync("one changed, the second dearest", changes[^2]);
        await RowAsync("one changed, the dearest", changes[^1]);

        Task<ProcessMeasurement> MergeAsync(string[] merged, params string[] options) =>
            ChildProcess.RunAsync(
                tool,
                ["merge", .. merged.Select(GetFragmentPath), .. options, "--fail-on", "none", "-o", "org.json"],
                folder
            );

        Task RowAsync(string work, ProcessMeasurement run) =>
            output.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {work} | {run.CpuSeconds:F2} | {run.PeakMegabytes:F0} | {run.CpuSeconds / whole.CpuSeconds:F3} |"
                )
            );
    }

    private static string GetFragmentPath(string name) => Path.Join("work", name, "fragment.spof.gz");
}
