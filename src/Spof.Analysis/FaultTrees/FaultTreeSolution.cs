using Spof.Analysis.FaultTrees.Solving;

namespace Spof.Analysis.FaultTrees;

/// <summary>The results for the top event of a fault tree. Each missing result has an accompanying reason.</summary>
public sealed record FaultTreeSolution
{
    public required FaultTree Tree { get; init; }

    public MinimalCutSets? CutSets { get; init; }

    public string? MissingCutSetsReason { get; init; }

    /// <summary>The probability of the top event for independent basic events. It is exact, apart from rounding.</summary>
    public double? Probability => ProbabilityFunction?.ComputeProbability([.. Tree.Events.Select(e => e.Probability!.Value)]);

    public string? MissingProbabilityReason { get; init; }

    /// <summary>Computes the top event probability for other event probabilities. Null when there is no probability.</summary>
    internal TopEventFunction? ProbabilityFunction { get; init; }

    /// <exception cref="OperationCanceledException">The operation was canceled.</exception>
    public static FaultTreeSolution Solve(
        FaultTree tree,
        FaultTreeOptions? options = null,
        CancellationToken cancellation = default
    ) => new FaultTreeSolver(tree, options ?? new FaultTreeOptions(), cancellation).Solve();
}
