using System.Runtime.ExceptionServices;

namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>Solves a fault tree module by module and combines the results.</summary>
internal sealed class FaultTreeSolver(FaultTree tree, FaultTreeOptions options, CancellationToken cancellation)
{
    // Diagram operations recurse once per level. Deeper trees are solved on a thread with a stack of sufficient size.
    private const int MaxLevelsOnCallerStack = 1000;
    private const long StackBytesPerLevel = 1500;
    private const int MaxStackBytes = 1 << 30;

    public FaultTreeSolution Solve()
    {
        var modules = new ModuleDecomposition(tree);
        var levels = modules.Modules.Max(m => m.Gates.Sum(g => tree.GetGate(g).Children.Length));
        if (levels <= MaxLevelsOnCallerStack)
        {
            return Solve(modules);
        }

        FaultTreeSolution? solution = null;
        ExceptionDispatchInfo? failure = null;
        var thread = new Thread(
            () =>
            {
                try
                {
                    solution = Solve(modules);
                }
                catch (Exception problem)
                {
                    failure = ExceptionDispatchInfo.Capture(problem);
                }
            },
            (int)Math.Min(MaxStackBytes, (1 << 20) + (levels * StackBytesPerLevel))
        );
        thread.Start();
        thread.Join();
        failure?.Throw();
        return solution!;
    }

    private FaultTreeSolution Solve(ModuleDecomposition decomposition)
    {
        var missingProbabilityReason = FindReasonToSkipProbability();
        var missingCutSetsReason = options.ShouldFindCutSets ? null : "not asked for";
        var solver = new ModuleSolver(tree, decomposition, options, cancellation);
        var solved = new List<SolvedModule>();
        try
        {
            foreach (var module in decomposition.Modules)
            {
                cancellation.ThrowIfCancellationRequested();
                var result = solver.Solve(
                    module,
                    includeBdd: missingProbabilityReason is null,
                    includeCutSets: missingCutSetsReason is null
                );
                missingProbabilityReason ??= result.Function is null
                    ? DescribeOversizedDiagram(module, "a binary decision diagram")
                    : null;
                missingCutSetsReason ??= result.CutSets is null
                    ? DescribeOversizedDiagram(module, "a diagram of its minimal cut sets")
                    : null;
                solved.Add(result);
            }
        }
        catch (InsufficientExecutionStackException)
        {
            missingProbabilityReason ??= "the tree has too many levels";
            missingCutSetsReason ??= missingProbabilityReason;
        }

        var function = missingProbabilityReason is null ? new TopEventFunction(tree, solved) : null;
        return new FaultTreeSolution
        {
            Tree = tree,
            CutSets = missingCutSetsReason is null
                ? new MinimalCutSets(CutSetCounter.CountByOrder(solved, options.MaxOrder), new CutSetEnumerator(tree, solved))
                : null,
            MissingCutSetsReason = missingCutSetsReason,
            MissingProbabilityReason = missingProbabilityReason,
            ProbabilityFunction = function,
        };
    }

    private string? FindReasonToSkipProbability()
    {
        if (!options.ShouldComputeProbability)
        {
            return "not asked for";
        }

        return tree.Events.FirstOrDefault(e => e.Probability is null) is { } unknown
            ? $"'{unknown.Name}' has no probability"
            : null;
    }

    private string DescribeOversizedDiagram(FaultTreeModule module, string diagramDescription) =>
        FormattableString.Invariant(
            $"{diagramDescription} of '{tree.GetGate(module.Root).Name}' has more than {options.NodeLimit:N0} nodes"
        );
}
