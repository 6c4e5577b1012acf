using System.Diagnostics;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Spof.Benchmarks.Compilers;

namespace Spof.Benchmarks;

/// <summary>
/// Measures the warm cost of all rules while the user types, and their cost in a project to which no rule applies.
/// </summary>
internal sealed class EditorBenchmark(TextWriter output)
{
    private const int WarmUp = 150;
    private const int Runs = 30;
    private const int FileLines = 500;

    /// <param name="calls">Compiler calls of a generated solution, with the package.</param>
    public async Task RunAsync(IReadOnlyList<CompilerCall> calls)
    {
        await MeasureTypingAsync(Load(calls, ".Infrastructure"), "Store.cs", "FromMinutes(");
        await MeasureTypingAsync(Load(calls, ".Api"), "Endpoints.cs", "Clamp(count ?? ");
        await MeasureUnrelatedProjectAsync(Load(calls, ".Domain"));
    }

    private static LoadedCompilerCall Load(IEnumerable<CompilerCall> calls, string project) =>
        LoadedCompilerCall.Load(
            calls.First(c => c.Folder.EndsWith(project, StringComparison.Ordinal)).WithOnlyPackage(AnalyzerBenchmark.Ours)
        );

    /// <summary>
    /// Simulates typing a digit into one file on each run, which creates a new compilation and reuses the other files. An idle
    /// analyzer shows the baseline cost of binding the file.
    /// </summary>
    /// <param name="project">The project of the file.</param>
    /// <param name="name">The name suffix of the files that are joined into one long file.</param>
    /// <param name="typedAfter">The text before the digit.</param>
    private async Task MeasureTypingAsync(LoadedCompilerCall project, string name, string typedAfter)
    {
        var (compilation, file) = WithLongFile(project.Compilation, name);
        var (rules, nothing, compiler) = (
            new List<(double, double)>(),
            new List<(double, double)>(),
            new List<(double, double)>()
        );
        var byAnalyzer = project.Analyzers.ToDictionary(a => a, _ => new List<double>());
        var at = file.ToString().IndexOf(typedAfter, StringComparison.Ordinal) + typedAfter.Length;
        for (var i = 0; i < WarmUp + Runs; i++)
        {
            var digit = (i % 9 + 1).ToString(CultureInfo.InvariantCulture);
            var changed = file.WithChangedText(file.GetText().WithChanges(new TextChange(new TextSpan(at, 0), digit)));
            compiler.Add(
                await MeasureAsync(compilation.ReplaceSyntaxTree(file, changed), typed =>
                    Task.FromResult(typed.GetSemanticModel(changed).GetDiagnostics())
                )
            );
            nothing.Add(
                await MeasureAsync(compilation.ReplaceSyntaxTree(file, changed), typed =>
                    AnalyzeAsync(project.AttachAnalyzers(typed, [new IdleAnalyzer()]), changed)
                )
            );
            CompilationWithAnalyzers? analysis = null;
            rules.Add(
                await MeasureAsync(compilation.ReplaceSyntaxTree(file, changed), typed =>
                    AnalyzeAsync(analysis = project.AttachAnalyzers(typed, project.Analyzers), changed)
                )
            );
            foreach (var (analyzer, spent) in byAnalyzer)
            {
                spent.Add((await analysis!.GetAnalyzerTelemetryInfoAsync(analyzer, default)).ExecutionTime.TotalMilliseconds);
            }
        }

        await output.WriteLineAsync(
            $"typing into a file of {file.GetText().Lines.Count} lines ({name}): {FormatRuns(rules)} with all rules, "
                + $"{FormatRuns(nothing)} with an analyzer that does nothing, {FormatRuns(compiler)} for the compiler's own diagnostics"
        );
        await output.WriteLineAsync(
            "of it in the analyzers themselves: "
                + string.Join(
                    ", ",
                    byAnalyzer
                        .OrderByDescending(a => GetMedian(a.Value))
                        .Select(a =>
                            string.Create(CultureInfo.InvariantCulture, $"{a.Key.GetType().Name} {GetMedian(a.Value):F1} ms")
                        )
                )
        );
    }

    private async Task MeasureUnrelatedProjectAsync(LoadedCompilerCall project)
    {
        var spent = new List<double>();
        for (var i = 0; i < WarmUp + Runs; i++)
        {
            // Use a new compilation without cached state, as after an edit.
            var again = project.Compilation.WithAssemblyName(
                project.Compilation.AssemblyName + i.ToString(CultureInfo.InvariantCulture)
            );
            var result = await project.AttachAnalyzers(again, project.Analyzers).GetAnalysisResultAsync(default);
            spent.Add(result.AnalyzerTelemetryInfo.Values.Sum(t => t.ExecutionTime.TotalMilliseconds));
        }

        await output.WriteLineAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"a project of {project.Compilation.SyntaxTrees.Length} files that no rule is about: {GetMedian(spent):F2} ms for all rules"
            )
        );
    }

    private static async Task AnalyzeAsync(CompilationWithAnalyzers analysis, SyntaxTree file)
    {
        await analysis.GetAnalyzerSyntaxDiagnosticsAsync(file, default);
        await analysis.GetAnalyzerSemanticDiagnosticsAsync(
            analysis.Compilation.GetSemanticModel(file),
            filterSpan: null,
            default
        );
    }

    /// <summary>Joins several files into one that is as long as large real files.</summary>
    private static (Compilation Compilation, SyntaxTree File) WithLongFile(Compilation compilation, string name)
    {
        var (joined, lines) = (new List<SyntaxTree>(), new List<string>());
        foreach (
            var tree in compilation
                .SyntaxTrees.Where(t => t.FilePath.EndsWith(name, StringComparison.Ordinal))
                .TakeWhile(_ => lines.Count < FileLines)
        )
        {
            var text = tree.ToString().Split('\n');
            lines.AddRange(
                joined.Count == 0 ? text : text.SkipWhile(l => !l.StartsWith("namespace", StringComparison.Ordinal)).Skip(1)
            );
            joined.Add(tree);
        }

        var file = joined[0].WithChangedText(SourceText.From(string.Join('\n', lines)));
        return (compilation.RemoveSyntaxTrees(joined).AddSyntaxTrees(file), file);
    }

    /// <summary>Returns the wall-clock and CPU milliseconds. Background load affects the CPU time less.</summary>
    private static async Task<(double Wall, double Cpu)> MeasureAsync(Compilation compilation, Func<Compilation, Task> run)
    {
        var (clock, cpu) = (Stopwatch.StartNew(), Environment.CpuUsage.TotalTime);
        await run(compilation);
        return (clock.Elapsed.TotalMilliseconds, (Environment.CpuUsage.TotalTime - cpu).TotalMilliseconds);
    }

    private static string FormatRuns(IReadOnlyCollection<(double Wall, double Cpu)> runs) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{GetMedian(runs.Select(r => r.Wall)):F1} ms ({GetMedian(runs.Select(r => r.Cpu)):F1} CPU ms)"
        );

    private static double GetMedian(IEnumerable<double> values)
    {
        var sorted = values.Skip(WarmUp).Order().ToArray();
        return sorted[sorted.Length / 2];
    }
}
