using System.Collections.Immutable;
using System.Diagnostics;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Spof.Benchmarks.Compilers;

namespace Spof.Benchmarks;

/// <summary>Measures the time from a keystroke to the diagnostics of the edited file, beside that with an empty analyzer.</summary>
/// <param name="output">Receives one line for each file.</param>
/// <param name="edits">The number of measured edits. As many edits warm up the process first.</param>
internal sealed class EditorBenchmark(TextWriter output, int edits)
{
    /// <param name="calls">The compiler calls of a full build with the package, in their order.</param>
    /// <param name="files">The ends of the paths of the files to edit. Each file must have a statement.</param>
    public async Task RunAsync(IReadOnlyList<CompilerCall> calls, IEnumerable<string> files)
    {
        var projects = new List<LoadedCompilerCall>();
        foreach (var call in calls)
        {
            projects.Add(LoadedCompilerCall.Load(call, projects));
        }

        var matches =
            from file in files
            from project in projects
            from tree in project.Compilation.SyntaxTrees
            where tree.FilePath.EndsWith(file, StringComparison.Ordinal)
            select (project, tree);
        foreach (var (project, tree) in matches)
        {
            await MeasureTypingAsync(project, tree);
        }
    }

    private async Task MeasureTypingAsync(LoadedCompilerCall project, SyntaxTree file)
    {
        var (withRules, withoutRules) = (new List<double>(), new List<double>());
        var editedFiles = new List<WeakReference>();
        var ruleIds = new SortedSet<string>(StringComparer.Ordinal);
        var statement = file.GetRoot().DescendantNodes().Last(node => node.Parent is BlockSyntax or GlobalStatementSyntax);
        for (var edit = 0; edit < 2 * edits; edit++)
        {
            var text = file.GetText().Replace(new TextSpan(statement.SpanStart, 0), $"_ = {edit}; ");
            withoutRules.Add(await MeasureEditAsync(text, [new IdleAnalyzer()]));
            withRules.Add(await MeasureEditAsync(text, project.Analyzers));
        }

        var cancellationTime = await MeasureCancellationAsync();
        GC.Collect();
        await output.WriteLineAsync(
            $"{Path.GetFileName(file.FilePath)} in {project.Compilation.AssemblyName} ({project.Compilation.SyntaxTrees.Length} files): "
                + $"median {Compare(50)}, 95th percentile {Compare(95)}, canceled within {cancellationTime:F0} ms, "
                + $"{editedFiles.Count(edited => edited.IsAlive)} of {editedFiles.Count} edits still in memory, "
                + $"findings: {string.Join(" ", ruleIds.DefaultIfEmpty("none"))}"
        );

        async Task<double> MeasureEditAsync(
            SourceText text,
            ImmutableArray<DiagnosticAnalyzer> analyzers,
            CancellationToken token = default
        )
        {
            var edited = file.WithChangedText(text);
            var clock = Stopwatch.StartNew();
            var analysis = project.AttachAnalyzers(project.Compilation.ReplaceSyntaxTree(file, edited), analyzers);
            await analysis.GetAnalyzerSyntaxDiagnosticsAsync(edited, token);
            var model = analysis.Compilation.GetSemanticModel(edited);
            var diagnostics = await analysis.GetAnalyzerSemanticDiagnosticsAsync(model, null, token);
            ruleIds.UnionWith(diagnostics.Select(diagnostic => diagnostic.Id));
            editedFiles.Add(new(edited));
            return clock.Elapsed.TotalMilliseconds;
        }

        // Cancels after each tenth of the usual duration, and returns the longest wait.
        async Task<double> MeasureCancellationAsync()
        {
            var waits = new List<double>();
            for (var tenths = 1; tenths < 10; tenths++)
            {
                using var cancellation = new CancellationTokenSource();
                var text = file.GetText().Replace(new TextSpan(statement.SpanStart, 0), ";");
                var analysis = Task.Run(() => MeasureEditAsync(text, project.Analyzers, cancellation.Token));
                await Task.Delay(TimeSpan.FromMilliseconds(GetPercentile(withRules, 50) * tenths / 10));
                var clock = Stopwatch.StartNew();
                await cancellation.CancelAsync();
                await Task.WhenAny(analysis);
                waits.Add(clock.Elapsed.TotalMilliseconds);
            }

            return waits.Max();
        }

        string Compare(int percentile)
        {
            var (time, baseline) = (GetPercentile(withRules, percentile), GetPercentile(withoutRules, percentile));
            return FormattableString.Invariant($"{time:F0} ms / {baseline:F0} ms = {time / baseline:F1}");
        }
    }

    private double GetPercentile(List<double> times, int percentile) =>
        times.Skip(edits).Order().ElementAt((edits - 1) * percentile / 100);
}
