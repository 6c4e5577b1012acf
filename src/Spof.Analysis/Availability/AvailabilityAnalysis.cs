using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>Computes the availability of a target's entry points from fault trees, so shared dependencies count once.</summary>
internal sealed class AvailabilityAnalysis
{
    private const int MaxDiagramNodeLimit = 1 << 16;
    private const int MinDiagramNodeLimit = 1 << 14;

    /// <summary>
    /// The maximum total number of events and gates in the fault trees of all entry points, for one mode. Solving that many takes
    /// about ten seconds. Only systems in which most components depend on thousands of others reach this limit.
    /// </summary>
    private const int MaxTotalTreeNodes = 2_000_000;

    private const string SystemTooLargeReason = "the system is too large, so only the more critical entry points are estimated";
    private readonly TargetIndex _index;
    private readonly EventProbabilities _eventProbabilities;
    private readonly CancellationToken _cancellation;

    /// <summary>The solved trees of each entry point. Different modes and assumptions often produce the same tree.</summary>
    private readonly List<SolvedEntryPoint>[] _solvedTreesByEntryPoint;
    private readonly AvailabilityFigureCollector _usedFigures;
    private int _nodeLimit = MaxDiagramNodeLimit;
    private int _remainingTreeNodes;

    private AvailabilityAnalysis(TargetIndex index, AvailabilityDefaults defaults, CancellationToken cancellation)
    {
        _index = index;
        _eventProbabilities = new EventProbabilities(index, defaults);
        _usedFigures = new AvailabilityFigureCollector(_eventProbabilities);
        _cancellation = cancellation;
        _solvedTreesByEntryPoint = [.. index.Target.EntryPoints.Select(_ => new List<SolvedEntryPoint>())];
    }

