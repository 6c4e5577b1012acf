namespace Spof.Analysis.Calls;

/// <summary>
/// Withdraws availability estimates that rest on incomplete information. An entry point with an unresolved call may have more
/// dependencies, so its estimate becomes an upper bound. An entry point with no known dependency that can fail gets no estimate.
/// </summary>
internal static class IncompleteEstimateFilter
{
    public static AvailabilityAssessment WithdrawIncompleteEstimates(
        AvailabilityAssessment computed,
        ImmutableArray<UnresolvedCallList> unresolvedCalls
    )
    {
        var callsByEntryPoint = unresolvedCalls.ToDictionary(o => o.EntryPointId, StringComparer.Ordinal);
        return computed with
        {
            EntryPoints =
            [
                .. computed.EntryPoints.Select(e =>
                    WithdrawIncompleteEstimates(e, callsByEntryPoint.GetValueOrDefault(e.EntryPointId))
                ),
            ],
        };
    }

    private static EntryPointAvailability WithdrawIncompleteEstimates(
        EntryPointAvailability estimate,
        UnresolvedCallList? unresolvedCalls
    )
    {
        const double FullAvailabilityPercent = 100;
        if (estimate.Percent is null)
        {
            return estimate;
        }

        var hasNoKnownFailure = estimate.LowestPercent >= FullAvailabilityPercent;
        if (unresolvedCalls is null && !hasNoKnownFailure)
        {
            return estimate;
        }

        var reason = unresolvedCalls is null ? "none of its dependencies is known" : DescribeUnresolvedCalls(unresolvedCalls);
        return estimate with
        {
            Percent = null,
            LowestPercent = null,
            HighestPercent = hasNoKnownFailure ? null : estimate.Percent,
            InexactReason = reason,
            Shares = [],
        };
    }

    private static string DescribeUnresolvedCalls(UnresolvedCallList unresolvedCalls) =>
        $"the address of '{unresolvedCalls.Calls[0].Text}' is unresolved"
        + (unresolvedCalls.Count == 1 ? "" : $", and {unresolvedCalls.Count - 1} more");
}
