using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>A cut set that is selected for the report and has no explanation yet.</summary>
internal readonly record struct SelectedCutSet(FailureScope Scope, FailureCombination Failure, OutageCertainty Verdict);

/// <summary>Selects the minimal cut sets to report for each entry point and mode, and marks them certain or possible.</summary>
internal sealed class CutSetSelector(FailureEventTable[] events, Dictionary<OperationMode, ModeSolutionPair> solutions)
{
    /// <summary>
    /// Returns the cut sets to report. A set that holds under optimistic assumptions is certain. A set that holds only under
    /// pessimistic assumptions is possible, and is reported if it is minimal under those assumptions.
    /// </summary>
    public List<SelectedCutSet> SelectCutSets(OperationMode mode, int entryPoint)
    {
        var (optimistic, pessimistic) = solutions[mode];
        var cuts = new List<SelectedCutSet>();
        foreach (var table in events)
        {
            var universe = table.Scope;
            foreach (var loss in GetReportableFailures(optimistic, mode, entryPoint, universe, OutageCertainty.Certain))
            {
                cuts.Add(new SelectedCutSet(universe, loss, OutageCertainty.Certain));
            }

            if (ReferenceEquals(optimistic, pessimistic))
            {
                continue;
            }

            var certain = optimistic.Families[(int)universe][entryPoint];
            foreach (var loss in GetReportableFailures(pessimistic, mode, entryPoint, universe, OutageCertainty.Possible))
            {
                if (!loss.ContainsCutSet(certain))
                {
                    cuts.Add(new SelectedCutSet(universe, loss, OutageCertainty.Possible));
                }
            }
        }

        return cuts;
    }

    private IEnumerable<FailureCombination> GetReportableFailures(
        ModeSolution solution,
        OperationMode mode,
        int entryPoint,
        FailureScope universe,
        OutageCertainty verdict
    )
    {
        var family = solution.Families[(int)universe][entryPoint];
        foreach (var e in family.Singles)
        {
            var loss = new FailureCombination(e);
            if (mode != OperationMode.Start || !IsServingCutSet(loss, entryPoint, universe, verdict))
            {
                yield return loss;
            }
        }

        if (family.Pairs.Length == 0)
        {
            yield break;
        }

        var implied =
            universe == FailureScope.Instances
                ? null
                : new ImpliedDomainPairFilter(
                    solution.Graph,
                    events[(int)FailureScope.Instances],
                    solution.Families[(int)FailureScope.Instances][entryPoint]
                );
        foreach (var pair in family.Pairs)
        {
            var loss = FailureCombination.FromPackedPair(pair);
            var isImplied = implied is not null && implied.IsImplied(events[(int)universe], pair);
            if (!isImplied && (mode != OperationMode.Start || !IsServingCutSet(loss, entryPoint, universe, verdict)))
            {
                yield return loss;
            }
        }
    }

    // A failure that takes down reads or writes is not reported again for startup.
    private bool IsServingCutSet(FailureCombination loss, int entryPoint, FailureScope universe, OutageCertainty verdict) =>
        Modes.Serving.Any(mode => loss.ContainsCutSet(solutions[mode].GetSolution(verdict).Families[(int)universe][entryPoint]));
}
