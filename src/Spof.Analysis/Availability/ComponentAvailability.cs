namespace Spof.Analysis.Availability;

/// <summary>The configured or default availability that applies to a component.</summary>
/// <param name="Unavailability">The unavailability that callers see, including host, zone and region failures.</param>
/// <param name="IsPerInstance">True for a per-instance value; false when it already accounts for redundancy.</param>
/// <param name="IsComponentSpecific">
/// True when the value is specific to this component, so it takes precedence over general defaults.
/// </param>
/// <param name="ReportedFigure">The value in the form that reports list, without node IDs.</param>
/// <param name="Breakdown">The separate process and host contributions, or null when only a total is known.</param>
internal sealed record ComponentAvailability(
    UnavailabilityRange Unavailability,
    bool IsPerInstance,
    bool IsComponentSpecific,
    AvailabilityFigure ReportedFigure,
    InstanceUnavailability? Breakdown = null
)
{
    public static ComponentAvailability FromComponent(Component component, AvailabilityDefaults defaults)
    {
        if (component.Availability is { } configured)
        {
            var percent = configured.Percent;
            var sourceSuffix = configured.IsSla ? ", a service level agreement" : "";
            var source = $"{configured.At}{sourceSuffix}";
            var unavailability = configured.IsSla
                ? UnavailabilityRange.FromAvailabilityPercent(percent, percent, percent)
                : UnavailabilityRange.FromMeasuredAvailability(percent);
            var figure = new AvailabilityFigure(
                component.Name,
                percent,
                percent,
                percent,
                FigureGrade.Stated,
                source,
                NodeIds: []
            );
            return new(unavailability, IsPerInstance: configured.IsOfOneInstance, IsComponentSpecific: true, figure);
        }

        if (component.Cloud is { HostPattern: { } pattern } cloud && defaults.FindHostDefault(pattern) is { } published)
        {
            return new(
                published.Unavailability,
                IsPerInstance: !cloud.IsManaged && !component.Instances.IsUnknown,
                IsComponentSpecific: true,
                published.ReportedFigure
            );
        }

        var hostDefault = component
            .Aliases.Prepend(component.Id)
            .Select(id => new NodeId(id))
            .Where(id => id.IsHost)
            .Select(id => defaults.FindHostDefault(id.Path))
            .FirstOrDefault(row => row is not null);
        var isThirdParty = component.Kind == ComponentKind.ThirdParty;
        var isPerInstance = isThirdParty || (hostDefault is null && !component.Instances.IsUnknown);
        var breakdown =
            isPerInstance && !isThirdParty ? defaults.GetInstanceDefault(component.Repair, component.Relocation) : null;
        var row = hostDefault
            ?? breakdown?.Combined
            ?? (isThirdParty ? defaults.ThirdPartyDefault : defaults.ExternalServiceDefault);
        return new(
            row.Unavailability,
            isPerInstance,
            IsComponentSpecific: hostDefault is not null,
            row.ReportedFigure,
            breakdown
        );
    }
}
