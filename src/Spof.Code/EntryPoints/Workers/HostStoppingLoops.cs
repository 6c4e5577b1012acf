using SpofAnalyzers.Code;
using SpofAnalyzers.Failures;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Applies the outcome of the <see cref="FailureAnalysis"/> to the dependencies of the loops that stop the host.</summary>
internal sealed class HostStoppingLoops(CallGraph graph, ExceptionFlow flow)
{
    private FactContext Context =>
        field ??= new(
            graph.Program.Compilations[0],
            ConfigurationView.Empty,
            FactOptions.Default with
            {
                Models = graph.Dependencies.Models,
            },
            libraries: [.. graph.Program.Compilations.Skip(1)]
        );

    /// <summary>Returns the results with <see cref="EntryDependency.EndsProcess"/>. A program without routes is meant to restart.</summary>
    public List<EntryPointAnalysisResult> MarkDependencies(List<EntryPointAnalysisResult> results) =>
        results.Exists(result => result.Entry is { IsWeb: true, Category: not EntryKind.Health })
            ? results.ConvertAll(result => result.Entry.Category == EntryKind.Background ? Mark(result) : result)
            : results;

    private EntryPointAnalysisResult Mark(EntryPointAnalysisResult result)
    {
        var paths = flow.GetOutages(result.Entry.Scope.Node)
            .Where(pair => pair.Key is { Dependency: not null, IsFailure: true, MaxStrength: CallDependencyStrength.Hard })
            .Where(pair => pair.Value.Path!.Locations.Any(IsInStoppingLoop))
            .ToLookup(pair => pair.Key.Dependency, pair => pair.Value.Path!.Locations);
        return result with { Dependencies = [.. result.Dependencies.Select(MarkUse)] };

        EntryDependency MarkUse(EntryDependency use) =>
            use.Strength == CallDependencyStrength.Hard && paths[use.Dependency].FirstOrDefault() is { } path
                ? use with
                {
                    EndsProcess = true,
                    Path = [result.Entry.Location, .. path],
                }
                : use;
    }

    private bool IsInStoppingLoop(SyntaxNode call) =>
        call.Ancestors()
            .Where(ServiceLoops.MayBeServiceLoop)
            .Any(loop =>
                FailureAnalysis
                    .Get(Context)
                    .AnalyzeFile(loop.SyntaxTree, graph.Program.CancellationToken)
                    .Any(failure =>
                        failure is { Outcome: LastingOutcome.ProcessEnds, IsInLoop: true }
                        && failure.Location.SourceSpan.Start == loop.SpanStart
                    )
            );
}
