namespace Spof.Analysis.Calls;

/// <summary>
/// Withdraws availability estimates that rest on incomplete information. An entry point with an unresolved call may have more
/// dependencies, so its estimate becomes an upper bound. An entry point with no known dependency that can fail gets no estimate.
/// </summary>
internal static class KnownEstimates
{
    public static AvailabilityAssessment WithoutOpenCalls(AvailabilityAssessment computed, ImmutableArray<OpenCalls> openCalls)
    {
        var open = openCalls.ToDictionary(o => o.EntryPointId, StringComparer.Ordinal);
        return computed with
        {
            EntryPoints = [.. computed.EntryPoints.Select(e => WithoutOpenCalls(e, open.GetValueOrDefault(e.EntryPointId)))],
        };
    }

    private static EntryPointAvailability WithoutOpenCalls(EntryPointAvailability estimate, OpenCalls? open)
    {
        const double Always = 100;
        if (estimate.Percent is null)
        {
            return estimate;
        }

        var hasNoKnownFailure = estimate.LowestPercent >= Always;
        if (open is null && !hasNoKnownFailure)
        {
            return estimate;
        }

        var reason = open is null ? "none of its dependencies is known" : Reason(open);
        return estimate with
        {
            Percent = null,
            LowestPercent = null,
            HighestPercent = hasNoKnownFailure ? null : estimate.Percent,
            WhyNotExact = reason,
            Shares = [],
        };
    }

    private static string Reason(OpenCalls open) =>
        $"the address of '{open.Calls[0].Text}' is unresolved" + (open.Count == 1 ? "" : $", and {open.Count - 1} more");
}