    /// <summary>Estimates the read and write availability of every entry point.</summary>
    /// <param name="index">The target, including any availability that the user configured for its components.</param>
    /// <param name="defaults">The defaults for components without a configured availability.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public static AvailabilityAssessment Estimate(
        TargetIndex index,
        AvailabilityDefaults defaults,
        CancellationToken cancellation = default
    )
    {
        var analysis = new AvailabilityAnalysis(index, defaults, cancellation);
        var read = analysis.EstimateMode(OperationMode.Read);
        var write = index.AreReadAndWriteEquivalent
            ? [.. read.Select(e => e with { Mode = OperationMode.Write })]
            : analysis.EstimateMode(OperationMode.Write);
        var entryPointIndexes = Enumerable.Range(0, index.Target.EntryPoints.Length);
        var recovery = new RecoveryDowntime(index, defaults);
        return new AvailabilityAssessment
        {
            EntryPoints =
            [
                .. entryPointIndexes.SelectMany(
                    e => new[] { read[e], write[e] },
                    (e, estimate) => recovery.AddTo(estimate, index.Target.EntryPoints[e])
                ),
            ],
            Figures = [.. analysis._usedFigures.GetUsedFigures(), .. recovery.UsedFigures],
        };
    }

    /// <summary>
    /// Solves the fault tree of each entry point without computing ranges or downtime shares, for callers that compare many
    /// changed targets. Entry points that have no estimate are omitted.
    /// </summary>
    public static Dictionary<(string EntryPointId, OperationMode Mode), SolvedEntryPoint> SolveEntryPoints(
        TargetIndex index,
        AvailabilityDefaults defaults,
        CancellationToken cancellation = default
    )
    {
        var analysis = new AvailabilityAnalysis(index, defaults, cancellation);
        var estimates = new Dictionary<(string, OperationMode), SolvedEntryPoint>();
        foreach (var mode in Modes.Serving)
        {
            try
            {
                var system = new QuantifiedSystemTree(
                    FunctionGraphBuilder.Build(index, mode, AnalysisCase.BestCase),
                    analysis._eventProbabilities
                );
                var solvedByTopNode = new Dictionary<int, SolvedEntryPoint>();
                foreach (var e in analysis.ResetBudgetAndOrderEntryPoints())
                {
                    var top = system.PrunedTree.GetTopNode(e);
                    if (!solvedByTopNode.TryGetValue(top, out var solved))
                    {
                        if (analysis._remainingTreeNodes <= 0)
                        {
                            continue;
                        }

                        solved = analysis.SolveEntryPoint(system, e);
                        solvedByTopNode.Add(top, solved);
                    }

                    estimates[(index.Target.EntryPoints[e].Id, mode)] = solved;
                }
            }
            catch (SystemTreeException)
            {
                // Without a fault tree there is no estimate. The full assessment reports the reason.
            }
        }

        return estimates;
    }

    private EntryPointAvailability[] EstimateMode(OperationMode mode)
    {
        var entryPoints = _index.Target.EntryPoints;
        try
        {
            var bestCase = new QuantifiedSystemTree(
                FunctionGraphBuilder.Build(_index, mode, AnalysisCase.BestCase),
                _eventProbabilities
            );
            var worstCase = new QuantifiedSystemTree(
                FunctionGraphBuilder.Build(_index, mode, AnalysisCase.WorstCase),
                _eventProbabilities
            );

            // The expected case treats a dependency of unknown strength as hard, so missing information never lowers the downtime.
            var expected = _index.Target.Dependencies.Any(d => d.Strength == DependencyStrength.Unknown)
                ? new QuantifiedSystemTree(
                    FunctionGraphBuilder.Build(_index, mode, AnalysisCase.BestCase, includeUnknown: true),
                    _eventProbabilities
                )
                : bestCase;

            // Entry points of the same component share one estimate.
            var estimatesByTopNodes = new Dictionary<(int, int, int), EntryPointAvailability>();
            var estimates = new EntryPointAvailability[entryPoints.Length];
            foreach (var e in ResetBudgetAndOrderEntryPoints())
            {
                var tops = (
                    bestCase.PrunedTree.GetTopNode(e),
                    expected.PrunedTree.GetTopNode(e),
                    worstCase.PrunedTree.GetTopNode(e)
                );
                if (!estimatesByTopNodes.TryGetValue(tops, out var estimate))
                {
                    estimate =
                        _remainingTreeNodes > 0
                            ? EstimateEntryPoint(
                                entryPoints[e],
                                mode,
                                SolveEntryPoint(bestCase, e),
                                SolveEntryPoint(expected, e),
                                SolveEntryPoint(worstCase, e)
                            )
                            : new EntryPointAvailability
                            {
                                EntryPointId = entryPoints[e].Id,
                                Mode = mode,
                                InexactReason = SystemTooLargeReason,
                            };
                    estimatesByTopNodes.Add(tops, estimate);
                }

                estimates[e] = estimate with { EntryPointId = entryPoints[e].Id };
                if (_index.AreReadAndWriteEquivalent)
                {
                    // No other mode needs these trees.
                    _solvedTreesByEntryPoint[e].Clear();
                }
            }

            return estimates;
        }
        catch (SystemTreeException problem)
        {
            return
            [
                .. entryPoints.Select(e => new EntryPointAvailability
                {
                    EntryPointId = e.Id,
                    Mode = mode,
                    InexactReason = problem.Message,
                }),
            ];
        }
    }

    /// <summary>Resets the tree node budget and returns the entry point indexes, most critical first.</summary>
    private IEnumerable<int> ResetBudgetAndOrderEntryPoints()
    {
        _remainingTreeNodes = MaxTotalTreeNodes;
        return Enumerable.Range(0, _index.Target.EntryPoints.Length).OrderBy(e => _index.Target.EntryPoints[e].Tier);
    }

    private EntryPointAvailability EstimateEntryPoint(
        EntryPoint entryPoint,
        OperationMode mode,
        SolvedEntryPoint bestCase,
        SolvedEntryPoint expected,
        SolvedEntryPoint worstCase
    )
    {
        // When all instances are required, a less reliable domain takes them down together, which is one outage instead of
        // several. The extreme input figures therefore do not always give the extreme results, so the range is widened to
        // include the estimate.
        var percent = ToAvailabilityPercent(expected.ComputeUnavailability(f => f.Expected).Upper);
        var estimate = new EntryPointAvailability
        {
            EntryPointId = entryPoint.Id,
            Mode = mode,
            Percent = percent,
            HighestPercent = Math.Max(percent, ToAvailabilityPercent(bestCase.ComputeUnavailability(f => f.Best).Lower)),
            LowestPercent = Math.Min(percent, ToAvailabilityPercent(worstCase.ComputeUnavailability(f => f.Worst).Upper)),
            AtMostPercent = bestCase.HasMeasuredEvent
                ? ToAvailabilityPercent(bestCase.ComputeUnavailability(f => f.Measured).Lower)
                : null,
            IsStated = expected.IsBasedOnConfiguredValues,
            InexactReason = expected.InexactReason ?? bestCase.InexactReason ?? worstCase.InexactReason,
            Shares = expected.DowntimeShares,
        };
        return FindComponentNameWithUnknownReplicaCount(expected) is { } name
            ? estimate with
            {
                Percent = null,
                LowestPercent = null,
                InexactReason = $"the replica count of '{name}' is unknown",
                Shares = [],
            }
            : estimate;
    }

    /// <summary>
    /// Returns the name of a deployed component in the tree whose replica count is unknown, or null if there is none. The default
    /// figure for a whole service suits external and managed services, but is too optimistic if only one instance runs.
    /// </summary>
    private string? FindComponentNameWithUnknownReplicaCount(SolvedEntryPoint tree) =>
        tree
            .NodeIds.Select(_index.IndexOf)
            .Where(componentIndex => componentIndex >= 0)
            .Select(componentIndex => _index.Components[componentIndex])
            .FirstOrDefault(IsDeployedWithUnknownReplicaCount)
            ?.Name;

    private static bool IsDeployedWithUnknownReplicaCount(Component component)
    {
        if (component is not { Instances.IsUnknown: true, Availability: null })
        {
            return false;
        }

        return component is { Kind: not ComponentKind.ThirdParty, Cloud: not { IsManaged: true } }
            && !new NodeId(component.Id).IsHost;
    }

    // A billionth of a percent is a third of a millisecond per year. Further digits differ between machines.
    public static double ToAvailabilityPercent(double unavailability) => Math.Round(100 * (1 - unavailability), 9);

    private SolvedEntryPoint SolveEntryPoint(QuantifiedSystemTree system, int entryPointIndex)
    {
        _cancellation.ThrowIfCancellationRequested();
        var tree = system.PrunedTree.GetEntryPointTree(entryPointIndex);
        _remainingTreeNodes -= tree.Events.Length + tree.Tree.Gates.Length;
        var solved = _solvedTreesByEntryPoint[entryPointIndex].Find(s => s.IsSolutionFor(tree));
        if (solved is null)
        {
            var isBasedOnConfiguredValues =
                tree.Events.Length > 0
                && tree.Events.All(x => _eventProbabilities.GetReportedFigure(x).Grade == FigureGrade.Stated);
            solved = new SolvedEntryPoint(
                tree,
                [.. tree.Events.Select(x => system.ProbabilityByEvent[x])],
                isBasedOnConfiguredValues,
                _nodeLimit,
                _cancellation
            );
            _solvedTreesByEntryPoint[entryPointIndex].Add(solved);
            if (solved.InexactReason is not null)
            {
                // If one entry point exceeds the node limit, the others usually do too, so give up on them sooner.
                _nodeLimit = Math.Max(MinDiagramNodeLimit, _nodeLimit / 2);
            }

            _usedFigures.AddEventFigures(tree.Events);
        }

        return solved;
    }
}
