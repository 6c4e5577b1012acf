using Spof.Analysis.Availability;
using Spof.Analysis.Calls;
using Spof.Analysis.Capacities;
using Spof.Analysis.Graphs;
using Spof.Analysis.HigherOrders;
using Spof.Analysis.JointLosses;

namespace Spof.Analysis.CutSets;

/// <summary>
/// The explained minimal cut sets of one deployment target, with the intermediate results that the rules query.
/// </summary>
internal sealed class TargetAnalysis
{
    private TargetAnalysis(
        TargetIndex index,
        EventTable[] events,
        Dictionary<Mode, SolvedMode> solutions,
        ImmutableArray<EntryCalls> requests,
        OpenLosses open,
        TargetAssessment assessment
    )
    {
        Open = open;
        Index = index;
        Events = events;
        Solutions = solutions;
        Requests = requests;
        Assessment = assessment;
    }

    public TargetIndex Index { get; }

    /// <summary>The event table for each failure scope.</summary>
    public EventTable[] Events { get; }

    public Dictionary<Mode, SolvedMode> Solutions { get; }

    /// <summary>The retry and timeout analysis of each entry point.</summary>
    public ImmutableArray<EntryCalls> Requests { get; }

    /// <summary>Determines which failures leave the state of an entry point unknown.</summary>
    public OpenLosses Open { get; }

    public TargetAssessment Assessment { get; }

    public static TargetAnalysis AnalyzeTarget(DeploymentTarget target, AnalysisOptions options, CancellationToken cancellation)
    {
        var index = new TargetIndex(target);
        var events = EventTable.All(index);
        var earlier = new List<ModeSolution>();
        var solutions = new Dictionary<Mode, SolvedMode>();
        foreach (var mode in Modes.All)
        {
            solutions.Add(
                mode,
                mode == Mode.Write && index.WritesAsItReads
                    ? solutions[Mode.Read]
                    : SolvedMode.Solve(index, events, mode, Math.Min(options.MaxOrder, 2), earlier, cancellation)
            );
        }

        var listed = new ListedCuts(events, solutions);
        var unknowns = new DecidingUnknowns(index);
        var entryPoints = target.EntryPoints;
        var answers = new EntryPointAssessment[entryPoints.Length, Modes.All.Length];
        ImmutableArray<CutSet>[] explained = [];
        for (var m = 0; m < Modes.All.Length; m++)
        {
            var mode = Modes.All[m];
            if (m == 0 || !ReferenceEquals(solutions[mode], solutions[Modes.All[m - 1]]))
            {
                var cuts = Enumerable.Range(0, entryPoints.Length).Select(e => listed.ListCuts(mode, e)).ToArray();
                explained = Explain(solutions[mode], events, unknowns, cuts, cancellation);
            }

            for (var e = 0; e < entryPoints.Length; e++)
            {
                answers[e, m] = new EntryPointAssessment
                {
                    EntryPointId = entryPoints[e].Id,
                    Mode = mode,
                    CutSets = explained[e],
                };
            }
        }

        var requests = RequestAnalysis.AnalyzeRequests(index, cancellation);
        var open = new OpenLosses(index);
        var openCalls = open.Ways.All();
        return new TargetAnalysis(
            index,
            events,
            solutions,
            requests,
            open,
            new TargetAssessment
            {
                TargetId = target.Id,
                EntryPoints = [.. answers.Cast<EntryPointAssessment>()],
                OpenCalls = openCalls,
                Capacity = CapacityAnalysis.AnalyzeCapacity(index, options.LoadFactor, cancellation),
                JointLosses = JointLossTable.TableOfLosses(index),
                Availability = options.Availability
                    ? KnownEstimates.WithoutOpenCalls(
                        AvailabilityAnalysis.Estimate(index, AvailabilityFigures.Default, cancellation),
                        openCalls
                    )
                    : null,
                Requests = [.. requests.Select(r => r.Assessment)],
                HigherOrders = HigherOrderAnalysis.CountCutSets(solutions, options.MaxOrder, cancellation),
            }
        );
    }

    private static ImmutableArray<CutSet>[] Explain(
        SolvedMode solved,
        EventTable[] events,
        DecidingUnknowns unknowns,
        List<ListedCut>[] cuts,
        CancellationToken cancellation
    )
    {
        var explained = cuts.Select(c => new List<CutSet>(c.Count)).ToArray();
        var byLoss = cuts.SelectMany((list, entryPoint) => list.Select(cut => (Cut: cut, EntryPoint: entryPoint)))
            .GroupBy(x => x.Cut, x => x.EntryPoint);
        var certain = new Explainer(solved.Favourable, solved.Favourable, events, unknowns);
        var possible = new Explainer(solved.Unfavourable, solved.Favourable, events, unknowns);
        foreach (var group in byLoss)
        {
            cancellation.ThrowIfCancellationRequested();
            var cut = group.Key;
            var isCertain = cut.Verdict == Verdict.Certain;
            var explainer = isCertain ? certain : possible;
            explainer.Lose(cut.Universe, cut.Loss);
            var lost = EventsOf(events[(int)cut.Universe], cut.Loss);
            foreach (var entryPoint in group)
            {
                explained[entryPoint]
                    .Add(
                        new CutSet(
                            lost,
                            cut.Verdict,
                            explainer.Witness(entryPoint),
                            isCertain ? [] : explainer.Unknowns(entryPoint)
                        )
                    );
            }
        }

        return [.. explained.Select(list => list.Order(CutSetOrder.Instance).ToImmutableArray())];
    }

    private static ImmutableArray<FailureEvent> EventsOf(EventTable table, Loss loss)
    {
        if (loss.IsSingle)
        {
            return [table[loss.First]];
        }

        if (loss.First == loss.Second)
        {
            return [table[loss.First] with { Count = 2 }];
        }

        var (a, b) = (table[loss.First], table[loss.Second]);
        return CutSetOrder.Compare(a, b) <= 0 ? [a, b] : [b, a];
    }
}
