using Spof.Analysis.Availability;
using Spof.Analysis.Calls;
using Spof.Analysis.Capacities;
using Spof.Analysis.CommonCauses;
using Spof.Analysis.Graphs;
using Spof.Analysis.HigherOrders;

namespace Spof.Analysis.CutSets;

/// <summary>
/// The explained minimal cut sets of one deployment target, with the intermediate results that the rules query.
/// </summary>
internal sealed class TargetAnalysis
{
    private TargetAnalysis(
        TargetIndex index,
        FailureEventTable[] events,
        Dictionary<OperationMode, ModeSolutionPair> solutions,
        ImmutableArray<EntryPointCallAnalysis> requests,
        UnresolvedCallSimulator unresolvedCallSimulator,
        TargetAssessment assessment
    )
    {
        UnresolvedCallExposure = new(index, unresolvedCallSimulator);
        Index = index;
        EventTables = events;
        Solutions = solutions;
        CallAnalyses = requests;
        Assessment = assessment;
    }

    public TargetIndex Index { get; }

    /// <summary>The event table for each failure scope.</summary>
    public FailureEventTable[] EventTables { get; }

    public Dictionary<OperationMode, ModeSolutionPair> Solutions { get; }

    /// <summary>The retry and timeout analysis of each entry point.</summary>
    public ImmutableArray<EntryPointCallAnalysis> CallAnalyses { get; }

    /// <summary>Determines which failures leave the state of an entry point unknown.</summary>
    public UnresolvedCallExposure UnresolvedCallExposure { get; }

    public TargetAssessment Assessment { get; }

    public static TargetAnalysis AnalyzeTarget(DeploymentTarget target, AnalysisOptions options, CancellationToken cancellation)
    {
        var index = new TargetIndex(target);
        var events = FailureEventTable.CreateAll(index);
        var existingSolutions = new List<ModeSolution>();
        var solutions = new Dictionary<OperationMode, ModeSolutionPair>();
        foreach (var mode in Modes.All)
        {
            var canReuseReadSolution = mode == OperationMode.Write && index.AreReadAndWriteEquivalent;
            var solution = canReuseReadSolution
                ? solutions[OperationMode.Read]
                : ModeSolutionPair.Solve(index, events, mode, Math.Min(options.MaxOrder, 2), existingSolutions, cancellation);
            solutions.Add(mode, solution);
        }

        var selector = new CutSetSelector(events, solutions);
        var unknowns = new CutSetUnknownsCache(index);
        var entryPoints = target.EntryPoints;
        var assessments = new EntryPointAssessment[entryPoints.Length, Modes.All.Length];
        ImmutableArray<CutSet>[] explained = [];
        for (var m = 0; m < Modes.All.Length; m++)
        {
            var mode = Modes.All[m];
            if (m == 0 || !ReferenceEquals(solutions[mode], solutions[Modes.All[m - 1]]))
            {
                var cuts = Enumerable.Range(0, entryPoints.Length).Select(e => selector.SelectCutSets(mode, e)).ToArray();
                explained = ExplainCutSets(solutions[mode], events, unknowns, cuts, cancellation);
            }

            for (var e = 0; e < entryPoints.Length; e++)
            {
                assessments[e, m] = new EntryPointAssessment
                {
                    EntryPointId = entryPoints[e].Id,
                    Mode = mode,
                    CutSets = explained[e],
                };
            }
        }

        var requests = RequestAnalysis.AnalyzeRequests(index, cancellation);
        var unresolvedCallSimulator = new UnresolvedCallSimulator(index);
        var unresolvedCalls = unresolvedCallSimulator.UnresolvedCalls.GetAllUnresolvedCalls();
        return new TargetAnalysis(
            index,
            events,
            solutions,
            requests,
            unresolvedCallSimulator,
            new TargetAssessment
            {
                TargetId = target.Id,
                EntryPoints = [.. assessments.Cast<EntryPointAssessment>()],
                UnresolvedCalls = unresolvedCalls,
                Capacity = CapacityAnalysis.AnalyzeCapacity(index, options.LoadFactor, cancellation),
                CommonCauseFailures = CommonCauseAnalysis.Analyze(index),
                Availability = options.ShouldEstimateAvailability
                    ? IncompleteEstimateFilter.WithdrawIncompleteEstimates(
                        AvailabilityAnalysis.Estimate(index, AvailabilityDefaults.Default, cancellation),
                        unresolvedCalls
                    )
                    : null,
                Requests = [.. requests.Select(r => r.Assessment)],
                HigherOrders = HigherOrderAnalysis.CountCutSets(solutions, options.MaxOrder, cancellation),
            }
        );
    }

    private static ImmutableArray<CutSet>[] ExplainCutSets(
        ModeSolutionPair solved,
        FailureEventTable[] events,
        CutSetUnknownsCache unknowns,
        List<SelectedCutSet>[] cutSetsByEntryPoint,
        CancellationToken cancellation
    )
    {
        var explained = cutSetsByEntryPoint.Select(c => new List<CutSet>(c.Count)).ToArray();
        var entryPointsByCutSet = cutSetsByEntryPoint
            .SelectMany((list, entryPoint) => list.Select(cut => (Cut: cut, EntryPoint: entryPoint)))
            .GroupBy(x => x.Cut, x => x.EntryPoint);
        var certain = new CutSetExplainer(solved.Optimistic, solved.Optimistic, events, unknowns);
        var possible = new CutSetExplainer(solved.Pessimistic, solved.Optimistic, events, unknowns);
        foreach (var group in entryPointsByCutSet)
        {
            cancellation.ThrowIfCancellationRequested();
            var cut = group.Key;
            var explainer = cut.Verdict == OutageCertainty.Certain ? certain : possible;
            explainer.SelectFailure(cut.Scope, cut.Failure);
            var failureEvents = GetFailureEvents(events[(int)cut.Scope], cut.Failure);
            foreach (var entryPoint in group)
            {
                explained[entryPoint].Add(explainer.Explain(entryPoint, failureEvents, cut.Verdict));
            }
        }

        return [.. explained.Select(list => list.Order(CutSetComparer.Instance).ToImmutableArray())];
    }

    private static ImmutableArray<FailureEvent> GetFailureEvents(FailureEventTable table, FailureCombination failure)
    {
        if (failure.IsSingle)
        {
            return [table[failure.FirstEvent]];
        }

        if (failure.FirstEvent == failure.SecondEvent)
        {
            return [table[failure.FirstEvent] with { Count = 2 }];
        }

        var (a, b) = (table[failure.FirstEvent], table[failure.SecondEvent]);
        return CutSetComparer.Compare(a, b) <= 0 ? [a, b] : [b, a];
    }
}
