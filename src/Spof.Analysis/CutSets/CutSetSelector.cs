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
        var cutSets = new List<SelectedCutSet>();
        foreach (var table in events)
        {
            var scope = table.Scope;
            foreach (var failure in GetReportableFailures(optimistic, mode, entryPoint, scope, OutageCertainty.Certain))
            {
                cutSets.Add(new SelectedCutSet(scope, failure, OutageCertainty.Certain));
            }

            if (ReferenceEquals(optimistic, pessimistic))
            {
                continue;
            }

            var certain = optimistic.Families[(int)scope][entryPoint];
            foreach (var failure in GetReportableFailures(pessimistic, mode, entryPoint, scope, OutageCertainty.Possible))
            {
                if (!failure.ContainsCutSet(certain))
                {
                    cutSets.Add(new SelectedCutSet(scope, failure, OutageCertainty.Possible));
                }
            }
        }

        return cutSets;
    }

    private IEnumerable<FailureCombination> GetReportableFailures(
        ModeSolution solution,
        OperationMode mode,
        int entryPoint,
        FailureScope scope,
        OutageCertainty certainty
    )
    {
        var family = solution.Families[(int)scope][entryPoint];
        foreach (var e in family.Singles)
        {
            var failure = new FailureCombination(e);
            if (mode != OperationMode.Start || !IsServingCutSet(failure, entryPoint, scope, certainty))
            {
                yield return failure;
            }
        }

        if (family.Pairs.Length == 0)
        {
            yield break;
        }

        var impliedPairFilter =
            scope == FailureScope.Instances
                ? null
                : new ImpliedDomainPairFilter(
                    solution.Graph,
                    events[(int)FailureScope.Instances],
                    solution.Families[(int)FailureScope.Instances][entryPoint]
                );
        foreach (var pair in family.Pairs)
        {
            var failure = FailureCombination.FromPackedPair(pair);
            var isImplied = impliedPairFilter is not null && impliedPairFilter.IsImplied(events[(int)scope], pair);
            if (!isImplied && (mode != OperationMode.Start || !IsServingCutSet(failure, entryPoint, scope, certainty)))
            {
                yield return failure;
            }
        }
    }

    // A failure that takes down reads or writes is not reported again for startup.
    private bool IsServingCutSet(FailureCombination failure, int entryPoint, FailureScope scope, OutageCertainty certainty) =>
        Modes.Serving.Any(mode =>
            failure.ContainsCutSet(solutions[mode].GetSolution(certainty).Families[(int)scope][entryPoint])
        );
}
