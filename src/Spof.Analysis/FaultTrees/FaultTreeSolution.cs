using Spof.Analysis.FaultTrees.Solving;

namespace Spof.Analysis.FaultTrees;

/// <summary>The results for the top event of a fault tree. Each missing result has an accompanying reason.</summary>
public sealed record FaultTreeSolution
{
    private FaultTreeProbabilities? _probabilities;

    public required FaultTree Tree { get; init; }

    public MinimalCutSets? CutSets { get; init; }

    public string? MissingCutSetsReason { get; init; }

    /// <summary>The probability of the top event for independent basic events. It is exact, apart from rounding.</summary>
    public double? Probability => Probabilities?.TopEventProbability;

    public string? MissingProbabilityReason { get; init; }

    /// <summary>The importance measures, in the order of the tree's events. Empty when there is no probability.</summary>
    public ImmutableArray<EventImportance> Importances => Probabilities?.Importances ?? [];

    /// <summary>Computes the top event probability for other event probabilities. Null when there is no probability.</summary>
    internal TopEventFunction? ProbabilityFunction { get; init; }

    private FaultTreeProbabilities? Probabilities =>
        _probabilities ??= ProbabilityFunction is null ? null : new FaultTreeProbabilities(Tree, ProbabilityFunction);

    /// <exception cref="OperationCanceledException">The operation was canceled.</exception>
    public static FaultTreeSolution Solve(
        FaultTree tree,
        FaultTreeOptions? options = null,
        CancellationToken cancellation = default
    ) => new FaultTreeSolver(tree, options ?? new FaultTreeOptions(), cancellation).Solve();
}

/// <summary>The importance measures of a basic event.</summary>
/// <remarks>
/// P is the probability of the top event, P1 and P0 are its probabilities given that the event does and does not occur, and q is
/// the probability of the event. See Y. Dutuit and A. Rauzy, <em>Efficient algorithms to assess component and gate importance in
/// fault tree analysis</em>, Reliability Engineering and System Safety 72 (2001).
/// </remarks>
/// <param name="EventIndex">The index of the event.</param>
/// <param name="Birnbaum">P1 - P0: the increase in the top event probability when the event occurs.</param>
/// <param name="Criticality">
/// (P1 - P0) q / P: the fraction of top events in which the event is decisive. Equals 1 - 1 / RRW.
/// </param>
/// <param name="FussellVesely">q P1 / P: the probability that the event has occurred, given the top event.</param>
/// <param name="RiskAchievementWorth">P1 / P.</param>
/// <param name="RiskReductionWorth">P / P0. Infinite when the top event cannot occur without the event.</param>
public sealed record EventImportance(
    int EventIndex,
    double Birnbaum,
    double Criticality,
    double FussellVesely,
    double RiskAchievementWorth,
    double RiskReductionWorth
);
