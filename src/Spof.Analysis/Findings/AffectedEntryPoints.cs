using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Text;

namespace Spof.Analysis.Findings;

/// <summary>Finds the entry points and components that are down, or may be down, after a failure.</summary>
internal sealed class AffectedEntryPoints(TargetAnalysis analysis)
{
    private readonly Dictionary<ModeSolution, Propagation> _propagations = [];

    /// <summary>Finds the entry points that are down when all instances of the specified components fail.</summary>
    /// <param name="components">The indexes of the failed components.</param>
    /// <param name="verdict">Certain for the entry points that are down, possible for those that may be down.</param>
    /// <param name="modes">The modes to analyze.</param>
    /// <returns>The modes in which any entry point is down, and the indexes of those entry points in ascending order.</returns>
    public (ImmutableArray<Mode> Modes, ImmutableArray<int> EntryPoints) WhereDown(
        IReadOnlyCollection<int> components,
        Verdict verdict,
        params IEnumerable<Mode> modes
    )
    {
        var affected = ImmutableArray.CreateBuilder<Mode>();
        var stopped = new SortedSet<int>();
        foreach (var mode in modes)
        {
            var solution = analysis.Solutions[mode].For(verdict);
            var propagation = _propagations.GetOrAdd(solution, _ => new Propagation(solution.Graph));
            propagation.Run(components.Concat(components.Select(c => solution.Graph.PrimaryOf[c])));
            var hit = Enumerable
                .Range(0, solution.Asked.Length)
                .Where(e => solution.Asked[e] >= 0 && propagation.IsDown(solution.Asked[e]))
                .ToArray();
            if (hit.Length > 0)
            {
                affected.Add(mode);
            }

            stopped.UnionWith(hit);
        }

        return (affected.ToImmutable(), [.. stopped]);
    }

    /// <summary>Returns the ids of all components that are down after a failure, whether or not they are entry points.</summary>
    /// <param name="failed">Returns the functions of a graph that fail by themselves.</param>
    /// <param name="verdict">Certain for the components that are down, possible for those that may be down.</param>
    /// <param name="modes">The modes of the finding. Startup counts only when it is the only mode.</param>
    public HashSet<string> FindDownComponents(
        Func<FunctionGraph, IEnumerable<int>> failed,
        Verdict verdict,
        ImmutableArray<Mode> modes
    )
    {
        var down = new HashSet<string>(StringComparer.Ordinal);
        foreach (var mode in modes is [Mode.Start] ? modes : Modes.Serving.AsEnumerable())
        {
            var solution = analysis.Solutions[mode].For(verdict);
            var graph = solution.Graph;
            var propagation = _propagations.GetOrAdd(solution, _ => new Propagation(graph));
            propagation.Run(failed(graph));
            var functions = propagation.Fallen.Where(f => mode != Mode.Read || !graph.IsPrimary(f));
            down.UnionWith(functions.Select(f => analysis.Index.Components[graph.ComponentOf[f]].Id));
        }

        return down;
    }
}
