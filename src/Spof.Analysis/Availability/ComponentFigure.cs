namespace Spof.Analysis.Availability;

/// <summary>The configured or default availability that applies to a component.</summary>
/// <param name="Unavailability">The unavailability that callers see, including host, zone and region failures.</param>
/// <param name="IsOfOneInstance">True for a per-instance value; false when it already accounts for redundancy.</param>
/// <param name="IsItsOwn">
/// True when the value is specific to this component, so it takes precedence over general defaults.
/// </param>
/// <param name="Told">The value in the form that reports list, without node IDs.</param>
/// <param name="Parts">The separate process and host contributions, or null when only a total is known.</param>
internal sealed record ComponentFigure(
    Figure Unavailability,
    bool IsOfOneInstance,
    bool IsItsOwn,
    AvailabilityFigure Told,
    InstanceFigure? Parts = null
)
{
    public static ComponentFigure ForComponent(Component component, AvailabilityFigures defaults)
    {
        if (component.Availability is { } stated)
        {
            var source = $"{stated.At}{(stated.IsSla ? ", a service level agreement" : "")}";
            return new(
                stated.IsSla
                    ? Figure.OfPercent(stated.Percent, stated.Percent, stated.Percent)
                    : Figure.OfMeasured(stated.Percent),
                stated.IsOfOneInstance,
                true,
                new AvailabilityFigure(
                    component.Name,
                    stated.Percent,
                    stated.Percent,
                    stated.Percent,
                    FigureGrade.Stated,
                    source,
                    []
                )
            );
        }

        if (component.Cloud is { HostPattern: { } pattern } cloud && defaults.OfHost(pattern) is { } published)
        {
            return new(published.Figure, !cloud.IsManaged && !component.Instances.IsUnknown, true, published.Told);
        }

        var ofHost = component
            .Aliases.Prepend(component.Id)
            .Where(id => id.StartsWith(HostPrefix, StringComparison.Ordinal))
            .Select(id => defaults.OfHost(id[HostPrefix.Length..]))
            .FirstOrDefault(row => row is not null);
        var isThirdParty = component.Kind == ComponentKind.ThirdParty;
        var isOfOne = isThirdParty || (ofHost is null && !component.Instances.IsUnknown);
        var parts = isOfOne && !isThirdParty ? defaults.Instance(component.Repair, component.Relocation) : null;
        var row = ofHost ?? parts?.Whole ?? (isThirdParty ? defaults.ThirdParty : defaults.Service);
        return new(row.Figure, isOfOne, ofHost is not null, row.Told, parts);
    }

    private const string HostPrefix = "host:";
}
