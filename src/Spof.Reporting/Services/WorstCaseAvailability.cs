namespace Spof.Reporting;

/// <summary>The availability of a service or a named entry point, which is that of its least available routes.</summary>
/// <param name="Name">The name of the service, or the name that <c>spof.yml</c> gives the entry point.</param>
/// <param name="EntryPoint">The entry point of these routes.</param>
/// <param name="Modes">Its estimates for reads and writes.</param>
internal sealed record ServiceEstimate(string Name, EntryPoint EntryPoint, EntryPointAvailability[] Modes);

/// <summary>Reduces the estimates of all entry points to one for each service.</summary>
internal static class WorstCaseAvailability
{
    /// <summary>
    /// Returns one estimate for each service, in the order of the entry points. An unknown estimate counts as the worst.
    /// </summary>
    public static ServiceEstimate[] EstimateByService(DeploymentTarget target, AvailabilityAssessment availability)
    {
        var services = new ServiceMap(target);
        var estimates = availability.EntryPoints.ToLookup(e => e.EntryPointId, StringComparer.Ordinal);
        return
        [
            .. target
                .EntryPoints.Where(e => estimates.Contains(e.Id))
                .Select(e => new ServiceEstimate(services.GetLabel(e), e, [.. estimates[e.Id]]))
                .GroupBy(row => row.Name, StringComparer.Ordinal)
                .Select(rows => rows.MinBy(row => row.Modes.Min(mode => mode.Percent ?? 0))!),
        ];
    }
}
