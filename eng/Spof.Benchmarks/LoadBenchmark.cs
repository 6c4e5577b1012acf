using System.Globalization;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>
/// Compares the CPU seconds of a scan, a full build and <c>MSBuildWorkspace</c> on the same generated solution. Use the ratios,
/// which also apply to other machines.
/// </summary>
internal sealed class LoadBenchmark(string tool, TextWriter output)
{
    private readonly List<(string What, ProcessMeasurement Cost, ProcessMeasurement Reference)> _rows = [];

    public async Task RunAsync(string folder, int projects, int files, int migrations, int repetitions)
    {
        var solution = SolutionGenerator.Write(folder, projects, files, migrations);
        await output.WriteLineAsync($"{solution.Projects} projects, {solution.Files} files, {solution.Lines} lines");
        await RunAsync("dotnet", ["restore", solution.SolutionFile, "-p:NuGetAudit=false"], 1, folder);

        // Use one MSBuild node, because the CPU time of other nodes is not reported to the parent process.
        var build = await RunAsync(
            "dotnet",
            [
                "build",
                solution.SolutionFile,
                "--no-restore",
                "--no-incremental",
                "-m:1",
                "-nodeReuse:false",
                "-p:UseSharedCompilation=false",
                "-v:q",
            ],
            1,
            folder
        );
        var workspace = await RunAsync(ChildProcess.ThisProgram, ["open-workspace", solution.SolutionFile], 1, folder);
        var cacheFolder = Directory.CreateTempSubdirectory("spof-cache-");
        var cache = new Dictionary<string, string?> { ["SPOF_CACHE"] = cacheFolder.FullName };
        string[] scanning = [tool, "scan", folder, "--nologo", "--fail-on", "none"];
        var scan = await RunAsync("dotnet", [.. scanning, "--no-cache"], repetitions, folder);

        // The runtime settings of the tool.
        var asTool = new Dictionary<string, string?> { ["DOTNET_TieredPGO"] = "0", ["DOTNET_gcConcurrent"] = "0" };
        var load = await RunAsync(ChildProcess.ThisProgram, ["open-sources", folder], repetitions, folder, asTool);
        var parser = await RunAsync(ChildProcess.ThisProgram, ["parse-sources", folder], repetitions, folder, asTool);
        var exact = await RunAsync("dotnet", [.. scanning, "--exact"], 1, folder);
        await RunAsync("dotnet", scanning, 1, folder, cache);
        var again = await RunAsync("dotnet", scanning, repetitions, folder, cache);
        cacheFolder.Delete(recursive: true);
        AddRow("dotnet build --no-incremental", build, build);
        AddRow("MSBuildWorkspace, all compilations", workspace, build);
        AddRow("spof scan", scan, build);
        AddRow("spof scan, against MSBuildWorkspace", scan, workspace);
        AddRow("loading alone", load, build);
        AddRow("loading alone, against the parser alone", load, parser);
        AddRow("spof scan --exact", exact, build);
        AddRow("spof scan, nothing changed", again, build);
        await WriteAsync();
        await output.WriteLineAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"loading: {load.CpuSeconds * 1e6 / solution.Lines:F1} µs of CPU a line, start included"
            )
        );
    }

    private void AddRow(string what, ProcessMeasurement cost, ProcessMeasurement reference) => _rows.Add((what, cost, reference));

    private async Task WriteAsync()
    {
        await output.WriteLineAsync("| run | CPU s | wall s | peak MB | ratio |");
        await output.WriteLineAsync("| --- | ---: | ---: | ---: | ---: |");
        foreach (var (what, cost, reference) in _rows)
        {
            await output.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {what} | {cost.CpuSeconds:F2} | {cost.WallSeconds:F2} | {cost.PeakMegabytes:F0} | {cost.CpuSeconds / reference.CpuSeconds:F3} |"
                )
            );
        }
    }

    /// <summary>Returns the fastest of several runs, because interference can only slow a run down.</summary>
    private static async Task<ProcessMeasurement> RunAsync(
        string program,
        IReadOnlyList<string> arguments,
        int repetitions,
        string folder,
        IReadOnlyDictionary<string, string?>? environment = null
    )
    {
        ProcessMeasurement? best = null;
        for (var i = 0; i < repetitions; i++)
        {
            var run = await ChildProcess.RunAsync(program, arguments, folder, environment);
            best = best is null || run.CpuSeconds < best.CpuSeconds ? run : best;
        }

        return best!;
    }
}
