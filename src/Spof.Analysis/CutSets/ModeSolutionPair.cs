using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// The solutions of one mode under optimistic and pessimistic assumptions. Both are the same object when no unknown value
/// affects the result.
/// </summary>
internal sealed record ModeSolutionPair(ModeSolution Optimistic, ModeSolution Pessimistic)
{
    /// <summary>
    /// Finds what may be down in the worst case. <see cref="Pessimistic"/> can have the best-case graph, because the cut sets of a
    /// named domain omit the instances whose location is unknown.
    /// </summary>
    public DownEntryPointFinder WorstCaseFinder =>
        field ??=
            Pessimistic.Graph.Case == AnalysisCase.WorstCase
                ? Pessimistic.EntryPointFinder
                : new(FunctionGraphBuilder.Build(Pessimistic.Graph.Index, Pessimistic.Graph.Mode, AnalysisCase.WorstCase));

    /// <summary>Solves one mode twice: with the best case and with the worst case for every unknown value.</summary>
    /// <param name="index">The deployment to analyze.</param>
    /// <param name="events">One event table per failure scope.</param>
    /// <param name="mode">The mode to solve.</param>
    /// <param name="maxOrder">The largest cut set size: 1 or 2.</param>
    /// <param name="existingSolutions">Solutions of other modes to reuse. The new solutions are added to this list.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public static ModeSolutionPair Solve(
        TargetIndex index,
        FailureEventTable[] events,
        OperationMode mode,
        int maxOrder,
        List<ModeSolution> existingSolutions,
        CancellationToken cancellation
    )
    {
        var optimistic = Solve(AnalysisCase.BestCase);
        existingSolutions.Insert(0, optimistic);
        var pessimistic = Solve(AnalysisCase.WorstCase);
        if (pessimistic.Families.AsSpan().SequenceEqual(optimistic.Families))
        {
            return new(optimistic, optimistic);
        }

        existingSolutions.Add(pessimistic);
        return new(optimistic, pessimistic);

        ModeSolution Solve(AnalysisCase analysisCase) =>
            ModeSolution.Solve(
                FunctionGraphBuilder.Build(index, mode, analysisCase),
                events,
                maxOrder,
                existingSolutions,
                cancellation
            );
    }

    /// <summary>Returns the optimistic solution for a certain cut set, and the pessimistic solution for a possible one.</summary>
    public ModeSolution GetSolution(OutageCertainty certainty) => certainty == OutageCertainty.Certain ? Optimistic : Pessimistic;
}
