using System.Globalization;
using Spof.Benchmarks.Compilers;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks;

/// <summary>
/// Measures the build cost of the package: the compiler's analyzer report, compared with similar packages, and the CPU time of
/// the compiler server for the same compiler calls with and without the package.
/// </summary>
internal sealed class AnalyzerBenchmark(string package, TextWriter output)
{
    public const string Ours = "SpofAnalyzers";
    private static readonly (string Id, string Version)[] Neighbours =
    [
        ("Roslynator.Analyzers", "5.0.1"),
        ("Meziantou.Analyzer", "3.0.321"),
    ];

    public async Task RunAsync(string folder, int projects, int files, int repetitions)
    {
        var version = Path.GetFileNameWithoutExtension(package)[(Ours.Length + 1)..];
        var solution = SolutionGenerator.Write(folder, projects, files, analyzers: [.. Neighbours, (Ours, version)]);
        await output.WriteLineAsync($"{solution.Projects} projects, {solution.Files} files, {solution.Lines} lines");
        var calls = await RecordCompilerCallsAsync(folder, solution.SolutionFile);
        await ReportAsync(calls);
        await CompareAsync(calls, repetitions);
    }

    private async Task<IReadOnlyList<CompilerCall>> RecordCompilerCallsAsync(string folder, string solution)
    {
        // Restore the package into a separate folder, so that a cached package with the same version is not used instead.
        var packages = new Dictionary<string, string?> { ["NUGET_PACKAGES"] = Path.Join(folder, ".packages") };
        string[] source = ["-p:RestoreAdditionalProjectSources=" + Path.GetDirectoryName(package), "-p:NuGetAudit=false"];
        await ChildProcess.RunAsync("dotnet", ["restore", solution, .. source], folder, packages);
        var log = Path.Join(folder, "build.binlog");
        var build = await ChildProcess.RunAsync(
            "dotnet",
            [
                "build",
                solution,
                "--no-restore",
                "-m:1",
                "-nodeReuse:false",
                "-p:UseSharedCompilation=false",
                "-v:q",
                "-bl:" + log,
            ],
            folder,
            packages
        );
        return build.ExitCode == 0
            ? BuildLog.ReadCompilerCalls(log)
            : throw new InvalidOperationException("The generated solution does not build.");
    }

    /// <summary>
    /// Reports all packages from one build. The first analyzer to visit a method pays for binding it, so only figures from the
    /// same build are comparable.
    /// </summary>
    private async Task ReportAsync(IReadOnlyList<CompilerCall> calls)
    {
        using var server = CreateServer();
        var seconds = new Dictionary<string, double>(StringComparer.Ordinal);
        foreach (var call in calls)
        {
            AnalyzerReport.Add(await server.CompileAsync(call.WithArguments("/reportanalyzer")), seconds, a => a == Ours);
        }

        await output.WriteLineAsync("| analyzers | s | ours to it |");
        await output.WriteLineAsync("| --- | ---: | ---: |");
        foreach (var (name, spent) in seconds.Where(s => s.Value > 0))
        {
            await output.WriteLineAsync(
                string.Create(CultureInfo.InvariantCulture, $"| {name} | {spent:F3} | {seconds[Ours] / spent:F2} |")
            );
        }
    }

    private async Task CompareAsync(IReadOnlyList<CompilerCall> calls, int repetitions)
    {
        var neighbours = Neighbours.Select(n => n.Id).ToArray();
        CompilerCall[] with = [.. calls.Select(c => c.WithoutPackages(neighbours))];
        CompilerCall[] without = [.. with.Select(c => c.WithoutPackages(Ours))];
        var (cheapestWith, cheapestWithout) = (double.MaxValue, double.MaxValue);
        for (var i = 0; i < repetitions; i++)
        {
            cheapestWithout = Math.Min(cheapestWithout, await MeasureCpuAsync(without));
            cheapestWith = Math.Min(cheapestWith, await MeasureCpuAsync(with));
        }

        await output.WriteLineAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"compiler server over all projects: {cheapestWithout:F2} CPU s without, {cheapestWith:F2} with the package, ratio {cheapestWith / cheapestWithout:F3}"
            )
        );
    }

    private static async Task<double> MeasureCpuAsync(IEnumerable<CompilerCall> calls)
    {
        using var server = CreateServer();
        foreach (var call in calls)
        {
            await server.CompileAsync(call);
        }

        return server.CpuSeconds;
    }

    private static CompilerServer CreateServer() => new(Path.Join(Sdk.FindFolder(), "Roslyn", "bincore", "csc.dll"));
}
