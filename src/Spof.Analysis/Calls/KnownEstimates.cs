namespace Spof.Analysis.Calls;

/// <summary>
/// Takes estimates back that rest on what is not known. An entry point with a call that leads nobody knows where may need more than took part, so
/// what was computed is no more than a bound; one for which nothing took part that can fail has no figure at all.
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

        var isEmpty = estimate.LowestPercent >= Always;
        return open is null && !isEmpty
            ? estimate
            : estimate with
            {
                Percent = null,
                LowestPercent = null,
                HighestPercent = isEmpty ? null : estimate.Percent,
                WhyNotExact = open is null ? "none of its dependencies is known" : Reason(open),
                Shares = [],
            };
    }

    private static string Reason(OpenCalls open) =>
        $"the address of '{open.Calls[0].Text}' is unresolved" + (open.Count == 1 ? "" : $", and {open.Count - 1} more");
}
