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

    private FaultTreeSolution Solve(ModuleDecomposition graph)
    {
        var whyNoProbability = FindReasonToSkipProbability();
        var whyNoSets = options.ShouldFindCutSets ? null : "not asked for";
        var solver = new ModuleSolver(tree, graph, options, cancellation);
        var solved = new List<SolvedModule>();
        try
        {
            foreach (var module in graph.Modules)
            {
                cancellation.ThrowIfCancellationRequested();
                var result = solver.Solve(module, includeBdd: whyNoProbability is null, includeCutSets: whyNoSets is null);
                whyNoProbability ??= result.Function is null
                    ? DescribeOversizedDiagram(module, "a binary decision diagram")
                    : null;
                whyNoSets ??= result.CutSets is null
                    ? DescribeOversizedDiagram(module, "a diagram of its minimal cut sets")
                    : null;
                solved.Add(result);
            }
        }
        catch (InsufficientExecutionStackException)
        {
            whyNoProbability ??= "the tree has too many levels";
            whyNoSets ??= whyNoProbability;
        }

        var function = whyNoProbability is null ? new TopEventFunction(tree, solved) : null;
        return new FaultTreeSolution
        {
            Tree = tree,
            CutSets = whyNoSets is null
                ? new MinimalCutSets(CutSetCounter.CountByOrder(solved, options.MaxOrder), new CutSetEnumerator(tree, solved))
                : null,
            MissingCutSetsReason = whyNoSets,
            MissingProbabilityReason = whyNoProbability,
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
