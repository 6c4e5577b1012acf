using System.Globalization;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>What it costs to scan and merge a generated company, how that grows, and what one changed repository costs beside all.</summary>
/// <param name="tool">The executable of spof.</param>
/// <param name="output">Where the table goes.</param>
internal sealed class FleetBenchmark(string tool, TextWriter output)
{
    /// <summary>Repositories that are changed in turn, spread evenly; the first is one that all need.</summary>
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
        var changes = new List<Measured>();
        for (var i = 0; i < Changes; i++)
        {
            changes.Add(await MergeAsync(names, "--changed", FragmentOf(names[i * (names.Length - 1) / (Changes - 1)])));
        }

        changes.Sort((a, b) => a.CpuSeconds.CompareTo(b.CpuSeconds));
        await RowAsync($"one changed, median of {Changes}", changes[Changes / 2]);
        await RowAsync("one changed, the second dearest", changes[^2]);
        await RowAsync("one changed, the dearest", changes[^1]);

        Task<Measured> MergeAsync(string[] merged, params string[] options) =>
            ChildProcess.RunAsync(
                tool,
                ["merge", .. merged.Select(FragmentOf), .. options, "--fail-on", "none", "-o", "org.json"],
                folder
            );

        Task RowAsync(string work, Measured run) =>
            output.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {work} | {run.CpuSeconds:F2} | {run.PeakMegabytes:F0} | {run.CpuSeconds / whole.CpuSeconds:F3} |"
                )
            );
    }

    private static string FragmentOf(string name) => Path.Join("work", name, "fragment.spof.gz");
}
